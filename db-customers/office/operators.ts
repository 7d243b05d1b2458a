/** The accounts of operators and their sessions. Only whoever has the whole secret may call these. */
import { z } from 'zod'
import { AppError, type Outcome, refuse, succeed } from '../../common/errors.ts'
import { findRows, selectRows } from '../../platform/postgres/tables/committed-rows.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { integer, unlessEmpty } from '../../replication/replica/requests.ts'
import { changeSome } from '../../replication/state-machine/steps.ts'
import { type AttemptKey, countAttempt, findAllowance } from '../accounts/attempts.ts'
import { command, query } from '../declare.ts'
import * as field from '../fields.ts'
import type { Operator__Output, OperatorReply__Output } from '../gen/index.ts'
import { type OperatorRow, operators, operatorSessions } from './tables.ts'

const named = z.object({ usernameKey: field.usernameKey })
const withPassword = named.extend({ passwordHash: field.passwordHash })
const ownSession = z.object({ tokenHash: field.tokenHash })
const newSession = named.extend({
  tokenHash: field.tokenHash,
  checkedHash: field.passwordHash,
  lastsSeconds: integer(1, 7 * 86_400),
})
const noBytes = (value: unknown): unknown => (Object(value).length === 0 ? undefined : value)

const OPERATORS_LISTED_MAX = 1_000

const endSessionsSql =
  'DELETE FROM state.operator_sessions WHERE username_key = $1 AND token_hash <> $2'
const expired = { table: operatorSessions, where: 'expires_at_ms < $1' }

/** A count of its own, so that visitors of the shop cannot lock the office. */
const failuresAt = (address: string): AttemptKey => ({
  kind: 'operator_login_failed',
  address,
  role: '',
  username_key: '',
})

const noOperator = { message: 'There is no such operator' }

export const operatorCalls = {
  addOperator: command('addOperator', {
    since: 13,
    callers: [],
    refusals: ['USERNAME_TAKEN'],
    shape: withPassword.extend({ username: field.username }),
    async apply({ username, usernameKey: username_key, passwordHash }, tables, groupTimeMs) {
      if (await tables.get(operators, { username_key })) {
        return refuse('USERNAME_TAKEN', { message: `There is an operator ${username} already` })
      }
      const row = {
        username_key,
        username,
        password_hash: passwordHash,
        created_at_ms: groupTimeMs,
      }
      tables.put(operators, row)
      return succeed(operatorMessage(row))
    },
    reply: operatorReply,
  }),

  setOperatorPassword: command('setOperatorPassword', {
    since: 13,
    callers: [],
    refusals: ['ACCOUNT_NOT_FOUND'],
    shape: withPassword.extend({ tokenHash: z.preprocess(noBytes, unlessEmpty(field.tokenHash)) }),
    async apply({ usernameKey: username_key, passwordHash, tokenHash = '' }, tables) {
      const operator = await tables.get(operators, { username_key })
      if (operator === undefined) return refuse('ACCOUNT_NOT_FOUND', noOperator)
      await tables.execute(endSessionsSql, [username_key, tokenHash], [operatorSessions])
      tables.put(operators, { ...operator, password_hash: passwordHash })
      return succeed(operatorMessage(operator))
    },
    reply: operatorReply,
  }),

  removeOperator: command('removeOperator', {
    since: 13,
    callers: [],
    refusals: ['ACCOUNT_NOT_FOUND'],
    shape: named,
    async apply({ usernameKey: username_key }, tables) {
      const operator = await tables.get(operators, { username_key })
      if (operator === undefined) return refuse('ACCOUNT_NOT_FOUND', noOperator)
      await tables.execute(endSessionsSql, [username_key, ''], [operatorSessions])
      tables.remove(operators, { username_key })
      return succeed(operatorMessage(operator))
    },
    reply: operatorReply,
  }),

  listOperators: query({
    callers: [],
    shape: z.object({}),
    async answer(_, { pool }) {
      const text = 'SELECT * FROM state.operators ORDER BY username_key LIMIT $1'
      const rows = await selectRows<OperatorRow>(pool, 'operators', text, [OPERATORS_LISTED_MAX])
      return { operators: rows.map(operatorMessage) }
    },
  }),

  getOperatorCredentials: query({
    callers: [],
    shape: named.extend({ address: field.clientAddress, limit: field.attemptLimit }),
    async answer({ usernameKey, address, limit }, source, { groupTimeMs }) {
      const [operator] = await findRows(source, operators, [{ username_key: usernameKey }])
      const allowance = await findAllowance(source, [failuresAt(address)], limit, groupTimeMs())
      return { passwordHash: operator?.password_hash ?? '', ...allowance }
    },
  }),

  recordFailedOperatorLogin: command('recordFailedOperatorLogin', {
    since: 13,
    callers: [],
    shape: z.object({ address: field.clientAddress, windowSeconds: field.windowSeconds }),
    async apply({ address, windowSeconds }, tables, groupTimeMs) {
      await countAttempt(failuresAt(address), windowSeconds, tables, groupTimeMs)
      return succeed({})
    },
    reply: (_, replayed) => ({ replayed }),
  }),

  createOperatorSession: command('createOperatorSession', {
    since: 13,
    callers: [],
    refusals: ['BAD_CREDENTIALS'],
    shape: newSession,
    apply: createSession,
    reply: operatorReply,
  }),

  checkOperatorSession: query({
    callers: [],
    refusals: ['UNAUTHENTICATED', 'SESSION_EXPIRED'],
    shape: ownSession,
    async answer({ tokenHash }, source, { groupTimeMs }) {
      const [session] = await findRows(source, operatorSessions, [{ token_hash: tokenHash }])
      const keys = session ? [{ username_key: session.username_key }] : []
      const [operator] = await findRows(source, operators, keys)
      if (!session || !operator) throw new AppError('UNAUTHENTICATED')
      if (session.expires_at_ms < groupTimeMs()) throw new AppError('SESSION_EXPIRED')
      return operatorReply(operatorMessage(operator), false)
    },
  }),

  endOperatorSession: command('endOperatorSession', {
    since: 13,
    callers: [],
    refusals: ['UNAUTHENTICATED'],
    shape: ownSession,
    async apply({ tokenHash: token_hash }, tables) {
      if (!(await tables.get(operatorSessions, { token_hash }))) return refuse('UNAUTHENTICATED')
      tables.remove(operatorSessions, { token_hash })
      return succeed({})
    },
    reply: (_, replayed) => ({ replayed }),
  }),
}

/** Also removes some sessions that have expired, of all operators. */
async function createSession(
  { usernameKey: username_key, checkedHash, tokenHash, lastsSeconds }: z.output<typeof newSession>,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<Operator__Output>> {
  const operator = await tables.get(operators, { username_key })
  if (operator?.password_hash !== checkedHash) return refuse('BAD_CREDENTIALS')
  await changeSome(expired, [groupTimeMs], tables)
  const expires_at_ms = groupTimeMs + lastsSeconds * 1000
  tables.put(operatorSessions, { token_hash: tokenHash, username_key, expires_at_ms })
  return succeed(operatorMessage(operator))
}

function operatorMessage({ username, created_at_ms }: OperatorRow): Operator__Output {
  return { username, createdAtMs: created_at_ms }
}

function operatorReply(operator: Operator__Output, replayed: boolean): OperatorReply__Output {
  return { operator, replayed }
}
