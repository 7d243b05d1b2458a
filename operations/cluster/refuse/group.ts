/** What `./agora refuse` and `./agora block` share: they find a group, and ask all its members. */
import { AppError, isRetryable } from '../../../common/errors.ts'
import type { MemberId } from '../../../common/member.ts'
import { closing } from '../../../platform/closing.ts'
import { type ExitCode, exitCodes } from '../../../platform/terminal/exit-codes.ts'
import type { GroupAdmin } from '../../../replication/operator/client.ts'
import { UsageError } from '../../../roles/cli/failures.ts'
import { say } from '../../../roles/cli/output.ts'
import type { Cluster } from '../cluster.ts'
import { adminOf } from '../groups/present.ts'
import { replicaGroups } from '../plan.ts'

/** A slow member must not count as absent, because it may be the one that has applied the entry. */
export const answerWithinMs = 10_000

/** Prints an AppError of `work`, and resolves with its exit code. Throws UsageError. */
export async function withGroup(
  { config }: Cluster,
  wanted: string,
  work: (admin: GroupAdmin) => Promise<ExitCode>,
): Promise<ExitCode> {
  const groups = replicaGroups(config)
  const group = groups.find(({ name }) => name === wanted)
  if (group === undefined) {
    const names = groups.map(({ name }) => name).join(', ')
    throw new UsageError(`There is no group ${wanted}. The groups are: ${names}.`)
  }
  try {
    using admin = closing(adminOf(config, group))
    return await work(admin)
  } catch (error) {
    if (!(error instanceof AppError)) throw error
    say(error.message)
    return isRetryable(error) ? exitCodes.unavailable : exitCodes.error
  }
}

export function namesOf(ids: readonly MemberId[], group: string): string {
  return ids.map((id) => `${group}-${id}`).join(', ')
}
