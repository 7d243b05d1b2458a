/**
 * Tells whoever copies the bucket's pictures into the store of backups which ones are new, and which
 * ones a kept backup may still name (decision 84).
 *
 * Uploads are numbered, so the copier reads on from a position. A picture that becomes unused keeps
 * its row. The copier stamps that row with the serial of the latest cut, and has it forgotten once all
 * kept backups have higher serials. A group keeps no history until a copier asks for it.
 */
import { type Outcome, succeed } from '../../common/errors.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { lastNumber, nextNumber } from '../../replication/state-machine/counters.ts'
import { changeSome } from '../../replication/state-machine/steps.ts'
import type { ObjectName } from './generations.ts'
import { pictureHistory } from './tables.ts'

/** It is 0 until the history begins. */
export const uploadCounter = 'picture_upload'
export const moveCounter = 'picture_move'

/** In `unused_after`, until the copier has seen the row. Serials begin at 1. */
export const UNSTAMPED = 0

const isKept = async (tables: TableSession): Promise<boolean> =>
  (await lastNumber(uploadCounter, tables)) > 0

export async function noteUpload(
  { hash, generation }: ObjectName,
  tables: TableSession,
): Promise<void> {
  if (!(await isKept(tables))) return
  const upload = await nextNumber(uploadCounter, tables)
  tables.put(pictureHistory, { hash, generation, upload, unused_after: null })
}

/** Moved pictures get no numbers, because a new upload would have to wait behind all of them. */
export async function noteMove(tables: TableSession): Promise<void> {
  if (await isKept(tables)) await nextNumber(moveCounter, tables)
}

/** It keeps its number: if it is not copied yet, a restore to the time in between needs it. */
export async function noteUnused(
  { hash, generation }: ObjectName,
  tables: TableSession,
): Promise<void> {
  if (!(await isKept(tables))) return
  const { upload = 0 } = (await tables.get(pictureHistory, { hash })) ?? {}
  tables.put(pictureHistory, { hash, generation, upload, unused_after: UNSTAMPED })
}

/** `serial`: of the latest cut. `oldestSerial`: of the oldest backup that is kept. */
type Aging = { readonly serial: number; readonly oldestSerial: number }

/** One step. The first of all begins the history. */
export async function ageHistory(
  { serial, oldestSerial }: Aging,
  tables: TableSession,
): Promise<Outcome<{ isDone: boolean }>> {
  if (!(await isKept(tables))) await nextNumber(uploadCounter, tables)
  const table = pictureHistory
  const stamping = { table, where: `unused_after = ${UNSTAMPED}`, set: 'unused_after = $1' }
  if (!(await changeSome(stamping, [serial], tables)).isDone) return succeed({ isDone: false })
  const forgetting = { table, where: `unused_after > ${UNSTAMPED} AND unused_after < $1` }
  return succeed({ isDone: (await changeSome(forgetting, [oldestSerial], tables)).isDone })
}

/**
 * The stamps say nothing about the backups of a restored marketplace. Those from before the restore
 * keep their pictures in another way: no copy is deleted while one of them is in the store.
 */
export async function restoreHistory(tables: TableSession): Promise<void> {
  if (!(await isKept(tables))) return
  await tables.execute('DELETE FROM state.picture_history', [], [pictureHistory])
}
