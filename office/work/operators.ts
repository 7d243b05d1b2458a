/** The accounts of operators. Names and passwords follow the rules of all other accounts. */
import { assert } from '../../common/assert.ts'
import { AppError } from '../../common/errors.ts'
import { usernameKey } from '../../common/unicode.ts'
import type { Operator__Output } from '../../db-customers/api.ts'
import { page } from '../../roles/api/bodies.ts'
import { type ShownColumn, shownTime } from '../../roles/cli/output.ts'
import { given, timeOf } from '../../roles/server/wire.ts'
import { operator, type OperatorBody } from '../api/marketplace-bodies.ts'
import * as requests from '../api/requests.ts'
import { printList } from '../cli/print.ts'
import { type Entry, wasBegun, withAuditLog } from './audit-log.ts'
import { operationsOf } from './define.ts'
import { checked, type OfficeCall } from './office.ts'

const define = operationsOf('Operators')

export function operatorIn(reply: { readonly operator: Operator__Output | null }): OperatorBody {
  assert(reply.operator !== null, 'a reply about an operator contains it')
  const { username, createdAtMs, hasTotp } = reply.operator
  return { username, createdAt: timeOf(createdAtMs), hasTotp }
}

const columns: readonly ShownColumn<OperatorBody>[] = [
  { title: 'operator', value: ({ username }) => username },
  { title: 'since', value: ({ createdAt }) => shownTime(createdAt) },
  { title: 'one-time codes', value: ({ hasTotp }) => (hasTotp ? 'on' : 'off') },
]

/** All of them, by username. */
export const listOperators = define({
  route: 'GET /v1/operators',
  summary: 'List the operators',
  answer: page(operator),
  async run(call) {
    const { operators } = await call.office.customers.listOperators(
      { context: {} },
      call.withDeadline(),
    )
    return { items: operators.map((operator) => operatorIn({ operator })), next: null }
  },
  command: {
    name: 'list',
    description: 'list the operators, and who has one-time codes',
    print({ items }, connection) {
      const whenEmpty = 'There is no operator yet. To make one: ./agora operators add NAME'
      printList(connection, { items, cursor: null }, columns, whenEmpty)
    },
  },
})

async function credentialsOf({ office, operator }: OfficeCall, request: requests.LoginRequest) {
  const { username, password } = checked(requests.newOperator, request)
  const passwordHash = await (await office.passwords()).hash(password, operator)
  return { username, usernameKey: usernameKey(username), passwordHash }
}

/** USERNAME_TAKEN */
export async function createOperator(
  call: OfficeCall,
  request: requests.LoginRequest,
): Promise<OperatorBody> {
  const credentials = await credentialsOf(call, request)
  const entry = { action: 'add operator', subject: `operator ${credentials.username}` }
  const added = await withAuditLog(call, entry, ({ context }) =>
    call.office.customers.addOperator(
      { ...credentials, context: context('add') },
      call.withDeadline(),
    ),
  )
  return operatorIn(added)
}

function passwordEntry(username: string): Entry {
  return { action: 'set password', subject: `operator ${username}` }
}

/** Whether the caller has asked to change their password with this idempotency key before. */
export function repeatsPasswordChange(call: OfficeCall): Promise<boolean> {
  return wasBegun(call, passwordEntry(call.operator))
}

/**
 * Ends the operator's sessions, except the one with `tokenHash`. It does not ask for the current
 * password: the route does, and the command line has the cluster's secret. ACCOUNT_NOT_FOUND.
 */
export async function setOperatorPassword(
  call: OfficeCall,
  request: requests.LoginRequest,
  tokenHash?: Buffer,
): Promise<OperatorBody> {
  const { username, ...credentials } = await credentialsOf(call, request)
  const changed = await withAuditLog(call, passwordEntry(username), ({ context }) => {
    const change = { ...credentials, ...given({ tokenHash }), context: context('password') }
    return call.office.customers.setOperatorPassword(change, call.withDeadline())
  })
  return operatorIn(changed)
}

export const removeOperator = define({
  route: 'DELETE /v1/operators/{username}',
  summary: 'Remove another operator, whose sessions end',
  params: requests.operatorKey,
  answer: operator,
  problems: ['ACCOUNT_NOT_FOUND', 'FORBIDDEN'],
  async run(call, { username }) {
    const key = usernameKey(username)
    if (key === usernameKey(call.operator)) {
      throw new AppError('FORBIDDEN', {
        message: 'You cannot remove yourself. Another operator can',
      })
    }
    const entry = { action: 'remove operator', subject: `operator ${username}` }
    const removed = await withAuditLog(call, entry, ({ context }) => {
      const removal = { context: context('remove'), usernameKey: key }
      return call.office.customers.removeOperator(removal, call.withDeadline())
    })
    return operatorIn(removed)
  },
  command: {
    name: 'remove',
    description: 'remove an operator, and end their logins',
    arguments: { username: '' },
    print: ({ username }) => `${username} is no longer an operator.`,
  },
})
