/** The commands of `./agora payment-problems`. */
import type { PaymentProblemBody } from '../../api/money/bodies.ts'
import { PROBLEM_DAYS, problemTexts } from '../../api/money/words.ts'
import * as work from '../../work/money/problems.ts'
import { describeFields, printResult, say, shownTime } from '../../../roles/cli/output.ts'
import type { Desk } from '../connection.ts'
import { moneyText } from './terms.ts'

export async function list(desk: Desk): Promise<void> {
  const found = await work.listPaymentProblems(desk.call())
  if (found.items.length > 0 || desk.json) {
    return printResult(desk, found, found.items.map((one) => problemText(desk, one)).join('\n\n'))
  }
  say(
    desk.cluster.config.stripe === undefined
      ? 'This marketplace does not use Stripe.'
      : `No refund or dispute of the last ${PROBLEM_DAYS} days needs you.`,
  )
}

function problemText(desk: Desk, problem: PaymentProblemBody): string {
  const { id, kind, dueAt } = problem
  const command = (name: string): string => `./agora payment-problems ${name} ${id}`
  return describeFields({
    problem: `${problemTexts[kind]} (${problem.detail})`,
    purchase: problem.purchaseId,
    amount: moneyText(desk, problem.amount),
    since: shownTime(problem.at),
    ...(dueAt && { 'answer by': shownTime(dueAt) }),
    'what to do': problem.advice,
    ...(kind === 'refund_failed' && { 'to pay again': command('pay-again') }),
    ...(kind !== 'refund_pending' && { 'to dismiss': command('dismiss') }),
  })
}

export async function payAgain(desk: Desk, id: string): Promise<void> {
  const text = (await work.payRefundAgain(desk.call(), id))
    ? `Stripe pays refund ${id} again. If that fails, it is listed again.`
    : `Refund ${id} has had its second try already, so nothing more is paid.`
  printResult(desk, { id }, text)
}

export async function dismiss(desk: Desk, id: string, note: string): Promise<void> {
  await work.dismissPaymentProblem(desk.call(), id, { note })
  printResult(desk, { id }, `${id} is off the list, until its status changes.`)
}
