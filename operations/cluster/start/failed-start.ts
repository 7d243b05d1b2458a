/** Emails the operator when `./agora up` or `./agora start-server-group` does not start. */
import { hostname } from 'node:os'
import { messageOf } from '../../../common/errors.ts'
import type { Tolerance } from '../../../platform/config.ts'
import { refuseMistakes } from '../../../platform/settings/env-file.ts'
import { say } from '../../../roles/cli/output.ts'
import { type Cluster, plannedCluster } from '../cluster.ts'
import { runningParts } from '../processes/running.ts'

/** Runs `start` unless `.env` has a mistake. The operator hears of whatever either throws. */
export async function attemptStart(
  dataDir: string | undefined,
  start: () => Promise<number>,
): Promise<number> {
  try {
    // First, because the line that is not read may be the one that names the data directory.
    refuseMistakes()
    return await start()
  } catch (error) {
    const cluster = clusterForEmail(dataDir)
    if (cluster !== undefined) await reportFailedStart(cluster, messageOf(error))
    throw error
  }
}

const toleratesAllButMail: Tolerance = ({ variable }) =>
  !['OPERATOR_EMAIL', 'SMTP_URL', 'MAIL_FROM'].includes(variable)

function clusterForEmail(dataDir: string | undefined): Cluster | undefined {
  try {
    return plannedCluster(dataDir, toleratesAllButMail)
  } catch {
    // The start has failed for the same reason, and says so.
    return undefined
  }
}

/** It sends nothing if she is watching, or if the marketplace runs already. */
export async function reportFailedStart(cluster: Cluster, why: string): Promise<void> {
  const { config, directory } = cluster
  const isKnown = process.stderr.isTTY || runningParts(directory).length > 0
  if (config.operatorEmail === undefined || isKnown) return
  const { tellOfFailedStart } = await import('../notices/duty.ts')
  await tellOfFailedStart(cluster, `Agora is not running on ${hostname()}. ${why}`).catch(
    (error) => {
      say(`Mail to the operator: ${messageOf(error)}`)
    },
  )
}
