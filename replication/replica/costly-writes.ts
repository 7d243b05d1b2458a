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

export class CostlyWrites {
  // There are two queues, so that a small write never waits for the turns of large ones.
  readonly #small = new CostlyCalls({ isForWrites: true })
  readonly #large = new CostlyCalls({ isForWrites: true })

  /**
   * The expected weight decides when `write` begins, and the weight in its result is charged.
   * Rejects with OVERLOADED if it gets no turn.
   */
  run(
    expected: { readonly account: number | string; readonly weight: number },
    deadline: Deadline,
    write: () => Promise<AppliedResult>,
  ): Promise<AppliedResult> {
    const share = Math.min(1, expected.weight / largeWeight)
    const queue = share < 1 ? this.#small : this.#large
    // Writes have a session, so their account takes the place of the address.
    return queue.run({ address: `${expected.account}`, accountId: 0 }, deadline, write, {
      share,
      chargeOf: (ended) =>
        ended.status === 'fulfilled'
          ? chargeFor(ended.value.weight ?? 0)
          : chargeForFailure(ended.reason, expected.weight),
    })
  }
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
