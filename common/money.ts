/** Money: an integer in the smallest unit of a currency, so that there are no rounding errors. */
import { assert } from './assert.ts'

/** `{amount: 1999, currency: 'USD'}` is 19.99 dollars. */
export type Money = { readonly amount: number; readonly currency: string }

/** The largest price, and the largest total of a purchase. */
export const AMOUNT_MAX = 1_000_000_000_000
/** The largest number of units of an item, and in a line of a cart. */
export const QUANTITY_MAX = 1_000_000

/** Whether `value` is a valid price or total. */
export function isAmount(value: number): boolean {
  return Number.isSafeInteger(value) && value >= 1 && value <= AMOUNT_MAX
}

export function unitsIn(lines: readonly { readonly quantity: number }[]): number {
  return lines.reduce((sum, { quantity }) => sum + quantity, 0)
}

/** Whether `text` looks like an ISO 4217 code: three capital letters. */
export function isCurrency(text: string): boolean {
  return /^[A-Z]{3}$/.test(text)
}

/** Undefined when the total is more than AMOUNT_MAX. All prices must be in `currency`. */
export function totalOf(
  lines: readonly { readonly price: Money; readonly quantity: number }[],
  currency: string,
): Money | undefined {
  let amount = 0
  for (const { price, quantity } of lines) {
    assert(
      price.currency === currency,
      `all prices of a total are in one currency: ${price.currency}, ${currency}`,
    )
    // The result is rounded above 2^53, but that is far above the limit.
    amount += price.amount * quantity
    if (amount > AMOUNT_MAX) return undefined
  }
  return { amount, currency }
}

/** `19.99 USD`, `500 JPY`. Unknown currencies have two decimals. */
export function formatMoney(money: Money): string {
  return `${formatAmount(money)} ${money.currency}`
}

/** Without the currency, as people type it: `19.99`. */
export function formatAmount({ amount, currency }: Money): string {
  const decimals = decimalsOf(currency)
  if (decimals === 0) return String(amount)
  const sign = amount < 0 ? '-' : ''
  const digits = String(Math.abs(amount)).padStart(decimals + 1, '0')
  return `${sign}${digits.slice(0, -decimals)}.${digits.slice(-decimals)}`
}

/**
 * Reads what people type: `19.99`, `19,99`, `20`, `0.5`. Undefined: not a number, or too many
 * decimals.
 */
export function parseAmount(text: string, currency: string): number | undefined {
  const decimals = decimalsOf(currency)
  const match = /^(\d{1,15})(?:[.,](\d+))?$/.exec(text)
  if (match === null) return undefined
  const fraction = match[2] ?? ''
  if (fraction.length > decimals) return undefined
  // `1,000` may be a thousand.
  if (text.includes(',') && (decimals !== 2 || fraction.length !== 2)) return undefined
  const amount = Number(match[1] + fraction.padEnd(decimals, '0'))
  return Number.isSafeInteger(amount) ? amount : undefined
}

/** Intl takes far longer to say it than an amount takes to read. */
const knownDecimals = new Map<string, number>()

export function decimalsOf(currency: string): number {
  const ask = () => new Intl.NumberFormat('en', { style: 'currency', currency }).resolvedOptions()
  const decimals = knownDecimals.get(currency) ?? ask().maximumFractionDigits ?? 2
  knownDecimals.set(currency, decimals)
  return decimals
}
