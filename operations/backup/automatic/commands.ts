/** `./agora backup --now` and `./agora backup-key`. */
import { existsSync, fstatSync } from 'node:fs'
import { createKeyFile, readKeyFile } from '../sealed/keys.ts'
import { marketplaceIdOf } from './marketplace.ts'
import { listUnlessMissing, rememberAsUsed } from './missing-disk.ts'
import { openRepository } from '../repository/open.ts'
import type { Cluster } from '../../cluster/cluster.ts'
import { formatDuration, formatSize } from '../../cluster/format.ts'
import { readStatus } from '../../cluster/status/status.ts'
import { AppError } from '../../../common/errors.ts'
import { waitFor } from '../../../platform/postgres/processes.ts'
import { progress } from '../../../platform/terminal/progress.ts'
import { write } from '../../../platform/terminal/style.ts'
import { UsageError } from '../../../roles/cli/failures.ts'
import { say } from '../../../roles/cli/output.ts'
import { adviceOnGroups, onStop, summaryOf } from '../backup.ts'
import { isStoredWithData, takeBackup } from './take.ts'

/**
 * Throws UsageError, AppError, or the error of the file system. `isNewDisk`: the operator says that
 * the folder is the right one, although its backups are gone.
 */
export async function backUpNow(cluster: Cluster, { isNewDisk = false } = {}): Promise<void> {
  const { backups: config } = cluster.config
  if (config === undefined) {
    throw new UsageError(
      '--now needs BACKUP_S3_URL or BACKUP_DIR: see docs/operating/backup.md. To write a file ' +
        'instead: ./agora backup FILE',
    )
  }
  const stopping = new AbortController()
  const { signal } = stopping
  const repository = openRepository(config.repository, signal)
  // A repository that is wrong should not cost the marketplace a pause.
  const listing = isNewDisk ? repository.list() : listUnlessMissing({ cluster, config, repository })
  await listing.finally(progress.begin(() => `Asking ${repository.place}`))
  const marketplace = await waitForId(cluster)
  if (marketplace === undefined) {
    const message = `The customers group takes no writes.\n${await adviceOnGroups(cluster)}`
    throw new AppError('UNAVAILABLE', { message })
  }
  const taking = takeBackup(
    { cluster, config, repository, marketplace, signal },
    { isAutomatic: false },
  )
  const stopped = onStop(async () => {
    stopping.abort()
    await taking.catch(() => undefined)
  })
  const done = progress.begin(() => `Taking a backup into ${repository.place}`)
  const { name, totals, sizeBytes, tookMs, problems } = await taking.finally(() => {
    done()
    stopped()
  })
  await rememberAsUsed({ cluster, config, repository })
  say(`Stored ${name} in ${repository.place}.`)
  say(`It has ${summaryOf(totals)}; ${formatSize(sizeBytes)} in ${formatDuration(tookMs)}.`)
  for (const problem of problems) say(problem)
  if (await isStoredWithData({ cluster, config })) {
    say('That folder is on the same disk as the data, so a dead disk would take both.')
  }
}

/** A group that has just started, or has lost a member, needs a moment. */
async function waitForId(cluster: Cluster): Promise<string | undefined> {
  let id: string | undefined
  const isKnown = async (): Promise<boolean> => {
    id = marketplaceIdOf(await readStatus(cluster, 'customers'))
    return id !== undefined
  }
  await waitFor(isKnown, { timeoutMs: 20_000, pollMs: 500 })
  return id
}

/** Only the line for `.env` goes to standard output. */
export async function printBackupKey(path: string): Promise<void> {
  const isNew = !existsSync(path)
  const { setting } = await (isNew ? createKeyFile : readKeyFile)(path)
  if (isNew) {
    say(
      `Wrote ${path}. Only this file opens the backups: keep it in two places away from this machine.`,
    )
  }
  // The last line of a file to which this is appended may lack its end.
  const output = fstatSync(process.stdout.fd)
  if (output.isFile() && output.size > 0) write('stdout', '\n')
  write('stdout', `BACKUP_KEY=${setting}\n`)
}
