/** The REST operations with which a buyer proves an email address by a code. */
import { z, type ZodType } from 'zod'
import { CODE_DIGITS, CODE_LASTS_MS, CODE_TRIES_MAX } from '../../common/email-codes.ts'
import { defineOperation } from '../../platform/http/operation.ts'
import * as bodies from '../api/account-bodies.ts'
import { type AccountBody, session } from '../api/bodies.ts'
import { emailAddress } from '../api/email-address.ts'
import * as field from '../api/fields.ts'
import { stayLoggedIn, tag } from './accounts.ts'
import { token } from './email.ts'

const anyCall = { method: 'post', tag, idempotent: true } as const

const typedCode = {
  ticket: z
    .string(field.notText)
    .max(100)
    .meta({ examples: ['mfx3k2a1.q3Zk…'] }),
  code: z
    .string(field.notText)
    .overwrite((typed) => typed.normalize('NFKC').replace(/[\s\p{Cf}-]/gu, ''))
    .regex(new RegExp(`^\\d{${CODE_DIGITS}}$`), { error: `must be ${CODE_DIGITS} digits` })
    .meta({ examples: ['042917'] }),
}

export const askForCode = defineOperation({
  ...anyCall,
  path: '/v1/email-codes',
  id: 'askForCode',
  summary: 'Send a code to an email address',
  description:
    `It works once, for ${CODE_LASTS_MS / 60_000} minutes and ${CODE_TRIES_MAX} tries. For ` +
    '10 minutes, a repeat with the same key sends the same code again. For a confirmed address, ' +
    '`TICKET:CODE` also stands in for the password at changes of its account.',
  body: z.strictObject({ email: emailAddress }),
  replies: {
    201: { description: 'The mail server has taken the email', schema: bodies.emailCode },
  },
  problems: ['MAIL_UNAVAILABLE'],
})

export function logInWithCode(account: ZodType<AccountBody>) {
  return defineOperation({
    ...anyCall,
    path: '/v1/sessions/by-code',
    id: 'logInWithCode',
    summary: 'Log in or sign up with the code that was sent',
    description:
      'It leads into the account that has confirmed the address: of several, the one last used. ' +
      'Otherwise it creates one without a password.',
    body: z.strictObject({ email: emailAddress, ...typedCode, stayLoggedIn }),
    replies: {
      201: {
        description: 'The session token and the account',
        schema: session(account),
      },
    },
    problems: ['WRONG_CODE', 'CODE_EXPIRED'],
  })
}

export const confirmOwnEmail = defineOperation({
  ...anyCall,
  path: '/v1/me/email/confirmation',
  id: 'confirmOwnEmail',
  summary: 'Confirm your pending address, with its link or with a code',
  description: "The session shows that the address goes to your account, and not to a stranger's.",
  session: true,
  body: z
    .strictObject({ token, emailCode: z.strictObject(typedCode) })
    .partial()
    .refine((given) => (given.token === undefined) !== (given.emailCode === undefined), {
      path: ['token'],
      error: 'must be given, or else emailCode',
    })
    .meta({ examples: [{ emailCode: { ticket: 'mfx3k2a1.q3Zk…', code: '042917' } }] }),
  replies: { 204: { description: 'Emails go to this address from now on' } },
  problems: ['LINK_INVALID', 'WRONG_CODE', 'CODE_EXPIRED'],
})
