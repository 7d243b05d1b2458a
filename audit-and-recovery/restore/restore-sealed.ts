/**
 * `./agora restore --key`: brings a marketplace back from an encrypted backup, on a machine where
 * nothing runs yet. A mark keeps the data directory closed until the end, and each step can be
 * repeated, so the same command continues after any interruption. `.env` is changed last.
 */
import { rmSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { unseal } from '../../cluster/backups/archive.ts'
import type { Carried } from '../../cluster/backups/carried.ts'
import { DamagedBackup } from '../../cluster/backups/encrypted-tar.ts'
import type { OperatorKey } from '../../cluster/backups/keys.ts'
import { workFolderIn } from '../../cluster/backups/state.ts'
import type { BackupStore } from '../../cluster/backups/store/store.ts'
import { refuseSharedDatabase } from '../../cluster/cluster.ts'
import { stopLeftovers } from '../../cluster/control/down.ts'
import type { ClusterDirectory } from '../../cluster/directory.ts'
import { madeWith } from '../../cluster/made-with.ts'
import { keepSecret } from '../../cluster/secrets/keep.ts'
import { markRehearsal } from '../../cluster/settings/rehearsal.ts'
import {
  markRestore,
  unfinishedRestore,
  unmarkRestore,
} from '../../cluster/start/unfinished-restore.ts'
import { AppError, messageOf } from '../../common/errors.ts'
import { processEnvironment, settingsAtStart, shellEnvironment } from '../../platform/config.ts'
import { makePrivateFolder } from '../../platform/private-folder.ts'
import { addToFile, checkAdding } from '../../platform/settings/add-to-file.ts'
import { settingsPath } from '../../platform/settings/env-file.ts'
import { progress } from '../../platform/terminal/progress.ts'
import { UsageError } from '../../roles/cli/failures.ts'
import { say, shownTime } from '../../roles/cli/output.ts'
import { summaryOf } from '../backup/backup.ts'
import { gapSince } from '../backup/lost-time.ts'
import type { RestoreOptions } from '../backup/restore.ts'
import { fillAndAudit, reportAudit } from './fill.ts'
import { adviceAfter, type Found, findNamed, findNewest, requireStore } from './find.ts'
import { afterRehearsal, afterRestore } from './next-steps.ts'
import { withReplicas } from './replicas.ts'
import { addressesElsewhere, misfits, type Plan, planSettings, writeFiles } from './settings.ts'
import { rehearsalCluster, restoredCluster, type TargetOptions, targetDirectory } from './target.ts'

export type SealedOptions = RestoreOptions &
  TargetOptions & {
    /** A file, or a name in the store. Default: the newest backup there. */
    readonly backup: string | undefined
    readonly key: OperatorKey
    readonly store: BackupStore | undefined
    /** The operator says that the old marketplace is stopped. */
    readonly isConfirmed: boolean
  }

/** As a shell reports Ctrl-C. */
const interruptedCode = 130
const howToGoOn = 'The restore is not finished. To go on, repeat the same command.'

/** Resolves with the exit code. Throws UsageError, ConfigError, AppError, or a system's error. */
export async function restoreSealed(options: SealedOptions): Promise<number> {
  const directory = targetDirectory(options)
  const isBegun = unfinishedRestore(directory) !== undefined
  const found = await findBackup(directory, options)
  const { takenAt, totals, carried, sha256 } = found.manifest
  say(`${isBegun ? 'Going on with' : 'Found'} ${found.name}`)
  say(`It was taken at ${shownTime(takenAt)}, and has ${summaryOf(totals)}.`)
  // A wrong clock is refused before anything is written.
  if (options.gap === undefined) gapSince(Date.parse(takenAt))
  const plan = await (options.rehearse ? planRehearsal : planRestore)(directory, carried, options)
  if (!options.rehearse && !options.isConfirmed && !isBegun) await confirmStopped()
  // `down --purge` empties this folder, in case this process is killed and never repeated.
  const plain = join(workFolderIn(directory.path), '0.gz')
  try {
    directory.create()
    if (options.rehearse) markRehearsal(directory, plan.added)
    markRestore(directory, { backup: found.name, backupId: sha256 })
    const { elsewhere } = await stopLeftovers(directory)
    if (elsewhere !== undefined) throw new UsageError(elsewhere)
    makePrivateFolder(dirname(plain))
    await decrypt(found, plain, directory, options)
    return await restoreInto(directory, { found, plain, plan }, options)
  } catch (error) {
    const failure = explained(error)
    if (failure instanceof Error && unfinishedRestore(directory))
      failure.message += `\n${howToGoOn}`
    throw failure
  } finally {
    rmSync(plain, { force: true })
  }
}

function explained(error: unknown): unknown {
  if (!['ENOSPC', 'EDQUOT'].includes(String(Object(error).code))) return error
  const message = `The disk is full (${messageOf(error)}). Make room there.`
  return new AppError('UNAVAILABLE', { message, cause: error })
}

async function findBackup(directory: ClusterDirectory, options: SealedOptions): Promise<Found> {
  const { store, key } = options
  const mark = unfinishedRestore(directory)
  const name = options.backup ?? mark?.backup
  const done = progress.begin(() => 'Looking for the backup')
  const finding =
    name === undefined ? findNewest(requireStore(store), key) : findNamed(name, store, key)
  const found = await finding.finally(done)
  if (mark === undefined || mark.backupId === found.manifest.sha256) return found
  throw new UsageError(`${directory.path} is half restored from another backup, ${mark.backup}.
  To go on with that one: name it instead
  To give it up:          ./agora down --purge --data-dir ${directory.path}`)
}

async function planRestore(
  directory: ClusterDirectory,
  carried: Carried,
  options: SealedOptions,
): Promise<Plan> {
  refuseSharedDatabase()
  const local = { file: settingsAtStart(), shell: shellEnvironment() }
  const wrong = misfits(carried, local)
  if (wrong.length > 0) {
    throw new UsageError(`${wrong.join('\n')}
Nothing was changed. Remove that, and repeat the command: the backup has the right values. If
./agora init has written ${settingsPath} on this machine, keep only the lines that say
where the backups are. Its other lines would override the old settings.`)
  }
  const ownSecret = directory.readSecret()
  if (ownSecret !== undefined && ownSecret !== carried.settings.CLUSTER_SECRET?.trim()) {
    throw new UsageError(
      `${directory.path} has the secret of another marketplace, and nothing was changed. Name a new folder with --data-dir.`,
    )
  }
  const elsewhere = await addressesElsewhere(processEnvironment())
  if (elsewhere.length > 0) {
    throw new UsageError(
      `There are addresses of other machines in ${elsewhere.join(', ')}, and nothing was changed. To ` +
        'restore on this machine alone, remove them. For several, see docs/reference/restore.md.',
    )
  }
  const hasOwnPorts = options.basePort !== undefined
  const plan = await planSettings(carried, local, { directory, hasOwnPorts })
  const isUsual = directory.path === join(dirname(settingsPath), '.agora')
  const added = { ...plan.added, ...(!isUsual && { DATA_DIR: directory.path }) }
  checkAdding(settingsPath, added)
  for (const change of plan.changes) say(change)
  return { ...plan, added }
}

/** Nothing that is set here counts, because it belongs to the real marketplace. */
function planRehearsal(directory: ClusterDirectory, carried: Carried): Promise<Plan> {
  const { SCREENING_RULES } = carried.files ?? {}
  const files = SCREENING_RULES === undefined ? {} : { SCREENING_RULES }
  return planSettings(
    { ...carried, files },
    { file: {}, shell: {} },
    { directory, hasOwnPorts: true },
  )
}

async function confirmStopped(): Promise<void> {
  const why =
    'If the old marketplace still runs, both sell the same goods, and use the same accounts for mail and payments.'
  if (!process.stdin.isTTY || !process.stderr.isTTY) {
    throw new UsageError(
      `${why}\nNothing was changed. Add --yes when it is stopped for good, or use --rehearse.`,
    )
  }
  say(why)
  const { confirm } = await import('@inquirer/prompts')
  const question = { message: 'Is the old marketplace stopped for good?', default: false }
  // Ctrl-C at the question rejects.
  if (await confirm(question, { output: process.stderr }).catch(() => false)) return
  throw new UsageError('Nothing was changed.')
}

/** If the backup is of no use and nothing is filled yet, another one may be restored instead. */
async function decrypt(
  found: Found,
  plain: string,
  directory: ClusterDirectory,
  { key, store }: SealedOptions,
): Promise<void> {
  const stop = (): void => {
    rmSync(plain, { force: true })
    say(howToGoOn)
    process.exit(interruptedCode)
  }
  const signals = ['SIGINT', 'SIGTERM'] as const
  for (const signal of signals) process.on(signal, stop)
  const done = progress.begin(() => 'Decrypting the backup')
  try {
    const { sha256 } = await unseal(found.open(), key, plain)
    if (sha256 !== found.manifest.sha256)
      throw new DamagedBackup(`${found.name} was replaced while it was read.`)
  } catch (error) {
    if (!(error instanceof DamagedBackup)) throw error
    if (madeWith(directory) === undefined) unmarkRestore(directory)
    if (store === undefined) throw error
    throw new UsageError(`${error.message}\n${await adviceAfter(found, store, key)}`)
  } finally {
    done()
    for (const signal of signals) process.off(signal, stop)
  }
}

type Decrypted = { readonly found: Found; readonly plain: string; readonly plan: Plan }

async function restoreInto(
  directory: ClusterDirectory,
  { found, plain, plan }: Decrypted,
  options: SealedOptions,
): Promise<number> {
  const { carried, takenAt } = found.manifest
  writeFiles(directory, plan)
  const source = { carried, plan, basePort: options.basePort }
  const cluster = await (options.rehearse ? rehearsalCluster : restoredCluster)(directory, source)
  const outcome = await withReplicas(cluster, () => fillAndAudit(cluster, plain, options))
  if (outcome === undefined) {
    say(howToGoOn)
    return interruptedCode
  }
  rmSync(plain)
  if (!options.rehearse) {
    addToFile(settingsPath, plan.added, `Restored from the backup of ${takenAt}.`)
    keepSecret(directory)
  }
  const exitCode = reportAudit(outcome.audit)
  const settings = { ...plan.added, ...settingsAtStart() }
  say(
    `\n${options.rehearse ? afterRehearsal(cluster, carried) : afterRestore(cluster, settings, outcome)}`,
  )
  unmarkRestore(directory)
  return exitCode
}
