/** `./agora tier`. */
import { printResult } from '../../../roles/cli/output.ts'
import { accountNamed, readAccount } from '../../../office/work/accounts.ts'
import { setTier } from '../../../office/work/standing.ts'
import type { Connection } from '../connection.ts'

/** Without a tier, it shows the present one. */
export async function tier(
  connection: Connection,
  { username, tier }: { readonly username: string; readonly tier: string | undefined },
): Promise<void> {
  const key = await accountNamed(connection.call(), { role: 'buyer', username })
  const account = await (tier
    ? setTier(connection.call(), key.id, { tier })
    : readAccount(connection.call(), key))
  const result = { id: key.id, username: account.username, tier: account.tier }
  printResult(
    connection,
    result,
    `${result.username} is ${tier ? 'now ' : ''}a ${result.tier} buyer.`,
  )
}
