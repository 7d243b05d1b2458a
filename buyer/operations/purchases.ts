/** The REST operations for looking at purchases, and for giving one up. */
import type { Request } from 'express'
import { z } from 'zod'
import { isOpen } from '../../common/purchase-states.ts'
import { beginWaiting, delayMsOf } from '../../platform/http/limits.ts'
import { clientAddressOf } from '../../platform/http/rate-limit.ts'
import { purchaseIn, purchaseOf } from '../../purchases/groups/records.ts'
import { ANSWER_WITHIN_MS } from '../../purchases/timing.ts'
import { page } from '../../roles/api/bodies.ts'
import * as field from '../../roles/api/fields.ts'
import { operationsOf } from '../../roles/operations/define.ts'
import { hiddenFrom } from '../../roles/server/orders.ts'
import { pageBody } from '../../roles/server/wire.ts'
import * as bodies from '../api/bodies.ts'
import type { BuyerServer } from '../server/options.ts'
import { purchaseBody } from '../server/purchases.ts'

const define = operationsOf<BuyerServer>('Purchases')

export const listPurchases = define({
  route: 'GET /v1/purchases',
  summary: 'List your purchases, newest first',
  session: true,
  query: z.strictObject(field.page),
  replies: {
    200: { description: 'A page of purchases', schema: page(bodies.purchase) },
  },
  async run({ request, query, deadline }, options) {
    const { groups, sessions } = options
    const { limit, cursor = '' } = query
    const { purchases, nextCursor } = await sessions.checkAndRead(request, deadline, (buyerId) =>
      groups.customers.listPurchases({ context: {}, buyerId, cursor, limit }, { deadline }),
    )
    const ids = purchases.map(({ id }) => id)
    const hidden = await hiddenFrom({ request, deadline }, options, ids)
    const bodies = purchases.map((purchase) => purchaseBody(purchaseOf(purchase), hidden))
    return { body: pageBody(request, bodies, nextCursor) }
  },
})

const preferHeader = z.object({
  Prefer: z
    .string()
    .meta({ description: '`wait=10`: if it has not ended, wait for that, up to 10 s (RFC 7240).' })
    .optional(),
})

function preferredWaitMs(request: Request): number {
  const [, seconds = 0] = /\bwait\s*=\s*"?(\d+)/i.exec(request.get('Prefer') ?? '') ?? []
  return Math.min(Number(seconds) * 1_000, ANSWER_WITHIN_MS)
}

/** For reading the purchase again after the wait. */
const READ_WITHIN_MS = 2_000

export const showPurchase = define({
  route: 'GET /v1/purchases/{id}',
  summary: 'Show one of your purchases',
  session: true,
  params: z.strictObject({ id: field.purchaseId }),
  headers: preferHeader,
  replies: { 200: { description: 'The purchase', schema: bodies.purchase } },
  problems: ['PURCHASE_NOT_FOUND'],
  async run({ request, response, params: { id }, deadline }, options) {
    const read = async (buyerId: number, atUnixMs = deadline.atUnixMs) => {
      const request = { context: {}, purchaseId: id, buyerId }
      const by = { deadline: { ...deadline, atUnixMs } }
      return purchaseIn(await options.groups.customers.getPurchase(request, by))
    }
    const waitMs = preferredWaitMs(request)
    const untilMs = Date.now() + waitMs - delayMsOf(response)
    const purchase = await options.sessions.checkAndRead(request, deadline, read)
    const hidden = await hiddenFrom({ request, deadline }, options, [id])
    if (waitMs === 0 || !isOpen(purchase.state)) return { body: purchaseBody(purchase, hidden) }
    beginWaiting(response)
    await options.awaitOutcome({ id, address: clientAddressOf(request), untilMs })
    const later = await read(purchase.buyerId, Date.now() + READ_WITHIN_MS)
    return { body: purchaseBody(later, hidden) }
  },
})

export const cancelPurchase = define({
  route: 'POST /v1/purchases/{id}/cancellation',
  summary: 'Give up a purchase that waits for its payment',
  description: 'Its units go back on sale, and its cart is unlocked.',
  step: 'cancel',
  params: z.strictObject({ id: field.purchaseId }),
  replies: {
    200: {
      description: 'The purchase: `failed`, or `releasing` until the provider has answered',
      schema: bodies.purchase,
    },
  },
  problems: ['PURCHASE_NOT_FOUND', 'ILLEGAL_TRANSITION'],
  async run(call, options) {
    const { accountId: buyerId, context } = call
    const wanted = { context, purchaseId: call.params.id, buyerId }
    const hidden = await hiddenFrom(call, options, [call.params.id])
    return { body: purchaseBody(await options.cancel(wanted, call.deadline), hidden) }
  },
})
