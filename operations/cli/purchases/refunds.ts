/** `./agora refund`, for an order and for a purchase. */
import { AppError } from '../../../common/errors.ts'
import { formatMoney } from '../../../common/money.ts'
import * as requests from '../../../office/api/requests.ts'
import { withAuditLog } from '../../../office/work/audit-log.ts'
import { refundLostPayment } from '../../../office/work/money/lost/decide.ts'
import { readLost } from '../../../office/work/money/lost/records.ts'
import { checked } from '../../../office/work/office.ts'
import { refundOrder, showCommand } from '../../../office/work/order-decisions.ts'
import { getOrder } from '../../../office/work/orders.ts'
import { getPurchase, readPurchase } from '../../../office/work/purchases.ts'
import { getRefund, refund } from '../../../office/work/refunds.ts'
import { confirm } from '../../../platform/terminal/confirm.ts'
import { oneLine } from '../../../platform/terminal/style.ts'
import type { RefundBody } from '../../../roles/api/bodies.ts'
import { hasBothKinds, takesOpenUnits } from '../../../roles/api/order-progress.ts'
import type { OrderBody, OrderUnits } from '../../../roles/api/orders.ts'
import { followRefund, refundText } from '../../../roles/api/refunds.ts'
import { UsageError } from '../../../roles/cli/failures.ts'
import { typedMoney } from '../../../roles/cli/items.ts'
import { type RefundFlags, refundRequest } from '../../../roles/cli/orders/refund-flags.ts'
import { refundSummary, sayWhereOutcomeIs } from '../../../roles/cli/orders/refund-outcome.ts'
import { askRestock } from '../../../roles/cli/orders/restock.ts'
import { askUnitSource } from '../../../roles/cli/orders/unit-source.ts'
import { printResult, say } from '../../../roles/cli/output.ts'
import type { ClusterConnection } from '../connection.ts'

export async function refundPartOfOrder(
  connection: ClusterConnection,
  id: number,
  flags: RefundFlags & { readonly again?: boolean },
): Promise<void> {
  const before = await getOrder.perform(connection.call(), { id })
  const { soldBy } = before
  if (soldBy && flags.restock) {
    throw new UsageError(`Order ${id} is sold by ${soldBy}, so --restock cannot reach its items.`)
  }
  const restock = await askRestock(connection, flags.restock, () => !soldBy && !!flags.open)
  const request = refundRequest(
    before,
    { ...flags, restock },
    (text) => typedMoney(text, connection).amount,
  )
  const after = await askIfRepeated(connection, flags.again, (again) =>
    refundOrder.perform(connection.call(), { id, ...request, again }),
  )
  const text =
    soldBy && flags.open && after.cancellation?.state === 'requested'
      ? `${soldBy} is asked to cancel these units. They are refunded if it agrees.`
      : refundSummary({ before, after }, connection.currencyDecimals)
  printResult(connection, after, oneLine(text))
  sayWhereOutcomeIs(connection, showCommand(id))
}

/** Repeating a refund of all is harmless: then nothing is left. */
export async function refundPurchase(
  connection: ClusterConnection,
  purchaseId: string,
  given: requests.RefundRequest,
): Promise<void> {
  const isAmbiguous = async (): Promise<boolean> => {
    const orders = given.lines
      ? (await getPurchase.perform(connection.call(), { id: purchaseId })).orders
      : []
    return orders.some((order) =>
      given.lines?.some((line) => hasBothKinds(order, line.itemId, line.quantity)),
    )
  }
  const from = given.from ?? (await askUnitSource(connection, isAmbiguous))
  const cancelsUnits = async (): Promise<boolean> => {
    // The refund itself reports a purchase that is unknown, or finds it among the lost ones.
    const purchase = await getPurchase
      .perform(connection.call(), { id: purchaseId })
      .catch(() => undefined)
    const unitsIn = ({ lines }: OrderBody): OrderUnits =>
      given.lines ?? (given.postageOf ? [] : lines)
    return purchase?.orders.some((order) => takesOpenUnits(order, unitsIn(order), from)) ?? false
  }
  const wanted = {
    ...given,
    from,
    restock: await askRestock(connection, given.restock, cancelsUnits),
  }
  const opened = await askIfRepeated(connection, given.again, (again) =>
    refund.perform(connection.call(), { id: purchaseId, ...wanted, again }),
  ).catch((refusal) => refundIfLost(connection, { purchaseId, wanted }, refusal))
  if (opened === undefined) return
  const ended = await followRefund(opened, (id) => getRefund.perform(connection.call(), { id }))
  // If the command failed now, the operator would repeat it, and refund more units.
  const note = await partnersNote(connection, purchaseId, ended.lines).catch(() => '')
  const decimals = connection.currencyDecimals
  printResult(connection, ended, refundText(ended, decimals) + sharesNote(ended, decimals) + note)
  // Releases have accepted this combination, so scripts may use it.
  if (given.restock && given.postageOf && !given.lines) {
    say('No units were named, so none are restocked.')
  }
}

