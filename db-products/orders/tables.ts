/** The table of schema.sql for orders: what one seller owes the buyer of one purchase. */
import type { RecordedMode } from '../../common/ledger/modes.ts'
import type {
  Canceller,
  disputeBearers,
  disputeStates,
  LineUnits,
  OrderState,
  repaymentOutcomes,
  ReturnStage,
  ReturnState,
} from '../../common/orders/orders.ts'
import type { PickupWait } from '../../common/orders/pickups.ts'
import type { Rebate, RefundKind } from '../../common/orders/refunds.ts'
import type { PostageRate } from '../../common/orders/shipping.ts'
import type { Exemption } from '../../common/orders/withdrawal.ts'
import {
  defineTable,
  jsonb,
  nullable,
  type RowOf,
  text,
} from '../../platform/postgres/tables/tables.ts'
import type { Units } from '../items/tables.ts'
import type { PickupPlace } from '../sellers/tables.ts'
import { weights } from '../step.ts'

/** Minor units that belong to the line of this item. */
export type LineAmount = { readonly serial: number; readonly amount: number }

/** `lines` add up to the adjustment, unless a release before 0.5.0 has granted some of it. */
export type LineRebate = Rebate & { readonly lines?: readonly LineAmount[] }

export type Rebates = {
  /** The sums of those that were decided, and of those that the buyer has got. */
  readonly granted: LineRebate
  readonly refunded: LineRebate
  /** The share of each line in what a release before 0.5.0 has granted. It only caps refunds. */
  readonly earlier?: readonly LineAmount[]
}

export type OrderLine = LineUnits & {
  readonly serial: number
  readonly category: number
  readonly name: string
  /** As it was at the sale. Empty: none. */
  readonly sku: string
  /** Per unit, as paid. */
  readonly price: number
  /** The serial of its sale. Null in a copy: the sale is the partner's. */
  readonly sale: number | null
  /** Only in a copy. */
  readonly idAtPartner?: string
  /** That of the item at the sale. */
  readonly exemption?: Exemption
  /** Units whose money the buyer has got back. It follows `cancelled` and `returned`. */
  readonly refunded: number
}

/** Empty: not told. */
type Tracking = { readonly carrier: string; readonly trackingNumber: string }

export type Shipment = Tracking & {
  readonly lines: readonly Units[]
  /** What the seller has corrected, oldest first. A return may rest on it. */
  readonly former?: readonly Tracking[]
  /** The store that has handed it over. Null: the seller has sent it. */
  readonly store: { readonly id: number; readonly name: string } | null
  /** Perishable units that nobody has collected. They count as delivered, so they stay paid. */
  readonly isUncollected?: true
  readonly atMs: number
}

/**
 * The buyer wants these units cancelled. They may have left without this group knowing, or they
 * are ready at a place where orders are cancelled only by request.
 */
export type CancelRequest = {
  readonly lines: readonly Units[]
  readonly reason: string
  /** Only in the second case. Then the seller answers it, and no till does. */
  readonly askedAtMs?: number
  /** Other units than `lines`, which may then be empty. Since version 29. */
  readonly decided?: DecidedCancellation
}

/** The seller or the marketplace has cancelled these units. They wait for the till that has them. */
export type DecidedCancellation = {
  readonly lines: readonly Units[]
  readonly by: Exclude<Canceller, 'buyer'>
  /** The seller has ended a pickup. fulfilment/pickups.ts then decides what is restocked. */
  readonly isUncollected?: true
  readonly reason: string
  readonly isRestocked: boolean
}

export type Cancellation = {
  /** `declined` by the seller: its answer to a request. By the buyer: the units had left. */
  readonly state: 'done' | 'declined'
  /** The seller has ended a pickup for which nobody came. */
  readonly isUncollected?: true
  readonly by: Canceller
  readonly reason: string
}

export type Return = {
  readonly state: ReturnState
  readonly lines: readonly Units[]
  /** The buyer's words, and the seller's. */
  readonly reason: string
  readonly answer: string
  readonly atMs: number
  /** Only where it says more than `state`. */
  readonly stage?: Exclude<ReturnStage, ReturnState>
  /** Those of its units that another refund or a later return has. */
  readonly answered?: readonly Units[]
  /** Once the seller has accepted it. */
  readonly instructions?: string
  readonly acceptedAtMs?: number
  /** The buyer's words to the operator, and the operator's. */
  readonly appeal?: string
  readonly verdict?: string
  /** The operator has ended it. */
  readonly byOperator?: true
  /** It has got so much, and the buyer has kept the units. */
  readonly amount?: number
  /** The same for each of its lines. */
  readonly amounts?: readonly LineAmount[]
  readonly isReminded?: true
  /** The buyer has withdrawn from the sale of these units, and needs no reason. */
  readonly isWithdrawal?: true
  /** Nothing of the order has come, so it asks for the postage, too. */
  readonly withPostage?: true
}

