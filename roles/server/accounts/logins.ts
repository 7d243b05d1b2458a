/**
 * Finds the account that a username or an e-mail address names. Several accounts may answer to one
 * address, and the password decides between them (docs/internals/decisions/0071).
 */
import type { Deadline } from '../../../common/deadline.ts'
import { isGeneratedUsername } from '../../../common/office/mail.ts'
import { LOCKED_PASSWORD } from '../../../common/office/standing.ts'
import { formerUsernameKeys, usernameKey } from '../../../common/unicode.ts'
import {
  type Account__Output,
  type Candidate__Output as Candidate,
  type Credentials__Output,
  keyOfEmail,
} from '../../../db-customers/api.ts'
import { deriveKey, signText } from '../../../platform/secrets/cluster-key.ts'
import type { RoleOptions } from '../process.ts'
import type { Role } from '../sessions.ts'

export type Checked = {
  readonly account: Account__Output
  /** What the password was checked against. Empty: it was not checked. */
  readonly checkedHash: string
}

type Named = {
  readonly username: string
  /** The same text, if it is to be tried as an e-mail address too. */
  readonly email: string | undefined
  /** Of the client. */
  readonly address: string
  readonly requestId: string
}

type Login = {
  /** What a failure is counted for, and what `known` has the limits of. */
  readonly attempt: { readonly role: Role; readonly usernameKey: string; readonly address: string }
  readonly known: Credentials__Output
  /** Undefined: the password fits no account. */
  check(password: string): Promise<Checked | undefined>
}

export async function findLogin(
  { username, email, address, requestId }: Named,
  options: RoleOptions,
  deadline: Deadline,
): Promise<Login> {
  const { groups, sessions, passwords, config } = options
  const { failedLoginsPerWindow: limit, windowSeconds } = config.rateLimits
  const lookUp = async (key: string, more: { email?: string; signUpHash?: string } = {}) => {
    const attempt = { role: sessions.role, usernameKey: key, address }
    const fields = { ...attempt, email: '', ...more, limit, windowSeconds, requestId }
    return { attempt, known: await groups.customers.getCredentials(fields, { deadline }) }
  }
  /** It takes as long without a candidate. */
  const verify = async (password: string, one: Candidate | undefined) => {
    const hash = one?.passwordHash === LOCKED_PASSWORD ? undefined : one?.passwordHash
    const isRight = await passwords.verify(hash, password, address)
    return isRight && one ? checkedAs(one) : undefined
  }

  let byUsername = await lookUp(usernameKey(username))
  for (const key of formerUsernameKeys(username)) {
    if (!byUsername.known.found) byUsername = await lookUp(key)
  }
  const namesake = byUsername.known.found ? byUsername.known : undefined
  if (email === undefined) return { ...byUsername, check: (password) => verify(password, namesake) }

  const byEmail = await lookUp(keyOfEmail(email), { email })
  const signedUp = async (password: string) => {
    if (sessions.role !== 'BUYER') return undefined
    const signUpHash = await hashForSignUp(password, { email, address }, options)
    const { signedUp: one } = (await lookUp(keyOfEmail(email), { email, signUpHash })).known
    if (!one) return undefined
    return one.passwordHash === signUpHash ? checkedAs(one) : await verify(password, one)
  }
  return {
    ...byEmail,
    // Each step runs whatever the others find, so the time does not tell who has an account.
    async check(password) {
      const { holders } = byEmail.known
      const tried = holders.length > 0 ? holders : [undefined]
      const fitting: Checked[] = []
      for (const one of tried) {
        const checked = await verify(password, one)
        if (checked) fitting.push(checked)
      }
      const byName = namesake && (await verify(password, namesake))
      const unconfirmed = await signedUp(password)
      // Anybody can take an address as a username. If it came second, each login with it would
      // tell its holder whether the password fits the owner's account, and count no failure.
      return byName ?? chooseHolder(fitting) ?? unconfirmed
    },
  }
}

function checkedAs({ account, passwordHash }: Candidate): Checked | undefined {
  return account ? { account, checkedHash: passwordHash } : undefined
}

/** If several share the password too, only one that has no username to log in with is taken. */
function chooseHolder(fitting: readonly Checked[]): Checked | undefined {
  if (fitting.length === 1) return fitting[0]
  return fitting.find(({ account }) => isGeneratedUsername(account.username))
}

/**
 * The hash of an account of 0.5.0 whose address is not proven. All that share the address share the salt,
 * so a login costs one hash however many strangers have signed up with it.
 */
export function hashForSignUp(
  password: string,
  { email, address }: { readonly email: string; readonly address: string },
  { passwords, config }: Pick<RoleOptions, 'passwords' | 'config'>,
): Promise<string> {
  const key = deriveKey(config.clusterSecret, 'fingerprint')
  const salt = Buffer.from(signText(key, `salt ${email.toLowerCase()}`), 'base64url')
  return passwords.hash(password, address, salt.subarray(0, 16))
}
