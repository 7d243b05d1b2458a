/** The largest accounts, sessions and carts, for the stories of the customers group. */
import { recipientLimits } from '../../../../common/orders/address.ts'
import { NAME_LENGTH_MAX } from '../../../../common/unicode.ts'
import type { CustomersCommand } from '../../../../db-customers/calls.ts'
import { carts } from '../../../../db-customers/carts/tables.ts'
import { sessions } from '../../../../db-customers/sessions/tables.ts'
import type { Group, Story } from '../group.ts'
import { bytes, letters, text } from '../values.ts'

type Type = CustomersCommand['type']
export type Customers = Group<Type>

export const story = <const Covered extends Type>(given: Story<Type, Covered>) => given

/** The default of SESSIONS_MAX. */
export const SESSIONS = 100

export const role = 'BUYER'
export const account = { role, id: 1 }
export const passwordHash = letters(512)
export const client = { address: letters(64), limit: 1_000_000, windowSeconds: 60 }

export const newNames = () => ({
  username: text(NAME_LENGTH_MAX),
  usernameKey: text(18 * NAME_LENGTH_MAX),
})

export const newAccount = () => ({
  role,
  name: text(NAME_LENGTH_MAX),
  passwordHash,
  ...newNames(),
  ...client,
})

/** Also serves as the request of a call that acts for the session. */
export const newSession = () => ({
  role,
  accountId: account.id,
  tokenHash: bytes(32),
  checkedHash: passwordHash,

  idleTimeoutSeconds: 600,
  address: client.address,
  program: text(200),
  sessionsMax: SESSIONS,
})

export type Session = ReturnType<typeof newSession>

export async function logIn(group: Customers, count = 1): Promise<Session> {
  const session = newSession()
  await group.prepare('createSession', session)
  const own = `token_hash = '${session.tokenHash.toString('hex')}'`
  const other = { token_hash: 'md5(token_hash || n) || md5(n::text)' }
  for (const table of [sessions, carts]) await group.copyRow(table, count - 1, other, own)
  return session
}

export const newRecipient = () => ({
  ...Object.fromEntries(Object.entries(recipientLimits).map(([name, max]) => [name, text(max)])),
  country: 'US',
})

export const longestEmail = (): string =>
  `${letters(64)}@${letters(63)}.${letters(63)}.${letters(57)}.com`
