/**
 * Finds the backup to restore: a file, a name in the bucket or folder, the newest there, or the one
 * before a moment. It never takes an older backup in place of a newer one unless the operator names it.
 */
import { createReadStream, statSync } from 'node:fs'
import { resolve } from 'node:path'
import { isSealed, readManifest, type SealedSource } from '../backup/sealed/archive.ts'
import { DamagedBackup, WrongKey } from '../backup/sealed/encrypted-tar.ts'
import type { OperatorKey } from '../backup/sealed/keys.ts'
import { CLOCK_SLACK_MS } from '../backup/automatic/schedule.ts'
import { hasGoneOn } from '../backup/repository/predecessors.ts'
import type { BackupRepository } from '../backup/repository/repository.ts'
import { assert } from '../../common/assert.ts'
import { AppError } from '../../common/errors.ts'
import { UsageError } from '../../roles/cli/failures.ts'
import { shownTime } from '../../roles/cli/output.ts'
import { summaryOf } from '../backup/backup.ts'
import {
  type Examined,
  type Found,
  findStored,
  type History,
  type OpenHistory,
  readHistories,
} from './history.ts'
import { inOrderOfSuccession, noteOn, replacedBy } from './predecessors.ts'

export type { Found }

export function requireRepository(repository: BackupRepository | undefined): BackupRepository {
  if (repository !== undefined) return repository
  throw new UsageError(`Name the file of a backup, or say in the environment or in .env where the backups are:
  a bucket:  BACKUP_S3_URL, BACKUP_S3_REGION, BACKUP_S3_ACCESS_KEY and BACKUP_S3_SECRET_KEY
  a folder:  BACKUP_DIR`)
}

/** A file comes before a name in the repository. Throws UsageError, NewerData or AppError. */
export async function findNamed(
  name: string,
  repository: BackupRepository | undefined,
  key: OperatorKey,
): Promise<Found> {
  if (statSync(name, { throwIfNoEntry: false })?.isFile()) {
    return await findFile(resolve(name), key)
  }
  if (repository === undefined) throw new UsageError(`There is no file ${name}.`)
  if ((await repository.list()).some((file) => file.name === name))
    return await findStored(name, repository, key)
  throw new UsageError(
    `There is no file ${name}, and no such backup in ${repository.place}. To see them, add --list.`,
  )
}

async function findFile(name: string, key: OperatorKey): Promise<Found> {
  const open = (): SealedSource => ({ name, chunks: createReadStream(name) })
  try {
    return { name, open, manifest: await readManifest(open(), key) }
  } catch (error) {
    if (!(error instanceof DamagedBackup) || (await isSealed(name))) throw error
    throw new UsageError(
      `${name} is no encrypted backup. If ./agora backup FILE has written it, it needs no --key, ` +
        'but a running, empty marketplace: docs/reference/restore.md',
    )
  }
}

/** Throws UsageError if the choice is not obvious, NewerData or AppError. */
export async function findNewest(repository: BackupRepository, key: OperatorKey): Promise<Found> {
  const backups = await readLine(repository, key, Number.POSITIVE_INFINITY)
  return requireOpened(backups, 0)
}

/**
 * The backup from which to roll forward to that moment, in Unix ms. It may be one of a marketplace
 * that the newest has replaced. Throws like findNewest().
 */
export async function findBefore(
  repository: BackupRepository,
  key: OperatorKey,
  untilMs: number,
): Promise<Found> {
  const backups = await readLine(repository, key, untilMs)
  const isBefore = ({ takenAtMs }: Examined): boolean => takenAtMs <= untilMs
  const shown = (atMs: number): string => shownTime(new Date(atMs).toISOString())
  // Not the first in the list: a clock that was set back has dated later backups before that moment.
  const [closest] = backups.filter(isBefore).sort((a, b) => b.takenAtMs - a.takenAtMs)
  if (closest === undefined) {
    const oldestMs = Math.min(...backups.map(({ takenAtMs }) => takenAtMs))
    throw new UsageError(
      `No backup in ${repository.place} is as old as ${shown(untilMs)}. The oldest is of ${shown(oldestMs)}.`,
    )
  }
  const place = backups.indexOf(closest)
  const passed = backups.findLastIndex((one) => !isBefore(one) && !isInFuture(one))
  if (passed < place) return requireOpened(backups, place)
  const candidates = [closest, backups.slice(passed).find(isBefore)]
  throw new UsageError(
    [
      `A clock was set back, so the marketplace has passed ${shown(untilMs)} twice. Add the name ` +
        'of the backup to begin with to the command. The newer comes first:',
      ...candidates.flatMap((one) => one?.found ?? []).map(describe),
    ].join('\n'),
  )
}

