/** The page on which a seller edits an item, and what its listing shares. */
import { useState } from 'preact/hooks'
import { OPTIONS_MAX, type Option } from '../../../common/listings.ts'
import type { ItemVersion } from '../../../seller/api.ts'
import { isRestricted, WhyNot } from '../../kit/account/standing.tsx'
import { Button, Field, Form } from '../../kit/components.tsx'
import { Heading, NotFound, toast } from '../../kit/frame.tsx'
import { useLeaveWarning } from '../../kit/leave-warning.ts'
import { Loaded, useAction, useLoad } from '../../kit/loading.tsx'
import { settings } from '../../kit/market.ts'
import {
  abridged,
  counted,
  fieldProblem,
  hasCode,
  isolated,
  isUndecided,
  listed,
} from '../../kit/words.ts'
import { seller, session } from '../seller.ts'
import { isHeldBack, SetupLine, useSetup, WhyHeldBack } from '../setup.tsx'
import { editProblems, refuse } from './check.ts'
import { changedFields, type Draft, draftOf, editBetween, rebased, requestOf } from './draft.ts'
import {
  FormProblem,
  type FormProps,
  fieldLabel,
  OwnFields,
  Section,
  SharedFields,
} from './fields.tsx'
import { HiddenNotice } from './hidden.tsx'
import { PictureList, usePictureFiles } from './picture-list.tsx'
import { save } from './save.ts'
import { Status, usePublishing } from './status.tsx'
import { Variants } from './variants.tsx'
import { backTo } from '../table/place.ts'

const load = (id: string): Promise<ItemVersion> => session.call(() => seller.getItem(id))

export function EditItemPage({ id }: { readonly id: string }) {
  const loading = useLoad(id, () => load(id))
  if (hasCode(loading.error, 'ITEM_NOT_FOUND') || hasCode(loading.error, 'INVALID_ARGUMENT'))
    return <NotFound />
  return (
    <Loaded from={{ ...loading, value: loading.isBusy ? undefined : loading.value }}>
      {(first) => <Editor key={first.item.id} first={first} />}
    </Loaded>
  )
}

/** The draft, and the version of the item that it was made from. */
function useEditing(first: ItemVersion) {
  const [{ seen, draft }, setState] = useState({
    seen: first,
    draft: draftOf(first.item, settings),
  })
  const before = draftOf(seen.item, settings)
  /** `saved`: a draft that is stored now. Only what the seller has typed since then stays. */
  async function refresh(saved?: Draft): Promise<Draft> {
    const now = await load(seen.item.id)
    const stored = draftOf(now.item, settings)
    setState((state) => ({ seen: now, draft: rebased(state.draft, saved ?? before, stored) }))
    return stored
  }
  async function submit({ publishes }: { readonly publishes: boolean }): Promise<void> {
    const { quantity } = requestOf(draft, settings)
    refuse(editProblems({ ...editBetween(before, draft, settings), quantity }))
    try {
      await session.require(async () => {
        const { item, etag } = await save(seller, seen, draft, settings)
        // Last, so that buyers never see the former price, or half of the changes.
        if (publishes) await seller.editItem(item.id, { isDraft: false }, { ifMatch: etag })
      })
    } catch (error) {
      if (isUndecided(error)) throw error
      // A part may be saved. The next attempt begins with what the item is now.
      const now = await refresh()
      throw hasCode(error, 'VERSION_MISMATCH') ? new Error(conflictText(before, now)) : error
    }
    await refresh(draft)
    toast(publishes ? 'It is published.' : 'Your changes are saved.')
  }
  /** It cannot wait for a form that is right. What is typed stays, and is not saved. */
  async function takeOffSale(): Promise<void> {
    await session.require(() => seller.editItem(seen.item.id, { isDraft: true }))
    await refresh()
    toast('It is unpublished, and kept as a draft.')
  }
  const change = (changed: Partial<Draft>): void =>
    setState((state) => ({ ...state, draft: { ...state.draft, ...changed } }))
  const hasChanges = changedFields(before, draft).length > 0
  return { item: seen.item, draft, hasChanges, change, refresh, submit, takeOffSale }
}

