/**
 * Writes the log, one durable write at a time. The install of a snapshot counts as one of them.
 * Also finds out how much of what has been applied is durable.
 */
import { assert } from '../../common/assert.ts'
import type { Clock, LogStorage } from '../ports.ts'
import type { LogWrite } from '../protocol.ts'
import type { LogIndex } from '../replicated-log.ts'
import type { DriverHooks } from './options.ts'

type LogWriterOptions = {
  readonly storage: LogStorage
  readonly clock: Clock
  readonly hooks: DriverHooks
  readonly appliedIndex: LogIndex
  /** What is applied up to here survives a crash. */
  readonly onAppliedDurable: (index: LogIndex) => void
  readonly onFailed: (error: unknown) => void
}

/** Changes nothing, but makes everything durable that was committed before it. */
export const emptyWrite: LogWrite = { entries: [], truncateFrom: undefined, meta: undefined }

/** Resolves when it is durable and has been reported. */
type DurableWork = () => Promise<void>

export class LogWriter {
  readonly #options: LogWriterOptions
  #isBusy = false
  #writingSinceMs: number | undefined
  /** Resolves when the work that began last has ended. */
  #inFlight: Promise<void> | undefined
  /** The core's write or install, while a flush of our own is under way. */
  #waiting: DurableWork | undefined
  #applied: LogIndex
  #appliedDurably = 0 as LogIndex
  #trimming: Promise<void> | undefined
  #trimTo = 0 as LogIndex
  #isReplacingState = false
  #isStopped = false

  constructor(options: LogWriterOptions) {
    this.#options = options
    this.#applied = options.appliedIndex
  }

  /** When the write in flight was given to the database. */
  get writingSinceMs(): number | undefined {
    return this.#writingSinceMs
  }

  /** Calls `onDurable` when the write is durable. The core never asks for two at a time. */
  write(write: LogWrite, onDurable: () => void): void {
    this.#startOrWait(() => this.#write(write, onDurable))
  }

  /**
   * `replaceState` replaces log and database in one durable write. It resolves to the index that
   * the database has then, or to undefined if it did nothing.
   */
  replaceState(replaceState: () => Promise<LogIndex | undefined>, onDurable: () => void): void {
    this.#startOrWait(() => this.#replaceState(replaceState, onDurable))
  }

  /** The state machine has committed everything up to `index`. */
  noteApplied(index: LogIndex): void {
    this.#applied = index
  }

  /** On an idle replica nothing else would make durable what was applied last. */
  flushApplied(): void {
    if (this.#isBusy || this.#appliedDurably >= this.#applied) return
    this.#start(() => this.#write(emptyWrite, () => undefined))
  }

  /** Several calls during a trim become one. */
  trim(index: LogIndex): void {
    if (index > this.#trimTo) this.#trimTo = index
    if (this.#isReplacingState || this.#trimming !== undefined) return
    this.#trimming = this.#trimLoop().finally(() => {
      this.#trimming = undefined
    })
  }

  /** Resolves when nothing is in flight. After that, only onFailed may still be called. */
  async stop(): Promise<void> {
    this.#isStopped = true
    this.#waiting = undefined
    await this.#inFlight
  }

  #startOrWait(work: DurableWork): void {
    assert(this.#waiting === undefined, 'the core has one persist in flight at most')
    if (this.#isBusy) this.#waiting = work
    else this.#start(work)
  }

  #start(work: DurableWork): void {
    this.#isBusy = true
    this.#inFlight = this.#run(work).catch(this.#options.onFailed)
  }

  async #run(work: DurableWork): Promise<void> {
    await work()
    const next = this.#waiting
    this.#waiting = undefined
    if (next !== undefined && !this.#isStopped) this.#start(next)
  }

  async #write(write: LogWrite, onDurable: () => void): Promise<void> {
    const { storage, clock, hooks } = this.#options
    // The state machine commits asynchronously and the log synchronously, both into the WAL of the
    // same PostgreSQL. A synchronous commit flushes the WAL up to its own record. So whatever the
    // state machine had committed when this write *started* is durable when it returns. Commits
    // that return meanwhile may or may not be.
    const appliedBefore = this.#applied
    const startedAtMs = clock.nowMs()
    this.#writingSinceMs = startedAtMs
    const durable = storage.write(write)
    const written = durable === undefined ? undefined : await durable
    this.#writingSinceMs = undefined
    this.#isBusy = false
    if (this.#isStopped) return
    hooks.logWritten?.({
      entries: write.entries.length,
      sizeBytes: sizeOf(write),
      durationMs: clock.nowMs() - startedAtMs,
    })
    onDurable()
    if (written !== 'journaled' && appliedBefore > this.#appliedDurably) {
      this.#appliedDurably = appliedBefore
      this.#options.onAppliedDurable(appliedBefore)
    }
  }

  async #replaceState(
    replaceState: () => Promise<LogIndex | undefined>,
    onDurable: () => void,
  ): Promise<void> {
    this.#isReplacingState = true
    await this.#trimming
    const applied = this.#isStopped ? undefined : await replaceState()
    this.#isBusy = false
    this.#isReplacingState = false
    if (this.#isStopped || applied === undefined) return
    this.#applied = applied
    this.#appliedDurably = applied
    onDurable()
  }

  async #trimLoop(): Promise<void> {
    try {
      let trimmed = 0
      while (trimmed < this.#trimTo && !this.#isStopped && !this.#isReplacingState) {
        trimmed = this.#trimTo
        await this.#options.storage.trim(this.#trimTo)
      }
    } catch (error) {
      this.#options.onFailed(error)
    }
  }
}

function sizeOf(write: LogWrite): number {
  let sizeBytes = write.meta?.length ?? 0
  for (const entry of write.entries) sizeBytes += entry.bytes.length
  return sizeBytes
}
