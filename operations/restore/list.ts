/** `./agora restore --list`: the backups in a bucket or folder, and what a key finds in them. */
import { WrongKey } from '../backup/sealed/encrypted-tar.ts'
import type { OperatorKey } from '../backup/sealed/keys.ts'
import type { BackupStore } from '../backup/store/store.ts'
import { formatSize } from '../cluster/format.ts'
import { AppError } from '../../common/errors.ts'
import { progress } from '../../platform/terminal/progress.ts'
import { printResult, shownTime } from '../../roles/cli/output.ts'
import { summaryOf } from '../backup/backup.ts'
import { type Examined, type OpenHistory, readHistories } from './history.ts'
import { inOrderOfSuccession } from './predecessors.ts'

/** The moments that `--until` can reach in one marketplace, in ISO 8601. */
type Reach = {
  readonly marketplace: string
  readonly from: string
  readonly until: string
  /** Why its last changes are of no use. */
  readonly problem: string | null
}

const unverified =
  'This list does not show whether each file is sound. A rehearsal does: --rehearse'

const iso = (atMs: number): string => new Date(atMs).toISOString()

/**
 * Newest first. It reads only the beginning of each backup and of the last piece, so other damage
 * does not show.
 */
export async function listBackups(
  store: BackupStore,
  key: OperatorKey,
  options: { readonly json: boolean },
): Promise<void> {
  const done = progress.begin(() => `Reading the backups in ${store.place}`)
  const { open, closed } = await readHistories(store, key).finally(done)
  const line = inOrderOfSuccession(open)
  const all = [...line, ...closed].flatMap((history) => history.backups)
  const backups = all.map(
    ({ name, marketplace, takenAtMs, serial, sizeBytes, found, problem }) => ({
      name,
      marketplace,
      takenAt: iso(takenAtMs),
      serial,
      sizeBytes,
      totals: found?.manifest.totals ?? null,
      problem: problem?.message ?? null,
    }),
  )
  const changes = line.flatMap((history) => reachOf(history) ?? [])
  // No table, because that would shorten the names on a narrow terminal.
  const lines = [
    ...all.map(
      (one) => `${one.name}  ${formatSize(one.sizeBytes).padStart(8)}  ${contentsOf(one)}`,
    ),
    ...(changes.length === 0 ? [] : ['', ...changes.map(describeReach), unverified]),
  ]
  const text = lines.join('\n') || `There is no backup in ${store.place}.`
  printResult(options, { backups, changes }, text)
}

function contentsOf({ found, problem }: Examined): string {
  if (found !== undefined) return summaryOf(found.manifest.totals)
  if (problem instanceof AppError) return 'cannot be read'
  return problem instanceof WrongKey ? 'for another key' : 'damaged or forged'
}

/** Undefined: changes follow none of its backups. */
function reachOf({ marketplace, backups, end }: OpenHistory): Reach | undefined {
  const oldest = backups.findLast(({ found, serial }) => found && serial > 0)
  if (oldest === undefined) return undefined
  const problem = end.problem?.message ?? null
  return { marketplace, from: iso(oldest.takenAtMs), until: iso(end.atMs), problem }
}

function describeReach({ marketplace, from, until, problem }: Reach): string {
  const [first, last] = [
    shownTime(iso(Math.ceil(Date.parse(from) / 1_000) * 1_000)),
    shownTime(until),
  ]
  const reach = `The changes of ${marketplace} reach to ${last}. --until can go back to ${first}.`
  return problem === null ? reach : `${reach} ${problem}`
}
