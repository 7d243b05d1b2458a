/** Gives accounts e-mail addresses, and reads their links from the outbox. */
import { password } from '../../../operations/demo/people.ts'
import type { AccountClient } from '../../../roles/api/account-client.ts'
import type { TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { tokenIn, waitInOutbox } from '../mail/mailbox.ts'
import { uniqueName } from '../people.ts'

export const newAddress = (): string => `${uniqueName('m')}@example.com`

export async function tokenSentTo(
  cluster: TestCluster,
  address: string,
  kind: 'Confirm' | 'Reset',
): Promise<string> {
  return tokenIn(await waitInOutbox(cluster, address, kind))
}

/** Resolves with the address, which is confirmed then. */
export async function giveAddress(
  cluster: TestCluster,
  client: AccountClient<unknown>,
  email = newAddress(),
): Promise<string> {
  await client.setEmail({ email, password })
  await client.confirmEmail({ token: await tokenSentTo(cluster, email, 'Confirm') })
  return email
}
