/** The operator's checks after a restore: the audit, and the payments that have lost their purchase. */
import type { PurchaseBody } from '../../../buyer/api.ts'
import type { LostPaymentBody } from '../../../office/api/money/lost-payments.ts'
import type { AuditReport } from '../../../operations/audit/audit.ts'
import type { BookedPayment } from '../../stripe/account.ts'
import type { Victim } from './victim.ts'

/** Empty: the audit is clean, and has skipped nothing. */
export async function auditProblems(victim: Victim): Promise<string[]> {
  const { code, out, said } = await victim.run(['audit', '--json'])
  if (code === 0) return []
  if (!out.startsWith('{')) return [`The audit has ended with ${code}: ${said}`]
  const { differences, skipped }: AuditReport = JSON.parse(out)
  const sentences = [...differences.map(({ sentence }) => sentence), ...skipped]
  return [`The audit has ended with ${code}.`, ...sentences]
}

/**
 * Stripe's money for a purchase that the marketplace lacks must be listed. Decides all that is, in
 * each of the ways. `payments` and `purchases` are those of the last round.
 */
export async function decideLostPayments(
  victim: Victim,
  payments: () => readonly BookedPayment[],
  purchases: readonly PurchaseBody[],
): Promise<{ readonly count: number; readonly wrong: string[] }> {
  const list = async (): Promise<LostPaymentBody[]> =>
    JSON.parse((await victim.succeed(['lost-payments', '--json', '--limit', '1000'])).out).items
  const leftOf = ({ captured, refunded }: BookedPayment): number => captured - refunded
  const listed = await list()
  const isListed = (payment: BookedPayment): boolean =>
    listed.some(({ id, amount }) => id === payment.reference && amount.amount === leftOf(payment))
  const wrong = payments()
    .filter((one) => leftOf(one) > 0 && !purchases.some(({ id }) => id === one.reference))
    .filter((one) => !isListed(one))
    .map((one) => `Stripe has ${leftOf(one)} for ${one.reference}, which is lost and not listed.`)
  // Each item of the drill is one of a kind.
  for (const { itemId, onSale } of listed.flatMap(({ lines }) => lines)) {
    if (onSale) wrong.push(`${itemId} is for sale, although a lost payment has bought it.`)
  }
  for (const [place, lost] of listed.entries()) {
    const decision = decisionOf(lost, place)
    await victim.succeed(['lost-payments', ...decision])
    const left = payments().find((one) => one.reference === lost.id && leftOf(one) > 0)
    if (decision[0] === 'refund' && left) wrong.push(`Stripe has not refunded ${lost.id}.`)
  }
  wrong.push(...(await list()).map(({ id }) => `${id} is still listed after its decision.`))
  return { count: listed.length, wrong }
}

function decisionOf({ id, kind, shares }: LostPaymentBody, place: number): string[] {
  if (kind === 'refund') return ['write-off', id]
  if (kind === 'second_payment' || place % 2 === 0) return ['refund', id]
  return ['keep', id, ...(shares === null ? ['--id', '--seller', '0'] : [])]
}
