/**
 * Reads items for answers that leave out long details. A thousand rows would otherwise bring 30 MB of
 * descriptions from the database.
 */
import { detailNames, detailRules } from '../../common/item-details.ts'
import { type ReadSource, selectRows } from '../../platform/postgres/tables/committed-rows.ts'
import { findInMemory, selectAndKeep } from '../../platform/postgres/tables/selected-rows.ts'
import { type ItemRow, items } from './tables.ts'

const longNames = detailNames.filter((name) => detailRules[name].isLong).join(',')

/** For a SELECT from items, instead of `*`. */
export const briefColumns = Object.keys(items.columns)
  .map((column) =>
    column === 'details' ? `details - '{${longNames}}'::text[] AS details` : column,
  )
  .join(', ')

const bySerialsSql = `SELECT ${briefColumns} FROM state.items WHERE serial = ANY($1::bigint[])`

/** All in one statement, so they are of one moment. */
export function selectBriefItems(
  source: ReadSource,
  serials: readonly number[],
): Promise<ItemRow[]> {
  return selectAndKeep(source, items, 'brief', () =>
    selectRows<ItemRow>(source.pool, 'brief items', bySerialsSql, [serials]),
  )
}

/** Like findRows(). Those that are in memory have their long details nonetheless. */
export async function findBriefItems(
  source: ReadSource,
  serials: readonly number[],
): Promise<(ItemRow | undefined)[]> {
  const known = serials.map((serial) => findInMemory(source, items, { serial }, 'brief'))
  const missing = serials.filter((_serial, place) => known[place] === undefined)
  const selected = missing.length > 0 ? await selectBriefItems(source, missing) : []
  const bySerial = new Map(selected.map((item) => [item.serial, item]))
  return serials.map((serial, place) => known[place]?.row ?? bySerial.get(serial))
}
