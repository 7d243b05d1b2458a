/** The variants of an item on its edit page, and the dialog that adds one. */
import { Plus } from 'lucide-preact'
import { useRef, useState } from 'preact/hooks'
import { haveSameValues, type Option, optionsText } from '../../../common/listings.ts'
import type { ItemBody } from '../../../roles/api/bodies.ts'
import { isRestricted, WhyNot } from '../../kit/account/standing.tsx'
import { newKey } from '../../kit/client-runtime.ts'
import { Button, Dialog, Field, Form } from '../../kit/components.tsx'
import { toast, toastProblem } from '../../kit/frame.tsx'
import { useAction } from '../../kit/loading.tsx'
import { moneyText, settings } from '../../kit/market.ts'
import { counted, fieldProblem, hasCode, isolated, isUndecided } from '../../kit/words.ts'
import { seller, session } from '../seller.ts'
import { refuse, requestProblems } from './check.ts'
import { type Draft, draftOf, emptyDraft, newHandle, newItemOf } from './draft.ts'
import { FormProblem, OwnFields, Section } from './fields.tsx'
import { atSku } from './put-up.ts'
import { Status, usePublishing } from './status.tsx'

type Props = {
  readonly item: ItemBody
  /** The form above has some that are not saved. */
  readonly hasChanges: boolean
  readonly isHeldBack: boolean
  onChanged(): Promise<unknown>
}

export function Variants(props: Props) {
  const { item } = props
  const [isAdding, setAdding] = useState(false)
  const { variants = [] } = item
  const note = item.listing ? undefined : 'With a second size or colour, the shop shows a picker.'
  return (
    <Section title="Variants" note={note}>
      {variants.length > 0 && (
        <ul class="variants">
          {variants.map(({ id, options, price, ...offer }) => (
            <li key={id}>
              <a href={`/items/${id}`} aria-current={id === item.id && 'page'}>
                <bdi>{optionsText(options) || 'Standard'}</bdi>
                <small class="muted">
                  {moneyText(price)} · {counted(offer.quantity, 'unit')}
                </small>
                <Status item={offer} />
              </a>
            </li>
          ))}
        </ul>
      )}
      <div class="row">
        <Button icon={Plus} isOff={isRestricted(session)} onClick={() => setAdding(true)}>
          Add a variant
        </Button>
        {variants.length > 1 && !isRestricted(session) && <ForAll {...props} />}
        <WhyNot session={session} action="add variants" />
      </div>
      {isAdding && <NewVariant {...props} onClose={() => setAdding(false)} />}
    </Section>
  )
}

/** Publishes all variants, or takes them off sale. */
function ForAll({ item: { variants = [] }, hasChanges, isHeldBack, onChanged }: Props) {
  const { isBusy, run } = useAction(toastProblem)
  const drafts = variants.filter(({ isDraft, hidden }) => isDraft && !hidden)
  const published = variants.filter(({ isDraft }) => !isDraft)
  const set = (which: typeof variants, isDraft: boolean) =>
    run(async () => {
      if (hasChanges && !isDraft) throw new Error('Save your changes first.')
      const edits = which.map(({ id }) => ({ id, isDraft }))
      const results = await session.require(() => seller.editItems(edits))
      await onChanged()
      const [problem] = results.flatMap((result) => ('errors' in result ? result.errors : []))
      if (problem) throw new Error(problem.message)
      toast(`${counted(which.length, 'variant')} ${isDraft ? 'unpublished' : 'published'}.`)
    })
  return (
    <>
      {drafts.length > 0 && (
        <Button isOff={isBusy || isHeldBack} onClick={() => set(drafts, false)}>
          Publish all
        </Button>
      )}
      {published.length > 0 && (
        <Button isOff={isBusy} onClick={() => set(published, true)}>
          Unpublish all
        </Button>
      )}
    </>
  )
}

/** With the options of the listing, and the price of the item. Without a listing, one option. */
function firstDraft(item: ItemBody): Draft {
  const { name, category, condition, price, taxRate } = draftOf(item, settings)
  const names = item.variants?.find(({ options }) => options.length > 0)?.options
  const options = (names ?? [{ name: '' }]).map(({ name }) => ({ name, value: '' }))
  return { ...emptyDraft, name, category, condition, price, taxRate, options }
}

