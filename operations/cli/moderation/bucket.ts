/** The commands of `./agora items` for pictures in a bucket. */
import { counted } from '../../../common/plural.ts'
import { expireOldVersions } from '../../../platform/s3/versioning.ts'
import { progress } from '../../../platform/terminal/progress.ts'
import { UsageError } from '../../../roles/cli/failures.ts'
import { printResult } from '../../../roles/cli/output.ts'
import {
  bucketKeepsOldVersions,
  checkPictures,
  describeLosses,
  movePictures,
  prunePictures,
} from '../../../office/work/bucket.ts'
import { copiesIn } from '../../backup/pictures/sealed.ts'
import { readKeyFile } from '../../backup/sealed/keys.ts'
import { openRepositoryToRestore } from '../../backup/repository/open.ts'
import type { ClusterConnection } from '../connection.ts'

const megabytes = (bytes: number): string => `${(bytes / 1e6).toFixed(1)} MB`

/** False if some had to stay. */
export async function move(connection: ClusterConnection): Promise<boolean> {
  let count = 0
  const done = progress.begin(() => `Moving pictures: ${count}`)
  const moved = await movePictures(connection.call(), ({ pictures }) => {
    count = pictures
  }).finally(done)
  const text = `Moved ${counted(moved.pictures, 'picture')} (${megabytes(moved.sizeBytes)}).`
  const lines = moved.damaged.map((path) => `damaged  ${path}`)
  if (lines.length > 0) {
    lines.push('These stay in the rows, where a replica has wrong bytes. See ./agora status.')
  }
  printResult(connection, moved, [...lines, text].join('\n'))
  return moved.damaged.length === 0
}

type CheckFlags = { readonly quick?: boolean; readonly key?: string }

/** False if some are lost. */
export async function check(
  connection: ClusterConnection,
  { quick: isQuick = false, key }: CheckFlags,
): Promise<boolean> {
  const findCopy = key === undefined ? undefined : await copiesFor(connection, key)
  let count = 0
  const done = progress.begin(() => `Checking the bucket: ${count}`)
  const onProgress = (pictures: number): void => {
    count = pictures
  }
  const checking = { isQuick, findCopy, onProgress }
  const checked = await checkPictures(connection.call(), checking).finally(done)
  const lines = describeLosses(checked)
  if (checked.lost.length === 0) {
    lines.push(`Checked ${counted(checked.pictures, 'picture')} in the bucket. None is lost.`)
  }
  printResult(connection, checked, lines.join('\n'))
  return checked.lost.length === 0
}

async function copiesFor({ cluster, call }: ClusterConnection, keyFile: string) {
  const key = await readKeyFile(keyFile)
  const { backups } = cluster.config
  if (backups === undefined) {
    throw new UsageError(
      '--key puts pictures back from the store of backups, but neither BACKUP_S3_URL nor BACKUP_DIR ' +
        'is set here. Run this on a machine that makes backups.',
    )
  }
  return await copiesIn(
    { repository: openRepositoryToRestore(backups.repository), key },
    call().office.productGroups,
  )
}

const remedy = `To free it, ${expireOldVersions}.`

type PruneFlags = { readonly days: number; readonly dryRun?: boolean; readonly takeOver?: boolean }

export async function prune(connection: ClusterConnection, flags: PruneFlags): Promise<void> {
  const { days: unusedDays, dryRun: isDryRun = false, takeOver: takesOver = false } = flags
  const keepsOldVersions = await bucketKeepsOldVersions(connection.call())
  const done = progress.begin(() => 'Looking for unused pictures')
  const pruning = { unusedDays, isDryRun, takesOver }
  const pruned = await prunePictures(connection.call(), pruning).finally(done)
  const { deleted, deletedBytes, inherited, foreign } = pruned
  const objects = `${counted(deleted, 'object')} (${megabytes(deletedBytes)})`
  const lines = [isDryRun ? `Would delete ${objects}. Nothing was changed.` : `Deleted ${objects}.`]
  if (keepsOldVersions) {
    lines.push(`The bucket keeps old versions, so pruning frees no space. ${remedy}`)
  } else if (keepsOldVersions === null && deleted > 0) {
    lines.push(
      `If the bucket keeps old versions, which it does not tell, this frees no space. ${remedy}`,
    )
  }
  if (inherited > 0) {
    lines.push(
      `Left ${counted(inherited, 'unused object')} that another marketplace may use, because one ` +
        'was restored from the other. If that one is gone for good, add --take-over.',
    )
  }
  if (foreign > 0) lines.push(`Left ${counted(foreign, 'object')} of others.`)
  printResult(connection, { isDryRun, ...pruned, keepsOldVersions }, lines.join('\n'))
}
