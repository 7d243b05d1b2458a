/** The methods of a buyer's client that buy the cart and show purchases. */
import type { Card } from '../../common/card.ts'
import { errorTable, isErrorCode } from '../../common/errors.ts'
import type { SellerNote } from '../../common/orders/buyer-details.ts'
import { isOpen } from '../../common/purchase-states.ts'
import type { WriteOptions } from '../../roles/api/account-client.ts'
import { ApiProblem, inDoubt, isPaused } from '../../roles/api/api-problem.ts'
import type { PageBody, PageQuery } from '../../roles/api/bodies.ts'
import { sleep } from '../../roles/api/client-runtime.ts'
import type { ApiClient } from '../../roles/api/http-client.ts'
import { typedCalls } from '../../roles/api/typed-calls.ts'
import { LINE_WAIT_MAX_MS } from '../../purchases/timing.ts'
import type { PurchaseBody } from './bodies.ts'
import type { SeenCart } from './cart.ts'
import type * as buy from '../operations/buy.ts'
import type * as purchases from '../operations/purchases.ts'

/** After the line, servers answer a purchase within 10 s, whether it is settled or not. */
const PURCHASE_TIMEOUT_MS = 15_000
/** How long `buy` waits for a purchase that is not in the queue. Servers settle it within 30 s. */
const FINISHED_WITHIN_MS = 45_000
/** The server answers as soon as the purchase has ended. The pause is for one that doesn't. */
const WAIT = { prefer: 'wait=10' }
const POLL_MS = 300

/** What the buyer tells the sellers. */
export type ForSellers = {
  /** All of them read it. Each of `notes` is for one. */
  readonly note?: string | undefined
  readonly notes?: readonly SellerNote[] | undefined
  /** Where they can reach the buyer. */
  readonly email?: string | undefined
  /** Who collects the pickups. */
  readonly collector?: string | undefined
}

/** `inAdditionTo`: the ids of the cart's `otherPurchases`, if the buyer wants their items again. */
type StartOptions = WriteOptions &
  ForSellers & { readonly inAdditionTo?: readonly string[] | undefined }
type BuyOptions = StartOptions & {
  /** Called if the purchase has to wait in the queue. */
  readonly onQueued?: (purchase: PurchaseBody) => void
  /** Called once when it has the `payment` page on which the buyer must pay. Then `buy` waits for that. */
  readonly onUnpaid?: (purchase: PurchaseBody) => void
}
/** Undefined if the cart has a `paymentProvider`. `at pickup` needs its `canPayAtPickup`. */
export type GivenCard = Card | 'at pickup' | undefined

export function purchaseMethods(api: ApiClient) {
  const { call } = typedCalls<typeof buy | typeof purchases>(api)
  return {
    /**
     * Buys the whole cart and waits for the outcome. PAYMENT_DECLINED, OUT_OF_STOCK, PRICE_CHANGED,
     * CART_EMPTY, CART_CHANGED (it is not the seen one any more), PURCHASE_REFUSED,
     * PURCHASE_ABANDONED. PURCHASE_IN_PROGRESS also during a review, which may take hours. It,
     * or ALREADY_BOUGHT, also means that the cart has `otherPurchases`. With a payment page, it
     * is PURCHASE_IN_PROGRESS without `onUnpaid`; or PURCHASE_EXPIRED, PURCHASE_CANCELLED.
     */
    async buy(seen: SeenCart, card: GivenCard, options?: BuyOptions): Promise<PurchaseBody> {
      const started = await startPurchase(api, seen, card, options)
      if (started.state === 'queued') options?.onQueued?.(started)
      return finishedPurchase(api, started, options?.onUnpaid)
    },
    /** Like `buy`, but returns as soon as the purchase has to wait: for its turn, payment or review. */
    startPurchase: (
      seen: SeenCart,
      card: GivenCard,
      options?: StartOptions,
    ): Promise<PurchaseBody> => startPurchase(api, seen, card, options),
    /** Newest first. */
    listPurchases: (query?: PageQuery): Promise<PageBody<PurchaseBody>> =>
      call('GET /v1/purchases', query),
    /** PURCHASE_NOT_FOUND */
    getPurchase: (purchaseId: string): Promise<PurchaseBody> =>
      call('GET /v1/purchases/{id}', purchaseId),
    /** Gives up a purchase that is `unpaid`. PURCHASE_NOT_FOUND, ILLEGAL_TRANSITION */
    cancelPurchase: (purchaseId: string, options?: WriteOptions): Promise<PurchaseBody> =>
      call('POST /v1/purchases/{id}/cancellation', purchaseId, undefined, {
        attemptTimeoutMs: PURCHASE_TIMEOUT_MS,
        idempotencyKey: options?.idempotencyKey,
      }),
  }
}

