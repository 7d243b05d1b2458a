/**
 * What a purchase needs from outside: the other services, a clock and randomness. The code that
 * drives purchases knows these types and nothing of gRPC, SOAP or HTTP.
 *
 * All calls throw AppError. After an indefinite error the same call may be repeated, because every
 * step is idempotent: the steps of the record by claim and state, all others by purchase id.
 */
import type { Deadline } from '../../common/deadline.ts'
import type { ErrorCode } from '../../common/errors.ts'
import type { Lengths } from '../../common/fair-queue.ts'
import type { Money } from '../../common/money.ts'
import type { PurchaseState, RefundState } from '../../common/purchase-states.ts'
import type { Random } from '../../common/random.ts'
import type { StoreOrderBody } from '../../common/stores.ts'
import type { BuyerFacts__Output } from '../../db-customers/api.ts'
import type { PaymentClient } from '../../payment-soap/client.ts'

export type PurchaseLine = {
  readonly itemId: string
  readonly quantity: number
  /** The price that the buyer saw in the cart, and the most that is paid. */
  readonly ceiling: Money
  /** How often the item had been renamed then. Undefined: never. */
  readonly renames?: number
  /** Known once the units are reserved. */
  readonly reserved?: ReservedTerms
  /** Units in refunds that have not failed. */
  readonly refunded: number
}

export type ReservedTerms = {
  readonly sellerId: number
  readonly name: string
  /** The partner whose item it is. Empty: it is ours. */
  readonly soldBy: string
  /** Per unit, what is paid. */
  readonly price: Money
}

export type PurchaseFailure = { readonly code: ErrorCode; readonly message: string }

/** The rule that has fired for a purchase, and what has become of a review. */
export type Screening = {
  readonly verdict: 'allow' | 'decline' | 'review'
  readonly rule: string
  /** It has fired because its facts could not be had. */
  readonly lackedFacts: boolean
  /** For a review: what the time limit decides. */
  readonly approvesAtLimit: boolean
  /** `operator` or `time limit`. Empty until a review is decided. */
  readonly decidedBy: string
  readonly note: string
}

export type Verdict = { readonly screening: Screening; readonly reviewSeconds: number }

export type Suggestion = { readonly itemId: string; readonly name: string }

export type Refund = {
  readonly id: string
  readonly purchaseId: string
  readonly state: RefundState
  readonly lines: readonly { readonly itemId: string; readonly quantity: number }[]
  readonly total: Money
  /** The units go back on sale. */
  readonly restock: boolean
  readonly openedAtMs: number
  /** Why nobody can deliver its units. Empty if somebody has asked for it. */
  readonly reason: string
  /** Why it has failed. Empty otherwise. */
  readonly failure: string
}

export type RefundStep = { readonly to: RefundState; readonly failure?: string }

/** Units that are paid for, but that nobody can deliver. `id`: of their refund. */
export type Undeliverable = Pick<Refund, 'id' | 'purchaseId' | 'lines' | 'reason'>

/** A purchase as the customers group records it. Times are group time. */
export type Purchase = {
  readonly id: string
  readonly buyerId: number
  readonly state: PurchaseState
  readonly lines: readonly PurchaseLine[]
  /** Of the ceilings until `reserved`, then of the prices. */
  readonly total: Money
  readonly cardLast4: string
  readonly authorizationId?: string
  readonly failure?: PurchaseFailure
  readonly transitions: readonly { readonly state: PurchaseState; readonly atMs: number }[]
  /** Number of the current claim. A server that drives a purchase must hold the current claim. */
  readonly claim: number
  readonly claimedBy: string
  readonly claimExpiresAtMs: number
  /** Missing if it was opened during an upgrade from a version without screening and queue. */
  readonly facts?: BuyerFacts__Output
  readonly screening?: Screening
  /** In the queue, from 1. */
  readonly place?: number
  readonly boughtTogether: readonly Suggestion[]
  /** The latest ones. */
  readonly refunds: readonly Refund[]
}

/** A transition, and what is recorded with it. `forOperator` goes to the log instead. */
export type Step = { readonly screening?: Screening | undefined; readonly forOperator?: string } & (
  | { readonly to: 'queued'; readonly authorizationId: string; readonly queueMax: number }
  | {
      readonly to: 'reserved'
      readonly lines: readonly (PurchaseLine & { readonly reserved: ReservedTerms })[]
    }
  | { readonly to: 'review'; readonly authorizationId: string; readonly limitSeconds: number }
  | { readonly to: 'approved' }
  | { readonly to: 'paid'; readonly authorizationId: string }
  | { readonly to: 'completed'; readonly boughtTogether: readonly Suggestion[] }
  | { readonly to: 'releasing' | 'failed'; readonly failure: PurchaseFailure }
)

