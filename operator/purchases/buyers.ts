/** `./agora refund` and `./agora tier`. */
import { randomBytes } from 'node:crypto'
import { AppError } from '../../common/errors.ts'
import { usernameKey } from '../../common/unicode.ts'
import { printResult } from '../../roles/cli/output.ts'
import { followRefund, refundText } from '../../roles/api/refunds.ts'
import { refundBody } from '../../roles/server/wire.ts'
import { type Desk, newWrite, soon } from './desk.ts'

/** Repeating it is harmless: then nothing is left to refund. */
export async function refund(
  desk: Desk,
  asked: { readonly purchaseId: string; readonly restock: boolean },
): Promise<void> {
  const { customers } = desk
  const refundId = `r${randomBytes(16).toString('base64url')}`
  const opened = await customers.openRefund({ ...asked, context: newWrite(), refundId }, soon())
  const ended = await followRefund(refundBody(opened.refund), async () =>
    refundBody((await customers.getRefund({ context: {}, refundId }, soon())).refund),
  )
  printResult(desk, ended, refundText(ended, desk.currencyDecimals))
}

/** Without a tier, it shows the present one. */
export async function tier(
  desk: Desk,
  { username, tier }: { readonly username: string; readonly tier: string | undefined },
): Promise<void> {
  const { customers } = desk
  const named = { context: {}, role: 'BUYER', usernameKey: usernameKey(username) } as const
  const { account } = await customers.getCredentials(named, soon())
  if (account === null) {
    throw new AppError('ACCOUNT_NOT_FOUND', { message: `There is no buyer ${username}.` })
  }
  if (tier) await customers.setTier({ context: newWrite(), accountId: account.id, tier }, soon())
  const result = { id: account.id, username: account.username, tier: tier ?? account.tier }
  printResult(desk, result, `${result.username} is ${tier ? 'now ' : ''}a ${result.tier} buyer.`)
}
