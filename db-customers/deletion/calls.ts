/**
 * Deletes accounts (docs/internals/decisions/0053). Any buyer server drives the steps, and may
 * repeat each:
 *
 *   waiting   the holder or the operator has asked. The account can only finish its open orders.
 *   erasing   nothing is open any more, and `eraseAccount` has erased its rows here.
 *   done      the products groups have erased theirs, and `eraseTraces` all that is left here.
 */
import { z } from 'zod'
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import {
  cutPage,
  type ReadSource,
  selectRows,
} from '../../platform/postgres/tables/committed-rows.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { pageLimit } from '../../replication/replica/requests.ts'
import { isGroupAt } from '../../replication/state-machine/state-tables.ts'
import {
  mapObjects,
  rewriteTraces,
  traceCursor,
  type Traces,
} from '../../replication/state-machine/traces.ts'
import { accountKeyMessage } from '../accounts/messages.ts'
import type { AccountView } from '../accounts/outcomes.ts'
import { provenAccount } from '../accounts/passwords.ts'
import { type AccountRow, accounts } from '../accounts/tables.ts'
import { command, query } from '../declare.ts'
import * as field from '../fields.ts'
import type { Deletions__Output } from '../gen/index.ts'
import type { PurchaseView } from '../purchases/outcomes.ts'
import { erasedNames, eraseMore, eraseRows } from './erase.ts'

const oneAccount = z.object({ account: field.accountKey })

const deletionPage = z.object({
  cursor: z
    .string()
    .regex(/^(|(buyer|seller)-\d{1,15})$/, { error: 'must be empty or an earlier cursor' }),
  limit: pageLimit,
})

/** The cursor while rows are left that `eraseAccount` has not reached. */
const MORE_ROWS = 'e'

const erasure = z.object({
  accounts: z.array(field.accountKey).max(100),
  cursor: traceCursor.or(z.literal(MORE_ROWS)),
})

const isPayingSql = (buyerId: string): string => `(
  EXISTS (
    SELECT FROM state.purchases WHERE buyer_id = ${buyerId} AND state NOT IN ('completed', 'failed')
  ) OR EXISTS (
    SELECT FROM state.refunds JOIN state.purchases ON purchases.id = purchase_id
    WHERE buyer_id = ${buyerId} AND refunds.state IN ('pending', 'repaid')
  ))`

const deletionsSql = `
  SELECT role, id, deletion, role = 'buyer' AND ${isPayingSql('accounts.id')} AS is_paying
  FROM state.accounts WHERE deletion IN ('waiting', 'erasing') AND (role, id) > ($1, $2)
  ORDER BY role, id LIMIT $3`

export const deletionCalls = {
  askForDeletion: command('askForDeletion', {
    callers: ['sellers', 'buyers'],
    refusals: ['UNAUTHENTICATED', 'SESSION_EXPIRED', 'WRONG_PASSWORD'],
    shape: field.provenSession,
    async apply(body, tables, groupTimeMs) {
      const found = await provenAccount(body, tables, groupTimeMs)
      return found.ok ? beginDeletion(found.value, tables) : found
    },
    reply: (_, replayed) => ({ replayed }),
  }),

  deleteAccount: command('deleteAccount', {
    callers: [],
    refusals: ['ACCOUNT_NOT_FOUND'],
    shape: oneAccount,
    async apply({ account }, tables) {
      const found = await tables.get(accounts, account)
      return found ? beginDeletion(found, tables) : refuse('ACCOUNT_NOT_FOUND')
    },
    reply: (_, replayed) => ({ replayed }),
  }),

  listDeletions: query({ callers: ['buyers'], shape: deletionPage, answer: listDeletions }),

  /** The caller has found no open order. It looks again afterwards, for a last return. */
  eraseAccount: command('eraseAccount', {
    callers: ['buyers'],
    refusals: ['FORBIDDEN', 'PURCHASE_IN_PROGRESS'],
    shape: oneAccount,
    async apply({ account: key }, tables) {
      const account = await tables.get(accounts, key)
      if (!account?.deletion) return refuse('FORBIDDEN', { message: 'Nobody has asked for this' })
      if (account.deletion !== 'waiting') return succeed({})
      const { rows } = await tables.select(`SELECT ${isPayingSql('$1')} AS is_paying`, [key.id])
      if (key.role === 'buyer' && rows[0]?.is_paying) return refuse('PURCHASE_IN_PROGRESS')
      await eraseRows(account, tables)
      return succeed({})
    },
    reply: (_, replayed) => ({ replayed }),
  }),

  eraseTraces: command('eraseTraces', {
    callers: ['buyers'],
    shape: erasure,
    apply: eraseTraces,
    reply: ({ nextCursor }) => ({ nextCursor }),
  }),
}