/** `queued`: how many purchases are still in the queue. */
export type Claimable = { readonly purchases: readonly Purchase[]; readonly queued: Lengths }

/** The records of purchases, kept by the customers group. */
export type PurchaseRecords = {
  /**
   * Renews the claim. STALE_CLAIM when the claim is not the current one, ILLEGAL_TRANSITION,
   * QUANTITY_LIMIT when the queue is full.
   */
  advance(purchase: Purchase, step: Step, deadline: Deadline): Promise<Purchase>
  /**
   * Takes claim number `expected + 1`, if `expected` is the current claim and has expired.
   * Otherwise STALE_CLAIM; ILLEGAL_TRANSITION when the purchase has ended.
   */
  claim(
    request: { readonly purchaseId: string; readonly expected: number; readonly claimedBy: string },
    deadline: Deadline,
  ): Promise<Purchase>
  get(purchaseId: string, deadline: Deadline): Promise<Purchase>
  /** Those of them that are completed or have failed. */
  listEnded(purchaseIds: readonly string[], deadline: Deadline): Promise<readonly string[]>
  /** Claims the next purchases of the queue. A repeat with the same `id` gets the same ones. */
  admit(
    request: { readonly id: string; readonly count: number; readonly claimedBy: string },
    deadline: Deadline,
  ): Promise<Claimable>
  /** Open purchases that have not moved for `idleMs` and whose claim has expired; open refunds. */
  listStalled(
    request: { readonly idleMs: number; readonly limit: number },
    deadline: Deadline,
  ): Promise<Claimable & { readonly refunds: readonly Refund[] }>
  /** Once for each id. NOT_REFUNDABLE if somebody has refunded all its units already. */
  openRefund(units: Undeliverable, deadline: Deadline): Promise<Refund>
  /** Returns the refund as it is then, which may be further. */
  advanceRefund(refund: Refund, step: RefundStep, deadline: Deadline): Promise<Refund>
}

export type ReserveRequest = {
  readonly purchaseId: string
  readonly buyerId: number
  readonly lines: readonly Pick<PurchaseLine, 'itemId' | 'quantity' | 'ceiling' | 'renames'>[]
}

export type ReservedLine = ReservedTerms & { readonly itemId: string; readonly quantity: number }

/** Its lines say which owners have its units. */
export type Holding = Pick<Purchase, 'id' | 'lines'>

/** The stock, kept by its owners: our products groups, and partners. */
export type Reservations = {
  /** Whether the marketplace has more than one. Then a slow one must not hold up the others. */
  readonly hasSeveralOwners: boolean
  /** Whether it needs one of several groups that has not answered lately. */
  needsSilentGroup(purchase: Holding): boolean
  /** Only a hint, which may be out of date. True if it cannot be had at once. */
  seemInStock(purchase: Purchase, deadline: Deadline): Promise<boolean>
  /**
   * Each owner reserves all its lines or none. PURCHASE_ABANDONED after a release. If one refuses
   * and others were asked, the error has `details.othersMayHold`.
   */
  reserve(request: ReserveRequest, deadline: Deadline): Promise<readonly ReservedLine[]>
  confirm(purchase: Holding, deadline: Deadline): Promise<void>
  /** If nothing is reserved yet, a later `reserve` is refused. */
  release(purchase: Holding, deadline: Deadline): Promise<void>
  countRefund(refund: Refund, deadline: Deadline): Promise<void>
  /** The oldest orders that no store can deliver. It may name some that are closed by now. */
  listOrdersToRefund(limit: number, deadline: Deadline): Promise<readonly StoreOrderBody[]>
  closeOrder(order: StoreOrderBody, deadline: Deadline): Promise<void>
}

/** The payment service. The purchase's id is the payment's reference. */
export type Payments = Omit<PaymentClient, 'close'>

/** Local time, used for waiting only. What has expired is decided by the group, on group time. */
export type Clock = {
  /** The date, for deadlines. */
  nowMs(): number
  /** For how long something has taken. Setting the date does not move it. */
  steadyMs(): number
  sleep(durationMs: number): Promise<void>
}

export type Ports = {
  readonly records: PurchaseRecords
  readonly reservations: Reservations
  readonly payments: Payments
  /** Undefined: no rule fires. It does not fail: each rule says what to do without its facts. */
  screen(purchase: Purchase, deadline: Deadline): Promise<Verdict | undefined>
  /** What is known right now. If nothing is, it starts to find out, for the next call. */
  boughtTogether(purchase: Purchase): readonly Suggestion[]
  /** For what only a person can set right. `details` are not for buyers or sellers. */
  tellOperator(purchaseId: string, details: string): void
  readonly clock: Clock
  readonly random: Random
}

/** Called with the error that has stopped a purchase. `requestId` is the one in the log. */
export type ReportProblem = (purchaseId: string, error: unknown, requestId: string) => void
