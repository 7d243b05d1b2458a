/** Calls the office's views and actions as the command line does: without a server or a login. */
import { randomUUID } from 'node:crypto'
import { unlessUpgrading } from '../../../common/deadline.ts'
import { AppError } from '../../../common/errors.ts'
import { type Office, openOffice } from '../../../office/work/office.ts'
import { closing } from '../../../platform/closing.ts'
import type { Cluster } from '../cluster.ts'
import { silentLogger } from '../operator.ts'

type Configured = Pick<Cluster, 'config'>

const ASK_TIMEOUT_MS = 2_000

export async function withOffice<T>(
  { config }: Configured,
  work: (office: Office) => Promise<T>,
): Promise<T> {
  using office = closing(openOffice(config, silentLogger()))
  return await work(office)
}

/** True also if the customers group does not say, because advice does no harm. */
export async function mayLackOperators(cluster: Configured): Promise<boolean> {
  const deadline = unlessUpgrading({ atUnixMs: Date.now() + ASK_TIMEOUT_MS })
  try {
    const ask = ({ customers }: Office) => customers.listOperators({ context: {} }, { deadline })
    return (await withOffice(cluster, ask)).operators.length === 0
  } catch (error) {
    if (error instanceof AppError) return true
    throw error
  }
}

const timeoutMs = 10_000

/** The options of a call to a group. */
export const withDeadline = () => ({ deadline: { atUnixMs: Date.now() + timeoutMs } })

export const newWrite = () => ({ requestId: randomUUID(), fingerprint: '', keepForADay: false })
