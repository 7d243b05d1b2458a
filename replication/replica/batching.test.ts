import { setImmediate as nextTurn } from 'node:timers/promises'
import { expect, it } from 'vitest'
import { ManualClock, type Pending, pending } from '../driver/manual-clock.fixture.ts'
import { createBatchings } from './batching.ts'

function setUp(kind: 'writes' | 'barriers' = 'writes') {
  const clock = new ManualClock()
  const batchings = createBatchings(clock)
  const batching = batchings[kind]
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
  const passBarriers = async (durationsMs: readonly number[]) => {
    for (const ms of durationsMs) await batchings.barriers.run(async () => clock.pass(ms))
  }
  return { clock, begun, write, endFirstAfter, passBarriers }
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

it.each([
  ['far apart', 'writes', [20, 21, 20], 8],
  ['far apart', 'barriers', [20, 21, 20], 8],
  ['only busy', 'writes', [2, ...Array(60).fill(20)], 1],
] as const)('if the members are %s, some %s go side by side', async (_, kind, times, atOnce) => {
  const { begun, write, passBarriers } = setUp(kind)
  await passBarriers(times)
  for (let count = 0; count < 12; count += 1) await write()
  expect(begun).toHaveLength(atOnce)
})
