/** Waits for the purchases and refunds that are still under way when the clients have stopped. */
import { setTimeout as sleep } from 'node:timers/promises'
import type { QueryResultRow } from 'pg'
import type { DatabaseGroup } from '../../../operations/cluster/plan.ts'

/** Resolves with the rows of all replicas, because a single one may lag by a second. */
export type ReadReplicas = (group: DatabaseGroup, sql: string) => Promise<readonly QueryResultRow[]>

const pollMs = 200

const openIn = (table: string): string =>
  `SELECT id, state FROM state.${table} WHERE state NOT IN ('completed', 'failed')`

const openSql: Readonly<Record<DatabaseGroup, string>> = {
  customers: `${openIn('purchases')} UNION ${openIn('refunds')}`,
  products: `SELECT id, state FROM state.store_orders WHERE state = 'refunding'
    UNION SELECT id, 'due to be refunded' FROM state.seller_orders WHERE is_due`,
}

/** P12. It reads the databases, because a request of a client could help a purchase along. */
export async function untilFinished(read: ReadReplicas, settleWithinMs: number): Promise<string[]> {
  for (const giveUpAtMs = performance.now() + settleWithinMs; ; await sleep(pollMs)) {
    const open = await readOpen(read).catch(() => ['the database cannot be read'])
    if (open.length > 0 && performance.now() < giveUpAtMs) continue
    return open.map((one) => `after ${settleWithinMs} ms, ${one}`)
  }
}

/**
 * Reads the groups in the order in which a refund moves between them. When the refund of a sale
 * ends, another may become due. An order drops a due refund before its record is completed.
 */
async function readOpen(read: ReadReplicas): Promise<string[]> {
  const open = new Set<string>()
  for (const group of ['customers', 'products', 'customers'] as const) {
    for (const { id, state } of await read(group, openSql[group])) open.add(`${id} is ${state}`)
  }
  return [...open]
}
