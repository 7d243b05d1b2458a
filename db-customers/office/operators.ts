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
import { type OperatorRow, operators, operatorSessions, operatorTotp } from './tables.ts'

export const named = z.object({ usernameKey: field.usernameKey })
export const sealedTotp = field.ascii(1, 256)
export const checkedTotp = unlessEmpty(sealedTotp)
const withPassword = named.extend({ passwordHash: field.passwordHash })
const ownSession = z.object({ tokenHash: field.tokenHash })
const newSession = named.extend({
  tokenHash: field.tokenHash,
  checkedHash: field.passwordHash,
  lastsSeconds: integer(1, 7 * 86_400),
  checkedTotp,
})
const noBytes = (value: unknown): unknown => (Object(value).length === 0 ? undefined : value)
export const keptSession = z.preprocess(noBytes, unlessEmpty(field.tokenHash))

/** A stored result has `hasTotp` only if it is true, because those of old log entries lack it. */
type StoredOperator = Omit<Operator__Output, 'hasTotp'> & { readonly hasTotp?: true }

const OPERATORS_LISTED_MAX = 1_000

const endSessionsSql =
  'DELETE FROM state.operator_sessions WHERE username_key = $1 AND token_hash <> $2'
const listSql = `
  SELECT operators.*, operator_totp.sealed IS NOT NULL AS has_totp
  FROM state.operators LEFT JOIN state.operator_totp USING (username_key)
  ORDER BY username_key LIMIT $1`
const expired = { table: operatorSessions, where: 'expires_at_ms < $1' }

/** A count of its own, so that visitors of the shop cannot lock the office. */
const failuresAt = (address: string): AttemptKey => ({
  kind: 'operator_login_failed',
  address,
  role: '',
  username_key: '',
})

export const noOperator = { message: 'There is no such operator' }

export const operatorCalls = {
  addOperator: command('addOperator', {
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
      return succeed(operatorMessage(row, false))
    },
    reply: operatorReply,
  }),

  setOperatorPassword: command('setOperatorPassword', {
    callers: [],
    refusals: ['ACCOUNT_NOT_FOUND'],
    shape: withPassword.extend({ tokenHash: keptSession }),
    async apply({ usernameKey: username_key, passwordHash, tokenHash = '' }, tables) {
      const operator = await tables.get(operators, { username_key })
      if (operator === undefined) return refuse('ACCOUNT_NOT_FOUND', noOperator)
      await endSessions(username_key, tokenHash, tables)
      tables.put(operators, { ...operator, password_hash: passwordHash })
      const totp = await tables.get(operatorTotp, { username_key })
      return succeed(operatorMessage(operator, totp !== undefined))
    },
    reply: operatorReply,
  }),

  removeOperator: command('removeOperator', {
    callers: [],
    refusals: ['ACCOUNT_NOT_FOUND'],
    shape: named,
    async apply({ usernameKey: username_key }, tables) {
      const operator = await tables.get(operators, { username_key })
      if (operator === undefined) return refuse('ACCOUNT_NOT_FOUND', noOperator)
      await endSessions(username_key, '', tables)
      tables.remove(operators, { username_key })
      const totp = await tables.get(operatorTotp, { username_key })
      if (totp) tables.remove(operatorTotp, { username_key })
      return succeed(operatorMessage(operator, totp !== undefined))
    },
    reply: operatorReply,
  }),

  listOperators: query({
    callers: [],
    shape: z.object({}),
    async answer(_, { pool }) {
      type Row = OperatorRow & { readonly has_totp: boolean }
      const rows = await selectRows<Row>(pool, 'operators', listSql, [OPERATORS_LISTED_MAX])
      return { operators: rows.map((row) => operatorMessage(row, row.has_totp)) }
    },
  }),

  getOperatorCredentials: query({
    callers: [],
    shape: named.extend({ address: field.clientAddress, limit: field.attemptLimit }),
    async answer({ usernameKey, address, limit }, source, { groupTimeMs }) {
      const [operator] = await findRows(source, operators, [{ username_key: usernameKey }])
      const [totp] = await findRows(source, operatorTotp, [{ username_key: usernameKey }])
      const allowance = await findAllowance(source, [failuresAt(address)], limit, groupTimeMs())
      const passwordHash = operator?.password_hash ?? ''
      return { passwordHash, sealedTotp: totp?.sealed ?? '', ...allowance }
    },
  }),

  recordFailedOperatorLogin: command('recordFailedOperatorLogin', {
    callers: [],
    shape: z.object({ address: field.clientAddress, windowSeconds: field.windowSeconds }),
    async apply({ address, windowSeconds }, tables, groupTimeMs) {
      await countAttempt(failuresAt(address), windowSeconds, tables, groupTimeMs)
      return succeed({})
    },
    reply: (_, replayed) => ({ replayed }),
  }),

  createOperatorSession: command('createOperatorSession', {
    callers: [],
    refusals: ['BAD_CREDENTIALS'],
    shape: newSession,
    apply: createSession,
    reply: operatorReply,
  }),

  checkOperatorSession: query({
    callers: [],
    refusals: ['UNAUTHENTICATED', 'SESSION_EXPIRED'],
    shape: ownSession.extend({ asksForCodes: z.boolean() }),
    async answer({ tokenHash, asksForCodes }, source, { groupTimeMs }) {
      const [session] = await findRows(source, operatorSessions, [{ token_hash: tokenHash }])
      const keys = session ? [{ username_key: session.username_key }] : []
      const [operator] = await findRows(source, operators, keys)
      if (!session || !operator) throw new AppError('UNAUTHENTICATED')
      const [totp] = await findRows(source, operatorTotp, keys)
      // A caller that asks for no codes would change the password, or add an operator, without one.
      if (totp && !asksForCodes) throw new AppError('UNAUTHENTICATED')
      if (session.expires_at_ms < groupTimeMs()) throw new AppError('SESSION_EXPIRED')
      return operatorReply(operatorMessage(operator, totp !== undefined), false)
    },
  }),

  endOperatorSession: command('endOperatorSession', {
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
  login: z.output<typeof newSession>,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<StoredOperator>> {
  const { usernameKey: username_key, checkedHash, checkedTotp, tokenHash, lastsSeconds } = login
  const operator = await tables.get(operators, { username_key })
  if (operator?.password_hash !== checkedHash) return refuse('BAD_CREDENTIALS')
  const totp = await tables.get(operatorTotp, { username_key })
  // This also refuses a login for which no code was checked.
  if (totp?.sealed !== checkedTotp) return refuse('BAD_CREDENTIALS')
  await changeSome(expired, [groupTimeMs], tables)
  const expires_at_ms = groupTimeMs + lastsSeconds * 1000
  tables.put(operatorSessions, { token_hash: tokenHash, username_key, expires_at_ms })
  return succeed(operatorMessage(operator, totp !== undefined))
}

/** `keptHash` may be empty. */
export async function endSessions(
  usernameKey: string,
  keptHash: string,
  tables: TableSession,
): Promise<void> {
  await tables.execute(endSessionsSql, [usernameKey, keptHash], [operatorSessions])
}

export function operatorMessage(row: OperatorRow, hasTotp: boolean): StoredOperator {
  return { username: row.username, createdAtMs: row.created_at_ms, ...(hasTotp && { hasTotp }) }
}

export function operatorReply(operator: StoredOperator, replayed: boolean): OperatorReply__Output {
  return { operator: { hasTotp: false, ...operator }, replayed }
}
