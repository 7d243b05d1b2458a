/** Shows, sets and removes the e-mail address of an account. link-operations.ts confirms it. */
import type { Request } from 'express'
import { z } from 'zod'
import type { Deadline } from '../../../common/deadline.ts'
import type { ClientLimit, Contact__Output } from '../../../db-customers/api.ts'
import type { Api } from '../../../platform/http/api.ts'
import { clientAddressOf } from '../../../platform/http/rate-limit.ts'
import type { RouteReply } from '../../../platform/http/route.ts'
import * as bodies from '../../api/account-bodies.ts'
import * as field from '../../api/fields.ts'
import type { RoleOptions } from '../process.ts'
import { emailAddress } from './email-address.ts'
import { type AccountOptions, type Call, writeWithPassword } from './password-check.ts'
import { tag } from './session-operations.ts'

export function addEmailOperations(api: Api, options: AccountOptions): void {
  const shared = { path: '/v1/me/email', tag, session: true } as const
  api.operation(
    {
      ...shared,
      method: 'get',
      id: 'showEmail',
      summary: 'Show your e-mail address',
      replies: { 200: { description: 'Null where you have none', schema: bodies.email } },
    },
    async ({ request, deadline }) => ({
      body: await options.sessions.checkAndRead(request, deadline, (accountId) =>
        readEmail(accountId, options, deadline),
      ),
    }),
  )
  api.operation(
    {
      ...shared,
      method: 'put',
      id: 'setEmail',
      summary: 'Set your e-mail address',
      description:
        'It is pending until the link that is sent to it is used. Setting it again sends another ' +
        'link. Setting the confirmed address drops the pending one.',
      idempotent: true,
      body: z.strictObject({ email: emailAddress, password: field.presentPassword }),
      replies: { 204: { description: 'The address is pending, unless it was confirmed before' } },
      problems: ['WRONG_PASSWORD', 'IDEMPOTENCY_MISMATCH'],
    },
    (call) => setEmail(call, call.body, options),
  )
  api.operation(
    {
      ...shared,
      method: 'delete',
      id: 'removeEmail',
      summary: 'Remove your e-mail address, and a pending one',
      idempotent: true,
      body: z.strictObject({ password: field.presentPassword }),
      replies: { 204: { description: 'You get no more mails' } },
      problems: ['WRONG_PASSWORD'],
    },
    (call) => setEmail(call, { ...call.body, email: '' }, options),
  )
}

async function setEmail(
  call: Call,
  { email, password }: bodies.EmailRequest,
  options: AccountOptions,
): Promise<RouteReply> {
  const { request, deadline } = call
  const client = clientLimitOf(request, options)
  const { replayed } = await writeWithPassword(call, options, {
    password,
    step: 'email',
    write: (proof) => options.groups.customers.setEmail({ ...proof, email, client }, { deadline }),
  })
  return { replayed }
}

/** A client may ask for as many links as it may fail logins. */
export function clientLimitOf(request: Request, { config }: RoleOptions): ClientLimit {
  const { failedLoginsPerWindow: limit, windowSeconds } = config.rateLimits
  return { address: clientAddressOf(request), limit, windowSeconds }
}

/** Undefined if the account has never had an address, or is erased. */
export async function readContact(
  id: number,
  { groups, sessions: { role } }: RoleOptions,
  deadline: Deadline,
): Promise<Contact__Output | undefined> {
  const request = { context: {}, accounts: [{ role, id }] }
  return (await groups.customers.getContacts(request, { deadline })).contacts[0]
}

export async function readEmail(
  accountId: number,
  options: RoleOptions,
  deadline: Deadline,
): Promise<bodies.EmailBody> {
  const contact = await readContact(accountId, options, deadline)
  return { address: contact?.email || null, pending: contact?.pendingEmail || null }
}
