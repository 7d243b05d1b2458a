/** Handles the operations for buying the cart and for looking at purchases. */
import type { Request, Response } from 'express'
import { assert } from '../../common/assert.ts'
import { AppError } from '../../common/errors.ts'
import { isAtPickup } from '../../common/ledger/modes.ts'
import { isOpen } from '../../common/purchase-states.ts'
import type { Api } from '../../platform/http/api.ts'
import type { Idempotency } from '../../platform/http/idempotency.ts'
import { beginWaiting, delayMsOf } from '../../platform/http/limits.ts'
import type { ReplyOf } from '../../platform/http/operation.ts'
import { clientAddressOf } from '../../platform/http/rate-limit.ts'
import { type Hidden, nothingHidden } from '../../roles/server/accounts/hidden.ts'
import { hiddenFrom } from '../../roles/server/orders.ts'
import { pageBody, refundLists, timeOf } from '../../roles/server/wire.ts'
import { afterWrite, beginWrite, keyOf } from '../../roles/server/writes.ts'
import type * as bodies from '../api/bodies.ts'
import * as operations from '../operations/purchases.ts'
import type { Order } from '../../purchases/request/buy.ts'
import type { CheckoutAnswer } from '../../purchases/request/checkout.ts'
import type { Purchase } from '../../purchases/ports.ts'
import { purchaseIn, purchaseOf, tierOf } from '../../purchases/groups/records.ts'
import { ANSWER_WITHIN_MS } from '../../purchases/timing.ts'
import type { BuyerOptions } from './options.ts'

const ACTIVITY_WITHIN_MS = 5_000

export function addPurchaseOperations(api: Api, options: BuyerOptions): void {
  addBuy(api, options)
  addHistory(api, options)
  addShowPurchase(api, options)
  addCancel(api, options)
}

function addBuy(api: Api, options: BuyerOptions): void {
  const { sessions, buy } = options
  const operation = operations.buyCart(options.config.paymentProvider)
  api.operation(operation, async ({ request, response, body, deadline }) => {
    const { card, cartVersion = '', inAdditionTo = [], note = '' } = body
    const { email = '', collector = '', notes = [] } = body
    const details = email || collector || notes.length > 0 ? { email, collector, notes } : undefined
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
    const paysAtPickup = body.payAtPickup === true || options.config.pickupRules.isOnlyWay
    const order = {
      request,
      response,
      deadline,
      card,
      paysAtPickup,
      cartVersion,
      identify,
      inSession,
    }
    try {
      const answer = await buy({ ...order, inAdditionTo, note, details })
      const hidden = answer.isRepeat
        ? await afterWrite(() => hiddenFrom({ request, deadline }, options, [answer.purchase.id]))
        : nothingHidden
      return replyTo(answer, hidden, response)
    } finally {
      // A request that leaves the line without a command still counts as activity in its session.
      const shortDeadline = { ...deadline, atUnixMs: Date.now() + ACTIVITY_WITHIN_MS }
      if (hasOnlyGlanced) sessions.check(request, shortDeadline).catch(() => undefined)
    }
  })
}

/** Built from the record alone, so that every repeat gets the same answer. */
function replyTo(
  { purchase, isRepeat }: CheckoutAnswer,
  hidden: Hidden,
  response: Response,
): ReplyOf<typeof operations.buyCart> {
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
  return { status: isOpen(state) ? 202 : 201, body: purchaseBody(purchase, hidden), headers }
}

function addHistory(api: Api, options: BuyerOptions): void {
  const { groups, sessions } = options
  const { customers } = groups
  api.operation(operations.listPurchases, async ({ request, query, deadline }) => {
    const { limit, cursor = '' } = query
    const { purchases, nextCursor } = await sessions.checkAndRead(request, deadline, (buyerId) =>
      customers.listPurchases({ context: {}, buyerId, cursor, limit }, { deadline }),
    )
    const ids = purchases.map(({ id }) => id)
    const hidden = await hiddenFrom({ request, deadline }, options, ids)
    const bodies = purchases.map((purchase) => purchaseBody(purchaseOf(purchase), hidden))
    return { body: pageBody(request, bodies, nextCursor) }
  })
}

function preferredWaitMs(request: Request): number {
  const [, seconds = 0] = /\bwait\s*=\s*"?(\d+)/i.exec(request.get('Prefer') ?? '') ?? []
  return Math.min(Number(seconds) * 1_000, ANSWER_WITHIN_MS)
}

/** For reading the purchase again after the wait. */
const READ_WITHIN_MS = 2_000

function addShowPurchase(api: Api, options: BuyerOptions): void {
  const { groups, sessions, awaitOutcome } = options
  api.operation(
    operations.showPurchase,
    async ({ request, response, params: { id }, deadline }) => {
      const read = async (buyerId: number, atUnixMs = deadline.atUnixMs) => {
        const request = { context: {}, purchaseId: id, buyerId }
        const by = { deadline: { ...deadline, atUnixMs } }
        return purchaseIn(await groups.customers.getPurchase(request, by))
      }
      const waitMs = preferredWaitMs(request)
      const untilMs = Date.now() + waitMs - delayMsOf(response)
      const purchase = await sessions.checkAndRead(request, deadline, read)
      const hidden = await hiddenFrom({ request, deadline }, options, [id])
      if (waitMs === 0 || !isOpen(purchase.state)) return { body: purchaseBody(purchase, hidden) }
      beginWaiting(response)
      await awaitOutcome({ id, address: clientAddressOf(request), untilMs })
      const later = await read(purchase.buyerId, Date.now() + READ_WITHIN_MS)
      return { body: purchaseBody(later, hidden) }
    },
  )
}

function addCancel(api: Api, options: BuyerOptions): void {
  api.operation(operations.cancelPurchase, async (call) => {
    const { accountId: buyerId, context } = await beginWrite(call, options, 'cancel')
    const wanted = { context, purchaseId: call.params.id, buyerId }
    const hidden = await hiddenFrom(call, options, [call.params.id])
    return { body: purchaseBody(await options.cancel(wanted, call.deadline), hidden) }
  })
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
export function purchaseBody(purchase: Purchase, hidden: Hidden): bodies.PurchaseBody {
  const body = wholeBody(purchase)
  if (!hidden.purchaseIds.has(purchase.id)) return body
  // The provider's page shows what was typed there.
  const { payment: _, ...rest } = body
  return { ...rest, card: { last4: '' } }
}

function wholeBody(purchase: Purchase): bodies.PurchaseBody {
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
    ...(isAtPickup(purchase.checkout) && { paysAtPickup: true }),
    card: { last4: cardLast4 },
    authorizationId: authorizationId ?? null,
    failure: failure ?? null,
    transitions: transitions.map(({ state, atMs }) => ({ state, at: timeOf(atMs) })),
    ...refundLists(purchase.refunds),
    boughtTogether: [...purchase.boughtTogether],
  }
}
