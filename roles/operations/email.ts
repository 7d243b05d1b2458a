/** The REST operations for an account's e-mail address, and for the links that are sent to it. */
import { z } from 'zod'
import { FORMER_ADDRESS_DAYS, isEmail } from '../../common/office/mail.ts'
import { withPlainSpaces } from '../../common/unicode.ts'
import { defineOperation } from '../../platform/http/operation.ts'
import * as bodies from '../api/account-bodies.ts'
import { emailAddress, tidyEmail } from '../api/email-address.ts'
import * as field from '../api/fields.ts'
import { tag } from './accounts.ts'

const ownEmail = { path: '/v1/me/email', tag, session: true } as const

export const showEmail = defineOperation({
  ...ownEmail,
  method: 'get',
  id: 'showEmail',
  summary: 'Show your email address',
  replies: { 200: { description: 'Null where you have none', schema: bodies.email } },
})

export const setEmail = defineOperation({
  ...ownEmail,
  method: 'put',
  id: 'setEmail',
  summary: 'Set your email address',
  description:
    'It is pending until the link that is sent to it is used. Setting it again sends another ' +
    'link. Setting the confirmed address drops the pending one.',
  idempotent: true,
  body: z.strictObject({ email: emailAddress, password: field.presentPassword }),
  replies: { 204: { description: 'The address is pending, unless it was confirmed before' } },
  problems: ['WRONG_PASSWORD', 'IDEMPOTENCY_MISMATCH'],
})

export const removeEmail = defineOperation({
  ...ownEmail,
  method: 'delete',
  id: 'removeEmail',
  summary: 'Remove your email address, and a pending one',
  idempotent: true,
  body: z.strictObject({ password: field.presentPassword }),
  replies: {
    204: {
      description: `For ${FORMER_ADDRESS_DAYS} days, it gets only notices of changes to the account`,
    },
  },
  problems: ['WRONG_PASSWORD'],
})

const anyLink = { method: 'post', tag, idempotent: true } as const

export const token = z
  .string(field.notText)
  .trim()
  .meta({ description: 'What follows `#token=` in the link.', examples: ['q3Zk…'] })

export const confirmEmail = defineOperation({
  ...anyLink,
  path: '/v1/email-confirmations',
  id: 'confirmEmail',
  summary: 'Confirm an email address with the link that was sent to it',
  description:
    'An account with `signedUpWith` must also send the password, or the token of a session.',
  body: z.strictObject({ token, password: field.presentPassword.optional() }),
  replies: { 204: { description: 'Emails go to this address from now on' } },
  problems: ['LINK_INVALID', 'WRONG_PASSWORD'],
})

const usernameOrEmail = z
  .string(field.notText)
  .overwrite(withPlainSpaces)
  .refine((text) => field.isUsername(text) || isEmail(tidyEmail(text)), {
    error: 'must be a username or an email address',
  })
  .meta({ minLength: 1, examples: ['ada@example.com'] })

export const askForPasswordReset = defineOperation({
  ...anyLink,
  path: '/v1/password-resets',
  id: 'askForPasswordReset',
  summary: 'Ask for a link that resets a forgotten password',
  body: z.strictObject({ usernameOrEmail }),
  replies: {
    202: {
      description: 'If there is such an account with an address that gets emails, it gets a link',
    },
  },
  problems: ['IDEMPOTENCY_MISMATCH'],
})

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

export const resetPassword = defineOperation({
  ...anyLink,
  path: '/v1/password-resets/complete',
  id: 'resetPassword',
  summary: 'Set a new password with the link that was sent. All sessions end',
  description: 'It lifts the lock after wrong passwords.',
  body: z.strictObject({ token, newPassword: field.password, cardLast4 }),
  replies: { 204: { description: 'Log in with the new password' } },
  problems: ['LINK_INVALID', 'CARD_DIGITS_REQUIRED'],
})
