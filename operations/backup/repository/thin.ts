/**
 * Chooses the backups to delete. Serials give their order. Times only spread them over hours and
 * days, which are counted and not measured. So a marketplace that was off for months, a wrong clock
 * or a burst of backups does not push out the history.
 */
import { groupByKnown } from '../../../common/group-by.ts'
import { backupsAmong, type StoredBackup, serialOfPiece } from './names.ts'
import { type Predecessor, replacedAmong } from './predecessors.ts'

const KEEP_NEWEST = 24
const KEEP_HOURS = 24
/** Of the streams that begin on one day, so many of the first and of the last stay. */
const KEEP_STREAMS = 4
const HOUR_MS = 3_600_000
const DAY_MS = 24 * HOUR_MS

/** The backups that a marketplace may delete. Both lists are newest first. */
export type Owned = {
  /** It has just been stored and verified. */
  readonly latest: StoredBackup
  /** `latest`, and those of its marketplace before it. */
  readonly own: readonly StoredBackup[]
  readonly inherited: readonly StoredBackup[]
  /** The ids of the predecessors that have not gone on, also if no backup of theirs is left. */
  readonly replaced: readonly string[]
}

/** `all` is as from backupsAmong(). Undefined: it lacks the latest. */
export function ownedAmong(
  all: readonly StoredBackup[],
  latestName: string,
  predecessors: readonly Predecessor[],
): Owned | undefined {
  const place = all.findIndex(({ name }) => name === latestName)
  const latest = all[place]
  if (latest === undefined) return undefined
  const own = all.slice(place).filter(({ marketplace }) => marketplace === latest.marketplace)
  const replaced = replacedAmong(predecessors, all).filter((id) => id !== latest.marketplace)
  const inherited = replaced.flatMap((id) => all.filter(({ marketplace }) => marketplace === id))
  return { latest, own, inherited, replaced }
}

/**
 * Oldest first. A predecessor loses only what is older than all that is kept: if it still runs, it
 * would delete those itself.
 */
export function surplusBackups(owned: Owned, keepDays: number): StoredBackup[] {
  const { latest, own, inherited } = owned
  const history = [...own, ...inherited]
  const today = dayOf(latest)
  // A day that follows a gap may be the work of a clock that has jumped ahead.
  const followsGap = !history.some((one) => dayOf(one) === today - 1)
  const kept = new Set([
    ...history.slice(0, KEEP_NEWEST),
    ...firstOfEach(history, hourOf, { present: hourOf(latest), count: KEEP_HOURS }),
    ...firstOfEach(history, dayOf, { present: today, count: keepDays + (followsGap ? 1 : 0) }),
  ])
  const reach = history.slice(0, history.findLastIndex((one) => kept.has(one)) + 1)
  for (const one of beginningsOfStreams(reach)) kept.add(one)
  for (const one of reach.slice(own.length)) kept.add(one)
  return history.filter((one) => !kept.has(one)).reverse()
}

const hourOf = ({ takenAtMs }: StoredBackup): number => Math.floor(takenAtMs / HOUR_MS)
const dayOf = ({ takenAtMs }: StoredBackup): number => Math.floor(takenAtMs / DAY_MS)

/**
 * The first backup of each of the last `count` periods that have one. A period in the future is not
 * counted, and goes together with those that were written around it.
 */
function firstOfEach(
  history: readonly StoredBackup[],
  periodOf: (backup: StoredBackup) => number,
  { present, count }: { readonly present: number; readonly count: number },
): StoredBackup[] {
  const periods = Map.groupBy(history, periodOf)
  const firsts = history.filter((one) => periods.get(periodOf(one))?.at(-1) === one)
  const oldest = firsts.filter((one) => periodOf(one) <= present)[count - 1]
  return oldest === undefined ? firsts : firsts.slice(0, firsts.indexOf(oldest) + 1)
}

/**
 * Each is the only way to the changes after it. A crash loop must not fill the repository with
 * them.
 */
function beginningsOfStreams(history: readonly StoredBackup[]): StoredBackup[] {
  const days = groupByKnown(history, (one) => (one.beginsStream ? dayOf(one) : undefined))
  return [...days.values()].flatMap((ofDay) => [
    ...ofDay.slice(0, KEEP_STREAMS),
    ...ofDay.slice(-KEEP_STREAMS),
  ])
}

/** None of these backups needs a piece of that marketplace up to this serial. */
export function unneededUpTo(marketplace: string, backups: readonly StoredBackup[]): number {
  const serials = backups.flatMap((one) => (one.marketplace === marketplace ? one.serial : []))
  return Math.min(...serials)
}

/**
 * Whether an unfinished upload under this name may be ended. Another machine may still be at one of
 * the last hour.
 */
export function isAbandoned(name: string, { latest, own, replaced }: Owned): boolean {
  const isLongAgo = ({ takenAtMs }: StoredBackup): boolean =>
    Math.abs(latest.takenAtMs - takenAtMs) > HOUR_MS
  const longAgo = own.find(isLongAgo)
  const [backup] = backupsAmong([{ name, sizeBytes: 0 }])
  if (backup?.marketplace === latest.marketplace) {
    return backup.serial <= latest.serial && isLongAgo(backup)
  }
  if (longAgo === undefined) return false
  const serial = serialOfPiece(latest.marketplace, name)
  if (serial !== undefined) return serial <= longAgo.serial
  return replaced.some((id) => backup?.marketplace === id || serialOfPiece(id, name) !== undefined)
}
