/**
 * Knows what a spreadsheet does to a code, such as an SKU or a tracking number, when it takes the
 * code for a number, a date or a formula. All readers of files use it to find the code that was meant.
 */
import { groupByKnown } from './group-by.ts'

/** A spreadsheet keeps so many digits of a number. Excel cuts the rest off, and others round. */
const DIGITS_KEPT = 15
/** Excel writes only so many into a CSV file, once a number has twelve digits. */
const DIGITS_SHOWN = 6

const scientific = /^(\d(?:[.,]\d{1,16})?)E\+\d{2,3}$/i
/** What `4.00638E+12` becomes when it is opened again, and formatted as a number. */
const expanded = /^[1-9]\d{5}0{6,}$/

/**
 * How the text shows by itself that a spreadsheet has been at it. `scientific`, as in `1.23E+12`,
 * is certain. `rounded` is only likely, because a whole code may end in zeros, too.
 */
export function signOfDamage(text: string): 'scientific' | 'rounded' | undefined {
  if (scientific.test(text)) return 'scientific'
  return /^[1-9]\d{14}0+$/.test(text) || expanded.test(text) ? 'rounded' : undefined
}

/**
 * Whether a spreadsheet can have made `seen` of `whole`. It is false for equal texts. Some texts,
 * such as `7` and `7.0`, can each be made of the other.
 */
export function isSpoiltCopy(seen: string, whole: string): boolean {
  return cluesIn(seen).some(({ keyOf, key }) => keyOf(whole) === key) && mayComeOf(seen, whole)
}

/** Returns a function that gives those of the codes that a spreadsheet can have made a text of. */
export function originalsFinder(codes: Iterable<string>): (seen: string) => string[] {
  const all = [...new Set(codes)]
  const indexes = new Map<KeyOf, Map<string, string[]>>()
  return (seen) => {
    const found = cluesIn(seen).flatMap(({ keyOf, key }) => {
      const index = indexes.get(keyOf) ?? groupByKnown(all, keyOf)
      indexes.set(keyOf, index)
      return index.get(key) ?? []
    })
    return [...new Set(found)].filter((code) => mayComeOf(seen, code))
  }
}

type KeyOf = (code: string) => string | undefined
/** What a copy tells about its original: `keyOf` gives `key` for it. */
type Clue = { readonly keyOf: KeyOf; readonly key: string }

