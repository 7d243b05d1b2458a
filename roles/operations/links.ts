/**
 * The REST operations that confirm an email address, and reset a forgotten password. They need no
 * session: the token of a link shows that its holder reads the account's mail.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import type { Request } from 'express'
import { z } from 'zod'
import type { Deadline } from '../../common/deadline.ts'
import { AppError } from '../../common/errors.ts'
import { CONFIRMATION_NEEDS_PASSWORD, isEmail, type LinkKind } from '../../common/office/mail.ts'
import { formerUsernameKeys, usernameKey, withPlainSpaces } from '../../common/unicode.ts'
import type { Account__Output, Contact__Output } from '../../db-customers/api.ts'
import { clientAddressOf } from '../../platform/http/rate-limit.ts'
import { tidyEmail } from '../api/email-address.ts'
import * as field from '../api/fields.ts'
import { clientLimitOf, readContact } from '../server/accounts/contact.ts'
import { type Link, linkIn } from '../server/accounts/link-tokens.ts'
import { type AccountOptions, type Call, isAnswered } from '../server/accounts/password-check.ts'
import type { RoleServer } from '../server/add-operations.ts'
import { AttemptCounter } from '../server/attempt-limits.ts'
import { type WriteContext, writeContext, writeOnce } from '../server/groups.ts'
import type { RoleOptions } from '../server/process.ts'
import { hasEnded } from '../server/sessions.ts'
import { keyOf } from '../server/writes.ts'
import { ACCOUNTS_TAG, operationsOf } from './define.ts'

const define = operationsOf<RoleServer>(ACCOUNTS_TAG)

export const token = z
  .string(field.notText)
  .trim()
  .meta({ description: 'What follows `#token=` in the link.', examples: ['q3Zk…'] })

export const confirmEmail = define({
  route: 'POST /v1/email-confirmations',
  summary: 'Confirm an email address with the link that was sent to it',
  idempotent: true,
  description:
    'An account with `signedUpWith` must also send the password, or the token of a session.',
  body: z.strictObject({ token, password: field.presentPassword.optional() }),
  replies: { 204: { description: 'Emails go to this address from now on' } },
  problems: ['LINK_INVALID', 'WRONG_PASSWORD'],
  async run(call, options) {
    const { body, deadline } = call
    const { write, works, contact } = await openLink('confirm', body, call, options)
    const signedUp = works && contact?.signUpEmail ? contact.account : null
    if (signedUp) await requireHolder(call, { account: signedUp, password: body.password }, options)
    const confirmation = { ...write, isHolder: signedUp !== null }
    const { replayed } = await options.groups.customers.confirmEmail(confirmation, { deadline })
    return { replayed }
  },
})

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

const usernameOrEmail = z
  .string(field.notText)
  .overwrite(withPlainSpaces)
  .refine((text) => field.isUsername(text) || isEmail(tidyEmail(text)), {
    error: 'must be a username or an email address',
  })
  .meta({ minLength: 1, examples: ['ada@example.com'] })

/** The group does a little more for an account that exists. This time hides the difference. */
const RESET_ANSWER_MIN_MS = 200

export const askForPasswordReset = define.perServer(({ groups, sessions, config }) => {
  const { failedLoginsPerWindow, windowSeconds } = config.rateLimits
  // The group has the exact limit, but its refusal costs a write. This leaves room for repeats.
  const refusal = 'Too many mails have been asked for'
  const attempts = new AttemptCounter(2 * failedLoginsPerWindow, windowSeconds, refusal)
  return define({
    route: 'POST /v1/password-resets',
    summary: 'Ask for a link that resets a forgotten password',
    idempotent: true,
    body: z.strictObject({ usernameOrEmail }),
    replies: {
      202: {
        description: 'If there is such an account with an address that gets emails, it gets a link',
      },
    },
    problems: ['IDEMPOTENCY_MISMATCH'],
    async run({ request, body: { usernameOrEmail: typed }, deadline }, options) {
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
  })
})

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

const cardLast4 = z
  .string(field.notText)
  .trim()
  .regex(/^\d{4}$/, { error: 'must be four digits' })
  .meta({
    description:
      'Only for an account with `signedUpWith`: of a card that has paid for one of its orders. It ' +
      'has five tries in all. The reset then confirms the address.',
    examples: ['4242'],
  })
  .optional()

export const resetPassword = define({
  route: 'POST /v1/password-resets/complete',
  summary: 'Set a new password with the link that was sent. All sessions end',
  idempotent: true,
  description: 'It lifts the lock after wrong passwords.',
  body: z.strictObject({ token, newPassword: field.password, cardLast4 }),
  replies: { 204: { description: 'Log in with the new password' } },
  problems: ['LINK_INVALID', 'CARD_DIGITS_REQUIRED'],
  async run({ request, body, deadline }, options) {
    const { token, cardLast4 = '' } = body
    const opened = await openLink('reset', { token, cardLast4 }, { request, deadline }, options)
    const { write, works, contact } = opened
    const needsDigits = Boolean(contact?.signUpEmail)
    if (needsDigits && cardLast4 === '') throw new AppError('CARD_DIGITS_REQUIRED')
    const passwordHash = works
      ? await options.passwords.hash(body.newPassword, clientAddressOf(request))
      : 'repeated'
    const reset = { ...write, passwordHash, ...(needsDigits && { cardLast4 }) }
    const { replayed } = await options.groups.customers.resetPassword(reset, { deadline })
    return { replayed }
  },
})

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
