/**
 * What processes use, from Linux's /proc: processor time, context switches and memory. On other
 * systems every figure is 0.
 */
import { existsSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import type { ClusterDirectory } from '../../operations/cluster/directory.ts'
import { readOrEmpty } from '../../platform/missing-files.ts'
import { findPostmasterIn } from '../../platform/postgres/embedded/postmaster.ts'
import { procStat } from '../../platform/postgres/processes.ts'

export const processorTimeIsKnown = existsSync('/proc/self/stat')

/** Linux reports times in hundredths of a second. */
const tickMs = 10

type Stat = { readonly parent: number; readonly ownMs: number; readonly reapedMs: number }

/** Of the process alone; 0 when it does not run. */
export function processorMs(pid: number | undefined): number {
  return pid === undefined ? 0 : (readStat(pid)?.ownMs ?? 0)
}

function readAll(): Map<number, Stat> {
  const all = new Map<number, Stat>()
  for (const pid of processorTimeIsKnown ? readdirSync('/proc').map(Number) : []) {
    const stat = pid > 0 ? readStat(pid) : undefined
    if (stat !== undefined) all.set(pid, stat)
  }
  return all
}

export function childrenOf(pid: number, all = readAll()): number[] {
  return [...all].filter(([, { parent }]) => parent === pid).map(([child]) => child)
}

/** The process and all its descendants, parents first. */
export function familyOf(pid: number, all = readAll()): number[] {
  return [pid, ...childrenOf(pid, all).flatMap((child) => familyOf(child, all))]
}

/** Of the process, its children, and those of its children that have ended. */
function familyProcessorMs(pid: number, all = readAll()): number {
  return [pid, ...childrenOf(pid, all)].reduce(
    (totalMs, one) => totalMs + (all.get(one)?.ownMs ?? 0),
    all.get(pid)?.reapedMs ?? 0,
  )
}

/** Of the PostgreSQL server of a replica's data directory; 0 when none runs. */
export async function databaseProcessorMs(dataDir: string): Promise<number> {
  const server = await findPostmasterIn(dataDir)
  return server === undefined ? 0 : familyProcessorMs(server.pid)
}

function readStat(pid: number): Stat | undefined {
  const fields = procStat(pid)
  if (fields === undefined) return undefined
  // Numbered as in proc(5). procStat() begins with the third.
  const ticks = (field: number): number => Number(fields[field - 3] ?? 0)
  return {
    parent: ticks(4),
    ownMs: (ticks(14) + ticks(15)) * tickMs,
    reapedMs: (ticks(16) + ticks(17)) * tickMs,
  }
}

/** Milliseconds used since the processes started, by kind of process. */
export type ProcessorUse = ReadonlyMap<string, number>

/** A PostgreSQL server counts together with its children. */
export type Counted = { readonly kind: string; readonly pid: number; readonly isDatabase?: true }

/** The processes of a cluster on this machine. On a busy one, finding them takes seconds. */
export async function findProcesses(directory: ClusterDirectory): Promise<Counted[]> {
  const record = directory.readRecord()
  const found: Counted[] = record ? [{ kind: 'launcher', pid: record.supervisorPid }] : []
  for (const { name, group, pid } of record?.processes ?? []) {
    if (pid !== undefined) found.push({ kind: group, pid })
    const database = (await findPostmasterIn(join(directory.path, name)))?.pid
    if (database) found.push({ kind: `${group}' PostgreSQL`, pid: database, isDatabase: true })
  }
  return found
}

export function pidsOf(processes: readonly Counted[]): number[] {
  const all = readAll()
  return processes.flatMap(({ pid, isDatabase }) => [
    pid,
    ...(isDatabase ? childrenOf(pid, all) : []),
  ])
}

/** Synchronous, so that no call of a measurement ends while it reads. */
export function readProcessorUse(processes: readonly Counted[]): ProcessorUse {
  const all = readAll()
  const usedMs = new Map<string, number>()
  for (const { kind, pid, isDatabase } of processes) {
    const ms = isDatabase ? familyProcessorMs(pid, all) : (all.get(pid)?.ownMs ?? 0)
    usedMs.set(kind, (usedMs.get(kind) ?? 0) + ms)
  }
  return usedMs
}

/** Of the whole machine since it started, as `perf stat -a -e context-switches` counts them. */
export function readContextSwitches(): number {
  return numberIn('/proc/stat', /^ctxt (\d+)/m)
}

/** Proportional set size: a page that several processes share counts once in all. */
export function readMemoryMiB(processes: readonly Counted[]): number {
  const kibibytes = (pid: number) => numberIn(`/proc/${pid}/smaps_rollup`, /^Pss: +(\d+)/m)
  return pidsOf(processes).reduce((sum, pid) => sum + kibibytes(pid), 0) / 1_024
}

/** The resident set size of one process: now, and the highest since it started. */
export function readResidentMiB(pid: number): { readonly now: number; readonly peak: number } {
  const mebibytes = (pattern: RegExp) => numberIn(`/proc/${pid}/status`, pattern) / 1_024
  return { now: mebibytes(/^VmRSS:\s+(\d+)/m), peak: mebibytes(/^VmHWM:\s+(\d+)/m) }
}

function numberIn(path: string, pattern: RegExp): number {
  return Number(pattern.exec(readOrEmpty(path))?.[1] ?? 0)
}

/** What was used in between. A process that was restarted in between counts as 0. */
export function usedBetween(before: ProcessorUse, after: ProcessorUse): ProcessorUse {
  return new Map(
    [...after].map(([kind, ms]) => [kind, Math.max(0, ms - (before.get(kind) ?? 0))] as const),
  )
}

export function totalMs(use: ProcessorUse): number {
  return [...use.values()].reduce((sum, ms) => sum + ms, 0)
}
