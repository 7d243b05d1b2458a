/**
 * Deletes in steps the pictures that a batch has given up: 8,000 of them would write 24,000 rows
 * (decision 0063). The seller has their room back at once. An item may take one that still waits.
 */
import { assert } from '../../common/assert.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { lastNumber, nextNumber } from '../../replication/state-machine/counters.ts'
import { isGroupAt } from '../../replication/state-machine/state-tables.ts'
import { leftoverPictures, pictureUses } from './tables.ts'
import { endUse, type LastUses } from './uses.ts'

const PICTURES_IN_STEP = 100
const counter = 'leftover_pictures'

/** Undefined for an old log entry. A command that succeeds must call `endLastUses`. */
export async function collectLastUses(tables: TableSession): Promise<LastUses | undefined> {
  return (await isGroupAt('0.4.0', tables)) ? [] : undefined
}

/** Takes the first step, and stores the others. */
export async function endLastUses(
  lastUses: LastUses | undefined,
  tables: TableSession,
): Promise<void> {
  if (lastUses === undefined) return
  for (const hash of lastUses.slice(0, PICTURES_IN_STEP)) await endUse(hash, tables)
  for (let at = PICTURES_IN_STEP; at < lastUses.length; at += PICTURES_IN_STEP) {
    const hashes = lastUses.slice(at, at + PICTURES_IN_STEP)
    tables.put(leftoverPictures, { place: await nextNumber(counter, tables), hashes })
  }
}

/** One step. The counter is cached, so it needs no statement while nothing is left. */
export async function deleteLeftovers(tables: TableSession): Promise<'more' | 'done'> {
  const place = await lastNumber(counter, tables)
  if (place === 0) return 'done'
  const row = await tables.get(leftoverPictures, { place })
  assert(row !== undefined, 'the leftover pictures have no gap')
  const keys = row.hashes.map((hash) => ({ hash }))
  await tables.prefetch(pictureUses, keys)
  for (const { hash } of keys) await endUse(hash, tables)
  tables.remove(leftoverPictures, { place })
  return (await nextNumber(counter, tables, -1)) > 0 ? 'more' : 'done'
}
