/**
 * The log in PostgreSQL, with a journal in front of it (docs/internals/decisions/0028). Appends go to the journal
 * and wake no other process. When it is full, and before any other change of the log, its entries move
 * to PostgreSQL as one row. That changes the mark of the log, which empties the journal at the same moment.
 */
import { AppError } from '../../common/errors.ts'
import type { LogStorage, Written } from '../ports.ts'
import type { DurableState, LogWrite, StoredEntry } from '../protocol.ts'
import type { LogIndex } from '../replicated-log.ts'
import { Journal } from './journal.ts'
import type { PostgresLogStorage } from './postgres-log.ts'

export class JournaledLog implements LogStorage {
  readonly #log: PostgresLogStorage
  readonly #path: string
  #journal: Journal | undefined
  /** What only the journal has. */
  #entries: StoredEntry[] = []

  /** The file at `path` must be kept and deleted together with the database. */
  constructor(log: PostgresLogStorage, path: string) {
    this.#log = log
    this.#path = path
  }

  async load(): Promise<Omit<DurableState, 'applied'>> {
    const { meta, entries } = await this.#log.load()
    const isNew = this.#log.generation === 0
    this.#journal ??= await Journal.open(this.#path, { isNew })
    if (isNew) await this.#log.nextGeneration()
    const latest = await this.#journal.read(this.#log.mark)
    this.#entries = latest
    await this.#move()
    const replacedFrom = latest[0]?.index ?? Infinity
    return { meta, entries: [...entries.filter(({ index }) => index < replacedFrom), ...latest] }
  }

  async write(write: LogWrite): Promise<Written> {
    const { entries, truncateFrom, meta } = write
    const [last, first] = [this.#entries.at(-1), entries[0]]
    const isAppend = first !== undefined && (last === undefined || first.index === last.index + 1)
    if (isAppend && meta === undefined && (await this.#journal?.append(entries).catch(fail))) {
      for (const entry of entries) this.#entries.push(entry)
      return 'journaled'
    }
    const changesLog = first !== undefined || truncateFrom !== undefined
    // A vote or a promise leaves the mark as it is, so an election need not wait for a move.
    if (!changesLog && meta !== undefined) return await this.#log.write(write)
    await this.#move()
    // The move is a commit, and an empty write asks for no more.
    if (last === undefined || changesLog) await this.#log.write(write)
    this.#journal?.restart(this.#log.mark)
    return undefined
  }

  trim(index: LogIndex): Promise<void> {
    return this.#log.trim(index)
  }

  /** What is in the journal stays there until the next start. */
  async close(): Promise<void> {
    await this.#journal?.close()
    await this.#log.close()
  }

  async #move(): Promise<void> {
    const entries = this.#entries
    if (entries.length > 0)
      await this.#log.write({ entries, truncateFrom: undefined, meta: undefined })
    this.#entries = []
    this.#journal?.restart(this.#log.mark)
  }
}

function fail(cause: Error): never {
  const message = `The log of this replica can no longer be written: ${cause.message}`
  throw new AppError('INTERNAL', { message, definite: false, cause })
}
