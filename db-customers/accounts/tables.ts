/** The tables of accounts, of their usernames, and of the attempts that rate limits count. */
import { assert } from '../../common/assert.ts'
import type { Tier } from '../../common/fair-queue.ts'
import type { AccountRole, DeletionState, StandingState } from '../../common/office/standing.ts'
import {
  defineTable,
  jsonb,
  nullable,
  type RowOf,
  type TableSession,
  text,
} from '../../platform/postgres/tables/tables.ts'

export type Role = AccountRole

export type Standing = {
  readonly state: StandingState
  /** The holder sees it. */
  readonly reason: string
  /** Rises with each decision of an operator, so that a products group can tell which is the latest. */
  readonly revision: number
  /** The seller's products group has yet to hear of this revision. */
  readonly isUntold: boolean
  /** It was suspended before it was approved. */
  readonly lacksApproval?: true
}

/** The latest of what a buyer had entered when the password was reset through an unconfirmed address. */
export type Hidden = {
  readonly untilMs: number
  readonly purchaseSerial: number
  readonly addressPlace: number
}

export function isErased({ deletion }: Pick<AccountRow, 'deletion'>): boolean {
  return deletion === 'erasing' || deletion === 'done'
}

export const accounts = defineTable({
  name: 'state.accounts',
  key: ['role', 'id'],
  columns: {
    role: text<Role>(),
    id: 'bigint',
    username: 'text',
    username_key: 'text',
    name: 'text',
    password_hash: 'text',
    /** Units, without those that were refunded. */
    items_purchased: 'bigint',
    created_at_ms: 'bigint',
    tier: text<Tier>(),
    /** Null: it is active, and no operator has decided anything about it. */
    standing: nullable(jsonb<Standing>()),
    deletion: nullable(text<DeletionState>()),
    /** Null: its holder sees all. */
    hidden: nullable(jsonb<Hidden>()),
  },
})

export type AccountRow = RowOf<typeof accounts>

/** For an id that a session or a purchase has. */
export async function accountAt(role: Role, id: number, tables: TableSession): Promise<AccountRow> {
  const account = await tables.get(accounts, { role, id })
  assert(account !== undefined, 'accounts are never removed')
  return account
}

export const usernames = defineTable({
  name: 'state.usernames',
  key: ['role', 'username_key'],
  columns: { role: text<Role>(), username_key: 'text', account_id: 'bigint' },
})

/** Of several accounts with one address, a code leads into the one that was used last. */
export const lastLogins = defineTable({
  name: 'state.last_logins',
  key: ['buyer_id'],
  columns: { buyer_id: 'bigint', at_ms: 'bigint' },
  isReadOnce: true,
})

export const attempts = defineTable({
  name: 'state.attempts',
  key: ['kind', 'address', 'role', 'username_key'],
  columns: {
    kind: text<
      | 'account_created'
      | 'login_failed_at_address'
      | 'login_failed_for_username'
      | 'operator_login_failed'
      | 'link_asked_at_address'
      | 'links_in_hour'
      | 'links_in_day'
      | 'code_tried'
      | 'card_digits_tried'
    >(),
    /** For mails, a digest of the mailbox (mail/rows.ts). For the tries of a code, its id. */
    address: 'text',
    /** Empty, as username_key is, in counts per address. */
    role: text<Role | ''>(),
    username_key: 'text',
    count: 'bigint',
    window_ends_at_ms: 'bigint',
  },
})

export type AttemptRow = RowOf<typeof attempts>
