/** Orders as commands return them, and as messages of products.proto. */
import { assert } from '../../common/assert.ts'
import { type Outcome, succeed } from '../../common/errors.ts'
import { itemId } from '../../common/ids.ts'
import { decisionMessage } from '../../platform/rpc/refund-decision.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { columnsOf } from '../../replication/state-machine/results.ts'
import { isGroupAt } from '../../replication/state-machine/state-tables.ts'
import type { Context } from '../declare.ts'
import type {
  DueRefund__Output,
  Order__Output,
  OrderReply__Output,
  OrderReturn__Output,
  OrderUnits__Output,
} from '../gen/index.ts'
import type { StoreOrderRow } from '../stores/tables.ts'
import { storeAt } from '../stores/units.ts'
import { isOdd, stageOf } from './claims.ts'
import { debtOf, totalOf } from './money.ts'
import { withParts } from './parts.ts'
import { senderOfOrder } from './rows.ts'
import { decisionsSinceVersion, type Return, type SellerOrderRow, type Units } from './tables.ts'
import { plus } from './units.ts'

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

/** Older replicas store results without these. */
const laterColumns = ['postage_rate', 'rebates', 'remarks', 'disputes', 'ready_at_ms'] as const

export type OrderView = Pick<SellerOrderRow, (typeof shownColumns)[number]> &
  Partial<Pick<SellerOrderRow, (typeof laterColumns)[number]>> & {
    readonly parts: readonly ShownPart[]
    /** The total of its refunds that have failed. */
    readonly owed?: number
  }

export function withOwed<Order extends SellerOrderRow>(order: Order): Order & { owed: number } {
  return { ...order, owed: Math.max(0, totalOf(order, debtOf(order))) }
}

export async function viewOf(
  order: SellerOrderRow,
  tables: TableSession,
): Promise<Outcome<OrderView>> {
  const parts: ShownPart[] = []
  // Older replicas store the names of the lines again with each part.
  const isBrief = await isGroupAt(15, tables)
  for (const { id, state, store_id, lines: named } of (await withParts(order, tables)).parts) {
    const lines = isBrief ? plus(named) : named
    const store_name = store_id === null ? null : (await storeAt(store_id, tables)).name
    if (state !== 'warehouse') parts.push({ id, state, store_id, lines, store_name })
  }
  const view = { ...columnsOf(order, shownColumns), parts }
  if (!(await isGroupAt(decisionsSinceVersion, tables))) return succeed(view)
  return succeed({ ...view, ...columnsOf(withOwed(order), [...laterColumns, 'owed']) })
}

export function orderReply(
  order: OrderView,
  replayed: boolean,
  { currency }: Pick<Context, 'currency'>,
): OrderReply__Output {
  return { order: orderMessage(order, currency), replayed }
}

export function unitsMessage(
  order: Pick<SellerOrderRow, 'lines'>,
  units: readonly Units[],
): OrderUnits__Output[] {
  return units.map(({ serial, quantity }) => {
    const line = order.lines.find((one) => one.serial === serial)
    assert(line !== undefined, 'an order names only units of its lines')
    return { itemId: itemId(line.category, serial), quantity }
  })
}

export function orderMessage(order: OrderView, currency: string): Order__Output {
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
    })),
    postage: { amount: order.postage, currency },
    isPostageRefunded: order.postage_state === 'refunded',
    addressId: order.address_id ?? '',
    pickup: order.pickup,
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
    isPostageOwed: order.postage_state === 'owed',
    postageRate: order.postage_rate ?? null,
    granted: order.rebates?.granted ?? null,
    refunded: order.rebates?.refunded ?? null,
    owed: order.owed ?? 0,
    remarks: [...(order.remarks ?? [])],
    disputes: (order.disputes ?? []).map((one) => ({ ...one, borneBy: one.borneBy ?? '' })),
    isHeldForPartner: order.sharing?.side === 'selling' && isOdd(order.sharing.holds),
    readyAtMs: order.ready_at_ms ?? 0,
    sender: senderOfOrder(order),
  }
}

function returnMessage(one: Return, order: OrderView): OrderReturn__Output {
  const { state, reason, answer, atMs, instructions = '', appeal = '', verdict = '' } = one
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
    atMs,
  }
}

/** The open request, or else the latest that was decided. */
export function cancellationMessage(order: OrderView): Order__Output['cancellation'] {
  const { cancel_request: request, cancellation } = order
  if (!request) return cancellation && { ...cancellation, lines: [] }
  const lines = unitsMessage(order, request.lines)
  return { state: 'requested', by: 'buyer', reason: request.reason, lines }
}

/** The stores of a partner have only names here. */
function partsOf({ id, parts, sharing }: OrderView) {
  if (sharing?.side !== 'buying') return parts
  return sharing.parts.map(({ storeName, ...part }) => {
    return { ...part, id, store_id: null, store_name: storeName }
  })
}

export function dueRefundsOf(order: SellerOrderRow): DueRefund__Output[] {
  return order.refunds.map(({ id, lines, withPostage, isRestocked, reason, ...more }) => {
    const { kind, rebate, isPaidElsewhere, sellerId = 0 } = more
    return {
      id,
      purchaseId: order.purchase_id,
      lines: unitsMessage(order, lines),
      postageOf: withPostage || rebate?.postage ? [senderOfOrder(order)] : [],
      restock: isRestocked,
      reason,
      sellerId,
      decision: kind ? decisionMessage({ orderId: order.id, kind, rebate, isPaidElsewhere }) : null,
    }
  })
}
