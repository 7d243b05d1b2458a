/** Numbers, prices, times, lists and problems in plain words. */
import { formatAmount, formatMoney, impliedDecimals, type Money } from '../../common/money.ts'
import { plural } from '../../common/plural.ts'
import { ApiProblem, isPaused } from '../../roles/api/api-problem.ts'

/** `1 unit`, `1,200 units`. */
export function counted(count: number, thing: string): string {
  return `${count.toLocaleString()} ${plural(count, thing)}`
}

const moneyFormats = new Map<string, Intl.NumberFormat>()

/** As the browser's language writes it, `$19.99`, but with the marketplace's decimals. */
export function priceText(money: Money, decimals: number | undefined): string {
  const { amount, currency } = money
  const digits = decimals ?? impliedDecimals(currency)
  if (digits === undefined) return formatMoney(money, digits)
  const fraction = { minimumFractionDigits: digits, maximumFractionDigits: digits }
  const format =
    moneyFormats.get(currency + digits) ??
    new Intl.NumberFormat(undefined, { style: 'currency', currency, ...fraction })
  moneyFormats.set(currency + digits, format)
  return format.format(formatAmount(amount, digits) as `${number}`)
}

/** `8.875 %`, in one piece. */
export const percentText = (percent: number): string =>
  `${percent.toLocaleString(undefined, { maximumFractionDigits: 4 })}\u00a0%`

const dateAndTime = new Intl.DateTimeFormat(undefined, { dateStyle: 'medium', timeStyle: 'short' })

/** `at`: as in ISO 8601, or in Unix milliseconds. */
export const timeText = (at: string | number): string => dateAndTime.format(new Date(at))

const longDay = new Intl.DateTimeFormat(undefined, { dateStyle: 'medium', timeZone: 'UTC' })

/** A date without a time is parsed as one of UTC, so it must be written as one. */
export const dayText = (date: string): string => longDay.format(new Date(date))

/** `a, b and c`. */
export const listed = (things: readonly string[]): string =>
  new Intl.ListFormat('en-GB').format(things)

/** Keeps a right-to-left name from reordering the sentence around it. */
export const isolated = (name: string): string => `\u2068${name}\u2069`

/** Leaves out the middle of a long name. Its end may be all that tells variants apart. */
export function abridged(name: string): string {
  const letters = Array.from(new Intl.Segmenter().segment(name), ({ segment }) => segment)
  if (letters.length <= 64) return name
  return `${letters.slice(0, 36).join('')}…${letters.slice(-24).join('')}`
}

/** `careInstructions` becomes `Care instructions`. */
export function labelOf(field: string): string {
  const words = field.replace(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`)
  return capitalized(words)
}

export const capitalized = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1)

export function sentence(text: string): string {
  return capitalized(text) + (/[.?!]$/.test(text) ? '' : '.')
}

/** The marketplace has not said yes or no. A write may have taken effect, or still may. */
export const isUndecided = (error: unknown): boolean =>
  error instanceof ApiProblem && error.status >= 500

export const hasCode = (error: unknown, code: string): boolean =>
  error instanceof ApiProblem && error.code === code

/**
 * Replicas store their refusals, so the wording of those is fixed. Some name a purchase by its id,
 * which people know nothing of.
 */
const withoutPurchaseId = (message: string): string =>
  message.replace(/ \(purchase p[\w-]{22}\)/g, '').replace(/\bpurchase p[\w-]{22}/gi, 'this order')

export function problemText(error: unknown): string {
  if (isUndecided(error) && !isPaused(error))
    return 'The marketplace is not responding. Please try again.'
  return sentence(withoutPurchaseId(error instanceof Error ? error.message : String(error)))
}

/** Purchases that were stored by releases up to 0.5.0 say `Item 3-354: only 0 left`. */
const withoutItemIds = (message: string): string =>
  message.replace(/Item \d+-\d+: only (\d+) left/g, (_, units) =>
    units === '0' ? 'An item has sold out' : `An item had only ${units} left`,
  )

/** Why a purchase has failed, and what has become of the money. */
export function failureText({ code, message }: { code: string; message: string }): string {
  // The card may have been charged for these, so their messages speak of the money themselves.
  const speaksOfMoney = code === 'PURCHASE_ABANDONED' || code === 'INTERNAL'
  const reason =
    code === 'PRICE_CHANGED'
      ? 'A price or a shipping cost went up, or an item changed'
      : withoutItemIds(message)
  return (
    sentence(withoutPurchaseId(reason) || 'It has failed') +
    (speaksOfMoney ? '' : ' You were not charged.')
  )
}

/** What the server has said about one field of a form, or about its parts. */
export function fieldProblem(error: unknown, path: string): string | undefined {
  const problems = error instanceof ApiProblem ? error.errors : []
  const found = problems.find((one) => one.path === path || one.path.startsWith(`${path}.`))
  if (found === undefined) return undefined
  const subject = /\.\d+$/.test(found.path) ? 'Each one' : 'This'
  if (found.message.startsWith('are ')) return sentence(`These ${found.message}`)
  return sentence(
    /^(must|is|has|contains) /.test(found.message) ? `${subject} ${found.message}` : found.message,
  )
}

/** Undefined if there is no error, or the fields of the form show it. */
export function formProblem(error: unknown): string | undefined {
  const isInFields = error instanceof ApiProblem && error.errors.length > 0
  return error === undefined || isInFields ? undefined : problemText(error)
}
