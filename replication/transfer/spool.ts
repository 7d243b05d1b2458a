/**
 * What this replica has fetched of another member's export, on disk: the manifest first, then the
 * chunks. One export at a time. After a restart the next process continues where this one stopped.
 */
import { mkdir, open, readdir, rm, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { assert } from '../../common/assert.ts'
import { CodecError } from '../../common/bytes.ts'
import type { LogIndex } from '../replicated-log.ts'
import {
  type ChunkChecksum,
  chunksOf,
  CorruptChunk,
  decodeManifest,
  encodeManifest,
  type Manifest,
  readChunk,
  readFileIfPresent,
  requireDiskSpace,
  totalBytes,
  verifyChunk,
  writeChunk,
} from './export-files.ts'

type SpooledExport = {
  readonly manifest: Manifest
  readonly chunks: readonly ChunkChecksum[]
  readonly directory: string
  /** Chunks that this process has stored or verified; undefined before verify() has run. */
  present: Set<number> | undefined
}

/** The chunks need disk space, and their rows need about as much again in the database. */
export const diskSpaceFactor = 2

export class Spool {
  readonly #directory: string
  #spooled: SpooledExport | undefined

  private constructor(directory: string) {
    this.#directory = directory
  }

  /** Finds what an earlier process has fetched, and deletes what cannot be read. */
  static async open(directory: string): Promise<Spool> {
    await mkdir(directory, { recursive: true, mode: 0o700 })
    const spool = new Spool(directory)
    for (const name of await readdir(directory)) {
      const path = join(directory, name)
      const manifest = spool.#spooled === undefined ? await readManifest(path) : undefined
      if (manifest === undefined) await rm(path, { recursive: true, force: true })
      else spool.#spooled = spooledAt(path, manifest)
    }
    return spool
  }

  /** The manifest of the export that is spooled, completely or in part. */
  get manifest(): Manifest | undefined {
    return this.#spooled?.manifest
  }

  get receivedBytes(): number {
    const { chunks = [], present = [] } = this.#spooled ?? {}
    return [...present].reduce((sum, number) => sum + (chunks[number]?.sizeBytes ?? 0), 0)
  }

  /**
   * Prepares for the chunks of this export. Keeps those that are already there, and deletes any
   * other export. Throws AppError when the disk is too full.
   */
  async begin(manifest: Manifest): Promise<void> {
    if (this.manifest?.exportId === manifest.exportId) return
    await this.discard()
    await requireDiskSpace(this.#directory, diskSpaceFactor * totalBytes(manifest))
    const directory = join(this.#directory, manifest.exportId)
    await mkdir(directory, { mode: 0o700 })
    await writeFile(manifestPath(directory), encodeManifest(manifest), { mode: 0o600, flush: true })
    this.#spooled = { ...spooledAt(directory, manifest), present: new Set() }
  }

  /** Reads the chunks of an earlier process, once. Damaged chunks count as missing. */
  async verify(signal: AbortSignal): Promise<void> {
    const spooled = this.#spooled
    if (spooled === undefined || spooled.present !== undefined) return
    const present = new Set<number>()
    for (const [number, expected] of spooled.chunks.entries()) {
      signal.throwIfAborted()
      if (await isIntact(spooled.directory, number, expected)) present.add(number)
    }
    spooled.present = present
  }

  /** Numbers of the chunks that are still to be fetched, ascending. */
  missing(): readonly number[] {
    const { chunks, present } = this.#required()
    assert(present !== undefined, 'verify() has run')
    return [...chunks.keys()].filter((number) => !present.has(number))
  }

  isComplete(): boolean {
    return (
      this.#spooled !== undefined && this.#spooled.present?.size === this.#spooled.chunks.length
    )
  }

  /** Throws CorruptChunk, and stores nothing, when the manifest lists another chunk here. */
  async store(number: number, content: Uint8Array): Promise<void> {
    const { chunks, directory, present } = this.#required()
    const expected = chunks[number]
    assert(expected !== undefined && present !== undefined, 'the manifest lists every chunk')
    verifyChunk(number, content, expected)
    await writeChunk(directory, number, content, { flush: true })
    present.add(number)
  }

  /** Makes the names of all stored files durable: after a crash they are found again. */
  async sync(): Promise<void> {
    for (const directory of [this.#required().directory, this.#directory]) {
      const handle = await open(directory, 'r')
      await handle.sync().finally(() => handle.close())
    }
  }

  /** Reads from disk. Throws CorruptChunk when the disk has not kept the chunk. */
  read(number: number): Promise<Buffer> {
    const { directory, chunks } = this.#required()
    const expected = chunks[number]
    assert(expected !== undefined, 'the manifest lists every chunk')
    return readChunk(directory, number, expected)
  }

  /** Deletes an export that is no newer than the database. */
  async discardUpTo(applied: LogIndex): Promise<void> {
    if (this.manifest !== undefined && this.manifest.position.index <= applied) await this.discard()
  }

  async discard(): Promise<void> {
    const spooled = this.#spooled
    this.#spooled = undefined
    if (spooled !== undefined) await rm(spooled.directory, { recursive: true, force: true })
  }

  #required(): SpooledExport {
    assert(this.#spooled !== undefined, 'begin() has run')
    return this.#spooled
  }
}

const manifestPath = (directory: string) => join(directory, 'manifest')

function spooledAt(directory: string, manifest: Manifest): SpooledExport {
  return { manifest, chunks: chunksOf(manifest), directory, present: undefined }
}

/** Undefined when the manifest is missing or damaged. */
async function readManifest(directory: string): Promise<Manifest | undefined> {
  const bytes = await readFileIfPresent(manifestPath(directory))
  try {
    return bytes && decodeManifest(bytes)
  } catch (error) {
    if (!(error instanceof CodecError)) throw error
    return undefined
  }
}

async function isIntact(directory: string, number: number, expected: ChunkChecksum) {
  try {
    await readChunk(directory, number, expected)
    return true
  } catch (error) {
    if (!(error instanceof CorruptChunk)) throw error
    return false
  }
}
