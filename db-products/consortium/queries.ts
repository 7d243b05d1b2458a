/** The reads about partners: for each, the shape of its question, and how it is answered. */
import { z } from 'zod'
import {
  findRows,
  type ReadSource,
  selectRows,
} from '../../platform/postgres/tables/committed-rows.ts'
import { counters } from '../../replication/state-machine/counters.ts'
import type { ItemRow } from '../items/tables.ts'
import * as field from '../fields.ts'
import { isReachable, newCatalogue } from './catalogue.ts'
import { month, partner } from './fields.ts'
import { heldBy } from './selling.ts'
import { catalogues, trades } from './tables.ts'
import type { Trade } from './trades.ts'

/** A trade has up to 100 lines, and a gRPC message at most 4 MiB. */
export const TRADES_PER_PAGE = 200

const side = z.enum(['buying', 'selling'])
/** Lists are ordered by side and id, and go on after these. */
const after = z.object({ side, purchase_id: field.purchaseId }).optional()

const pageWhere = (condition: string): string => `
  SELECT partner, side, purchase_id, month, state, lines, amount, refusal,
         is_untold, refunds, is_due
  FROM state.trades WHERE partner = $1 AND (side, purchase_id) > ($2, $3) AND ${condition}
  ORDER BY side, purchase_id LIMIT ${TRADES_PER_PAGE}`

const dueSql = pageWhere('is_due')
const monthSql = pageWhere("month = $4 AND state IN ('held', 'sold')")
const sumsSql = `
  SELECT side, sum(amount)::float8 AS amount FROM state.trades
  WHERE partner = $1 AND month = $2 AND state IN ('held', 'sold') GROUP BY side`

const query = <Asked, Found>(
  shape: z.ZodType<Asked>,
  answer: (source: ReadSource, asked: Asked, groupTimeMs: number) => Promise<Found>,
) => ({ shape, answer })

export const consortiumQueries = {
  getCatalogue: query(z.object({ partner }), async (source, key, groupTimeMs) => {
    const [catalogue = newCatalogue(key.partner)] = await findRows(source, catalogues, [key])
    return { ...catalogue, isReachable: isReachable(catalogue, groupTimeMs), groupTimeMs }
  }),
  /** All that were ever followed. */
  listPartners: query(z.object({}), async ({ pool }) => {
    const sql = 'SELECT partner FROM state.catalogues ORDER BY partner'
    return (await selectRows<{ partner: string }>(pool, 'partners', sql, [])).map(
      (row) => row.partner,
    )
  }),
  getTrade: query(
    z.object({ partner, side, purchase_id: field.purchaseId }),
    async (source, key) => (await findRows(source, trades, [key]))[0] ?? null,
  ),
  listDue: query(z.object({ partner, after }), ({ pool }, asked) =>
    selectRows<Trade>(pool, 'due trades', dueSql, valuesOf(asked)),
  ),
  listMonth: query(z.object({ partner, month, after }), ({ pool }, asked) =>
    selectRows<Trade>(pool, 'trades of a month', monthSql, [...valuesOf(asked), asked.month]),
  ),
  /** The units that the partner holds now, and the amounts of a month. */
  getBalance: query(z.object({ partner, month }), async (source, asked) => {
    const [held] = await findRows(source, counters, [{ name: heldBy(asked.partner) }])
    const values = [asked.partner, asked.month]
    const sums = await selectRows<Pick<Trade, 'side' | 'amount'>>(
      source.pool,
      'balance',
      sumsSql,
      values,
    )
    const sumOf = (wanted: Trade['side']) => sums.find((one) => one.side === wanted)?.amount ?? 0
    return { held: held?.value ?? 0, buying: sumOf('buying'), selling: sumOf('selling') }
  }),
}

function valuesOf(asked: { readonly partner: string; readonly after?: z.output<typeof after> }) {
  return [asked.partner, asked.after?.side ?? '', asked.after?.purchase_id ?? '']
}

/** The partners of these items that cannot be reached. */
export async function findUnreachable(
  source: ReadSource,
  items: readonly ItemRow[],
  groupTimeMs: number,
): Promise<string[]> {
  const names = [...new Set(items.flatMap(({ origin }) => origin?.partner ?? []))]
  const found = await findRows(
    source,
    catalogues,
    names.map((name) => ({ partner: name })),
  )
  return names.filter((_, place) => !isReachable(found[place], groupTimeMs))
}
