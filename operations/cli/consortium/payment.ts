/** `./agora consortium payment` */
import { recordPartnerPayment } from '../../../office/work/money/statements.ts'
import { UsageError } from '../../../roles/cli/failures.ts'
import { printResult, say } from '../../../roles/cli/output.ts'
import { amountIn, moneyText } from '../../../office/cli/terms.ts'
import type { Connection } from '../connection.ts'

type PaymentFlags = {
  readonly month: string
  readonly paid?: string
  readonly received?: string
  readonly reference: string
}

export async function payment(
  connection: Connection,
  name: string,
  flags: PaymentFlags,
): Promise<void> {
  const { month, reference } = flags
  const direction = flags.paid === undefined ? 'received' : 'paid'
  const typed = flags[direction]
  if (typed === undefined) throw new UsageError('Give --paid or --received.')
  const amount = amountIn(typed, `--${direction}`, connection)
  const request = { direction, amount, reference } as const
  const withAuditLog = await recordPartnerPayment(connection.call(), { name, month }, request)
  const sum = moneyText(connection, { amount, currency: connection.currency })
  const who = direction === 'paid' ? `We have paid ${name}` : `${name} has paid us`
  printResult(connection, withAuditLog, `${who} ${sum} for ${month}.`)
  say(`To see what is left: ./agora consortium statement ${name} --month ${month}`)
}
