/** Warns of the lost payments that wait for the operator, with their count and their sum. */
import { AppError } from '../../../common/errors.ts'
import { parseHostPort } from '../../../common/host-port.ts'
import { lostTotalText } from '../../../common/lost-payments.ts'
import { createCustomersClient } from '../../../db-customers/api.ts'
import { countLost } from '../../../office/work/money/lost/records.ts'
import { closing } from '../../../platform/closing.ts'
import type { Cluster } from '../cluster.ts'
import { silentLogger } from '../operator.ts'
import type { ProcessStatus, Warning } from './status.ts'

const timeoutMs = 2_000

export const lostPaymentsAdvice = 'keep or refund each: ./agora lost-payments'

/** After withWarnings(). The warning is with the customers group, which has the list. */
export async function withLostPayments(
  processes: readonly ProcessStatus[],
  { config }: Cluster,
): Promise<readonly ProcessStatus[]> {
  const able = processes.filter((one) => one.group === 'customers' && one.replication?.writable)
  if (able.length === 0) return processes
  const members = able.flatMap(({ address }) => parseHostPort(address) ?? [])
  using customers = closing(
    createCustomersClient({ members, secret: config.clusterSecret, logger: silentLogger() }),
  )
  try {
    const withDeadline = () => ({ deadline: { atUnixMs: Date.now() + timeoutMs } })
    const { count, amount } = await countLost({ office: { customers }, withDeadline })
    if (count === 0) return processes
    const total = { count, amount: { amount, currency: config.currency } }
    const found = lostTotalText(total, config.currencyDecimals)
    const warning: Warning = { kind: 'payments', found, advice: lostPaymentsAdvice }
    return processes.map((one) =>
      able.includes(one) ? { ...one, warnings: [...(one.warnings ?? []), warning] } : one,
    )
  } catch (error) {
    // The lines of the replicas say what is wrong.
    if (error instanceof AppError) return processes
    throw error
  }
}
