/** Shows items, votes and ratings, and reads prices. */
import {
  commaAdvice,
  type Currency,
  formatAmount,
  fromHundredths,
  impliedDecimals,
  type Money,
  parseAmount,
} from '../../common/money.ts'
import { plural } from '../../common/plural.ts'
import { cutBeforeEnding } from '../../platform/terminal/fit.ts'
import type { Column } from '../../platform/terminal/table.ts'
import { ApiProblem } from '../api/api-problem.ts'
import type { ItemBody, RatingBody } from '../api/bodies.ts'
import type { CliContext } from './context.ts'
import { UsageError } from './failures.ts'
import { moneyColumn, type ShownColumn } from './output.ts'

/** The name of a variant ends with its options, so the end stays. */
export const nameColumn: Column<{ readonly name: string }> = {
  title: 'name',
  value: ({ name }) => name,
  mayCut: true,
  fit: cutBeforeEnding,
}

export const itemColumns: readonly ShownColumn<ItemBody>[] = [
  { title: 'item', value: ({ id }) => id, idOf: 'item' },
  nameColumn,
  moneyColumn('price', ({ price }) => price),
  { title: 'units', value: ({ quantity }) => String(quantity), align: 'right' },
  { title: 'condition', value: ({ condition }) => condition },
  { title: 'votes', value: ({ feedback }) => votesText(feedback), align: 'right' },
]

/** The id of a seller, or the name of a partner. */
export function sellerText({ sellerId, soldBy, unreachable }: ItemBody): string {
  return unreachable ? `${soldBy} (unreachable)` : (soldBy ?? String(sellerId))
}

/** Why buyers can neither find nor buy an item. */
export function hiddenText({ by, reason }: NonNullable<ItemBody['hidden']>): string {
  const who = by === 'item' ? 'by the marketplace' : 'with all items of this account'
  return reason === '' ? who : `${who}: ${reason}`
}

export function votesText({ up, down }: { readonly up: number; readonly down: number }): string {
  return `+${up} -${down}`
}

export function ratingText({ up, down, itemsSold }: RatingBody): string {
  return `${votesText({ up, down })}, ${itemsSold} ${plural(itemsSold, 'unit')} sold`
}

/** Throws UNAUTHENTICATED if nobody is logged in, and UsageError if the decimals are in doubt. */
export async function currencyOf(context: CliContext): Promise<Currency> {
  const { currency, client } = context
  if (currency === undefined) {
    throw new ApiProblem(401, { code: 'UNAUTHENTICATED', detail: 'Log in first' })
  }
  // Any answer tells them.
  if (context.currencyDecimals === undefined) await client.me()
  return withKnownDecimals(currency, context.currencyDecimals)
}

/** `told`: by the server. Throws UsageError if a currency such as HUF is left in doubt. */
export function withKnownDecimals(currency: string, told: number | undefined): Currency {
  const currencyDecimals = told ?? impliedDecimals(currency)
  if (currencyDecimals !== undefined) return { currency, currencyDecimals }
  throw new UsageError(
    `The server has not said how many decimals ${currency} has. Does a proxy drop the header Currency-Decimals?`,
  )
}

/** Reads an amount like `19.99`. Throws what currencyOf() does, or UsageError. */
export async function amountFrom(text: string, context: CliContext): Promise<Money> {
  return typedMoney(text, await currencyOf(context))
}

/** Throws UsageError. */
export function typedMoney(text: string, { currency, currencyDecimals }: Currency): Money {
  const amount = parseAmount(text, currencyDecimals)
  if (amount !== undefined) return { amount, currency }
  const example = formatAmount(fromHundredths(1_999, currencyDecimals), currencyDecimals)
  const advice = commaAdvice(text, currencyDecimals)
  throw new UsageError(`${text} is not an amount of ${currency}.${advice} Example: ${example}`)
}
