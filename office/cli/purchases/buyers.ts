/** `./agora refund` and `./agora tier`. */
import { AppError } from '../../../common/errors.ts'
import * as requests from '../../api/requests.ts'
import { accountNamed } from '../../work/accounts.ts'
import { checked } from '../../work/office.ts'
import { getPurchase, readPurchase } from '../../work/purchases.ts'
import { withAuditLog } from '../../work/audit-log.ts'
import * as refunds from '../../work/refunds.ts'
import { changeTier } from '../../work/standing.ts'
import { followRefund, refundText } from '../../../roles/api/refunds.ts'
import { printResult } from '../../../roles/cli/output.ts'
import { withDeadline } from '../../../cluster/office/calls.ts'
import { hasBothKinds } from '../../../roles/api/order-progress.ts'
import { askUnitSource } from '../../../roles/cli/orders/unit-source.ts'
import type { Connection } from '../connection.ts'

/** Repeating a refund of all is harmless: then nothing is left. */
export async function refund(
  connection: Connection,
  purchaseId: string,
  given: requests.RefundRequest,
): Promise<void> {
  const isAmbiguous = async (): Promise<boolean> => {
    const orders = given.lines ? (await getPurchase(connection.call(), purchaseId)).orders : []
    return orders.some((order) =>
      given.lines?.some((line) => hasBothKinds(order, line.itemId, line.quantity)),
    )
  }
  const wanted = { ...given, from: given.from ?? (await askUnitSource(connection, isAmbiguous)) }
  const opened = await refunds
    .refund(connection.call(), purchaseId, wanted)
    .catch((refusal) => refundIfLost(connection, { purchaseId, wanted }, refusal))
  if (opened === undefined) return
  const ended = await followRefund(opened, (id) => refunds.getRefund(connection.call(), id))
  // If the command failed now, the operator would repeat it, and refund more units.
  const note = await partnersNote(connection, purchaseId, ended.lines).catch(() => '')
  printResult(connection, ended, refundText(ended, connection.currencyDecimals) + note)
}

/** `--restock` does not reach the items of partners. */
async function partnersNote(
  connection: Connection,
  purchaseId: string,
  refunded: readonly { readonly itemId: string }[],
): Promise<string> {
  const { lines } = await readPurchase(connection.call(), purchaseId)
  const those = lines.filter((line) => refunded.some(({ itemId }) => itemId === line.itemId))
  const partners = new Set(those.flatMap(({ reserved }) => reserved?.soldBy || []))
  const sentences = [...partners].map(
    (name) =>
      `\n${name} is told once it can be reached, unless it runs 0.2.0. It restocks only what has not left.`,
  )
  return sentences.join('')
}

/**
 * After a restore, a purchase may be lost whose card was charged. That can only be refunded as a
 * whole. Otherwise it throws `refusal`.
 */
async function refundIfLost(
  connection: Connection,
  { purchaseId, wanted }: { readonly purchaseId: string; readonly wanted: requests.RefundRequest },
  refusal: unknown,
): Promise<undefined> {
  const code = refusal instanceof AppError ? refusal.code : undefined
  if (code !== 'PURCHASE_NOT_FOUND' && code !== 'NOT_REFUNDABLE') throw refusal
  const { lines, postageOf, restock, note } = checked(requests.refund, wanted)
  if (lines !== undefined || postageOf !== undefined) throw refusal
  const { refundLost } = await import('../../../audit-and-recovery/settle/settle.ts')
  const entry = { action: 'refund lost purchase', subject: `purchase ${purchaseId}`, note }
  const steps = await withAuditLog(connection.call(), entry, async () => {
    const done = await refundLost(connection.cluster, { purchaseId, restock })
    if (done.length === 0) throw refusal
    return done
  }).catch((error: unknown) => {
    // The processes of 0.2.0 cannot be searched for lost purchases.
    throw error instanceof AppError && error.details.awaitsUpgrade === true ? refusal : error
  })
  printResult(connection, { purchaseId, steps }, `${purchaseId}: ${steps.join('; ')}.`)
}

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
