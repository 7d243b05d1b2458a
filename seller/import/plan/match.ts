/** Finds the item that each line of a file means, among those that the seller has. */
import { sha256 } from '@noble/hashes/sha2.js'
import { bytesToHex } from '@noble/hashes/utils.js'
import { groupBy } from '../../../common/group-by.ts'
import { HANDLE_LENGTH_MAX, haveSameValues, type Option } from '../../../common/listings.ts'
import type { CatalogueItem as OwnItem } from '../../api.ts'
import type { CatalogueItem as Line } from '../read/catalogue.ts'
import { slugOf } from '../read/listings/naming.ts'
import { shorten } from '../read/values/text.ts'
import { type Finding, Kinship } from './spoilt-codes.ts'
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

/**
 * Each way of finding an item goes through all lines before a less certain one gets its turn.
 * `suspected` has what a line may mean if its codes are spoilt, where that is still open.
 */
export function matchLines(
  lines: readonly Line[],
  own: readonly OwnItem[],
): Matches & { readonly suspected: ReadonlyMap<Line, readonly Finding[]> } {
  const listings = groupBy(own, ({ handle }) => handle)
  const byId = new Map(own.map((item) => [item.id, item]))
  const bySku = new Map(own.map((item) => [item.sku, item]))
  const pairing = new Pairing(lines, own)
  const kinship = new Kinship(lines, own)
  const unclearHandles = kinship.unclearHandles(listings)
  const listingOf = (handle = '') =>
    unclearHandles.has(handle) ? [] : (listings.get(handle) ?? [])
  const listed = (handle: string, { options }: Line) =>
    listingOf(handle).find((item) => haveSameValues(item.options ?? [], options))

  pairing.pairBy(({ id = '', exported }) => {
    const item = byId.get(id)
    // Another marketplace gives the same ids to other items.
    return item && readMark(exported, item) === 'of another item' ? undefined : item
  })
  const ofIds = kinship.find('id', pairing.openLines(), [...pairing.free])
  pairing.pairBy((line) => ofIds.get(line)?.item)
  const ofSkus = kinship.find('sku', pairing.openLines(), [...pairing.free])
  pairing.pairBy((line) => ofSkus.get(line)?.item)
  pairing.pairBy((line) =>
    line.sku && !ofSkus.get(line)?.isDistrusted ? bySku.get(line.sku) : undefined,
  )
  pairing.pairBy((line) => (line.handle ? listed(line.handle, line) : undefined))
  // The listing gets one more option. Its items are the first lines with their values.
  pairing.pairBy(({ handle, options, id }) =>
    listingOf(id ? '' : handle).find(
      ({ options: fewer = [] }) => fewer.length > 0 && isAmong(fewer, options),
    ),
  )
  const ofOptions = kinship.findByOptions(pairing.openLines(), ({ handle }) =>
    listingOf(handle).filter((item) => pairing.free.has(item)),
  )
  pairing.pairBy((line) => ofOptions.get(line)?.item)
  pairing.pairBy((line) => (lacksIdentity(line) ? listed(derivedHandle(line), line) : undefined))
  pairing.pairBy((line) =>
    line.sku || line.options.length > 0 ? undefined : bySku.get(derivedSku(line)),
  )
  const ambiguous = pairByName(pairing)
  pairWithFirstSku(pairing)
  const withoutSku = pairing.openLines().filter((line) => !line.sku && !ambiguous.has(line))
  const ofNames = kinship.find('name', withoutSku, [...pairing.free])
  pairing.pairBy((line) => (line.handle ? undefined : ofNames.get(line)?.item))

  const { itemOf, free } = pairing
  const stillOpen = amongItems(free)
  const suspected = new Map<Line, Finding[]>()
  for (const line of lines) {
    const ofHandle = unclearHandles.get(line.handle ?? '')
    if (ofHandle && ofHandle.suspects.length > 1) {
      // The reader may have made one product of the rows of several.
      suspected.set(line, [{ ...ofHandle, fitting: [], isDistrusted: true }])
    } else if (!itemOf.has(line)) {
      const ofItems = [ofIds, ofSkus, ofOptions, ofNames].flatMap((all) => stillOpen(all.get(line)))
      suspected.set(line, ofItems.concat(ofHandle ?? []))
    }
  }
  return { itemOf, ambiguous, listings, suspected }
}

