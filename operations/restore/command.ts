/**
 * `./agora restore --key`: lists the backups in a repository, or starts a restore or a rehearsal.
 */
import { AppError } from '../../common/errors.ts'
import { processEnvironment } from '../../platform/config.ts'
import { ConfigError, ConfigReader } from '../../platform/config-reader.ts'
import { shellWord } from '../../platform/postgres/processes.ts'
import { exitCodes } from '../../platform/terminal/exit-codes.ts'
import { progress } from '../../platform/terminal/progress.ts'
import { UsageError } from '../../roles/cli/failures.ts'
import { printResult, shownTime } from '../../roles/cli/output.ts'
import { summaryOf } from '../backup/backup.ts'
import { WrongKey } from '../backup/sealed/encrypted-tar.ts'
import { type OperatorKey, readKeyFile } from '../backup/sealed/keys.ts'
import { openRepositoryToRestore } from '../backup/repository/open.ts'
import type { BackupRepository } from '../backup/repository/repository.ts'
import { repositoryConfig } from '../cluster/config/backups.ts'
import { formatSize } from '../cluster/format.ts'
import { requireRepository } from './find.ts'
import { type Examined, type OpenHistory, readHistories } from './history.ts'
import { inOrderOfSuccession } from './predecessors.ts'
import { restoreSealed } from './restore-sealed.ts'
import { parseUntil } from './until/time.ts'

export type KeyFlags = {
  readonly key: string
  readonly dataDir?: string
  readonly basePort?: number
  readonly gap?: number
  readonly until?: string
} & Readonly<Partial<Record<Switch, boolean>>>

type Switch = 'list' | 'rehearse' | 'yes' | 'keepPayments' | 'undelete' | 'json'

/** Resolves with the exit code. Throws UsageError, AppError, or the error of the file system. */
export async function restoreWithKey(backup: string | undefined, flags: KeyFlags): Promise<number> {
  const { list, rehearse = false, yes = false, keepPayments = false, json = false } = flags
  if (list && backup !== undefined) throw new UsageError('--list takes no file.')
  const until = flags.until === undefined ? undefined : parseUntil(flags.until)
  const { undelete = false } = flags
  if (undelete && typeof until !== 'number') throw new UsageError('--undelete needs --until TIME.')
  const key = await readKeyFile(flags.key)
  try {
    const repository = configuredRepository()
    if (list) {
      await listBackups(requireRepository(repository), key, { json })
      return exitCodes.ok
    }
    const options = { rehearse, isConfirmed: yes, keepPayments, json, command: commandOf(flags) }
    return await restoreSealed({ ...flags, ...options, backup, until, undelete, key, repository })
  } catch (error) {
    throw error instanceof ConfigError ? new UsageError(error.message) : error
  }
}

const unverified =
  'This list does not show whether each file is sound. A rehearsal does: --rehearse'

const iso = (atMs: number): string => new Date(atMs).toISOString()

/** The moments that `--until` can reach in one marketplace, in ISO 8601. */
type Reach = {
  readonly marketplace: string
  readonly from: string
  readonly until: string
  /** Why its last changes are of no use. */
  readonly problem: string | null
}

/**
 * Prints the backups in a bucket or folder, and what the key finds in them. Newest first. It reads
 * only the beginning of each backup and of the last piece, so other damage does not show.
 */
export async function listBackups(
  repository: BackupRepository,
  key: OperatorKey,
  options: { readonly json: boolean },
): Promise<void> {
  const done = progress.begin(() => `Reading the backups in ${repository.place}`)
  const { open, closed } = await readHistories(repository, key).finally(done)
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
  const text = lines.join('\n') || `There is no backup in ${repository.place}.`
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

/** As it was typed, but without the backup and `--until`. */
function commandOf({ until: _, ...flags }: KeyFlags): string {
  const words = Object.entries(flags).flatMap(([name, value]) => {
    const flag = `--${name.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`
    return value === true ? flag : value ? `${flag} ${shellWord(String(value))}` : []
  })
  return ['./agora restore', ...words].join(' ')
}

/** Throws ConfigError. */
function configuredRepository(): BackupRepository | undefined {
  const read = new ConfigReader(processEnvironment())
  const repository = repositoryConfig(read)
  if (read.problems().length > 0) throw new ConfigError(read.problems())
  return repository && openRepositoryToRestore(repository)
}
