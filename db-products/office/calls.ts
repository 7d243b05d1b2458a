/** The commands that take goods off sale and bring them back: one item, or all of a seller. */
import { z } from 'zod'
import { type Outcome, succeed } from '../../common/errors.ts'
import { HOUSE_SELLER, itemId } from '../../common/ids.ts'
import { REASON_LENGTH_MAX } from '../../common/office/standing.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { writeMail } from '../../replication/mail/rows.ts'
import { integer } from '../../replication/replica/requests.ts'
import { isGroupAt } from '../../replication/state-machine/state-tables.ts'
import { command } from '../declare.ts'
import * as field from '../fields.ts'
import { markAfter } from '../items/hidden.ts'
import { putHoliday, putStanding } from '../items/marking.ts'
import { itemReply } from '../items/messages.ts'
import { type ItemView, itemView } from '../items/outcomes.ts'
import { findItem, itemNotFound, prefetchItem } from '../items/rows.ts'
import { type Hidden, items } from '../items/tables.ts'
import { updatePayee } from '../ledger/book.ts'
import { type StandingRow, standings } from '../sellers/tables.ts'
import { copyChanged } from '../trades/offers.ts'

const hiding = z
  .object({
    itemId: field.itemReference,
    isHidden: z.boolean(),
    reason: field.textOrNone(REASON_LENGTH_MAX),
  })
  .refine(({ isHidden, reason }) => !isHidden || reason !== '', {
    path: ['reason'],
    error: 'must say why the item is hidden',
  })
  .transform(field.withItem)

export const hidingCalls = {
  setItemHidden: command('setItemHidden', {
    // Only the operator.
    callers: [],
    route: 'item',
    refusals: ['ITEM_NOT_FOUND'],
    shape: hiding,
    prefetch: prefetchItem,
    apply: setItemHidden,
    reply: itemReply,
  }),

  /** Several offices may tell the same seller's standing, in any order. */
  setSellerStanding: command('setSellerStanding', {
    // Only the operator.
    callers: [],
    route: 'seller',
    shape: z.object({
      sellerId: field.accountId,
      isSuspended: z.boolean(),
      revision: integer(1, Number.MAX_SAFE_INTEGER),
    }),
    async apply({ sellerId: seller_id, isSuspended, revision }, tables) {
      const before = await tables.get(standings, { seller_id })
      if (revision <= (before?.revision ?? 0)) return succeed({})
      const state = isSuspended ? 'suspended' : 'active'
      if (before?.state === 'closed') await withhold({ ...before, revision }, isSuspended, tables)
      else await putStanding({ seller_id, state, revision }, tables)
      return succeed({})
    },
    reply: () => ({}),
  }),

  /** It also drops the note of a holiday, and the reasons for which items were hidden. */
  closeSeller: command('closeSeller', {
    callers: ['sellers', 'buyers'],
    route: 'seller',
    shape: z.object({ sellerId: field.accountId }),
    async apply({ sellerId: seller_id }, tables) {
      const { state, revision = 0 } = (await tables.get(standings, { seller_id })) ?? {}
      const closed = { seller_id, state: 'closed', revision } as const
      await putStanding(closed, tables)
      await putHoliday(seller_id, null, tables)
      if (state === 'suspended') await withhold(closed, true, tables)
      return succeed({})
    },
    reply: () => ({}),
  }),
}

/** For a closed seller, a suspension decides only whether runs pay it. */
async function withhold(
  closed: StandingRow,
  is_withheld: boolean,
  tables: TableSession,
): Promise<void> {
  // Before 0.3.0, there is no ledger.
  if (!(await isGroupAt('0.3.0', tables))) return
  tables.put(standings, closed)
  await updatePayee(closed.seller_id, { is_withheld }, tables)
}

/** It is no edit of the seller's, so the version stays. The seller is told of each new reason. */
async function setItemHidden(
  { item: reference, isHidden, reason }: z.output<typeof hiding>,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<ItemView>> {
  const before = await findItem(reference, tables)
  if (before === undefined) return itemNotFound(reference)
  const hidden = await markAfter({ reason: isHidden ? reason : null }, before, tables)
  const item = { ...before, hidden }
  tables.put(items, item)
  await copyChanged(item, tables)
  const hasChanged = reasonOf(item.hidden) !== '' && reason !== reasonOf(before.hidden)
  if (hasChanged && item.seller_id !== HOUSE_SELLER && !item.is_removed) {
    const about = itemId(item.category, item.serial)
    const seller = { role: 'seller', id: item.seller_id } as const
    await writeMail(seller, { kind: 'hidden', about, text: reason }, tables, groupTimeMs)
  }
  return succeed(itemView(item))
}

const reasonOf = (hidden: Hidden | null): string => (hidden?.by === 'item' ? hidden.reason : '')
