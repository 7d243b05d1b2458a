/**
 * The tail of a replica's log in files, with one line for each index: `[index,[command,…]]`. A file
 * is named after its first index. Nobody waits for the disk, because a new backup replaces a lost tail.
 */
import { appendFile, mkdir, readdir, readFile, rm, stat, truncate } from 'node:fs/promises'
import { join } from 'node:path'
import { jsonIn } from '../../common/json.ts'

/** Once a file has this size, the next begins. */
const fileBytes = 256 * 1024
/** Up to this number, a file also begins at each cut. */
const FEW_FILES = 64
const answerMaxBytes = 2 ** 20
/** After a write, further entries wait this long. A write for each batch would cost 3 % of a checkout. */
const GATHER_MS = 1_000

export type TailEntry<C> = readonly [index: number, commands: readonly C[]]

/** A place in the lines. Only a line that is too long for one answer has bytes to skip. */
export type TailPlace = { readonly after: number; readonly skipBytes: number }

type File = { readonly first: number; last: number; sizeBytes: number; unwritten: Buffer[] }

export class TailFiles<C> {
  readonly #folder: string
  readonly #onFailure: (error: unknown) => void
  /** Without gaps. */
  #files: File[] = []
  /** The end of all work on the disk, which is done in order. */
  #working: Promise<void> = Promise.resolve()
  #gathering: NodeJS.Timeout | undefined

  /** `onFailure` must call clear(). */
  constructor(folder: string, onFailure: (error: unknown) => void) {
    this.#folder = folder
    this.#onFailure = onFailure
  }

  /** The indexes that it has. Undefined: none. */
  get range(): { readonly first: number; readonly last: number } | undefined {
    const [oldest, newest] = [this.#files[0], this.#files.at(-1)]
    return oldest && newest && { first: oldest.first, last: newest.last }
  }

  get sizeBytes(): number {
    return this.#files.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0)
  }

  /**
   * Takes up the files of an earlier run, and shows each entry with the time of its file. It cuts
   * off what follows `applied`, and keeps nothing unless it reaches that index.
   */
  async load(applied: number, show: (entry: TailEntry<C>, atMs: number) => void): Promise<void> {
    await this.#makeFolder()
    const firsts = (await readdir(this.#folder)).map(Number).sort((a, b) => a - b)
    for (const first of firsts) {
      const path = this.#pathOf(first)
      const file = emptyFile(first)
      const follows = file.last === (this.range?.last ?? file.last)
      const { mtimeMs } = await stat(path)
      for (const line of follows ? linesIn(await readFile(path)) : []) {
        const entry = jsonIn(line.toString()) as TailEntry<C> | undefined
        if (entry?.[0] !== file.last + 1 || file.last >= applied) break
        show(entry, mtimeMs)
        file.last += 1
        file.sizeBytes += line.length
      }
      if (file.sizeBytes > 0) this.#files.push(file)
      await (file.sizeBytes > 0 ? truncate(path, file.sizeBytes) : rm(path))
    }
    if (this.range?.last !== applied) this.clear()
  }

  /**
   * The entries must follow the last one. `isAfterCut`: the store may get all earlier ones without
   * these, and personal data should then not stay here.
   */
  append(entries: readonly TailEntry<C>[], { isAfterCut }: { readonly isAfterCut: boolean }): void {
    const [first] = entries[0] ?? []
    if (first === undefined) return
    const isFull = (this.#files.at(-1)?.sizeBytes ?? Infinity) >= fileBytes
    if (isFull || (isAfterCut && this.#files.length < FEW_FILES)) this.#files.push(emptyFile(first))
    const file = this.#files.at(-1) as File
    const bytes = Buffer.from(entries.map((entry) => `${JSON.stringify(entry)}\n`).join(''))
    file.unwritten.push(bytes)
    file.last += entries.length
    file.sizeBytes += bytes.length
    if (this.#gathering === undefined) this.#writeAndGather()
  }

  /** Resolves when the files have all entries. Never rejects. */
  flush(): Promise<void> {
    for (const file of this.#files.filter(({ unwritten }) => unwritten.length > 0)) {
      const bytes = Buffer.concat(file.unwritten.splice(0))
      const isNew = bytes.length === file.sizeBytes
      this.#onDisk(async () => {
        if (isNew) await this.#makeFolder()
        await appendFile(this.#pathOf(file.first), bytes, { mode: 0o600 })
      })
    }
    return this.#working
  }

  /** Some of the lines from this place on, up to the index `upTo`. Undefined: it lacks the first. */
  async read(
    { after, skipBytes }: TailPlace,
    upTo: number,
  ): Promise<{ readonly lines: Buffer; readonly next: TailPlace } | undefined> {
    const file = this.#files.find(({ first, last }) => first <= after + 1 && after < last)
    if (file === undefined) return undefined
    const wanted = (await this.#linesOf(file)).slice(after + 1 - file.first, upTo + 1 - file.first)
    if (wanted.length === 0) return undefined
    const lines = Buffer.concat(wanted).subarray(skipBytes, skipBytes + answerMaxBytes)
    const next = { after, skipBytes: skipBytes + lines.length }
    for (const { length } of wanted) {
      if (next.skipBytes < length) break
      next.after += 1
      next.skipBytes -= length
    }
    return { lines, next }
  }

  /** Deletes the files that end by this index, except the newest. */
  release(index: number): void {
    while (this.#files.length > 1 && (this.#files[0] as File).last <= index) {
      const { first } = this.#files.shift() as File
      this.#onDisk(() => rm(this.#pathOf(first), { force: true }))
    }
  }

  clear(): void {
    this.#files = []
    // If that fails, load() finds the gap.
    this.#onDisk(() => rm(this.#folder, { recursive: true, force: true }).catch(() => {}))
  }

  /** None if the file is gone or damaged. */
  async #linesOf(file: File): Promise<Buffer[]> {
    const { first, sizeBytes } = file
    await this.flush()
    const bytes = await readFile(this.#pathOf(first)).catch(() => Buffer.alloc(0))
    if (bytes.length >= sizeBytes && bytes.indexOf(`[${first},`) === 0) return [...linesIn(bytes)]
    if (this.#files.includes(file)) this.#onFailure(new Error(`${this.#pathOf(first)} is damaged`))
    return []
  }

  #writeAndGather(): void {
    this.#gathering = undefined
    if (!this.#files.at(-1)?.unwritten.length) return
    void this.flush()
    this.#gathering = setTimeout(() => this.#writeAndGather(), GATHER_MS).unref()
  }

  #onDisk(work: () => Promise<void>): void {
    this.#working = this.#working.then(work).catch(this.#onFailure)
  }

  async #makeFolder(): Promise<void> {
    await mkdir(this.#folder, { recursive: true, mode: 0o700 })
  }

  #pathOf(first: number): string {
    return join(this.#folder, String(first))
  }
}

const emptyFile = (first: number): File => ({ first, last: first - 1, sizeBytes: 0, unwritten: [] })

/** The whole ones, each with its line feed. */
function* linesIn(bytes: Buffer): Generator<Buffer> {
  for (let from = 0, end = bytes.indexOf(0x0a); end >= 0; end = bytes.indexOf(0x0a, from)) {
    yield bytes.subarray(from, end + 1)
    from = end + 1
  }
}
