/** From a request to a purchase: the limit on failures, opening it once, and running it. */
import { randomUUID } from 'node:crypto'
import type { Request, Response } from 'express'
import type { Card } from '../../common/card.ts'
import type { RequestDeadline } from '../../common/deadline.ts'
import { AppError } from '../../common/errors.ts'
import type { Tier } from '../../common/fair-queue.ts'
import type { Mode } from '../../common/ledger/modes.ts'
import type { BuyerDetails } from '../../common/orders/buyer-details.ts'
import { CHECKOUT_CLOSED, isReal, type PaymentMode } from '../../common/payment-state.ts'
import type { StripeConfig } from '../../integrations/stripe/config.ts'
import type { Idempotency } from '../../platform/http/idempotency.ts'
import { beginWaiting, delayMsOf } from '../../platform/http/limits.ts'
import type { ListenAddress } from '../../platform/http/listen.ts'
import { AddressLimiter, clientAddressOf } from '../../platform/http/rate-limit.ts'
import { deriveKey, signText } from '../../platform/secrets/cluster-key.ts'
import type { ShopConfig } from '../../roles/config.ts'
import { TaskQueue } from '../../roles/server/accounts/task-queue.ts'
import { AttemptCounter } from '../../roles/server/attempt-limits.ts'
import {
  type Customers,
  type WriteContext,
  writeContext,
  writeOnce,
} from '../../roles/server/groups.ts'
import { originLists } from '../../roles/server/site/site.ts'
import type { Checkout, CheckoutAnswer } from './checkout.ts'
import type { Purchase } from '../ports.ts'
import { createRepeatCheck } from './repeats.ts'
import { requireBoughtCart } from './same-cart.ts'
import { purchaseIn } from '../groups/records.ts'
import { CLAIM_SECONDS } from '../timing.ts'

/**
 * Requests whose buyers are looked up for the line. They hold none of the server's places: the
 * repeats from a server that has died come all at once, and would make it shed load. Their
 * deadline runs meanwhile, so a group that hangs keeps nobody here for long.
 */
const ARRIVALS = { atOnce: 64, waiting: 2_000 }

export type Opened = { readonly purchase: Purchase; readonly replayed: boolean }
/** Opens a purchase of this session's cart, once for this key. */
export type Open = (tokenHash: Buffer, idempotency: Idempotency) => Promise<Opened>

export type Order = {
  readonly request: Request
  readonly response: Response
  readonly deadline: RequestDeadline
  /** Undefined: the buyer pays on the provider's page, or at pickup. */
  readonly card: Card | undefined
  readonly paysAtPickup?: boolean
  /** Empty: any cart. Null: the request fills a cart of its own, which nobody else can change. */
  readonly cartVersion: string | null
  /** Purchases of the same saved lines that the buyer knows of. */
  readonly inAdditionTo?: string[]
  /** This and the next are for the sellers. */
  readonly note?: string
  readonly details?: BuyerDetails | undefined
  /** Only asked if no turn is free. */
  readonly identify: () => Promise<{ readonly tier: Tier; readonly idempotency: Idempotency }>
  /** Finds the session, and calls `open` with it. After a wait, it has a later deadline. */
  readonly inSession: (open: Open, deadline: RequestDeadline) => Promise<Opened>
}

/** Throws RATE_LIMITED, OVERLOADED, the error of an outage, and why the purchase was not opened. */
export type Buy = (order: Order) => Promise<CheckoutAnswer>

/** For a payment page: how long a buyer has to pay, and how many units a new buyer may hold. */
type UnpaidLimits = { readonly limitSeconds: number; readonly unitsMax: number }

/** The settings of a buyer server that a purchase needs. */
type BuySettings = ShopAddresses &
  Pick<ShopConfig, 'rateLimits' | 'clusterSecret'> &
  Pick<StripeConfig, 'paymentProvider'> & {
    readonly paymentMode: PaymentMode | undefined
    readonly unpaid: UnpaidLimits
  }

export type BuyOptions = {
  readonly customers: Customers
  readonly checkout: Checkout
  readonly config: BuySettings
  /** Names this server in claims. */
  readonly serverName: string
}

