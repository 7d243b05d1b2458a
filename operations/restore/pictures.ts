/** A backup only names the pictures of a bucket. After a restore, this looks after them. */
import type { Cluster } from '../cluster/cluster.ts'
import { isRehearsal } from '../cluster/directory/rehearsal.ts'
import { withOffice } from '../cluster/office/calls.ts'
import { AppError } from '../../common/errors.ts'
import { picturePath } from '../../common/pictures.ts'
import { counted } from '../../common/plural.ts'
import { OBJECTS_AT_ONCE } from '../../db-products/api.ts'
import { checkPictures, describeLosses } from '../../office/work/bucket.ts'
import { commandLineCall, type Office } from '../../office/work/office.ts'
import { progress } from '../../platform/terminal/progress.ts'
import { say } from '../../roles/cli/output.ts'
import type { Totals } from '../backup/file.ts'
import { neededPictures, type PictureGroup } from '../backup/pictures/groups.ts'
import { type Copies, copiesIn } from '../backup/pictures/sealed.ts'
import { openRepositoryToRestore } from '../backup/repository/open.ts'

/** `key`: if the backup is encrypted. `repository` defaults to that in the backup's settings. */
export type PictureSource = { readonly [Name in keyof Copies]?: Copies[Name] | undefined }

/**
 * Puts back what the bucket lacks, and names the rest. A rehearsal has no bucket, and reads all copies
 * instead. The restore has worked whatever this finds, so it does not fail.
 */
export async function restorePictures(
  cluster: Cluster,
  totals: Totals,
  source: PictureSource = {},
): Promise<void> {
  const tables = Object.entries(totals)
  if (!tables.some(([table, rows]) => table.endsWith('.picture_objects') && rows > 0)) return
  const { backups } = cluster.config
  const { key, repository = backups && openRepositoryToRestore(backups.repository) } = source
  const copies = repository && key && { repository, key }
  const rehearses = isRehearsal(cluster.directory)
  let count = 0
  const done = progress.begin(() => `Checking the pictures: ${count}`)
  const onProgress = (pictures: number): void => {
    count = pictures
  }
  try {
    const lines = await withOffice(cluster, async (office) => {
      if (!rehearses) return await putBack(office, copies, onProgress)
      if (copies !== undefined) return await checkCopies(office.productGroups, copies, onProgress)
      return ['The pictures of the bucket were not checked: that needs the store of backups.']
    }).finally(done)
    for (const line of lines) say(line)
  } catch (error) {
    if (!(error instanceof AppError)) throw error
    say(`The pictures were not checked. ${error.message}.`)
    if (!rehearses) say(`${error.details.pictureStore ? aboutNewBucket : ''}${putBackLater}`)
  }
}

const aboutNewBucket =
  'If the bucket is gone, make an empty one, and set the PICTURES_S3_ variables.\n'
const putBackLater =
  'Once the marketplace runs, put back what its bucket lacks: ./agora items check-pictures --key KEYFILE'

async function putBack(
  office: Office,
  copies: Copies | undefined,
  onProgress: (pictures: number) => void,
): Promise<string[]> {
  const findCopy = copies && (await copiesIn(copies, office.productGroups))
  const checking = { isQuick: true, findCopy, onProgress }
  return describeLosses(await checkPictures(commandLineCall(office), checking))
}

/** Reads and verifies the copy of each picture that is in use. Resolves with what to say. */
export async function checkCopies(
  groups: readonly PictureGroup[],
  copies: Copies,
  onProgress: (pictures: number) => void,
): Promise<string[]> {
  const findCopy = await copiesIn(copies, groups)
  const lines: string[] = []
  const check = async ({ hash }: { readonly hash: string }): Promise<void> => {
    const { problem } = await findCopy(hash)
    if (problem !== undefined) lines.push(`${picturePath(hash)}: its copy ${problem}`)
  }
  let count = 0
  for await (const page of neededPictures(groups)) {
    const used = page.filter(({ isUsed }) => isUsed)
    while (used.length > 0) {
      const some = used.splice(0, OBJECTS_AT_ONCE)
      await Promise.all(some.map(check))
      count += some.length
      onProgress(count)
    }
  }
  const all = counted(count, 'picture')
  if (lines.length === 0) return [`Checked the copies of the bucket's ${all}. None is lost.`]
  const advice =
    `The store of backups has no sound copy of ${lines.length} of the bucket's ${all}. Delete the ` +
    'files that are named as damaged or swapped. The marketplace copies all that the store lacks ' +
    'when it starts, and once a day while people trade.'
  return [...lines, advice]
}
