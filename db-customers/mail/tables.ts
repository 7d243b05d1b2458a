/** The tables for mail, besides that of the mails that are due (replication/mail/rows.ts). */
import { defineTable } from '../../platform/postgres/tables/tables.ts'
import type { Role } from '../accounts/tables.ts'

/** Only these rows have e-mail addresses. No stored result does. */
export type EmailRow = {
  role: Role
  account_id: number
  /** Confirmed. Mails go here. */
  address: string | null
  /** It replaces `address` once its link is used. */
  pending: string | null
  /** Counts the changes, so that each ends the earlier links. */
  revision: number
}

export const emails = defineTable<EmailRow>()({
  name: 'state.emails',
  key: ['role', 'account_id'],
  columns: {
    role: 'text',
    account_id: 'bigint',
    address: 'text',
    pending: 'text',
    revision: 'bigint',
  },
})

/** The purchases and refunds whose mail may have been sent before a restore. They get no other. */
export const mailedBefore = defineTable<{ id: string }>()({
  name: 'state.mailed_before',
  key: ['id'],
  columns: { id: 'text' },
  isReadOnce: true,
})

export type OutboxRow = {
  message_id: string
  serial: number
  role: Role
  account_id: number
  /** False: there was no mail server. */
  is_given_up: boolean
  /** The whole mail, encrypted by the sender, because it may have a link. */
  sealed: string
  kept_at_ms: number
}

export const outbox = defineTable<OutboxRow>()({
  name: 'state.outbox',
  key: ['message_id'],
  columns: {
    message_id: 'text',
    serial: 'bigint',
    role: 'text',
    account_id: 'bigint',
    is_given_up: 'boolean',
    sealed: 'text',
    kept_at_ms: 'bigint',
  },
  isReadOnce: true,
})
