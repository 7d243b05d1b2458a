/** Reads prices and quantities as people and programs write them, in a file or in a field. */
import {
  AMOUNT_MAX,
  type Currency,
  formatMoney,
  QUANTITY_MAX,
  standardDecimals,
} from '../../../../common/money.ts'
import { plainDigit } from '../../../../common/unicode.ts'
import type { DecimalMark } from '../catalogue.ts'
import { excerpt, RefusedRow, type Tell } from '../report.ts'
import { currencyInHeader, currencyName, isCurrencyMark, isOurs } from './currency.ts'

type Written = { readonly isNegative: boolean; readonly digits: string; readonly marks: string[] }
type Decimal = { readonly whole: string; readonly fraction: string }
type Reading = { readonly amount: number; readonly isRounded: boolean }

export type PriceRules = Currency & {
  readonly mark: DecimalMark | undefined
  readonly isInCents?: boolean | undefined
}

const CELL_LENGTH_MAX = 60
/** `1.299` and `1,299`: three decimals, or more than a thousand. */
export const hasTwoReadings = (digits: string): boolean => /^[1-9]\d{0,2}[.,]\d{3}$/.test(digits)

/** Splits `-$1,299.50` into its sign, its digits and the words around them. */
function split(cell: string): Written | undefined {
  if (/^\d{1,15}(\.\d{1,20})?$/.test(cell)) return { isNegative: false, digits: cell, marks: [] }
  // NFKC would make 650 of `6⁵⁰`. And `04.05.` is a date.
  if (cell.length > CELL_LENGTH_MAX || /\p{No}|^\d\d?\.(0?\d|1[0-2])\.$/u.test(cell)) {
    return undefined
  }
  const text = cell
    .normalize('NFKC')
    .replace(/\p{Cf}|^'/gu, '')
    .replace(/\p{Nd}/gu, plainDigit)
    .replace(/(?<=\d)[.,][-–—]{1,2}(?!\d)/, '')
  const match = /^(\D*?)((?:(?<!\p{L})[.,])?\d(?:[\d.,'’ ]*\d)?(?:e[+-]?\d\d?)?)\.?(\D*)$/iu.exec(
    text,
  )
  if (match === null) return undefined
  const [, before = '', digits = '', after = ''] = match
  const isNegative = /[-−–(]/.test(before) || /^\s*[-−]/.test(after)
  const marks = [before, after].map((side) => side.replace(/[-−–+()]/g, '').trim()).filter(Boolean)
  const plain = /e/i.test(digits) ? Number(digits.replace(',', '.')).toFixed(6) : digits
  return { isNegative, marks, digits: plain }
}

export const isNegative = (cell: string): boolean =>
  /[^\d.,]/.test(cell) && /[1-9]/.test(cell) && isNumber(cell) && split(cell)?.isNegative === true

/** `+5`, `$+5`, `=+5`, `+10%`, `±5`. Not `10+`, and not `1E+3`. */
export const hasPlusSign = (cell: string): boolean =>
  /^\D{0,12}[+＋﹢⁺➕±∓]\D{0,6}\p{Nd}/u.test(cell)

/** Whether an exponent stands for some of the digits up to `places` decimals, as in `1.23E+03`. */
function hidesDigits(cell: string, places: number): boolean {
  const [, fraction = '', exponent] = /\d(?:[.,](\d+))?e\+?(\d+)/i.exec(cell) ?? []
  return Number(exponent) > 0 && fraction.length < Number(exponent) + places
}

const readings = {
  '.': /^(\d*|[1-9]\d{0,2}([,'’ ])(?:\d{3}\2|\d\d,)*\d{3})(?:\.(\d+))?$/,
  ',': /^(\d*|[1-9]\d{0,2}([.'’ ])(?:\d{3}\2)*\d{3})(?:,(\d+))?$/,
}

function readWith(mark: DecimalMark, digits: string): Decimal | undefined {
  const match = readings[mark].exec(digits)
  if (match === null) return undefined
  return { whole: (match[1] ?? '').replace(/\D/g, ''), fraction: match[3] ?? '' }
}

/** The decimal mark of a column, if some cells have only one reading and all of those agree. */
export function decimalMarkOf(cells: Iterable<string>): DecimalMark | undefined {
  const seen = new Set<DecimalMark>()
  for (const cell of cells) {
    const digits = split(cell)?.digits ?? ''
    const [dot, comma] = [readings['.'].test(digits), readings[','].test(digits)]
    if (dot !== comma) seen.add(dot ? '.' : ',')
  }
  return seen.size === 1 ? [...seen][0] : undefined
}

function decimalOf(what: string, digits: string, mark: DecimalMark | undefined) {
  if (!hasTwoReadings(digits)) return readWith('.', digits) ?? readWith(',', digits)
  if (mark !== undefined) return readWith(mark, digits)
  const [thousands, decimals] = [digits.replace(/\D/, ''), Number(digits.replace(',', '.'))]
  throw new RefusedRow(
    `${what} ${digits} may mean ${thousands} or ${decimals}. Write it without a separator for thousands, or choose the decimal mark`,
  )
}

export function requireCurrency(mark: string, currency: string): void {
  if (isOurs(mark, currency)) return
  const theirs = excerpt(currencyName(mark))
  throw new RefusedRow(`price is in ${theirs}, but this marketplace sells in ${currency}`)
}

/** In minor units. It may be 0 or less. Throws RefusedRow. */
export function amountOf(cell: string, rules: PriceRules, tell: Tell): number {
  const { currency, currencyDecimals, mark, isInCents } = rules
  const written = split(cell)
  const example = currencyDecimals === 0 ? '1299' : '1299.50'
  const notANumber = () =>
    new RefusedRow(`price must be an amount such as ${example}, not "${excerpt(cell)}"`)
  if (written === undefined || !written.marks.every(isCurrencyMark)) throw notANumber()
  for (const one of written.marks) requireCurrency(one, currency)
  if (isInCents && currencyDecimals !== standardDecimals(currency)) {
    throw new RefusedRow(`price is in cents, but this marketplace counts whole ${currency}`)
  }
  const places = isInCents ? 0 : currencyDecimals
  // `9+` may cost more.
  if (/[+＋]$/.test(cell) || hidesDigits(cell, places)) throw notANumber()
  const { digits } = written
  const decimal = decimalOf('price', digits, mark ?? markByCurrency(digits, places))
  if (decimal === undefined) throw notANumber()
  const { amount, isRounded } = inMinorUnits(decimal, places)
  if (isRounded) {
    // To round a thousand down to one would cost the seller dearly.
    if (hasTwoReadings(digits) || places === 0) {
      throw new RefusedRow(
        `price ${digits} has too many decimals for ${isInCents ? 'cents' : currency}`,
      )
    }
    tell('changed', 'price', `price rounded to ${places} decimals`, cell)
  }
  if (amount > AMOUNT_MAX) {
    const most = formatMoney({ amount: AMOUNT_MAX, currency }, currencyDecimals)
    throw new RefusedRow(`price must be at most ${most}`)
  }
  return written.isNegative ? -amount : amount
}

function inMinorUnits({ whole, fraction }: Decimal, places: number): Reading {
  const kept = fraction.padEnd(places, '0').slice(0, places)
  const excess = fraction.slice(places)
  return { amount: Number(whole + kept) + Number(excess >= '5'), isRounded: /[1-9]/.test(excess) }
}

export type TypedAmount =
  /** In minor units, from 0 to AMOUNT_MAX. */
  | { readonly kind: 'amount'; readonly amount: number }
  /** The larger reading comes first. */
  | { readonly kind: 'ambiguous'; readonly message: string; readonly readings: readonly Reading[] }
  | { readonly kind: 'refused'; readonly message: string }
  /** Empty, negative or no number. Only the form knows what it wants instead. */
  | { readonly kind: 'unreadable' }

/**
 * Reads a field as `amountOf` reads a cell. But no column tells the decimal mark, and somebody is
 * there to ask, so it neither guesses nor rounds.
 */
export function readTypedAmount(text: string, rules: Currency): TypedAmount {
  const { currency, currencyDecimals: places } = rules
  const refused = (message: string): TypedAmount => ({ kind: 'refused', message })
  const written = split(text.trim())
  if (written === undefined || written.isNegative || !written.marks.every(isCurrencyMark)) {
    return { kind: 'unreadable' }
  }
  const theirs = written.marks.find((one) => !isOurs(one, currency))
  if (theirs !== undefined) {
    return refused(`This is in ${currencyName(theirs)}. Write the amount in ${currency}.`)
  }
  const { digits } = written
  const mark = markByCurrency(digits, places)
  if (hasTwoReadings(digits) && mark === undefined) {
    const readings = (['.', ','] as const)
      .flatMap((one) => readWith(one, digits) ?? [])
      .map((decimal) => inMinorUnits(decimal, places))
      .sort((a, b) => b.amount - a.amount)
    return { kind: 'ambiguous', message: `What does ${digits} mean?`, readings }
  }
  const decimal = decimalOf('price', digits, mark)
  if (decimal === undefined) return { kind: 'unreadable' }
  const { amount, isRounded } = inMinorUnits(decimal, places)
  if (isRounded) return refused(`Amounts in ${currency} have ${places || 'no'} decimals.`)
  if (amount <= AMOUNT_MAX) return { kind: 'amount', amount }
  return refused(`The most is ${formatMoney({ amount: AMOUNT_MAX, currency }, places)}.`)
}

/** Yen have no decimals, so `1,800` has one reading. Dinars have three, so `1.250` is usual. */
function markByCurrency(digits: string, places: number): DecimalMark | undefined {
  if (places === 0 && digits.includes(',')) return '.'
  if (places === 0 && !digits.endsWith('.000')) return ','
  return places === 3 && digits.includes('.') ? '.' : undefined
}

const unitWords = /^(x|pcs?|pieces?|units?|items?|ea|each|in stock|left|stk|st|stück)\.?$/i

/** Throws RefusedRow. */
export function unitsOf(cell: string, mark: DecimalMark | undefined, tell: Tell): number {
  const written = split(cell)
  const isCount = written?.marks.every((word) => unitWords.test(word))
  const decimal = written && isCount ? decimalOf('quantity', written.digits, mark) : undefined
  if (decimal === undefined || /[1-9]/.test(decimal.fraction) || hidesDigits(cell, 0)) {
    throw new RefusedRow(`quantity must be a whole number, not "${excerpt(cell)}"`)
  }
  const units = Number(decimal.whole)
  if (written?.isNegative && units > 0) {
    tell('changed', 'quantity', 'negative quantity taken as 0', cell)
    return 0
  }
  if (units > QUANTITY_MAX) tell('changed', 'quantity', `quantity cut to ${QUANTITY_MAX}`, cell)
  return Math.min(units, QUANTITY_MAX)
}

/** Whether a cell is a number, with or without a currency or a unit. */
export function isNumber(cell: string): boolean {
  return split(cell)?.marks.every((word) => isCurrencyMark(word) || unitWords.test(word)) ?? false
}

/** For comparing two cells. NaN if it is no number. */
export function roughValueOf(cell: string): number {
  if (/^\d+(\.\d+)?$/.test(cell)) return Number(cell)
  const digits = isNumber(cell) ? split(cell)?.digits : undefined
  const decimal = digits && (readWith('.', digits) ?? readWith(',', digits))
  return decimal ? Number(`${decimal.whole}.${decimal.fraction}`) : Number.NaN
}

/** Whether a column has a currency or the word for a price or a cost in its name, or amounts in it. */
export function looksLikeMoney(name: string, cells: readonly string[]): boolean {
  if (/pri(ce|x|js)|pre(is|[cç]i?o|zz)|[ck]ost(?!um)|\bco[uû]t|custo\b/i.test(name)) return true
  const isAmount = (cell: string): boolean => {
    const written = split(cell)
    if (written === undefined || !written.marks.every(isCurrencyMark)) return false
    return written.marks.length > 0 || /[.,]\d\d$/.test(written.digits)
  }
  return currencyInHeader(name).currency !== undefined || cells.some(isAmount)
}
