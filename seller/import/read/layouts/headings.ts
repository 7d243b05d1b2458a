/** Compares the names of columns with those that a layout has. */
import { currencyInHeader } from '../values/currency.ts'
import { folded, listOf } from '../values/words.ts'
import type { ColumnName } from './layout.ts'
import { translations } from './translations.ts'

export type Heading = {
  readonly place: number
  readonly name: string
  /** The 2 of `Option2 Name`. */
  readonly number: string
  /** The `EUR` of `Price (EUR)`. */
  readonly currency: string | undefined
  /** The key of the whole name. */
  readonly exact: string
  /** The key without a currency, and without what is in brackets. */
  readonly loose: string
  /** It was recognised only without what is in its brackets, such as `Price (old)`. */
  readonly hasRemark?: boolean
}

/** No name of a column is longer, so a cell of data needs no closer look. */
const HEADING_LENGTH_MAX = 120
const numberWords = ['one', 'two', 'three']

/** What counts of a name. `eBay category 1 name` has the key `ebaycategory#name`. */
function keyOf(name: string): string {
  const plain = folded(name).replace('%', 'percent')
  return plain.replace(/[^\p{L}\p{N}]/gu, '').replace(/\d+/g, '#')
}

export function headingOf(name: string, place: number): Heading {
  const text = (name.length > HEADING_LENGTH_MAX ? '' : name).replace(
    /(?<=option_)(one|two|three)/,
    (word) => String(numberWords.indexOf(word) + 1),
  )
  const { currency, rest } = currencyInHeader(text)
  // `Price (cents)` and `Price (cost)` are not prices as we read them, whereas `Price (each)` is.
  const isTelling = /\b(cents?|pence|minor|costs?|wholesale|purchase|supplier)\b/i.test(rest)
  const bare = isTelling ? rest : rest.replace(/[([].*[)\]]/s, '')
  return {
    name,
    place,
    number: /\d+/.exec(text)?.[0] ?? '',
    currency,
    exact: keyOf(text.replace(/#$/, 'number')),
    loose: keyOf(bare),
  }
}

/** `#` is any number here. In a file, `Item #` means `Item number`. */
const wantedKey = (name: string): string => keyOf(name.replaceAll('#', '0'))

const translatedKeys = new Map(
  Object.entries(translations).map(([name, list]) => [
    wantedKey(name),
    listOf(list).map(wantedKey),
  ]),
)

export type Key = string | RegExp

/** The English key first. */
export function keysOf(name: ColumnName): Key[] {
  if (name instanceof RegExp) return [name]
  const key = wantedKey(name)
  return name.endsWith('*') ? [`${key}*`] : [key, ...(translatedKeys.get(key) ?? [])]
}

/** Gives the headings that have a key. */
export function finderOf(
  headings: readonly Heading[],
  how: 'exact' | 'loose',
): (key: Key) => readonly Heading[] {
  const byKey = Map.groupBy(headings, (heading) => heading[how])
  return (key) => {
    if (key instanceof RegExp) return headings.filter((heading) => key.test(heading[how]))
    if (how === 'exact' || !key.endsWith('*')) return byKey.get(key) ?? []
    return headings.filter(({ currency, loose }) => currency && loose.startsWith(key.slice(0, -1)))
  }
}

/** Whether an entry of a `map` means this column. */
export function isSameName(one: string, other: string): boolean {
  const tidy = (name: string) => name.normalize('NFKC').trim().replace(/\s+/g, ' ').toLowerCase()
  return tidy(one) === tidy(other)
}

/** Gives each column a name of its own: the second `Price` is `Price (2)`. */
export function labelsOf(cells: readonly string[]): string[] {
  const seen = new Map<string, number>()
  return cells.map((cell, place) => {
    const count = (seen.get(cell.toLowerCase()) ?? 0) + 1
    seen.set(cell.toLowerCase(), count)
    return cell !== '' && count > 1 ? `${cell} (${count})` : labelOf(cell, place)
  })
}

export const isRepeated = ({ name }: Heading): boolean => / \(\d+\)$/.test(name)

/** What a column is called in messages, and in a `map`. */
export function labelOf(name: string | undefined, place: number): string {
  return name || `column ${place + 1}`
}
