/** What `up`, `start-server-group` and `doctor` say about `.env` and the OTEL_ variables. */
import { processEnvironment } from '../../../platform/config.ts'
import { ConfigReader, describeConfigProblem } from '../../../platform/config-reader.ts'
import { tracesConfig } from '../../../platform/observability/traces-config.ts'
import { originOf, settingsProblems } from '../../../platform/settings/env-file.ts'
import { isPermanent } from '../../../platform/settings/problems.ts'
import { say } from '../../../roles/cli/output.ts'
import type { Cluster } from '../cluster.ts'
import type { ClusterDirectory } from '../directory.ts'
import { error, type Finding, ok, warning } from './finding.ts'
import { madeWith } from '../directory/made-with.ts'

/**
 * A mistake in `.env` is an error only if it would decide a permanent setting of new data. So a
 * marketplace that has run with a file also starts with it after an upgrade. `makesData`: whether
 * replicas are to run here.
 */
export function checkSettings(directory: ClusterDirectory, makesData: boolean): Finding[] {
  const subject = 'settings'
  const ofFile = settingsProblems(processEnvironment()).map((problem) => {
    const found = `${problem.place}: ${problem.found}`
    if (problem.kind === 'note') return ok(subject, found)
    const isFatal = makesData && isPermanent(problem) && !hasData(directory)
    if (!isFatal) return warning(subject, found, problem.advice)
    return error(subject, found, `${problem.advice}. ${problem.misses} cannot change later`)
  })
  return [...ofFile, ...checkTraces()]
}

/** With the engine `postgres` it lies elsewhere, and only the record of a start tells of it. */
function hasData(directory: ClusterDirectory): boolean {
  const { CUSTOMERS_ENGINE, PRODUCTS_ENGINE } = directory.recordedEnvironment()
  return (
    madeWith(directory) !== undefined || [CUSTOMERS_ENGINE, PRODUCTS_ENGINE].includes('postgres')
  )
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

/** Tells the user what checkSettings() finds. False: nothing may be started. */
export function settingsAllowStart(directory: ClusterDirectory, makesData: boolean): boolean {
  const findings = checkSettings(directory, makesData)
  for (const { found, advice } of findings) say(advice ? `${found}; ${advice}.` : `${found}.`)
  if (findings.every(({ level }) => level !== 'error')) return true
  say('Nothing was started.')
  return false
}

/** For a machine with products replicas. The configuration allows others to have no keys. */
export function bucketProblems({ config }: Cluster): string[] {
  if (config.pictureBucket?.accessKey !== '') return []
  return [
    'PICTURES_S3_URL is set, so products replicas need PICTURES_S3_ACCESS_KEY and ' +
      'PICTURES_S3_SECRET_KEY, too. See docs/operating/pictures.md.',
  ]
}
