/** The commands of `./agora operators`. */
import type { Command } from 'commander'
import { AppError } from '../../common/errors.ts'
import { usernameKey } from '../../common/unicode.ts'
import * as requests from '../../office/api/requests.ts'
import type { Connection } from '../../office/cli/connection.ts'
import { checked } from '../../office/work/office.ts'
import {
  createOperator,
  listOperators,
  removeOperator,
  setOperatorPassword,
} from '../../office/work/operators.ts'
import { SETUP_PERIOD_MINUTES, setupCodeFor } from '../../office/work/totp-setup.ts'
import { removeTotp } from '../../office/work/totp.ts'
import { readNewSecret } from '../../platform/terminal/secrets.ts'
import { password as rule } from '../../roles/api/fields.ts'
import { printResult } from '../../roles/cli/output.ts'
import { addDeclared, addOfficeCommand, connected } from './flags.ts'

export function addCommands(group: Command): void {
  const passwordFile = [
    '--password-file <file>',
    'read the password from the first line of this file (- is standard input)',
  ] as const
  addOfficeCommand(group, 'add <username>', 'add an operator; asks for a password')
    .option(...passwordFile)
    .action(connected(add))
  addDeclared(group, listOperators)
  addOfficeCommand(group, 'password <username>', 'set a new password, and end all their logins')
    .option(...passwordFile)
    .action(connected(password))
  addOfficeCommand(
    group,
    'allow-totp <username>',
    'print the setup code with which they turn on one-time codes',
  ).action(connected(allowTotp))
  addOfficeCommand(
    group,
    'reset-totp <username>',
    'turn their one-time codes off, and end all their logins',
  ).action(connected(resetTotp))
  addDeclared(group, removeOperator)
}

type PasswordFlags = { readonly passwordFile?: string }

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
  const { items } = await listOperators.perform(connection.call())
  return items.some((one) => usernameKey(one.username) === key)
}

async function requireOperator(connection: Connection, username: string): Promise<void> {
  if (await exists(connection, username)) return
  throw new AppError('ACCOUNT_NOT_FOUND', { message: `There is no operator ${username}.` })
}

async function add(connection: Connection, username: string, flags: PasswordFlags): Promise<void> {
  if (await exists(connection, username)) {
    const message = `${username} is an operator already. For a new password: ./agora operators password`
    throw new AppError('USERNAME_TAKEN', { message })
  }
  const password = await readPassword(flags)
  const added = await createOperator(connection.call(), { username, password })
  printResult(connection, added, `${added.username} is an operator, and can log in at the office.`)
}

async function password(
  connection: Connection,
  username: string,
  flags: PasswordFlags,
): Promise<void> {
  await requireOperator(connection, username)
  const login = { username, password: await readPassword(flags) }
  const changed = await setOperatorPassword(connection.call(), login)
  printResult(connection, changed, `${changed.username} has a new password, and must log in again.`)
}

async function allowTotp(connection: Connection, username: string): Promise<void> {
  await requireOperator(connection, username)
  const { clusterSecret } = connection.call().office.config
  const setupCode = setupCodeFor({ username, clusterSecret }, Date.now())
  const text = `The setup code for ${username} is ${setupCode}. Enter it within ${SETUP_PERIOD_MINUTES} minutes in the office,
under Settings, Operators, Turn on two-step authentication.`
  printResult(connection, { username, setupCode }, text)
}

async function resetTotp(connection: Connection, username: string): Promise<void> {
  const reset = await removeTotp(connection.call(), username)
  const text = `${reset.username} is logged out, and the password alone logs them in again.`
  printResult(connection, reset, text)
}