function beginDeletion(account: AccountRow, tables: TableSession): Outcome<object> {
  if (account.deletion === null) tables.put(accounts, { ...account, deletion: 'waiting' })
  return succeed({})
}

async function listDeletions(
  { cursor, limit }: z.output<typeof deletionPage>,
  { pool }: ReadSource,
): Promise<Deletions__Output> {
  const [role = '', id = 0] = cursor.split('-')
  type Found = Pick<AccountRow, 'role' | 'id'> & { deletion: string; is_paying: boolean }
  const found = await selectRows<Found>(pool, 'deletions', deletionsSql, [role, id, limit + 1])
  const { page, last } = cutPage(found, limit)
  return {
    deletions: page.map((row) => {
      return { account: accountKeyMessage(row), deletion: row.deletion, isPaying: row.is_paying }
    }),
    nextCursor: last ? `${last.role}-${last.id}` : '',
  }
}

/** Only for accounts that are `erasing`. The last round makes them `done`. */
async function eraseTraces(
  { accounts: keys, cursor }: z.output<typeof erasure>,
  tables: TableSession,
): Promise<Outcome<{ nextCursor: string }>> {
  const erasing: AccountRow[] = []
  for (const key of keys) {
    const account = await tables.get(accounts, key)
    if (account?.deletion === 'erasing') erasing.push(account)
  }
  if (erasing.length === 0) return succeed({ nextCursor: '' })
  const from = cursor === MORE_ROWS ? '' : cursor
  if (from === '' && (await isGroupAt('0.4.0', tables))) {
    for (const account of erasing) {
      if (await eraseMore(account, tables)) return succeed({ nextCursor: MORE_ROWS })
    }
  }
  const nextCursor = await rewriteTraces(from, tracesOf(erasing), tables)
  if (nextCursor === '') {
    for (const account of erasing) tables.put(accounts, { ...account, deletion: 'done' })
  }
  return succeed({ nextCursor })
}

type Erased = readonly Pick<AccountRow, 'role' | 'id'>[]

/** Where stored results and the feed have copies of what erase.ts has erased. */
function tracesOf(erased: Erased): Traces {
  const ids = erased.map(({ id }) => id).join('|')
  return {
    resultsWith: `"(buyer_)?id": (${ids})[,}]|USERNAME_TAKEN`,
    result: (outcome) => inResult(outcome, erased),
    changes: {
      keys: erased.map(({ role, id }) => `${role}-${id}`),
      rewrite({ kind, data }) {
        if (kind !== 'account') return data
        const shown = JSON.parse(data)
        const { username, name } = erasedNames(shown.id)
        return JSON.stringify({ ...shown, username, name })
      },
    },
  }
}

async function inResult(outcome: Outcome<unknown>, erased: Erased): Promise<Outcome<unknown>> {
  if (outcome.ok) {
    return { ...outcome, value: await mapObjects(outcome.value, (one) => inView(one, erased)) }
  }
  // Its message has a username, and nothing says whose it is.
  return outcome.code === 'USERNAME_TAKEN' ? { ok: false, code: outcome.code } : outcome
}

/** Knows accounts and purchases by their columns. */
function inView(view: object, erased: Erased): object {
  const isErased = (role: string, id: number): boolean =>
    erased.some((one) => one.role === role && one.id === id)
  if ('username_key' in view) {
    const { standing: _, ...account } = view as AccountView
    return isErased(account.role, account.id) ? { ...account, ...erasedNames(account.id) } : view
  }
  if (!('card_last4' in view)) return view
  const { facts: _, screening, ...purchase } = view as PurchaseView
  if (!isErased('buyer', purchase.buyer_id)) return view
  return { ...purchase, ...(screening && { screening: { ...screening, note: '' } }) }
}
