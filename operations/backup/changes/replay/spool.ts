/**
 * Keeps the verified changes on the disk, in one file for each part. So memory does not grow with
 * them, and each part can apply its own in large batches, however small the pieces were.
 */
import { createReadStream, existsSync } from 'node:fs'
import { appendFile } from 'node:fs/promises'
import { join } from 'node:path'
import { pipeline } from 'node:stream'
import { createGunzip, gzipSync } from 'node:zlib'
import { linesOf } from '../../lines.ts'
import type { Change, ChangeLine } from '../piece.ts'

const BUFFER_CHARACTERS = 2 ** 18
/** A batch ends at either limit. Larger ones are hardly faster. */
const BATCH_LINES = 2_000
const BATCH_CHARACTERS = 2 ** 20

export class Spool {
  readonly #folder: string
  readonly #buffered = new Map<string, string>()

  constructor(folder: string) {
    this.#folder = folder
  }

  async add({ part, text }: Change): Promise<void> {
    const buffered = `${this.#buffered.get(part) ?? ''}${text}\n`
    this.#buffered.set(part, buffered)
    if (buffered.length >= BUFFER_CHARACTERS) await this.#flush(part)
  }

  /** All changes of this part, in their order. No batch is empty. */
  async *batchesOf<Value>(part: string): AsyncGenerator<ChangeLine<Value>[]> {
    await this.#flush(part)
    const path = this.#pathOf(part)
    if (!existsSync(path)) return
    const batch: ChangeLine<Value>[] = []
    let characters = 0
    const unpacked = pipeline(createReadStream(path), createGunzip(), () => undefined)
    for await (const text of linesOf(unpacked)) {
      batch.push(JSON.parse(text))
      characters += text.length
      if (batch.length < BATCH_LINES && characters < BATCH_CHARACTERS) continue
      characters = 0
      yield batch.splice(0)
    }
    if (batch.length > 0) yield batch
  }

  /** Several gzip streams, one after the other, read as one. */
  async #flush(part: string): Promise<void> {
    const buffered = this.#buffered.get(part)
    if (buffered === undefined) return
    this.#buffered.delete(part)
    await appendFile(this.#pathOf(part), gzipSync(buffered, { level: 1 }), { mode: 0o600 })
  }

  #pathOf(part: string): string {
    return join(this.#folder, `${part}.gz`)
  }
}
