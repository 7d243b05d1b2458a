/**
 * Our copy of a partner's catalogue. Each of its items becomes a row of `items` with an `origin`,
 * so search and carts work as for any item. Its `quantity` is only what the owner has last said. No
 * purchase changes it, and nobody can hold it here.
 *
 * The words and the condition of a copy never change. If the partner changes them, the copy is
 * withdrawn, and a new one is made. So nobody can swap the goods that lie in a cart.
 */
import { assert } from '../../common/assert.ts'
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import { HOUSE_SELLER, itemId as idOf, parseItemId } from '../../common/ids.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { nextNumber } from '../../replication/state-machine/counters.ts'
import { newRow } from '../apply/items.ts'
import { type ItemRow, items } from '../tables.ts'
import type { CommandOf, Offer } from './commands.ts'
import { type CatalogueRow, catalogues, type OfferRow, offers } from './tables.ts'

/** A copy takes room in the memory of every replica. With long texts, it counts as several. */
const CHARACTERS_PER_COPY = 50
const SWEPT_AT_ONCE = 500
/** For a partner that no server follows any more. Otherwise its follower says so sooner. */
const SILENT_MAX_MS = 20_000

export const staleOffersSql = `
  SELECT * FROM state.offers WHERE partner = $1 AND load < $2
  ORDER BY load, item_id LIMIT ${SWEPT_AT_ONCE}`

export function isReachable(catalogue: CatalogueRow | undefined, groupTimeMs: number): boolean {
  return catalogue?.problem === null && groupTimeMs - catalogue.heard_at_ms <= SILENT_MAX_MS
}

export function newCatalogue(partner: string): CatalogueRow {
  const counts = { step: 0, load: 0, swept: 0, copies: 0, for_sale: 0 }
  const times = { heard_at_ms: 0, current_at_ms: 0 }
  return { partner, cursor: '', follower: '', problem: null, ...counts, ...times }
}

/** STALE_CLAIM if another server has taken a step meanwhile. */
export async function takeOffers(
  {
    partner,
    follower,
    step,
    startsOver,
    changes,
    reached,
    problem,
    copiesMax,
  }: CommandOf<'takeOffers'>,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<CatalogueRow>> {
  const before = (await tables.get(catalogues, { partner })) ?? newCatalogue(partner)
  if (before.step !== step) return refuse('STALE_CLAIM')
  const catalogue = { ...before, follower, step: step + 1, problem: problem ?? before.problem }
  if (startsOver) beginAnew(catalogue)
  for (const { itemId, offer } of changes) {
    const row = await tables.get(offers, { partner, item_id: itemId })
    const copy = row && (await tables.get(items, copyKeyOf(row)))
    const isSame = offer && copy && goodsOf(offer) === goodsOf(copy)
    if (row !== undefined) await update(row, isSame ? offer : undefined, catalogue, tables)
    if (offer && !isSame && catalogue.copies < copiesMax) {
      await add({ itemId, offer, groupTimeMs }, catalogue, tables)
    }
  }
  if (reached !== undefined) {
    Object.assign(catalogue, { cursor: reached.cursor, problem: null, heard_at_ms: groupTimeMs })
    if (reached.phase !== 'STATE' && catalogue.swept < catalogue.load) {
      if (await sweep(catalogue, tables)) catalogue.swept = catalogue.load
    }
    const isCurrent = reached.phase === 'CAUGHT_UP' && catalogue.swept === catalogue.load
    if (isCurrent) catalogue.current_at_ms = groupTimeMs
  }
  tables.put(catalogues, catalogue)
  return succeed(catalogue)
}

/** Withdraws some offers of a partner. True: none is left to withdraw. */
export async function withdrawOffers(partner: string, tables: TableSession): Promise<boolean> {
  const before = await tables.get(catalogues, { partner })
  if (before === undefined) return true
  const catalogue = { ...before, step: before.step + 1 }
  beginAnew(catalogue)
  const isDone = await sweep(catalogue, tables)
  tables.put(catalogues, catalogue)
  return isDone
}

function beginAnew(catalogue: CatalogueRow): void {
  catalogue.load += 1
  catalogue.cursor = ''
}

/** Withdraws offers that the latest load has not named. True: there are no more. */
async function sweep(catalogue: CatalogueRow, tables: TableSession): Promise<boolean> {
  const { rows } = await tables.select(staleOffersSql, [catalogue.partner, catalogue.load])
  const stale = rows as OfferRow[]
  await tables.prefetch(offers, stale)
  await tables.prefetch(items, stale.map(copyKeyOf))
  for (const key of stale) {
    // The feed must see the row before it changes.
    const row = await tables.get(offers, key)
    if (row !== undefined) await update(row, undefined, catalogue, tables)
  }
  return stale.length < SWEPT_AT_ONCE
}

const goodsOf = ({ name, keywords, condition }: Offer | ItemRow): string =>
  JSON.stringify([name, keywords, condition])

export const copyKeyOf = ({ copy_id }: OfferRow) => ({ serial: parseItemId(copy_id)?.serial ?? 0 })

async function add(
  { itemId, offer, groupTimeMs }: { itemId: string; offer: Offer; groupTimeMs: number },
  catalogue: CatalogueRow,
  tables: TableSession,
): Promise<void> {
  const { partner, load } = catalogue
  const category = parseItemId(itemId)?.category ?? 0
  const serial = await nextNumber('item_serial', tables)
  const copy = newRow({ ...offer, category }, { serial, sellerId: HOUSE_SELLER, groupTimeMs })
  tables.put(items, { ...copy, picture: offer.picture ?? null, origin: { partner, itemId } })
  const copy_id = idOf(category, serial)
  const key = { partner, item_id: itemId }
  const former_id = (await tables.get(offers, key))?.copy_id ?? null
  tables.put(offers, { ...key, copy_id, former_id, load, revision: 1 })
  catalogue.copies += Math.ceil(
    [offer.name, ...offer.keywords].join('').length / CHARACTERS_PER_COPY,
  )
  catalogue.for_sale += 1
}

/** Votes stay: they are those of our own buyers. */
async function update(
  row: OfferRow,
  offer: Offer | undefined,
  catalogue: CatalogueRow,
  tables: TableSession,
): Promise<void> {
  if (offer === undefined && row.load === null) return
  const copy = await tables.get(items, copyKeyOf(row))
  assert(copy !== undefined, 'each offer has a copy')
  const changed = offer ? { ...offer, picture: offer.picture ?? null } : { quantity: 0 }
  tables.put(items, { ...copy, ...changed, version: copy.version + 1 })
  tables.put(offers, { ...row, load: offer ? catalogue.load : null, revision: row.revision + 1 })
  catalogue.for_sale += Number(offer !== undefined) - Number(row.load !== null)
}

/** Call it when something else changes a copy. */
export async function copyChanged({ origin }: ItemRow, tables: TableSession): Promise<void> {
  if (origin === null) return
  const row = await tables.get(offers, { partner: origin.partner, item_id: origin.itemId })
  assert(row !== undefined, 'each copy has an offer')
  tables.put(offers, { ...row, revision: row.revision + 1 })
}
