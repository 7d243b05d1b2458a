/** `./agora restore --list`: the backups in a bucket or folder, and what a key finds in them. */
import { WrongKey } from '../backup/sealed/encrypted-tar.ts'
import type { OperatorKey } from '../backup/sealed/keys.ts'
import type { BackupStore } from '../backup/store/store.ts'
import { formatSize } from '../cluster/format.ts'
import { AppError } from '../../common/errors.ts'
import { progress } from '../../platform/terminal/progress.ts'
import { printResult } from '../../roles/cli/output.ts'
import { summaryOf } from '../backup/backup.ts'
import { type Examined, examine } from './find.ts'

/** Newest first. It reads only the beginning of each, so later damage does not show. */
export async function listBackups(
  store: BackupStore,
  key: OperatorKey,
  options: { readonly json: boolean },
): Promise<void> {
  const done = progress.begin(() => `Reading the backups in ${store.place}`)
  const all = await examine(store, key).finally(done)
  const backups = all.map(({ name, marketplace, takenAtMs, sizeBytes, found, problem }) => ({
    name,
    marketplace,
    takenAt: new Date(takenAtMs).toISOString(),
    sizeBytes,
    totals: found?.manifest.totals ?? null,
    problem: problem?.message ?? null,
  }))
  // No table, because that would shorten the names on a narrow terminal.
  const lines = all.map(
    (one) => `${one.name}  ${formatSize(one.sizeBytes).padStart(8)}  ${contentsOf(one)}`,
  )
  printResult(options, { backups }, lines.join('\n') || `There is no backup in ${store.place}.`)
}

function contentsOf({ found, problem }: Examined): string {
  if (found !== undefined) return summaryOf(found.manifest.totals)
  if (problem instanceof AppError) return 'cannot be read'
  return problem instanceof WrongKey ? 'for another key' : 'damaged or forged'
}