function cluesIn(seen: string): Clue[] {
  if (seen === 'TRUE' || seen === 'FALSE') return [{ keyOf: inCapitals, key: seen }]
  if (/^#(NAME\?|ERROR!)$/i.test(seen)) return [{ keyOf: kindOfText, key: 'formula' }]
  if (!/\d/.test(seen)) return []
  // People protect a code in these ways, and a text file keeps the protection.
  const guarded = /^(?:'|=")(\d[^"]*)"?$/.exec(seen)?.[1]
  if (guarded !== undefined) return [{ keyOf: asItIs, key: guarded }]
  const isTime = /^0\d:\d\d$|^\d\d?:\d\d:\d\d( AM)?$/.test(seen)
  const time = isTime ? timeIn(seen) : undefined
  if (time !== undefined) return [{ keyOf: timeIn, key: time }]
  return [...numberClues(seen), ...dateKeysOf(seen).map((key) => ({ keyOf: dateKeyOf, key }))]
}

const asItIs: KeyOf = (code) => code
const kindOfText: KeyOf = (code) => (/^[=+\-@]/.test(code) ? 'formula' : undefined)
const inCapitals: KeyOf = (code) => code.toUpperCase()

/** A scale such as `1:43` is taken for a time of day. */
const timeIn: KeyOf = (code) => /^0?(\d\d?:\d\d(?::\d\d)??)(:00)?( AM)?$/.exec(code)?.[1]

function numberClues(seen: string): Clue[] {
  const rounded = (value: number, digits: number): Clue[] => {
    const keyOf = roundedTo[Math.min(digits, DIGITS_KEPT) - 1]
    const key = keyOf?.(String(value))
    return keyOf && key ? [{ keyOf, key }] : []
  }
  const mantissa = (scientific.exec(seen) ?? /^(\d[.,]\d\d)E-\d\d$/.exec(seen))?.[1]
  if (mantissa !== undefined) return rounded(numberIn(seen), mantissa.replace(/\D/, '').length)
  // A number format may add zeros behind, but no code is spoilt by zeros in front.
  const isGrouped = /^[1-9]\d{0,2}(,\d{3})+$|^[1-9]\d{0,2}(\.\d{3}){2,}$/.test(seen)
  const isPlain = /^(0|[1-9]\d*)([.,](\d*[1-9]|0+))?$|^\$\d+\.\d\d$|^\d+[.,]\d\d%$/.test(seen)
  const plain = isGrouped ? seen.replace(/\D/g, '') : seen.replace(/[.,]0+$/, '')
  if (!isGrouped && !isPlain) return []
  if (plain.replace(/\D/g, '').replace(/0+$/, '').length > DIGITS_KEPT) return []
  return [
    { keyOf: cutOff, key: plain },
    ...rounded(numberIn(plain), expanded.test(plain) ? DIGITS_SHOWN : DIGITS_KEPT),
  ]
}

/** The value that a spreadsheet gives the code, or NaN. */
function numberIn(code: string): number {
  const [, units = 0, above, below] = /^(?:(\d+) )?(\d\d?)\/(2|4|8|16)$/.exec(code) ?? []
  if (Number(above) < Number(below)) return Number(units) + Number(above) / Number(below)
  const [, number, percent] = /^[+$]?((?:\d*[.,])?\d+\.?(?:E[+-]?\d{1,3})?)(%?)$/i.exec(code) ?? []
  return Number(number?.replace(',', '.')) / (percent ? 100 : 1)
}

/** The first rounds to one digit, the second to two, and so on. */
const roundedTo: readonly KeyOf[] = Array.from({ length: DIGITS_KEPT }, (_, places) => (code) => {
  const value = numberIn(code)
  return Number.isFinite(value) ? value.toExponential(places) : undefined
})

/** A whole number as Excel writes it: with no zeros in front, and zeros for the digits it loses. */
function cutOff(code: string): string | undefined {
  if (!/^\+?(\d+|[1-9]\d{0,2}[.,]\d{3})$/.test(code)) return undefined
  const digits = code.replace(/\D/g, '').replace(/^0+(?=\d)/, '')
  return digits.slice(0, DIGITS_KEPT).padEnd(digits.length, '0')
}

/** As spreadsheets write them in the languages whose headers the import knows. */
const months = [
  'jan|january|janv|ene|gen',
  'feb|february|févr|fev',
  'mar|march|mär|mrz|mars|mrt',
  'apr|april|avr|abr',
  'may|mai|mag|mei',
  'jun|june|juin|giu',
  'jul|july|juil|lug',
  'aug|august|août|ago',
  'sep|september|sept|set',
  'oct|october|okt|ott|out',
  'nov|november',
  'dec|december|dez|déc|dic',
].map((names) => names.split('|'))

/** The numbers of `3-4`, `MAR1` or `1/2/2027` in their order, but a named month first. */
function datePartsOf(text: string): number[] | undefined {
  const date = text.toLowerCase().replace(/ 0?0:00(:00)?$/, '')
  const name = /^(?:\d\d?[-/. ]{0,2})?(\p{L}{3,9})[-/. ]{0,2}\d{0,4}$/u.exec(date)?.[1]
  const month = name === undefined ? 0 : months.findIndex((names) => names.includes(name)) + 1
  const isNumeric = /^\d{1,4}([-/]\d{1,4}){1,2}$|^\d\d?\.\d\d?(\.\d{1,4})?$/.test(date)
  if (month === 0 && !isNumeric) return undefined
  const numbers = (date.match(/\d+/g) ?? []).map(Number)
  const parts = month === 0 ? numbers : [month, ...numbers]
  const isDate =
    parts.length > 1 &&
    parts.every((part) => part < 100 || part >= 1900) &&
    parts.some((part) => part >= 1 && part <= 12)
  // A year may have lost or gained its century.
  return isDate ? parts.map((part) => part % 100) : undefined
}

/** The order of day and month depends on the country, so a key has none. */
const keyOfParts = (parts: readonly number[]): string => parts.toSorted((a, b) => a - b).join()

function dateKeyOf(code: string): string | undefined {
  const parts = datePartsOf(code)
  return parts && keyOfParts(parts)
}

/** A spreadsheet writes `4-Mar` or `Mar-24`, or a full date to which it has added the year or the 1st. */
function dateKeysOf(seen: string): string[] {
  const parts = datePartsOf(seen)
  if (parts === undefined) return []
  if (/^(\d\d?[-./] ?\p{L}{3,4}\.?|\p{L}{3,4}\.?[-/ ]\d\d)([- ]\d\d)?$/u.test(seen)) {
    return [keyOfParts(parts)]
  }
  if (parts.length < 3 || !/\d{4}|^\d\d?([/.])\d\d?\1\d\d$/.test(seen)) return []
  const [year = 0, ...rest] = /^\d{4}/.test(seen) ? parts : parts.toReversed()
  const withoutDay = rest.includes(1) ? [[year, ...rest.toSpliced(rest.indexOf(1), 1)]] : []
  return [parts, rest, ...withoutDay].map(keyOfParts)
}

/** Two dates that are written in the same way, such as `3/4/2027` and `4/3/2027`, are two days. */
function mayComeOf(seen: string, whole: string): boolean {
  if (seen === whole) return false
  const [some, others] = [datePartsOf(seen), datePartsOf(whole)]
  if (some === undefined || others === undefined || some.length !== others.length) return true
  const shapeOf = (date: string): string =>
    /\p{L}/u.test(date) ? 'named' : date.replace(/^\d{4}/, 'y').replace(/\d/g, '')
  if (shapeOf(seen) !== shapeOf(whole) || dateKeysOf(seen).length === 0) return true
  return some.join() === others.join()
}
