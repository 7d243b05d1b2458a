/** Orders as commands return them, and as messages of products.proto. */
import { assert } from '../../common/assert.ts'
import { type Outcome, succeed } from '../../common/errors.ts'
import { itemId } from '../../common/ids.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { columnsOf } from '../../replication/state-machine/results.ts'
import { isGroupAt } from '../../replication/state-machine/state-tables.ts'
import type { Context } from '../declare.ts'
import type {
  DueRefund__Output,
  Order__Output,
  OrderReply__Output,
  OrderUnits__Output,
} from '../gen/index.ts'
import type { StoreOrderRow } from '../stores/tables.ts'
import { storeAt } from '../stores/units.ts'
import { withParts } from './parts.ts'
import { senderOfOrder } from './rows.ts'
import type { SellerOrderRow, Units } from './tables.ts'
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

export type OrderView = Pick<SellerOrderRow, (typeof shownColumns)[number]> & {
  readonly parts: readonly ShownPart[]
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
  return succeed({ ...columnsOf(order, shownColumns), parts })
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
    shipments: order.shipments.map(({ lines, store, ...fields }) => {
      return {
        ...fields,
        lines: named(lines),
        storeId: store?.id ?? 0,
        storeName: store?.name ?? '',
      }
    }),
    cancellation: cancellationMessage(order),
    returns: order.returns.map((one) => ({ ...one, lines: named(one.lines) })),
    isRestored: order.is_restored && order.state === 'open',
    isUntracked: order.origin !== null && order.sharing === null,
    placedAtMs: order.placed_at_ms,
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
  return order.refunds.map(({ id, lines, withPostage, isRestocked, reason }) => ({
    id,
    purchaseId: order.purchase_id,
    lines: unitsMessage(order, lines),
    postageOf: withPostage ? [senderOfOrder(order)] : [],
    restock: isRestocked,
    reason,
  }))
}
