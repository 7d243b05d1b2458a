/** A backup only names the pictures that are in a bucket. After a restore, this looks for them. */
import type { Cluster } from '../cluster/cluster.ts'
import { withOffice } from '../cluster/office/calls.ts'
import { AppError } from '../../common/errors.ts'
import { checkPictures, describeLost } from '../../office/work/bucket.ts'
import { commandLineCall } from '../../office/work/office.ts'
import { progress } from '../../platform/terminal/progress.ts'
import { say } from '../../roles/cli/output.ts'
import type { Totals } from '../backup/file.ts'

/** The restore has worked whatever this finds, so it does not fail. */
export async function nameMissingPictures(cluster: Cluster, totals: Totals): Promise<void> {
  const tables = Object.entries(totals)
  if (!tables.some(([table, rows]) => table.endsWith('.picture_objects') && rows > 0)) return
  const done = progress.begin(() => 'Looking for the pictures in the bucket')
  try {
    const checked = await withOffice(cluster, (office) =>
      checkPictures(commandLineCall(office), { isQuick: true }),
    ).finally(done)
    if (checked.lost.length > 0) say(describeLost(checked))
  } catch (error) {
    if (!(error instanceof AppError)) throw error
    say(`The pictures in the bucket were not checked. ${error.message}.`)
    say('Check them later: ./agora items check-pictures')
  }
}
