/** Applies delivered entries to a member's database, one batch at a time. */
import type { Delivered } from '../../../replication/protocol.ts'
import type { SimulatedDisk } from './disk.ts'
import { require } from '../failure.ts'
import type { Life } from './life.ts'
import type { AppliedEntry } from '../types.ts'

type ApplyingParts = {
  readonly life: Life
  readonly disk: SimulatedDisk
  readonly applyMs: () => number
  readonly onApplied: (batch: readonly Delivered[]) => void
  /** The entries up to `index` wait behind a halt. */
  readonly onWaiting: (index: number) => void
}

export class Applying {
  readonly #parts: ApplyingParts
  #queue: { readonly delivered: Delivered; readonly entry: AppliedEntry }[] = []
  #inFlight = 0
  #deliveredIndex = 0
  /** A snapshot is about to be installed, so nothing may be delivered. */
  #isDraining = false
  #whenIdle: (() => void) | undefined
  #isBroken = false
  /** The last entry that was reported to wait behind a halt. 0: there is no halt. */
  #waitingIndex = 0

  constructor(parts: ApplyingParts) {
    this.#parts = parts
  }

  /** Continues after the last entry that the database holds. */
  begin(): void {
    this.#queue = []
    this.#inFlight = 0
    this.#deliveredIndex = this.#parts.disk.appliedIndex
    this.#isDraining = false
    this.#whenIdle = undefined
    this.#waitingIndex = 0
  }

  get hasHalted(): boolean {
    return this.#waitingIndex > 0
  }

  /** A broken member halts at its next entry, also after a restart. */
  setBroken(isBroken: boolean): void {
    this.#isBroken = isBroken
    this.#waitingIndex = 0
    if (this.#parts.life.state !== 'crashed') this.#parts.life.whenRunning(() => this.applyQueued())
  }

  requireNext({ index }: Delivered): void {
    const expected = this.#deliveredIndex + 1
    require(index === expected, 'contract', () => `${index} is delivered where ${expected} belongs`)
    require(!this.#isDraining, 'contract', () => `${index} is delivered during an install`)
  }

  push(delivered: Delivered, entry: AppliedEntry): void {
    this.#deliveredIndex = delivered.index
    this.#queue.push({ delivered, entry })
  }

  applyQueued(): void {
    if (this.#inFlight > 0) return
    if (this.#isBroken && this.#queue.length > 0 && this.#waitingIndex < this.#deliveredIndex) {
      this.#waitingIndex = this.#deliveredIndex
      this.#parts.onWaiting(this.#deliveredIndex)
    }
    // An install does not wait for entries behind a halt. It replaces them.
    if (this.#isBroken && this.#isDraining) this.#queue = []
    if (this.#queue.length === 0 || this.#isBroken) {
      const idle = this.#whenIdle
      this.#whenIdle = undefined
      idle?.()
      return
    }
    this.#inFlight = this.#queue.length
    this.#parts.life.later(this.#parts.applyMs(), () => {
      const batch = this.#queue.slice(0, this.#inFlight).map(({ delivered }) => delivered)
      this.finishBatch()
      this.#parts.onApplied(batch)
      this.applyQueued()
    })
  }

  /** Allows no more deliveries. Calls `applied` when all entries are applied. */
  drain(applied: () => void): void {
    this.#isDraining = true
    this.#whenIdle = applied
    this.applyQueued()
  }

  /** Puts the batch in flight into the database. */
  finishBatch(): void {
    const batch = this.#queue.splice(0, this.#inFlight)
    this.#inFlight = 0
    for (const { entry } of batch) this.#parts.disk.applied.push(entry)
  }
}