/** What the buyer has declared, and when. Cancellations and returns carry it out. */
export type Withdrawal = { readonly lines: readonly Units[]; readonly atMs: number }

/** What the seller or the operator has said with a refund. */
export type Remark = {
  readonly by: 'seller' | 'operator'
  readonly text: string
  readonly atMs: number
}

export type Dispute = {
  /** At the payment provider. */
  readonly id: string
  readonly state: (typeof disputeStates)[number]
  /** Of this order, what the bank has taken back. 0 unless it is lost. */
  readonly amount: number
  /** So much of that has paid for refunds. */
  readonly setOff: number
  readonly borneBy?: (typeof disputeBearers)[number] | undefined
  /** `setOff` by line, and the part of it that the operator has charged to the seller. */
  readonly paid?: LineRebate
  readonly charged?: LineRebate
  /** When the provider had this state, by the clock of the server that has asked. */
  readonly seenAtUnixMs?: number
  /**
   * Of a refund in Stripe's Dashboard: the ids of the refunds that were due when the order heard of
   * it. They may be for the same money, so no server sends them to Stripe.
   */
  readonly overtaken?: readonly string[]
  /**
   * It may be for another order of the purchase, and that order's share for this one. So until the
   * operator has decided, it also overtakes the new refunds that its own share does not cover.
   */
  readonly isGuess?: true | undefined
  /** How often the bank has taken back money that had paid for refunds. */
  readonly reversals?: number
}

/** What has become of money that the order owes. `text`: why it has failed, or the reference. */
export type Repayment = {
  readonly outcome: (typeof repaymentOutcomes)[number]
  readonly amount: number
  readonly text: string
  readonly atMs: number
  /** The provider's id of the refund that has bounced, if this is about one. */
  readonly bounceId?: string
}

/** The buyer must get this money back. A buyer server opens it in the customers group. */
export type OrderRefund = {
  readonly id: string
  readonly lines: readonly Units[]
  /** All of it. A part is a rebate. */
  readonly withPostage: boolean
  readonly isRestocked: boolean
  /** It is in the feed, so it has no words of a buyer or a seller. */
  readonly reason: string
  /** Missing before version 16. common/orders/refunds.ts explains this and the next two. */
  readonly kind?: RefundKind | undefined
  readonly rebate?: LineRebate
  readonly isPaidElsewhere?: true
  /** The lost dispute that has paid it. */
  readonly disputeId?: string
  /** Only for the refund of a sale, which its seller follows by its id. */
  readonly sellerId?: number | undefined
}

/** Of an order that its buyer pays to the seller (at-pickup.ts). */
export type AtPickup = {
  /** As it was when the order was placed. */
  readonly commissionPpm: number
  /** Both are missing until the first hand-over. `unpaid`: what had been cancelled by then. */
  readonly paidAtMs?: number
  readonly unpaid?: readonly Units[]
}

/** `sender`: as in common/orders/shipping.ts. */
export type OrderOrigin = { readonly partner: string; readonly sender: string }

/** Our order for the buyer of a partner, which keeps a copy of it. */
export type OwnerSync = {
  readonly side: 'selling'
  readonly partner: string
  /** Counts the changes of the order and of its parts. The first is the sale. */
  readonly revision: number
  /** How many of its shipments the partner has. */
  readonly shipments: number
  /** The number of the buyer's latest cancellation that has arrived. */
  readonly heard: number
  /** The customers group may have its address. */
  readonly keepsAddress: boolean
  /**
   * Counts when a dispute of the buyer's payment begins, and when it ends. While it is odd, the
   * seller's money is held.
   */
  readonly holds?: number
}

/** Our copy of a partner's order. */
export type ReplicaSync = Pick<OwnerSync, 'partner' | 'revision' | 'heard' | 'holds'> & {
  readonly side: 'buying'
  readonly sellerId: number
  readonly parts: readonly {
    readonly state: 'waiting' | 'offered' | 'accepted'
    readonly storeName: string
    readonly lines: readonly Units[]
  }[]
  /** Our buyer's latest cancellation. Its lines are all units that are to be cancelled by then. */
  readonly wish: CancelRequest & { readonly number: number }
  /** How many of the returns the owner has. */
  readonly returns: number
  /** The `holds` that the owner has. */
  readonly holdsHeard?: number
  /** The owner lacks the address, or we have come from a backup. */
  readonly mustAsk: boolean
  /**
   * We have come from a backup. So until the owner answers, its updates may be old to the buyer.
   */
  readonly isBehind?: true | undefined
  /** Our buyer's account is deleted. The owner's updates must not bring its words back. */
  readonly isErased?: true
}

