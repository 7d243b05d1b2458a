/** The commands of `./agora payment-problems`. */
import type { Command } from 'commander'
import type { PaymentProblemBody } from '../../../office/api/money/bodies.ts'
import { PROBLEM_DAYS, problemTexts } from '../../../office/api/money/words.ts'
import type { Connection } from '../../../office/cli/connection.ts'
import { moneyText } from '../../../office/cli/terms.ts'
import {
  awaitPaymentProblems,
  beginSecondRefund,
  dismissPaymentProblem,
} from '../../../office/work/money/problems.ts'
import { FailedRefund } from '../../../roles/cli/failures.ts'
import { describeFields, printResult, say, shownTime } from '../../../roles/cli/output.ts'
import { addDeclared, addOfficeCommand, connected } from '../flags.ts'

export function addCommands(group: Command): void {
  addOfficeCommand(group, 'list', 'list them, each with what to do', { isDefault: true }).action(
    connected(list),
  )
  addOfficeCommand(group, 'pay-again <id>', 'pay a refund again that has failed').action(
    connected(payAgain),
  )
  addDeclared(group, dismissPaymentProblem)
}

async function list(connection: Connection): Promise<void> {
  const found = await awaitPaymentProblems(connection.call())
  if (found.items.length > 0 || connection.json) {
    return printResult(
      connection,
      found,
      found.items.map((one) => problemText(connection, one)).join('\n\n'),
    )
  }
  say(
    connection.call().office.config.stripe === undefined
      ? 'This marketplace does not use Stripe.'
      : `No refund or dispute of the last ${PROBLEM_DAYS} days needs you.`,
  )
}

function problemText(connection: Connection, problem: PaymentProblemBody): string {
  const { id, kind, dueAt } = problem
  const command = (name: string): string => `./agora payment-problems ${name} ${id}`
  return describeFields({
    problem: `${problemTexts[kind]} (${problem.detail})`,
    purchase: problem.purchaseId,
    amount: moneyText(connection, problem.amount),
    since: shownTime(problem.at),
    ...(dueAt && { 'answer by': shownTime(dueAt) }),
    'what to do': problem.advice,
    ...(kind !== 'refund_pending' && { 'to dismiss': command('dismiss') }),
    ...(kind === 'refund_failed' && {
      'to pay again': command('pay-again'),
      'to dismiss': `${command('dismiss')} --reference TEXT`,
    }),
  })
}

/** Stripe can fail a refund days after it has accepted it, so no outcome says that it is paid. */
async function payAgain(connection: Connection, id: string): Promise<void> {
  // The lists only tell the outcome, so their failure must not fail the command.
  const listed = (): Promise<readonly PaymentProblemBody[]> =>
    awaitPaymentProblems(connection.call()).then(
      ({ items }) => items,
      () => [],
    )
  const before = await listed()
  if (!(await beginSecondRefund(connection.call(), id))) {
    const text =
      `Refund ${id} has had its second try already, so nothing more is paid. ` +
      'If that is pending or has failed, it is listed: ./agora payment-problems'
    return printResult(connection, { id }, text)
  }
  const first = before.find((one) => one.id === id)
  const second = (await listed()).find(
    (one) =>
      one.purchaseId === first?.purchaseId &&
      one.amount.amount === first.amount.amount &&
      !before.some((known) => known.id === one.id),
  )
  if (second?.kind === 'refund_failed') {
    if (connection.json) printResult(connection, { id }, '')
    throw new FailedRefund(second.advice)
  }
  const text =
    second?.kind === 'refund_pending'
      ? `The buyer is not paid yet. ${second.advice}`
      : `Stripe has begun a second refund for ${id}. If that fails, it is listed: ./agora payment-problems`
  printResult(connection, { id }, text)
}