export function createBuy({ customers, checkout, config, serverName }: BuyOptions): Buy {
  const failures = new FailureLimit(config.rateLimits)
  const isOnRecord = createRepeatCheck(customers)
  const arrivals = new TaskQueue(ARRIVALS.atOnce, ARRIVALS.waiting)

  return async (order) => {
    const { request, card, cartVersion, inAdditionTo = [], note = '', details } = order
    const timeoutMs = order.deadline.atUnixMs - Date.now()
    const fromNow = () => ({ ...order.deadline, atUnixMs: Date.now() + timeoutMs })
    const address = clientAddressOf(request)
    const claimedBy = `${serverName}/${randomUUID()}`
    const paidWith = paymentOf(order, config)
    let hasWaited = false
    const open = async (outage?: AppError) => {
      // Its client has left the line. Nothing is recorded, and the cart may be another one by now.
      if (hasWaited && order.response.destroyed) throw new AppError('OVERLOADED')
      const deadline = fromNow()
      return await order.inSession(async (tokenHash, idempotency) => {
        try {
          requireOpenCheckout(config)
          if (outage !== undefined) throw outage
          await failures.requireRoom(request, () => buyerOf(customers, tokenHash, deadline))
        } catch (error) {
          // A repeat gets the first answer even now.
          if (!(await findOpened(customers, idempotency, deadline))) throw error
        }
        const wanted = { cartVersion, inAdditionTo, note, details, paidWith }
        const opening = { ...wanted, tokenHash, address, claimedBy }
        return await openOnce(customers, idempotency, opening, deadline)
      }, deadline)
    }
    const beforeWaiting = async () => {
      beginWaiting(order.response)
      hasWaited = true
      const { tier, idempotency } = await arrivals.run(order.identify, address)
      return { tier, isOpened: () => isOnRecord(purchaseIdFrom(idempotency)) }
    }
    const { deadline } = order
    const delayMs = delayMsOf(order.response)
    const wanted = { open, beforeWaiting, card, claimedBy, address, delayMs, deadline }
    const answer = await checkout.run(wanted)
    if (!answer.isRepeat) failures.note(answer.purchase, address)
    return answer
  }
}

/** Undefined: there is no such session. */
async function buyerOf(
  customers: Customers,
  tokenHash: Buffer,
  deadline: RequestDeadline,
): Promise<number | undefined> {
  try {
    const request = { context: {}, role: 'BUYER', tokenHash } as const
    return (await customers.checkSession(request, { deadline })).account?.id
  } catch (error) {
    if (error instanceof AppError && error.code === 'UNAUTHENTICATED') return undefined
    throw error
  }
}

export function requireOpenCheckout(config: Pick<BuySettings, 'paymentProvider'>): void {
  if (config.paymentProvider !== 'none') return
  throw new AppError('CHECKOUT_CLOSED', { message: CHECKOUT_CLOSED })
}

function paymentOf(
  { request, card, paysAtPickup }: Order,
  config: BuySettings,
): Opening['paidWith'] {
  if (card) return { cardLast4: card.number.slice(-4), cardTag: tagOf(card, config.clusterSecret) }
  if (paysAtPickup) return { mode: isReal(config.paymentMode) ? 'live' : 'test' }
  const shop = shopOriginFor(request, config)
  return { provider: config.paymentProvider, shop, ...config.unpaid }
}

/**
 * Tells cards apart for screening: the last four digits, and 12 bits of a keyed hash. That is too
 * little to find the number from it, even with the key.
 */
export function tagOf({ number }: Pick<Card, 'number'>, secret: string): string {
  return number.slice(-4) + signText(deriveKey(secret, 'fingerprint'), `card ${number}`).slice(0, 2)
}

export type ShopAddresses = Pick<ShopConfig, 'tls' | 'siteUrls'> & {
  readonly buyerServers: readonly ListenAddress[]
}

/**
 * The origin of the shop to which the provider sends the buyer back after paying.
 *
 * The login of a browser belongs to the origin of its page, whichever server it has called. Headers
 * only choose among our own origins. Otherwise anybody could make a payment page in the shop's name
 * that leads on to another site.
 */
export function shopOriginFor(request: Request, config: ShopAddresses): string {
  const { buyer: published } = config.siteUrls
  const ofServers = originLists(config, config.buyerServers).flat()
  const preferred = published.length > 0 ? published : ofServers
  return (
    [...published, ...ofServers].find((origin) => origin === request.get('Origin')) ??
    preferred.find((origin) => new URL(origin).host === request.host?.toLowerCase()) ??
    preferred[0] ??
    ''
  )
}

type Opening = {
  readonly tokenHash: Buffer
  readonly cartVersion: Order['cartVersion']
  readonly inAdditionTo: string[]
  readonly note: string
  readonly details: BuyerDetails | undefined
  readonly paidWith:
    | { readonly cardLast4: string; readonly cardTag: string }
    | { readonly mode: Mode }
    | ({ readonly provider: string; readonly shop: string } & UnpaidLimits)
  readonly address: string
  readonly claimedBy: string
}

