/**
 * The tables of the office. Operators are kept apart from sellers and buyers, so that no call of
 * those servers can reach them.
 */
import { defineTable } from '../../platform/postgres/tables/tables.ts'
import type { Role } from '../accounts/tables.ts'

export type OperatorRow = {
  username_key: string
  username: string
  password_hash: string
  created_at_ms: number
}

export const operators = defineTable<OperatorRow>()({
  name: 'state.operators',
  key: ['username_key'],
  columns: {
    username_key: 'text',
    username: 'text',
    password_hash: 'text',
    created_at_ms: 'bigint',
  },
})

export type OperatorSessionRow = { token_hash: string; username_key: string; expires_at_ms: number }

export const operatorSessions = defineTable<OperatorSessionRow>()({
  name: 'state.operator_sessions',
  key: ['token_hash'],
  columns: { token_hash: 'text', username_key: 'text', expires_at_ms: 'bigint' },
})

/** `Action` in office.proto explains the columns. */
export type ActionRow = {
  serial: number
  at_ms: number
  operator: string
  action: string
  subject: string
  note: string
  role: Role | null
  account_id: number | null
  is_done: boolean
}

export const actions = defineTable<ActionRow>()({
  name: 'state.actions',
  key: ['serial'],
  columns: {
    serial: 'bigint',
    at_ms: 'bigint',
    operator: 'text',
    action: 'text',
    subject: 'text',
    note: 'text',
    role: 'text',
    account_id: 'bigint',
    is_done: 'boolean',
  },
})

/** By the hour, so that the office can add up the days of any time zone. Minor units. */
export type HourRow = { start_ms: number; purchases: number; amount: number; refunded: number }

export const salesByHour = defineTable<HourRow>()({
  name: 'state.sales_by_hour',
  key: ['start_ms'],
  columns: { start_ms: 'bigint', purchases: 'bigint', amount: 'bigint', refunded: 'bigint' },
})
