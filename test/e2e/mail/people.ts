/** Sellers and buyers whose e-mail addresses are confirmed. */
import { password } from '../../../operations/demo/people.ts'
import type { KeptMail } from '../../../integrations/mail/outbox.ts'
import type { AccountClient } from '../../../roles/api/account-client.ts'
import { tokenIn } from './mailbox.ts'

export async function confirm(
  client: AccountClient<unknown>,
  email: string,
  waitFor: (to: string, subject: string) => Promise<KeptMail>,
): Promise<void> {
  await client.setEmail({ email, password })
  await client.confirmEmail({ token: tokenIn(await waitFor(email, 'Confirm')) })
}