export const sellerOrders = defineTable({
  name: 'state.seller_orders',
  key: ['id'],
  columns: {
    /** From the counter of the stores' orders. Its first part at a store has the same id. */
    id: 'bigint',
    /** Null in a copy. */
    seller_id: nullable('bigint'),
    /** Null unless it is our copy of an order that a partner owns. */
    origin: nullable(jsonb<OrderOrigin>()),
    /** That of its reservation. */
    purchase_id: 'text',
    /** Null for the buyer of a partner. */
    buyer_id: nullable('bigint'),
    /**
     * This follows from the lines, and the next two from `returns` and `refunds`: see putOrder().
     */
    state: text<OrderState>(),
    has_open_return: 'boolean',
    is_due: 'boolean',
    lines: jsonb<readonly OrderLine[]>(),
    postage: 'bigint',
    /** `owed`: refunds have all of it, but the buyer has yet to get some. */
    postage_state: text<'paid' | 'owed' | 'refunded'>(),
    /** In the customers group. Null: the buyer has given none, or collects the order. */
    address_id: nullable('text'),
    pickup: nullable(jsonb<PickupPlace>()),
    /** Null: the marketplace has taken the money. */
    at_pickup: nullable(jsonb<AtPickup>()),
    shipments: jsonb<readonly Shipment[]>(),
    cancel_request: nullable(jsonb<CancelRequest>()),
    /** The latest one that was decided. */
    cancellation: nullable(jsonb<Cancellation>()),
    returns: jsonb<readonly Return[]>(),
    /** Only those that may not have ended yet. */
    refunds: jsonb<readonly OrderRefund[]>(),
    /** How many it has made in all. */
    refund_count: 'bigint',
    /** It was open in a backup, so it may have been shipped since. */
    is_restored: 'boolean',
    /** Null unless we and a partner keep each other informed about it (consortium/orders/). */
    sharing: nullable(jsonb<OwnerSync | ReplicaSync>()),
    /** That partner, while it has yet to hear something. */
    untold_to: nullable('text'),
    placed_at_ms: 'bigint',
    /** Oldest first. Null unless a trader has sold it to a buyer of ours, who may withdraw. */
    withdrawals: nullable(jsonb<readonly Withdrawal[]>()),
    /** Null if cancelling some units does not lower its postage. */
    postage_rate: nullable(jsonb<PostageRate>()),
    /** Null: none. */
    rebates: nullable(jsonb<Rebates>()),
    remarks: nullable(jsonb<readonly Remark[]>()),
    disputes: nullable(jsonb<readonly Dispute[]>()),
    /** When the seller has brought its units to the place of pickup. */
    ready_at_ms: nullable('bigint'),
    /** Null until all of a pickup is ready, or its place changes. Read it with waitOf(). */
    pickup_wait: nullable(jsonb<PickupWait>()),
    /** When the seller was reminded to ship it, or to answer its `cancel_request`. */
    reminded_at_ms: nullable('bigint'),
    /** The places of the texts that no reset has hidden (later-words.ts). Null: there are none. */
    later_words: nullable(jsonb<readonly string[]>()),
    /** The latest ones, oldest first. Null: no refund has failed. */
    repayments: nullable(jsonb<readonly Repayment[]>()),
    /** Its shares of the payment provider's fees (ledger/fees.ts). Null: none is booked. */
    fees: nullable(jsonb<Readonly<Record<string, number>>>()),
    /** Null until `setModes` if its sale has not told it, as none has before version 25. */
    mode: nullable(text<RecordedMode>()),
  },
  weightOf: ({ lines, shipments, returns, refunds, withdrawals }) =>
    [...shipments, ...returns, ...refunds, ...(withdrawals ?? [])].reduce(
      (sum, one) => sum + weights.namedLine + weights.units * one.lines.length,
      weights.namedLine * lines.length,
    ),
})

export type SellerOrderRow = RowOf<typeof sellerOrders>

/** isDisputed() of money/bank.ts in SQL, for the orders of our own buyers. */
export const IS_DISPUTED = `(disputes @> '[{"state": "open"}]' OR disputes @> '[{"state": "lost"}]')`
