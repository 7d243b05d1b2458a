/** What a start does about a public marketplace: before anything is written, and once it is ready. */
import { commandLineCall } from '../../../office/work/office.ts'
import { changeSettings } from '../../../office/work/settings.ts'
import { UsageError } from '../../../roles/cli/failures.ts'
import type { Cluster } from '../cluster.ts'
import type { ClusterDirectory } from '../directory.ts'
import { whyNotFounded } from '../directory/founded.ts'
import {
  isPublicDirectory,
  marketplaceNameIn,
  markPublic,
  readPublicMark,
} from '../directory/public-mark.ts'
import { refuseUnfinishedRestore } from '../directory/unfinished-restore.ts'
import { withOffice } from '../office/calls.ts'

/**
 * Call it before the cluster is loaded, which would put a new secret into an empty mount point. It
 * marks a stored data directory that is older than the mark. Throws UsageError.
 */
export function requireFounded(directory: ClusterDirectory): void {
  refuseUnfinishedRestore(directory)
  const problem = whyNotFounded(directory)
  if (problem !== undefined) throw new UsageError(`${problem}\nNothing was started.`)
  if (isPublicDirectory(directory) && readPublicMark(directory) === undefined) {
    markPublic(directory, { name: marketplaceNameIn(directory) })
  }
}

/** After `init`, turns on the approval of sellers and their setup. Later starts change nothing. */
export async function finishFirstStart(cluster: Cluster): Promise<void> {
  const mark = readPublicMark(cluster.directory)
  if (mark?.awaits !== 'first start') return
  const rules = { sellersNeedApproval: true, sellersNeedSetup: true }
  await withOffice(cluster, (office) => changeSettings(commandLineCall(office), rules))
  markPublic(cluster.directory, { name: mark.name })
}
