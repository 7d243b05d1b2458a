/**
 * How much processor time processes have used, from Linux's /proc. Unlike calls per second, it
 * hardly depends on what else the machine does. On other systems every figure is 0.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { ClusterDirectory } from '../launcher/cluster/directory.ts'
import { findCluster } from '../platform/postgres/embedded/cluster-location.ts'
import { findPostmaster } from '../platform/postgres/embedded/postmaster.ts'

export const processorTimeIsKnown = existsSync('/proc/self/stat')

/** Linux reports times in hundredths of a second. */
const tickMs = 10

type Stat = { readonly parent: number; readonly ownMs: number; readonly reapedMs: number }

/** Of the process alone; 0 when it is gone. */
export function processorMs(pid: number): number {
  return readStat(pid)?.ownMs ?? 0
}

/** Of the process, its children, and those of its children that have ended. */
function familyProcessorMs(pid: number): number {
  const self = readStat(pid)
  if (self === undefined) return 0
  return childrenOf(pid).reduce(
    (totalMs, child) => totalMs + processorMs(child),
    self.ownMs + self.reapedMs,
  )
}

export function childrenOf(pid: number): number[] {
  if (!processorTimeIsKnown) return []
  const pids = readdirSync('/proc').filter((name) => /^\d+$/.test(name))
  return pids.map(Number).filter((other) => readStat(other)?.parent === pid)
}

/** Of the PostgreSQL server of a replica's data directory; 0 when none runs. */
export async function databaseProcessorMs(dataDir: string): Promise<number> {
  const place = await findCluster(dataDir)
  const server = place === undefined ? undefined : await findPostmaster(place)
  return server === undefined ? 0 : familyProcessorMs(server.pid)
}

function readStat(pid: number): Stat | undefined {
  let text: string
  try {
    text = readFileSync(`/proc/${pid}/stat`, 'utf8')
  } catch {
    return undefined // The process is gone.
  }
  // The name of the command is in parentheses and may contain spaces, so fields are counted after
  // it, from the third.
  const fields = text.slice(text.lastIndexOf(')') + 2).split(' ')
  const ticks = (field: number): number => Number(fields[field - 3] ?? 0)
  return {
    parent: ticks(4),
    ownMs: (ticks(14) + ticks(15)) * tickMs,
    reapedMs: (ticks(16) + ticks(17)) * tickMs,
  }
}

/** Milliseconds used since the processes started, by kind of process. */
export type ProcessorUse = ReadonlyMap<string, number>

/** Of all processes of a cluster, their PostgreSQL servers, and this process. */
export async function readProcessorUse(directory: ClusterDirectory): Promise<ProcessorUse> {
  const usedMs = new Map<string, number>()
  const add = (kind: string, ms: number): void => {
    usedMs.set(kind, (usedMs.get(kind) ?? 0) + ms)
  }
  for (const { name, group, pid } of directory.readRecord()?.processes ?? []) {
    if (pid !== undefined) add(group, processorMs(pid))
    const databaseMs = await databaseProcessorMs(join(directory.path, name))
    if (databaseMs > 0) add(`${group}' PostgreSQL`, databaseMs)
  }
  add('clients', processorMs(process.pid))
  return usedMs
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