function conflictText(before: Draft, now: Draft): string {
  const fields = changedFields(before, now).map(fieldLabel)
  const which = fields.length > 0 ? `: ${listed(fields)}` : ''
  return `This product has changed since you opened it${which}. Check the form, and save again.`
}

function Editor({ first }: { readonly first: ItemVersion }) {
  const { item, draft, hasChanges, change, refresh, submit, takeOffSale } = useEditing(first)
  const { isBusy, error, run } = useAction()
  const setup = useSetup()
  const { buttons, wantsDraft } = usePublishing()
  const files = usePictureFiles(draft.pictures, (pictures) => change({ pictures }))
  useLeaveWarning(hasChanges)
  const form = { draft, error, change }
  const variants = item.variants?.length ?? 1
  const [shared, own] =
    variants > 1
      ? [`Shared by all ${counted(variants, 'variant')}`, 'Only this variant']
      : ['Product details', 'Pricing and inventory']
  const isOpen = !files.isBusy && !isRestricted(session)
  const canSave = isOpen && hasChanges
  const canPublish = isOpen && !item.hidden && !isHeldBack(setup)
  const publishes = (): boolean => item.isDraft === true && !wantsDraft()
  return (
    <div class="stack wide item-form">
      <Heading title={`Edit ${isolated(abridged(item.name))}`}>
        <div class="row">
          <Status item={item} />
          <small class="muted">Product {item.id}</small>
        </div>
      </Heading>
      <HiddenNotice hidden={item.hidden} />
      {setup && <SetupLine setup={setup} />}
      <Form onSubmit={() => run(() => submit({ publishes: publishes() }))}>
        <Section
          title={shared}
          note="Buyers who have it in their cart must accept a new name or condition."
        >
          <SharedFields {...form} category={item.category} />
          <PictureList files={files} />
        </Section>
        <Section title={own}>
          {item.listing && <OptionFields {...form} />}
          <OwnFields {...form} />
        </Section>
        <FormProblem error={error} />
        <WhyNot session={session} action="change products" />
        {item.isDraft && <WhyHeldBack setup={setup} />}
        {variants > 1 && (
          <small class="muted">
            “{item.isDraft ? 'Publish' : 'Unpublish'}” is only for this variant.
          </small>
        )}
        <div class="row">
          {item.isDraft ? (
            buttons({ isDraftFirst: true, isBusy, canSave, canPublish })
          ) : (
            <>
              <Button type="submit" look="primary" isBusy={isBusy} isOff={!canSave}>
                Save
              </Button>
              <Button isOff={isBusy || isRestricted(session)} onClick={() => run(takeOffSale)}>
                Unpublish
              </Button>
            </>
          )}
          <a href={backTo('/items')}>Back to products</a>
        </div>
      </Form>
      <Variants {...{ item, hasChanges }} isHeldBack={isHeldBack(setup)} onChanged={refresh} />
    </div>
  )
}

/** An option that is emptied is removed. */
function OptionFields({ draft: { options }, error, change }: FormProps) {
  const isOwn = options.some((_, place) => fieldProblem(error, `options.${place}`))
  const ofAll = isOwn ? undefined : fieldProblem(error, 'options')
  const typed = (option: Option, place: number, field: keyof Option) => ({
    value: option[field],
    problem:
      fieldProblem(error, `options.${place}.${field}`) ?? (field === 'value' ? ofAll : undefined),
    onInput: ({ currentTarget: { value } }: { currentTarget: HTMLInputElement }) =>
      change({ options: options.with(place, { ...option, [field]: value }) }),
  })
  return (
    <>
      {options.map((option, place) => (
        <div key={place} class="pair">
          <Field label={`Option ${place + 1}`} dir="auto" {...typed(option, place, 'name')} />
          <Field
            label={`Value of option ${place + 1}`}
            dir="auto"
            {...typed(option, place, 'value')}
          />
        </div>
      ))}
      {options.length < OPTIONS_MAX && (
        <div class="row">
          <Button onClick={() => change({ options: [...options, { name: '', value: '' }] })}>
            Add an option
          </Button>
        </div>
      )}
    </>
  )
}
