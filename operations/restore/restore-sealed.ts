/**
 * `./agora restore --key`: brings a marketplace back from an encrypted backup, on a machine where
 * nothing runs yet. A mark keeps the data directory closed until the end, and each step can be
 * repeated, so the same command continues after any interruption. `.env` is changed last.
 */
import { rmSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { unseal } from '../backup/sealed/archive.ts'
import { DamagedBackup } from '../backup/sealed/encrypted-tar.ts'
import type { OperatorKey } from '../backup/sealed/keys.ts'
import { workFolderIn } from '../cluster/status/backups-state.ts'
import type { BackupStore } from '../backup/store/store.ts'
import type { Cluster } from '../cluster/cluster.ts'
import { stopLeftovers } from '../cluster/control/down.ts'
import type { ClusterDirectory } from '../cluster/directory.ts'
import { madeWith } from '../cluster/directory/made-with.ts'
import { keepSecret } from '../cluster/secrets/keep.ts'
import { markPublic } from '../cluster/directory/public-mark.ts'
import { markRehearsal } from '../cluster/directory/rehearsal.ts'
import {
  markRestore,
  unfinishedRestore,
  unmarkRestore,
} from '../cluster/directory/unfinished-restore.ts'
import { AppError, messageOf } from '../../common/errors.ts'
import { settingsAtStart } from '../../platform/config.ts'
import { makePrivateFolder } from '../../platform/private-folder.ts'
import { addToFile } from '../../platform/settings/add-to-file.ts'
import { settingsPath } from '../../platform/settings/env-file.ts'
import { progress } from '../../platform/terminal/progress.ts'
import { UsageError } from '../../roles/cli/failures.ts'
import { say, shownTime } from '../../roles/cli/output.ts'
import { summaryOf } from '../backup/backup.ts'
import { gapSince } from '../backup/lost-time.ts'
import type { RestoreOptions } from './restore.ts'
import { confirmStopped, planRehearsal, planRestore } from './before.ts'
import { fillAndAudit, reportAudit } from './fill.ts'
import { adviceAfter, type Found, findNamed, findNewest, requireStore } from './find.ts'
import { afterRehearsal, afterRestore } from './next-steps.ts'
import { withReplicas } from './replicas.ts'
import { type Plan, writeFiles } from './settings.ts'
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

type Job = SealedOptions & {
  readonly directory: ClusterDirectory
  readonly found: Found
  readonly plan: Plan
  /** The path of the decrypted backup, which is there only while this command needs it. */
  readonly plain: string
}

/** Resolves with the exit code. Throws UsageError, ConfigError, AppError, or a system's error. */
export async function restoreSealed(options: SealedOptions): Promise<number> {
  const directory = targetDirectory(options)
  const isBegun = unfinishedRestore(directory) !== undefined
  const found = await findBackup(directory, options)
  const { takenAt, totals, carried } = found.manifest
  say(`${isBegun ? 'Going on with' : 'Found'} ${found.name}`)
  say(`It was taken at ${shownTime(takenAt)}, and has ${summaryOf(totals)}.`)
  // A wrong clock is refused before anything is written.
  if (options.gap === undefined) gapSince(Date.parse(takenAt))
  const plan = await (options.rehearse ? planRehearsal : planRestore)(directory, carried, options)
  if (!options.rehearse && !options.isConfirmed && !isBegun) await confirmStopped()
  // Somebody may have started a marketplace there while the question waited.
  targetDirectory(options)
  // `down --purge` empties this folder, in case this process is killed and never repeated.
  const plain = join(workFolderIn(directory.path), '0.gz')
  try {
    return await carryOut({ ...options, directory, found, plan, plain })
  } catch (error) {
    const failure = explained(error)
    const isUnfinished = unfinishedRestore(directory) !== undefined
    if (failure instanceof Error && isUnfinished) failure.message += `\n${howToGoOn}`
    throw failure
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

async function carryOut(job: Job): Promise<number> {
  const { directory, found, plan, plain, rehearse } = job
  const { carried, takenAt } = found.manifest
  const run = async () => {
    const cluster = await prepare(job).finally(exitOnSignal(plain))
    return {
      cluster,
      outcome: await withReplicas(cluster, () => fillAndAudit(cluster, plain, job)),
    }
  }
  const { cluster, outcome } = await run().finally(() => rmSync(plain, { force: true }))
  if (outcome === undefined) {
    say(howToGoOn)
    return interruptedCode
  }
  if (!rehearse) {
    addToFile(settingsPath, plan.added, `Restored from the backup of ${takenAt}.`)
    keepSecret(directory)
    const { isPublic, shopName: name } = cluster.config
    if (isPublic) markPublic(directory, { name })
  }
  const exitCode = reportAudit(outcome.audit)
  const settings = { ...plan.added, ...settingsAtStart() }
  const left = rehearse
    ? afterRehearsal(cluster, carried)
    : afterRestore(cluster, settings, outcome)
  unmarkRestore(directory)
  say(`\n${left}`)
  return exitCode
}

/** For the time before processes run. Call the returned function when it is over. */
function exitOnSignal(plain: string): () => void {
  const stop = (): void => {
    rmSync(plain, { force: true })
    say(howToGoOn)
    process.exit(interruptedCode)
  }
  process.on('SIGINT', stop).on('SIGTERM', stop).on('SIGHUP', stop)
  return () => void process.off('SIGINT', stop).off('SIGTERM', stop).off('SIGHUP', stop)
}

/** Marks the directory, and puts everything into it that the replicas need. */
async function prepare(job: Job): Promise<Cluster> {
  const { directory, found, plan, rehearse, basePort } = job
  const { carried, sha256 } = found.manifest
  directory.create()
  if (rehearse) markRehearsal(directory, plan.added)
  markRestore(directory, { backup: found.name, backupId: sha256 })
  const { elsewhere } = await stopLeftovers(directory)
  if (elsewhere !== undefined) throw new UsageError(elsewhere)
  await decrypt(job)
  writeFiles(directory, plan)
  return await (rehearse ? rehearsalCluster : restoredCluster)(directory, {
    carried,
    plan,
    basePort,
  })
}

/** If the backup is of no use and nothing is filled yet, another one may be restored instead. */
async function decrypt({ found, plain, directory, key, store }: Job): Promise<void> {
  makePrivateFolder(dirname(plain))
  const done = progress.begin(() => 'Decrypting the backup')
  try {
    const { sha256 } = await unseal(found.open(), key, plain)
    if (sha256 === found.manifest.sha256) return
    throw new DamagedBackup(`${found.name} was replaced while it was read.`)
  } catch (error) {
    if (!(error instanceof DamagedBackup)) throw error
    if (madeWith(directory) === undefined) unmarkRestore(directory)
    if (store === undefined) throw error
    throw new UsageError(`${error.message}\n${await adviceAfter(found, store, key)}`)
  } finally {
    done()
  }
}
