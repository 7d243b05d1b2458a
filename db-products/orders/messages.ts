/** Orders as commands return them, and as messages of products.proto. */
import { type Outcome, succeed } from '../../common/errors.ts'
import { itemId } from '../../common/ids.ts'
import { isTestMoney } from '../../common/ledger/modes.ts'
import { sumOf } from '../../common/ledger/shares.ts'
import { keptUntilMs } from '../../common/orders/pickups.ts'
import type { Rebate } from '../../common/orders/refunds.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { columnsOf } from '../../replication/state-machine/results.ts'
import { isGroupAt } from '../../replication/state-machine/state-tables.ts'
import type { Context } from '../declare.ts'
import type {
  Order__Output,
  OrderReply__Output,
  OrderReturn__Output,
  OrderUnits__Output,
  PaymentAtPickup__Output,
} from '../gen/index.ts'
import type { Units } from '../items/tables.ts'
import { plus, unitsBy } from '../items/units.ts'
import { storeAt } from '../stores/shelves.ts'
import type { StoreOrderRow } from '../stores/tables.ts'
import { amountAtPickup, asPaid, isUnpaid } from './at-pickup.ts'
import { laterTexts } from './later-words.ts'
import {
  bouncedIn,
  byLine,
  debtIn,
  debtOf,
  leftOfKept,
  leftOfLines,
  priceOf,
  sumOfAmounts,
  totalOf,
} from './money/amounts.ts'
import { isOdd } from './money/bank.ts'
import {
  isOpen,
  mayAppeal,
  postageOfReturn,
  stageOf,
  standingOf,
  withPostageRequested,
  worthOfReturn,
} from './money/returns.ts'
import { withEarlierSpread } from './money/older/earlier-amounts.ts'
import { waitOf } from './pickup-wait.ts'
import type { Return, SellerOrderRow } from './tables.ts'
import { senderOfOrder, unitsMessage, withParts } from './units.ts'

const shownColumns = [
  'id',
  'seller_id',
  'origin',
  'purchase_id',
  'state',
  'lines',
  'postage',
  'postage_state',
  'address_id',
  'pickup',
  'shipments',
  'cancel_request',
  'cancellation',
  'returns',
  'is_restored',
  'sharing',
  'placed_at_ms',
] as const

/** A part that a store has, or that waits for one. */
export type ShownPart = Pick<StoreOrderRow, 'id' | 'state' | 'store_id'> & {
  readonly lines: readonly Units[]
  readonly store_name: string | null
}

/** Results have these since 0.4.0. */
const laterColumns = ['postage_rate', 'rebates', 'remarks', 'disputes', 'ready_at_ms'] as const

/** A result has these only if they are set. */
type RareColumn = 'mode' | 'at_pickup' | 'withdrawals' | 'later_words' | 'pickup_wait'

/** The totals of an order's refunds that have failed, and of those that are under way. */
type Owed = { readonly owed: number; readonly refunding: number }

/** The result of a command. It is stored for repeats, so replicas must agree on each of its keys. */
export type OrderView = Pick<SellerOrderRow, (typeof shownColumns)[number]> &
  Partial<Pick<SellerOrderRow, (typeof laterColumns)[number] | 'repayments' | RareColumn>> &
  Partial<Owed> & { readonly parts: readonly ShownPart[] }

export function withOwed<Order extends SellerOrderRow>(order: Order): Order & Owed {
  const paying = order.refunds.filter(({ kind }) => kind !== 'unpaid')
  const refunding = sumOf(paying.map((due) => Math.max(0, totalOf(order, debtIn(due)))))
  const owed = isUnpaid(order) ? 0 : Math.max(0, totalOf(order, debtOf(order)))
  return { ...order, owed, refunding }
}

export async function viewOf(
  order: SellerOrderRow,
  tables: TableSession,
): Promise<Outcome<OrderView>> {
  const parts: ShownPart[] = []
  // Before 0.4.0, a result has the names of the lines again with each part.
  const isBrief = await isGroupAt('0.4.0', tables)
  for (const { id, state, store_id, lines: named } of (await withParts(order, tables)).parts) {
    const lines = isBrief ? plus(named) : named
    const store_name = store_id === null ? null : (await storeAt(store_id, tables)).name
    if (state !== 'warehouse') parts.push({ id, state, store_id, lines, store_name })
  }
  const ifSet = (...names: RareColumn[]): Partial<Pick<SellerOrderRow, RareColumn>> =>
    Object.fromEntries(names.flatMap((name) => (order[name] ? [[name, order[name]]] : [])))
  const view = { ...columnsOf(order, shownColumns), parts, ...ifSet('mode', 'at_pickup') }
  if (!(await isGroupAt('0.4.0', tables))) return succeed(view)
  const owing = withOwed(order)
  const decided = { ...view, ...columnsOf(owing, [...laterColumns, 'owed']) }
  if (!(await isGroupAt('0.5.0', tables))) return succeed(decided)
  // Before 0.6.0, a result does not mark the return that asks for the postage.
  const showsPostage = await isGroupAt('0.6.0', tables)
  return succeed({
    ...decided,
    ...(showsPostage && { returns: withPostageRequested(order).returns }),
    ...columnsOf(owing, ['repayments', 'refunding']),
    ...ifSet('withdrawals', 'later_words', 'pickup_wait'),
  })
}

export function orderReply(
  order: OrderView,
  replayed: boolean,
  { currency }: Pick<Context, 'currency'>,
): OrderReply__Output {
  return { order: orderMessage(order, currency), replayed }
}

