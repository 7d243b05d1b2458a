/**
 * What a repository has of each marketplace: its backups in their true order, and its last changes.
 */
import { AppError } from '../../common/errors.ts'
import { readPieceManifest } from '../backup/changes/piece.ts'
import { type Manifest, readManifest, type SealedSource } from '../backup/sealed/archive.ts'
import { DamagedBackup, WrongKey } from '../backup/sealed/encrypted-tar.ts'
import type { OperatorKey } from '../backup/sealed/keys.ts'
import {
  backupName,
  backupsAmong,
  listPieces,
  type StoredBackup,
} from '../backup/repository/names.ts'
import type { BackupRepository } from '../backup/repository/repository.ts'

const READS_AT_ONCE = 8
/** No command deletes a row of these. A new ledger has fewer payments, so they come last. */
const growingTotals = ['customers.purchases', 'customers.accounts', 'payments']

export type Found = {
  /** Its name in the repository, or the absolute path of a file. */
  readonly name: string
  readonly manifest: Manifest
  /** Reads it from its beginning. */
  open(): SealedSource
}

/** AppError: the repository refuses that file, for example because it has archived it. */
export type Problem = WrongKey | DamagedBackup | AppError

/** A backup in a repository, and what its beginning says. */
export type Examined = StoredBackup &
  (
    | { readonly found: Found; readonly problem?: undefined }
    | { readonly found?: undefined; readonly problem: Problem }
  )

/** The last that a marketplace has stored. */
type End = {
  readonly serial: number
  readonly atMs: number
  /** Why its last piece is of no use. Then `atMs` is the time of its newest backup. */
  readonly problem?: Problem
}

export type History = {
  readonly marketplace: string
  /** Newest first. */
  readonly backups: readonly Examined[]
}

/** The key opens at least one of its backups. */
export type OpenHistory = History & {
  /** Of those that the key opens. */
  readonly newest: Found
  readonly end: End
}

export type Histories = {
  readonly open: readonly OpenHistory[]
  readonly closed: readonly History[]
}

/** Throws WrongKey, DamagedBackup, NewerData or AppError. */
export async function findStored(
  name: string,
  repository: BackupRepository,
  key: OperatorKey,
): Promise<Found> {
  const open = (): SealedSource => ({ name, chunks: repository.read(name) })
  return { name, open, manifest: await readManifest(open(), key) }
}

/** Reads the beginning of each backup, and of each last piece. Throws NewerData or AppError. */
export async function readHistories(
  repository: BackupRepository,
  key: OperatorKey,
): Promise<Histories> {
  const stored = backupsAmong(await repository.list())
  const examined: Examined[] = []
  for (let at = 0; at < stored.length; at += READS_AT_ONCE) {
    const some = stored.slice(at, at + READS_AT_ONCE)
    examined.push(...(await Promise.all(some.map((one) => examine(one, repository, key)))))
  }
  const open: OpenHistory[] = []
  const closed: History[] = []
  for (const [marketplace, all] of Map.groupBy(examined, (one) => one.marketplace)) {
    const top = all.filter(({ serial, found }) => serial > 0 && found).sort(bySerial)[0]
    const endOfTop = top?.found && (await endAfter(top.found, repository, key))
    const backups = inTrueOrder(all, endOfTop)
    const newest = backups.find(({ found }) => found)?.found
    const known = newest === top?.found ? endOfTop : undefined
    const end = newest && (known ?? (await endAfter(newest, repository, key)))
    if (newest === undefined || end === undefined) closed.push({ marketplace, backups })
    else open.push({ marketplace, backups, newest, end })
  }
  return { open, closed }
}

