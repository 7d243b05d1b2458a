/** What `up`, `start-server-group` and `doctor` say about `.env` and the OTEL_ variables. */
import { processEnvironment } from '../../../platform/config.ts'
import { ConfigReader, describeConfigProblem } from '../../../platform/config-reader.ts'
import { tracesConfig } from '../../../platform/observability/traces-config.ts'
import { originOf, settingsProblems } from '../../../platform/settings/env-file.ts'
import { UsageError } from '../../../roles/cli/failures.ts'
import { say } from '../../../roles/cli/output.ts'
import type { Cluster } from '../cluster.ts'
import { wrongValues } from '../settings/mistakes.ts'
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
