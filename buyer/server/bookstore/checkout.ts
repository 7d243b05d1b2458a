/**
 * POST /checkout, for programs that were written for the bookstore. It does in one call what a
 * buyer does: it finds the items, gets a guest's account and a session, fills the cart and buys.
 * Each of these steps has its id from the idempotency key, so a repeat buys once.
 */
import { randomBytes } from 'node:crypto'
import type { Request, Response } from 'express'
import { assert } from '../../../common/assert.ts'
import type { RequestDeadline } from '../../../common/deadline.ts'
import { AppError, type ErrorCode } from '../../../common/errors.ts'
import { isOpen } from '../../../common/purchase-states.ts'
import { foldCase } from '../../../common/unicode.ts'
import type { Api } from '../../../platform/http/api.ts'
import { type Idempotency, idempotencyOf } from '../../../platform/http/idempotency.ts'
import { beginWaiting } from '../../../platform/http/limits.ts'
import { clientAddressOf } from '../../../platform/http/rate-limit.ts'
import { deriveKey, signText } from '../../../platform/secrets/cluster-key.ts'
import { writeContext, writeOnce } from '../../../roles/server/groups.ts'
import { tokenHash } from '../../../roles/server/sessions.ts'
import { moneyOf } from '../../../roles/server/wire.ts'
import { findOpened, type Open, type Opened, purchaseIdFrom, tagOf } from '../../purchase/buy.ts'
import type { Purchase } from '../../purchase/ports.ts'
import { ANSWER_WITHIN_MS } from '../../purchase/timing.ts'
import { termsOf } from '../cart/view.ts'
import type { BuyerOptions } from '../options.ts'
import { answer, type BookAnswer, type BookOrder, order } from './bodies.ts'

type Call = BuyerOptions & {
  readonly request: Request
  readonly response: Response
  readonly body: BookOrder
  readonly idempotency: Idempotency
  readonly deadline: RequestDeadline
}

/** Nothing is bought. The message is for the buyer. */
class Rejection extends Error {}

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
      idempotent: true,
      body: order,
      replies: {
        200: { description: 'Approved or rejected', schema: answer },
        202: {
          description: 'Pending. Repeat it with the same key for the outcome',
          schema: answer,
        },
      },
      problems: ['IDEMPOTENCY_MISMATCH'],
    },
    async ({ request, response, body, deadline }) => {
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
    const identify = async () => ({ tier: 'guest', idempotency }) as const
    const { deadline } = call
    const bought = await call.buy({
      request,
      response,
      deadline,
      card,
      cartVersion: null,
      identify,
      inSession: (open, by) => openOrder(open, { ...call, deadline: by }),
    })
    const { state, failure, boughtTogether } = await outcomeOf(bought.purchase, untilMs, call)
    if (bought.isRepeat) response.setHeader('Idempotent-Replayed', 'true')
    if (failure !== undefined) return rejected(failure.message)
    return {
      orderId,
      status: state === 'completed' ? 'Order Approved' : 'Order Pending',
      suggestedBooks: boughtTogether.map(({ itemId, name }) => {
        return { bookId: itemId, title: name, author: '' }
      }),
    }
  } catch (error) {
    if (error instanceof Rejection) return rejected(error.message)
    throw error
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
    if (!(await find())) session = await fillCart(call)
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

/** Resolves with the session whose cart it is. Nobody gets its token, and it ends by itself. */
async function fillCart(call: Call): Promise<Buffer> {
  const { groups, body, idempotency, deadline, config } = call
  if (!body.termsAndConditionsAccepted) throw new Rejection('The terms were not accepted.')
  const lines = await Promise.all(body.items.map((wanted) => findLine(wanted, call)))
  const session = {
    role: 'BUYER',
    tokenHash: tokenHash(idempotency.requestIdFor('token')),
  } as const
  await groups.customers.createSession(
    {
      ...session,
      context: writeContext(idempotency, 'session'),
      accountId: await guestAccount(call),
      idleTimeoutSeconds: config.sessionIdleSeconds,
      sessionsMax: config.sessionsMax,
    },
    { deadline },
  )
  for (const [place, line] of lines.entries()) {
    const context = writeContext(idempotency, `line ${place}`)
    await groups.customers.addToCart({ ...session, ...line, context }, { deadline })
  }
  return session.tokenHash
}

/** The cheapest item of exactly this name that has enough units. Case does not matter. */
async function findLine({ name, quantity }: BookOrder['items'][number], call: Call) {
  const context = { address: clientAddressOf(call.request) }
  const asked = { context, keywords: [name], limit: 100 }
  const { items } = await call.groups.products.search(asked, { deadline: call.deadline })
  const [item] = items
    .filter((one) => foldCase(one.name) === foldCase(name) && one.quantity >= quantity)
    .sort((a, b) => moneyOf(a.price).amount - moneyOf(b.price).amount)
  if (item === undefined) {
    const message =
      quantity > 1 ? `Nobody has ${quantity} of "${name}" for sale.` : `"${name}" is not for sale.`
    throw new Rejection(message)
  }
  return { ...termsOf(item), quantity, available: item.quantity }
}

/**
 * There is one for each contact and address. Anybody can name any contact, and must not be able to
 * give its owner a bad record in screening. Nobody knows the password.
 */
async function guestAccount(call: Call): Promise<number> {
  const { groups, request, body, idempotency, deadline, config, passwords } = call
  const address = clientAddressOf(request)
  const guest = JSON.stringify(['guest', foldCase(body.user.contact), address])
  const signed = signText(deriveKey(config.clusterSecret, 'fingerprint'), guest)
  const username = `guest-${Buffer.from(signed, 'base64url').toString('hex', 0, 12)}`
  const named = { role: 'BUYER', usernameKey: username } as const
  const find = async () =>
    (await groups.customers.getCredentials({ ...named, context: {} }, { deadline })).account
  const create = async () => {
    const { accountsPerWindow: limit, windowSeconds } = config.rateLimits
    const passwordHash = await passwords.hash(randomBytes(32).toString('base64url'), address)
    const wanted = { ...named, username, name: 'Guest', tier: 'guest', passwordHash, address }
    const created = await writeOnce(idempotency, 'account', (context) =>
      groups.customers.createAccount({ ...wanted, context, limit, windowSeconds }, { deadline }),
    )
    return created.account
  }
  const findIfTaken = (error: unknown) => {
    if (error instanceof AppError && error.code === 'USERNAME_TAKEN') return find()
    throw error
  }
  const account = (await find()) ?? (await create().catch(findIfTaken))
  assert(account !== null, 'a username that is taken has an account')
  return account.id
}
