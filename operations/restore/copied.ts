/** `./agora confirm-move` and `./agora rehearse`: the operator says what a copied directory is. */
import { rmSync } from 'node:fs'
import { join } from 'node:path'
import { type ClusterDirectory, ownDirectory } from '../cluster/directory.ts'
import { engineVariables } from '../cluster/config/variables.ts'
import { areAlike, isCopy, originalOf, takePlace } from '../cluster/directory/place.ts'
import { isRehearsal, markRehearsal } from '../cluster/directory/rehearsal.ts'
import { runningParts } from '../cluster/processes/running.ts'
import { typed } from '../init/files.ts'
import { processEnvironment } from '../../platform/config.ts'
import { UsageError } from '../../roles/cli/failures.ts'
import { say } from '../../roles/cli/output.ts'
import { rehearsalDirectory } from './target.ts'

/** Throws UsageError. */
export function confirmMove(dataDir: string | undefined): void {
  const directory = ownDirectory(dataDir)
  refuseRehearsal(directory)
  const original = isCopy(directory) ? originalOf(directory) : undefined
  if (original !== undefined) refuseRunning(original)
  if (original !== undefined && !areAlike(original, directory)) {
    throw new UsageError(`${original.path} or this copy has run since it was copied, and nothing was changed.
  To move the marketplace:        stop it, and copy it again
  To go back to this older copy:  ./agora after-restore --data-dir ${typed(directory.path)}`)
  }
  takePlace(directory)
  say(`The marketplace is now in ${directory.path}. Delete the old directory once it runs here.`)
}

/** Throws UsageError. */
export function rehearseIn(dataDir: string): void {
  const directory = rehearsalDirectory(ownDirectory(dataDir).path)
  if (!isRehearsal(directory)) cutOff(directory)
  const flag = `--data-dir ${typed(directory.path)}`
  say(`${directory.path} is a rehearsal. It has all personal data, and reaches nobody outside.
  To start it beside the marketplace:  ./agora up --base-port 20000 ${flag}
  To delete it:                        ./agora down --purge ${flag}`)
}

function cutOff(directory: ClusterDirectory): void {
  if (!isCopy(directory)) {
    throw new UsageError(`${directory.path} is a marketplace, and no copy. Nothing was changed.`)
  }
  refuseRunning(directory)
  const recorded = directory.recordedEnvironment()
  if (engineVariables.some((name) => recorded[name] === 'postgres')) {
    throw new UsageError(
      `The data of ${directory.path} is in your own PostgreSQL, which was not copied with it. ` +
        'Nothing was changed.',
    )
  }
  // With the original's secret, its replicas could join those of the original.
  for (const name of ['cluster-secret', 'keep-secret']) {
    rmSync(join(directory.path, name), { force: true })
  }
  directory.secret()
  const { CURRENCY } = recorded
  markRehearsal(directory, { ...processEnvironment(), CURRENCY, CLUSTER_SECRET_CHANGED: 'yes' })
}

/** Throws UsageError. */
export function refuseRunning(directory: ClusterDirectory): void {
  if (runningParts(directory).length === 0) return
  throw new UsageError(
    `A marketplace is running in ${directory.path}, and nothing was changed. To stop it: ` +
      `./agora down --data-dir ${typed(directory.path)}`,
  )
}

/** Throws UsageError. */
export function refuseRehearsal(directory: ClusterDirectory): void {
  if (!isRehearsal(directory)) return
  throw new UsageError(`${directory.path} is a rehearsal for good, and nothing was changed.`)
}
