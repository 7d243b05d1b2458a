/**
 * The first half of `./agora restore --key`: it works out the moment, shows it, and asks its
 * questions. Until that has ended, a failure leaves the data directory as it was.
 */
import { existsSync, readdirSync, rmdirSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { namesOrNone } from '../../platform/missing-files.ts'
import { UsageError } from '../../roles/cli/failures.ts'
import { say, shownTime } from '../../roles/cli/output.ts'
import { CLOCK_SLACK_MS } from '../backup/automatic/schedule.ts'
import { summaryOf } from '../backup/backup.ts'
import type { BackupRepository } from '../backup/repository/repository.ts'
import { stopLeftovers } from '../cluster/control/down.ts'
import type { ClusterDirectory } from '../cluster/directory.ts'
import { markRehearsal } from '../cluster/directory/rehearsal.ts'
import {
  markRestore,
  unfinishedRestore,
  unmarkRestore,
} from '../cluster/directory/unfinished-restore.ts'
import { workFolderIn } from '../cluster/status/backups-state.ts'
import { canAsk, confirmStopped, planRehearsal, planRestore } from './before.ts'
import { type Found, requireRepository } from './find.ts'
import { readHorizon } from './horizon.ts'
import { gapFor, type Moment, reachMoment } from './moment.ts'
import type { RestoreOptions } from './restore.ts'
import type { Plan } from './settings.ts'
import { findSource, halfRestored, type Source, type Wanted } from './source.ts'
import { type TargetOptions, targetDirectory } from './target.ts'
import { askToUndelete } from './until/report.ts'
import { timeWithZone } from './until/time.ts'

export type SealedOptions = RestoreOptions &
  TargetOptions &
  Wanted & {
    /** The operator says that the old marketplace is stopped. */
    readonly isConfirmed: boolean
    /** The operator's command without the backup's name and `--until`. */
    readonly command: string
  }

/** The directory is marked, and has the plain file of the moment. */
export type Decision = {
  readonly found: Found
  /** The repository, up to the horizon if there is one. */
  readonly seen: BackupRepository | undefined
  readonly plan: Plan
  readonly moment: Moment
  readonly gap: number
  readonly undelete: boolean
}

/** `down --purge` deletes it, in case the restore is killed and never repeated. */
export const plainPathIn = ({ path }: ClusterDirectory): string => join(workFolderIn(path), '0.gz')

/** Returns a function that deletes the plain files, and all else of a restore that is not decided. */
export function cleanerOf(directory: ClusterDirectory): () => void {
  const isNew = !existsSync(directory.path)
  const folder = workFolderIn(directory.path)
  return () => {
    const mark = unfinishedRestore(directory)
    // Another restore may have taken the directory first.
    if (mark !== undefined && mark.pid !== process.pid) return
    for (const name of namesOrNone(folder).filter((one) => /^\d+\.gz/.test(one))) {
      rmSync(join(folder, name), { force: true })
    }
    if (mark === undefined || mark.decided) return
    unmarkRestore(directory)
    if (!isNew) return
    rmSync(directory.rehearsalSettings, { force: true })
    removeEmptyFolders(directory.path)
  }
}

function removeEmptyFolders(path: string): void {
  for (const entry of readdirSync(path, { withFileTypes: true })) {
    if (entry.isDirectory()) removeEmptyFolders(join(path, entry.name))
  }
  if (readdirSync(path).length === 0) rmdirSync(path)
}

/** Throws UsageError, ConfigError, AppError, or a system's error. */
export async function decide(
  directory: ClusterDirectory,
  options: SealedOptions,
  signal: AbortSignal,
): Promise<Decision> {
  const begun = unfinishedRestore(directory)?.decided ?? null
  const isAsked = begun === null && !options.rehearse && !options.isConfirmed
  let source = await findSource(directory, options)
  let plan = await introduce(source, directory, options)
  // If nobody can answer, this refuses before the long work.
  if (isAsked && !canAsk()) await confirmStopped()
  // Somebody may have started a marketplace there meanwhile.
  targetDirectory(options)
  directory.create()
  if (options.rehearse) markRehearsal(directory, plan.added)
  markRestore(directory, { ...aboutBackup(source), decided: begun })
  const { elsewhere } = await stopLeftovers(directory)
  if (elsewhere !== undefined) throw new UsageError(elsewhere)
  const reach = async () => {
    const moment = await reachMoment(source, { ...options, path: plainPathIn(directory), signal })
    return { moment, gap: options.gap ?? gapFor(source.found, moment) }
  }
  let reached = await reach()
  if (isAsked) await confirmStopped()
  if (isAsked && (await hasGrown(source, options))) {
    say('The store has got more meanwhile, so the restore looks again.')
    source = await findSource(directory, options)
    plan = await introduce(source, directory, options)
    reached = await reach()
  }
  const { fileId, rewound } = reached.moment
  if (begun?.fileId !== undefined && begun.fileId !== fileId) {
    const how = 'from files of the store that have changed since'
    throw halfRestored(directory, how, 'put them back, and repeat the command')
  }
  const asking = { undelete: options.undelete, canAsk: isAsked }
  const undelete = begun?.undelete ?? (await askToUndelete(rewound?.deleted ?? [], asking))
  signal.throwIfAborted()
  const { horizon, untilMs } = source.changes ?? {}
  const decided = { fileId, horizon, untilMs, undelete }
  markRestore(directory, { ...aboutBackup(source), decided })
  const seen = source.changes?.repository ?? options.repository
  return { found: source.found, seen, plan, undelete, ...reached }
}

const aboutBackup = ({ found }: Source) => ({ backup: found.name, backupId: found.manifest.sha256 })

/** Tells the operator of the backup, and of the settings that will differ. */
function introduce(
  { found, changes }: Source,
  directory: ClusterDirectory,
  options: SealedOptions,
): Promise<Plan> {
  const { takenAt, totals, carried } = found.manifest
  const untilMs = changes?.untilMs
  if (untilMs !== undefined) {
    say(`--until means ${timeWithZone(untilMs)}, which is ${new Date(untilMs).toISOString()}.`)
  }
  say(`${unfinishedRestore(directory)?.decided ? 'Going on with' : 'Found'} ${found.name}`)
  say(`It was taken at ${shownTime(takenAt)}, and has ${summaryOf(totals)}.`)
  if (Date.parse(takenAt) > Date.now() + CLOCK_SLACK_MS) {
    say("That is in the future. If this machine's clock is the wrong one, set it before the start.")
  }
  return (options.rehearse ? planRehearsal : planRestore)(directory, carried, options)
}

/** The old marketplace stores changes until it is stopped, which may be during the question. */
async function hasGrown({ found, changes }: Source, options: SealedOptions): Promise<boolean> {
  if (changes === undefined) return false
  const named = options.backup === undefined ? undefined : found.manifest
  return !isDeepStrictEqual(
    await readHorizon(requireRepository(options.repository), named),
    changes.horizon,
  )
}
