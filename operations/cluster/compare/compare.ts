/** `./agora compare`: asks each group to compare the rows of its replicas. */
import { AppError, isRetryable } from '../../../common/errors.ts'
import { closing } from '../../../platform/closing.ts'
import { type ExitCode, exitCodes } from '../../../platform/terminal/exit-codes.ts'
import { say } from '../../../roles/cli/output.ts'
import type { Cluster } from '../cluster.ts'
import { adminOf } from '../groups/present.ts'
import { replicaGroups } from '../plan.ts'

const timeoutMs = 15_000

/** A group that has nothing to compare is no failure, unless all are like that. */
export async function compareGroups(
  { config }: Cluster,
  wanted: { readonly inBackground: boolean },
): Promise<ExitCode> {
  let hasBegun = false
  let isUnavailable = false
  for (const group of replicaGroups(config)) {
    try {
      using admin = closing(adminOf(config, group))
      await admin.compareRows(wanted, { atUnixMs: Date.now() + timeoutMs })
      hasBegun = true
      say(`${group.name}: The replicas are comparing their rows. For the result: ./agora status`)
    } catch (error) {
      if (!(error instanceof AppError)) throw error
      isUnavailable ||= isRetryable(error)
      say(`${group.name}: ${error.message}`)
    }
  }
  if (isUnavailable) return exitCodes.unavailable
  return hasBegun ? exitCodes.ok : exitCodes.error
}
