/** The tables of schema.sql for what the marketplace owes its sellers, and has paid them. */
import type { EntryKind, SomeAmounts } from '../../common/ledger/entries.ts'
import type { RecordedMode } from '../../common/ledger/modes.ts'
import type { LegalDetails, PayoutState } from '../../common/ledger/payouts.ts'
import {
  defineTable,
  jsonb,
  nullable,
  type RowOf,
  text,
} from '../../platform/postgres/tables/tables.ts'
import type { Units } from '../items/tables.ts'
import type { Held } from '../orders/money/returns.ts'
import type { LineAmount } from '../orders/tables.ts'
import type { StoredAccount } from '../sellers/tables.ts'

/** Never deleted. Only `mode` changes, and `at_ms` if the date is set back. */
export const entries = defineTable({
  name: 'state.ledger',
  key: ['id'],
  columns: {
    id: 'bigint',
    seller_id: 'bigint',
    at_ms: 'bigint',
    kind: text<EntryKind>(),
    order_id: nullable('bigint'),
    reference: 'text',
    /** The items, the operator's words, or the reference of the bank. */
    note: 'text',
    change: jsonb<SomeAmounts>(),
    /** Of the seller's entries up to this one. So a past balance is one row, too. */
    totals: jsonb<SomeAmounts>(),
    /** Only of an adjustment, a payout or a payment, and only once the group is live (test-money.ts). */
    mode: nullable(text<Exclude<RecordedMode, 'test'>>()),
  },
  isReadOnce: true,
})

export type EntryRow = RowOf<typeof entries>

/** The time and the totals of a seller's latest entry. */
export const balances = defineTable({
  name: 'state.balances',
  key: ['seller_id'],
  columns: { seller_id: 'bigint', at_ms: 'bigint', totals: jsonb<SomeAmounts>() },
})

export type BalanceRow = RowOf<typeof balances>

/** What a receipt or a credit note has at one tax rate. `total` includes `tax`. */
export type TaxPart = { readonly taxPpm: number; readonly total: number; readonly tax: number }

/** The money of an order. Copies and orders from before the ledger have none. */
export const orderBooks = defineTable({
  name: 'state.order_books',
  key: ['order_id'],
  columns: {
    order_id: 'bigint',
    /** For each line of the order. This and the next three never change. */
    commissions: jsonb<readonly number[]>(),
    hold_ms: 'bigint',
    receipt_number: 'text',
    /** Null: the seller had not told it. If all lines have one tax rate, it has that rate. */
    issuer: nullable(jsonb<LegalDetails>()),
    /** How many of the shipments have begun their holding time, and how many have ended it. */
    shipments: 'integer',
    released: 'integer',
    /** For each line: the units that are on credit notes. */
    credited: jsonb<readonly number[]>(),
    /** The sum of the order's entries. */
    booked: jsonb<SomeAmounts>(),
    /** What a return or a dispute keeps from being paid out. */
    held: nullable(jsonb<Held>()),
    /** For each line, as at the sale. Null unless the rates differ. */
    tax_rates: nullable(jsonb<readonly number[]>()),
    /** The receipt less its credit notes, for each rate. Null: it follows from `booked`. */
    taxes_left: nullable(jsonb<readonly TaxPart[]>()),
    /** What credit notes have of the lines besides units. Null: nothing. */
    credited_amounts: nullable(jsonb<readonly LineAmount[]>()),
  },
})

export type OrderBooksRow = RowOf<typeof orderBooks>

/** A shipment in its holding time. Shipments are numbered from 1 in each order. */
export const releases = defineTable({
  name: 'state.releases',
  key: ['order_id', 'shipment'],
  columns: { order_id: 'bigint', shipment: 'integer', due_at_ms: 'bigint' },
  isReadOnce: true,
})

export type ReleaseRow = RowOf<typeof releases>

export const creditNotes = defineTable({
  name: 'state.credit_notes',
  key: ['order_id', 'entry_id'],
  columns: {
    order_id: 'bigint',
    /** Its entry in the ledger. */
    entry_id: 'bigint',
    number: 'text',
    issued_at_ms: 'bigint',
    lines: jsonb<readonly Units[]>(),
    postage: 'bigint',
    tax: 'bigint',
    /** As in a rebate. Null: none. */
    adjustment: nullable('bigint'),
    /** Null: the order has one rate. */
    taxes: nullable(jsonb<readonly TaxPart[]>()),
    /** The adjustment by line. Null: there is none, or the note is from before 0.5.0. */
    amounts: nullable(jsonb<readonly LineAmount[]>()),
    /** It takes back earlier notes, so its amounts are negative. Null: it does not. */
    is_reversal: nullable('boolean'),
  },
  isReadOnce: true,
})

export type CreditNoteRow = RowOf<typeof creditNotes>

/** Somebody has got files of a run. `serial`: of its entry in the audit log. */
export type Fetch = {
  readonly serial: number
  readonly atMs: number
  readonly operator: string
  /** Their names. Releases up to 0.5.0 have not stored them. */
  readonly files?: readonly string[]
  /** Nobody has got its files. Once it is abandoned, nobody ever will. */
  readonly stage?: 'begun' | 'abandoned'
  /** With `stage`: the file that its payouts were in. */
  readonly replaces?: string
}

/** This group's part of a run. */
export const runs = defineTable({
  name: 'state.payout_runs',
  key: ['id'],
  columns: {
    id: 'text',
    made_at_ms: 'bigint',
    /** How many products groups take part. 0: it was entered after a restore. */
    groups: 'integer',
    /** The smallest amount that it pays. */
    minimum: 'bigint',
    /** It has yet to look at the sellers after this one. Null: it is complete. */
    after_seller_id: nullable('bigint'),
    /** It was made in this series (restored.ts). Null: it was entered after a restore. */
    series: nullable('bigint'),
    /** The latest ones, oldest first. Null: none. */
    fetches: nullable(jsonb<readonly Fetch[]>()),
  },
})

export type RunRow = RowOf<typeof runs>

export const payouts = defineTable({
  name: 'state.payouts',
  key: ['run_id', 'seller_id'],
  columns: {
    run_id: 'text',
    seller_id: 'bigint',
    amount: 'bigint',
    state: text<PayoutState>(),
    /**
     * As it was at the run. Null: the payout was entered after a restore, or its seller is deleted.
     */
    bank: nullable(jsonb<StoredAccount>()),
    /** The bank's, once it is paid. */
    reference: 'text',
    /** Why it has bounced, or was cancelled. */
    reason: 'text',
    made_at_ms: 'bigint',
    marked_at_ms: nullable('bigint'),
    /** The name of its bank file. Null: none, or one that 0.5.0 or earlier has written. */
    file: nullable('text'),
  },
})

export type PayoutRow = RowOf<typeof payouts>

/** Money that has moved for the statement of a month. Only the first group has these. */
export const partnerPayments = defineTable({
  name: 'state.partner_payments',
  key: ['id'],
  columns: {
    id: 'text',
    partner: 'text',
    month: 'text',
    /** What we have paid. Negative: what we have got. */
    amount: 'bigint',
    reference: 'text',
    recorded_at_ms: 'bigint',
  },
})

export type PartnerPaymentRow = RowOf<typeof partnerPayments>
