/** What starts, `doctor`, `status` and `backup` say about `.env` and the OTEL_ variables. */
import {
  loadConfig,
  processEnvironment,
  shellEnvironment,
  type Tolerance,
} from '../../../platform/config.ts'
import {
  ConfigError,
  ConfigReader,
  describeConfigProblem,
} from '../../../platform/config-reader.ts'
import { tracesConfig } from '../../../platform/observability/traces-config.ts'
import { mistakesIn, originOf, settingsProblems } from '../../../platform/settings/env-file.ts'
import { UsageError } from '../../../roles/cli/failures.ts'
import { say } from '../../../roles/cli/output.ts'
import { type Cluster, givenTo } from '../cluster.ts'
import { clusterConfig } from '../config.ts'
import { addressVariables, engineVariables } from '../config/variables.ts'
import { error, type Finding, ok, warning } from './finding.ts'

export function checkSettings(cluster: Cluster): Finding[] {
  const subject = 'settings'
  const ofFile = settingsProblems(processEnvironment()).map(({ kind, place, found, advice }) =>
    kind === 'note'
      ? ok(subject, `${place}: ${found}`)
      : error(subject, `${place}: ${found}`, advice),
  )
  const ofValues = wrongValues(cluster).map((found) => error(subject, found, 'see .env.example'))
  return [...ofFile, ...ofValues, ...checkTraces()]
}

/** With a default in place of one of these, a command would miss the cluster or misread its data. */
const neededToLook: readonly string[] = [
  ...addressVariables,
  ...engineVariables,
  ...['DATA_DIR', 'CLUSTER_SECRET', 'DATABASE_URL', 'CURRENCY', 'CURRENCY_DECIMALS'],
  ...['TLS_CA', 'TLS_CERT', 'TLS_KEY'],
]

/** For `status`, `doctor` and `backup`, which must work while `.env` has a wrong value. */
export const toleratesFile: Tolerance = ({ variable }) =>
  !neededToLook.includes(variable) && shellEnvironment()[variable] === undefined

/** Those that were tolerated when the cluster was loaded. */
function wrongValues(cluster: Cluster): string[] {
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

function checkTraces(): Finding[] {
  const environment = processEnvironment()
  const read = new ConfigReader(environment)
  const { traceWarnings } = tracesConfig(read)
  const page = 'see docs/operating/monitoring.md'
  return [
    ...traceWarnings.map((text) => warning('traces', text.replace(/\.$/, ''), page)),
    ...read.problems().map((problem) => {
      const found = describeConfigProblem(problem, originOf(problem.variable, environment))
      return error('traces', found, 'correct it, or set OTEL_SDK_DISABLED=true')
    }),
  ]
}

/** Tells the user what checkSettings() finds. Throws UsageError if nothing may be started. */
export function requireSettings(cluster: Cluster): void {
  const errors: string[] = []
  for (const { level, found, advice } of checkSettings(cluster)) {
    const sentence = advice ? `${found}; ${advice}.` : `${found}.`
    if (level === 'error') errors.push(sentence)
    else say(sentence)
  }
  if (errors.length > 0) throw new UsageError([...errors, 'Nothing was started.'].join('\n'))
}

/** For a machine with products replicas. The configuration allows others to have no keys. */
export function bucketProblems({ config }: Cluster): string[] {
  if (config.pictureBucket?.accessKey !== '') return []
  return [
    'PICTURES_S3_URL is set, so products replicas need PICTURES_S3_ACCESS_KEY and ' +
      'PICTURES_S3_SECRET_KEY, too. See docs/operating/pictures.md.',
  ]
}
