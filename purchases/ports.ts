/**
 * What a purchase needs from outside: the other services, a clock and randomness. The code that
 * drives purchases knows these types and nothing of gRPC, SOAP or HTTP.
 *
 * All calls throw AppError. After an indefinite error the same call may be repeated, because every
 * step is idempotent: the steps of the record by claim and state, all others by purchase id.
 */
import type { Deadline } from '../common/deadline.ts'
import type { AppError, ErrorCode } from '../common/errors.ts'
import type { Lengths } from '../common/fair-queue.ts'
import type { Money } from '../common/money.ts'
import type { DecisionMessage } from '../common/orders/refunds.ts'
import type { Delivery, PaidPostage, Postage } from '../common/orders/shipping.ts'
import type { PurchaseState, RefundState } from '../common/purchase-states.ts'
import type { Random } from '../common/random.ts'
import type { BuyerFacts__Output, Checkout__Output } from '../db-customers/api.ts'
import type { HostedPaymentClient, HostedResult } from '../integrations/stripe/client.ts'
import type { CaptureRequest, PaymentClient, PaymentResult } from '../payment-soap/client.ts'
import type { WriteContext } from '../roles/server/groups.ts'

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
  readonly postage: readonly Postage[]
  /** With the postage. */
  readonly total: Money
  /** The units go back on sale. */
  readonly restock: boolean
  readonly openedAtMs: number
  /** What has become of its units. Empty if a seller or the operator has just refunded them. */
  readonly reason: string
  /** Why it has failed. Empty otherwise. */
  readonly failure: string
  /** Of its purchase. Empty unless that was paid on a provider's page. */
  readonly checkoutId: string
  /** Empty: it is not known. */
  readonly kind: string
  /** Null unless an order has decided it. */
  readonly decision: DecisionMessage | null
}

export type RefundStep = { readonly to: RefundState; readonly failure?: string }

/** Money that a buyer must get back, because an owner has cancelled units or taken them back. */
export type DueRefund = Pick<Refund, 'id' | 'purchaseId' | 'lines' | 'reason'> & {
  /** The senders whose postage goes back. */
  readonly postageOf?: readonly string[]
  /** Only for an order, which has put the units back on sale itself. */
  readonly restock?: boolean
  readonly decision?: Refund['decision']
  /** Only for the refund of a sale. */
  readonly sellerId?: number
  /** The lines are what was left after this refund. It is refused if they are left no longer. */
  readonly asOf?: string
}

/** `storeOrder`: the id of a store's order that is part of no order. */
export type ListedRefund = DueRefund & { readonly storeOrder?: number }

/** A purchase as the customers group records it. Times are group time. */
export type Purchase = {
  readonly id: string
  readonly buyerId: number
  readonly state: PurchaseState
  readonly lines: readonly PurchaseLine[]
  /** As in the cart, so its postage is a ceiling. */
  readonly delivery?: Delivery
  /** From `reserved` on: what is paid, to the senders that charge any. */
  readonly postage: readonly PaidPostage[]
  /** With postage. Of the ceilings until `reserved`, then of the prices. */
  readonly total: Money
  /** Only if it is paid at pickup, or on a provider's page, which tells its card when it is used. */
  readonly checkout?: Checkout__Output
  readonly cardLast4: string
  readonly authorizationId?: string
  readonly failure?: PurchaseFailure
  readonly transitions: readonly { readonly state: PurchaseState; readonly atMs: number }[]
  /** Number of the current claim. A server that drives a purchase must hold the current claim. */
  readonly claim: number
  readonly claimedBy: string
  readonly claimExpiresAtMs: number
  /** Missing if 0.1.0 has opened it, which had neither screening nor a queue. */
  readonly facts?: BuyerFacts__Output
  readonly screening?: Screening
  /** In the queue, from 1. */
  readonly place?: number
  readonly boughtTogether: readonly Suggestion[]
  /** The latest ones. */
  readonly refunds: readonly Refund[]
  /** What its refunds have besides units and postage. */
  readonly adjusted?: number
}

