/** Applies the changes that `./agora members` writes to members.json to a running cluster. */
import { messageOf } from '../../../common/errors.ts'
import { say } from '../../../roles/cli/output.ts'
import { type Cluster, withMemberChanges } from '../cluster.ts'
import { readChangesFile } from '../directory/member-changes.ts'

const pollMs = 1_000

/** Calls `apply` with the changed cluster after each change, until `signal` is aborted. */
export function followMemberChanges(
  cluster: Cluster,
  { signal, apply }: { readonly signal: AbortSignal; apply(changed: Cluster): Promise<void> },
): void {
  const read = (): string => JSON.stringify(readChangesFile(cluster.directory))
  let applied = read()
  let reportedProblem = ''
  const poll = async (): Promise<void> => {
    try {
      const now = read()
      reportedProblem = ''
      if (now === applied) return
      applied = now
      await apply(withMemberChanges(cluster))
    } catch (error) {
      const problem = messageOf(error)
      if (problem !== reportedProblem) say(problem)
      reportedProblem = problem
    }
  }
  const timer = setInterval(poll, pollMs)
  signal.addEventListener('abort', () => clearInterval(timer))
}
