/**
 * When a machine takes the next backup. The one that took the last goes on, and the others step in
 * when it is late. They need no lock, because two backups at the same time only waste some work.
 */
import { backoff } from '../../../common/backoff.ts'
import type { MachineNote } from '../repository/machines.ts'
import type { StoredBackup } from '../repository/names.ts'

/** Backups take at most a quarter of the time. */
const INTERVAL_PER_TOOK = 4
/** The clocks of machines may differ by so much. A time that is further ahead is wrong. */
export const CLOCK_SLACK_MS = 60_000
const RETRY_FIRST_MS = 60_000

export type Known = {
  /** Of this marketplace, as from backupsAmong(). */
  readonly backups: readonly StoredBackup[]
  readonly notes: readonly MachineNote[]
  readonly nowMs: number
}

export type Turn = {
  readonly dueAtMs: number
  /** How long the last backup took, on whichever machine. */
  readonly tookMs: number
  /** The configured one, or longer. */
  readonly intervalMs: number
}

type Machine = {
  /** Of its note. */
  readonly name: string
  readonly intervalMs: number
  /** From 0 to 1, and different on each machine, so that they do not all step in at once. */
  readonly hesitation: number
}

export function intervalAfter(tookMs: number, configuredMs: number): number {
  return Math.max(configuredMs, INTERVAL_PER_TOOK * tookMs)
}

/**
 * Only the newest backup counts. If the clock was set back since, one is due at once. Earlier ones
 * say nothing, although the clock passes their times again.
 */
export function nextTurn({ backups: [newest], notes, nowMs }: Known, machine: Machine): Turn {
  const isPast = ({ takenAtMs }: { readonly takenAtMs: number }): boolean =>
    takenAtMs <= nowMs + CLOCK_SLACK_MS
  const takers = notes
    .flatMap(({ name, last }) => (last !== undefined && isPast(last) ? { name, ...last } : []))
    .sort((a, b) => b.takenAtMs - a.takenAtMs)
  // `backup --now` leaves no note.
  const taker = takers.find(({ takenAtMs }) => takenAtMs === newest?.takenAtMs) ?? takers[0]
  const tookMs = taker?.tookMs ?? 0
  const intervalMs = intervalAfter(tookMs, machine.intervalMs)
  if (newest === undefined || !isPast(newest)) return { dueAtMs: nowMs, tookMs, intervalMs }
  const isOthers = taker !== undefined && taker.name !== machine.name
  // A backup shows in the repository only when it is complete.
  const graceMs = isOthers ? (tookMs + intervalMs / 4) * (1 + machine.hesitation) : 0
  return { dueAtMs: newest.takenAtMs + intervalMs + graceMs, tookMs, intervalMs }
}

/** `failures`: how many tries in a row have failed. Each try pauses the marketplace for a moment. */
export function retryAfterMs(failures: number, intervalMs: number): number {
  return backoff(failures - 1, { first: RETRY_FIRST_MS, max: intervalMs })
}
