/** The copies of partners' items as other capabilities meet them. consortium/ makes the copies. */
import { assert } from '../../common/assert.ts'
import { findRows, type ReadSource } from '../../platform/postgres/tables/committed-rows.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import type { ItemRow } from '../items/tables.ts'
import { type CatalogueRow, catalogues, type OfferRow, offers } from './tables.ts'

/** For a partner that no server follows any more. Otherwise its follower says so sooner. */
const SILENT_MAX_MS = 20_000

export function isReachable(catalogue: CatalogueRow | undefined, groupTimeMs: number): boolean {
  return catalogue?.problem === null && groupTimeMs - catalogue.heard_at_ms <= SILENT_MAX_MS
}

/** The partners of these items that cannot be reached. */
export async function findUnreachable(
  source: ReadSource,
  among: readonly ItemRow[],
  groupTimeMs: number,
): Promise<string[]> {
  const names = [...new Set(among.flatMap(({ origin }) => origin?.partner ?? []))]
  const found = await findRows(
    source,
    catalogues,
    names.map((name) => ({ partner: name })),
  )
  return names.filter((_, place) => !isReachable(found[place], groupTimeMs))
}

/** Call it when something else changes a copy. */
export async function copyChanged({ origin }: ItemRow, tables: TableSession): Promise<void> {
  if (origin === null) return
  const row = await tables.get(offers, { partner: origin.partner, item_id: origin.itemId })
  assert(row !== undefined, 'each copy has an offer')
  tables.put(offers, { ...row, revision: row.revision + 1 })
}

export type ShownOffer = NonNullable<ReturnType<typeof showOffer>>

/**
 * Only says which copy has changed, for the search index. That finds new copies by itself, so they
 * are left out: a large catalogue would push all other changes out of the feed.
 */
export function showOffer({ copy_id, former_id, partner, revision }: OfferRow) {
  if (revision === 1 && former_id === null) return undefined
  return { id: copy_id, formerId: former_id ?? undefined, soldBy: partner, revision }
}
