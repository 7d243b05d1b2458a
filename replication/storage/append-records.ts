/**
 * The log as a sequence of append records, one for each write. Read in the order of the writes, a
 * record replaces everything from its first index on, and a record without entries is a
 * truncation. So a write is one new row and never changes an older one. docs/internals/decisions/0001 says
 * why.
 */
import { assert } from '../../common/assert.ts'
import type { StoredEntry } from '../protocol.ts'
import { LogCorruption } from './framing.ts'

/** `lastIndex` is `firstIndex - 1` for a truncation. */
export type AppendRecord = {
  readonly appendId: number
  readonly firstIndex: number
  readonly lastIndex: number
}

/** Rebuilds the log from its records, which must be added in the order of their append ids. */
export class Replay {
  readonly entries: StoredEntry[] = []
  #previousId: number | undefined

  /** Throws LogCorruption if a record before this one is missing. */
  add(record: AppendRecord, entries: readonly StoredEntry[]): void {
    const { appendId, firstIndex } = record
    if (this.#previousId !== undefined && appendId !== this.#previousId + 1) {
      throw new LogCorruption(`append ${this.#previousId} is followed by append ${appendId}`)
    }
    this.#previousId = appendId
    const start = this.entries[0]?.index
    if (start !== undefined) {
      const kept = Math.max(0, firstIndex - start)
      if (kept > this.entries.length) {
        throw new LogCorruption(
          `entry ${start + this.entries.length - 1} is followed by entry ${firstIndex}`,
        )
      }
      this.entries.length = kept
    }
    for (const entry of entries) this.entries.push(entry)
  }
}

/** The records that are stored, without their entries. Knows which of them may be deleted. */
export class RetainedRecords {
  #records: AppendRecord[] = []
  #nextId = 1
  /** The indexes of the log that the records make up. Undefined if it is empty. */
  #range: { first: number; last: number } | undefined

  get nextAppendId(): number {
    return this.#nextId
  }

  add(record: AppendRecord): void {
    const { appendId, firstIndex, lastIndex } = record
    assert(this.#records.length === 0 || appendId === this.#nextId, 'append ids have no gap')
    assert(lastIndex >= firstIndex - 1, 'a record ends where it begins or later')
    const log = this.#range
    const joins = log === undefined || firstIndex <= log.last + 1
    assert(joins, `entry ${firstIndex} follows entry ${log?.last}`)
    const first = log === undefined ? firstIndex : Math.min(log.first, firstIndex)
    this.#range = lastIndex >= first ? { first, last: lastIndex } : undefined
    this.#records.push(record)
    this.#nextId = appendId + 1
  }

  /**
   * If entries up to `index` are not needed any more, all records before the returned append id
   * may be deleted. Undefined: none may. Only a prefix is ever deleted: a later record may replace
   * entries of an earlier one, which would come back without it. The last record stays, so that
   * append ids go on.
   */
  removableBefore(index: number): number | undefined {
    const first = this.#records[0]?.appendId
    const last = this.#records.at(-1)?.appendId
    if (first === undefined || last === undefined) return undefined
    const kept = this.#records.find((record) => record.lastIndex > index)?.appendId ?? last
    return kept > first ? kept : undefined
  }

  remove(beforeAppendId: number): void {
    const kept = this.#records.findIndex((record) => record.appendId >= beforeAppendId)
    this.#records = kept < 0 ? [] : this.#records.slice(kept)
  }
}
