/**
 * A sealed backup: a tar archive, encrypted with age. It holds a manifest, the manifest's signature,
 * and an ordinary backup whose checksum is in the manifest. Anybody who knows the public key can
 * encrypt, so only the signature shows who has made it. It comes first, and is verified before a
 * byte is written. See docs/reference/backups.md.
 */
import { createHash, sign, verify } from 'node:crypto'
import { createReadStream } from 'node:fs'
import { open, rm, writeFile } from 'node:fs/promises'
import { dirname } from 'node:path'
import { buffer } from 'node:stream/consumers'
import { z } from 'zod'
import { messageOf } from '../../../common/errors.ts'
import { jsonIn } from '../../../common/json.ts'
import { refuseNewer } from '../../../common/newer-data.ts'
import { UsageError } from '../../../roles/cli/failures.ts'
import { formatSize } from '../../cluster/format.ts'
import { carriedSchema } from './carried.ts'
import { type Chunks, hashing, sha256Of } from '../checksums.ts'
import { DamagedBackup, decryptFiles, encryptFiles } from './encrypted-tar.ts'
import type { OperatorKey } from './keys.ts'
import { type MachineKey, signingKeyOf } from '../../cluster/config/backup-key.ts'

export const sealedVersion = 1

const format = 'agora sealed backup'
const MANIFEST_MAX_BYTES = 8 * 2 ** 20
const SIGNATURE_BYTES = 64

const anyManifest = z.object({ format: z.literal(format), version: z.int() })
export const manifestSchema = z.object({
  /** As in the name of the file. See names.ts. */
  marketplace: z.string(),
  takenAt: z.iso.datetime(),
  /** Rows of each table, as in `customers.accounts`. */
  totals: z.record(z.string(), z.int()),
  /** These two are of the ordinary backup inside. */
  sizeBytes: z.int(),
  sha256: z.string(),
  carried: carriedSchema,
})

export type Manifest = z.infer<typeof manifestSchema>

/** `name` is for messages. An error of `chunks` is passed on as it is. */
export type SealedSource = { readonly name: string; readonly chunks: Chunks }

/** Whether the file begins like one of age. False if it cannot be read. */
export async function isSealed(path: string): Promise<boolean> {
  const start = await buffer(createReadStream(path, { end: 31 })).catch(() => '')
  return start.toString().startsWith('age-encryption.org/')
}

/** The bytes of the sealed form of the ordinary backup at `path`. */
export async function* seal(
  path: string,
  about: Omit<Manifest, 'sizeBytes' | 'sha256'>,
  key: MachineKey,
): AsyncGenerator<Uint8Array> {
  const file = await open(path)
  try {
    const content = (): Chunks => file.createReadStream({ start: 0, autoClose: false })
    const { size: sizeBytes } = await file.stat()
    const all = { format, version: sealedVersion, sizeBytes, sha256: await sha256Of(content()) }
    const manifest = Buffer.from(`${JSON.stringify({ ...all, ...about }, undefined, 2)}\n`)
    if (manifest.length > MANIFEST_MAX_BYTES) {
      throw new UsageError('The files that the settings name are too large for a backup.')
    }
    const signature = sign(undefined, manifest, signingKeyOf(key))
    yield* encryptFiles(key.recipient, [
      { name: 'manifest.json', sizeBytes: manifest.length, chunks: [manifest] },
      { name: 'manifest.sig', sizeBytes: signature.length, chunks: [signature] },
      { name: 'backup.gz', sizeBytes, chunks: content() },
    ])
  } finally {
    await file.close()
  }
}

/** Reads only the beginning. Throws WrongKey, DamagedBackup or NewerData. */
export function readManifest(source: SealedSource, key: OperatorKey): Promise<Manifest> {
  return opened(source, key, async () => undefined)
}

/**
 * Writes the ordinary backup to `path`, for its owner only. Throws like readManifest(), UsageError
 * if the disk is full, or the error of the file system. Then there is no file at `path`.
 */
export function unseal(source: SealedSource, key: OperatorKey, path: string): Promise<Manifest> {
  return opened(source, key, async ({ sizeBytes, sha256 }, next) => {
    try {
      const hash = createHash('sha256')
      await rm(path, { force: true })
      const options = { flag: 'wx', mode: 0o600, flush: true }
      await writeFile(path, hashing(hash, await next('backup.gz', sizeBytes)), options)
      if (hash.digest('hex') !== sha256) throw forged(source)
    } catch (error) {
      await rm(path, { force: true })
      if (!['ENOSPC', 'EDQUOT'].includes(String(Object(error).code))) throw error
      throw new UsageError(
        `${dirname(path)} has no room for the ${formatSize(sizeBytes)} of ${source.name} ` +
          `(${messageOf(error)}). Make room, and try again.`,
      )
    }
  })
}

type NextFile = (name: string, maxBytes: number) => Promise<Chunks>

async function opened(
  source: SealedSource,
  key: OperatorKey,
  goOn: (manifest: Manifest, next: NextFile) => Promise<void>,
): Promise<Manifest> {
  const files = decryptFiles(source.name, source.chunks, key.identity)
  const next: NextFile = async (name, maxBytes) => {
    const { value: file } = await files.next()
    if (file?.name !== name || file.sizeBytes > maxBytes) throw forged(source)
    return file.chunks
  }
  try {
    const text = await buffer(await next('manifest.json', MANIFEST_MAX_BYTES))
    const signature = await buffer(await next('manifest.sig', SIGNATURE_BYTES))
    if (!verify(undefined, text, signingKeyOf(key.machineKey), signature)) throw forged(source)
    const value = jsonIn(text.toString())
    refuseNewer(source.name, { found: anyManifest.parse(value).version, known: sealedVersion })
    const manifest = manifestSchema.parse(value)
    await goOn(manifest, next)
    return manifest
  } finally {
    await files.return(undefined)
  }
}

function forged({ name }: SealedSource): DamagedBackup {
  return new DamagedBackup(
    `${name} is forged: this key decrypts it, but your marketplace has not signed it. Do not use ` +
      'it, and find out who can write to its place.',
  )
}
