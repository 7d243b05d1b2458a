/**
 * The disk of a till: one file, to which entries are appended. Each is a line with a checksum:
 *
 *     3f2a9c01 {"type":"report","report":{…}}
 *
 * The prompt, the page and single commands may use it at the same time. Each first reads what the
 * others have appended. A line that a power cut has torn is skipped: nobody got a receipt for it.
 *
 * A line `{"type":"version","version":8}` gives the version of all that follow. Without one: 1.
 */
import {
  closeSync,
  existsSync,
  fdatasyncSync,
  fstatSync,
  fsyncSync,
  ftruncateSync,
  openSync,
  renameSync,
  statSync,
  writeFileSync,
} from 'node:fs'
import { dirname, join } from 'node:path'
import { crc32 } from 'node:zlib'
import { AppError } from '../../common/errors.ts'
import { shallowJsonIn } from '../../common/json.ts'
import { refuseNewer } from '../../common/newer-data.ts'
import { writeFileAtomically } from '../../platform/atomic-file.ts'
import { fileLines } from '../../platform/file-lines.ts'
import { RefusedFile } from '../../platform/text-file.ts'
import { Addresses } from './addresses.ts'
import { Books, type Entry } from './books.ts'
import { withLock } from './lock.ts'
import type { Disk } from './till.ts'

/** Of the file and of its entries (books.ts). */
export const journalVersion = 8

type Line = Entry | { readonly type: 'version'; readonly version: number }
const versionLine: Line = { type: 'version', version: journalVersion }

/** When so much was appended, and all is reported, the file is replaced by a single entry. */
const COMPACT_AFTER_BYTES = 1_000_000

/** The longest line is the summary, with all shelves of the store. */
const LINE_MAX_BYTES = 256 * 2 ** 20
/** Of one reading. A failing disk damages some lines; a file with more is something else. */
const NO_ENTRIES_MAX = 10_000

/** Ends a line that was never finished, and so tells it from one that was damaged later. */
const TORN = ' (torn)'

export const hasJournal = (folder: string): boolean => existsSync(join(folder, 'journal'))

/** Reading and writing throw NewerData or RefusedFile. */
export class Journal implements Disk {
  /** Each write drops those that the books no longer need. */
  readonly addresses: Addresses
  readonly #path: string
  #books = new Books()
  /** It stays open, so that no new file can get its inode. */
  #file: number | undefined
  #readBytes = 0
  /** Up to the end of the first entry, which may be a long summary. */
  #startBytes = 0
  #version = 1
  /** What the last line lacks, after a power cut. */
  #ending = ''

  /** The folder must exist. */
  constructor(folder: string) {
    this.addresses = new Addresses(folder)
    this.#path = join(folder, 'journal')
  }

  read(): Books {
    return this.#isCurrent() ? this.#books : this.write(() => [])
  }

