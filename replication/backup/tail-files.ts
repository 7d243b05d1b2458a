/**
 * The tail of a replica's log in files, with one line for each index: `[index,[command,…]]`. A file
 * is named after its first index. Nothing is flushed, because a new backup replaces a lost tail.
 */
import { type FileHandle, open, readdir, readFile, rm, stat, truncate } from 'node:fs/promises'
import { join } from 'node:path'
import { jsonIn } from '../../common/json.ts'
import { makePrivateFolder } from '../../platform/private-folder.ts'

/** Once a file has this size, the next begins. */
const fileBytes = 256 * 1024
const answerMaxBytes = 2 ** 20

export type TailEntry<C> = readonly [index: number, commands: readonly C[]]

/** A place in the lines. Only a line that is too long for one answer has bytes to skip. */
export type TailPlace = { readonly after: number; readonly skipBytes: number }

type File = { readonly first: number; last: number; sizeBytes: number }

export class TailFiles<C> {
  readonly #folder: string
  /** Without gaps. */
  #files: File[] = []
  #appending: FileHandle | undefined

  constructor(folder: string) {
    this.#folder = folder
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
    makePrivateFolder(this.#folder)
    const firsts = (await readdir(this.#folder)).map(Number).sort((a, b) => a - b)
    for (const first of firsts) {
      const path = this.#pathOf(first)
      const file = { first, last: first - 1, sizeBytes: 0 }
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
    if (this.range?.last !== applied) await this.clear()
  }

  /** The entries must follow the last one. After a rejection, call clear(). */
  async append(entries: readonly TailEntry<C>[]): Promise<void> {
    const [first] = entries[0] ?? []
    if (first === undefined) return
    let file = this.#files.at(-1)
    if (file === undefined || file.sizeBytes >= fileBytes) {
      await this.close()
      makePrivateFolder(this.#folder)
      file = { first, last: first - 1, sizeBytes: 0 }
      this.#files.push(file)
    }
    const bytes = Buffer.from(entries.map((entry) => `${JSON.stringify(entry)}\n`).join(''))
    this.#appending ??= await open(this.#pathOf(file.first), 'a', 0o600)
    await this.#appending.appendFile(bytes)
    file.last += entries.length
    file.sizeBytes += bytes.length
  }

  /** Some of the lines from this place on, up to the index `upTo`. Undefined: it lacks the first. */
  async read(
    { after, skipBytes }: TailPlace,
    upTo: number,
  ): Promise<{ readonly lines: Buffer; readonly next: TailPlace } | undefined> {
    const file = this.#files.find(({ first, last }) => first <= after + 1 && after < last)
    if (file === undefined) return undefined
    const wanted = [...linesIn(await readFile(this.#pathOf(file.first)))].slice(
      after + 1 - file.first,
      upTo + 1 - file.first,
    )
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
  async release(index: number): Promise<void> {
    while (this.#files.length > 1 && (this.#files[0] as File).last <= index) {
      await rm(this.#pathOf((this.#files.shift() as File).first), { force: true })
    }
  }

  async clear(): Promise<void> {
    this.#files = []
    await this.close()
    await rm(this.#folder, { recursive: true, force: true })
  }

  async close(): Promise<void> {
    const handle = this.#appending
    this.#appending = undefined
    await handle?.close()
  }

  #pathOf(first: number): string {
    return join(this.#folder, String(first))
  }
}

/** The whole ones, each with its line feed. */
function* linesIn(bytes: Buffer): Generator<Buffer> {
  for (let from = 0, end = bytes.indexOf(0x0a); end >= 0; end = bytes.indexOf(0x0a, from)) {
    yield bytes.subarray(from, end + 1)
    from = end + 1
  }
}
