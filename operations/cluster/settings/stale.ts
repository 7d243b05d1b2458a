/** Finds the processes of this machine that run with other settings than they are meant to have. */
import type { Environment } from '../../../platform/config-reader.ts'
import { readValues } from '../../../platform/settings/env-file.ts'
import { variableNames } from '../../../platform/settings/names.ts'
import type { ClusterDirectory } from '../directory.ts'
import { isRunning, runningParts } from '../processes/running.ts'
import { type Reader, reads } from './readers.ts'
import {
  changesSince,
  type Digests,
  digestOf,
  overrideOf,
  readSettingsRecord,
  type SettingsRecord,
} from './record.ts'
import { addressVariables } from '../config/variables.ts'

/** The names of variables, by the name of the process. That in `./agora up` is `office`. */
export type VariablesByProcess = ReadonlyMap<string, readonly string[]>

type Holder = { readonly name: string; readonly reader: Reader; readonly had: Digests }

/** The variables that a process reads, and that `.env` has changed since it got its settings. */
export function staleSettings(directory: ClusterDirectory): VariablesByProcess {
  return collect(directory, (part, record) => {
    const values = readValues(record.file)
    const inUse = part.readRecord()?.environment ?? {}
    // A line may only spell out what is in use, such as the currency of the data.
    const isNew = (name: string): boolean => !values[name] || values[name] !== inUse[name]
    return holdersIn(part, record).map(({ name, reader, had }) => [
      name,
      changesSince(record, had, values).filter((one) => reads(reader, one) && isNew(one)),
    ])
  })
}

/** The variables that a process reads, and has with another value than in `environment`. */
export function otherSettings(
  directory: ClusterDirectory,
  environment: Environment,
): VariablesByProcess {
  return collect(directory, (part, record) => {
    const inUse = part.readRecord()?.environment ?? {}
    const differs = (name: string, had: Digests): boolean => {
      // These are how a command finds the processes. They show it if they are wrong.
      if ([...addressVariables, 'DATA_DIR', 'CLUSTER_SECRET'].includes(name)) return false
      const value = environment[name]?.trim()
      // A command takes these from the cluster, unless it has them itself.
      if (name in inUse) return !!value && value !== inUse[name]
      if (!value && name === 'CURRENCY_DECIMALS') return false
      return digestOf(record.salt, value) !== (overrideOf(record, name) ?? had[name] ?? '')
    }
    const names = [...variableNames()].sort()
    return holdersIn(part, record).map(({ name, reader, had }) => [
      name,
      names.filter((one) => reads(reader, one) && differs(one, had)),
    ])
  })
}

function collect(
  directory: ClusterDirectory,
  find: (
    part: ClusterDirectory,
    record: SettingsRecord,
  ) => (readonly [string, readonly string[]])[],
): VariablesByProcess {
  const found = runningParts(directory).flatMap((part) => {
    const record = readSettingsRecord(part)
    return record === undefined ? [] : find(part, record)
  })
  return new Map(found.filter(([, variables]) => variables.length > 0))
}

function holdersIn(part: ClusterDirectory, record: SettingsRecord): Holder[] {
  const holders = part.processes().flatMap((process): Holder[] => {
    const { name, group: reader } = process
    const had = record.processes[name]
    return had !== undefined && isRunning(part, process) ? [{ name, reader, had }] : []
  })
  const office: Holder = { name: 'office', reader: 'office', had: record.latest }
  return part.group === undefined ? [...holders, office] : holders
}

/** One sentence for all processes that lack the same variables. `source`: where they are set. */
export function describeStale(
  stale: VariablesByProcess,
  source: string,
): { readonly names: readonly string[]; readonly found: string }[] {
  const lists = new Set([...stale.values()].map((variables) => variables.join(', ')))
  return [...lists].map((list) => {
    const names = [...stale].flatMap(([name, own]) => (own.join(', ') === list ? name : []))
    const verb = names.length === 1 ? 'does' : 'do'
    return { names, found: `${names.join(', ')} ${verb} not have ${list} as set in ${source}` }
  })
}