  write(decide: (books: Books) => readonly Entry[]): Books {
    const folder = dirname(this.#path)
    if (!existsSync(folder)) {
      throw new AppError('UNAVAILABLE', { message: `The folder of this till is gone: ${folder}` })
    }
    return withLock(`${this.#path}.lock`, () => {
      const file = this.#catchUp()
      const entries = decide(this.#books)
      if (entries.length > 0) this.#append(file, entries)
      this.addresses.dropEnded(this.#books)
      const isLong = this.#readBytes - this.#startBytes > COMPACT_AFTER_BYTES
      if (isLong && this.#books.pending.length === 0) this.#compact()
      return this.#books
    })
  }

  /** Keeps the file under another name, which it returns, and begins a new one. */
  putAside(): string {
    const aside = `${this.#path}.until-${Date.now()}`
    withLock(`${this.#path}.lock`, () => renameSync(this.#path, aside))
    return aside
  }

  close(): void {
    if (this.#file !== undefined) closeSync(this.#file)
    this.#file = undefined
  }

  #isCurrent(): boolean {
    return this.#sizeIfSameFile() === this.#readBytes
  }

  #sizeIfSameFile(): number | undefined {
    const there = statSync(this.#path, { throwIfNoEntry: false })
    return this.#file !== undefined && there?.ino === fstatSync(this.#file).ino
      ? there.size
      : undefined
  }

  /** Reads what is new. Returns the open file. */
  #catchUp(): number {
    const isSame = (this.#sizeIfSameFile() ?? -1) >= this.#readBytes
    const file = isSame && this.#file !== undefined ? this.#file : this.#open()
    const about = fstatSync(file)
    try {
      if (about.size > this.#readBytes || !about.isFile()) this.#readOn(file)
    } catch (error) {
      // The books may have a part of it, so the next reading begins anew.
      this.close()
      throw error
    }
    return file
  }

  #readOn(file: number): void {
    const path = this.#path
    let noEntries = 0
    const reading = { path, lineMaxBytes: LINE_MAX_BYTES, from: this.#readBytes }
    for (const { text, end, isEnded } of fileLines(file, reading)) {
      const line = text.endsWith(TORN) ? undefined : lineIn(text)
      const isDamaged = line === undefined && isEnded && text !== '' && !text.endsWith(TORN)
      noEntries += line === undefined && text !== '' ? 1 : 0
      if (noEntries > NO_ENTRIES_MAX) throw new RefusedFile(`${path} is no journal of a till.`)
      if (line !== undefined || isDamaged) this.#applyRead(line ?? { type: 'damaged' })
      if (this.#startBytes === 0 && line?.type !== 'version') this.#startBytes = end
      this.#ending = isEnded ? '' : `${line === undefined ? TORN : ''}\n`
      this.#readBytes = end
    }
    // Its writer may have died before this was on the disk. What we report must never be forgotten.
    fdatasyncSync(file)
  }

  /** A right checksum says that a line is as it was written, but not that a till wrote it. */
  #applyRead(line: Line): void {
    try {
      this.#apply([line])
    } catch (cause) {
      if (!(cause instanceof TypeError)) throw cause
      throw new RefusedFile(`${this.#path} has an entry that no till writes.`, { cause })
    }
  }

  /** All of them, or none. */
  #apply(lines: readonly Line[]): void {
    for (const line of lines) {
      if (line.type !== 'version') continue
      refuseNewer(this.#path, { found: line.version, known: journalVersion })
      this.#version = line.version
    }
    for (const line of lines) if (line.type !== 'version') this.#books.apply(line)
  }

  #open(): number {
    this.close()
    this.#file = openSync(this.#path, 'a+', 0o600)
    // The name of a new file must outlast a power cut, too.
    for (const folder of [dirname(this.#path), dirname(dirname(this.#path))]) syncFolder(folder)
    this.#books = new Books()
    this.#readBytes = 0
    this.#startBytes = 0
    this.#version = 1
    this.#ending = ''
    return this.#file
  }

  #append(file: number, entries: readonly Entry[]): void {
    const lines = this.#version < journalVersion ? [versionLine, ...entries] : entries
    const text = this.#ending + lines.map(textOf).join('')
    try {
      writeFileSync(file, text)
      fdatasyncSync(file)
    } catch (error) {
      // The cashier is told that it has failed. So it must not count later.
      ftruncateSync(file, this.#readBytes)
      throw error
    }
    this.#apply(lines)
    this.#readBytes += Buffer.byteLength(text)
    this.#ending = ''
  }

  #compact(): void {
    try {
      writeFileAtomically(this.#path, textOf(versionLine) + textOf(this.#books.summary()))
    } catch {
      // The long file is as good, and what was appended to it has succeeded.
      return
    }
    this.#catchUp()
  }
}

const checksumOf = (json: string): string => crc32(json).toString(16).padStart(8, '0')

function textOf(line: Line): string {
  const json = JSON.stringify(line)
  return `${checksumOf(json)} ${json}\n`
}

function lineIn(text: string): Line | undefined {
  const json = text.slice(9)
  if (json === '' || !text.startsWith(checksumOf(json))) return undefined
  const line = shallowJsonIn(json)
  return typeof Object(line).type === 'string' ? (line as Line) : undefined
}

function syncFolder(path: string): void {
  const folder = openSync(path, 'r')
  try {
    fsyncSync(folder)
  } finally {
    closeSync(folder)
  }
}