/** A transition, and what is recorded with it. `forOperator` goes to the log instead. */
export type Step = { readonly screening?: Screening | undefined; readonly forOperator?: string } & (
  | { readonly to: 'queued'; readonly authorizationId?: string; readonly queueMax: number }
  | {
      readonly to: 'reserved'
      readonly lines: readonly (PurchaseLine & { readonly reserved: ReservedTerms })[]
      /** Needed if the purchase has a delivery. */
      readonly postage?: readonly Postage[] | undefined
    }
  | {
      readonly to: 'unpaid'
      readonly checkout: { readonly id: string; readonly url: string }
      readonly limitSeconds: number
    }
  | { readonly to: 'review'; readonly authorizationId: string; readonly limitSeconds: number }
  | { readonly to: 'approved' }
  | { readonly to: 'paid'; readonly authorizationId: string }
  | { readonly to: 'completed'; readonly boughtTogether: readonly Suggestion[] }
  | { readonly to: 'releasing' | 'failed'; readonly failure: PurchaseFailure }
)

/** `queued`: how many purchases are still in the queue. */
export type Claimable = { readonly purchases: readonly Purchase[]; readonly queued: Lengths }

type Claim = { readonly purchaseId: string; readonly expected: number; readonly claimedBy: string }

/** A payment that is authorized on a provider's page. `tag` tells cards apart. */
export type SeenPayment = {
  readonly authorizationId: string
  readonly last4: string
  readonly tag: string
}

export type Cancellation = {
  readonly context: WriteContext
  readonly purchaseId: string
  readonly buyerId: number
  readonly claimedBy: string
}

export type Unpaid = {
  readonly purchaseId: string
  readonly checkoutId: string
  readonly waitedMs: number
}

/** The records of purchases, kept by the customers group. */
export type PurchaseRecords = {
  /**
   * Renews the claim. STALE_CLAIM when the claim is not the current one, ILLEGAL_TRANSITION,
   * QUANTITY_LIMIT when the queue is full.
   */
  advance(purchase: Purchase, step: Step, deadline: Deadline): Promise<Purchase>
  /**
   * Takes claim number `expected + 1`, if `expected` is the current claim and has expired.
   * Otherwise STALE_CLAIM; ILLEGAL_TRANSITION when the purchase has ended. With `isEarly` it need
   * not have expired, unless the purchase waits.
   */
  claim(request: Claim & { readonly isEarly?: boolean }, deadline: Deadline): Promise<Purchase>
  /** The same for an unpaid purchase, also before its time limit. It records the payment. */
  claimUnpaid(
    request: Claim & { readonly payment?: SeenPayment | undefined },
    deadline: Deadline,
  ): Promise<Purchase>
  /** Takes the claim, unless it is given up already. ILLEGAL_TRANSITION unless it is unpaid. */
  cancel(request: Cancellation, deadline: Deadline): Promise<Purchase>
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
    request: { readonly idleMs: number; readonly limit: number; readonly withUnpaid?: boolean },
    deadline: Deadline,
  ): Promise<
    Claimable & { readonly refunds: readonly Refund[]; readonly unpaid: readonly Unpaid[] }
  >
  /** Once for each id. NOT_REFUNDABLE if somebody has refunded all its units already. */
  openRefund(due: DueRefund, deadline: Deadline): Promise<Refund>
  /** Returns the refund as it is then, which may be further. */
  advanceRefund(refund: Refund, step: RefundStep, deadline: Deadline): Promise<Refund>
}

export type ReserveRequest = {
  readonly purchaseId: string
  readonly buyerId: number
  readonly lines: readonly Pick<PurchaseLine, 'itemId' | 'quantity' | 'ceiling' | 'renames'>[]
  readonly delivery?: Delivery | undefined
  readonly isPaidAtPickup?: boolean
}

export type ReservedLine = ReservedTerms & { readonly itemId: string; readonly quantity: number }

export type Reserved = {
  readonly lines: readonly ReservedLine[]
  readonly postage: readonly Postage[]
}

