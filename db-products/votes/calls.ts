/**
 * Votes on items. A buyer has one vote on each item bought. This group knows who has bought what,
 * because it confirms the sales.
 */
import { z } from 'zod'
import { AppError, type Outcome, refuse, succeed } from '../../common/errors.ts'
import { detailsIn } from '../../common/item-details.ts'
import { findRows } from '../../platform/postgres/tables/committed-rows.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { command, query } from '../declare.ts'
import * as field from '../fields.ts'
import { asBuyersSee, asMarked, markingsIn } from '../items/hidden.ts'
import { itemReply } from '../items/messages.ts'
import { type ItemView, itemView } from '../items/outcomes.ts'
import { findItem, itemNotFound, prefetchItem } from '../items/rows.ts'
import { items } from '../items/tables.ts'
import { countForSeller } from '../sellers/counts.ts'
import { sellers } from '../sellers/tables.ts'
import { copyChanged } from '../trades/offers.ts'
import { bought } from './tables.ts'

const ballot = z
  .object({ buyerId: field.accountId, itemId: field.itemReference, up: z.boolean() })
  .transform(({ buyerId, itemId, up }) => {
    const vote: 'up' | 'down' = up ? 'up' : 'down'
    return { buyerId, item: itemId, vote }
  })

export const voteCalls = {
  vote: command('vote', {
    callers: ['sellers', 'buyers'],
    route: 'item',
    refusals: ['ITEM_NOT_FOUND', 'NOT_PURCHASED', 'ALREADY_VOTED'],
    shape: ballot,
    prefetch({ buyerId, item }, keys) {
      prefetchItem({ item }, keys)
      keys.add(bought, { buyer_id: buyerId, serial: item.serial })
    },
    async prefetchFound({ item: { serial } }, keys, tables) {
      const item = await tables.get(items, { serial })
      if (item !== undefined) keys.add(sellers, { seller_id: item.seller_id })
    },
    apply: vote,
    reply: itemReply,
  }),

  getVote: query({
    callers: ['sellers', 'buyers'],
    route: 'item',
    refusals: ['NOT_PURCHASED'],
    shape: z.object({ buyerId: field.accountId, itemId: field.itemReference }),
    async answer({ buyerId, itemId: { serial, category } }, source) {
      const [item] = await findRows(source, items, [{ serial }])
      const [purchase] = await findRows(source, bought, [{ buyer_id: buyerId, serial }])
      if (item?.category !== category || purchase === undefined) throw new AppError('NOT_PURCHASED')
      return { up: purchase.vote === 'up', down: purchase.vote === 'down' }
    },
  }),
}

async function vote(
  command: z.output<typeof ballot>,
  tables: TableSession,
): Promise<Outcome<ItemView>> {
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
  const marked = asMarked({ ...voted, details }, await markingsIn(tables))
  return succeed(itemView(asBuyersSee(marked)))
}
