/**
 * Ships many orders: reads them, makes a plan for each, and carries it out. The plan only explains.
 * That nothing is shipped twice is up to the command `shipOnce`.
 */
import type { Deadline } from '../../../common/deadline.ts'
import { AppError, errorTable } from '../../../common/errors.ts'
import { orderLimits } from '../../../common/orders/orders.ts'
import { pagesOf } from '../../../common/pages.ts'
import type { Order__Output } from '../../../db-products/api.ts'
import { type Groups, unkeyedContext } from '../../../roles/server/groups.ts'
import { orderBody, readRecipients } from '../../../roles/server/order-bodies.ts'
import { afterWrite } from '../../../roles/server/writes.ts'
import type { ShipmentResult } from '../../api/shipment-result.ts'
import { cautionsFor, type NoChange, type Plan, planFor, refused, type Wanted } from './plan.ts'
import { trackingKey } from './tracking-numbers.ts'

/** `verdict`: the file alone decides about it. Then `orderId` may be 0. */
export type Row = Wanted & { readonly verdict?: NoChange; readonly warnings?: readonly string[] }

type Job = {
  readonly groups: Groups
  readonly sellerId: number
  readonly deadline: Deadline
  readonly isDryRun: boolean
}

/** So one seller's request leaves room in the log for others. */
const WRITES_AT_ONCE = 10

/**
 * `rows`: at most `orderLimits.atOnce`, which are among `all`. If a group fails, this throws, and the
 * repeat of the request goes on where it has stopped.
 */
export async function shipAll(
  rows: readonly Row[],
  all: readonly Row[],
  job: Job,
): Promise<ShipmentResult[]> {
  const namesakes = namesakesIn(all)
  const named = rows.flatMap((row) => [row.orderId, ...namesakes(row)])
  const [orders, recent] = await Promise.all([readOrders(named, job), readRecent(job)])
  const addressIds = rows.map(({ orderId }) => orders.get(orderId)?.addressId ?? '')
  const recipients = await readRecipients(job.groups.customers, addressIds, job.deadline)

  async function resultOf(row: Row): Promise<ShipmentResult> {
    const found = orders.get(row.orderId)
    const order = found && orderBody(found, undefined)
    const plan: Plan = row.verdict ?? planFor(row, order)
    const { outcome, detail } = job.isDryRun ? plan : await carryOut(plan, row, job)
    const warnings = plan.warning === undefined ? [] : [plan.warning]
    if (found && order && (outcome === 'shipped' || outcome === 'corrected')) {
      const others = namesakes(row).flatMap((id) => orders.get(id) ?? [])
      warnings.push(...sharedNumber(found, [...others, ...recent(row.trackingNumber)]))
      if (outcome === 'shipped') warnings.push(...cautionsFor(row, order))
      warnings.push(...(row.warnings ?? []))
    }
    const recipient = recipients.get(found?.addressId ?? '')?.name
    return {
      ...(row.line && { line: row.line }),
      orderId: row.orderId || null,
      ...(recipient && { recipient }),
      carrier: row.carrier || null,
      trackingNumber: row.trackingNumber || null,
      outcome,
      ...(detail && { detail }),
      warnings,
    }
  }

  const results: ShipmentResult[] = []
  for (let at = 0; at < rows.length; at += WRITES_AT_ONCE) {
    const some = rows.slice(at, at + WRITES_AT_ONCE)
    results.push(...(await afterWrite(() => Promise.all(some.map(resultOf)))))
  }
  return results
}

/** Returns what has come of the plan. */
async function carryOut(plan: Plan, row: Row, job: Job): Promise<Plan> {
  const { groups, sellerId, deadline } = job
  const { orderId, carrier, trackingNumber } = row
  const write = { context: unkeyedContext(), sellerId, orderId, carrier, trackingNumber }
  try {
    if (plan.outcome === 'shipped') {
      const { number, lines } = plan
      await groups.products.shipOnce({ ...write, number, lines: [...lines] }, { deadline })
    } else if (plan.outcome === 'corrected') {
      const { number, carrier, trackingNumber } = plan
      const correction = { number, carrier, trackingNumber }
      await groups.products.correctShipment({ ...write, ...correction }, { deadline })
    }
    return plan
  } catch (error) {
    if (!(error instanceof AppError) || ![404, 409].includes(errorTable[error.code].http))
      throw error
    // The order has changed since it was read, perhaps by a repeat of this very request. Without its
    // line, the row does not correct what has won that race.
    const now = (await readOrders([orderId], job)).get(orderId)
    const again = planFor({ ...row, line: undefined }, now && orderBody(now, undefined))
    const isExplained = again.outcome === 'unchanged' || again.outcome === 'refused'
    return plan.outcome === 'shipped' && isExplained ? again : refused(error.message)
  }
}

/** By id. It lacks those that are not the seller's. */
async function readOrders(
  ids: readonly number[],
  { groups, sellerId, deadline }: Job,
): Promise<Map<number, Order__Output>> {
  const wanted = [...new Set(ids)].filter((id) => id > 0)
  const found = new Map<number, Order__Output>()
  const limit = orderLimits.atOnce
  while (wanted.length > 0) {
    const request = { context: {}, sellerId, orderIds: wanted.splice(0, limit), limit }
    const pages = pagesOf((cursor) =>
      groups.products.searchSellerOrders({ ...request, cursor }, { deadline }),
    )
    for await (const { orders } of pages) for (const order of orders) found.set(order.id, order)
  }
  return found
}

/** Finds the orders with a tracking number among the newest shipped ones, and the newest open ones. */
async function readRecent({ groups, sellerId, deadline }: Job) {
  const pages = await Promise.all(
    ['shipped', 'open'].map((state) => {
      const request = { context: {}, sellerId, state, limit: orderLimits.atOnce }
      return groups.products.searchSellerOrders(request, { deadline })
    }),
  )
  const sent = pages
    .flatMap(({ orders }) => orders)
    .flatMap((order) => order.shipments.map((one) => [one.trackingNumber, order] as const))
  return byTrackingNumber(sent)
}

/** Finds some other orders that have the tracking number of a row: its neighbours among them. */
function namesakesIn(all: readonly Row[]): (row: Row) => number[] {
  const valid = all.filter(({ verdict }) => verdict === undefined)
  const find = byTrackingNumber(valid.map((row) => [row.trackingNumber, row.orderId] as const))
  // If they are not all for one recipient, then two neighbours differ.
  return ({ trackingNumber, orderId }) => {
    const ids = find(trackingNumber)
    const at = ids.indexOf(orderId)
    return at === -1 ? [] : [ids[at - 1], ids[at + 1]].filter((id) => id !== undefined)
  }
}

function byTrackingNumber<Value>(
  entries: readonly (readonly [trackingNumber: string, Value])[],
): (trackingNumber: string) => readonly Value[] {
  const lists = new Map<string, Value[]>()
  for (const [trackingNumber, value] of entries) {
    const key = trackingKey(trackingNumber)
    const list = lists.get(key) ?? []
    list.push(value)
    if (key !== '') lists.set(key, list)
  }
  return (trackingNumber) => lists.get(trackingKey(trackingNumber)) ?? []
}

/** One buyer's orders to one address may well share a parcel. */
function sharedNumber(order: Order__Output, others: readonly Order__Output[]): string[] {
  const goalOf = ({ addressId, purchaseId }: Order__Output): string => addressId || purchaseId
  const other = others.find((one) => goalOf(one) !== goalOf(order))
  return other ? [`Order ${other.id} has the same tracking number, but another recipient.`] : []
}
