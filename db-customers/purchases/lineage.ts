/** What tells this marketplace's payments at Stripe from those of others (decision 0080). */
import { z } from 'zod'
import { selectRows } from '../../platform/postgres/tables/committed-rows.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import type { Restored } from '../../replication/state-machine/application.ts'
import { counters, lastNumber } from '../../replication/state-machine/counters.ts'
import { isGroupAt } from '../../replication/state-machine/state-tables.ts'
import { query } from '../declare.ts'
import type { Lineage__Output } from '../gen/index.ts'

export const restoreCounter = 'restored at'
const foundingCounter = 'founded at'

/** A count would repeat if one backup is restored twice. */
export async function noteRestoreTime(
  { atMs, isCopy }: Restored,
  tables: TableSession,
): Promise<void> {
  if (!isCopy && !(await isGroupAt('0.6.0', tables))) return
  const value = Math.max((await lastNumber(restoreCounter, tables)) + 1, atMs)
  tables.put(counters, { name: restoreCounter, value })
}

/** 0: the group has never been restored. */
export const restoredAt = (tables: TableSession): Promise<number> =>
  lastNumber(restoreCounter, tables)

const firstOf = (role: string): string =>
  `(SELECT created_at_ms FROM state.accounts WHERE role = '${role}' ORDER BY id LIMIT 1)`
const counter = (name: string): string =>
  `coalesce((SELECT value FROM state.counters WHERE name = '${name}'), 0)`

const foundedSql = `
  coalesce(nullif(${counter(foundingCounter)}, 0), least(${firstOf('seller')}, ${firstOf('buyer')}), 0)`

/** Call it before accounts are dated again, because payments at Stripe carry this time. */
export async function keepFoundingTime(tables: TableSession, dateMs: number): Promise<void> {
  const value = Number((await tables.select(`SELECT ${foundedSql} AS value`)).rows[0]?.value)
  if (value > dateMs) tables.put(counters, { name: foundingCounter, value })
}

/** No command deletes the row of an account, so only a restore leaves a gap in their ids. */
const lineageSql = `
  SELECT ${foundedSql} AS "foundedAtMs",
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
