/** What a restore checks, plans and asks before it writes anything. */
import { dirname, join } from 'node:path'
import { confirm } from '../../platform/terminal/confirm.ts'
import type { Carried } from '../backup/sealed/carried.ts'
import type { ClusterDirectory } from '../cluster/directory.ts'
import { refuseSharedDatabase } from '../cluster/config/database-url.ts'
import { processEnvironment, settingsAtStart, shellEnvironment } from '../../platform/config.ts'
import { checkAdding } from '../../platform/settings/add-to-file.ts'
import { settingsPath } from '../../platform/settings/env-file.ts'
import { UsageError } from '../../roles/cli/failures.ts'
import { say } from '../../roles/cli/output.ts'
import { addressesElsewhere, type Local, misfits, type Plan, planSettings } from './settings.ts'

/** Tells the operator what will differ from the old marketplace. Throws UsageError or RefusedFile. */
export async function planRestore(
  directory: ClusterDirectory,
  carried: Carried,
  { basePort }: { readonly basePort?: number | undefined },
): Promise<Plan> {
  const local = { file: settingsAtStart(), shell: shellEnvironment() }
  refuseMisfits(directory, carried, local)
  const elsewhere = await addressesElsewhere(processEnvironment())
  if (elsewhere.length > 0) {
    throw new UsageError(
      `There are addresses of other machines in ${elsewhere.join(', ')}, and nothing was changed. ` +
        'To restore on this machine alone, remove them. For several, see docs/reference/restore.md.',
    )
  }
  const plan = await planSettings(carried, local, {
    directory,
    hasOwnPorts: basePort !== undefined,
  })
  const isUsual = directory.path === join(dirname(settingsPath), '.agora')
  const added = { ...plan.added, ...(!isUsual && { DATA_DIR: directory.path }) }
  checkAdding(settingsPath, added)
  for (const change of plan.changes) say(change)
  return { ...plan, added }
}

function refuseMisfits(directory: ClusterDirectory, carried: Carried, local: Local): void {
  const wrong = misfits(carried, local)
  if (wrong.length > 0) {
    throw new UsageError(`${wrong.join('\n')}
Nothing was changed. Remove that, and repeat the command: the backup has the right values.
If you have run ./agora init here, undo it, or its settings override the old ones: delete
agora.service and Caddyfile, and keep only the BACKUP_S3_ or BACKUP_DIR lines of .env.`)
  }
  refuseSharedDatabase()
  const ownSecret = directory.readSecret()
  if (ownSecret === undefined || ownSecret === carried.settings.CLUSTER_SECRET?.trim()) return
  throw new UsageError(
    `${directory.path} has the secret of another marketplace, and nothing was changed. Name a ` +
      'new folder with --data-dir.',
  )
}

/** Nothing that is set here counts, because it belongs to the real marketplace. */
export function planRehearsal(directory: ClusterDirectory, carried: Carried): Promise<Plan> {
  const { SCREENING_RULES } = carried.files ?? {}
  // The other files are keys and certificates, which a rehearsal does not use.
  const files = SCREENING_RULES === undefined ? {} : { SCREENING_RULES }
  const nothing = { file: {}, shell: {} }
  return planSettings({ ...carried, files }, nothing, { directory, hasOwnPorts: true })
}

const whyStopped =
  'If the old marketplace still runs, both sell the same goods, and both take payments.'

/** Throws UsageError unless a person says so. */
export async function confirmStopped(): Promise<void> {
  say(whyStopped)
  if (!process.stdin.isTTY || !process.stderr.isTTY) {
    throw new UsageError('Nothing was changed. Add --yes when it is stopped, or use --rehearse.')
  }
  // Ctrl-C at the question rejects.
  if (await confirm('Is the old marketplace stopped for good?').catch(() => false)) return
  throw new UsageError('Nothing was changed.')
}
