/** `./agora refund` and `./agora tier`. */
import { randomBytes } from 'node:crypto'
import { AppError } from '../../common/errors.ts'
import { usernameKey } from '../../common/unicode.ts'
import { printResult } from '../../roles/cli/output.ts'
import { followRefund, refundText } from '../../roles/api/refunds.ts'
import { refundBody } from '../../roles/server/wire.ts'
import { type Desk, newWrite, soon } from './desk.ts'

type Asked = { readonly purchaseId: string; readonly restock: boolean }

/** Repeating it is harmless: then nothing is left to refund. */
export async function refund(desk: Desk, asked: Asked): Promise<void> {
  const { customers } = desk
  const refundId = `r${randomBytes(16).toString('base64url')}`
  const opened = await customers
    .openRefund({ ...asked, context: newWrite(), refundId }, soon())
    .catch((refusal) => refundWithoutRecord(desk, asked, refusal))
  if (opened === undefined) return
  const ended = await followRefund(refundBody(opened.refund), async () =>
    refundBody((await customers.getRefund({ context: {}, refundId }, soon())).refund),
  )
  const note = ended.state === 'failed' ? '' : await partnersNote(desk, asked)
  printResult(desk, ended, refundText(ended, desk.currencyDecimals) + note)
}

/** `--restock` does not reach the items of partners. */
async function partnersNote({ customers }: Desk, { purchaseId }: Asked): Promise<string> {
  const { purchase } = await customers.getPurchase({ context: {}, purchaseId }, soon())
  const partners = new Set(purchase?.lines.flatMap(({ soldBy }) => soldBy || []))
  const sentences = [...partners].map(
    (name) =>
      `\n${name} is told once it can be reached, unless it runs 0.2.0. It restocks only what has not left.`,
  )
  return sentences.join('')
}

/** After a restore, a purchase may be lost whose card was charged. Otherwise it throws `refusal`. */
async function refundWithoutRecord(desk: Desk, asked: Asked, refusal: unknown): Promise<undefined> {
  const code = refusal instanceof AppError ? refusal.code : undefined
  if (code !== 'PURCHASE_NOT_FOUND' && code !== 'NOT_REFUNDABLE') throw refusal
  const { refundLost } = await import('../settle/settle.ts')
  const steps = await refundLost(desk.cluster, asked)
  if (steps.length === 0) throw refusal
  const { purchaseId } = asked
  printResult(desk, { purchaseId, steps }, `${purchaseId}: ${steps.join('; ')}.`)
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
