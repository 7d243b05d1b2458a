/**
 * Decides when the operator gets a mail, and what is new in it. It does no I/O and reads no clock:
 * the quiet hour is a countdown, and the caller says how much time has passed.
 */
import { HOUR_MS } from '../../../common/time.ts'
import {
  idOf,
  isTrouble,
  kindIn,
  LASTING_LOOKS,
  type Notice,
  type Sight,
  topics,
} from './notice.ts'

export const QUIET_MS = HOUR_MS

/** What a machine keeps across restarts. */
export type Memory = {
  /** The ids of the notices that a mail has named, until they are resolved. */
  readonly told: readonly string[]
  /** What is left of the hour after the last mail. */
  readonly quietMs: number
  /** Of the newest mail in the audit log, when that was last read. */
  readonly serial: number
  /** The mails in the audit log that are begun. Each has its hour, unless it is withdrawn. */
  readonly begun: readonly { readonly serial: number; readonly quietMs: number }[]
}

export const noMemory: Memory = { told: [], quietMs: 0, serial: 0, begun: [] }

/** How many looks have found a notice, and how many have missed it since the last that did. */
type Count = { readonly found: number; readonly missed: number }

/** By id. A restart begins without them, so what it finds at first must last, too. */
export type Counts = ReadonlyMap<string, Count>

/** A mail of any machine, as the audit log has it. */
export type LoggedMail = {
  readonly serial: number
  readonly isSent: boolean
  readonly ids: readonly string[]
}

export type Digest = { readonly fresh: readonly Notice[]; readonly earlier: readonly Notice[] }

export function afterTime(memory: Memory, passedMs: number): Memory {
  const begun = memory.begun
    .map(({ serial, quietMs }) => ({ serial, quietMs: quietMs - passedMs }))
    .filter(({ quietMs }) => quietMs > 0)
  return { ...memory, quietMs: Math.max(0, memory.quietMs - passedMs), begun }
}

/**
 * Learns of the mails of other machines, newest first. The hour of each begins now, because its
 * time is that of another clock. `hasWatched`: the look before this one has read the log, too.
 */
export function afterLog(
  memory: Memory,
  mails: readonly LoggedMail[],
  { hasWatched }: { readonly hasWatched: boolean },
): Memory {
  const begun = new Map(memory.begun.map(({ serial, quietMs }) => [serial, quietMs]))
  const unknown = mails.filter(({ serial }) => serial > memory.serial || begun.has(serial))
  const sent = unknown.filter(({ isSent }) => isSent)
  // A member can fail twice under the same id, so an old mail may be about an earlier failure.
  const ids = sent.flatMap((mail) => mail.ids).filter((id) => hasWatched || !isTrouble(id))
  return {
    told: [...new Set([...memory.told, ...ids])],
    quietMs: sent.length > 0 ? QUIET_MS : memory.quietMs,
    serial: mails[0]?.serial ?? 0,
    begun: unknown
      .filter(({ isSent }) => !isSent)
      .map(({ serial }) => ({ serial, quietMs: begun.get(serial) ?? QUIET_MS })),
  }
}

/**
 * Counts what a look has found, and forgets what is resolved. A trouble must stay away for as long
 * as it must last. So a process that crashes again and again is told, and only once.
 */
export function afterLook(
  memory: Memory,
  before: Counts,
  { notices, unread }: Sight,
): { readonly memory: Memory; readonly counts: Counts } {
  const present = new Set(notices.map(idOf))
  const counts = new Map<string, Count>()
  for (const id of new Set([...present, ...before.keys(), ...memory.told])) {
    const { found, missed } = before.get(id) ?? { found: 0, missed: 0 }
    if (present.has(id)) counts.set(id, { found: found + 1, missed: 0 })
    else if (unread.some((kind) => kind === kindIn(id))) counts.set(id, { found, missed })
    else if (isTrouble(id) && missed + 1 < LASTING_LOOKS) {
      counts.set(id, { found, missed: missed + 1 })
    }
  }
  return { memory: { ...memory, told: memory.told.filter((id) => counts.has(id)) }, counts }
}

/** How many more looks must find it. Negative: it has been ready to be told for so many. */
function looksLeft(notice: Notice, counts: Counts): number {
  return (topics[notice.kind].looks ?? 1) - (counts.get(idOf(notice))?.found ?? 0)
}

function untold({ told }: Memory, { notices }: Sight): Notice[] {
  const known = new Set(told)
  return notices.filter((notice) => !known.has(idOf(notice)))
}

/** Whether one of the next looks may find that something has lasted long enough. */
export function isUndecided(memory: Memory, counts: Counts, sight: Sight): boolean {
  return untold(memory, sight)
    .map((notice) => looksLeft(notice, counts))
    .some((left) => left > 0 && left < LASTING_LOOKS)
}

/** Undefined: no mail is due. */
export function dueDigest(memory: Memory, counts: Counts, sight: Sight): Digest | undefined {
  if (memory.quietMs > 0 || memory.begun.length > 0) return undefined
  const fresh = untold(memory, sight).filter((notice) => looksLeft(notice, counts) <= 0)
  // A member that has just failed would otherwise miss this mail, and wait for an hour.
  const patience = isUndecided(memory, counts, sight) ? LASTING_LOOKS - 1 : 0
  if (!fresh.some((notice) => looksLeft(notice, counts) <= -patience)) return undefined
  const told = new Set(memory.told)
  return { fresh, earlier: sight.notices.filter((notice) => told.has(idOf(notice))) }
}
