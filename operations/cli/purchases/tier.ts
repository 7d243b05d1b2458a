/** `./agora tier`. */
import { withDeadline } from '../../cluster/office/calls.ts'
import { printResult } from '../../../roles/cli/output.ts'
import { accountNamed } from '../../../office/work/accounts.ts'
import { changeTier } from '../../../office/work/standing.ts'
import type { Connection } from '../connection.ts'

/** Without a tier, it shows the present one. It uses only calls that the groups of 0.2.0 know. */
export async function tier(
  connection: Connection,
  { username, tier }: { readonly username: string; readonly tier: string | undefined },
): Promise<void> {
  const { id } = await accountNamed(connection.call(), { role: 'buyer', username })
  const { account } = await (tier
    ? changeTier(connection.call(), id, { tier })
    : connection.customers.getAccount({ context: {}, role: 'BUYER', id }, withDeadline()))
  const result = { id, username: account?.username, tier: tier ?? account?.tier }
  printResult(
    connection,
    result,
    `${result.username} is ${tier ? 'now ' : ''}a ${result.tier} buyer.`,
  )
}