async function startPurchase(
  api: ApiClient,
  { version: cartVersion }: SeenCart,
  card: GivenCard,
  options: StartOptions = {},
): Promise<PurchaseBody> {
  const { inAdditionTo = [], note, notes = [], email, collector, idempotencyKey } = options
  return await typedCalls<typeof buy | typeof purchases>(api).call(
    'POST /v1/purchases',
    {
      ...(card === 'at pickup' ? { payAtPickup: true } : { card }),
      cartVersion,
      ...(inAdditionTo.length > 0 && { inAdditionTo }),
      ...(note && { note }),
      ...(notes.length > 0 && { notes }),
      ...(email && { email }),
      ...(collector && { collector }),
    },
    { attemptTimeoutMs: PURCHASE_TIMEOUT_MS, lineMs: LINE_WAIT_MAX_MS, idempotencyKey },
  )
}

/** Polls a purchase until it is settled. If it fails, throws the problem that says why. */
async function finishedPurchase(
  api: ApiClient,
  started: PurchaseBody,
  onUnpaid: BuyOptions['onUnpaid'],
): Promise<PurchaseBody> {
  const { id: purchaseId } = started
  const { call } = typedCalls<typeof buy | typeof purchases>(api)
  const patient = { headers: WAIT, attemptTimeoutMs: PURCHASE_TIMEOUT_MS, isPatient: true }
  let giveUpAtMs = Date.now() + FINISHED_WITHIN_MS
  const stillOpen = { purchaseId, mayTakeEffect: true }
  let purchase = started
  let hasToldPage = false
  while (isOpen(purchase.state)) {
    if (purchase.state === 'review') {
      const detail =
        `We have to check purchase ${purchaseId} first. Its items are set aside for you, ` +
        'and you pay only if it goes through.'
      throw new ApiProblem(409, { code: 'PURCHASE_IN_PROGRESS', detail, ...stillOpen })
    }
    const { payment } = purchase
    if (payment && !hasToldPage) {
      const detail = `Purchase ${purchaseId} waits for its payment, at ${payment.url}`
      if (!onUnpaid)
        throw new ApiProblem(409, { code: 'PURCHASE_IN_PROGRESS', detail, ...stillOpen })
      onUnpaid(purchase)
      hasToldPage = true
    }
    if (purchase.state === 'queued' || payment) giveUpAtMs = Date.now() + FINISHED_WITHIN_MS
    if (Date.now() >= giveUpAtMs) {
      const detail = `Purchase ${purchaseId} is still ${purchase.state}. Look it up again later.`
      throw new ApiProblem(504, { code: 'DEADLINE_EXCEEDED', detail, ...stillOpen })
    }
    if (purchase !== started) await sleep(POLL_MS)
    const asked = call('GET /v1/purchases/{id}', purchaseId, undefined, patient)
    purchase = await asked.catch((error) => {
      if (!isPaused(error)) throw error instanceof ApiProblem ? inDoubt(error) : error
      const detail = `Purchase ${purchaseId} goes on when the outage is over. Look it up again later.`
      throw new ApiProblem(504, { code: 'DEADLINE_EXCEEDED', detail, ...stillOpen })
    })
  }
  const { failure } = purchase
  if (failure === null) return purchase
  const status = isErrorCode(failure.code) ? errorTable[failure.code].http : 409
  const { code, message: detail } = failure
  throw new ApiProblem(status, { code, detail, purchaseId: purchase.id })
}
