/**
 * What our buyer gets back of a *trade*, which is a purchase from a partner. The partner, who owns
 * the order, may cancel units, and our operator may refund them. Both are counts that only grow,
 * and the buyer gets the larger one. So nothing is refunded twice, in whatever order messages
 * arrive.
 *
 * Say our operator refunds one of three mugs. If the owner then reports one as cancelled, the buyer
 * gets nothing more. If it reports two, the buyer gets one more. We owe the owner less only once it
 * has reported them.
 */
import { createHash } from 'node:crypto'
import { parseItemId } from '../../common/ids.ts'
import { unitsIn } from '../../common/money.ts'
import { parseOrderRefundId } from '../../common/orders/refunds.ts'
import { senderOf } from '../../common/orders/shipping.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { isGroupAt } from '../../replication/state-machine/state-tables.ts'
import { putOrder } from '../fulfilment/changes.ts'
import { items, type Units } from '../items/tables.ts'
import { atMost, minus, plus, unitsBy } from '../items/units.ts'
import type { Repaid } from '../orders/money/due.ts'
import { postageLeft } from '../orders/money/amounts.ts'
import { rulesOf } from '../orders/money/versions.ts'
import { ordersOfPurchase } from '../orders/access.ts'
import type { SellerOrderRow } from '../orders/tables.ts'
import { senderOfOrder } from '../orders/units.ts'
import { type TradeLine, type TradeParcel, type TradeRow, trades } from '../trades/tables.ts'
import { buyingKey, deliveredOf, postageOwed, putTrade, tradeAt } from '../trades/trades.ts'

const REFUND_PREFIX = 'trade-'

const repaidOf = ({ cancelled, repaid = 0 }: TradeLine): number => Math.max(cancelled, repaid)
const serialOf = ({ copyId = '' }: TradeLine): number => parseItemId(copyId)?.serial ?? 0

export type OwnersWord = {
  delivers(line: TradeLine): number
  keepsPostage(parcel: TradeParcel): boolean
  /** It has revoked the hold, or lost it. */
  readonly hasNoSale?: boolean
}

/** Makes the refunds due. The caller must store the trade, unless it gets the same one back. */
export async function takeOwnersWord(
  trade: TradeRow,
  said: OwnersWord,
  tables: TableSession,
): Promise<TradeRow> {
  if (trade.state !== 'sold') return trade
  const cancelledOf = (line: TradeLine): number =>
    Math.max(line.cancelled, line.quantity - said.delivers(line))
  const waived = postageOwed(trade).filter((parcel) => !said.keepsPostage(parcel))
  if (waived.length === 0 && trade.lines.every((line) => cancelledOf(line) === line.cancelled)) {
    return trade
  }
  const owed = trade.lines
    .map((line) => ({ line, serial: serialOf(line), quantity: cancelledOf(line) - repaidOf(line) }))
    .filter(({ quantity }) => quantity > 0)
  const postage = waived.filter(({ isPostageRepaid }) => !isPostageRepaid)
  const why = said.hasNoSale ? 'cannot deliver this' : 'has cancelled this, or taken it back'
  const left = await oweInCopies(
    trade,
    { owed, postage, reason: `${trade.partner} ${why}.` },
    tables,
  )
  const lines = trade.lines.map((line) => ({ ...line, cancelled: cancelledOf(line) }))
  const refund = {
    id: refundIdOf([trade.partner, trade.purchase_id, lines.map(deliveredOf)]),
    lines: left.map(({ line, quantity }) => ({ itemId: line.copyId ?? '', quantity })),
  }
  return {
    ...trade,
    lines,
    parcels: marking(trade, waived, 'isPostageRefunded'),
    refunds: left.length > 0 ? [...trade.refunds, refund] : trade.refunds,
  }
}

type Owed = { readonly line: TradeLine; readonly serial: number; readonly quantity: number }
type Debt = {
  readonly owed: readonly Owed[]
  readonly postage: readonly TradeParcel[]
  readonly reason: string
}

/** The copy of a parcel's order owes its refunds, as any order does. Returns the other units. */
async function oweInCopies(
  { partner, purchase_id, parcels }: TradeRow,
  { owed, postage, reason }: Debt,
  tables: TableSession,
): Promise<readonly Owed[]> {
  if (parcels === null) return owed
  const orders = await ordersOfPurchase(purchase_id, tables)
  const copies = orders.filter(({ origin }) => origin?.partner === partner)
  for (const copy of copies) {
    const lines = atMost(owed, copy.lines)
    const withPostage =
      copy.postage > 0 &&
      postage.some(({ sellerId }) => senderOf(sellerId, partner) === copy.origin?.sender)
    const owing = (await rulesOf(tables)).withRefund(copy, {
      kind: lines.length > 0 ? 'units' : 'amount',
      isRestocked: false,
      reason,
      lines,
      postage: withPostage ? postageLeft(copy) : 0,
    })
    if (owing !== copy) await putOrder(owing, tables)
  }
  const inCopies = copies.flatMap((copy) => copy.lines)
  return owed.filter((one) => minus([one], inCopies).length > 0)
}

