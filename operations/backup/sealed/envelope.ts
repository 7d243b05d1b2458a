/**
 * What all sealed files share: a tar archive, encrypted with age, that holds a manifest, the
 * manifest's signature, and one file whose checksum is in the manifest. Anybody who knows the public
 * key can encrypt, so only the signature shows who has made it. It comes first, and is verified
 * before a byte of the content is passed on. See docs/reference/backups.md.
 */
import { createHash, sign, verify } from 'node:crypto'
import { open, rm, writeFile } from 'node:fs/promises'
import { dirname } from 'node:path'
import { Readable } from 'node:stream'
import { buffer } from 'node:stream/consumers'
import { z } from 'zod'
import { messageOf } from '../../../common/errors.ts'
import { jsonIn } from '../../../common/json.ts'
import { refuseNewer } from '../../../common/newer-data.ts'
import { UsageError } from '../../../roles/cli/failures.ts'
import { type MachineKey, signingKeyOf } from '../../cluster/config/backup-key.ts'
import { formatSize } from '../../cluster/format.ts'
import { type Chunks, hashing, sha256Of } from '../checksums.ts'
import { DamagedBackup, decryptFiles, encryptFiles } from './encrypted-tar.ts'
import type { OperatorKey } from './keys.ts'

const MANIFEST_MAX_BYTES = 8 * 2 ** 20
const SIGNATURE_BYTES = 64

/** Each manifest has these fields, which describe its content. */
export const contentFields = { sizeBytes: z.int(), sha256: z.string() }

type ContentFields = { readonly sizeBytes: number; readonly sha256: string }

/** A kind of sealed file. `Written` is its manifest before the schema has filled in defaults. */
export type SealedKind<Manifest extends ContentFields, Written = Manifest> = {
  /** It is signed, so no file can pass for one of another kind. */
  readonly format: string
  readonly version: number
  /** The name of the content in the archive. */
  readonly contentName: string
  /** Reads the manifests of all versions up to this one. */
  readonly schema: z.ZodType<Manifest, Written>
}

/** What the writer says about the content. */
export type About<Written> = Omit<Written, keyof ContentFields>

export type SealedSource = {
  /** For messages. */
  readonly name: string
  /** An error of these is passed on as it is. */
  readonly chunks: Chunks
  /** A sentence on what to do if it is cut or damaged. Default: the advice for a backup. */
  readonly advice?: string
}

const anyManifest = z.object({ format: z.string(), version: z.int() })

/** The bytes of the sealed file. `content` is the path of a file, or the bytes themselves. */
export async function* sealAs<Written>(
  { format, version, contentName }: SealedKind<ContentFields, Written>,
  content: string | Uint8Array,
  about: About<Written>,
  key: MachineKey,
): AsyncGenerator<Uint8Array> {
  await using file = typeof content === 'string' ? await open(content) : undefined
  const chunks = (): Chunks =>
    file?.createReadStream({ start: 0, autoClose: false }) ?? Readable.from([content])
  const sizeBytes = (await file?.stat())?.size ?? content.length
  const all = { format, version, sizeBytes, sha256: await sha256Of(chunks()), ...about }
  const manifest = Buffer.from(`${JSON.stringify(all, undefined, 2)}\n`)
  if (manifest.length > MANIFEST_MAX_BYTES) {
    throw new UsageError('The files that the settings name are too large for a backup.')
  }
  const signature = sign(undefined, manifest, signingKeyOf(key))
  yield* encryptFiles(key.recipient, [
    { name: 'manifest.json', sizeBytes: manifest.length, chunks: [manifest] },
    { name: 'manifest.sig', sizeBytes: signature.length, chunks: [signature] },
    { name: contentName, sizeBytes, chunks: chunks() },
  ])
}

/**
 * Verifies the manifest, and calls `use`. The content is fetched only if `use` reads it, and can be
 * trusted only once it is read to its end. Throws WrongKey, DamagedBackup or NewerData.
 */
export async function openSealed<Manifest extends ContentFields, Result>(
  kind: SealedKind<Manifest, unknown>,
  source: SealedSource,
  key: OperatorKey,
  use: (manifest: Manifest, content: Chunks) => Promise<Result>,
): Promise<Result> {
  const files = decryptFiles(source.name, source.chunks, key.identity, source.advice)
  const next = async (name: string, maxBytes: number): Promise<Chunks> => {
    const { value: file } = await files.next()
    if (file?.name !== name || file.sizeBytes > maxBytes) throw forged(source)
    return file.chunks
  }
  async function* content({ sizeBytes, sha256 }: Manifest): AsyncGenerator<Uint8Array> {
    const hash = createHash('sha256')
    yield* hashing(hash, await next(kind.contentName, sizeBytes))
    if (hash.digest('hex') !== sha256) throw forged(source)
  }
  try {
    const text = await buffer(await next('manifest.json', MANIFEST_MAX_BYTES))
    const signature = await buffer(await next('manifest.sig', SIGNATURE_BYTES))
    if (!verify(undefined, text, signingKeyOf(key.machineKey), signature)) throw forged(source)
    const value = jsonIn(text.toString())
    const { format, version } = anyManifest.parse(value)
    if (format !== kind.format) {
      throw new DamagedBackup(`${source.name} has the format "${format}", not "${kind.format}".`)
    }
    refuseNewer(source.name, { found: version, known: kind.version })
    const manifest = kind.schema.parse(value)
    return await use(manifest, content(manifest))
  } finally {
    await files.return(undefined)
  }
}

/**
 * Writes the content to `path`, for its owner only. Throws like openSealed(), UsageError if the disk
 * is full, or the error of the file system. Then there is no file at `path`.
 */
export function unsealTo<Manifest extends ContentFields>(
  kind: SealedKind<Manifest, unknown>,
  source: SealedSource,
  key: OperatorKey,
  path: string,
): Promise<Manifest> {
  return openSealed(kind, source, key, async (manifest, content) => {
    try {
      await rm(path, { force: true })
      await writeFile(path, content, { flag: 'wx', mode: 0o600 })
      return manifest
    } catch (error) {
      await rm(path, { force: true })
      if (!['ENOSPC', 'EDQUOT'].includes(String(Object(error).code))) throw error
      throw new UsageError(
        `${dirname(path)} has no room for the ${formatSize(manifest.sizeBytes)} of ${source.name} ` +
          `(${messageOf(error)}). Make room, and try again.`,
      )
    }
  })
}

function forged({ name }: SealedSource): DamagedBackup {
  return new DamagedBackup(
    `${name} is forged: this key decrypts it, but your marketplace has not signed it. Do not use ` +
      'it, and find out who can write to its place.',
  )
}
