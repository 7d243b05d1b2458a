/** Chooses what `./agora restore --key` restores: a backup, and how far the changes after it go. */
import { progress } from '../../platform/terminal/progress.ts'
import { UsageError } from '../../roles/cli/failures.ts'
import type { OperatorKey } from '../backup/sealed/keys.ts'
import type { BackupRepository } from '../backup/repository/repository.ts'
import type { ClusterDirectory } from '../cluster/directory.ts'
import { unfinishedRestore } from '../cluster/directory/unfinished-restore.ts'
import { type Found, findBefore, findNamed, findNewest, requireRepository } from './find.ts'
import { type Horizon, readHorizon, repositoryUpTo } from './horizon.ts'
import { timeWithZone, type Until } from './until/time.ts'

export type Wanted = {
  /**
   * A file, or a name in the repository. Default: the newest backup there, or the last before
   * `until`.
   */
  readonly backup: string | undefined
  /** Without it, a backup that is named is restored as it is. */
  readonly until: Until | undefined
  /** Accounts that operators have deleted after `until` come back. */
  readonly undelete: boolean
  readonly key: OperatorKey
  readonly repository: BackupRepository | undefined
}

export type Changes = {
  /** It has nothing beyond the horizon. */
  readonly repository: BackupRepository
  readonly horizon: Horizon
  /** Undefined: all of them. */
  readonly untilMs: number | undefined
}

/** Without changes, it is exactly the backup. */
export type Source = { readonly found: Found; readonly changes: Changes | undefined }

/** That of an interrupted restore, if there is one. Throws UsageError, NewerData or AppError. */
export async function findSource(directory: ClusterDirectory, wanted: Wanted): Promise<Source> {
  using _progress = progress.during(() => 'Looking for the backup')
  return await (resume(directory, wanted) ?? choose(wanted))
}

const msOf = (until: Until | undefined): number | undefined => (until === 'now' ? undefined : until)

async function choose({ backup, until, key, repository: given }: Wanted): Promise<Source> {
  const named = backup === undefined ? undefined : await findNamed(backup, given, key)
  if (named !== undefined && until === undefined) return { found: named, changes: undefined }
  const whole = requireRepository(given)
  const untilMs = msOf(until)
  const horizon = await readHorizon(whole, named?.manifest)
  const repository = repositoryUpTo(whole, horizon)
  const found =
    named ??
    (await (untilMs === undefined
      ? findNewest(repository, key)
      : findBefore(repository, key, untilMs)))
  const takenAtMs = Date.parse(found.manifest.takenAt)
  if (untilMs !== undefined && untilMs < takenAtMs) {
    throw new UsageError(
      `${found.name} was taken after that time, at ${timeWithZone(takenAtMs)}. Leave out its ` +
        'name, and the restore finds the right one.',
    )
  }
  return { found, changes: { repository, horizon, untilMs } }
}

/** Undefined: no restore has begun to fill this directory. */
function resume(directory: ClusterDirectory, wanted: Wanted): Promise<Source> | undefined {
  const mark = unfinishedRestore(directory)
  if (!mark?.decided) return undefined
  const { horizon, untilMs, undelete } = mark.decided
  const { backup = mark.backup, until, key, repository } = wanted
  return findNamed(backup, repository, key).then((found) => {
    if (found.manifest.sha256 !== mark.backupId) {
      throw halfRestored(directory, `from another backup, ${mark.backup}`, 'name it instead')
    }
    if (until !== undefined && (horizon === undefined || msOf(until) !== untilMs)) {
      const moment = untilMs === undefined ? 'another moment' : timeWithZone(untilMs)
      throw halfRestored(directory, `to ${moment}`, 'leave out --until')
    }
    if (wanted.undelete && !undelete) {
      throw halfRestored(directory, 'without the deleted accounts', 'leave out --undelete')
    }
    const changes = horizon && {
      repository: repositoryUpTo(requireRepository(repository), horizon),
      horizon,
      untilMs,
    }
    return { found, changes }
  })
}

export function halfRestored({ path }: ClusterDirectory, how: string, goOn: string): UsageError {
  return new UsageError(`${path} is half restored ${how}.
  To go on with that: ${goOn}
  To give it up:      ./agora down --purge --data-dir ${path}`)
}
