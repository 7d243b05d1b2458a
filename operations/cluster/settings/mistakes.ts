/** Lets `status`, `doctor` and `backup` work while `.env` has a mistake, and names it. */
import { loadConfig, shellEnvironment, type Tolerance } from '../../../platform/config.ts'
import { ConfigError, describeConfigProblem } from '../../../platform/config-reader.ts'
import { mistakesIn, originOf } from '../../../platform/settings/env-file.ts'
import { say } from '../../../roles/cli/output.ts'
import { type Cluster, givenTo } from '../cluster.ts'
import { clusterConfig } from '../config.ts'
import { addressVariables, engineVariables } from '../config/variables.ts'

/** With a default in place of one of these, a command would miss the cluster or misread its data. */
const neededToLook: readonly string[] = [
  ...addressVariables,
  ...engineVariables,
  ...['DATA_DIR', 'CLUSTER_SECRET', 'DATABASE_URL', 'CURRENCY', 'CURRENCY_DECIMALS'],
  ...['TLS_CA', 'TLS_CERT', 'TLS_KEY'],
]

/** A wrong value in the shell is refused as usual. */
export const toleratesFile: Tolerance = ({ variable }) =>
  !neededToLook.includes(variable) && shellEnvironment()[variable] === undefined

/** Those that were tolerated when the cluster was loaded. */
export function wrongValues(cluster: Cluster): string[] {
  try {
    loadConfig(clusterConfig, { ...givenTo(cluster), ...cluster.environment })
    return []
  } catch (reason) {
    if (!(reason instanceof ConfigError)) throw reason
    return reason.problems.map((problem) =>
      describeConfigProblem(problem, originOf(problem.variable, givenTo(cluster))),
    )
  }
}

/** For a command that goes on all the same. True if it has told the user of any. */
export function warnOfMistakes(cluster: Cluster): boolean {
  const mistakes = [...mistakesIn(), ...wrongValues(cluster)]
  if (mistakes.length === 0) return false
  say([...mistakes, 'Until that is corrected, Agora refuses to start or restart.'].join('\n'))
  return true
}
