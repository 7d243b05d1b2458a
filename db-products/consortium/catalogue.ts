/**
 * Our copy of a partner's catalogue. Each of its items becomes a row of `items` with an `origin`,
 * so search and carts work as for any item. Its `quantity` is only what the owner has last said. No
 * purchase changes it, and nobody can hold it here.
 */
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { columnsOf } from '../../replication/state-machine/results.ts'
import { items } from '../items/tables.ts'
import type { CommandOf } from './fields.ts'
import { copyKeyOf, takeChange, withdraw } from './copies.ts'
import { type CatalogueRow, catalogues, type OfferRow, offers } from './tables.ts'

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
  return { partner, cursor: '', follower: '', problem: null, details: null, ...counts, ...times }
}

const shownColumns = [
  'partner',
  'cursor',
  'step',
  'follower',
  'load',
  'swept',
  'copies',
  'for_sale',
  'problem',
  'heard_at_ms',
  'current_at_ms',
] as const

export type CatalogueView = ReturnType<typeof catalogueView>

function catalogueView(row: CatalogueRow) {
  return { ...columnsOf(row, shownColumns), ...(row.details !== null && { details: row.details }) }
}

/** STALE_CLAIM if another server has taken a step meanwhile. */
export async function takeOffers(
  command: CommandOf<'takeOffers'>,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<CatalogueView>> {
  const { partner, follower, step, reached, problem, editsCopies = false } = command
  const { startsOver, copiesMax } = 'copiesMax' in command ? command : ofFirstShape(command)
  const before = (await tables.get(catalogues, { partner })) ?? newCatalogue(partner)
  if (before.step !== step) return refuse('STALE_CLAIM')
  const catalogue = { ...before, follower, step: step + 1, problem: problem ?? before.problem }
  if (startsOver) beginAnew(catalogue)
  if (editsCopies) catalogue.details = startsOver ? 'taken' : (before.details ?? 'due')
  else catalogue.details = null
  const taking = { catalogue, copiesMax, editsCopies, tables, groupTimeMs }
  for (const change of command.changes) await takeChange(change, taking)
  if (reached !== undefined) {
    Object.assign(catalogue, { cursor: reached.cursor, problem: null, heard_at_ms: groupTimeMs })
    if (reached.phase !== 'STATE' && catalogue.swept < catalogue.load) {
      if (await sweep(catalogue, tables)) catalogue.swept = catalogue.load
    }
    const isCurrent = reached.phase === 'CAUGHT_UP' && catalogue.swept === catalogue.load
    if (isCurrent) catalogue.current_at_ms = groupTimeMs
  }
  tables.put(catalogues, catalogue)
  return succeed(catalogueView(catalogue))
}

/** A log may still have commands of the first shape of version 9 (upgrade.ts). */
function ofFirstShape({ isNew }: { readonly isNew?: boolean }) {
  return { startsOver: isNew, copiesMax: 1_000_000 }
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
    if (row !== undefined) await withdraw(row, catalogue, tables)
  }
  return stale.length < SWEPT_AT_ONCE
}
