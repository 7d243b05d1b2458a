/** The tables of schema.sql for what the marketplace owes its sellers, and has paid them. */
import type { EntryKind, SomeAmounts } from '../../common/ledger/entries.ts'
import type { BankAccount, LegalDetails, PayoutState } from '../../common/ledger/payouts.ts'
import { defineTable } from '../../platform/postgres/tables/tables.ts'
import type { Units } from '../orders/tables.ts'

/** Older replicas have none of these tables. */
export const ledgerSinceVersion = 14

/** Never changed, and never deleted. */
export type EntryRow = {
  id: number
  seller_id: number
  at_ms: number
  kind: EntryKind
  order_id: number | null
  reference: string
  /** The items, the operator's words, or the reference of the bank. */
  note: string
  change: SomeAmounts
  /** Of the seller's entries up to this one. So a past balance is one row, too. */
  totals: SomeAmounts
}

export const entries = defineTable<EntryRow>()({
  name: 'state.ledger',
  key: ['id'],
  columns: {
    id: 'bigint',
    seller_id: 'bigint',
    at_ms: 'bigint',
    kind: 'text',
    order_id: 'bigint',
    reference: 'text',
    note: 'text',
    change: 'jsonb',
    totals: 'jsonb',
  },
  isReadOnce: true,
})

/** The time and the totals of a seller's latest entry. */
export type BalanceRow = { seller_id: number; at_ms: number; totals: SomeAmounts }

export const balances = defineTable<BalanceRow>()({
  name: 'state.balances',
  key: ['seller_id'],
  columns: { seller_id: 'bigint', at_ms: 'bigint', totals: 'jsonb' },
})

export type StoredAccount = BankAccount & { readonly setAtMs: number }

/** What a seller and the operator have set. */
export type PayeeRow = {
  seller_id: number
  /** Null: that of the marketplace. */
  commission_ppm: number | null
  bank: StoredAccount | null
  /** A payout to this account has come back. */
  has_bounced: boolean
  /** The account is being deleted, and is suspended. Its standing says only the former. */
  is_withheld: boolean
  legal: LegalDetails | null
}

export const payees = defineTable<PayeeRow>()({
  name: 'state.payees',
  key: ['seller_id'],
  columns: {
    seller_id: 'bigint',
    commission_ppm: 'integer',
    bank: 'jsonb',
    has_bounced: 'boolean',
    is_withheld: 'boolean',
    legal: 'jsonb',
  },
})

/** The money of an order. Copies and orders from before the ledger have none. */
export type OrderBooksRow = {
  order_id: number
  /** For each line of the order. This and the next three never change. */
  commissions: readonly number[]
  hold_ms: number
  receipt_number: string
  /** Null: the seller had not told it. */
  issuer: LegalDetails | null
  /** How many of the shipments have begun their holding time, and how many have ended it. */
  shipments: number
  released: number
  /** For each line: the units that are on credit notes. */
  credited: readonly number[]
  /** The sum of the order's entries. */
  booked: SomeAmounts
}

export const orderBooks = defineTable<OrderBooksRow>()({
  name: 'state.order_books',
  key: ['order_id'],
  columns: {
    order_id: 'bigint',
    commissions: 'jsonb',
    hold_ms: 'bigint',
    receipt_number: 'text',
    issuer: 'jsonb',
    shipments: 'integer',
    released: 'integer',
    credited: 'jsonb',
    booked: 'jsonb',
  },
})

/** A shipment in its holding time. Shipments are numbered from 1 in each order. */
export type ReleaseRow = { order_id: number; shipment: number; due_at_ms: number }

export const releases = defineTable<ReleaseRow>()({
  name: 'state.releases',
  key: ['order_id', 'shipment'],
  columns: { order_id: 'bigint', shipment: 'integer', due_at_ms: 'bigint' },
  isReadOnce: true,
})

export type CreditNoteRow = {
  order_id: number
  /** Its entry in the ledger. */
  entry_id: number
  number: string
  issued_at_ms: number
  lines: readonly Units[]
  postage: number
  tax: number
}

export const creditNotes = defineTable<CreditNoteRow>()({
  name: 'state.credit_notes',
  key: ['order_id', 'entry_id'],
  columns: {
    order_id: 'bigint',
    entry_id: 'bigint',
    number: 'text',
    issued_at_ms: 'bigint',
    lines: 'jsonb',
    postage: 'bigint',
    tax: 'bigint',
  },
  isReadOnce: true,
})

/** This group's part of a run. */
export type RunRow = {
  id: string
  made_at_ms: number
  /** How many products groups take part. 0: it was entered after a restore. */
  groups: number
  /** The smallest amount that it pays. */
  minimum: number
  /** It has yet to look at the sellers after this one. Null: it is complete. */
  after_seller_id: number | null
  /** It was made in this series (restored.ts). Null: it was entered after a restore. */
  series: number | null
}

export const runs = defineTable<RunRow>()({
  name: 'state.payout_runs',
  key: ['id'],
  columns: {
    id: 'text',
    made_at_ms: 'bigint',
    groups: 'integer',
    minimum: 'bigint',
    after_seller_id: 'bigint',
    series: 'bigint',
  },
})

export type PayoutRow = {
  run_id: string
  seller_id: number
  amount: number
  state: PayoutState
  /** As it was at the run. Null: the payout was entered after a restore, or its seller is deleted. */
  bank: StoredAccount | null
  /** The bank's, once it is paid. */
  reference: string
  /** Why it has bounced, or was cancelled. */
  reason: string
  made_at_ms: number
  marked_at_ms: number | null
}

export const payouts = defineTable<PayoutRow>()({
  name: 'state.payouts',
  key: ['run_id', 'seller_id'],
  columns: {
    run_id: 'text',
    seller_id: 'bigint',
    amount: 'bigint',
    state: 'text',
    bank: 'jsonb',
    reference: 'text',
    reason: 'text',
    made_at_ms: 'bigint',
    marked_at_ms: 'bigint',
  },
})

/** Money that has moved for the statement of a month. Only the first group has these. */
export type PartnerPaymentRow = {
  id: string
  partner: string
  month: string
  /** What we have paid. Negative: what we have got. */
  amount: number
  reference: string
  recorded_at_ms: number
}

export const partnerPayments = defineTable<PartnerPaymentRow>()({
  name: 'state.partner_payments',
  key: ['id'],
  columns: {
    id: 'text',
    partner: 'text',
    month: 'text',
    amount: 'bigint',
    reference: 'text',
    recorded_at_ms: 'bigint',
  },
})
