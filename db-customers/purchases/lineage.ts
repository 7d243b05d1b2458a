/** What tells this marketplace's payments at Stripe from those of others (decision 0080). */
import { z } from 'zod'
import { selectRows } from '../../platform/postgres/tables/committed-rows.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { counters, lastNumber } from '../../replication/state-machine/counters.ts'
import { isGroupAt } from '../../replication/state-machine/state-tables.ts'
import { query } from '../declare.ts'
import type { Lineage__Output } from '../gen/index.ts'

const restoreCounter = 'restored at'

/** A count would repeat if one backup is restored twice. */
export async function noteRestoreTime(atMs: number, tables: TableSession): Promise<void> {
  if (!(await isGroupAt(25, tables))) return
  const value = Math.max((await lastNumber(restoreCounter, tables)) + 1, atMs)
  tables.put(counters, { name: restoreCounter, value })
}

const firstOf = (role: string): string =>
  `(SELECT created_at_ms FROM state.accounts WHERE role = '${role}' ORDER BY id LIMIT 1)`
const counter = (name: string): string =>
  `coalesce((SELECT value FROM state.counters WHERE name = '${name}'), 0)`

/** No command deletes the row of an account, so only a restore leaves a gap in their ids. */
const lineageSql = `
  SELECT coalesce(least(${firstOf('seller')}, ${firstOf('buyer')}), 0) AS "foundedAtMs",
    ${counter(restoreCounter)} AS "restoredAtMs",
    ${counter('seller')} > (SELECT count(*) FROM state.accounts WHERE role = 'seller')
      AS "wasRestored"`

export const lineageQueries = {
  getLineage: query({
    callers: ['buyers'],
    shape: z.object({}),
    async answer(_, { pool }) {
      const [lineage] = await selectRows<Lineage__Output>(pool, 'lineage', lineageSql, [])
      return lineage as Lineage__Output
    },
  }),
}
