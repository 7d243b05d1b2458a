/**
 * What every command does before it starts or restarts a process: the process gets all of `.env`,
 * or the command is refused with the reason. Each function resolves with that reason, if any.
 */
import { shellEnvironment } from '../../../platform/config.ts'
import type { Environment } from '../../../platform/config-reader.ts'
import { mistakesIn, readValues } from '../../../platform/settings/env-file.ts'
import { variableNames } from '../../../platform/settings/names.ts'
import { say } from '../../../roles/cli/output.ts'
import type { ClusterDirectory, ProcessRecord } from '../directory.ts'
import { groupName } from '../plan.ts'
import { runningSupervisor } from '../processes/running.ts'
import { reads } from './readers.ts'
import {
  changesSince,
  digestOf,
  overrideOf,
  readSettingsRecord,
  type SettingsRecord,
} from './record.ts'
import { ask } from './requests.ts'
import { addressVariables } from '../config/variables.ts'

/** The process need not exist yet. */
export type Target = {
  readonly part: ClusterDirectory
  readonly process: Pick<ProcessRecord, 'name' | 'group'>
}

/** Changes nothing. Tells the user what would change, and what is set but has no effect. */
export async function checkSettingsFor(targets: readonly Target[]): Promise<string | undefined> {
  const lines = new Set<string>()
  try {
    for (const group of new Set(targets.map(({ part }) => part.group))) {
      const refusal = await checkPart(
        targets.filter(({ part }) => part.group === group),
        (line) => lines.add(line),
      )
      if (refusal !== undefined) return refusal
    }
    return undefined
  } finally {
    for (const line of lines) say(line)
  }
}

/** The next start of the process is with `.env` as it is now. Call it just before that start. */
export async function handSettingsTo(target: Target): Promise<string | undefined> {
  const record = readSettingsRecord(target.part)
  if (record === undefined) return refusalOfSupervisor(target.part)
  const ofFile = refusalOfFile(record)
  if (ofFile !== undefined || !mayChange(record, target)) return ofFile
  return await askSupervisor(target.part, record, target.process.name)
}

/** Both of the above, for a command that goes on at once. */
export async function applySettingsTo(target: Target): Promise<string | undefined> {
  return (await checkSettingsFor([target])) ?? (await handSettingsTo(target))
}

/** Whether handSettingsTo() has given the process settings that it has not yet started with. */
export function hasPendingSettings({ part, process }: Target): boolean {
  return readSettingsRecord(part)?.pending.includes(process.name) === true
}

/** Undoes the last handSettingsTo() for the next start of the process. False if that fails. */
export async function takeSettingsBack({ part, process }: Target): Promise<boolean> {
  if (readSettingsRecord(part) === undefined) return false
  return (await ask(part, process.name, 'undo')) !== undefined
}

/**
 * A rolling upgrade does not replace the supervisor, so it may be much older than its processes.
 * One from before 0.6.0 would start them with outdated settings, or with variables that are gone.
 */
export function refusalOfSupervisor(part: ClusterDirectory): string | undefined {
  if (runningSupervisor(part) === undefined || readSettingsRecord(part)) return undefined
  return `${commandOf(part)} still runs an Agora from before 0.6.0, or belongs to another user.
Stop it, and start it again (docs/operating/upgrade.md).`
}

/** The variables of this process that its next restart would change. */
export function changesFor({ part, process: { name, group } }: Target): string[] {
  const record = readSettingsRecord(part)
  if (record === undefined) return []
  const had = record.processes[name] ?? record.latest
  return changesSince(record, had, readValues(record.file)).filter((one) => reads(group, one))
}

/** All `targets` have the same supervisor. */
async function checkPart(
  targets: readonly Target[],
  tell: (line: string) => void,
): Promise<string | undefined> {
  const [first] = targets
  const record = first && readSettingsRecord(first.part)
  // Without a record, handSettingsTo() refuses.
  if (first === undefined || record === undefined) return undefined
  const ofFile = refusalOfFile(record)
  if (ofFile !== undefined) return ofFile
  for (const note of withoutEffect(first.part, record, targets)) tell(note)
  if (!targets.some((target) => mayChange(record, target))) return undefined
  const refusal = await askSupervisor(first.part, record, undefined)
  const changes = [...new Set(targets.flatMap(changesFor))].sort()
  if (refusal === undefined && changes.length > 0) tell(`Changed in .env: ${changes.join(', ')}`)
  return refusal
}

/** A line that is written wrongly changes no value, so the supervisor would not even be asked. */
function refusalOfFile({ file }: SettingsRecord): string | undefined {
  return mistakesIn(file).join('\n') || undefined
}

/** The supervisor is asked only if this is true, so that other restarts work on a full disk. */
function mayChange(record: SettingsRecord, { process: { name } }: Target): boolean {
  const values = readValues(record.file)
  const holders = [record.latest, record.processes[name] ?? record.latest]
  return (
    record.pending.includes(name) ||
    holders.some((had) => changesSince(record, had, values).length > 0)
  )
}

async function askSupervisor(
  part: ClusterDirectory,
  { file }: SettingsRecord,
  name: string | undefined,
): Promise<string | undefined> {
  const answer = await ask(part, name)
  if (answer === undefined) {
    return `${file} has changed, and ${commandOf(part)} does not answer. See what it has printed.`
  }
  return answer.refusal && `${file} cannot be applied. ${answer.refusal}`
}

/** A sentence for the lines that the supervisor overrides, and one for this command's variables. */
function withoutEffect(
  part: ClusterDirectory,
  record: SettingsRecord,
  targets: readonly Target[],
): string[] {
  const values = readValues(record.file)
  const unused = (source: Environment, ignored: readonly string[]): string =>
    Object.keys(source)
      .filter((name) => variableNames().has(name) && source[name] && !ignored.includes(name))
      .filter((name) => targets.some(({ process }) => reads(process.group, name)))
      .filter((name) => {
        const used = overrideOf(record, name) ?? digestOf(record.salt, values[name])
        return digestOf(record.salt, source[name]) !== used
      })
      .join(', ')
  const ofFile = unused(values, ['DATA_DIR'])
  // A command needs these for itself.
  const own = [...addressVariables, 'DATA_DIR', 'CLUSTER_SECRET', 'CURRENCY', 'CURRENCY_DECIMALS']
  const ofShell = unused(shellEnvironment(), own)
  const overriding = `The environment or the flags of ${commandOf(part)} override it.`
  return [
    ...(ofFile ? [`Not taken from .env: ${ofFile}. ${overriding}`] : []),
    ...(ofShell ? [`Not taken from this shell: ${ofShell}. A restart reads only .env.`] : []),
  ]
}

function commandOf({ group }: ClusterDirectory): string {
  return group === undefined ? './agora up' : `./agora start-server-group ${groupName(group)}`
}
