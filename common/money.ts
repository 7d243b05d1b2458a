/**
 * Money: an integer in the smallest unit of a currency, so that there are no rounding errors. How
 * many decimals that unit stands for is stored with the data, and never asked of the runtime.
 */
import { assert } from './assert.ts'

/** `{amount: 1999, currency: 'USD'}` is 19.99 dollars. */
export type Money = { readonly amount: number; readonly currency: string }

/** The currency of a marketplace. Its configuration and the settings of its pages have both. */
export type Currency = { readonly currency: string; readonly currencyDecimals: number }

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

/** The currencies of ISO 4217 by their decimals: list one of January 2026, without the metals. */
const isoCodes = {
  0: 'BIF CLP DJF GNF ISK JPY KMF KRW PYG RWF UGX UYI VND VUV XAF XOF XPF',
  2: `AED AFN ALL AMD AOA ARS AUD AWG AZN BAM BBD BDT BMD BND BOB BOV BRL BSD BTN BWP BYN BZD CAD
    CDF CHE CHF CHW CNY COP COU CRC CUP CVE CZK DKK DOP DZD EGP ERN ETB EUR FJD FKP GBP GEL GHS
    GIP GMD GTQ GYD HKD HNL HTG HUF IDR ILS INR IRR JMD KES KGS KHR KPW KYD KZT LAK LBP LKR LRD
    LSL MAD MDL MGA MKD MMK MNT MOP MRU MUR MVR MWK MXN MXV MYR MZN NAD NGN NIO NOK NPR NZD PAB
    PEN PGK PHP PKR PLN QAR RON RSD RUB SAR SBD SCR SDG SEK SGD SHP SLE SOS SRD SSP STN SVC SYP
    SZL THB TJS TMT TOP TRY TTD TWD TZS UAH USD USN UYU UZS VED VES WST XAD XCD XCG YER ZAR ZMW
    ZWG`,
  3: 'BHD IQD JOD KWD LYD OMR TND',
  4: 'CLF UYW',
}

const isoDecimals: ReadonlyMap<string, number> = new Map(
  Object.entries(isoCodes).flatMap(([decimals, codes]) =>
    codes.split(/\s+/).map((code) => [code, Number(decimals)] as const),
  ),
)

/**
 * Up to 0.2.0, Agora asked Intl. In some version of CLDR from 34 to 49, that says 0 for these, and
 * ISO 4217 does not. The second line has withdrawn codes.
 */
const alsoWithoutDecimals: ReadonlySet<string> = new Set([
  ...'AFN ALL COP HUF IDR IQD IRR KPW LAK LBP MGA MMK PKR RSD SOS SYP YER'.split(' '),
  ...'ADP BYR ESP ITL LUF MGF MRO SLL STD TMM TRL ZMK ZWD'.split(' '),
])

/** Whether ISO 4217 lists `code` today, with a minor unit. */
export function isIsoCurrency(code: string): boolean {
  return isoDecimals.has(code)
}

/** Those of ISO 4217. A code that it does not list has two. */
export function standardDecimals(code: string): number {
  return isoDecimals.get(code) ?? 2
}

/** The decimals that a marketplace in this currency can have. The standard ones come first. */
export function possibleDecimals(code: string): readonly number[] {
  return [standardDecimals(code), ...(alsoWithoutDecimals.has(code) ? [0] : [])]
}

/** The decimals of data, a server or a partner that does not tell them. Undefined: in doubt. */
export function impliedDecimals(code: string): number | undefined {
  return alsoWithoutDecimals.has(code) ? undefined : standardDecimals(code)
}

/**
 * `19.99 USD`, `500 JPY`. `decimals` are the marketplace's, and count only for a currency in doubt.
 * If it has not told them, the text does not guess: `2700 minor units of HUF`.
 */
export function formatMoney({ amount, currency }: Money, decimals: number | undefined): string {
  const known = impliedDecimals(currency) ?? decimals
  if (known === undefined) return `${amount} minor units of ${currency}`
  return `${formatAmount(amount, known)} ${currency}`
}

/** Without the currency, as people type it: `19.99`. */
export function formatAmount(amount: number, decimals: number): string {
  if (decimals === 0) return String(amount)
  const sign = amount < 0 ? '-' : ''
  const digits = String(Math.abs(amount)).padStart(decimals + 1, '0')
  return `${sign}${digits.slice(0, -decimals)}.${digits.slice(-decimals)}`
}

/**
 * Reads what people type: `19.99`, `19,99`, `20`, `0.5`. Undefined: not a number, or too many
 * decimals.
 */
export function parseAmount(text: string, decimals: number): number | undefined {
  const match = /^(\d{1,15})(?:[.,](\d+))?$/.exec(text)
  if (match === null) return undefined
  const fraction = match[2] ?? ''
  if (fraction.length > decimals) return undefined
  // `1,000` may be a thousand.
  if (text.includes(',') && (decimals !== 2 || fraction.length !== 2)) return undefined
  const amount = Number(match[1] + fraction.padEnd(decimals, '0'))
  return Number.isSafeInteger(amount) ? amount : undefined
}

/** To append to the refusal of an amount. Empty unless a comma may be its cause. */
export function commaAdvice(text: string, decimals: number): string {
  if (!text.includes(',')) return ''
  return decimals === 0 ? ' Use no comma.' : ' Use a point before the decimals, and no comma.'
}

/** The amount that reads most like `hundredths`: 1999 gives 19.99 USD, 20 JPY and 19.990 KWD. */
export function fromHundredths(hundredths: number, decimals: number): number {
  return Math.max(1, Math.round((hundredths * 10 ** decimals) / 100))
}
