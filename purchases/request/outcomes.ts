/**
 * Lets requests wait until a purchase has ended, whichever server drives it. One call asks for all
 * of them, so thousands of buyers in the queue cost the group hardly more than one.
 */
import { AddressSlots } from '../../platform/http/rate-limit.ts'
import type { Ports } from '../ports.ts'

const ASK_EVERY_MS = 200
const ASK_TIMEOUT_MS = 2_000
/** Half as many for one address. Further requests do not wait. */
const WAITING_MAX = 5_000

type Waiting = { readonly id: string; readonly untilMs: number; readonly wake: () => void }

/** Resolves when the purchase has ended, or soon after `untilMs`. Read it again then. */
export type AwaitOutcome = (wait: { id: string; address: string; untilMs: number }) => Promise<void>

export function createOutcomes({ records, clock }: Pick<Ports, 'records' | 'clock'>): AwaitOutcome {
  const waiting = new Set<Waiting>()
  const slots = new AddressSlots(WAITING_MAX / 2)
  let isAsking = false

  async function ask(): Promise<void> {
    isAsking = true
    while (waiting.size > 0) {
      await clock.sleep(ASK_EVERY_MS)
      const ids = [...waiting].map(({ id }) => id)
      const deadline = { atUnixMs: clock.nowMs() + ASK_TIMEOUT_MS }
      // If the group stays silent, each request finds that out by itself in the end.
      const ended = new Set(await records.listEnded(ids, deadline).catch(() => []))
      for (const one of waiting) {
        if (!ended.has(one.id) && one.untilMs > clock.nowMs()) continue
        waiting.delete(one)
        one.wake()
      }
    }
    isAsking = false
  }

  return async ({ id, address, untilMs }) => {
    if (waiting.size >= WAITING_MAX || !slots.take(address)) return
    await new Promise<void>((wake) => {
      waiting.add({ id, untilMs, wake })
      if (!isAsking) void ask()
    })
    slots.release(address)
  }
}
