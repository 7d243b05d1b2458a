/** The page that puts up an item, or a listing with all its variants. */
import { useState } from 'preact/hooks'
import { useLocation } from 'preact-iso/router'
import type { ItemRequest } from '../../../seller/api.ts'
import { isRestricted, WhyNot } from '../../kit/account/standing.tsx'
import { newKey } from '../../kit/client-runtime.ts'
import { Button, Form, Notice } from '../../kit/components.tsx'
import { Heading, toast } from '../../kit/frame.tsx'
import { useLeaveWarning } from '../../kit/leave-warning.ts'
import { useAction } from '../../kit/loading.tsx'
import { settings } from '../../kit/market.ts'
import { abridged, counted, isolated, isUndecided, problemText } from '../../kit/words.ts'
import { seller, session } from '../seller.ts'
import { isHeldBack, SetupLine, useSetup, WhyHeldBack } from '../setup.tsx'
import { refuse, requestProblems } from './check.ts'
import { changedFields, type Draft, emptyDraft, newHandle, newItemOf } from './draft.ts'
import { FormProblem, OwnFields, Section, SharedFields } from './fields.tsx'
import { PictureList, usePictureFiles } from './picture-list.tsx'
import {
  emptyPlan,
  type Plan,
  planProblem,
  repeatedSkus,
  rowPath,
  type TypedOption,
  variantDrafts,
  withOptions,
} from './plan.ts'
import { codeFields, PlanFields, rowFields } from './plan-fields.tsx'
import { type Attempt, putUp } from './put-up.ts'
import { usePublishing } from './status.tsx'

export function NewItemPage() {
  const [draft, setDraft] = useState(emptyDraft)
  const [plan, setPlan] = useState(emptyPlan)
  /** It may have arrived. The form cannot change until a server has said so. */
  const [unanswered, setUnanswered] = useState<Attempt>()
  const { isBusy, error, run } = useAction()
  const setup = useSetup()
  const { buttons, wantsDraft } = usePublishing()
  const { route } = useLocation()
  const change = (changed: Partial<Draft>) => setDraft((before) => ({ ...before, ...changed }))
  const files = usePictureFiles(draft.pictures, (pictures) => change({ pictures }))
  useLeaveWarning(changedFields(emptyDraft, draft).length + plan.options.length > 0)
  function changeOptions(options: readonly TypedOption[]): void {
    const now = withOptions({ plan, draft }, options, codeFields)
    setPlan(now.plan)
    setDraft(now.draft)
  }
  const submit = () =>
    run(async () => {
      const attempt = unanswered ?? {
        idempotencyKey: newKey(),
        items: checkedItems(draft, plan).map((item) =>
          wantsDraft() ? { ...item, isDraft: true } : item,
        ),
      }
      setUnanswered(attempt)
      await session
        .require(async () => addPictures(await putUp(seller, attempt), draft))
        .catch((error) => {
          if (!isUndecided(error)) setUnanswered(undefined)
          throw error
        })
      const { length } = attempt.items
      const variants = length > 1 ? `, in ${counted(length, 'variant')}` : ''
      const how = attempt.items[0]?.isDraft ? 'saved as a draft' : 'added'
      toast(`${isolated(abridged(draft.name))} is ${how}${variants}.`)
      route('/items')
    })
  const form = { draft, error, change }
  const hasOptions = plan.options.length > 0
  const isInDoubt = unanswered !== undefined && !isBusy
  const canSave = !files.isBusy && !isRestricted(session)
  const canPublish = canSave && !isHeldBack(setup)
  return (
    <div class="stack wide item-form">
      <Heading title="Add product" />
      {setup && <SetupLine setup={setup} />}
      <Form onSubmit={submit}>
        <fieldset class="stack" disabled={isInDoubt}>
          <Section title="Product details">
            <SharedFields {...form} />
            <PictureList files={files} />
          </Section>
          <Section
            title="Pricing and inventory"
            note={hasOptions ? 'For each variant that has no other numbers below.' : undefined}
          >
            <OwnFields {...form} isPattern={hasOptions} />
          </Section>
          <Section
            title="Variants"
            note="If it comes in several sizes or colours. The shop shows it once, with a picker."
          >
            <PlanFields
              plan={plan}
              pattern={draft}
              error={error}
              onChange={setPlan}
              onOptions={changeOptions}
            />
          </Section>
        </fieldset>
        {isInDoubt ? (
          <Notice tone="bad">
            The marketplace has not answered. It is safe to try again: nothing is added twice.
          </Notice>
        ) : (
          <FormProblem error={error} />
        )}
        <WhyNot session={session} action="add products" />
        <WhyHeldBack setup={setup} />
        <div class="row">
          {isInDoubt ? (
            <Button type="submit" look="primary">
              Try again
            </Button>
          ) : (
            buttons({ isDraftFirst: isHeldBack(setup), isBusy, canSave, canPublish })
          )}
          <a href="/items">Back to products</a>
        </div>
      </Form>
    </div>
  )
}

/** Throws what is wrong with any of them. */
function checkedItems(draft: Draft, plan: Plan): ItemRequest[] {
  if (plan.options.length === 0) {
    const item = newItemOf(draft, settings)
    refuse(requestProblems(item))
    return [item]
  }
  const problem = planProblem(plan)
  if (problem !== undefined) throw new Error(problem)
  const handle = newHandle(draft.name, newKey())
  const drafts = variantDrafts(draft, plan, codeFields)
  const items = drafts.map((one) => ({ ...newItemOf(one, settings), handle }))
  const problems = items.flatMap((item) =>
    requestProblems(item).map(({ path, message }) => {
      const isInRow = rowFields.some((field) => path.split('.')[0] === field)
      return { path: isInRow ? rowPath(item.options ?? [], path) : path, message }
    }),
  )
  refuse([...problems, ...repeatedSkus(drafts)])
  return items
}

/** A picture that the item has is not added again. If one is refused, the item is there anyway. */
async function addPictures(id: string, { pictures }: Draft): Promise<void> {
  try {
    for (const picture of pictures) {
      if (typeof picture !== 'string') await seller.addPicture(id, picture.base64)
    }
  } catch (error) {
    if (isUndecided(error)) throw error
    toast(`Not all pictures were saved. ${problemText(error)}`, 'bad')
  }
}
