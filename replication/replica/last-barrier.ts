/** Knows how old the rows of this replica are at most, for reads that accept older data. */
import { type Clocks, elapsedMs, type Moment, momentOf } from '../../platform/moment.ts'
import type { ReplicatedLog } from '../replicated-log.ts'

/**
 * After a barrier, the rows have every write that was acknowledged before it began. A command of
 * this replica is a barrier, too: it is ordered behind those writes, and applied here before its
 * result comes. Every replica submits its clock every few seconds, so this needs no messages.
 *
 * Rows only move forward while the process runs, also in a state transfer, and a restore is a command.
 */
export class LastBarrier {
  readonly #clocks: Clocks
  readonly #startedAt: Moment
  #beganAt: Moment | undefined

  constructor(clocks: Clocks) {
    this.#clocks = clocks
    this.#startedAt = momentOf(clocks)
  }

  /** Infinity until a barrier has passed. */
  ageMs(): number {
    return this.#beganAt ? elapsedMs(this.#beganAt, momentOf(this.#clocks)) : Infinity
  }

  /** An earlier process of this replica has passed one that began at this time of its clock. */
  passedBeforeStart(unixMs: number): void {
    this.#beganAt ??= { steadyMs: this.#startedAt.steadyMs, unixMs }
  }

  /** The same log. What passes through it counts. */
  watching<C, R>(log: ReplicatedLog<C, R>): ReplicatedLog<C, R> {
    return {
      submit: (command, deadline) => this.#pass(() => log.submit(command, deadline)),
      barrier: (deadline) => this.#pass(() => log.barrier(deadline)),
      administer: (action, deadline) => log.administer(action, deadline),
      status: () => log.status(),
      close: () => log.close(),
    }
  }

  async #pass<T>(barrier: () => Promise<T>): Promise<T> {
    const beganAt = momentOf(this.#clocks)
    const result = await barrier()
    if (beganAt.steadyMs >= (this.#beganAt?.steadyMs ?? -Infinity)) this.#beganAt = beganAt
    return result
  }
}
