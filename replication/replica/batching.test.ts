import { setImmediate as nextTurn } from 'node:timers/promises'
import { expect, it } from 'vitest'
import { ManualClock, type Pending, pending } from '../driver/manual-clock.fixture.ts'
import { Batching } from './batching.ts'

it.each(['ends', 'fails', 'is stuck'])(
  'writes wait for the one before, until it %s',
  async (how) => {
    const clock = new ManualClock()
    const batching = new Batching(clock)
    const begun: Pending<void>[] = []
    const begin = () => {
      const one = pending<void>()
      begun.push(one)
      return one.promise
    }
    for (let count = 0; count < 3; count += 1) {
      batching.run(begin).catch(() => undefined)
      await nextTurn()
      expect(begun).toHaveLength(1)
    }
    if (how === 'ends') begun[0]?.resolve()
    else if (how === 'fails') begun[0]?.reject(new Error('no majority'))
    else clock.pass(50)
    await nextTurn()
    expect([begun.length, clock.timers]).toEqual([3, 0])
  },
)