/** Returns a function that keeps a finding's `free` suspects, and drops a finding that has none. */
function amongItems(free: ReadonlySet<OwnItem>): (finding: Finding | undefined) => Finding[] {
  const cache = new Map<readonly OwnItem[], OwnItem[]>()
  return (finding) => {
    if (finding === undefined) return []
    const suspects = cache.get(finding.suspects) ?? finding.suspects.filter((one) => free.has(one))
    cache.set(finding.suspects, suspects)
    const isOpen = suspects.length > 0 || finding.fitting.some((one) => free.has(one))
    return isOpen ? [{ ...finding, suspects }] : []
  }
}

const isAmong = (some: readonly Option[], all: readonly Option[]): boolean =>
  haveSameValues(
    some,
    all.filter(({ name }) => some.some((one) => one.name === name)),
  )

export const lacksIdentity = ({ sku, handle }: Line): boolean => !sku && !handle

export const folded = (name: string): string => name.toLowerCase()

/** A used mug is not the new one of the same name, but one with another keyword is. */
const likenesses: readonly Likeness[] = [
  { keyOf: descriptionOf, pairsInOrder: true },
  { keyOf: ({ name, category, condition = 'new' }) => `${condition} ${category} ${folded(name)}` },
  { keyOf: ({ name, condition = 'new' }) => `${condition} ${folded(name)}` },
  { keyOf: ({ name }) => folded(name), isFor: ({ condition }) => condition === undefined },
]

type Likeness = {
  readonly keyOf: (one: Described) => string
  readonly isFor?: (line: Line) => boolean
  /** Several lines may take as many items, or fewer: nothing tells them apart. */
  readonly pairsInOrder?: true
}

/** Returns the lines that remain ambiguous. */
function pairByName(pairing: Pairing): Matches['ambiguous'] {
  const ambiguous = new Map<Line, readonly OwnItem[]>()
  for (const { keyOf, isFor = () => true, pairsInOrder } of likenesses) {
    const lines = pairing.openLines().filter((line) => lacksIdentity(line) && isFor(line))
    if (lines.length === 0) continue
    const candidates = groupBy(pairing.free, (item) => (item.options ? undefined : keyOf(item)))
    for (const [key, alike] of groupBy(lines, keyOf)) {
      const items = candidates.get(key) ?? []
      const isClear = items.length <= alike.length && (pairsInOrder || alike.length === 1)
      for (const [at, line] of alike.entries()) {
        if (isClear || items.length === 0) ambiguous.delete(line)
        else ambiguous.set(line, items)
        if (isClear) pairing.pair(line, items[at])
      }
    }
  }
  return ambiguous
}

/**
 * A file may get its column of SKUs only after the first import. Its lines then mean the items of
 * their names that an import has put up without any code. But a name alone may be chance, so at
 * least one pair must also agree in its price or its barcode.
 */
function pairWithFirstSku(pairing: Pairing): void {
  const keyOf = ({ name, condition = 'new' }: Described): string => `${condition} ${folded(name)}`
  const items = groupBy(pairing.free, (item) =>
    !item.sku && !item.options && derivedEnding.test(item.handle ?? '') ? keyOf(item) : undefined,
  )
  const lines = groupBy(items.size > 0 ? pairing.openLines() : [], (line) =>
    line.sku && !line.handle && line.options.length === 0 ? keyOf(line) : undefined,
  )
  const pairs = [...lines].flatMap(([key, [line, otherLine]]) => {
    const [item, otherItem] = items.get(key) ?? []
    return item && !otherLine && !otherItem ? { line, item } : []
  })
  const agrees = ({ line: { price, details }, item }: (typeof pairs)[number]): boolean =>
    details.barcode && item.barcode ? details.barcode === item.barcode : price === item.price.amount
  if (pairs.some(agrees)) for (const { line, item } of pairs) pairing.pair(line, item)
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
