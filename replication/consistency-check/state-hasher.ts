/**
 * Hashes rows as of one moment, on a connection of its own, while the replica goes on
 * applying. One hash at a time: a replica that catches up passes many checks and needs to take
 * part only in one.
 */
import type { Pool, PoolClient } from 'pg'
import {
  closeSnapshot,
  hashSnapshot,
  type KeyRange,
  openSnapshot,
  type StateReport,
  type StateSnapshot,
} from '../state-machine/state-hash.ts'

/** The replica applies nothing until the snapshot is open. */
const openTimeoutMs = 2_000

export type OpenedState = { hash(): Promise<StateReport> }

type Hashing = { client: PoolClient | undefined; readonly isWhole: boolean }

export class StateHasher {
  readonly #pool: Pool
  #current: Hashing | undefined
  #stopped = false

  constructor(pool: Pool) {
    this.#pool = pool
  }

  get isBusy(): boolean {
    return this.#current !== undefined
  }

  /**
   * Opens a snapshot of the rows as they are now. The caller must then call hash(), which may take
   * minutes without `ranges`. Undefined: another hash is under way. Rejects within 2 s if the
   * database does not answer.
   */
  async open(ranges?: readonly KeyRange[]): Promise<OpenedState | undefined> {
    const isWhole = ranges === undefined
    // All rows include those of a step.
    if (isWhole && this.#current?.isWhole === false) this.#drop(this.#current)
    if (this.#current !== undefined || this.#stopped) return undefined
    const mine: Hashing = { client: undefined, isWhole }
    this.#current = mine
    // A snapshot that opens later may be of a later position.
    const timeout = setTimeout(() => this.#drop(mine), openTimeoutMs)
    try {
      const client = await this.#pool.connect()
      mine.client = client
      if (this.#current !== mine) throw new Error('no connection was free in time')
      const snapshot = await openSnapshot(client, ranges)
      return { hash: () => this.#hash(mine, snapshot) }
    } catch (error) {
      this.#drop(mine)
      throw error
    } finally {
      clearTimeout(timeout)
    }
  }

  /** Interrupts the hash under way. */
  stop(): void {
    this.#stopped = true
    if (this.#current !== undefined) this.#drop(this.#current)
  }

  async #hash(mine: Hashing, snapshot: StateSnapshot) {
    try {
      const report = await hashSnapshot(snapshot)
      await closeSnapshot(snapshot)
      mine.client?.release()
      mine.client = undefined
      if (this.#current === mine) this.#current = undefined
      return report
    } catch (error) {
      this.#drop(mine)
      throw error
    }
  }

  /** Closes its connection, which may be in the middle of a statement. */
  #drop(mine: Hashing): void {
    if (this.#current === mine) this.#current = undefined
    mine.client?.release(true)
    mine.client = undefined
  }
}
