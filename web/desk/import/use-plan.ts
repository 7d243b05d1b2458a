/** Plans the import of a file anew whenever the seller answers a question. It sends nothing. */
import { useMemo, useState } from 'preact/hooks'
import { readShop, type Shop, withEditsSince } from '../../../seller/import/open-units.ts'
import { planImport } from '../../../seller/import/plan/plan.ts'
import type { Plan, PlanOptions } from '../../../seller/import/plan/types.ts'
import {
  type Catalogue,
  type PriceQuestion,
  priceQuestions,
} from '../../../seller/import/read/catalogue.ts'
import { ImportRun, type Outcome } from '../../../seller/import/run.ts'
import { settings } from '../../kit/market.ts'
import { seller, session } from '../seller.ts'
import { type Answers, quantityIn } from './answers/answers.ts'
import type { Confirmable } from './decisions.tsx'

export const loadShop = (hasCounts: boolean): Promise<Shop> =>
  session.call(() => readShop(seller, hasCounts))

type Inputs = {
  readonly catalogue: Catalogue
  readonly shop: Shop
  readonly answers: Answers
  readonly publish: boolean
  /** The seller has imported a file with these columns before. */
  readonly isNextVersion: boolean
}

type Planned = {
  readonly options: PlanOptions
  readonly plan: Plan
  /** If the servers take everything. */
  readonly outcome: Outcome
  readonly confirmables: readonly Confirmable[]
}

/** The answers that hold only for this very file. */
type Given = Pick<PlanOptions, 'isNewCount' | 'countsAgain'> & {
  readonly confirmed: readonly PriceQuestion[]
}

const noneGiven: Given = { confirmed: [] }

export function usePlan(inputs: Inputs) {
  const { catalogue, shop, answers, publish, isNextVersion } = inputs
  const [seen, setSeen] = useState({ catalogue, shop, given: noneGiven })
  // An answer is for the values that the seller has seen, so another reading ends it.
  const given = seen.catalogue === catalogue && seen.shop === shop ? seen.given : noneGiven
  const { categories, defaultCategory, quantity, update, subtractsOpenUnits } = answers
  const choices = [categories, defaultCategory, quantityIn(quantity), update, subtractsOpenUnits]
  const planned = useMemo(
    () => planOf(inputs, given),
    [catalogue, shop, publish, isNextVersion, given, ...choices],
  )
  const give = (more: Partial<Given>) => setSeen({ catalogue, shop, given: { ...given, ...more } })
  const confirm = (question: PriceQuestion, isConfirmed: boolean): void => {
    const others = given.confirmed.filter((one) => one !== question)
    give({ confirmed: isConfirmed ? [...others, question] : others })
  }
  return { ...planned, confirm, give }
}

/** What to send. A count is a change of the stock, so it must know the edits since the preview. */
export async function latestPlan(
  { plan, options }: Planned,
  { catalogue, shop }: Pick<Inputs, 'catalogue' | 'shop'>,
): Promise<Pick<Shop, 'own'> & { readonly plan: Plan }> {
  if (!options.update || shop.openUnits === undefined) return { plan, own: shop.own }
  const { own, openUnits } = withEditsSince(shop, await loadShop(true))
  return { plan: planImport(catalogue, own, { ...options, openUnits }), own }
}

function planOf(inputs: Inputs, given: Given): Planned {
  const { confirmed } = given
  const { catalogue, shop, answers, publish, isNextVersion } = inputs
  const planWith = (options: PlanOptions): Plan => planImport(catalogue, shop.own, options)
  const wished: PlanOptions = {
    ...settings,
    update: answers.update ?? true,
    publish,
    ...given,
    categories: Object.fromEntries(answers.categories),
    defaultCategory: answers.defaultCategory,
    defaultQuantity: quantityIn(answers.quantity),
    openUnits: shop.openUnits,
    subtractsOpenUnits: answers.subtractsOpenUnits,
  }
  const first = planWith(wished)
  // A file without new items is there to update, and so is the next version of a file.
  const onlyAdds = answers.update === undefined && !isNextVersion && first.newItems.length > 0
  const options = onlyAdds ? { ...wished, update: false } : wished
  const plan = onlyAdds ? planWith(options) : first
  const { doubts: all } = confirmed.length > 0 ? planWith({ ...options, confirmed: [] }) : plan
  const confirmables = priceQuestions.flatMap((question): Confirmable | [] => {
    const doubts = all.filter(({ confirms }) => confirms === question)
    return doubts.length > 0 ? { question, doubts, isConfirmed: confirmed.includes(question) } : []
  })
  return { options, plan, confirmables, outcome: new ImportRun(catalogue, plan).pretend() }
}
