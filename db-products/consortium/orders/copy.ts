/**
 * Our copy of a partner's order follows the owner's updates. Whatever they say, the copy stays
 * within what was bought, and our buyer is refunded for all that it shows as cancelled or returned.
 */
import { z } from 'zod'
import { type Outcome, succeed } from '../../../common/errors.ts'
import { stateOf } from '../../../common/orders/orders.ts'
import type { TableSession } from '../../../platform/postgres/tables/tables.ts'
import { isGroupAt } from '../../../replication/state-machine/state-tables.ts'
import { command } from '../../declare.ts'
import * as field from '../../fields.ts'
import { putOrder } from '../../fulfilment/changes.ts'
import { minus, unitsBy } from '../../items/units.ts'
import { withoutWords } from '../../orders/erased.ts'
import { mailChanges } from '../../orders/mails.ts'
import { holdsFor } from '../../orders/money/bank.ts'
import { orderAt, ordersOfPurchase } from '../../orders/access.ts'
import { withRequest } from '../../orders/units.ts'
import type {
  OrderLine,
  ReplicaSync,
  Return,
  SellerOrderRow,
  Shipment,
} from '../../orders/tables.ts'
import { followingRefunds } from '../../refunds/recovery/order.ts'
import { type OwnersWord, takeOwnersWord } from '../../refunds/trades.ts'
import { buyingKey, ofTrade, putTrade, tradeAt } from '../../trades/trades.ts'
import { idAtOwner, unitsNamed } from './messages.ts'
import {
  type OrderUpdate,
  type Receipt,
  sharedOrderShapes as shape,
  SHIPMENTS_MAX,
} from './shapes.ts'

const updateOfTrade = ofTrade.extend({
  sellerId: field.sellerId,
  news: shape.news.nullable(),
  isAnswer: z.boolean(),
})

export const copyCalls = {
  takeNews: command('takeNews', {
    mustApply: true,
    callers: ['buyers'],
    route: 'chosen',
    shape: updateOfTrade,
    apply: takeNews,
    reply: (receipt) => receipt,
  }),
}

type Copy = SellerOrderRow & { readonly sharing: ReplicaSync }

const isCopy = (order: SellerOrderRow): order is Copy => order.sharing?.side === 'buying'

async function takeNews(
  { partner, purchaseId, sellerId, news: update, isAnswer }: z.output<typeof updateOfTrade>,
  tables: TableSession,
): Promise<Outcome<Receipt>> {
  const found = (await ordersOfPurchase(purchaseId, tables))
    .filter(isCopy)
    .find(({ sharing }) => sharing.partner === partner && sharing.sellerId === sellerId)
  // Before 0.6.0, fewer mails tell how an order ends.
  const tellsAll = await isGroupAt('0.6.0', tables)
  if (found === undefined || update === null) {
    const ended = found && (await putOrder(givenUp(found), tables))
    if (found && ended && tellsAll) await mailChanges(found, ended, tables)
    // The owner need not tell us again.
    return succeed({ revision: 0, shipments: SHIPMENTS_MAX })
  }
  const known = found.sharing.revision
  const answered = { ...found.sharing, mustAsk: false, isBehind: undefined }
  const updated = withHolds(isAnswer ? { ...found, sharing: answered } : found, update, isAnswer)
  const shipments = update.revision < known ? found.shipments : shipmentsWith(found, update)
  if (update.revision > known) {
    const told = withUpdate({ ...updated, shipments }, update)
    const changed = tellsAll ? { ...told, returns: told.returns.map(withStage) } : told
    const copy = found.sharing.isErased ? withoutWords(changed, 'buyer') : changed
    await putOrder(followingRefunds(copy), tables)
    await refundAsUpdated(copy, update, tables)
  } else await putOrder({ ...updated, shipments }, tables)
  if (!found.sharing.isBehind) await mailChanges(found, await orderAt(found.id, tables), tables)
  return succeed({ revision: Math.max(known, update.revision), shipments: shipments.length })
}

/** After a restore, the owner may have a later count than we. Ours must pass it. */
function withHolds(copy: Copy, { holds: told }: OrderUpdate, isAnswer: boolean): Copy {
  const { holds: own, holdsHeard = 0 } = copy.sharing
  if (!own && !told) return copy
  // The log may have answers of an owner of 0.3.0, which lack a count. They count as heard.
  const heard = Math.max(holdsHeard, told ?? (isAnswer ? (own ?? 0) : 0))
  const holds = holdsFor(copy, Math.max(own ?? 0, heard))
  return { ...copy, sharing: { ...copy.sharing, holds, holdsHeard: heard } }
}