/** Its lines say which owners have its units. */
export type Holding = Pick<Purchase, 'id' | 'lines'>

/** The stock, kept by its owners: our products groups, and partners. */
export type Reservations = {
  /** Whether the marketplace has more than one. Then a slow one must not hold up the others. */
  readonly hasSeveralOwners: boolean
  /** Whether it needs one of several groups that has not answered lately. */
  needsSilentGroup(purchase: Holding): boolean
  /** Ask before a purchase is opened. The error, if no group can sell. Never rejects. */
  outageOfAll(): Promise<AppError | undefined>
  /** Only a hint, which may be out of date. True if it cannot be had at once. */
  seemInStock(purchase: Purchase, deadline: Deadline): Promise<boolean>
  /**
   * Each owner reserves all its lines or none. PURCHASE_ABANDONED after a release. If one refuses
   * and others were asked, the error has `details.othersMayHold`.
   */
  reserve(request: ReserveRequest, deadline: Deadline): Promise<Reserved>
  confirm(purchase: Holding & Pick<Purchase, 'checkout'>, deadline: Deadline): Promise<void>
  /** If nothing is reserved yet, a later `reserve` is refused. */
  release(purchase: Holding, deadline: Deadline): Promise<void>
  countRefund(refund: Refund, deadline: Deadline): Promise<void>
  /** Any of them, if there are more. It may name some that are closed by now. */
  listDueRefunds(limit: number, deadline: Deadline): Promise<readonly ListedRefund[]>
  /** It has ended, so its order need not list it any more. */
  closeDueRefund(
    due: ListedRefund & Partial<Pick<Refund, 'failure'>>,
    deadline: Deadline,
  ): Promise<void>
}

/** The payment service. The purchase's id is the payment's reference. */
export type Payments = Omit<PaymentClient, 'prepare' | 'close'>

/** The provider with a payment page of its own. */
export type HostedPayments = Omit<HostedPaymentClient, 'close'>

export type Providers = {
  readonly payments: Payments
  /** Undefined without its key. */
  readonly hosted?: HostedPayments | undefined
}

export type PaymentState = PaymentResult | HostedResult

/** What both providers can do with the payment of a purchase (providers.ts). */
export type PurchasePayments = Pick<Payments, 'refundPayment'> & {
  getPayment(reference: string, deadline?: Deadline): Promise<PaymentState>
  capturePayment(request: CaptureRequest, deadline?: Deadline): Promise<PaymentState>
  voidPayment(reference: string, deadline?: Deadline): Promise<PaymentState>
}

/** Local time, used for waiting only. What has expired is decided by the group, on group time. */
export type Clock = {
  /** The date, for deadlines. */
  nowMs(): number
  /** For how long something has taken. Setting the date does not move it. */
  steadyMs(): number
  sleep(durationMs: number): Promise<void>
}

export type Ports = Providers & {
  readonly records: PurchaseRecords
  readonly reservations: Reservations
  /** Undefined: no rule fires. It does not fail: each rule says what to do without its facts. */
  screen(purchase: Purchase, deadline: Deadline): Promise<Verdict | undefined>
  /** What is known right now. If nothing is, it starts to find out, for the next call. */
  boughtTogether(purchase: Purchase): readonly Suggestion[]
  /** Whether a call with a card would fail now. Without it, every purchase tries. */
  isPaymentDown?(): Promise<boolean>
  /** Whether buyers can no longer open one of its items, such as a hidden one. */
  hasHiddenItem?(purchase: Purchase, deadline: Deadline): Promise<boolean>
  /** Whether the server that has taken this claim seems to have died. It does not fail. */
  hasDied?(claimedBy: string): Promise<boolean>
  /** For what only a person can set right. `details` are not for buyers or sellers. */
  tellOperator(purchaseId: string, details: string): void
  readonly clock: Clock
  readonly random: Random
}

/** Called with the error that has stopped a purchase. `requestId` is the one in the log. */
export type ReportProblem = (purchaseId: string, error: unknown, requestId: string) => void
