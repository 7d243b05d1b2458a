/**
 * Votes on items. A buyer has one vote on each item bought. This group knows who has bought what,
 * because it confirms the sales.
 */
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import { detailsIn } from '../../common/item-details.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import type { Vote } from '../calls.ts'
import { copyChanged } from '../consortium/copies.ts'
import { bought, items } from '../items/tables.ts'
import { findItem, itemNotFound } from '../items/rows.ts'
import { type ItemView, itemView } from '../items/outcomes.ts'
import { countForSeller } from '../sellers/counts.ts'

/** ITEM_NOT_FOUND, NOT_PURCHASED, ALREADY_VOTED. */
export async function vote(command: Vote, tables: TableSession): Promise<Outcome<ItemView>> {
  const item = await findItem(command.item, tables)
  if (item === undefined) return itemNotFound(command.item)
  const key = { buyer_id: command.buyerId, serial: item.serial }
  const purchase = await tables.get(bought, key)
  if (purchase === undefined) return refuse('NOT_PURCHASED')
  if (purchase.vote !== null) return refuse('ALREADY_VOTED', { details: { vote: purchase.vote } })

  const up = command.vote === 'up' ? 1 : 0
  const down = 1 - up
  const voted = { ...item, up: item.up + up, down: item.down + down }
  tables.put(bought, { ...purchase, vote: command.vote })
  tables.put(items, voted)
  if (item.origin === null) await countForSeller(item.seller_id, { up, down }, tables)
  else await copyChanged(item, tables)
  // A vote is cheap, and its result is kept for a day. So it has no long text.
  const details = voted.details && detailsIn(voted.details, ({ isLong }) => !isLong)
  return succeed(itemView({ ...voted, details }))
}