/** A person is asked. A program gets the refusal, unless it has said `--again`. */
async function askIfRepeated<Result>(
  { json }: ClusterConnection,
  again: boolean | undefined,
  refund: (again: boolean | undefined) => Promise<Result>,
): Promise<Result> {
  try {
    return await refund(again)
  } catch (error) {
    if (!(error instanceof AppError && error.code === 'ALREADY_REFUNDED')) throw error
    const isPerson = !json && process.stdin.isTTY === true
    if (isPerson && (await confirm(`${oneLine(error.message)} Refund it a second time?`))) {
      return await refund(true)
    }
    const said = isPerson ? 'Nothing is refunded.' : `${error.message} To repeat it, add --again.`
    throw new AppError('ALREADY_REFUNDED', { message: said })
  }
}

/** Empty if the total says it all. */
function sharesNote({ amounts = [] }: RefundBody, decimals: number | undefined): string {
  if (amounts.length < 2) return ''
  return amounts
    .map(({ itemId, amount }) => `\n  ${formatMoney(amount, decimals)} of ${itemId}`)
    .join('')
}

/** `--restock` does not reach the items of partners. */
async function partnersNote(
  connection: ClusterConnection,
  purchaseId: string,
  refunded: readonly { readonly itemId: string }[],
): Promise<string> {
  const { lines } = await readPurchase(connection.call(), purchaseId)
  const those = lines.filter((line) => refunded.some(({ itemId }) => itemId === line.itemId))
  const partners = new Set(those.flatMap(({ reserved }) => reserved?.soldBy || []))
  const sentences = [...partners].map(
    (name) => `\n${name} is told once it can be reached. It restocks only what has not left.`,
  )
  return sentences.join('')
}

/**
 * After a restore, a purchase may be lost whose card was charged. That can only be refunded as a
 * whole. Otherwise it throws `refusal`.
 */
async function refundIfLost(
  connection: ClusterConnection,
  { purchaseId, wanted }: { readonly purchaseId: string; readonly wanted: requests.RefundRequest },
  refusal: unknown,
): Promise<undefined> {
  const code = refusal instanceof AppError ? refusal.code : undefined
  if (code !== 'PURCHASE_NOT_FOUND' && code !== 'NOT_REFUNDABLE') throw refusal
  const { lines, postageOf, restock, note } = checked(requests.refund, wanted)
  if (lines !== undefined || postageOf !== undefined) throw refusal
  const steps =
    (await refundIfListed(connection, purchaseId, { restock, note })) ??
    (await refundUnlisted(connection, { purchaseId, restock, note }, refusal))
  printResult(connection, { purchaseId, steps }, `${purchaseId}: ${steps.join('; ')}.`)
}

type Whole = { readonly restock: boolean; readonly note: string }

/** Undefined if no decision about it is pending. ILLEGAL_TRANSITION if sellers were credited. */
async function refundIfListed(
  { call }: ClusterConnection,
  purchaseId: string,
  request: Whole,
): Promise<string[] | undefined> {
  const all = await readLost(call(), { purchaseId })
  const lost = all.find(({ kind, state }) => kind === 'payment' && state !== 'refunded')
  // A sale that was kept with its orders can be taken back later, like any other.
  if (lost === undefined || (lost.state === 'kept' && lost.credits.length === 0)) return undefined
  const { steps } = await refundLostPayment.perform(call(), { id: lost.id, ...request })
  return steps.length > 0 ? steps : undefined
}

async function refundUnlisted(
  connection: ClusterConnection,
  { purchaseId, restock, note }: Whole & { readonly purchaseId: string },
  refusal: unknown,
): Promise<string[]> {
  const { refundLost } = await import('../../settle/settle.ts')
  const entry = { action: 'refund lost purchase', subject: `purchase ${purchaseId}`, note }
  return await withAuditLog(connection.call(), entry, async () => {
    const done = await refundLost(connection.cluster, { purchaseId, restock })
    if (done.length === 0) throw refusal
    return done
  })
}
