/**
 * Finds the backup to restore: a file, a name in the bucket or folder, or the newest there. It never
 * takes an older backup in place of a newer one unless the operator names it.
 */
import { createReadStream, statSync } from 'node:fs'
import { resolve } from 'node:path'
import {
  isSealed,
  type Manifest,
  readManifest,
  type SealedSource,
} from '../backup/sealed/archive.ts'
import { DamagedBackup, WrongKey } from '../backup/sealed/encrypted-tar.ts'
import type { OperatorKey } from '../backup/sealed/keys.ts'
import { backupName, backupsAmong, type StoredBackup } from '../backup/store/names.ts'
import type { BackupStore } from '../backup/store/store.ts'
import { AppError } from '../../common/errors.ts'
import { groupBy } from '../../common/group-by.ts'
import { UsageError } from '../../roles/cli/failures.ts'
import { summaryOf } from '../backup/backup.ts'

export type Found = {
  /** Its name in the store, or the absolute path of a file. */
  readonly name: string
  readonly manifest: Manifest
  /** Reads it from its beginning. */
  open(): SealedSource
}

/** A backup in a store, and what its beginning says. */
export type Examined = StoredBackup &
  (
    | { readonly found: Found; readonly problem?: undefined }
    | { readonly found?: undefined; readonly problem: WrongKey | DamagedBackup | AppError }
  )

export function requireStore(store: BackupStore | undefined): BackupStore {
  if (store !== undefined) return store
  throw new UsageError(`Name the file of a backup, or say in the environment or in .env where the backups are:
  a bucket:  BACKUP_S3_URL, BACKUP_S3_REGION, BACKUP_S3_ACCESS_KEY and BACKUP_S3_SECRET_KEY
  a folder:  BACKUP_DIR`)
}

/** A file comes before a name in the store. Throws UsageError, NewerData or AppError. */
export async function findNamed(
  name: string,
  store: BackupStore | undefined,
  key: OperatorKey,
): Promise<Found> {
  if (statSync(name, { throwIfNoEntry: false })?.isFile()) {
    return await findFile(resolve(name), key)
  }
  if (store === undefined) throw new UsageError(`There is no file ${name}.`)
  if ((await store.list()).some((file) => file.name === name))
    return await findStored(name, store, key)
  throw new UsageError(
    `There is no file ${name}, and no such backup in ${store.place}. To see them, add --list.`,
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

async function findStored(name: string, store: BackupStore, key: OperatorKey): Promise<Found> {
  const open = (): SealedSource => ({ name, chunks: store.read(name) })
  return { name, open, manifest: await readManifest(open(), key) }
}

/** Newest first. With `onlyLatest`, a marketplace's backups end at the first that opens. */
export async function examine(
  store: BackupStore,
  key: OperatorKey,
  { onlyLatest = false, before = Number.POSITIVE_INFINITY } = {},
): Promise<Examined[]> {
  const examined: Examined[] = []
  const opened = new Set<string>()
  for (const stored of backupsAmong(await store.list())) {
    if (stored.takenAtMs >= before || (onlyLatest && opened.has(stored.marketplace))) continue
    const one = await examineOne(stored, store, key)
    if (one.found !== undefined) opened.add(one.marketplace)
    examined.push(one)
  }
  return examined
}

async function examineOne(
  stored: StoredBackup,
  store: BackupStore,
  key: OperatorKey,
): Promise<Examined> {
  try {
    const found = await findStored(stored.name, store, key)
    const { marketplace, takenAt } = found.manifest
    // Names are not signed, so anybody who can write to the store could pass off an old backup.
    if (backupName(marketplace, takenAt) === stored.name) return { ...stored, found }
    throw new DamagedBackup(`${stored.name} was renamed: it is a backup of ${takenAt}.`)
  } catch (problem) {
    // The store may refuse a single file, such as one that it has archived.
    if (
      problem instanceof WrongKey ||
      problem instanceof DamagedBackup ||
      problem instanceof AppError
    ) {
      return { ...stored, problem }
    }
    throw problem
  }
}

/** Throws UsageError if the choice is not obvious, NewerData or AppError. */
export async function findNewest(store: BackupStore, key: OperatorKey): Promise<Found> {
  const examined = await examine(store, key, { onlyLatest: true })
  const candidates = examined.flatMap(({ found }) => found ?? [])
  const [newest, ...others] = candidates
  const skipped = examined.slice(0, newest ? examined.findIndex(({ found }) => found) : undefined)
  const histories = groupBy(backupsAmong(await store.list()), ({ marketplace }) => marketplace)
  const beganAtMs = (marketplace: string): number =>
    histories.get(marketplace)?.at(-1)?.takenAtMs ?? 0
  // One that began after the newest was taken may be its restored self, with a new key file.
  const mayBeOurs = (marketplace: string): boolean =>
    newest !== undefined &&
    (marketplace === newest.manifest.marketplace ||
      beganAtMs(marketplace) > Date.parse(newest.manifest.takenAt))
  const failed = skipped.find(
    ({ problem, marketplace }) => !(problem instanceof WrongKey) || mayBeOurs(marketplace),
  )
  if (failed?.problem instanceof AppError) {
    throw new UsageError(
      `${failed.name} cannot be read. ${failed.problem.message}.\n${aboutEarlier(newest)}`,
    )
  }
  if (failed !== undefined) {
    throw new UsageError(`${failed.problem?.message}\n${aboutEarlier(newest)}`)
  }
  if (newest === undefined) {
    throw new UsageError(
      examined.length === 0
        ? `There is no backup in ${store.place}.`
        : `The backups in ${store.place} were made for another key file. Give the one of their marketplace.`,
    )
  }
  const sinceMs = beganAtMs(newest.manifest.marketplace)
  if (others.every((other) => isSuccessor(newest.manifest, sinceMs, other.manifest))) return newest
  throw new UsageError(
    [
      `The key opens the backups of ${candidates.length} marketplaces in ${store.place}. These are ` +
        'the newest of each. Add the name of the right one to the command:',
      ...candidates.map(describe),
    ].join('\n'),
  )
}

/**
 * A restored marketplace has a new id, so the backups of its predecessor stay in the store. It has
 * the same secret, began after that one had ended, and has most of its data.
 */
function isSuccessor(later: Manifest, sinceMs: number, earlier: Manifest): boolean {
  const secretOf = ({ carried }: Manifest) => carried.settings.CLUSTER_SECRET
  const sizeOf = ({ totals }: Manifest): number =>
    (totals['customers.accounts'] ?? 0) + (totals['customers.purchases'] ?? 0)
  return (
    secretOf(later) === secretOf(earlier) &&
    sinceMs > Date.parse(earlier.takenAt) &&
    2 * sizeOf(later) > sizeOf(earlier)
  )
}

/** What to do about a backup in this store whose data has turned out to be damaged. */
export async function adviceAfter(
  { manifest }: Found,
  store: BackupStore,
  key: OperatorKey,
): Promise<string> {
  const older = await examine(store, key, {
    onlyLatest: true,
    before: Date.parse(manifest.takenAt),
  })
  const usable = older.flatMap(({ found }) => found ?? [])
  const own = usable.find((one) => one.manifest.marketplace === manifest.marketplace)
  return aboutEarlier(own ?? usable[0])
}

function aboutEarlier(earlier: Found | undefined): string {
  if (earlier === undefined) return 'No earlier backup there opens with this key.'
  return `To restore the one before it, add its name to the command:\n${describe(earlier)}`
}

function describe({ name, manifest }: Found): string {
  return `  ${name}  ${summaryOf(manifest.totals)}`
}
