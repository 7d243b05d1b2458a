/**
 * Takes one backup into the repository: copies the marketplace into a file, reads that file as a
 * restore would, and seals it on its way to the repository. Older backups are deleted only after
 * all of that.
 */
import { readdirSync, rmSync } from 'node:fs'
import { readdir, rm } from 'node:fs/promises'
import { basename, dirname, join } from 'node:path'
import { seal } from '../sealed/archive.ts'
import { carriedBy } from '../sealed/carried.ts'
import type { BackupsConfig } from '../../cluster/config/backups.ts'
import { isOnDataDisk } from './marketplace.ts'
import { workFolderIn } from '../../cluster/status/backups-state.ts'
import { backupName } from '../repository/names.ts'
import { readPredecessors } from '../repository/predecessors.ts'
import type { BackupRepository } from '../repository/repository.ts'
import { thinOut } from './thin-out.ts'
import type { Cluster } from '../../cluster/cluster.ts'
import { withPresentMembers } from '../../cluster/groups/present.ts'
import { AppError } from '../../../common/errors.ts'
import { unlessAborted } from '../../../platform/abort.ts'
import { isAlive } from '../../../platform/postgres/processes.ts'
import { makePrivateFolder } from '../../../platform/private-folder.ts'
import { fromAnyMember } from '../any-member.ts'
import { type CopyAttempt, copyAll } from '../backup.ts'
import { withParts } from '../changes/parts.ts'
import { beginStream, placeOfBackup } from '../changes/stream.ts'
import { recordBackup } from '../completed.ts'
import { BackupWriter, type Totals } from '../file.ts'
import { validateOwn } from '../read.ts'

export type Job = {
  readonly cluster: Cluster
  readonly config: BackupsConfig
  readonly repository: BackupRepository
  readonly marketplace: string
  readonly signal: AbortSignal
}

export type Taken = {
  readonly name: string
  readonly takenAtMs: number
  readonly tookMs: number
  readonly totals: Totals
  readonly sizeBytes: number
  /** Sentences about what has failed after the backup was stored. */
  readonly problems: readonly string[]
}

export async function isStoredWithData({
  cluster,
  config: { repository },
}: Pick<Job, 'cluster' | 'config'>): Promise<boolean> {
  return repository.kind === 'folder' && (await isOnDataDisk(cluster, repository.path))
}

/** Rejects with an AppError, a UsageError, or the error of the file system. */
export async function takeBackup(
  job: Job,
  { isAutomatic }: { readonly isAutomatic: boolean },
): Promise<Taken> {
  const startedAtMs = performance.now()
  const { config, repository, marketplace, signal } = job
  const cluster = await withPresentMembers(job.cluster)
  const path = await freeWorkFile(cluster)
  // A process that stops does not wait for this function, and the file is not encrypted.
  const removeAtExit = (): void => removeWorkFile(path)
  process.once('exit', removeAtExit)
  try {
    const place = await withParts(cluster, (parts) => placeOfBackup(parts, job))
    const { serial, head, withoutLedgerAt } = place
    const { totals, sizeBytes } = await fromAnyMember((failures) =>
      copyInto(path, { cluster, signal }, { failures, withoutLedgerAt }),
    )
    const { header, lineage } = await validateOwn(path, signal)
    const { takenAt } = header
    const name = backupName(marketplace, takenAt, serial, { beginsStream: head !== undefined })
    const predecessors = readPredecessors(cluster.directory.path)
    const carried = carriedBy(job.cluster)
    const about = { marketplace, serial, lineage, predecessors, takenAt, totals, carried }
    await repository.write(name, untilAborted(seal(path, about, config.key), signal), sizeBytes)
    const takenAtMs = Date.parse(takenAt)
    const tookMs = Math.round(performance.now() - startedAtMs)
    const isWithData = await isStoredWithData(job)
    const problems = [
      ...(head
        ? await withParts(cluster, (parts) => beginStream(parts, { ...head, file: name }))
        : []),
      ...(await recordBackup(cluster, { totals, sizeBytes }, { isAutomatic, isWithData })),
      ...(await thinOut(job, { name, isAutomatic })),
    ]
    return { name, takenAtMs, tookMs, totals, sizeBytes, problems }
  } catch (cause) {
    if (!['ENOSPC', 'EDQUOT'].includes(Object(cause).code)) throw cause
    const message = `The disk of ${cluster.directory.path} has no room for a backup on its way`
    throw new AppError('UNAVAILABLE', { message, cause })
  } finally {
    await rm(path, { force: true })
    process.off('exit', removeAtExit)
  }
}

/** Removes the file and its draft. If that fails, the next backup removes them. */
function removeWorkFile(path: string): void {
  try {
    const own = readdirSync(dirname(path)).filter((name) => name.startsWith(basename(path)))
    for (const name of own) rmSync(join(dirname(path), name), { force: true })
  } catch {
    // The exit code must stay what it is.
  }
}

/** The names of work files begin with the id of their process. Those of dead ones are deleted. */
async function freeWorkFile({ directory }: Cluster): Promise<string> {
  const folder = workFolderIn(directory.path)
  makePrivateFolder(folder)
  for (const name of await readdir(folder)) {
    const pid = Number(/^(\d+)\.gz\b/.exec(name)?.[1])
    if (pid === process.pid || (pid > 0 && !isAlive(pid))) {
      await rm(join(folder, name), { force: true })
    }
  }
  return join(folder, `${process.pid}.gz`)
}

async function copyInto(
  path: string,
  { cluster, signal }: Pick<Job, 'cluster' | 'signal'>,
  attempt: CopyAttempt,
): ReturnType<BackupWriter['finish']> {
  const writer = await BackupWriter.open(path)
  try {
    await unlessAborted(copyAll(cluster, writer, attempt), signal)
    return await writer.finish()
  } catch (error) {
    await writer.discard()
    throw error
  }
}

async function* untilAborted<Value>(
  values: AsyncIterable<Value>,
  signal: AbortSignal,
): AsyncGenerator<Value> {
  for await (const value of values) {
    signal.throwIfAborted()
    yield value
  }
}
