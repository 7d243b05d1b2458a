/**
 * Everybody waits for a write that is ordered before theirs, so an account may have only so much
 * under way. Writes count by their weight (row-bytes.ts) and never by their time, because on a busy
 * machine a small one takes long, too.
 */
import type { Deadline } from '../../common/deadline.ts'
import { AppError } from '../../common/errors.ts'
import type { AppliedResult } from '../state-machine/application.ts'
import { type Charge, CostlyCalls } from './costly-calls.ts'

const MiB = 2 ** 20

/** A write of this weight is large. The small writes of an account may weigh as much together. */
export const largeWeight = 2 * MiB

/**
 * An account whose writes overlap rests after each large one. The other replicas apply it meanwhile,
 * and a purchase does not meet another one at each step.
 */
const rest = { msPerMiB: 64, maxMs: 3_000 }

export type Estimate = {
  /** What the write weighs on the rows as they are now. */
  readonly weight: number
  /** The names of the sets of rows that it rewrites as a whole, such as a listing. */
  readonly rewrites?: readonly string[]
  readonly enlarges?: Growth | undefined
}

/** For each set of rows, the most that a write adds to the weight of rewriting it. */
type Growth = ReadonlyMap<string, number>

/** A write that is being weighed, waits, or is under way. */
type Pending = {
  enlarges: Growth | undefined
  /** Its estimate may have missed this growth, which comes from the writes that overlap it. */
  readonly missed: Growth[]
}

export class CostlyWrites {
  // There are two queues, so that a small write never waits for the turns of large ones.
  readonly #small = new CostlyCalls({ isForWrites: true })
  readonly #large = new CostlyCalls({ isForWrites: true })
  readonly #pendingByAccount = new Map<string, Set<Pending>>()

  /**
   * The estimate decides when `write` begins, and the weight in its result is charged. Rejects with
   * OVERLOADED if it gets no turn.
   */
  async run(
    { account, weigh }: { readonly account: string; weigh(): Promise<Estimate> },
    deadline: Deadline,
    write: () => Promise<AppliedResult>,
  ): Promise<AppliedResult> {
    const pending = this.#pendingByAccount.get(account) ?? new Set()
    const missed = [...pending].flatMap((other) => other.enlarges ?? [])
    const own: Pending = { enlarges: undefined, missed }
    this.#pendingByAccount.set(account, pending.add(own))
    try {
      const estimate = await weigh()
      own.enlarges = estimate.enlarges
      for (const other of pending) {
        if (other !== own && own.enlarges !== undefined) other.missed.push(own.enlarges)
      }
      for (;;) {
        const weight = weightAfter(missed, estimate)
        // Other writes add to `missed` while this one waits. It then queues for a larger turn.
        const result = await this.#inTurn({ account, weight }, deadline, async () =>
          weightAfter(missed, estimate) > weight ? undefined : await write(),
        )
        if (result !== undefined) return result
      }
    } finally {
      pending.delete(own)
      if (pending.size === 0) this.#pendingByAccount.delete(account)
    }
  }

  #inTurn(
    { account, weight }: { readonly account: string; readonly weight: number },
    deadline: Deadline,
    write: () => Promise<AppliedResult | undefined>,
  ): Promise<AppliedResult | undefined> {
    const queue = weight < largeWeight ? this.#small : this.#large
    // Writes have a session, so their account takes the place of the address.
    return queue.run({ address: account, accountId: 0 }, deadline, write, {
      share: Math.min(1, weight / largeWeight),
      chargeOf: (ended) =>
        ended.status === 'fulfilled'
          ? chargeFor(ended.value?.weight ?? 0)
          : chargeForFailure(ended.reason, weight),
    })
  }
}

/** A write that is large anyway takes a whole turn, so more growth does not count. */
function weightAfter(growths: readonly Growth[], { weight, rewrites = [] }: Estimate): number {
  if (weight >= largeWeight) return weight
  const added = growths.flatMap((growth) => rewrites.map((name) => growth.get(name) ?? 0))
  return Math.min(
    largeWeight,
    added.reduce((sum, one) => sum + one, weight),
  )
}

function chargeFor(weight: number): Charge {
  const restMs = weight < largeWeight ? 0 : Math.min(rest.maxMs, (rest.msPerMiB * weight) / MiB)
  return { used: weight, restMs }
}

/** After a timeout, the replicas may still be applying the write, and its weight is unknown. */
function chargeForFailure(error: unknown, expectedWeight: number): Charge {
  if (error instanceof AppError && error.definite) return chargeFor(0)
  return { used: expectedWeight, restMs: expectedWeight < largeWeight ? 0 : rest.maxMs }
}
