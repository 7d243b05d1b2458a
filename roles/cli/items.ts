/** Shows items, votes and ratings, and reads prices. */
import { formatMoney, type Money, parseAmount } from '../../common/money.ts'
import { cutBeforeEnding } from '../../platform/terminal/fit.ts'
import { ApiProblem } from '../api/api-problem.ts'
import type { ItemBody, RatingBody } from '../api/bodies.ts'
import { UsageError } from './failures.ts'
import type { ShownColumn } from './output.ts'

/** The name of a variant ends with its options, so the end stays. */
export const nameColumn: ShownColumn<{ readonly name: string }> = {
  title: 'name',
  value: ({ name }) => name,
  mayCut: true,
  fit: cutBeforeEnding,
}

export const itemColumns: readonly ShownColumn<ItemBody>[] = [
  { title: 'item', value: ({ id }) => id, idOf: 'item' },
  nameColumn,
  { title: 'price', value: ({ price }) => formatMoney(price), align: 'right' },
  { title: 'units', value: ({ quantity }) => String(quantity), align: 'right' },
  { title: 'condition', value: ({ condition }) => condition },
  { title: 'votes', value: ({ feedback }) => votesText(feedback), align: 'right' },
]

/** The id of a seller, or the name of a partner. */
export function sellerText({ sellerId, soldBy, unreachable }: ItemBody): string {
  return unreachable ? `${soldBy} (unreachable)` : (soldBy ?? String(sellerId))
}

export function votesText({ up, down }: { readonly up: number; readonly down: number }): string {
  return `+${up} -${down}`
}

export function ratingText({ up, down, itemsSold }: RatingBody): string {
  return `${votesText({ up, down })}, ${itemsSold} ${itemsSold === 1 ? 'unit' : 'units'} sold`
}

type KnowsCurrency = { readonly currency: string | undefined }

/** Throws UNAUTHENTICATED if nobody is logged in. */
export function currencyOf({ currency }: KnowsCurrency): string {
  if (currency !== undefined) return currency
  throw new ApiProblem(401, { code: 'UNAUTHENTICATED', detail: 'Log in first' })
}

/** Reads an amount like `19.99`. Throws UsageError, or UNAUTHENTICATED if nobody is logged in. */
export function amountFrom(text: string, context: KnowsCurrency): Money {
  const currency = currencyOf(context)
  const amount = parseAmount(text, currency)
  if (amount !== undefined) return { amount, currency }
  throw new UsageError(`${text} is not an amount of ${currency}. Example: 19.99`)
}
