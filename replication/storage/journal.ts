/**
 * A small file for the latest appends of a log. It never changes its size, so a durable write is one
 * system call, and the file system has nothing else to write.
 *
 *   record = crc32(mark, page, rest):u32  length:u32  first:f64  last:f64  row (framing.ts)
 *
 * Each record begins at a new page, so that a torn write damages no earlier one. The *mark* names what
 * the records follow on. With a new mark, all records count as gone.
 *
 * A record has the version of its row. Later versions must keep the fields before the row: this one
 * would take any other record for a torn one.
 */
import { constants, write } from 'node:fs'
import { type FileHandle, open, stat } from 'node:fs/promises'
import { dirname } from 'node:path'
import { promisify } from 'node:util'
import { crc32 } from 'node:zlib'
import { assert } from '../../common/assert.ts'
import type { StoredEntry } from '../protocol.ts'
import { decodeEntries, encodeEntries, LogCorruption } from './framing.ts'

const pageBytes = 4_096
const pages = 256
const headerBytes = 24

/** FileHandle.write() allocates two native buffers for each call, which burden the garbage collector. */
const writeAt = promisify(write)

export class Journal {
  readonly #file: FileHandle
  #mark = ''
  #nextPage = 0

  private constructor(file: FileHandle) {
    this.#file = file
  }

  /** `isNew`: nothing has been written to it yet. Otherwise, a missing file is LogCorruption. */
  static async open(path: string, { isNew }: { readonly isNew: boolean }): Promise<Journal> {
    const { O_RDWR, O_CREAT, O_DSYNC, O_NOFOLLOW } = constants
    // The folder may belong to another user, who must not make this process write elsewhere.
    const file = await open(path, O_RDWR | O_CREAT | O_DSYNC | O_NOFOLLOW, 0o600)
    try {
      if (isNew) await initialise(file, dirname(path))
      if ((await file.stat()).size === pages * pageBytes) return new Journal(file)
      throw new LogCorruption(`${path} is missing or cut off`)
    } catch (error) {
      await file.close()
      throw error
    }
  }

  /**
   * The entries that were written under this mark. The last record may be torn: nobody was told that it
   * is durable. Throws LogCorruption if an earlier one is damaged.
   */
  async read(mark: string): Promise<StoredEntry[]> {
    const { buffer } = await this.#file.read(Buffer.alloc(pages * pageBytes), { position: 0 })
    const entries: StoredEntry[] = []
    let expectedPage = 0
    for (let page = 0; page < pages; page = Math.max(page + 1, expectedPage)) {
      const rest = buffer.subarray(page * pageBytes)
      const length = rest.readUInt32BE(4)
      if (length < headerBytes || length > rest.length) continue
      const record = rest.subarray(0, length)
      if (record.readUInt32BE(0) !== checksum(record, mark, page)) continue
      if (page !== expectedPage)
        throw new LogCorruption(`page ${expectedPage} of the journal is damaged`)
      const [first, last] = [record.readDoubleBE(8), record.readDoubleBE(16)]
      for (const entry of decodeEntries(record.subarray(headerBytes), first, last))
        entries.push(entry)
      expectedPage = page + Math.ceil(length / pageBytes)
    }
    return entries
  }

  /** Only when the entries that were written so far are durable elsewhere. */
  restart(mark: string): void {
    this.#mark = mark
    this.#nextPage = 0
  }

  /** Resolves with true when they are durable, and with false if there is no room for them. */
  async append(entries: readonly StoredEntry[]): Promise<boolean> {
    const row = encodeEntries(entries)
    const length = headerBytes + row.length
    const page = this.#nextPage
    if (page * pageBytes + length > pages * pageBytes) return false
    const record = Buffer.allocUnsafe(length)
    record.writeUInt32BE(length, 4)
    record.writeDoubleBE(entries[0]?.index ?? 0, 8)
    record.writeDoubleBE(entries.at(-1)?.index ?? 0, 16)
    record.set(row, headerBytes)
    record.writeUInt32BE(checksum(record, this.#mark, page), 0)
    this.#nextPage += Math.ceil(length / pageBytes)
    const { bytesWritten } = await writeAt(this.#file.fd, record, 0, length, page * pageBytes)
    assert(bytesWritten === length, 'the file has room for the record')
    return true
  }

  close(): Promise<void> {
    return this.#file.close()
  }
}

async function initialise(file: FileHandle, folder: string): Promise<void> {
  const { uid, gid } = await stat(folder)
  if (process.getuid?.() === 0) await file.chown(uid, gid)
  await file.writeFile(Buffer.alloc(pages * pageBytes))
  const directory = await open(folder, 'r')
  await directory.sync().finally(() => directory.close())
}

function checksum(record: Buffer, mark: string, page: number): number {
  return crc32(record.subarray(4), crc32(`${mark} ${page}`))
}