async function examine(
  stored: StoredBackup,
  repository: BackupRepository,
  key: OperatorKey,
): Promise<Examined> {
  try {
    const found = await findStored(stored.name, repository, key)
    const { marketplace, takenAt, serial } = found.manifest
    const signed = backupName(marketplace, takenAt, serial, stored)
    if (signed === stored.name) return { ...stored, found }
    // Names are not signed. An old backup must not pass for the newest, nor the newest for an old one.
    return {
      ...stored,
      serial: Math.max(stored.serial, serial),
      takenAtMs: Math.max(stored.takenAtMs, Date.parse(takenAt)),
      problem: new DamagedBackup(`${stored.name} was renamed: it was stored as ${signed}.`),
    }
  } catch (error) {
    return { ...stored, problem: asProblem(error) }
  }
}

function asProblem(error: unknown): Problem {
  const isOfFile =
    error instanceof WrongKey || error instanceof DamagedBackup || error instanceof AppError
  if (isOfFile) return error
  throw error
}

const bySerial = (a: Examined, b: Examined): number => b.serial - a.serial

/**
 * By serial. Backups without one go by their totals, and by time only where those are equal. `end`
 * is that of the backup with the highest serial that opens.
 */
function inTrueOrder(backups: readonly Examined[], end: End | undefined): Examined[] {
  const numbered = backups.filter(({ serial }) => serial > 0).sort(bySerial)
  const others = backups.filter(({ serial }) => serial === 0)
  // One that does not open may have as much as any backup that is dated before it.
  const growthOf = (one: Examined): readonly number[] =>
    growthIn(one) ??
    others
      .filter(({ takenAtMs }) => takenAtMs < one.takenAtMs)
      .map(growthIn)
      .filter((growth) => growth !== undefined)
      .sort(higherFirst)[0] ??
    growingTotals.map(() => 0)
  const newerFirst = (a: Examined, b: Examined): number =>
    higherFirst([...growthOf(a), a.takenAtMs], [...growthOf(b), b.takenAtMs])
  const sorted = [...others].sort(newerFirst)
  const top = numbered.find(({ found }) => found)
  // Stored data: after an upgrade to 0.6.0, a supervisor of 0.5.0 went on taking backups without
  // a serial, until it was restarted.
  const isLater = (one: Examined): boolean => {
    if (top === undefined || end === undefined || newerFirst(one, top) >= 0) return false
    const hasMore = higherFirst(growthOf(one), growthOf(top)) < 0
    if (end.serial === top.serial) return hasMore || one.takenAtMs <= Date.now()
    return hasMore && one.takenAtMs > end.atMs
  }
  const later = sorted.filter(isLater)
  const damaged = numbered.slice(0, top && numbered.indexOf(top))
  return [...new Set([...damaged, ...later, ...numbered, ...sorted])]
}

function growthIn({ found }: Examined): number[] | undefined {
  return found && growingTotals.map((name) => found.manifest.totals[name] ?? 0)
}

/** Compares two lists of the same length by the first place in which they differ. */
function higherFirst(a: readonly number[], b: readonly number[]): number {
  return a.map((value, place) => (b[place] ?? 0) - value).find((step) => step !== 0) ?? 0
}

async function endAfter(
  { manifest }: Found,
  repository: BackupRepository,
  key: OperatorKey,
): Promise<End> {
  const { marketplace, serial, takenAt } = manifest
  const atMs = Date.parse(takenAt)
  const last = serial === 0 ? undefined : (await listPieces(repository, marketplace, serial)).at(-1)
  if (last === undefined) return { serial, atMs }
  const { name } = last
  try {
    const piece = await readPieceManifest({ name, chunks: repository.read(name) }, key)
    if (piece.marketplace !== marketplace || piece.serial !== last.serial) {
      throw new DamagedBackup(`${name} was renamed.`)
    }
    if (piece.stream > serial) {
      throw new DamagedBackup(`${name} follows a backup that is missing, or does not open.`)
    }
    return { serial: last.serial, atMs: piece.cuts.at(-1)?.atMs ?? atMs }
  } catch (error) {
    return { serial: last.serial, atMs, problem: asProblem(error) }
  }
}
