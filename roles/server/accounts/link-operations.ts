/**
 * Confirms an e-mail address, and resets a forgotten password. These operations need no session: the
 * token of a link shows that its holder reads the account's mail.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import type { Request } from 'express'
import type { Deadline } from '../../../common/deadline.ts'
import { AppError } from '../../../common/errors.ts'
import { CONFIRMATION_NEEDS_PASSWORD, isEmail, type LinkKind } from '../../../common/office/mail.ts'
import { formerUsernameKeys, usernameKey } from '../../../common/unicode.ts'
import type { Account__Output, Contact__Output } from '../../../db-customers/api.ts'
import type { Api } from '../../../platform/http/api.ts'
import { clientAddressOf } from '../../../platform/http/rate-limit.ts'
import * as field from '../../api/fields.ts'
import { AttemptCounter } from '../attempt-limits.ts'
import { type WriteContext, writeContext, writeOnce } from '../groups.ts'
import type { RoleOptions } from '../process.ts'
import { hasEnded } from '../sessions.ts'
import { keyOf } from '../writes.ts'
import { tidyEmail } from '../../api/email-address.ts'
import * as operations from '../../operations/email.ts'
import { clientLimitOf, readContact } from './email-operations.ts'
import { type Link, linkIn } from './link-tokens.ts'
import { type AccountOptions, type Call, isAnswered } from './password-check.ts'

/** The group does a little more for an account that exists. This time hides the difference. */
const RESET_ANSWER_MIN_MS = 200

export function addLinkOperations(api: Api, options: AccountOptions): void {
  addConfirmation(api, options)
  addAskForReset(api, options)
  addReset(api, options)
}

function addConfirmation(api: Api, options: AccountOptions): void {
  api.operation(operations.confirmEmail, async (call) => {
    const { body, deadline } = call
    const { write, works, contact } = await openLink('confirm', body, call, options)
    const signedUp = works && contact?.signUpEmail ? contact.account : null
    if (signedUp) await requireHolder(call, { account: signedUp, password: body.password }, options)
    const confirmation = { ...write, isHolder: signedUp !== null }
    const { replayed } = await options.groups.customers.confirmEmail(confirmation, { deadline })
    return { replayed }
  })
}

/** WRONG_PASSWORD unless the request has the account's password, or one of its sessions. */
async function requireHolder(
  call: Call,
  {
    account,
    password,
  }: { readonly account: Account__Output; readonly password?: string | undefined },
  { sessions, checkPassword }: AccountOptions,
): Promise<void> {
  if (password !== undefined) {
    if (await checkPassword(call, { username: account.username, isUsername: true, password }))
      return
    throw new AppError('WRONG_PASSWORD')
  }
  const session = await sessions.check(call.request, call.deadline).catch((error: unknown) => {
    if (!hasEnded(error)) throw error
  })
  if (session?.account.id !== account.id) {
    throw new AppError('WRONG_PASSWORD', { message: CONFIRMATION_NEEDS_PASSWORD })
  }
}

function addAskForReset(api: Api, options: RoleOptions): void {
  const { groups, sessions, config } = options
  const { failedLoginsPerWindow, windowSeconds } = config.rateLimits
  // The group has the exact limit, but its refusal costs a write. This leaves room for repeats.
  const refusal = 'Too many mails have been asked for'
  const attempts = new AttemptCounter(2 * failedLoginsPerWindow, windowSeconds, refusal)
  api.operation(
    operations.askForPasswordReset,
    async ({ request, body: { usernameOrEmail: typed }, deadline }) => {
      attempts.count(request)
      const earliest = sleep(RESET_ANSWER_MIN_MS)
      const email = tidyEmail(typed)
      const fields = {
        role: sessions.role,
        // A username can look like an address, so such a text is tried as both.
        usernameKey: field.isUsername(typed) ? await storedKeyOf(typed, options, deadline) : '',
        email: isEmail(email) ? email : '',
        client: clientLimitOf(request, options),
      }
      const { replayed } = await writeOnce(keyOf(request, typed, options), 'ask', (context) =>
        groups.customers.askForReset({ ...fields, context }, { deadline }),
      )
      await earliest
      return { status: 202, replayed }
    },
  )
}

/** The key under which an account has this username. The calls depend on the text alone. */
async function storedKeyOf(
  username: string,
  { groups, sessions: { role } }: RoleOptions,
  deadline: Deadline,
): Promise<string> {
  const usual = usernameKey(username)
  const former = formerUsernameKeys(username)
  if (former.length === 0) return usual
  const keys = [usual, ...former]
  const known = await Promise.all(
    keys.map((key) => groups.customers.getCredentials({ role, usernameKey: key }, { deadline })),
  )
  return keys[known.findIndex(({ found }) => found)] ?? usual
}

function addReset(api: Api, options: RoleOptions): void {
  const { groups, passwords } = options
  api.operation(operations.resetPassword, async ({ request, body, deadline }) => {
    const { token, cardLast4 = '' } = body
    const opened = await openLink('reset', { token, cardLast4 }, { request, deadline }, options)
    const { write, works, contact } = opened
    const needsDigits = Boolean(contact?.signUpEmail)
    if (needsDigits && cardLast4 === '') throw new AppError('CARD_DIGITS_REQUIRED')
    const passwordHash = works
      ? await passwords.hash(body.newPassword, clientAddressOf(request))
      : 'repeated'
    const reset = { ...write, passwordHash, ...(needsDigits && { cardLast4 }) }
    return { replayed: (await groups.customers.resetPassword(reset, { deadline })).replayed }
  })
}

type OpenedLink = {
  readonly write: { readonly context: WriteContext; readonly link: Link }
  /** False: this request repeats one that has used the link. The write only fetches its outcome. */
  readonly works: boolean
  readonly contact?: Contact__Output
}

/** LINK_INVALID. It only reads, so a token that does not work costs no hash and no write. */
async function openLink(
  kind: LinkKind,
  { token, cardLast4 }: { readonly token: string; readonly cardLast4?: string },
  { request, deadline }: { readonly request: Request; readonly deadline: Deadline },
  options: RoleOptions,
): Promise<OpenedLink> {
  const link = linkIn(token, { kind, role: options.sessions.role }, options.config.clusterSecret)
  if (link === undefined) throw new AppError('LINK_INVALID')
  // Fingerprints leave the token and the digits out. So the scope tells such requests apart.
  const scope = [link.accountId, link.stamp, ...(cardLast4 ? [cardLast4] : [])].join(' ')
  const context = writeContext(keyOf(request, scope, options), kind)
  const contact = await readContact(link.accountId, options, deadline)
  if (contact?.[`${kind}Stamp`] === link.stamp && Date.now() < link.expiresAtMs) {
    return { write: { context, link }, works: true, contact }
  }
  if (!(await isAnswered(context.requestId, options, deadline))) throw new AppError('LINK_INVALID')
  // As expired, so that the write changes nothing if the group has just forgotten the outcome.
  return { write: { context, link: { ...link, expiresAtMs: 0 } }, works: false }
}
