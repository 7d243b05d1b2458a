/** A buyer server does not start with real money but no mail server. This says so beforehand. */
import { mailServerProblem } from '../../../buyer/config.ts'
import type { Cluster } from '../cluster.ts'

/** For a machine with a buyer server. */
export function mailServerProblems({ config }: Cluster): string[] {
  const problem = mailServerProblem(config)
  return problem === undefined ? [] : [problem]
}
