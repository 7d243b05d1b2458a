/** Orders and shipping terms as bodies. An order gets its address from the customers group here. */
import { assert } from '../../common/assert.ts'
import type { Deadline } from '../../common/deadline.ts'
import type { Money } from '../../common/money.ts'
import { addressIn, type Recipient } from '../../common/orders/address.ts'
import { openUnits, pickupCode } from '../../common/orders/orders.ts'
import { partnerOfReservation } from '../../common/trades.ts'
import type { Order__Output, ShippingTerms__Output } from '../../db-products/api.ts'
import type { OrderBody, ShippingTermsBody } from '../api/orders.ts'
import type { Customers } from './groups.ts'
import { moneyOf, timeOf } from './wire.ts'

/** By id. It lacks those that were erased. */
export async function readRecipients(
  customers: Pick<Customers, 'getAddresses'>,
  named: readonly string[],
  deadline: Deadline,
): Promise<ReadonlyMap<string, Recipient>> {
  const ids = [...new Set(named)].filter((id) => id !== '')
  if (ids.length === 0) return new Map()
  const { addresses } = await customers.getAddresses({ context: {}, ids }, { deadline })
  return new Map(addresses.flatMap(({ id, recipient }) => (recipient ? [[id, recipient]] : [])))
}

/** The fields that orders, carts and remembered addresses have of a recipient. */
export function recipientFields(recipient: Recipient) {
  const { contact, shippingMethod } = recipient
  return {
    address: addressIn(recipient),
    ...(contact && { contact }),
    ...(shippingMethod && { shippingMethod }),
  }
}

/** As its seller sees it. */
export function orderBody(order: Order__Output, recipient: Recipient | undefined): OrderBody {
  const { id, purchaseId, sellerId, soldBy, pickup, cancellation } = order
  const boughtAt = partnerOfReservation(purchaseId)
  return {
    id,
    purchaseId,
    sellerId,
    ...(soldBy && { soldBy }),
    ...(order.isUntracked && { isUntracked: true }),
    ...(boughtAt && { boughtAt }),
    state: order.state as OrderBody['state'],
    lines: order.lines.map(({ sku, price, refunded: _, ...line }) => ({
      ...line,
      ...(sku && { sku }),
      price: moneyOf(price),
      open: openUnits(line),
    })),
    ...amountsOf(order),
    delivery: pickup ? 'pickup' : order.addressId ? 'shipping' : 'none',
    ...(recipient ? recipientFields(recipient) : { address: null }),
    pickup,
    ...(pickup && { pickupCode: pickupCode(purchaseId) }),
    parts: order.parts.map((part) => ({
      ...part,
      ...storeOf(part),
      state: part.state as OrderBody['parts'][number]['state'],
    })),
    shipments: order.shipments.map((shipment) => ({
      lines: shipment.lines,
      carrier: shipment.carrier || null,
      trackingNumber: shipment.trackingNumber || null,
      ...storeOf(shipment),
      shippedAt: timeOf(shipment.atMs),
    })),
    cancellation: cancellation && cancellationBody(cancellation),
    returns: order.returns.map(({ state, lines, reason, answer, atMs }, place) => ({
      number: place + 1,
      state: state as OrderBody['returns'][number]['state'],
      lines,
      reason,
      answer: answer || null,
      requestedAt: timeOf(atMs),
    })),
    ...(order.isRestored && { isRestored: true }),
    placedAt: timeOf(order.placedAtMs),
  }
}

function amountsOf(order: Order__Output): Pick<OrderBody, 'postage' | 'total' | 'refunded'> {
  const postage = moneyOf(order.postage)
  const worth = (units: 'quantity' | 'refunded', withPostage: boolean): Money => ({
    ...postage,
    amount: order.lines.reduce(
      (sum, line) => sum + line[units] * moneyOf(line.price).amount,
      withPostage ? postage.amount : 0,
    ),
  })
  return {
    postage,
    total: worth('quantity', true),
    refunded: worth('refunded', order.isPostageRefunded),
  }
}

function storeOf({ storeId, storeName }: { readonly storeId: number; readonly storeName: string }) {
  return { storeId: storeId || null, storeName: storeName || null }
}

type Cancellation = NonNullable<OrderBody['cancellation']>

function cancellationBody(cancellation: NonNullable<Order__Output['cancellation']>): Cancellation {
  return {
    state: cancellation.state as Cancellation['state'],
    by: cancellation.by as Cancellation['by'],
    reason: cancellation.reason || null,
    ...(cancellation.lines.length > 0 && { lines: cancellation.lines }),
  }
}

export function orderIn({ order }: { readonly order: Order__Output | null }): Order__Output {
  assert(order !== null, 'a reply about an order contains it')
  return order
}

export function shippingBody(
  { zones, pickup }: ShippingTerms__Output,
  currency: string,
): ShippingTermsBody {
  return {
    zones: zones.map(({ countries, first, further, freeFrom }) => ({
      countries,
      first: { amount: first, currency },
      further: { amount: further, currency },
      ...(freeFrom !== undefined && { freeFrom: { amount: freeFrom, currency } }),
    })),
    pickup,
  }
}