function marking(
  { parcels }: TradeRow,
  some: readonly TradeParcel[],
  mark: 'isPostageRefunded' | 'isPostageRepaid',
): TradeRow['parcels'] {
  return parcels?.map((one) => (some.includes(one) ? { ...one, [mark]: true } : one)) ?? null
}

function refundIdOf(what: unknown): string {
  const hash = createHash('sha256').update(JSON.stringify(what)).digest('base64url')
  return `${REFUND_PREFIX}${hash.slice(0, 22)}`
}

/**
 * For the operator's refund of a copy. Its owner hears of it before money moves. Returns a sentence
 * if the owner has refunded some of it, and the copy does not show that yet.
 */
export async function refundInTrade(
  copy: SellerOrderRow,
  { lines, postage }: { readonly lines: readonly Units[]; readonly postage: number },
  tables: TableSession,
): Promise<string | undefined> {
  const { purchase_id: purchaseId, origin } = copy
  const trade = await tradeAt(buyingKey(origin?.partner ?? '', purchaseId), tables)
  const left = trade.lines.map((line) => ({
    serial: serialOf(line),
    quantity: line.quantity - repaidOf(line),
  }))
  if (minus(lines, left).length > 0) return 'Some of this has just been refunded. Look again'
  const postageOf = postage > 0 ? [senderOfOrder(copy)] : []
  await countInTrades({ refundId: '', purchaseId, lines, postageOf }, tables)
  return undefined
}

/**
 * Raises the counts of a trade to what the copy of its order has repaid. After a restore, the copy
 * learns of a paid refund from the payment service. If the trade did not count it, too, the partner's
 * next update would make the same refund due again.
 */
export async function catchUpTrade(copy: SellerOrderRow, tables: TableSession): Promise<void> {
  const { origin, purchase_id: purchaseId } = copy
  if (!origin || !(await isGroupAt('0.6.0', tables))) return
  const trade = await tables.get(trades, buyingKey(origin.partner, purchaseId))
  if (trade === undefined) return
  const due = copy.refunds.flatMap(({ lines }) => lines)
  const refunded = unitsBy(copy.lines, (line) => line.refunded)
  const counted = trade.lines.map((line) => ({ serial: serialOf(line), quantity: repaidOf(line) }))
  const lines = minus(plus(refunded, due), counted)
  const unpaid = postageOwed(trade).filter(({ isPostageRepaid }) => !isPostageRepaid)
  const postageOf = unpaid
    .map(({ sellerId }) => senderOf(sellerId, origin.partner))
    .filter((sender) => sender === origin.sender && copy.postage_state === 'refunded')
  await countInTrades({ refundId: '', purchaseId, lines, postageOf }, tables)
}

/** Unless an owner has caused the refund, the owners must hear of it. */
export async function countInTrades(
  { refundId, purchaseId, lines: units, postageOf }: Repaid,
  tables: TableSession,
): Promise<void> {
  if (refundId.startsWith(REFUND_PREFIX) || parseOrderRefundId(refundId)) return
  const partners = new Set(postageOf.flatMap((sender) => sender.split('/').slice(0, -1)))
  for (const { serial } of units) {
    const { origin } = (await tables.get(items, { serial })) ?? {}
    if (origin) partners.add(origin.partner)
  }
  for (const partner of partners) {
    const trade = await tables.get(trades, buyingKey(partner, purchaseId))
    if (trade?.state !== 'sold') continue
    const lines = trade.lines.map((line) => {
      const more = unitsIn(units.filter(({ serial }) => serial === serialOf(line)))
      return more > 0 ? { ...line, repaid: Math.min(line.quantity, repaidOf(line) + more) } : line
    })
    const repaid = postageOwed(trade).filter((one) =>
      postageOf.includes(senderOf(one.sellerId, partner)),
    )
    const parcels = marking(trade, repaid, 'isPostageRepaid')
    putTrade({ ...trade, lines, parcels, is_untold: true }, tables)
  }
}

/**
 * Whether the owner still asks for money that we do not have. `postageOf` is from its answer. An
 * older owner has none, and never learns of our refunds, so we go on owing for them.
 */
export function hasUnacknowledgedRefunds(
  trade: TradeRow,
  postageOf: readonly number[] | undefined,
): boolean {
  if (trade.state !== 'sold' || (postageOf === undefined && trade.parcels === null)) return false
  const owed = postageOwed(trade)
  return (
    trade.lines.some((line) => repaidOf(line) > line.cancelled) ||
    owed.some(({ isPostageRepaid }) => isPostageRepaid) ||
    (postageOf ?? []).some((sellerId) => !owed.some((one) => one.sellerId === sellerId))
  )
}
