/**
 * Deletes what repository/thin.ts chooses, after each backup. Backups go before their pieces, so
 * each one in the repository can be rolled forward. A listing of the pieces takes many requests, so
 * an empty file in the repository, the reminder, says when some are to be deleted. Any machine can
 * then go on with that.
 */
import { Readable } from 'node:stream'
import { AppError, messageOf } from '../../../common/errors.ts'
import { backupsAmong, listPieces, type StoredFile } from '../repository/names.ts'
import { readPredecessors } from '../repository/predecessors.ts'
import type { BackupRepository } from '../repository/repository.ts'
import { isAbandoned, ownedAmong, surplusBackups, unneededUpTo } from '../repository/thin.ts'

const DELETES_AT_ONCE = 8

type Job = {
  readonly cluster: { readonly directory: { readonly path: string } }
  readonly config: { readonly keepDays: number }
  readonly repository: BackupRepository
  readonly signal: AbortSignal
}

/** The pieces of a marketplace that no backup needs. */
type Unneeded = {
  readonly marketplace: string
  readonly upToSerial: number
  readonly reminders: readonly string[]
}

type Removed = { readonly unneeded: readonly Unneeded[]; readonly problems: readonly string[] }

type Sweep = { isRunning: boolean; problems: readonly string[] }

/**
 * The last deletion of pieces that this process has begun in the background, in each repository.
 */
const sweeps = new WeakMap<BackupRepository, Sweep>()

const remindersPrefix = (marketplace: string): string => `agora-thinning-${marketplace}-`

/**
 * `name` is of the backup that has just been stored. After an automatic one, pieces are deleted in
 * the background, and the next call reports a failure. Resolves with a sentence if the repository
 * refuses.
 */
export async function thinOut(
  job: Job,
  { name, isAutomatic }: { readonly name: string; readonly isAutomatic: boolean },
): Promise<readonly string[]> {
  let removed: Removed
  try {
    removed = await removeBackups(job, name)
  } catch (error) {
    if (!(error instanceof AppError)) throw error
    return [`The backup is stored, but old ones were not deleted. ${error.message}`]
  }
  const { unneeded, problems } = removed
  const ofPieces = isAutomatic ? sweepPieces(job, unneeded) : await removePieces(job, unneeded)
  return [...ofPieces, ...problems]
}

/** Begins to delete in the background. Returns the problems of the last time. */
function sweepPieces(job: Job, unneeded: readonly Unneeded[]): readonly string[] {
  const last = sweeps.get(job.repository)
  if (last?.isRunning) return []
  const sweep: Sweep = { isRunning: true, problems: [] }
  sweeps.set(job.repository, sweep)
  void removePieces(job, unneeded).then((problems) => {
    Object.assign(sweep, { isRunning: false, problems })
  })
  return unneeded.length === 0 ? [] : (last?.problems ?? [])
}

async function removeBackups({ cluster, config, repository }: Job, name: string): Promise<Removed> {
  const files = await repository.list()
  const all = backupsAmong(files)
  const owned = ownedAmong(all, name, readPredecessors(cluster.directory.path))
  if (owned === undefined) return { unneeded: [], problems: [] }
  const surplus = surplusBackups(owned, config.keepDays)
  const kept = all.filter((one) => !surplus.includes(one))
  const unneeded: Unneeded[] = []
  for (const marketplace of [owned.latest.marketplace, ...owned.replaced]) {
    const reminders = remindersAmong(files, marketplace)
    const upToSerial = unneededUpTo(marketplace, kept)
    if (upToSerial > unneededUpTo(marketplace, all)) {
      // Each has a name of its own, so that a deletion which is under way does not remove it.
      const reminder = `${remindersPrefix(marketplace)}${owned.latest.serial}`
      await repository.write(reminder, Readable.from([]), 0)
      reminders.push(reminder)
    }
    if (reminders.length > 0) unneeded.push({ marketplace, upToSerial, reminders })
  }
  for (const one of surplus) await repository.remove(one.name)
  const problems = await repository
    .removeUnfinished((draft) => isAbandoned(draft, owned))
    .then(
      () => [],
      (error) => [`The backup is stored, but unfinished uploads stay. ${messageOf(error)}`],
    )
  return { unneeded, problems }
}

function remindersAmong(files: readonly StoredFile[], marketplace: string): string[] {
  return files
    .map(({ name }) => name)
    .filter((name) => name.startsWith(remindersPrefix(marketplace)))
}

/** Oldest first. Resolves with a sentence if it fails, and never rejects. */
async function removePieces(
  { repository, signal }: Job,
  unneeded: readonly Unneeded[],
): Promise<string[]> {
  try {
    for (const { marketplace, upToSerial, reminders } of unneeded) {
      const stored = await listPieces(repository, marketplace, 0)
      const pieces = stored.filter(({ serial }) => serial <= upToSerial)
      for (let at = 0; at < pieces.length; at += DELETES_AT_ONCE) {
        signal.throwIfAborted()
        const some = pieces.slice(at, at + DELETES_AT_ONCE)
        await Promise.all(some.map(({ name }) => repository.remove(name)))
      }
      for (const name of reminders) await repository.remove(name)
    }
    return []
  } catch (error) {
    return [`The backup is stored, but old changes were not deleted. ${messageOf(error)}`]
  }
}
