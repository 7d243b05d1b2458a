/** Turns orders into updates, copies into requests, and the items of both back into units. */
import { itemId } from '../../../common/ids.ts'
import { unitsIn } from '../../../common/money.ts'
import type { OrderNews__Output, OrderUnits__Output, OrderWishes__Output } from '../../gen/index.ts'
import type { Units } from '../../items/tables.ts'
import { countOf, unitsBy } from '../../items/units.ts'
import { cancellationMessage, type OrderView } from '../../orders/messages.ts'
import type { OrderLine, OwnerSync, ReplicaSync, SellerOrderRow } from '../../orders/tables.ts'
import { unitsMessage } from '../../orders/units.ts'
import { ENTRIES_MAX, SHIPMENTS_MAX } from './shapes.ts'

type Lines = Pick<SellerOrderRow, 'lines'>

export const idAtOwner = ({ idAtPartner, category, serial }: OrderLine): string =>
  idAtPartner ?? itemId(category, serial)

/** It leaves out other items, and units beyond those of the order. */
export function unitsNamed({ lines }: Lines, named: readonly OrderUnits__Output[]): Units[] {
  return unitsBy(lines, (line) =>
    Math.min(line.quantity, unitsIn(named.filter((one) => one.itemId === idAtOwner(line)))),
  )
}

/** With this, a message stays below its limit however large the order is. */
const LINES_MAX = 200

function firstOf<Entry extends { readonly lines: readonly unknown[] }>(
  entries: readonly Entry[],
): Entry[] {
  let lines = 0
  return entries.slice(0, ENTRIES_MAX).filter((entry) => {
    lines += entry.lines.length
    return lines <= LINES_MAX
  })
}

/** `had`: how many shipments the partner has. */
export function updateOf(order: OrderView, owner: OwnerSync, had: number): OrderNews__Output {
  const named = (units: readonly Units[]): OrderUnits__Output[] => unitsMessage(order, units)
  const shipmentsBefore = Math.min(had, order.shipments.length)
  return {
    sellerId: order.seller_id ?? 0,
    revision: owner.revision,
    lines: order.lines.map((line) => {
      const { shipped, cancelled, returned } = line
      return { itemId: idAtOwner(line), shipped, cancelled, returned }
    }),
    isPostageRefunded: order.postage_state !== 'paid',
    parts: firstOf(order.parts).map(({ state, store_name, lines }) => {
      return { state, storeName: store_name ?? '', lines: named(lines) }
    }),
    shipmentsBefore,
    shipments: firstOf(order.shipments.slice(shipmentsBefore, SHIPMENTS_MAX)).map(
      ({ lines, store, former: _, ...fields }) => ({
        ...fields,
        lines: named(lines),
        storeName: store?.name ?? '',
      }),
    ),
    heard: owner.heard,
    cancellation: cancellationMessage(order),
    returns: order.returns.map(({ state, answer, instructions = '', verdict }) => {
      return { state, answer: verdict || answer || (state === 'requested' ? instructions : '') }
    }),
    ...(owner.holds !== undefined && { holds: owner.holds }),
  }
}

export function requestsOf(copy: SellerOrderRow, replica: ReplicaSync): OrderWishes__Output {
  const { sellerId, wish, heard, returns, holds } = replica
  const named = (units: readonly Units[]): OrderUnits__Output[] =>
    copy.lines
      .map((line) => ({ itemId: idAtOwner(line), quantity: countOf(line.serial, units) }))
      .filter(({ quantity }) => quantity > 0)
  const next = copy.returns[returns]
  return {
    sellerId,
    itemId: copy.lines[0]?.idAtPartner ?? '',
    shipments: copy.shipments.length,
    cancellation: wish.number > heard ? { ...wish, lines: named(wish.lines) } : null,
    return: next ? { number: returns + 1, lines: named(next.lines), reason: next.reason } : null,
    ...(holds !== undefined && { holds }),
  }
}
