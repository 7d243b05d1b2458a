/** The REST operations for the email address of an account. links.ts confirms it. */
import { z } from 'zod'
import { AppError } from '../../common/errors.ts'
import { FORMER_ADDRESS_DAYS } from '../../common/office/mail.ts'
import type { Reply } from '../../platform/http/operation.ts'
import * as bodies from '../api/account-bodies.ts'
import { emailAddress } from '../api/email-address.ts'
import * as field from '../api/fields.ts'
import { clientLimitOf, readContact, readEmail } from '../server/accounts/contact.ts'
import {
  type AccountOptions,
  type Call,
  writeWithPassword,
} from '../server/accounts/password-check.ts'
import type { RoleServer } from '../server/add-operations.ts'
import { ACCOUNTS_TAG, operationsOf } from './define.ts'

const define = operationsOf<RoleServer>(ACCOUNTS_TAG)

export const showEmail = define({
  route: 'GET /v1/me/email',
  summary: 'Show your email address',
  session: true,
  replies: { 200: { description: 'Null where you have none', schema: bodies.email } },
  run: async ({ request, deadline }, options) => ({
    body: await options.sessions.checkAndRead(request, deadline, (accountId) =>
      readEmail(accountId, options, deadline),
    ),
  }),
})

export const setEmail = define({
  route: 'PUT /v1/me/email',
  summary: 'Set your email address',
  session: true,
  description:
    'It is pending until the link that is sent to it is used. Setting it again sends another ' +
    'link. Setting the confirmed address drops the pending one.',
  idempotent: true,
  body: z.strictObject({ email: emailAddress, password: field.presentPassword }),
  replies: { 204: { description: 'The address is pending, unless it was confirmed before' } },
  problems: ['WRONG_PASSWORD', 'IDEMPOTENCY_MISMATCH'],
  run: (call, options) => changeEmail(call, call.body, options),
})

export const removeEmail = define({
  route: 'DELETE /v1/me/email',
  summary: 'Remove your email address, and a pending one',
  session: true,
  idempotent: true,
  body: z.strictObject({ password: field.presentPassword }),
  replies: {
    204: {
      description: `For ${FORMER_ADDRESS_DAYS} days, it gets only notices of changes to the account`,
    },
  },
  problems: ['WRONG_PASSWORD'],
  run: (call, options) => changeEmail(call, { ...call.body, email: '' }, options),
})

async function changeEmail(
  call: Call,
  { email, password }: { readonly email: string; readonly password: string },
  options: AccountOptions,
): Promise<Reply> {
  const { request, deadline } = call
  const client = clientLimitOf(request, options)
  const { replayed } = await writeWithPassword(call, options, {
    password,
    step: 'email',
    async write(proof, accountId) {
      if (email === '' && (await readContact(accountId, options, deadline))?.lacksPassword) {
        const message = 'Set a password before you remove your address, or you could not log in'
        throw new AppError('INVALID_ARGUMENT', { message })
      }
      return await options.groups.customers.setEmail({ ...proof, email, client }, { deadline })
    },
  })
  return { replayed }
}