/** Opens a purchase of the session's cart, or finds the one that an earlier request has opened. */
async function openOnce(
  customers: Customers,
  idempotency: Idempotency,
  { paidWith, details, ...opening }: Opening,
  deadline: RequestDeadline,
): Promise<Opened> {
  const { tokenHash, cartVersion, claimedBy } = opening
  const purchaseId = purchaseIdFrom(idempotency)
  const terms = {
    ...opening,
    cartVersion: cartVersion ?? '',
    purchaseId,
    claimSeconds: CLAIM_SECONDS,
    ...(details && { details: { ...details, notes: [...details.notes] } }),
  }
  const call = (context: WriteContext) => {
    if ('cardTag' in paidWith) {
      return customers.openPurchase({ ...terms, ...paidWith, context }, { deadline })
    }
    if ('mode' in paidWith) {
      return customers.openPickupPurchase({ ...terms, ...paidWith, context }, { deadline })
    }
    const { shop, ...page } = paidWith
    const returnUrl = `${shop}/purchases/${purchaseId}`
    return customers.openHostedPurchase({ ...terms, ...page, returnUrl, context }, { deadline })
  }
  const write = async (context: WriteContext): Promise<Opened> => {
    const reply = await call(context).catch((error: unknown) =>
      Promise.reject(namedForClients(error)),
    )
    const purchase = purchaseIn(reply)
    // If this request opened the purchase itself and only got the answer by a repeat, then its
    // session was checked already, and nothing may keep the purchase from being driven.
    return { purchase, replayed: reply.replayed && purchase.claimedBy !== claimedBy }
  }
  // Its client cannot log in again or mean another cart. So the first outcome is final.
  if (cartVersion === null) return await write(writeContext(idempotency, 'open'))

  const requireSameCart = async ({ wasOpened }: { wasOpened: boolean }): Promise<void> => {
    const cart = await customers.getCart({ context: {}, tokenHash }, { deadline })
    if (cart.lines.length === 0 || cart.lockedByPurchase !== '') return
    const request = { context: {}, purchaseId, buyerId: 0 }
    const purchase = wasOpened && purchaseIn(await customers.getPurchase(request, { deadline }))
    requireBoughtCart(cart, purchase || undefined, cartVersion)
  }
  const opened = await writeOnce(idempotency, 'open', write).catch(async (error: unknown) => {
    const isKnown = error instanceof AppError && error.details.replayed === true
    if (isKnown && error.code === 'CART_EMPTY') await requireSameCart({ wasOpened: false })
    throw error
  })
  if (opened.replayed) await requireSameCart({ wasOpened: true })
  return opened
}

/** The group has one code for another purchase of these lines, whether it is open or completed. */
function namedForClients(error: unknown): unknown {
  if (!(error instanceof AppError) || error.details.completed !== true) return error
  return new AppError('ALREADY_BOUGHT', { message: error.message, details: error.details })
}

/** Derived from the key, so that every repeat, at any server, is the same purchase and charge. */
export function purchaseIdFrom(idempotency: Idempotency): string {
  return `p${idempotency.requestIdFor('purchase').slice(0, 22)}`
}

/** The purchase that an earlier request with this key has opened. */
export async function findOpened(
  customers: Customers,
  idempotency: Idempotency,
  deadline: RequestDeadline,
): Promise<Purchase | undefined> {
  const request = { context: {}, purchaseId: purchaseIdFrom(idempotency), buyerId: 0 }
  try {
    return purchaseIn(await customers.getPurchase(request, { deadline }))
  } catch (error) {
    if (error instanceof AppError && error.code === 'PURCHASE_NOT_FOUND') return undefined
    throw error
  }
}

/** Strangers share addresses. So each buyer may fail this often, whatever the others have done. */
const OWN_FAILURES_MAX = 5

/**
 * The limit on purchases that fail (L9). Each of them costs a charge and leaves its record behind
 * for good, but nobody pays. Each server counts by itself, in memory.
 */
class FailureLimit {
  readonly #ofAddress: AttemptCounter
  readonly #ofBuyer: AddressLimiter
  /** By buyer. Many who share an address may be too late for the same item, each of them once. */
  readonly #tooLate: AddressLimiter

  constructor({ failedPurchasesPerWindow: limit, windowSeconds }: ShopConfig['rateLimits']) {
    const refusal = 'Too many of your purchases have failed'
    const own = Math.min(limit, OWN_FAILURES_MAX) || OWN_FAILURES_MAX
    this.#ofAddress = new AttemptCounter(limit, windowSeconds, refusal)
    this.#ofBuyer = new AddressLimiter(own / windowSeconds, own)
    this.#tooLate = new AddressLimiter(1 / windowSeconds, 1)
  }

  /**
   * RATE_LIMITED if both the address and the buyer have failed too often. `findBuyer` is only
   * called for an address at its limit, and resolves with undefined if there is no session.
   */
  async requireRoom(request: Request, findBuyer: () => Promise<number | undefined>): Promise<void> {
    try {
      this.#ofAddress.requireRoom(request)
    } catch (refusal) {
      const buyerId = await findBuyer()
      if (buyerId === undefined || !takes(this.#ofBuyer, buyerId)) throw refusal
      this.#ofBuyer.adjust(`${buyerId}`, 1)
    }
  }

  /** Counts the purchase if it has failed. */
  note({ state, failure, buyerId }: Purchase, address: string): void {
    if (state !== 'failed' && state !== 'releasing') return
    if (failure?.code === 'OUT_OF_STOCK' && takes(this.#tooLate, buyerId)) return
    this.#ofAddress.add(address)
    // If many were under way at once, the buyer goes beyond the limit, and waits longer.
    if (!takes(this.#ofBuyer, buyerId)) this.#ofBuyer.adjust(`${buyerId}`, -1)
  }
}

const takes = (limiter: AddressLimiter, buyerId: number): boolean =>
  limiter.take(`${buyerId}`, performance.now()).waitMs === 0
