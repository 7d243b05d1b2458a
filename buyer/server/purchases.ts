/** REST operations for buying the cart and for looking at purchases. */
import type { Request, Response } from 'express'
import { z } from 'zod'
import { assert } from '../../common/assert.ts'
import { AppError } from '../../common/errors.ts'
import { isOpen } from '../../common/purchase-states.ts'
import type { Api } from '../../platform/http/api.ts'
import type { Idempotency } from '../../platform/http/idempotency.ts'
import { beginWaiting, delayMsOf } from '../../platform/http/limits.ts'
import { clientAddressOf } from '../../platform/http/rate-limit.ts'
import type { RouteReply } from '../../platform/http/route.ts'
import { page } from '../../roles/api/bodies.ts'
import * as field from '../../roles/api/fields.ts'
import { pageBody, refundBody, timeOf } from '../../roles/server/wire.ts'
import { beginWrite, keyOf } from '../../roles/server/writes.ts'
import * as bodies from '../api/bodies.ts'
import { paymentCard } from '../api/payment-card.ts'
import type { Order } from '../purchase/buy.ts'
import type { CheckoutAnswer } from '../purchase/checkout.ts'
import type { Purchase } from '../purchase/ports.ts'
import { purchaseIn, purchaseOf, tierOf } from '../purchase/services.ts'
import { ANSWER_WITHIN_MS } from '../purchase/timing.ts'
import type { BuyerOptions } from './options.ts'

const ACTIVITY_WITHIN_MS = 5_000

export function addPurchaseOperations(api: Api, options: BuyerOptions): void {
  addBuy(api, options)
  addHistory(api, options)
  addShowPurchase(api, options)
  addCancel(api, options)
}

const cardRefused =
  "must be left out: this marketplace takes no card numbers. The buyer pays on Stripe's page"

/** With a payment page. A client that was written for cards must be told, not ignored. */
const noCard = z.never({ error: cardRefused }).optional().meta({
  description: 'Never send one. The answer has the address at which to pay.',
})

const ofPage = ['QUANTITY_LIMIT', 'PURCHASE_CANCELLED', 'PURCHASE_EXPIRED'] as const

function addBuy(api: Api, options: BuyerOptions): void {
  const { sessions, buy } = options
  const cartVersion = bodies.cartVersion.optional().meta({
    description:
      'Of the cart that the buyer has seen. If the cart is another one now, nothing is bought ' +
      '(CART_CHANGED). Without it, you buy whatever is in the cart.',
  })
  const inAdditionTo = z
    .array(field.purchaseId, { error: 'must be a list of purchase ids' })
    .optional()
    .meta({
      description:
        "The ids of the cart's `otherPurchases`, if the buyer wants their items a second time. If " +
        'one is missing, nothing is bought (PURCHASE_IN_PROGRESS or ALREADY_BOUGHT).',
      examples: [[]],
    })
  const isHosted = options.config.paymentProvider !== 'mock'
  const card = isHosted ? noCard : paymentCard
  const purchaseRequest = z.strictObject({ card, cartVersion, inAdditionTo })
  const schema = bodies.purchase
  const headers = { Location: 'The path of the purchase' }
  api.operation(
    {
      method: 'post',
      path: '/v1/purchases',
      id: 'buyCart',
      tag: 'Purchases',
      summary: 'Buy everything in the cart, or nothing',
      session: true,
      idempotent: true,
      body: purchaseRequest,
      replies: {
        201: { description: 'The completed purchase', schema, headers },
        202: {
          description:
            (isHosted
              ? 'Send the buyer to `payment.url`, as soon as it has one. Until then it '
              : 'It ') +
            'waits in the queue or for a review, or has not ended within 10 s. Get the path ' +
            'in Location for the outcome',
          schema,
          headers,
        },
      },
      problems: [
        'ACCOUNT_RESTRICTED',
        'CART_EMPTY',
        'CART_CHANGED',
        'ALREADY_BOUGHT',
        'IDEMPOTENCY_MISMATCH',
        'CURRENCY_MISMATCH',
        'PURCHASE_IN_PROGRESS',
        'OUT_OF_STOCK',
        'PRICE_CHANGED',
        'PARTNER_UNAVAILABLE',
        'UNDELIVERABLE',
        'PAYMENT_DECLINED',
        'PURCHASE_REFUSED',
        'PURCHASE_ABANDONED',
        ...(isHosted ? ofPage : []),
      ],
    },
    async ({ request, response, body, deadline }) => {
      const { card, cartVersion = '', inAdditionTo = [] } = body
      let idempotency: Idempotency | undefined
      const onlyKey = (accountId: number): Idempotency => {
        idempotency ??= keyOf(request, accountId, options)
        return idempotency
      }
      let hasOnlyGlanced = false
      const inSession: Order['inSession'] = (open, by) => {
        hasOnlyGlanced = false
        return sessions.command(request, by, ({ accountId, tokenHash }) =>
          open(tokenHash, onlyKey(accountId)),
        )
      }
      const identify = async () => {
        const { account } = await sessions.glance(request, deadline)
        hasOnlyGlanced = true
        return { tier: tierOf(account), idempotency: onlyKey(account.id) }
      }
      const order = { request, response, deadline, card, cartVersion, identify, inSession }
      try {
        return replyTo(await buy({ ...order, inAdditionTo }), response)
      } finally {
        // A request that leaves the line without a command still counts as activity in its session.
        const shortDeadline = { ...deadline, atUnixMs: Date.now() + ACTIVITY_WITHIN_MS }
        if (hasOnlyGlanced) sessions.check(request, shortDeadline).catch(() => undefined)
      }
    },
  )
}

