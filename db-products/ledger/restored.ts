/**
 * What a restore means for money. The lost time may have issued receipts and made payouts. So
 * documents are numbered in a new *series*, and payouts are locked until the operator has looked.
 */
import { groupOfNumber } from '../../common/product-groups.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import type { Restored } from '../../replication/state-machine/application.ts'
import { counters, lastNumber, nextNumber } from '../../replication/state-machine/counters.ts'
import { isGroupAt } from '../../replication/state-machine/state-tables.ts'
import { entryCounter } from './book.ts'

/** The second of the latest restore, or 0. A count would repeat if a backup is restored twice. */
export const seriesCounter = 'series'
/** 1 while they are locked. */
export const lockCounter = 'payouts locked'

export async function restoreLedger({ gap, atMs }: Restored, tables: TableSession): Promise<void> {
  if (!(await isGroupAt('0.3.0', tables))) return
  await nextNumber(entryCounter, tables, gap)
  const series = Math.max((await lastNumber(seriesCounter, tables)) + 1, Math.floor(atMs / 1_000))
  tables.put(counters, { name: seriesCounter, value: series })
  tables.put(counters, { name: lockCounter, value: 1 })
}

/**
 * Of seller 7: `7-000042` and `7-C000003`. After a restore: `7-TQ1F0K-000001`. Further products
 * groups add their number, as in `7-G2-000042`, because a restore can give a seller another home.
 */
export async function drawDocumentNumber(
  kind: 'receipt' | 'credit note',
  { id, seller_id }: { readonly id: number; readonly seller_id: number },
  tables: TableSession,
): Promise<string> {
  const series = await lastNumber(seriesCounter, tables)
  const number = await nextNumber(`${kind}s of ${seller_id} in ${series}`, tables)
  const group = groupOfNumber(id)
  return [
    seller_id,
    ...(group > 1 ? [`G${group}`] : []),
    ...(series > 0 ? [series.toString(36).toUpperCase()] : []),
    `${kind === 'receipt' ? '' : 'C'}${String(number).padStart(6, '0')}`,
  ].join('-')
}
