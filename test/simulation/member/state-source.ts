/**
 * Fetches the state of another member, as replication/driver/snapshot-installer.ts does. Repeats
 * failed attempts, and keeps the fetched state until it is installed or dropped.
 */
import type { MemberId } from '../../../common/member.ts'
import type { Random } from '../../../common/random.ts'
import type { FetchSnapshot } from '../../../replication/protocol.ts'
import type { LogIndex, Position } from '../../../replication/replicated-log.ts'
import { identityOn } from '../identity/identified.ts'
import type { Life } from './life.ts'
import type { AppliedEntry } from '../types.ts'

/** What `source` has applied now. Undefined if it cannot be reached. */
export type ReadState = (source: MemberId) => readonly AppliedEntry[] | undefined

type StateSourceParts = {
  readonly life: Life
  readonly random: Random
  readonly read: ReadState
  readonly fetchMs: () => number
  readonly fails: () => boolean
  readonly onFetched: (position: Position) => void
}

const retryMaxMs = 500

export class StateSource {
  readonly #parts: StateSourceParts
  #wanted: FetchSnapshot | undefined
  #fetched: readonly AppliedEntry[] | undefined
  #installing = false
  /**
   * Requested during an install. It must wait, because there is room for only one fetched state.
   */
  #next: FetchSnapshot | undefined

  constructor(parts: StateSourceParts) {
    this.#parts = parts
  }

  /** The fetched state. Its index is its length. */
  get fetched(): readonly AppliedEntry[] | undefined {
    return this.#fetched
  }

  /** Replaces an earlier request. */
  fetch(wanted: FetchSnapshot): void {
    if (this.#installing) {
      this.#next = wanted
      return
    }
    this.#fetched = undefined
    this.#wanted = wanted
    this.#try(wanted)
  }

  install(): void {
    this.#installing = true
  }

  installed(): void {
    this.#installing = false
    this.#fetched = undefined
    const next = this.#next
    this.#next = undefined
    if (next !== undefined) this.fetch(next)
  }

  forget(): void {
    this.#wanted = undefined
    this.#fetched = undefined
    this.#installing = false
    this.#next = undefined
  }

  #try(wanted: FetchSnapshot): void {
    if (this.#wanted !== wanted) return
    const { life, fetchMs, fails, onFetched } = this.#parts
    const state = this.#firstThatHasIt(wanted)
    life.later(fetchMs(), () => {
      if (this.#wanted !== wanted) return
      if (state === undefined || fails()) {
        this.#tryAgain(wanted)
        return
      }
      this.#wanted = undefined
      this.#fetched = state
      const index = state.length as LogIndex
      onFetched({ index, context: state.at(-1)?.context })
    })
  }

  #tryAgain(wanted: FetchSnapshot): void {
    const { life, random } = this.#parts
    life.later(random.next() * retryMaxMs, () => this.#try(wanted))
  }

  #firstThatHasIt({ from, atLeast, identity }: FetchSnapshot): readonly AppliedEntry[] | undefined {
    for (const source of from) {
      const applied = this.#parts.read(source)
      if (applied === undefined || applied.length < atLeast) continue
      if (identityOn(applied.at(-1)?.context)?.identity === identity) return applied.slice()
    }
    return undefined
  }
}