/** Built from the record alone, so that every repeat gets the same answer. */
function replyTo({ purchase, isRepeat }: CheckoutAnswer, response: Response): RouteReply {
  const { id, state, failure } = purchase
  if (isRepeat) response.setHeader('Idempotent-Replayed', 'true')
  if (state === 'failed') {
    assert(failure !== undefined, 'a failed purchase has a reason')
    const { code, message } = failure
    throw new AppError(code, {
      ...(message === '' ? {} : { message }),
      details: { purchaseId: id },
    })
  }
  const headers = { Location: `/v1/purchases/${id}` }
  return { status: isOpen(state) ? 202 : 201, body: purchaseBody(purchase), headers }
}

function addHistory(api: Api, { groups, sessions }: BuyerOptions): void {
  const { customers } = groups
  api.operation(
    {
      method: 'get',
      path: '/v1/purchases',
      id: 'listPurchases',
      tag: 'Purchases',
      summary: 'List your purchases, newest first',
      session: true,
      query: z.strictObject(field.page),
      replies: {
        200: { description: 'A page of purchases', schema: page(bodies.purchase) },
      },
    },
    async ({ request, query, deadline }) => {
      const { limit, cursor = '' } = query
      const { purchases, nextCursor } = await sessions.checkAndRead(request, deadline, (buyerId) =>
        customers.listPurchases({ context: {}, buyerId, cursor, limit }, { deadline }),
      )
      const bodies = purchases.map((purchase) => purchaseBody(purchaseOf(purchase)))
      return { body: pageBody(request, bodies, nextCursor) }
    },
  )
}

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

function addShowPurchase(api: Api, { groups, sessions, awaitOutcome }: BuyerOptions): void {
  api.operation(
    {
      method: 'get',
      path: '/v1/purchases/{id}',
      id: 'showPurchase',
      tag: 'Purchases',
      summary: 'Show one of your purchases',
      session: true,
      params: z.strictObject({ id: field.purchaseId }),
      headers: preferHeader,
      replies: { 200: { description: 'The purchase', schema: bodies.purchase } },
      problems: ['PURCHASE_NOT_FOUND'],
    },
    async ({ request, response, params: { id }, deadline }) => {
      const read = async (buyerId: number, atUnixMs = deadline.atUnixMs) => {
        const request = { context: {}, purchaseId: id, buyerId }
        const options = { deadline: { ...deadline, atUnixMs } }
        return purchaseIn(await groups.customers.getPurchase(request, options))
      }
      const waitMs = preferredWaitMs(request)
      const untilMs = Date.now() + waitMs - delayMsOf(response)
      const purchase = await sessions.checkAndRead(request, deadline, read)
      if (waitMs === 0 || !isOpen(purchase.state)) return { body: purchaseBody(purchase) }
      beginWaiting(response)
      await awaitOutcome({ id, address: clientAddressOf(request), untilMs })
      return { body: purchaseBody(await read(purchase.buyerId, Date.now() + READ_WITHIN_MS)) }
    },
  )
}

function addCancel(api: Api, options: BuyerOptions): void {
  api.operation(
    {
      method: 'post',
      path: '/v1/purchases/{id}/cancellation',
      id: 'cancelPurchase',
      tag: 'Purchases',
      summary: 'Give up a purchase that waits for its payment',
      description: 'Its units go back on sale, and its cart is unlocked.',
      session: true,
      idempotent: true,
      params: z.strictObject({ id: field.purchaseId }),
      replies: {
        200: {
          description: 'The purchase: `failed`, or `releasing` until the provider has answered',
          schema: bodies.purchase,
        },
      },
      problems: ['PURCHASE_NOT_FOUND', 'ILLEGAL_TRANSITION', 'IDEMPOTENCY_MISMATCH'],
    },
    async (call) => {
      const { accountId: buyerId, context } = await beginWrite(call, options, 'cancel')
      const wanted = { context, purchaseId: call.params.id, buyerId }
      return { body: purchaseBody(await options.cancel(wanted, call.deadline)) }
    },
  )
}

/** All of it: the ceiling at first, and from `reserved` on what is paid. */
export function postageOf({ lines, total }: Purchase): Purchase['total'] {
  const goods = lines.reduce(
    (sum, { quantity, ceiling, reserved }) => sum + quantity * (reserved?.price ?? ceiling).amount,
    0,
  )
  return { ...total, amount: total.amount - goods }
}

/** It leaves out the screening, which is for the operator. */
export function purchaseBody(purchase: Purchase): bodies.PurchaseBody {
  const { id, state, lines, total, cardLast4, authorizationId, failure, transitions } = purchase
  const url = purchase.checkout?.url
  return {
    id,
    state,
    place: purchase.place ?? null,
    lines: lines.map(({ itemId, quantity, ceiling, reserved, refunded }) => ({
      itemId,
      sellerId: reserved?.sellerId ?? null,
      name: reserved?.name ?? null,
      ...(reserved?.soldBy && { soldBy: reserved.soldBy }),
      quantity,
      price: reserved?.price ?? ceiling,
      refunded,
    })),
    postage: postageOf(purchase),
    total,
    ...(url && { payment: { url, expiresAt: timeOf(purchase.claimExpiresAtMs) } }),
    card: { last4: cardLast4 },
    authorizationId: authorizationId ?? null,
    failure: failure ?? null,
    transitions: transitions.map(({ state, atMs }) => ({ state, at: timeOf(atMs) })),
    refunds: purchase.refunds.map(refundBody),
    boughtTogether: [...purchase.boughtTogether],
  }
}
