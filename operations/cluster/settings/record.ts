/**
 * What a supervisor tells other commands about the settings of its processes. The record has
 * digests instead of values, and only the owner of the data directory can read it.
 */
import { createHmac } from 'node:crypto'
import { rmSync } from 'node:fs'
import { join } from 'node:path'
import { refuseNewer } from '../../../common/newer-data.ts'
import { writeFileAtomically } from '../../../platform/atomic-file.ts'
import type { Environment } from '../../../platform/config-reader.ts'
import { makePrivateFolder, refuseForeign } from '../../../platform/private-folder.ts'
import { readJson } from '../../../platform/text-file.ts'
import type { ClusterDirectory } from '../directory.ts'

const version = 1

/** By the name of the variable. */
export type Digests = Readonly<Record<string, string>>

export type SettingsRecord = {
  readonly supervisorIdentity: string | undefined
  /** The supervisor's `.env`, which need not exist. */
  readonly file: string
  readonly salt: string
  /** The variables with which the supervisor was started. They override the file. */
  readonly shell: Digests
  /** The addresses that flags of `up` have decided. They override the file, too. */
  readonly flags: Digests
  /** The file as the supervisor has last taken it, for the office and for added members. */
  readonly latest: Digests
  /** The file as each process has it, by the name of the process. */
  readonly processes: Readonly<Record<string, Digests>>
  /** The processes that get other settings at their next start. */
  readonly pending: readonly string[]
}

/** The beginning of the path of each file about the supervisor of this part. */
export function stemOf({ runningSettings, group }: ClusterDirectory): string {
  return join(runningSettings, group ?? 'up')
}

export function writeSettingsRecord(part: ClusterDirectory, record: SettingsRecord): void {
  makePrivateFolder(part.runningSettings)
  // `canUndo` says that this supervisor takes requests to undo, as each one since 0.6.0 does.
  const stored = { version, ...record, canUndo: true }
  writeFileAtomically(`${stemOf(part)}.json`, `${JSON.stringify(stored)}\n`)
}

export function removeSettingsRecord(part: ClusterDirectory): void {
  rmSync(`${stemOf(part)}.json`, { force: true })
}

/** Undefined: the supervisor is from before 0.6.0, or of another user. Throws NewerData. */
export function readSettingsRecord(part: ClusterDirectory): SettingsRecord | undefined {
  const path = `${stemOf(part)}.json`
  let stored: SettingsRecord & { readonly version: number; readonly canUndo?: true }
  try {
    refuseForeign(path)
    stored = Object(readJson(path))
  } catch {
    return undefined
  }
  refuseNewer(path, { found: stored.version, known: version })
  const isOwn = stored.supervisorIdentity === part.readRecord()?.supervisorIdentity
  return isOwn && stored.version === version && stored.canUndo ? stored : undefined
}

/** A blank value means the same as none, and has no digest. */
export function digestOf(salt: string, value = ''): string {
  if (value.trim() === '') return ''
  return createHmac('sha256', salt).update(value.trim()).digest('base64url').slice(0, 16)
}

export function digestsOf(salt: string, values: Environment): Digests {
  const entries = Object.entries(values).map(([name, value]) => [name, digestOf(salt, value)])
  return Object.fromEntries(entries)
}

/** The digest of the value that counts instead of the file's. Undefined: the file decides. */
export function overrideOf({ shell, flags }: SettingsRecord, variable: string): string | undefined {
  return flags[variable] ?? shell[variable]
}

/** The variables that were changed, added or removed, in alphabetical order. */
export function differences(before: Environment, now: Environment): string[] {
  const names = new Set([...Object.keys(before), ...Object.keys(now)])
  return [...names].filter((name) => (before[name] ?? '') !== (now[name] ?? '')).sort()
}

/** Those of the differences between `had` and `values` that nothing overrides. */
export function changesSince(record: SettingsRecord, had: Digests, values: Environment): string[] {
  const changed = differences(had, digestsOf(record.salt, values))
  return changed.filter((variable) => overrideOf(record, variable) === undefined)
}
