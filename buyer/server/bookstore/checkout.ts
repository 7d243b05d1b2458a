/**
 * POST /checkout, for programs that were written for the bookstore. It does in one call what a
 * buyer does: it finds the items, gets a guest's account and a session, fills the cart and buys.
 * Each of these steps has its id from the idempotency key, so a repeat buys once.
 */
import { AppError, type ErrorCode } from '../../../common/errors.ts'
import { isOpen } from '../../../common/purchase-states.ts'
import { foldCase } from '../../../common/unicode.ts'
import type { Api } from '../../../platform/http/api.ts'
import { idempotencyOf } from '../../../platform/http/idempotency.ts'
import { beginWaiting } from '../../../platform/http/limits.ts'
import { clientAddressOf } from '../../../platform/http/rate-limit.ts'
import type { Purchase, Suggestion } from '../../../purchases/ports.ts'
import {
  findOpened,
  type Open,
  type Opened,
  purchaseIdFrom,
  requireOpenCheckout,
  tagOf,
} from '../../../purchases/request/buy.ts'
import { ANSWER_WITHIN_MS } from '../../../purchases/timing.ts'
import { problemsOfProvider } from '../../operations/buy.ts'
import type { BuyerOptions } from '../options.ts'
import { postageOf } from '../purchases.ts'
import { answer, type BookAnswer, order } from './bodies.ts'
import { fillCart, Rejection } from './cart.ts'
import { type Call, noteOf, tierOfGuest } from './guest.ts'

const refusalsOfCart: readonly ErrorCode[] = ['OUT_OF_STOCK', 'QUANTITY_LIMIT']
const sessionEnded: readonly ErrorCode[] = ['UNAUTHENTICATED', 'SESSION_EXPIRED']
const hasCode = (error: unknown, codes: readonly ErrorCode[]): error is AppError =>
  error instanceof AppError && codes.includes(error.code)

/** No token has this hash. */
const noSession: Buffer = Buffer.alloc(32)

export function addBookstoreCheckout(api: Api, options: BuyerOptions): void {
  api.operation(
    {
      method: 'post',
      path: '/checkout',
      id: 'bookstoreCheckout',
      tag: 'Purchases',
      summary: 'Find items by their names and buy them as a guest, in one call',
      description:
        'The JSON may be sent as text/plain, and unknown fields are ignored. The total includes ' +
        "the sellers' postage. If the operator has suspended the guest, the order is rejected.",
      idempotent: true,
      lenient: true,
      body: order,
      replies: {
        200: { description: 'Approved or rejected', schema: answer },
        202: {
          description: 'Pending. Repeat it with the same key for the outcome',
          schema: answer,
        },
      },
      problems: ['IDEMPOTENCY_MISMATCH', ...problemsOfProvider(options.config.paymentProvider)],
    },
    async ({ request, response, body, deadline }) => {
      const { paymentProvider } = options.config
      if (paymentProvider === 'stripe' || paymentProvider === 'pickup') {
        const fields = [{ path: 'creditCard', message: 'cannot be used here' }]
        const where = paymentProvider === 'stripe' ? "on Stripe's page" : 'at pickup'
        const message = `This marketplace takes no card numbers: buyers pay ${where}. Use POST /v1/purchases`
        throw new AppError('INVALID_ARGUMENT', { message, fields })
      }
      const secret = options.config.clusterSecret
      // Anybody can name any contact. With the card, nobody can take the key of another guest.
      const guest = `${tagOf(body.creditCard, secret)} ${foldCase(body.user.contact)}`
      const scope = { role: 'GUEST', accountScope: guest, secret }
      const idempotency = idempotencyOf(request, scope)
      const reply = await checkOut({ ...options, request, response, body, idempotency, deadline })
      return { status: reply.status === 'Order Pending' ? 202 : 200, body: reply }
    },
  )
}

