import { setImmediate as nextTurn } from 'node:timers/promises'
import { expect, it } from 'vitest'
import { ManualClock, type Pending, pending } from '../driver/manual-clock.fixture.ts'
import { Batching } from './batching.ts'

function setUp(kind: 'writes' | 'barriers' = 'writes') {
  const clock = new ManualClock()
  const batching = new Batching(clock, kind)
  const begun: Pending<void>[] = []
  const begin = () => {
    const one = pending<void>()
    begun.push(one)
    return one.promise
  }
  const write = async () => {
    batching.run(begin).catch(() => undefined)
    await nextTurn()
  }
  const endFirstAfter = async (durationMs: number) => {
    clock.pass(durationMs)
    begun[0]?.resolve()
    await nextTurn()
  }
  return { clock, begun, write, endFirstAfter }
}

it.each(['ends', 'fails', 'is stuck'])(
  'writes wait for the one before, until it %s',
  async (how) => {
    const { clock, begun, write } = setUp()
    for (let count = 0; count < 3; count += 1) {
      await write()
      expect(begun).toHaveLength(1)
    }
    if (how === 'ends') begun[0]?.resolve()
    else if (how === 'fails') begun[0]?.reject(new Error('no majority'))
    else clock.pass(50)
    await nextTurn()
    expect([begun.length, clock.timers]).toEqual([3, 0])
  },
)

it('a writer who was just answered joins the writes that wait, and then they begin', async () => {
  const { clock, begun, write, endFirstAfter } = setUp()
  await write()
  await write()
  await endFirstAfter(10)
  clock.pass(4)
  expect(begun).toHaveLength(1)
  await write()
  expect([begun.length, clock.timers]).toEqual([3, 0])
})

it.each([
  ['writes', 5],
  ['barriers', 20],
] as const)('%s wait %i ms for a caller who does not come back', async (kind, delayMs) => {
  const { clock, begun, write, endFirstAfter } = setUp(kind)
  await write()
  await write()
  await endFirstAfter(10)
  clock.pass(delayMs - 1)
  expect(begun).toHaveLength(1)
  clock.pass(1)
  expect([begun.length, clock.timers]).toEqual([2, 0])
})

it('a single writer never waits', async () => {
  const { clock, begun, write, endFirstAfter } = setUp()
  await write()
  await endFirstAfter(10)
  await write()
  expect([begun.length, clock.timers]).toEqual([2, 0])
})