export function orderMessage(view: OrderView, currency: string): Order__Output {
  const order = withEarlierSpread(view)
  const [left, leftOfShipped] = [byLine(leftOfLines(order)), leftOfKept(order)]
  const wait = waitOf(order)
  const named = (units: readonly Units[]): OrderUnits__Output[] => unitsMessage(order, units)
  return {
    id: order.id,
    sellerId: order.seller_id ?? 0,
    soldBy: order.origin?.partner ?? '',
    purchaseId: order.purchase_id,
    state: order.state,
    lines: order.lines.map(({ serial, category, price, sale: _, idAtPartner: __, ...line }) => ({
      ...line,
      itemId: itemId(category, serial),
      price: { amount: price, currency },
      refundable: Math.max(0, left({ serial })),
      ...(leftOfShipped({ serial }) <
        Math.min(left({ serial }), price * (line.shipped - line.returned)) && {
        returnable: leftOfShipped({ serial }),
      }),
    })),
    postage: { amount: order.postage, currency },
    isPostageRefunded: order.postage_state === 'refunded',
    addressId: order.address_id ?? '',
    pickup: order.pickup,
    ...(order.at_pickup && { atPickup: atPickupMessage(order) }),
    parts: partsOf(order).map(({ id, state, store_id, store_name, lines }) => {
      return { id, state, storeId: store_id ?? 0, storeName: store_name ?? '', lines: named(lines) }
    }),
    shipments: order.shipments.map(({ lines, store, former = [], ...fields }) => {
      return {
        ...fields,
        former: [...former],
        lines: named(lines),
        storeId: store?.id ?? 0,
        storeName: store?.name ?? '',
      }
    }),
    cancellation: cancellationMessage(order),
    returns: order.returns.map((one) => returnMessage(one, order)),
    isRestored: order.is_restored && order.state === 'open',
    isUntracked: order.origin !== null && order.sharing === null,
    placedAtMs: order.placed_at_ms,
    ...(order.withdrawals && {
      withdrawals: { made: order.withdrawals.map((one) => ({ ...one, lines: named(one.lines) })) },
    }),
    isPostageOwed: order.postage_state === 'owed',
    postageRate: order.postage_rate ?? null,
    granted: rebateMessage(order.rebates?.granted),
    refunded: rebateMessage(order.rebates?.refunded),
    owed: order.owed ?? 0,
    refunding: order.refunding ?? 0,
    repayments: (order.repayments ?? []).map(({ bounceId: _, ...one }) => one),
    bounced: bouncedIn(order.repayments ?? []),
    remarks: [...(order.remarks ?? [])],
    disputes: (order.disputes ?? []).map(({ id, state, amount, setOff, borneBy = '', ...more }) => {
      const { overtaken = [], isGuess = false } = more
      return { id, state, amount, setOff, borneBy, overtaken: [...overtaken], isGuess }
    }),
    isHeldForPartner: order.sharing?.side === 'selling' && isOdd(order.sharing.holds),
    readyAtMs: order.ready_at_ms ?? 0,
    ...(wait && {
      pickupWait: { stage: wait.stage, untilMs: keptUntilMs(wait.stage, wait.sinceMs) },
    }),
    sender: senderOfOrder(order),
    ...(order.later_words && { laterWords: { texts: laterTexts(order) } }),
    ...(isTestMoney(order.mode) && { isTest: true }),
  }
}

function atPickupMessage(order: OrderView): PaymentAtPickup__Output {
  const repaid = isUnpaid(order) ? [] : unitsBy(asPaid(order).lines, ({ refunded }) => refunded)
  return {
    amount: amountAtPickup(order),
    paidAtMs: order.at_pickup?.paidAtMs ?? 0,
    handedBack: priceOf(order, repaid) + (order.rebates?.refunded.adjustment ?? 0),
  }
}

const rebateMessage = (rebate: Rebate | undefined): Rebate | null =>
  rebate ? { postage: rebate.postage, adjustment: rebate.adjustment } : null

function returnMessage(one: Return, order: OrderView): OrderReturn__Output {
  const { state, reason, answer, atMs, instructions = '', appeal = '', verdict = '' } = one
  const hasEnded = !isOpen(one) && ['refunded', 'withdrawn'].includes(standingOf(order, one))
  const postage = postageOfReturn(order, one)
  return {
    state,
    stage: stageOf(one),
    lines: unitsMessage(order, one.lines),
    answered: unitsMessage(order, one.answered ?? []),
    reason,
    answer,
    instructions,
    appeal,
    verdict,
    byOperator: one.byOperator ?? false,
    amount: one.amount ?? 0,
    refundable: hasEnded ? 0 : sumOfAmounts(worthOfReturn(order, one)),
    ...(postage > 0 && { postage }),
    ...(one.acceptedAtMs && { acceptedAtMs: one.acceptedAtMs }),
    // Partners pass no appeals on to each other.
    mayAppeal: order.origin === null && order.sharing === null && mayAppeal(order, one),
    ...(one.isWithdrawal && { isWithdrawal: true }),
    atMs,
  }
}

/** The open request, or else the latest that was decided. */
export function cancellationMessage(order: OrderView): Order__Output['cancellation'] {
  const { cancel_request: request, cancellation } = order
  if (!request) return cancellation && { ...cancellation, lines: [] }
  const { decided } = request
  const lines = unitsMessage(order, plus(request.lines, decided?.lines ?? []))
  const { by, reason } =
    decided && request.lines.length === 0 ? decided : { by: 'buyer', reason: request.reason }
  const isUncollected = decided?.isUncollected
  return { state: 'requested', by, reason, lines, ...(isUncollected && { isUncollected }) }
}

/** The stores of a partner have only names here. */
function partsOf({ id, parts, sharing }: OrderView) {
  if (sharing?.side !== 'buying') return parts
  return sharing.parts.map(({ storeName, ...part }) => {
    return { ...part, id, store_id: null, store_name: storeName }
  })
}