async function checkOut(call: Call): Promise<BookAnswer> {
  const { request, response, body, idempotency } = call
  const orderId = purchaseIdFrom(idempotency)
  const rejected = (reason: string): BookAnswer => {
    return { orderId, status: 'Order Rejected', reason, suggestedBooks: [] }
  }
  const untilMs = Date.now() + ANSWER_WITHIN_MS
  const { number, expirationDate: expiration, cvv: securityCode } = body.creditCard
  const card = { name: body.user.name, number, expiration, securityCode }
  try {
    const identify = async () => ({ tier: tierOfGuest(call), idempotency })
    const { deadline } = call
    const bought = await call.buy({
      request,
      response,
      deadline,
      card,
      cartVersion: null,
      note: noteOf(body),
      identify,
      inSession: (open, by) => openOrder(open, { ...call, deadline: by }),
    })
    const purchase = await outcomeOf(bought.purchase, untilMs, call)
    if (bought.isRepeat) response.setHeader('Idempotent-Replayed', 'true')
    return purchase.failure ? rejected(purchase.failure.message) : await answerAbout(purchase, call)
  } catch (error) {
    if (error instanceof Rejection) return rejected(error.message)
    // A guest has no account page, to which the usual message points.
    if (hasCode(error, ['ACCOUNT_RESTRICTED'])) return rejected('We cannot take orders from you.')
    throw error
  }
}

async function answerAbout(purchase: Purchase, call: Call): Promise<BookAnswer> {
  const { id, state, total, boughtTogether } = purchase
  return {
    orderId: id,
    status: state === 'completed' ? 'Order Approved' : 'Order Pending',
    total,
    postage: postageOf(purchase),
    suggestedBooks: await suggestedBooks(boughtTogether, call),
  }
}

/**
 * A rejection is final, too. It tries to open the purchase without a session, and the group stores
 * that refusal under the key. If another copy of the request was first, it gets that purchase.
 */
async function openOrder(open: Open, call: Call): Promise<Opened> {
  const find = () => findOpened(call.groups.customers, call.idempotency, call.deadline)
  let session = noSession
  let reason = 'This order was rejected or given up before. To try again, use a new key.'
  try {
    if (!(await find())) {
      // Otherwise each attempt would leave a guest's account behind.
      requireOpenCheckout(call.config)
      session = await fillCart(call)
    }
  } catch (error) {
    if (error instanceof Rejection || hasCode(error, refusalsOfCart)) reason = error.message
    else if (!hasCode(error, sessionEnded)) throw error
  }
  try {
    return await open(session, call.idempotency)
  } catch (error) {
    if (!hasCode(error, sessionEnded)) throw error
    // The group keeps outcomes for a day, but a review may take longer.
    const purchase = await find()
    if (purchase === undefined) throw new Rejection(reason)
    return { purchase, replayed: true }
  }
}

async function outcomeOf(purchase: Purchase, untilMs: number, call: Call): Promise<Purchase> {
  if (!isOpen(purchase.state)) return purchase
  beginWaiting(call.response)
  await call.awaitOutcome({ id: purchase.id, address: clientAddressOf(call.request), untilMs })
  const deadline = { ...call.deadline, atUnixMs: Date.now() + 1_000 }
  const found = findOpened(call.groups.customers, call.idempotency, deadline)
  // An error would hide that there is a purchase.
  return (await found.catch(() => undefined)) ?? purchase
}

// The books that an answer suggests. Pages print "title by author", so the seller stands in.

const SUGGESTIONS_TIMEOUT_MS = 1_000

/** Many of these pages put a text into their HTML as it is, and any seller can choose one. */
const isHarmless = (text: string): boolean => !text.includes('<')

/** It never fails, because an error would hide that there is a purchase. */
async function suggestedBooks(
  suggestions: readonly Suggestion[],
  call: Call,
): Promise<BookAnswer['suggestedBooks']> {
  const wanted = suggestions.filter(({ name }) => isHarmless(name))
  if (wanted.length === 0) return []
  const deadline = { ...call.deadline, atUnixMs: Date.now() + SUGGESTIONS_TIMEOUT_MS }
  // An item's seller never changes, so any replica knows it.
  const request = {
    context: { local: true },
    ids: wanted.map(({ itemId }) => itemId),
    mayLack: true,
  }
  const found = await call.groups.products.getItems(request, { deadline }).catch(() => undefined)
  const books = wanted.map(async ({ itemId: bookId, name: title }) => {
    const item = found?.items.find(({ id }) => id === bookId)
    if (item === undefined) return []
    const seller = await call.sellerName(item, deadline)
    return [{ bookId, title, author: isHarmless(seller) ? seller : `Seller ${item.sellerId}` }]
  })
  return (await Promise.all(books)).flat()
}
