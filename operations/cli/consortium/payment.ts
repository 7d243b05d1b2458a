/** `./agora consortium payment` */
import { partnerPayment } from '../../../office/api/money/requests.ts'
import * as field from '../../../seller/api/money-fields.ts'
import type { Connection } from '../../../office/cli/command.ts'
import { amountIn, moneyText } from '../../../office/cli/terms.ts'
import { bookPartnerPayment } from '../../../office/work/money/statements.ts'
import { checked } from '../../../office/work/office.ts'
import { UsageError } from '../../../roles/cli/failures.ts'
import { printResult, say } from '../../../roles/cli/output.ts'

const monthsPayment = partnerPayment.extend({ month: field.month })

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
  const request = checked(monthsPayment, { direction, amount, reference, month })
  const recorded = await bookPartnerPayment(connection.call(), { name, ...request })
  const sum = moneyText(connection, { amount, currency: connection.currency })
  const who = direction === 'paid' ? `We have paid ${name}` : `${name} has paid us`
  printResult(connection, recorded, `${who} ${sum} for ${month}.`)
  say(`To see what is left: ./agora consortium statement ${name} --month ${month}`)
}
