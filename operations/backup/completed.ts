/** What follows a complete backup: it is recorded, and the operator hears of a disk that fills up. */
import { dirname, resolve } from 'node:path'
import type { Cluster } from '../cluster/cluster.ts'
import { formatSize } from '../cluster/format.ts'
import { withOffice } from '../cluster/office/calls.ts'
import { spaceMargin } from '../cluster/status/warnings.ts'
import { AppError } from '../../common/errors.ts'
import { backupAction } from '../../db-customers/api.ts'
import { automaticOperator, withAuditLog } from '../../office/work/audit-log.ts'
import { commandLineCall } from '../../office/work/office.ts'
import { freeBytes } from '../../platform/postgres/disk-space.ts'
import type { Totals } from './file.ts'

type Written = { readonly totals: Totals; readonly sizeBytes: number }

type Circumstances = {
  readonly isAutomatic?: boolean
  /** It is on the disk of the data, so `status` and the alert must not count it. */
  readonly isWithData: boolean
}

/** Resolves with a sentence for the operator if the group has not taken the entry. */
export async function recordBackup(
  cluster: Cluster,
  written: Written,
  { isAutomatic = false, isWithData }: Circumstances,
): Promise<string[]> {
  // An entry would count as data, and a restore needs a marketplace that has none.
  if (written.totals['customers.counters'] === undefined) return []
  const note = formatSize(written.sizeBytes)
  const action = isWithData ? 'back up to the same disk' : backupAction
  const operator = isAutomatic ? automaticOperator : ''
  const entry = { action, subject: 'marketplace', note }
  try {
    await withOffice(cluster, (office) =>
      withAuditLog({ ...commandLineCall(office), operator }, entry, async () => {}),
    )
    return []
  } catch (error) {
    if (!(error instanceof AppError)) throw error
    return [`The backup is complete, but ./agora status may not count it: ${error.message}`]
  }
}

/** Resolves with a sentence for the operator if another backup would hardly fit beside this one. */
export async function checkRoomForNext(path: string, sizeBytes: number): Promise<string[]> {
  const folder = dirname(resolve(path))
  const free = await freeBytes(folder)
  if (free >= spaceMargin * sizeBytes) return []
  return [
    `The backup is complete, but the next may not fit: it has ${formatSize(sizeBytes)}, and ` +
      `${formatSize(free)} are free in ${folder}. Move or delete older backups.`,
  ]
}
