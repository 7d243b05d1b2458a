import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import {
  emptyQueue,
  type FairQueue,
  join,
  lengthOf,
  placeOf,
  serveNext,
  type Ticket,
  type Tier,
  tiers,
} from './fair-queue.ts'

function withMore(before: FairQueue, tier: Tier, count: number): FairQueue {
  let queue = before
  for (let n = 0; n < count; n += 1) queue = join(queue, tier).queue
  return queue
}

function served(before: FairQueue, count = lengthOf(before)): Ticket[] {
  let queue = before
  return Array.from({ length: count }, () => {
    const next = serveNext(queue)
    queue = next.queue
    return next.ticket
  })
}

/** Whatever has joined and has been served before. */
const histories = fc
  .array(fc.constantFrom(...tiers, 'serve' as const), { size: 'medium' })
  .map((steps) =>
    steps.reduce((queue, step) => {
      if (step !== 'serve') return join(queue, step).queue
      return lengthOf(queue) > 0 ? serveNext(queue).queue : queue
    }, emptyQueue),
  )

it('serves 16 premium buyers for 2 standard ones and a guest, whatever was before [W2]', async () => {
  await fc.assert(
    fc.property(histories, (before) => {
      const full = tiers.reduce((queue, tier) => withMore(queue, tier, 200), before)
      const order = served(full, 10 * 19).map(({ tier }) => tier)
      // The first round may still have turns that were due before.
      for (let from = 19; from + 19 <= order.length; from += 1) {
        const round = order.slice(from, from + 19)
        expect(tiers.map((tier) => round.filter((one) => one === tier).length)).toEqual([16, 2, 1])
      }
    }),
  )
})

it('does not let a lane save up turns while it is empty', () => {
  let queue = withMore(emptyQueue, 'premium', 1_000)
  for (let n = 0; n < 900; n += 1) queue = serveNext(queue).queue
  const next = served(withMore(queue, 'guest', 50), 17)
  expect(next.filter(({ tier }) => tier === 'guest')).toHaveLength(1)
})

it('tells each buyer the place at which it is served if nobody else joins [W3]', async () => {
  await fc.assert(
    fc.property(histories, (queue) => {
      const order = served(queue)
      expect(order.map((ticket) => placeOf(queue, ticket))).toEqual(order.map((_, n) => n + 1))
    }),
  )
})
