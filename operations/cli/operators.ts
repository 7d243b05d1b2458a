/** `./agora operators add`, `list`, `password`, `allow-totp`, `reset-totp` and `remove`. */
import { AppError } from '../../common/errors.ts'
import { usernameKey } from '../../common/unicode.ts'
import type { OperatorBody } from '../../office/api/marketplace-bodies.ts'
import * as requests from '../../office/api/requests.ts'
import { checked } from '../../office/work/office.ts'
import * as operators from '../../office/work/operators.ts'
import { removeTotp } from '../../office/work/totp.ts'
import { SETUP_PERIOD_MINUTES, setupCodeFor } from '../../office/work/totp-setup.ts'
import { readNewSecret } from '../../platform/terminal/secrets.ts'
import { password as rule } from '../../roles/api/fields.ts'
import { printResult, type ShownColumn, shownTime } from '../../roles/cli/output.ts'
import type { Connection } from './connection.ts'
import { printList } from '../../office/cli/print.ts'

type PasswordFlags = { readonly passwordFile?: string }

const columns: readonly ShownColumn<OperatorBody>[] = [
  { title: 'operator', value: ({ username }) => username },
  { title: 'since', value: ({ createdAt }) => shownTime(createdAt) },
  { title: 'one-time codes', value: ({ hasTotp }) => (hasTotp ? 'on' : 'off') },
]

function readPassword({ passwordFile: file }: PasswordFlags): Promise<string> {
  return readNewSecret('Password (8 to 128 characters)', {
    file,
    flag: '--password-file FILE',
    rule,
  })
}

/** So that nobody types a password twice in vain. The group decides all the same. */
async function exists(connection: Connection, username: string): Promise<boolean> {
  const key = usernameKey(checked(requests.operatorKey, { username }).username)
  const { items } = await operators.listOperators(connection.call())
  return items.some((one) => usernameKey(one.username) === key)
}

async function requireOperator(connection: Connection, username: string): Promise<void> {
  if (await exists(connection, username)) return
  throw new AppError('ACCOUNT_NOT_FOUND', { message: `There is no operator ${username}.` })
}

export async function add(
  connection: Connection,
  username: string,
  flags: PasswordFlags,
): Promise<void> {
  if (await exists(connection, username)) {
    const message = `${username} is an operator already. For a new password: ./agora operators password`
    throw new AppError('USERNAME_TAKEN', { message })
  }
  const password = await readPassword(flags)
  const added = await operators.addOperator(connection.call(), { username, password })
  printResult(connection, added, `${added.username} is an operator, and can log in at the office.`)
}

export async function list(connection: Connection): Promise<void> {
  const { items } = await operators.listOperators(connection.call())
  const whenEmpty = 'There is no operator yet. To make one: ./agora operators add NAME'
  printList(connection, { items, cursor: null }, columns, whenEmpty)
}

export async function password(
  connection: Connection,
  username: string,
  flags: PasswordFlags,
): Promise<void> {
  await requireOperator(connection, username)
  const login = { username, password: await readPassword(flags) }
  const changed = await operators.setOperatorPassword(connection.call(), login)
  printResult(connection, changed, `${changed.username} has a new password, and must log in again.`)
}

export async function allowTotp(connection: Connection, username: string): Promise<void> {
  await requireOperator(connection, username)
  const { clusterSecret } = connection.call().office.config
  const setupCode = setupCodeFor({ username, clusterSecret }, Date.now())
  const text = `The setup code for ${username} is ${setupCode}. Enter it within ${SETUP_PERIOD_MINUTES} minutes in the office,
under Settings, Operators, Turn on two-step authentication.`
  printResult(connection, { username, setupCode }, text)
}

export async function resetTotp(connection: Connection, username: string): Promise<void> {
  const reset = await removeTotp(connection.call(), username)
  const text = `${reset.username} is logged out, and the password alone logs them in again.`
  printResult(connection, reset, text)
}

export async function remove(connection: Connection, username: string): Promise<void> {
  const removed = await operators.removeOperator(connection.call(), username)
  printResult(connection, removed, `${removed.username} is no longer an operator.`)
}
