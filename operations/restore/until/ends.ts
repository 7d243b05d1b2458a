/** Reads the very end of the store, with which `--until` compares the moment that it restores. */
import { rmSync } from 'node:fs'
import { UsageError } from '../../../roles/cli/failures.ts'
import { DamagedChanges } from '../../backup/changes/roll-forward.ts'
import type { Manifest } from '../../backup/sealed/archive.ts'
import type { DamagedBackup } from '../../backup/sealed/encrypted-tar.ts'
import type { BackupStore } from '../../backup/store/store.ts'
import { type Found, findNewest } from '../find.ts'
import { type Horizon, storeUpTo } from '../horizon.ts'
import { type Unpacking, unpack } from '../unpack.ts'
import { type Facts, readFacts } from './facts.ts'

type Ends = {
  /** As compare() takes them. */
  readonly ends: readonly Facts[]
  /** Why the store may have more than these. */
  readonly problems: readonly string[]
}

type Given = { readonly store: BackupStore } & Omit<Unpacking, 'untilMs'> & {
    readonly horizon: Horizon
    readonly moment: Facts
  }

/**
 * `found` is the backup from which the moment has come. Damage is no reason to fail, because it may
 * be why the operator goes back. Rejects with an AppError if the store does not answer.
 */
export async function readEnds(found: Found, given: Given): Promise<Ends> {
  const { store, key, horizon } = given
  const problems = new Set<string>()
  const note = (error: unknown): undefined => {
    if (!(error instanceof UsageError)) throw error
    problems.add(error.message.split('\n')[0] ?? '')
  }
  const { marketplace } = found.manifest
  const ownStore = storeUpTo(store, { [marketplace]: horizon[marketplace] ?? 0 })
  const hasOwn = (await ownStore.list()).length > 0
  const newestOwn = hasOwn ? await findNewest(ownStore, key).catch(note) : undefined
  const isFurther = newestOwn !== undefined && newestOwn.manifest.serial >= found.manifest.serial
  const own =
    (isFurther ? await readEnd(newestOwn, given, note).catch(note) : undefined) ??
    (await readEnd(found, given, note))
  const hasOthers = Object.keys(horizon).some((one) => one !== marketplace)
  const newest = hasOthers ? await findNewest(store, key).catch(note) : undefined
  const restored =
    newest !== undefined && isRestoredFrom(newest.manifest, found.manifest)
      ? await readEnd(newest, given, note).catch(note)
      : undefined
  return { ends: restored === undefined ? [own] : [own, restored], problems: [...problems] }
}

function isRestoredFrom(later: Manifest, earlier: Manifest): boolean {
  if (later.marketplace === earlier.marketplace) return false
  if (earlier.lineage.length > 0) return later.lineage.some((id) => earlier.lineage.includes(id))
  // Stored data: a backup of 0.5.0 has no lineage.
  return later.carried.settings.CLUSTER_SECRET === earlier.carried.settings.CLUSTER_SECRET
}

/** As far as the changes are sound. Throws DamagedBackup if the backup itself is not. */
async function readEnd(
  found: Found,
  given: Given,
  onDamage: (damage: DamagedBackup) => void,
): Promise<Facts> {
  const { key, store, path, signal, moment } = given
  const unpackUntil = (untilMs?: number) => unpack(found, { key, store, path, signal, untilMs })
  try {
    await unpackUntil().catch((error: unknown) => {
      if (!(error instanceof DamagedChanges)) throw error
      onDamage(error)
      return unpackUntil(error.soundUntilMs)
    })
    return await readFacts(path, moment)
  } finally {
    rmSync(path, { force: true })
  }
}
