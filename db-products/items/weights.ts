/** Estimates what a command will weigh, from the items that it rewrites (costly-writes.ts). */
import { findRows, type ReadSource } from '../../platform/postgres/tables/committed-rows.ts'
import { rowBytes, rowWeight } from '../../platform/postgres/tables/row-bytes.ts'
import { type Estimate, largeWeight } from '../../replication/replica/costly-writes.ts'
import { type ItemRow, items, listings } from './tables.ts'

export type ItemChange = {
  /** It is undefined for a new item. */
  readonly item?: { readonly serial: number }
  /** The listing that the item joins. */
  readonly handle?: string | undefined
  /** The other items of its listing change, too. */
  readonly isShared?: boolean
  /** The bytes of the new values. */
  readonly bytes?: number
}

/** An item that changes also adds a row to the feed. */
const itemWeight = 2 * rowWeight
const itemMaxBytes = 50_000
/** This bounds what is read beyond `largeWeight`. */
const readAtOnce = 16

const nameOfListing = (handle: string): string => `listing ${handle}`
/** This name stands for whichever listing the item is in when a command is applied. */
const nameOfItem = ({ serial }: { readonly serial: number }): string => `item ${serial}`

/** It stops reading once the changes are known to be large. `sellerId` owns the handles. */
export async function estimateChanges(
  changes: readonly ItemChange[],
  source: ReadSource,
  sellerId: number,
): Promise<Estimate> {
  const enlarges = growthBy(changes)
  if (changes.length * itemWeight >= largeWeight) return { weight: largeWeight, enlarges }
  // The stored result is a row, too.
  let weight = rowWeight
  const rewrites: string[] = []
  for (let from = 0; from < changes.length && weight < largeWeight; from += readAtOnce) {
    const part = await estimatePart(changes.slice(from, from + readAtOnce), source, sellerId)
    weight += part.weight
    rewrites.push(...part.rewrites)
  }
  return { weight, rewrites, enlarges }
}

/**
 * Only items that join a listing count. Longer texts make an edit at most seven times as heavy,
 * because `itemMaxBytes` is six times `itemWeight`.
 */
function growthBy(changes: readonly ItemChange[]): Estimate['enlarges'] {
  const growth = new Map<string, number>()
  for (const { item, handle } of changes) {
    if (!handle) continue
    const name = nameOfListing(handle)
    growth.set(name, (growth.get(name) ?? 0) + itemWeight + itemMaxBytes)
    // Other edits of a moving item were weighed with its old listing, and the new one may be full.
    if (item !== undefined) growth.set(nameOfItem(item), largeWeight)
  }
  return growth.size > 0 ? growth : undefined
}

/** The weight of rewriting these items, and no others of their listings. */
export function estimateItems(
  rewritten: readonly { readonly serial: number }[],
  source: ReadSource,
): Promise<Estimate> {
  const changes = rewritten.map((item) => ({ item }))
  // No listing is read, so any seller will do.
  return estimateChanges(changes, source, 0)
}

async function estimatePart(
  changes: readonly ItemChange[],
  source: ReadSource,
  seller_id: number,
): Promise<{ readonly weight: number; readonly rewrites: readonly string[] }> {
  const known = new Map<number | undefined, ItemRow>()
  const load = async (serials: readonly number[]): Promise<void> => {
    const keys = serials.filter((serial) => !known.has(serial)).map((serial) => ({ serial }))
    for (const row of await findRows(source, items, keys)) if (row) known.set(row.serial, row)
  }
  await load(changes.flatMap(({ item }) => item?.serial ?? []))
  const handles = changes.map(({ item, handle, isShared }) =>
    isShared ? (handle ?? known.get(item?.serial)?.listing?.handle) : handle,
  )
  const keys = [...new Set(handles)].flatMap((handle) => (handle ? { seller_id, handle } : []))
  const found = (await findRows(source, listings, keys)).filter((row) => row !== undefined)
  // The items of a listing share their long texts, so its first one stands for all.
  await load(found.flatMap(({ serials }) => serials[0] ?? []))
  const weight = changes.reduce((sum, { item, isShared, bytes = 0 }, place) => {
    const serials = found.find(({ handle }) => handle === handles[place])?.serials ?? []
    const count = isShared ? Math.max(1, serials.length) : 1
    return sum + count * (itemWeight + bytes + rowBytes(known.get(serials[0] ?? item?.serial)))
  }, 0)
  const rewrites = changes.flatMap(({ item, isShared }, place) => {
    if (!isShared || item === undefined) return []
    const handle = handles[place]
    return handle ? [nameOfItem(item), nameOfListing(handle)] : [nameOfItem(item)]
  })
  return { weight, rewrites }
}
