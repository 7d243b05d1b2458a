/** The tables for mail, besides that of the mails that are due (replication/mail/rows.ts). */
import { defineTable, nullable, type RowOf, text } from '../../platform/postgres/tables/tables.ts'
import type { Role } from '../accounts/tables.ts'

/** Only these rows and those of the next two tables have e-mail addresses. No stored result does. */
export const emails = defineTable({
  name: 'state.emails',
  key: ['role', 'account_id'],
  columns: {
    role: text<Role>(),
    account_id: 'bigint',
    /** Confirmed. Mails go here. */
    address: nullable('text'),
    /** It replaces `address` once its link is used. */
    pending: nullable('text'),
    /** Counts the changes, so that each ends the earlier links. */
    revision: 'bigint',
  },
})

export type EmailRow = RowOf<typeof emails>

/**
 * The address that a buyer has signed up with in 0.5.0, until the account confirms one. It is a login
 * name. While it is the pending address, it is also told that an order has news, and gets reset links.
 */
export const signUps = defineTable({
  name: 'state.sign_ups',
  key: ['buyer_id'],
  columns: {
    buyer_id: 'bigint',
    address: 'text',
    /** Anybody can sign up with an address. The accounts that have orders to lose come first. */
    has_bought: 'boolean',
  },
})

export type SignUpRow = RowOf<typeof signUps>

/** Addresses that were replaced or removed. They get notices until sweep.ts removes them. */
export const formerEmails = defineTable({
  name: 'state.former_emails',
  key: ['role', 'account_id', 'number'],
  columns: {
    role: text<Role>(),
    account_id: 'bigint',
    number: 'integer',
    address: 'text',
    expires_at_ms: 'bigint',
  },
})

export type FormerEmailRow = RowOf<typeof formerEmails>

/** The purchases and refunds whose mail may have been sent before a restore. They get no other. */
export const mailedBefore = defineTable({
  name: 'state.mailed_before',
  key: ['id'],
  columns: { id: 'text' },
  isReadOnce: true,
})

export const outbox = defineTable({
  name: 'state.outbox',
  key: ['message_id'],
  columns: {
    message_id: 'text',
    serial: 'bigint',
    role: text<Role>(),
    account_id: 'bigint',
    /** False: there was no mail server. */
    is_given_up: 'boolean',
    /** The whole mail, encrypted by the sender, because it may have a link. */
    sealed: 'text',
    kept_at_ms: 'bigint',
  },
  isReadOnce: true,
})

export type OutboxRow = RowOf<typeof outbox>