/** The owner has no such order, so nobody would ever answer its requests. */
function givenUp(copy: Copy): SellerOrderRow {
  const returns = copy.returns.map((one) =>
    one.state === 'requested' ? { ...one, state: 'declined' as const } : one,
  )
  return { ...copy, sharing: null, address_id: null, cancel_request: null, returns }
}

function shipmentsWith(copy: Copy, update: OrderUpdate): readonly Shipment[] {
  const { shipments: had } = copy
  if (update.shipmentsBefore > had.length) return had
  const added = update.shipments.map(({ lines, storeName: name, ...fields }) => {
    return { ...fields, lines: unitsNamed(copy, lines), store: name ? { id: 0, name } : null }
  })
  const all = [...had.slice(0, update.shipmentsBefore), ...added].slice(0, SHIPMENTS_MAX)
  // The same revision may come in several messages, and in any order.
  return update.revision === copy.sharing.revision && all.length < had.length ? had : all
}

function withUpdate(copy: Copy, update: OrderUpdate): SellerOrderRow & Pick<Copy, 'sharing'> {
  const { wish } = copy.sharing
  const sharing: ReplicaSync = {
    ...copy.sharing,
    revision: update.revision,
    heard: update.heard,
    // After a restore, the owner has heard of later ones than we know.
    wish: { ...wish, number: Math.max(wish.number, update.heard) },
    returns: Math.min(update.returns.length, copy.returns.length),
    parts: update.parts.map((part) => ({ ...part, lines: unitsNamed(copy, part.lines) })),
  }
  const lines = copy.lines.map((line) => lineWith(line, update))
  const returns = copy.returns.map((one, place) => ({ ...one, ...update.returns[place] }))
  return { ...withCancellationOf({ ...copy, lines, returns }, update), sharing }
}

/** The owner sends no stage. Its words about an open return say where to send the goods. */
function withStage({ stage: _, ...one }: Return): Return {
  const instructions = one.state === 'requested' && (one.answer || one.instructions)
  return instructions ? { ...one, stage: 'accepted', instructions, answer: '' } : one
}

function lineWith(line: OrderLine, { lines }: OrderUpdate): OrderLine {
  const said = lines.find(({ itemId }) => itemId === idAtOwner(line)) ?? line
  const shipped = Math.min(said.shipped, line.quantity)
  const cancelled = Math.min(said.cancelled, line.quantity - shipped)
  return { ...line, shipped, cancelled, returned: Math.min(said.returned, shipped) }
}

function withCancellationOf(
  copy: Copy,
  { heard, cancellation: said }: OrderUpdate,
): SellerOrderRow {
  const { wish } = copy.sharing
  const cancellation =
    said && said.state !== 'requested'
      ? { state: said.state, by: said.by, reason: said.reason }
      : copy.cancellation
  if (heard >= wish.number) {
    const requested = said?.state === 'requested' ? unitsNamed(copy, said.lines) : []
    return withRequest({ ...copy, cancellation }, requested, said?.reason)
  }
  // This update has crossed our request.
  const cancelled = unitsBy(copy.lines, (line) => line.cancelled)
  const wanted = minus(wish.lines, cancelled)
  const waiting = withRequest({ ...copy, cancellation }, wanted, wish.reason)
  if (wanted.length === 0 || waiting.cancel_request !== null) return waiting
  return { ...waiting, cancellation: { state: 'declined', by: 'buyer', reason: wish.reason } }
}

async function refundAsUpdated(
  copy: Copy,
  update: OrderUpdate,
  tables: TableSession,
): Promise<void> {
  const { partner, sellerId } = copy.sharing
  const isPostageRefunded = update.isPostageRefunded || stateOf(copy.lines) === 'cancelled'
  const said: OwnersWord = {
    delivers({ itemId, quantity }) {
      const line = copy.lines.find((one) => idAtOwner(one) === itemId)
      return quantity - (line ? line.cancelled + line.returned : 0)
    },
    keepsPostage: (parcel) => parcel.sellerId !== sellerId || !isPostageRefunded,
  }
  const trade = await tradeAt(buyingKey(partner, copy.purchase_id), tables)
  const lowered = await takeOwnersWord(trade, said, tables)
  // Updates are not kept as evidence. The answer to another outcome says the same, and is kept.
  if (lowered !== trade) putTrade({ ...lowered, is_untold: true }, tables)
}
