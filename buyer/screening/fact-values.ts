/** Which values each fact can have. A rule that expects another one has a mistake. */
import { isIP } from 'node:net'
import { tiers } from '../../common/fair-queue.ts'
import { CATEGORY_MAX } from '../../common/ids.ts'
import { CARDS_MAX, CART_LINES_MAX } from '../../db-customers/api.ts'
import { limitedAddress } from '../../platform/http/rate-limit.ts'
import { nearest } from '../../platform/settings/names.ts'

export type Values =
  | {
      readonly kind: 'number'
      readonly min: number
      readonly max: number
      readonly remark?: string
    }
  | { readonly kind: 'word'; readonly words: readonly string[] }
  | { readonly kind: 'address' }

const from = (min: number, max = Infinity) => ({ kind: 'number', min, max }) as const
const withThisOne = { remark: 'this purchase counts, too' }

/** By the name of the fact without its subject. Those of a list are those of its elements. */
export function valuesOf(fact: string): Values {
  switch (fact) {
    case 'tier':
      return { kind: 'word', words: tiers }
    case 'ip':
      return { kind: 'address' }
    case 'category':
      return from(0, CATEGORY_MAX)
    case 'lines':
      return from(1, CART_LINES_MAX)
    case 'cards':
      return { ...from(1, CARDS_MAX), ...withThisOne }
    case 'declinedCards':
      return from(0, CARDS_MAX)
    case 'purchases':
      return { ...from(1), ...withThisOne }
    default:
      return from(fact === 'units' || isAmountFact(fact) ? 1 : 0)
  }
}

export const isAmountFact = (fact: string): boolean =>
  ['total', 'highestPrice', 'cardTotals'].includes(fact)

export type Comparison = '==' | '!=' | '<' | '<=' | '>' | '>='

/** Undefined if `fact operator value` makes sense. Otherwise what to know, or to write instead. */
export function whyNever(values: Values, operator: Comparison, value: unknown): string | undefined {
  if (values.kind === 'number') {
    if (typeof value !== 'number' || canHold(values, operator, value)) return undefined
    const { min, max, remark } = values
    const range = max === Infinity ? `${min} or more` : `from ${min} to ${max}`
    return `It is a whole number, ${range}${remark === undefined ? '' : `: ${remark}`}`
  }
  if (typeof value !== 'string' || (operator !== '==' && operator !== '!=')) return undefined
  // It is always true, and so means what it says.
  if (operator === '!=' && value === '') return undefined
  if (values.kind === 'address') return whyNoAddress(value)
  if (values.words.includes(value)) return undefined
  const meant = nearest(value.trim().toLowerCase(), values.words)
  return meant === undefined ? listed(values.words) : `Did you mean "${meant}"?`
}

function canHold({ min, max }: { min: number; max: number }, operator: Comparison, value: number) {
  switch (operator) {
    case '<':
      // People switch a rule off with `< 0`.
      return min < value || value === 0
    case '<=':
      return min <= value
    case '>':
      return max > value
    case '>=':
      return max >= value
    default:
      return Number.isInteger(value) && min <= value && value <= max
  }
}

function whyNoAddress(text: string): string | undefined {
  const [address = '', prefix] = text.trim().split('/')
  const isOne = prefix === undefined || prefix === (isIP(address) === 4 ? '32' : '64')
  if (isIP(address) === 0 || !isOne) {
    return 'It is like "192.0.2.7" or "2001:db8:0:1::/64". For a range: startsWith("192.0.2.")'
  }
  const recorded = limitedAddress(address)
  return recorded === text ? undefined : `Did you mean "${recorded}"?`
}

const textTests: Readonly<Record<string, (text: string, part: string) => boolean>> = {
  startsWith: (text, part) => text.startsWith(part),
  endsWith: (text, part) => text.endsWith(part),
  contains: (text, part) => text.includes(part),
  matches: (text, pattern) => new RegExp(pattern).test(text),
}

/** Like whyNever, for `fact.method(part)`. */
export function whyNeverPart(values: Values, method: string, part: unknown): string | undefined {
  if (typeof part !== 'string' || !Object.hasOwn(textTests, method)) return undefined
  if (values.kind === 'word') {
    const { words } = values
    return words.some((word) => textTests[method]?.(word, part)) ? undefined : listed(words)
  }
  if (values.kind !== 'address' || method === 'matches') return undefined
  if (/^([\d.]*|[\da-f:]*(\/(64?)?)?)$/.test(part)) return undefined
  return 'Write a part of an address, such as "192.0.2." or "2001:db8:"'
}

const listed = (words: readonly string[]): string =>
  `It is one of ${words.map((word) => `"${word}"`).join(', ')}`
