/**
 * After a rolling upgrade, the supervisor is still of the older release. Up to 0.4.0 it keeps no
 * record of settings, and passes on each variable with the first value that it has seen. Linux
 * shows what it was started with, and what each process has got.
 */
import { statSync } from 'node:fs'
import { resolve } from 'node:path'
import { isPackage } from '../../../platform/assets.ts'
import { otherName } from '../../../platform/former-names.ts'
import { readValues } from '../../../platform/settings/env-file.ts'
import { variableNames } from '../../../platform/settings/names.ts'
import type { ClusterDirectory, ProcessRecord } from '../directory.ts'
import { argumentsOf, surroundingsOf } from '../processes/running.ts'
import { digestIfKnown } from '../secrets/digest.ts'
import { fixedVariables } from '../preflight/changed-settings.ts'
import { reads } from './readers.ts'
import { differences } from './record.ts'
import { addressVariables } from '../config/variables.ts'

export type OlderSettings = {
  /** The variables that the process does not have as `.env` says. */
  readonly stale: readonly string[]
  /** Those of them that a restart would not or must not apply. */
  readonly stuck: readonly string[]
}

const none: OlderSettings = { stale: [], stuck: [] }
const shapeFlag = /^--(customers|products|sellers|buyers|portals|partners|base-port)\b/

/** For a process that runs. Throws like readValues(). */
export function settingsUnderOlder(part: ClusterDirectory, own: ProcessRecord): OlderSettings {
  const record = part.readRecord()
  if (record === undefined || own.pid === undefined) return none
  const supervisor = surroundingsOf(record.supervisorPid)
  const had = surroundingsOf(own.pid)?.environment
  if (supervisor === undefined || had === undefined) return none
  const words = argumentsOf(record.supervisorPid)
  const program = words.find((word) => word.endsWith('launcher/main.js'))
  if (program === undefined) return none
  const file = resolve(supervisor.folder, isPackage ? '.env' : `${program}/../../../.env`)
  const changedAtMs = statSync(file, { throwIfNoEntry: false })?.mtimeMs ?? Infinity
  if (changedAtMs < record.startedAtUnixMs) return none

  const now = readValues(file)
  const hasFlags = words.some((word) => shapeFlag.test(word))
  const isStale = (name: string): boolean => {
    const inShell = [name, otherName(name) ?? name].some((one) => one in supervisor.environment)
    if (inShell || !reads(own.group, name) || name === 'DATA_DIR') return false
    const value = now[name]?.trim()
    // The process has only its part of it.
    if (name === 'CLUSTER_SECRET') {
      return !!value && !!record.secretDigest && record.secretDigest !== digestIfKnown(value)
    }
    // The groups change their members themselves, and flags override the other addresses.
    if (name.includes('_DBS') || (hasFlags && addressVariables.includes(name))) return false
    if (value) return true
    // The supervisor gives these a value of its own, and Node.js adds variables, too.
    const isFilledIn = name in (record.environment ?? {}) && name !== 'CATEGORY_NAMES'
    return !isFilledIn && variableNames().has(name)
  }
  const stale = differences(had, now).filter(isStale)
  return { stale, stuck: stale.filter((name) => name in had || fixedVariables.includes(name)) }
}