const isInFuture = ({ takenAtMs }: Examined): boolean => takenAtMs > Date.now() + CLOCK_SLACK_MS

/** The backups of the newest marketplace and of all that it has replaced, newest first. */
async function readLine(
  repository: BackupRepository,
  key: OperatorKey,
  untilMs: number,
): Promise<Examined[]> {
  const { open, closed } = await readHistories(repository, key)
  const line = inOrderOfSuccession(open)
  const [present] = line
  const doubtful = closed
    .filter((one) => mayFollow(one, present))
    .flatMap(({ backups }) => backups)
    .find(({ takenAtMs }) => present === undefined || takenAtMs <= untilMs)
  if (doubtful !== undefined) throw refusalOf(doubtful, present?.newest)
  if (present === undefined) {
    throw new UsageError(
      closed.length === 0
        ? `There is no backup in ${repository.place}.`
        : `The backups in ${repository.place} were made for another key file. Give the one of their marketplace.`,
    )
  }
  if (replacedBy(present, open).size === open.length - 1) {
    return line.flatMap(({ backups }) => backups)
  }
  throw new UsageError(
    [
      `The key opens the backups of ${open.length} marketplaces in ${repository.place}, and none has ` +
        'replaced all the others. These are the newest of each. Add the name of the right one to ' +
        'the command, and --until now for the changes after it:',
      ...line.map(({ newest }) => describe(newest)),
    ].join('\n'),
  )
}

/** Whether a marketplace of which no backup opens may have been restored from the present one. */
export function mayFollow(history: History, present: OpenHistory | undefined): boolean {
  const { backups } = history
  const hasOtherKey = backups.some(({ problem }) => problem instanceof WrongKey)
  if (present === undefined) return !hasOtherKey
  const noted = noteOn(history, present)
  if (noted !== undefined && !hasGoneOn(noted, backups)) return false
  const lastMs = present.backups.find((one) => one.found && !isInFuture(one))?.takenAtMs ?? 0
  const isLater = ({ takenAtMs }: Examined): boolean => takenAtMs > lastMs
  // A stranger's backups must not stop each restore. But a restored one may have a new key file.
  if (hasOtherKey) return backups.every(isLater)
  return backups.some((one) => one.serial > 0 || isLater(one))
}

function requireOpened(backups: readonly Examined[], place: number): Found {
  const wanted = backups[place]
  assert(wanted !== undefined, 'a marketplace has a backup')
  if (wanted.found !== undefined) return wanted.found
  throw refusalOf(wanted, firstOpened(backups.slice(place)))
}

function refusalOf({ name, problem }: Examined, earlier: Found | undefined): UsageError {
  const reason =
    problem instanceof AppError ? `${name} cannot be read. ${problem.message}.` : problem?.message
  return new UsageError(`${reason}\n${aboutEarlier(earlier)}`)
}

function firstOpened(backups: readonly Examined[]): Found | undefined {
  return backups.find(({ found }) => found)?.found
}

/** What to do about a backup in this repository whose data has turned out to be damaged. */
export async function adviceAfter(
  { manifest }: Found,
  repository: BackupRepository,
  key: OperatorKey,
): Promise<string> {
  const { open } = await readHistories(repository, key)
  const own = open.find(({ marketplace }) => marketplace === manifest.marketplace)
  const line = own === undefined ? open : [own, ...replacedBy(own, open)]
  const backups = inOrderOfSuccession(line).flatMap((one) => one.backups)
  const place = backups.findIndex(({ found }) => found?.manifest.takenAt === manifest.takenAt)
  return aboutEarlier(firstOpened(backups.slice(place + 1)))
}

function aboutEarlier(earlier: Found | undefined): string {
  if (earlier === undefined) return 'No earlier backup there opens with this key.'
  const what = earlier.manifest.serial === 0 ? 'its name' : 'its name and --until now'
  return `To restore the one before it, add ${what} to the command:\n${describe(earlier)}`
}

function describe({ name, manifest }: Found): string {
  return `  ${name}  ${summaryOf(manifest.totals)}`
}
