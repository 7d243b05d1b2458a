/** Decides which doubts of a line stand, given the seller's item and the seller's answers. */
import { formatMoney } from '../../../common/money.ts'
import type { CatalogueItem as OwnItem } from '../../api.ts'
import type { Doubt, Update } from '../read/catalogue.ts'
import { awaitedBy } from './stock.ts'
import type { Plan, PlanOptions } from './types.ts'

/** A slipped decimal mark is a factor of 10. Five also catches it if the price has changed, too. */
const JUMP_FACTOR = 5
const jump: Doubt = {
  field: 'price',
  message: `the price in the file is at least ${JUMP_FACTOR} times as high or as low as before. Confirm it, or correct the file`,
  confirms: 'jump',
}

export const isInDoubt = ({ doubts = [] }: Update, field: Doubt['field']): boolean =>
  doubts.some((doubt) => doubt.field === field)

/** `item` is undefined if the line makes a new one. */
type Subject = { readonly name: string; readonly item: OwnItem | undefined }

/** Returns the line with the doubts that stand. Adds those to `plan`. */
export function planDoubts<Line extends Update>(
  line: Line,
  { name, item }: Subject,
  options: PlanOptions,
  plan: Plan,
): Line {
  const doubts = (line.doubts ?? []).filter((doubt) => stands(doubt, line, item, options))
  const isRead = doubts.every(({ field, confirms }) => field !== 'price' || confirms)
  if (options.update && isRead && !options.confirmed?.includes('jump') && isJump(line, item)) {
    doubts.push(jump)
  }

  const effect = isNew(item) ? 'draft' : 'kept'
  for (const { field, message, confirms } of doubts) {
    const question = confirms && { confirms, values: pricesText(line, item, options) }
    plan.doubts.push({ line: line.line, name, field, message, effect, ...question })
  }
  return { ...line, doubts: doubts.length > 0 ? doubts : undefined }
}

/**
 * Whether the seller has given each variant its price, because the file cannot. A
 * confirmation is for the whole file, and must not make these prices equal again.
 */
export function keepsOwnPrices({ doubts = [] }: Update, variants: readonly OwnItem[]): boolean {
  if (!doubts.some(({ confirms }) => confirms === 'one price')) return false
  return new Set(variants.map(({ price }) => price.amount)).size > 1
}

/** A draft that an import has made still counts as new. */
const isNew = (item: OwnItem | undefined): boolean =>
  item === undefined || awaitedBy(item).length > 0

function stands(
  { confirms }: Doubt,
  { price }: Update,
  item: OwnItem | undefined,
  { confirmed = [] }: PlanOptions,
): boolean {
  if (confirms === undefined) return true
  if (price === undefined) return false
  // The seller has accepted this price before.
  const isUnchanged = !isNew(item) && price === item?.price.amount
  return !isUnchanged && !confirmed.includes(confirms)
}

function isJump({ price }: Update, item: OwnItem | undefined): boolean {
  // A draft that waits for its price has only a placeholder.
  if (price === undefined || item === undefined || awaitedBy(item).includes('price')) return false
  const { amount } = item.price
  return price >= JUMP_FACTOR * amount || amount >= JUMP_FACTOR * price
}

/** `6.00 USD → 650.00 USD`, or one price if nothing would change. */
function pricesText({ price }: Update, item: OwnItem | undefined, options: PlanOptions): string {
  const { currency, currencyDecimals } = options
  return [...new Set([item?.price.amount, price])]
    .flatMap((amount) =>
      amount === undefined ? [] : formatMoney({ amount, currency }, currencyDecimals),
    )
    .join(' → ')
}