function NewVariant({ item, isHeldBack, onChanged, onClose }: Props & { onClose(): void }) {
  const [draft, setDraft] = useState(() => firstDraft(item))
  /** Only if the item has no option yet: its own value. */
  const [own, setOwn] = useState(draft.options[0]?.name === '' ? '' : undefined)
  const [handle] = useState(() => item.handle ?? newHandle(item.name, newKey()))
  /** Kept while a request has no answer, so that trying again cannot add a second variant. */
  const key = useRef(newKey())
  const { isBusy, error, run } = useAction((error) => {
    if (!isUndecided(error) && !hasCode(error, 'IDEMPOTENCY_MISMATCH')) key.current = newKey()
  })
  const { buttons, wantsDraft } = usePublishing()
  const submit = () =>
    run(async () => {
      const isDraft = wantsDraft()
      await add({ item, handle, draft, own, isDraft, idempotencyKey: key.current })
      await onChanged()
      toast(`${isolated(optionsText(draft.options))} is added${isDraft ? ' as a draft' : ''}.`)
      onClose()
    })
  const change = (changed: Partial<Draft>): void => setDraft({ ...draft, ...changed })
  const typed = (option: Option, place: number, field: keyof Option) => ({
    value: option[field],
    required: true,
    problem: fieldProblem(error, `options.${place}.${field}`),
    onInput: ({ currentTarget: { value } }: { currentTarget: HTMLInputElement }) =>
      change({ options: draft.options.with(place, { ...option, [field]: value }) }),
  })
  return (
    <Dialog title="Add a variant" onClose={onClose}>
      <Form onSubmit={submit}>
        {draft.options.map((option, place) =>
          own === undefined ? (
            <Field key={place} label={option.name} dir="auto" {...typed(option, place, 'value')} />
          ) : (
            <div key={place} class="stack">
              <Field label="They differ in" placeholder="Size" {...typed(option, place, 'name')} />
              <div class="pair">
                <Field
                  label="This product is"
                  placeholder="M"
                  value={own}
                  required
                  problem={fieldProblem(error, 'own')}
                  onInput={(event) => setOwn(event.currentTarget.value)}
                />
                <Field label="The new one is" placeholder="L" {...typed(option, place, 'value')} />
              </div>
            </div>
          ),
        )}
        <OwnFields draft={draft} error={error} change={change} />
        <FormProblem error={error} />
        <div class="row">
          {buttons({
            isDraftFirst: item.isDraft ?? isHeldBack,
            isBusy,
            canSave: true,
            canPublish: !isHeldBack,
          })}
        </div>
      </Form>
    </Dialog>
  )
}

type Addition = {
  readonly item: ItemBody
  readonly handle: string
  readonly draft: Draft
  readonly own: string | undefined
  readonly isDraft: boolean
  readonly idempotencyKey: string
}

/** An item without options first gets its own, and so becomes a listing. */
async function add(addition: Addition): Promise<void> {
  const { item, handle, draft, own, isDraft, idempotencyKey } = addition
  const request = { ...newItemOf(draft, settings), handle, ...(isDraft && { isDraft }) }
  const wanted = draft.options.map(({ name, value }) => ({ name, value: value.trim() }))
  const options = own === undefined ? [] : wanted.map(({ name }) => ({ name, value: own.trim() }))
  const taken = [options, ...(item.variants ?? []).map((variant) => variant.options)]
  const problems = [
    ...requestProblems(request),
    ...(own === undefined ? [] : requestProblems({ ...request, options }))
      .filter(({ path }) => path === 'name' || path === 'options.0.value')
      .map((problem) => (problem.path === 'name' ? problem : { ...problem, path: 'own' })),
  ]
  const tooLong = problems.find(({ path }) => path === 'name')
  if (tooLong !== undefined) throw new Error(`The name ${tooLong.message}`)
  if (taken.some((other) => haveSameValues(other, wanted)))
    throw new Error('The listing has this variant already.')
  refuse(problems)
  await session.require(async () => {
    if (own !== undefined) await seller.editItem(item.id, { handle, options })
    await seller.createItem(request, { idempotencyKey }).catch(atSku)
  })
}
