/** A sealed backup: an ordinary backup in the envelope of envelope.ts. */
import { createReadStream } from 'node:fs'
import { buffer } from 'node:stream/consumers'
import { z } from 'zod'
import type { MachineKey } from '../../cluster/config/backup-key.ts'
import { predecessorSchema } from '../repository/predecessors.ts'
import { carriedSchema } from './carried.ts'
import {
  type About,
  contentFields,
  openSealed,
  type SealedSource,
  sealAs,
  unsealTo,
} from './envelope.ts'
import type { OperatorKey } from './keys.ts'

export type { SealedSource }

export const sealedVersion = 2

/** The defaults are for stored backups of version 1. */
export const manifestSchema = z.object({
  /** As in the name of the file. See names.ts. */
  marketplace: z.string(),
  /** The ids that the marketplace's binding has had, oldest first, and the present one last. */
  lineage: z.array(z.string()).default([]),
  /** The marketplaces that it was restored from, the latest first. */
  predecessors: z.array(predecessorSchema).default([]),
  /** Of the cut just before its snapshots. */
  serial: z.int().min(0).default(0),
  takenAt: z.iso.datetime(),
  /** Rows of each table, as in `customers.accounts`. */
  totals: z.record(z.string(), z.int()),
  ...contentFields,
  carried: carriedSchema,
})

export type Manifest = z.infer<typeof manifestSchema>

const sealedBackup = {
  format: 'agora sealed backup',
  version: sealedVersion,
  contentName: 'backup.gz',
  schema: manifestSchema,
}

/** Whether the file begins like one of age. False if it cannot be read. */
export async function isSealed(path: string): Promise<boolean> {
  const start = await buffer(createReadStream(path, { end: 31 })).catch(() => '')
  return start.toString().startsWith('age-encryption.org/')
}

/** The bytes of the sealed form of the ordinary backup at `path`. */
export function seal(
  path: string,
  about: About<z.input<typeof manifestSchema>>,
  key: MachineKey,
): AsyncGenerator<Uint8Array> {
  return sealAs(sealedBackup, path, about, key)
}

/** Reads only the beginning. Throws WrongKey, DamagedBackup or NewerData. */
export function readManifest(source: SealedSource, key: OperatorKey): Promise<Manifest> {
  return openSealed(sealedBackup, source, key, async (manifest) => manifest)
}

/** Writes the ordinary backup to `path`. Throws like unsealTo(). */
export function unseal(source: SealedSource, key: OperatorKey, path: string): Promise<Manifest> {
  return unsealTo(sealedBackup, source, key, path)
}
