/** The REST operations for accounts and sessions, which both roles have. */
import { z, type ZodType } from 'zod'
import { EMAIL_LENGTH_MAX, isEmail } from '../../common/office/mail.ts'
import { usernameKey, withPlainSpaces } from '../../common/unicode.ts'
import { defineOperation } from '../../platform/http/operation.ts'
import * as bodies from '../api/account-bodies.ts'
import { type AccountBody, listedSession, page, session, sessionsEnded } from '../api/bodies.ts'
import { tidyEmail } from '../api/email-address.ts'
import * as field from '../api/fields.ts'

export const tag = 'Accounts and sessions'

const accountRequest = z.strictObject({
  username: field.username,
  password: field.password,
  name: field.name.meta({ description: 'Default: the username.' }).optional(),
})

export type AccountRequest = z.input<typeof accountRequest>

/** `account`: how the role shows its accounts. */
export function createAccount(account: ZodType<AccountBody>) {
  return defineOperation({
    method: 'post',
    path: '/v1/accounts',
    id: 'createAccount',
    summary: 'Create an account with a username',
    tag,
    idempotent: true,
    body: accountRequest,
    replies: { 201: { description: 'The account', schema: account } },
    problems: ['USERNAME_TAKEN', 'IDEMPOTENCY_MISMATCH'],
  })
}

export const stayLoggedIn = z
  .boolean({ error: 'must be true or false' })
  .meta({ description: 'The session ends after 30 idle days, and not after minutes.' })
  .optional()

/**
 * Less strict than for a new account: a password that is too short is wrong, not invalid, and old
 * usernames may contain what new ones may not.
 */
const loginRequest = z.strictObject({
  username: z
    .string({ error: 'must be a string' })
    .overwrite(withPlainSpaces)
    .refine((text) => field.mayBeUsername(text) || isEmail(tidyEmail(text)), {
      error: 'must be a username or an email address',
    })
    // Invisible characters do not count.
    .refine((text) => usernameKey(text) !== '', { error: 'must not be empty' })
    .meta({
      description:
        'Or a confirmed email address. If several accounts answer to it, the password decides.',
      minLength: 1,
      maxLength: EMAIL_LENGTH_MAX,
      examples: ['ada'],
    }),
  password: field.presentPassword,
  stayLoggedIn,
})

export function logIn(account: ZodType<AccountBody>) {
  return defineOperation({
    method: 'post',
    path: '/v1/sessions',
    id: 'logIn',
    summary: 'Log in',
    tag,
    body: loginRequest,
    replies: {
      201: {
        description: 'The session token and the account',
        schema: session(account),
      },
    },
    problems: ['BAD_CREDENTIALS'],
  })
}

export const logOut = defineOperation({
  method: 'delete',
  path: '/v1/sessions/current',
  id: 'logOut',
  summary: 'Log out. The cart is deleted unless it was saved',
  tag,
  session: 'alsoExpired',
  replies: { 204: { description: 'The session has ended' } },
})

export function showMe(account: ZodType<AccountBody>) {
  return defineOperation({
    method: 'get',
    path: '/v1/me',
    id: 'showMe',
    summary: 'The account of the session',
    tag,
    session: true,
    replies: { 200: { description: 'The account', schema: account } },
  })
}

const passwordRequest = z
  .strictObject({
    currentPassword: field.presentPassword,
    newPassword: field.password.meta({ examples: ['a ladder for seven ducks'] }),
  })
  .refine(({ currentPassword, newPassword }) => currentPassword !== newPassword, {
    path: ['newPassword'],
    error: 'must not be the current password',
  })

export const changePassword = defineOperation({
  method: 'post',
  path: '/v1/me/password',
  id: 'changePassword',
  summary: 'Change the password. All other sessions end',
  tag,
  session: true,
  idempotent: true,
  body: passwordRequest,
  replies: { 200: { description: 'The password has changed', schema: sessionsEnded } },
  problems: ['WRONG_PASSWORD'],
})

export const listSessions = defineOperation({
  method: 'get',
  path: '/v1/sessions',
  id: 'listSessions',
  summary: 'List your sessions, newest first',
  tag,
  session: true,
  query: z.strictObject(field.page),
  replies: { 200: { description: 'A page of sessions', schema: page(listedSession) } },
})

const anyEnding = { method: 'delete', tag, session: true, idempotent: true } as const

export const endOtherSessions = defineOperation({
  ...anyEnding,
  path: '/v1/sessions/others',
  id: 'endOtherSessions',
  summary: 'End all your sessions except this one',
  replies: { 200: { description: 'They have ended', schema: sessionsEnded } },
})

export const endSession = defineOperation({
  ...anyEnding,
  path: '/v1/sessions/{id}',
  id: 'endSession',
  summary: 'End one of your sessions',
  params: z.strictObject({ id: field.sessionId }),
  replies: { 204: { description: 'The session has ended' } },
  problems: ['SESSION_NOT_FOUND'],
})

export function deleteAccount({ isSeller }: { readonly isSeller: boolean }) {
  return defineOperation({
    method: 'post',
    path: '/v1/me/deletion',
    id: 'deleteAccount',
    summary: 'Delete your account. This cannot be undone',
    description:
      'The account can then only finish its open purchases and orders. Within seconds of the ' +
      'last one, its names, addresses and own words are erased, and its sessions end.',
    tag,
    session: true,
    idempotent: true,
    body: z.strictObject({ password: field.presentPassword }),
    replies: { 202: { description: 'What the deletion waits for now', schema: bodies.deletion } },
    problems: isSeller ? ['WRONG_PASSWORD', 'BALANCE_OPEN'] : ['WRONG_PASSWORD'],
  })
}

/** `parts`: the fields of the file, most of which depend on the role. */
export function downloadData(parts: Readonly<Record<string, ZodType>>) {
  const schema = z.object(parts) as unknown as ZodType<bodies.AccountDataBody>
  return defineOperation({
    method: 'get',
    path: '/v1/me/data',
    id: 'downloadData',
    summary: 'Download all that the marketplace keeps about you',
    description:
      'One at a time. Its lists are read one after the other, not at one moment. If that fails ' +
      'midway, the connection is closed before the JSON ends.',
    tag,
    session: true,
    replies: {
      200: {
        description: 'A JSON file',
        schema,
        headers: { 'Content-Disposition': 'An attachment, with a name for the file' },
      },
    },
  })
}
