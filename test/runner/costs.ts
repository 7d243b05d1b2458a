/** What the files of a run have cost: processor time, and starts of what is expensive. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'

export const startKinds = ['clusters', 'PostgreSQL servers', 'browsers'] as const
type StartKind = (typeof startKinds)[number]
export type Starts = Readonly<Record<StartKind, number>>

export type Costs = { readonly cpuMs: number; readonly starts: Starts }

/** A line of measure.ts or note-starts.mjs. */
type Note = { readonly file: string; readonly cpuMs?: number; readonly kind?: StartKind }

/** Processes that are started from now on write into this log. */
export class CostLog {
  readonly #path: string

  constructor() {
    const folder = mkdtempSync(join(tmpdir(), 'agora-costs-'))
    process.once('exit', () => rmSync(folder, { recursive: true, force: true }))
    this.#path = join(folder, 'costs.jsonl')
    writeFileSync(this.#path, '')
    process.env.TEST_COSTS = this.#path
  }

  /** Empties the log. The result gives the costs of a file, by its absolute path. */
  take(): (path: string) => Costs {
    const lines = new Set(readFileSync(this.#path, 'utf8').match(/.+/g))
    writeFileSync(this.#path, '')
    const notes = [...lines].map((line): Note => JSON.parse(line))
    return (path) => {
      const own = notes.filter(({ file }) => file === path)
      const counts = startKinds.map((kind) => [kind, own.filter((one) => one.kind === kind).length])
      const cpuMs = own.reduce((sum, one) => sum + (one.cpuMs ?? 0), 0)
      return { cpuMs, starts: Object.fromEntries(counts) }
    }
  }
}
