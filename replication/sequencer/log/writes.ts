/** Keeps track of the disk writes of this member, one at a time. */
import { assert } from '../../../common/assert.ts'
import type { GlobalSequence } from '../view.ts'

/** What must become durable besides new entries, and who waits for it. */
export class Writes {
  #isHardStateDue = false
  #isHardStateInProgress = false
  #truncateFrom: GlobalSequence | undefined
  /** Called when the next write is durable. */
  #waiting: (() => void)[] = []
  /** Called when the write in progress is durable. Undefined: there is none. */
  #inProgress: (() => void)[] | undefined

  get isBusy(): boolean {
    return this.#inProgress !== undefined
  }

  /** No write is in progress, and none is due except for entries. */
  get isIdle(): boolean {
    return !this.isBusy && !this.#isHardStateDue && this.#truncateFrom === undefined
  }

  get isHardStateDue(): boolean {
    return this.#isHardStateDue
  }

  get isHardStateDurable(): boolean {
    return !this.#isHardStateDue && !this.#isHardStateInProgress
  }

  /** The hard state goes into the next write. */
  hardStateChanged(): void {
    this.#isHardStateDue = true
  }

  truncateFrom(k: GlobalSequence): void {
    assert(!this.isBusy, 'nothing is written while a log is truncated')
    this.#truncateFrom = k
  }

  /** Calls back when everything that is in memory now is durable. At once if it is. */
  whenDurable(then: () => void): void {
    if (this.isIdle) then()
    else if (this.#isHardStateDue || this.#truncateFrom !== undefined) this.#waiting.push(then)
    else this.#inProgress?.push(then)
  }

  /** A truncation is a write of its own, before any entry. */
  takeTruncation(): GlobalSequence | undefined {
    const from = this.#truncateFrom
    this.#truncateFrom = undefined
    return from
  }

  /** A write is handed out, with the hard state if that is due. */
  begin(): void {
    assert(!this.isBusy, 'at most one write is in progress')
    this.#isHardStateInProgress = this.#isHardStateDue
    this.#isHardStateDue = false
    this.#inProgress = this.#waiting
    this.#waiting = []
  }

  /** The write is durable. The caller calls back those who waited for it. */
  end(): readonly (() => void)[] {
    const callbacks = this.#inProgress
    assert(callbacks !== undefined, 'a write was in progress')
    this.#inProgress = undefined
    this.#isHardStateInProgress = false
    return callbacks
  }
}
