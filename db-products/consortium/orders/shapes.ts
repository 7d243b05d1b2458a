/**
 * What two marketplaces say about an order. The owner decides, and sends *updates*. The buyer's
 * marketplace keeps a copy, and sends the buyer's *requests*. Items have the ids of the owner.
 */
import { z } from 'zod'
import { QUANTITY_MAX } from '../../../common/money.ts'
import {
  cancellationStates,
  cancellers,
  orderLimits,
  returnStates,
} from '../../../common/orders/orders.ts'
import { integer } from '../../../replication/replica/requests.ts'
import * as field from '../../fields.ts'
import { tradeShapes } from '../fields.ts'

/** A copy has at most so many shipments. Its counts of units include the later ones. */
export const SHIPMENTS_MAX = 200
/** Of the parts, and of the shipments, in one message. */
export const ENTRIES_MAX = 20

const number = integer(0, 2 ** 40)
const units = integer(0, QUANTITY_MAX)
const reason = field.textOrNone(orderLimits.reason)
const storeName = field.textOrNone(200)
const lines = tradeShapes.units

const requests = z.object({
  sellerId: field.sellerId,
  /** One of its items. It shows which products group has the order. */
  itemId: tradeShapes.itemId,
  /** How many shipments the copy has. */
  shipments: number,
  /** `lines`: all units that are to be cancelled, with those that are already. So it can be repeated. */
  cancellation: z.object({ number, lines, reason }).nullable(),
  /** As in the order's `sharing`. Versions before 16 know none. */
  holds: number.exactOptional(),
  /** The first one that the owner lacks. */
  return: z.object({ number: integer(1, orderLimits.returns), lines, reason }).nullable(),
})

const update = z.object({
  sellerId: field.sellerId,
  /** Later updates have a higher one. */
  revision: number,
  lines: z
    .array(
      z.object({ itemId: tradeShapes.itemId, shipped: units, cancelled: units, returned: units }),
    )
    .max(100),
  isPostageRefunded: z.boolean(),
  parts: z
    .array(z.object({ state: z.enum(['waiting', 'offered', 'accepted']), storeName, lines }))
    .max(ENTRIES_MAX),
  /** So many shipments come before those in this message. */
  shipmentsBefore: number,
  shipments: z
    .array(
      z.object({
        lines,
        carrier: field.textOrNone(orderLimits.carrier),
        trackingNumber: field.textOrNone(orderLimits.trackingNumber),
        storeName,
        atMs: integer(0, 2 ** 47),
      }),
    )
    .max(ENTRIES_MAX),
  /** The number of the latest cancellation among the requests that it has got. */
  heard: number,
  /** The latest that it has got. Missing: it cannot hold money. */
  holds: number.exactOptional(),
  cancellation: z
    .object({ state: z.enum(cancellationStates), by: z.enum(cancellers), reason, lines })
    .nullable(),
  returns: z
    .array(z.object({ state: z.enum(returnStates), answer: reason }))
    .max(orderLimits.returns),
})

/** What the copy has, after it has taken an update. */
const receipt = z.object({ revision: number, shipments: number })

export const sharedOrderShapes = { wishes: requests, news: update, receipt }

export type OrderRequests = z.output<typeof requests>
export type OrderUpdate = z.output<typeof update>
export type Receipt = z.output<typeof receipt>
