/**
 * Our copy of a partner's catalogue. Each of its items becomes a row of `items` with an `origin`,
 * so search and carts work as for any item. Its `quantity` is only what the owner has last said. No
 * purchase changes it, and nobody can hold it here.
 */
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { items } from '../items/tables.ts'
import { Step } from '../step.ts'
import { type CatalogueRow, catalogues, type OfferRow, offers } from '../trades/tables.ts'
import { copyKeyOf, withdraw } from './copies.ts'

const SWEPT_AT_ONCE = 500

export const staleOffersSql = `
  SELECT * FROM state.offers WHERE partner = $1 AND load < $2
  ORDER BY load, item_id LIMIT ${SWEPT_AT_ONCE}`

export function newCatalogue(partner: string): CatalogueRow {
  const counts = { step: 0, load: 0, swept: 0, copies: 0, for_sale: 0 }
  const times = { heard_at_ms: 0, current_at_ms: 0 }
  return { partner, cursor: '', follower: '', problem: null, details: null, ...counts, ...times }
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

export function beginAnew(catalogue: CatalogueRow): void {
  catalogue.load += 1
  catalogue.cursor = ''
}

/** Withdraws offers that the latest load has not named. True: there are no more. */
export async function sweep(catalogue: CatalogueRow, tables: TableSession): Promise<boolean> {
  const { rows } = await tables.select(staleOffersSql, [catalogue.partner, catalogue.load])
  const stale = rows as OfferRow[]
  await tables.prefetch(offers, stale)
  const step = await Step.begin(tables)
  const copies = stale.map((key) => ({ ...copyKeyOf(key), key }))
  for await (const { key } of step.through(items, copies)) {
    // The feed must see the row before it changes.
    const row = await tables.get(offers, key)
    if (row !== undefined) await withdraw(row, catalogue, step)
  }
  return !step.isFull && stale.length < SWEPT_AT_ONCE
}
