/**
 * The audit log: who did what. An action may be decided by any group, or by a partner. So it is
 * written down before it begins, and marked when it has ended: none can take effect unrecorded.
 */
import { z } from 'zod'
import { succeed } from '../../common/errors.ts'
import { cutPage, selectRows } from '../../platform/postgres/tables/committed-rows.ts'
import { integer, pageLimit } from '../../replication/replica/requests.ts'
import { nextNumber } from '../../replication/state-machine/counters.ts'
import { accountKeyMessage } from '../accounts/messages.ts'
import { accounts, isErased } from '../accounts/tables.ts'
import { command, query } from '../declare.ts'
import * as field from '../fields.ts'
import type { Action__Output } from '../gen/index.ts'
import { type ActionRow, actions } from './tables.ts'

const newAction = z.object({
  operator: field.text(0, 32),
  action: field.text(1, 40),
  subject: field.text(0, 200),
  note: field.text(0, 1_000),
  account: field.accountKey.nullable(),
})

const wantedActions = z.object({
  account: field.accountKey.nullable(),
  action: field.text(0, 40),
  subjectStart: field.text(0, 200),
  cursor: field.beforeSerial,
  limit: pageLimit,
})

type Filter = { readonly name: string; readonly where: string; readonly values: readonly unknown[] }

function filterOf({ account, action, subjectStart }: z.output<typeof wantedActions>): Filter {
  if (action !== '') {
    const where = 'action = $3 AND subject >= $4 AND subject < $5'
    const values = [action, subjectStart, `${subjectStart}\u{10ffff}`]
    return { name: 'actions on a subject', where, values }
  }
  if (account === null) return { name: 'actions', where: 'true', values: [] }
  const values = [account.role, account.id]
  return { name: 'actions of an account', where: 'role = $3 AND account_id = $4', values }
}

const pageSql = (condition: string): string =>
  `SELECT * FROM state.actions WHERE serial < $1 AND ${condition} ORDER BY serial DESC LIMIT $2`

export const actionCalls = {
  beginAction: command('beginAction', {
    callers: [],
    shape: z.object({ action: newAction }),
    async apply({ action: { account, ...fields } }, tables, groupTimeMs) {
      const serial = await nextNumber('action', tables)
      const concerns = { role: account?.role ?? null, account_id: account?.id ?? null }
      const holder = account && (await tables.get(accounts, account))
      // Nothing would erase it later.
      const note = holder && isErased(holder) ? '' : fields.note
      tables.put(actions, {
        serial,
        at_ms: groupTimeMs,
        ...fields,
        note,
        ...concerns,
        is_done: false,
      })
      return succeed({ serial })
    },
    reply: ({ serial }) => ({ serial }),
  }),

  /** What is done stays in the audit log for ever. */
  endAction: command('endAction', {
    callers: [],
    shape: z.object({ serial: integer(1, Number.MAX_SAFE_INTEGER), isDone: z.boolean() }),
    async apply({ serial, isDone }, tables) {
      const action = await tables.get(actions, { serial })
      if (action === undefined || action.is_done) return succeed({})
      if (isDone) tables.put(actions, { ...action, is_done: true })
      else tables.remove(actions, { serial })
      return succeed({})
    },
    reply: (_, replayed) => ({ replayed }),
  }),

  listActions: query({
    callers: [],
    shape: wantedActions,
    async answer(request, { pool }) {
      const { cursor, limit } = request
      const { name, where, values } = filterOf(request)
      const found = await selectRows<ActionRow>(pool, name, pageSql(where), [
        cursor,
        limit + 1,
        ...values,
      ])
      const { page, last } = cutPage(found, limit)
      return { actions: page.map(actionMessage), nextCursor: String(last?.serial ?? '') }
    },
  }),
}

function actionMessage(row: ActionRow): Action__Output {
  const { serial, operator, action, subject, note, role, account_id: id } = row
  const account = role === null || id === null ? null : accountKeyMessage({ role, id })
  return { serial, operator, action, subject, note, account, atMs: row.at_ms, isDone: row.is_done }
}
