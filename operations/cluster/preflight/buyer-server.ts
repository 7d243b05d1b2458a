/**
 * A buyer server does not start with a screening file that is not valid, or with real money but no
 * mail server. These checks say so once, before anything is started or stopped.
 */
import { invalidRulesNote, mailServerProblem } from '../../../buyer/config.ts'
import { RulesError } from '../../../buyer/screening/rules.ts'
import { readRules } from '../../../buyer/screening/screen.ts'
import type { Cluster } from '../cluster.ts'
import { type ProcessStatus, readStatus } from '../status/status.ts'

export const howToCheckRules = 'to see what is wrong with it: ./agora screening test FILE'

/** Of the file that this configuration names. */
export function rulesProblems({ config }: Cluster): string[] {
  try {
    readRules(config.screeningRules, config)
    return []
  } catch (error) {
    if (error instanceof RulesError) return [error.message]
    throw error
  }
}

/** For a machine with a buyer server. */
export function mailServerProblems({ config }: Cluster): string[] {
  const problem = mailServerProblem(config)
  return problem === undefined ? [] : [problem]
}

/** The running servers know their file. This terminal may have other settings. */
export function withInvalidRules(processes: readonly ProcessStatus[]): string[] {
  return processes
    .filter(({ probe }) => probe.notes?.includes(invalidRulesNote))
    .map(({ name }) => name)
}

/**
 * `only`: a process or a group. Without it, all are restarted. `stale`: the variables that a
 * restart would change, by process.
 */
export async function whyNoRestart(
  cluster: Cluster,
  only = 'buyers',
  stale: ReadonlyMap<string, readonly string[]> = new Map(),
): Promise<string | undefined> {
  const invalid = withInvalidRules(await readStatus(cluster, 'buyers'))
  const keepsFile = (one: string): boolean => !stale.get(one)?.includes('SCREENING_RULES')
  const name = invalid.find((one) => [one, 'buyer', 'buyers'].includes(only) && keepsFile(one))
  if (name === undefined) return undefined
  return `${name} would not start again, because its screening file is not valid.
Nothing was restarted. Fix the file first; ${howToCheckRules}`
}
