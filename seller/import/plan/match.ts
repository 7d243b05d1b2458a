/** Finds the item that each line of a file means, among those that the seller has. */
import { sha256 } from '@noble/hashes/sha2.js'
import { bytesToHex } from '@noble/hashes/utils.js'
import { groupByKnown } from '../../../common/group-by.ts'
import { HANDLE_LENGTH_MAX, haveSameValues, type Option } from '../../../common/listings.ts'
import type { CatalogueItem as OwnItem } from '../../api.ts'
import type { CatalogueItem as Line } from '../read/catalogue.ts'
import { slugOf } from '../read/listings/naming.ts'
import { shorten } from '../read/values/text.ts'
import { listingNameOf } from './compare.ts'
import { readMark } from './stock.ts'

export type Matches = {
  /** No item is there twice. */
  readonly itemOf: ReadonlyMap<Line, OwnItem>
  /** Lines that could mean any of these items. */
  readonly ambiguous: ReadonlyMap<Line, readonly OwnItem[]>
  /** The seller's items by their handle. */
  readonly listings: ReadonlyMap<string, readonly OwnItem[]>
}

type Described = Pick<Line, 'name' | 'category' | 'keywords' | 'condition'>

/** The lines and items that are not paired yet. */
class Pairing {
  readonly itemOf = new Map<Line, OwnItem>()
  readonly free: Set<OwnItem>
  readonly #lines: readonly Line[]

  constructor(lines: readonly Line[], own: readonly OwnItem[]) {
    this.#lines = lines
    this.free = new Set(own)
  }

  openLines(): Line[] {
    return this.free.size === 0 ? [] : this.#lines.filter((line) => !this.itemOf.has(line))
  }

  pair(line: Line, item: OwnItem | undefined): void {
    if (item !== undefined && this.free.delete(item)) this.itemOf.set(line, item)
  }

  pairBy(find: (line: Line) => OwnItem | undefined): void {
    for (const line of this.openLines()) this.pair(line, find(line))
  }
}

/** Each way of finding an item goes through all lines before a less certain one gets its turn. */
export function matchLines(lines: readonly Line[], own: readonly OwnItem[]): Matches {
  const listings = groupByKnown(own, ({ handle }) => handle)
  const byId = new Map(own.map((item) => [item.id, item]))
  const bySku = new Map(own.map((item) => [item.sku, item]))
  const pairing = new Pairing(lines, own)
  const listingOf = (handle = '') => listings.get(handle) ?? []
  const listed = (handle: string, { options }: Line) =>
    listingOf(handle).find((item) => haveSameValues(item.options ?? [], options))

  pairing.pairBy(({ id = '', exported }) => {
    const item = byId.get(id)
    // Another marketplace gives the same ids to other items.
    return item && readMark(exported, item) === 'of another item' ? undefined : item
  })
  pairing.pairBy(({ sku }) => (sku ? bySku.get(sku) : undefined))
  pairing.pairBy((line) => (line.handle ? listed(line.handle, line) : undefined))
  // The listing gets one more option. Its items are the first lines with their values.
  pairing.pairBy(({ handle, options, id }) =>
    listingOf(id ? '' : handle).find(
      ({ options: fewer = [] }) => fewer.length > 0 && isAmong(fewer, options),
    ),
  )
  pairing.pairBy((line) => (lacksIdentity(line) ? listed(derivedHandle(line), line) : undefined))
  pairing.pairBy((line) =>
    line.sku || line.options.length > 0 ? undefined : bySku.get(derivedSku(line)),
  )
  const ambiguous = pairByName(pairing)
  return { itemOf: pairing.itemOf, ambiguous, listings }
}

const isAmong = (some: readonly Option[], all: readonly Option[]): boolean =>
  haveSameValues(
    some,
    all.filter(({ name }) => some.some((one) => one.name === name)),
  )

export const lacksIdentity = ({ sku, handle }: Line): boolean => !sku && !handle

export const folded = (name: string): string => name.toLowerCase()

const conditionAndName = ({ name, condition = 'new' }: Described) => `${condition} ${folded(name)}`

/** A used mug is not the new one of the same name, but one with another keyword is. */
const likenesses: readonly Likeness[] = [
  { keyOf: descriptionOf, pairsInOrder: true },
  { keyOf: ({ name, category, condition = 'new' }) => `${condition} ${category} ${folded(name)}` },
  { keyOf: conditionAndName },
  { keyOf: ({ name }) => folded(name), isFor: (line) => lacksIdentity(line) && !line.condition },
  // A file may get its column of SKUs only after the first import.
  {
    keyOf: conditionAndName,
    isFor: ({ sku, handle }) => !!sku && !handle,
    takes: ({ sku, handle = '' }) => !sku && derivedEnding.test(handle),
  },
]

type Likeness = {
  readonly keyOf: (one: Described) => string
  readonly isFor?: (line: Line) => boolean
  readonly takes?: (item: OwnItem) => boolean
  /** Several lines may take as many items, or fewer: nothing tells them apart. */
  readonly pairsInOrder?: true
}

/** Returns the lines that remain ambiguous. */
function pairByName(pairing: Pairing): Matches['ambiguous'] {
  const ambiguous = new Map<Line, readonly OwnItem[]>()
  for (const { keyOf, isFor = lacksIdentity, takes = () => true, pairsInOrder } of likenesses) {
    const lines = pairing.openLines().filter(isFor)
    if (lines.length === 0) continue
    const candidates = groupByKnown(pairing.free, (item) =>
      takes(item) ? keyOf({ ...item, name: listingNameOf(item) }) : undefined,
    )
    for (const [key, alike] of groupByKnown(lines, keyOf)) {
      const items = candidates.get(key) ?? []
      // A line without options may be any variant of a listing.
      const isOneToOne = items.length <= alike.length && (pairsInOrder || alike.length === 1)
      const isClear = isOneToOne && items.every(({ options }) => !options)
      for (const [at, line] of alike.entries()) {
        if (isClear || items.length === 0) ambiguous.delete(line)
        else ambiguous.set(line, items)
        if (isClear) pairing.pair(line, items[at])
      }
    }
  }
  return ambiguous
}

function descriptionOf({ name, category, keywords = [], condition = 'new' }: Described): string {
  return JSON.stringify([name, category, keywords.map(folded).sort(), condition])
}

const digestOf = (line: Described): Uint8Array =>
  sha256(new TextEncoder().encode(descriptionOf(line)))

const derivedEnding = /-[0-9a-f]{8}$/

/** For a line without SKU and handle. With it, the server puts the item up only once. */
export function derivedHandle(line: Line): string {
  const slug = shorten(slugOf(line.name), HANDLE_LENGTH_MAX - 16)
  return `${slug}-${bytesToHex(digestOf(line).subarray(0, 4))}`
}

/** The SKU that an item has if 0.2.0 has imported it without one. That knew no phrases. */
function derivedSku(line: Line): string {
  const keywords = line.keywords?.flatMap((phrase) => phrase.split(/[\s,;]+/))
  return btoa(String.fromCharCode(...digestOf({ ...line, keywords }).subarray(0, 12)))
    .replaceAll('+', '-')
    .replaceAll('/', '_')
}
