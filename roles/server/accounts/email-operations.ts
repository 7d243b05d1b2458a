/** Shows, sets and removes the e-mail address of an account. link-operations.ts confirms it. */
import type { Request } from 'express'
import type { Deadline } from '../../../common/deadline.ts'
import { AppError } from '../../../common/errors.ts'
import type { ClientLimit, Contact__Output } from '../../../db-customers/api.ts'
import type { Api } from '../../../platform/http/api.ts'
import type { BodyOf, Reply } from '../../../platform/http/operation.ts'
import { clientAddressOf } from '../../../platform/http/rate-limit.ts'
import type * as bodies from '../../api/account-bodies.ts'
import type { RoleOptions } from '../process.ts'
import * as operations from '../../operations/email.ts'
import { type AccountOptions, type Call, writeWithPassword } from './password-check.ts'

export function addEmailOperations(api: Api, options: AccountOptions): void {
  api.operation(operations.showEmail, async ({ request, deadline }) => ({
    body: await options.sessions.checkAndRead(request, deadline, (accountId) =>
      readEmail(accountId, options, deadline),
    ),
  }))
  api.operation(operations.setEmail, (call) => setEmail(call, call.body, options))
  api.operation(operations.removeEmail, (call) =>
    setEmail(call, { ...call.body, email: '' }, options),
  )
}

async function setEmail(
  call: Call,
  { email, password }: BodyOf<typeof operations.setEmail>,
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
  const request = { context: {}, accounts: [{ role, id }], withOthers: true }
  return (await groups.customers.getContacts(request, { deadline })).contacts[0]
}

export async function readEmail(
  accountId: number,
  options: RoleOptions,
  deadline: Deadline,
): Promise<bodies.EmailBody> {
  const contact = await readContact(accountId, options, deadline)
  return {
    address: contact?.email || null,
    pending: contact?.pendingEmail || null,
    ...(contact?.signUpEmail && { signedUpWith: contact.signUpEmail }),
    ...(contact?.lacksPassword && { lacksPassword: true }),
    ...(contact?.hasOtherOrders && { hasOtherOrders: true }),
  }
}
