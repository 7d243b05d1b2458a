/** Reads the email addresses of an account, and limits the mails that a client may ask for. */
import type { Request } from 'express'
import type { Deadline } from '../../../common/deadline.ts'
import type { ClientLimit, Contact__Output } from '../../../db-customers/api.ts'
import { clientAddressOf } from '../../../platform/http/rate-limit.ts'
import type * as bodies from '../../api/account-bodies.ts'
import type { RoleOptions } from '../process.ts'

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
