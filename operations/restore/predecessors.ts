/**
 * Which marketplaces in a repository were replaced by which. A restored one has a new id, so the
 * backups from before the restore stay beside its own.
 */
import { AppError } from '../../common/errors.ts'
import { NewerData } from '../../common/newer-data.ts'
import { say } from '../../roles/cli/output.ts'
import type { Manifest } from '../backup/sealed/archive.ts'
import type { OperatorKey } from '../backup/sealed/keys.ts'
import { openRepositoryToRestore } from '../backup/repository/open.ts'
import { hasGoneOn, type Predecessor, savePredecessors } from '../backup/repository/predecessors.ts'
import type { BackupRepository } from '../backup/repository/repository.ts'
import type { RepositoryConfig } from '../cluster/config/backups.ts'
import {
  type Found,
  type Histories,
  type History,
  type OpenHistory,
  readHistories,
} from './history.ts'

/** The newest first: each comes before all that it has replaced, and otherwise by time. */
export function inOrderOfSuccession(all: readonly OpenHistory[]): OpenHistory[] {
  const counts = new Map(all.map((one) => [one, replacedBy(one, all).size]))
  const countOf = (one: OpenHistory): number => counts.get(one) ?? 0
  return [...all].sort((a, b) => countOf(b) - countOf(a) || b.end.atMs - a.end.atMs)
}

/** Directly, or through others. */
export function replacedBy(history: OpenHistory, all: readonly OpenHistory[]): Set<OpenHistory> {
  const line = new Set([history])
  for (const later of line) {
    for (const earlier of all)
      if (!line.has(earlier) && hasReplaced(later, earlier)) line.add(earlier)
  }
  line.delete(history)
  return line
}

/** All that were restored from the marketplace of this backup, or in its place, the oldest first. */
export function successorsOf(backup: Manifest, all: readonly OpenHistory[]): OpenHistory[] {
  const own = all.find(({ marketplace }) => marketplace === backup.marketplace)
  const follows = (one: OpenHistory): boolean => {
    const later = one.newest.manifest
    if (descendsFrom(later, backup)) return true
    if (notesIn(one).some(({ marketplace }) => marketplace === backup.marketplace)) return true
    if (own !== undefined && replacedBy(one, all).has(own)) return true
    // Stored data: a backup of 0.5.0 has no lineage.
    const isLater = later.lineage.length > 0 || later.takenAt > backup.takenAt
    return backup.lineage.length === 0 && isLater && secretOf(later) === secretOf(backup)
  }
  return inOrderOfSuccession(all)
    .filter((one) => one !== own && follows(one))
    .reverse()
}

/** What the restore that made `later` has noted of `earlier`. */
export function noteOn(earlier: History, later: History): Predecessor | undefined {
  return notesIn(later).find(({ marketplace }) => marketplace === earlier.marketplace)
}

/** Only the backups of the machine that has done the restore have them. */
function notesIn({ backups }: History): Predecessor[] {
  return backups.flatMap(({ found }) => found?.manifest.predecessors ?? [])
}

/** Whether `later` descends from `earlier`, and that one has stored nothing since. */
function hasReplaced(later: OpenHistory, earlier: OpenHistory): boolean {
  const noted = noteOn(earlier, later)
  if (noted !== undefined) {
    return !hasGoneOn(noted, earlier.backups) && earlier.end.serial <= noted.serial
  }
  // A restore by hand, or by 0.5.0, notes nothing. Then only times show whether both have run at once.
  const beganAtMs = later.backups.at(-1)?.takenAtMs ?? 0
  const endedAtMs = Math.max(earlier.end.atMs, earlier.backups[0]?.takenAtMs ?? 0)
  if (beganAtMs <= endedAtMs) return false
  const [ours, theirs] = [later.newest.manifest, earlier.newest.manifest]
  if (descendsFrom(ours, theirs)) return true
  const tellsNothing = theirs.lineage.length === 0 || theirs.lineage.join() === ours.lineage.join()
  return tellsNothing && resembles(ours, theirs)
}

function descendsFrom({ lineage }: Manifest, earlier: Manifest): boolean {
  const id = earlier.lineage.at(-1)
  return id !== undefined && lineage.slice(0, -1).includes(id)
}

const secretOf = ({ carried }: Manifest): string | undefined => carried.settings.CLUSTER_SECRET

/** For backups without a lineage: it has the same secret, and most of the data. */
function resembles(later: Manifest, earlier: Manifest): boolean {
  const sizeOf = ({ totals }: Manifest): number =>
    (totals['customers.accounts'] ?? 0) + (totals['customers.purchases'] ?? 0)
  return secretOf(later) === secretOf(earlier) && 2 * sizeOf(later) > sizeOf(earlier)
}

type Way = {
  /** The repository has chosen the backup for a moment in the past of its newest marketplace. */
  readonly goesBack?: boolean
}

type Restore = Way & {
  readonly dataDir: string
  readonly key: OperatorKey
  /** The repository from which it has restored, without what has arrived since it looked. */
  readonly seen: BackupRepository | undefined
  /** Where the backups go from now on. */
  readonly next: RepositoryConfig
}

/**
 * Call it at the end of a restore from `found`, but not of a rehearsal. The restored marketplace can
 * then thin out the backups that it has come from. It notes nothing if the repository cannot be
 * read. Throws the error of the file system.
 */
export async function rememberPredecessors(
  found: Found,
  { dataDir, key, seen, next, ...way }: Restore,
): Promise<void> {
  try {
    const whole = openRepositoryToRestore(next, { warn: (sentence) => say(`warning: ${sentence}`) })
    // After a restore from a file or a copy, all that the repository has is replaced on purpose.
    const histories = await readHistories(seen?.place === whole.place ? seen : whole, key)
    savePredecessors(dataDir, predecessorsAfter(found.manifest, histories, way))
  } catch (error) {
    if (!(error instanceof AppError || error instanceof NewerData)) throw error
  }
}

/** The latest first. Their files will be deleted, so a resemblance is not enough. */
export function predecessorsAfter(
  restored: Manifest,
  { open, closed }: Histories,
  { goesBack = false }: Way = {},
): Predecessor[] {
  const line = inOrderOfSuccession(open)
  const source = line.find(({ marketplace }) => marketplace === restored.marketplace)
  // Going back to before an earlier restore also replaces the marketplace which that one has made.
  const isUndone = (one: OpenHistory): boolean =>
    goesBack &&
    source !== undefined &&
    (noteOn(source, one) !== undefined || descendsFrom(one.newest.manifest, restored))
  const ancestors = line.filter(({ newest }) => descendsFrom(restored, newest.manifest))
  const replaced = [...line.filter(isUndone), ...(source ? [source] : [])]
  const noted = [...replaced.flatMap(notesIn), ...restored.predecessors]
  const ids = [...replaced, restored, ...ancestors, ...noted].map((one) => one.marketplace)
  return [...new Set(ids)].map((marketplace) => {
    const isIt = (one: History): boolean => one.marketplace === marketplace
    const { backups = [] } = open.find(isIt) ?? closed.find(isIt) ?? {}
    const serial = Math.max(open.find(isIt)?.end.serial ?? 0, ...backups.map((one) => one.serial))
    return { marketplace, serial, takenAtMs: Math.max(0, ...backups.map((one) => one.takenAtMs)) }
  })
}
