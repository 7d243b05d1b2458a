/**
 * The log in memory, and how much of it is on disk.
 *
 *   base <= durable <= written <= last
 *
 *   base      entries up to here are trimmed. The term of the last one is kept, so that baseIndex
 *             can be the prevIndex of an append. 0 at first.
 *   durable   entries up to here, exactly as they are in memory, survive a crash
 *   written   entries up to here are durable or in the write in flight
 */
import { assert } from '../../../common/assert.ts'
import type { LogIndex } from '../../replicated-log.ts'
import { asIndex, type Entry, type Term } from '../types.ts'

export type LogStart = {
  readonly baseIndex: LogIndex
  readonly baseTerm: Term
  /** Contiguous from baseIndex + 1, all durable. */
  readonly entries: readonly Entry[]
}

export class RaftLog {
  #baseIndex: LogIndex
  #baseTerm: Term
  #entries: Entry[]
  #written: LogIndex
  #durable: LogIndex
  #sizeBytes = 0
  /**
   * The last entry of the write in flight that is still in the log. A truncation lowers it, because
   * the finished write does not make the entries durable that have replaced the written ones.
   */
  #inFlight: LogIndex | undefined

  constructor(start: LogStart) {
    this.#baseIndex = start.baseIndex
    this.#baseTerm = start.baseTerm
    this.#entries = [...start.entries]
    this.#sizeBytes = sizeOf(start.entries)
    this.#written = this.lastIndex
    this.#durable = this.lastIndex
  }

  get baseIndex(): LogIndex {
    return this.#baseIndex
  }

  get lastIndex(): LogIndex {
    return asIndex(this.#baseIndex + this.#entries.length)
  }

  get lastTerm(): Term {
    return this.#entries.at(-1)?.term ?? this.#baseTerm
  }

  get durableIndex(): LogIndex {
    return this.#durable
  }

  get meanEntryBytes(): number {
    return this.#sizeBytes / Math.max(1, this.#entries.length)
  }

  /** Whether there are entries that no write has covered yet. */
  get hasUnwritten(): boolean {
    return this.#written < this.lastIndex
  }

  /** Undefined outside [baseIndex, lastIndex]. */
  termAt(index: LogIndex): Term | undefined {
    if (index === this.#baseIndex) return this.#baseTerm
    return this.#entries[index - this.#baseIndex - 1]?.term
  }

  /** If true, this log is equal up to `index` to any log with `term` there (Log Matching). */
  matches(index: LogIndex, term: Term): boolean {
    return this.termAt(index) === term
  }

  /** The entry must exist. */
  entryAt(index: LogIndex): Entry {
    const entry = this.#entries[index - this.#baseIndex - 1]
    assert(entry !== undefined, 'the log holds every entry between its base and its end')
    return entry
  }

  /**
   * Whether a log that ends like `other` is at least as up-to-date as this one (paper, section
   * 5.4.1).
   */
  isUpToDate(other: { readonly lastIndex: LogIndex; readonly lastTerm: Term }): boolean {
    if (other.lastTerm !== this.lastTerm) return other.lastTerm > this.lastTerm
    return other.lastIndex >= this.lastIndex
  }

  /** The highest index in [baseIndex, from] whose term is at most `term`; else baseIndex. */
  lastIndexOfTermAtMost(from: LogIndex, term: Term): LogIndex {
    // Terms never fall along a log, so a binary search works.
    let low: number = this.#baseIndex
    let high: number = Math.min(from, this.lastIndex)
    while (low < high) {
      const middle = Math.ceil((low + high) / 2)
      if ((this.termAt(asIndex(middle)) ?? 0) <= term) low = middle
      else high = middle - 1
    }
    return asIndex(low)
  }

  append(entry: Entry): void {
    assert(entry.index === this.lastIndex + 1, 'entries are appended without a gap')
    assert(entry.term >= this.lastTerm, 'terms never fall along a log')
    this.#entries.push(entry)
    this.#sizeBytes += entry.bytes.length
  }

  /** Removes all entries from `index` on and returns them. */
  truncateFrom(index: LogIndex): readonly Entry[] {
    assert(index > this.#baseIndex, 'what is trimmed is never replaced')
    const removed = this.#entries.splice(index - this.#baseIndex - 1)
    this.#sizeBytes -= sizeOf(removed)
    const kept = asIndex(index - 1)
    this.#written = lower(this.#written, kept)
    this.#durable = lower(this.#durable, kept)
    if (this.#inFlight !== undefined) this.#inFlight = lower(this.#inFlight, kept)
    return removed
  }

  /** Returns the entries for the next write, which is in flight from now on. */
  takeUnwritten(): readonly Entry[] {
    assert(this.#inFlight === undefined, 'one log write is in flight at a time')
    const entries = this.#entries.slice(this.#written - this.#baseIndex)
    this.#written = this.lastIndex
    this.#inFlight = this.#written
    return entries
  }

  /** The write in flight has become durable. */
  confirmWritten(): void {
    assert(this.#inFlight !== undefined, 'a log write was in flight')
    if (this.#inFlight > this.#durable) this.#durable = this.#inFlight
    this.#inFlight = undefined
  }

  /**
   * Entries from `from` on: at most `countMax`, and at most `sizeMaxBytes` unless the first is
   * larger.
   */
  batchFrom(from: LogIndex, countMax: number, sizeMaxBytes: number): readonly Entry[] {
    const start = from - this.#baseIndex - 1
    assert(start >= 0, 'what is trimmed is never sent')
    let end = start
    let sizeBytes = 0
    while (end < this.#entries.length && end - start < countMax) {
      sizeBytes += this.#entries[end]?.bytes.length ?? 0
      if (sizeBytes > sizeMaxBytes && end > start) break
      end += 1
    }
    return this.#entries.slice(start, end)
  }

  /**
   * The lowest index after which there are at most `entriesMax` entries with `sizeMaxBytes` in
   * total.
   */
  startOfLast(entriesMax: number, sizeMaxBytes: number): LogIndex {
    let removed = Math.max(0, this.#entries.length - entriesMax)
    if (this.#sizeBytes > sizeMaxBytes) {
      let sizeBytes = this.#sizeBytes - sizeOf(this.#entries.slice(0, removed))
      while (sizeBytes > sizeMaxBytes) {
        sizeBytes -= this.#entries[removed]?.bytes.length ?? 0
        removed += 1
      }
    }
    return asIndex(this.#baseIndex + removed)
  }

  /** A snapshot that ends at `index` has replaced the log. Returns the entries that were in it. */
  reset(index: LogIndex, term: Term): readonly Entry[] {
    const removed = this.#entries
    this.#entries = []
    this.#sizeBytes = 0
    this.#baseIndex = index
    this.#baseTerm = term
    this.#written = index
    this.#durable = index
    this.#inFlight = undefined
    return removed
  }

  /** Removes the entries up to `index`, and keeps the term of the last one. */
  trimTo(index: LogIndex): void {
    if (index <= this.#baseIndex) return
    assert(index <= this.#durable, 'only what is durable is trimmed')
    const term = this.termAt(index)
    assert(term !== undefined, 'what is trimmed was there')
    this.#sizeBytes -= sizeOf(this.#entries.splice(0, index - this.#baseIndex))
    this.#baseIndex = index
    this.#baseTerm = term
  }
}

export function sizeOf(entries: readonly Entry[]): number {
  let sizeBytes = 0
  for (const { bytes } of entries) sizeBytes += bytes.length
  return sizeBytes
}

const lower = (a: LogIndex, b: LogIndex): LogIndex => (a < b ? a : b)
