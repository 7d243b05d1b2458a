/** The line of one server, in virtual time. The queue behind it is as long as a test says. */
import { expect, it } from 'vitest'
import type { Ports } from '../../../purchases/ports.ts'
import { ANSWER_WITHIN_MS, JOIN_AFTER_MS, LINE_WAIT_MAX_MS } from '../../../purchases/timing.ts'
import { type Permit, Turns } from '../../../purchases/request/turns.ts'
import { noneQueued, type Tier } from '../../../common/fair-queue.ts'
import { seededRandom } from '../../../common/random.ts'
import { RESPONSE_TIMEOUT_MS } from '../../../platform/http/listen.ts'
import { ModelServer } from './network.ts'
import { VirtualTime } from './virtual-time.ts'

function openServer({ queued = noneQueued, queueMax = 100, atOnce = 1 } = {}) {
  const random = seededRandom(1)
  const time = new VirtualTime(random)
  const clock = new ModelServer('buyer-0', time)
  const events: string[] = []
  const admit = async ({ count }: { count: number }) => {
    await clock.sleep(10)
    events.push('admits')
    // They have ended already, so driving them takes nothing.
    return { purchases: Array(count).fill({ state: 'completed' }), queued }
  }
  const ports = { clock, random, records: { admit }, boughtTogether: () => [] } as unknown as Ports
  const turns = new Turns({ ports, atOnce, queueMax, claimedBy: 'me', report: () => undefined })
  const permits: Permit[] = []
  const arrive = (tier: Tier, holdMs?: number): void =>
    void turns.waitInLine(tier, '192.0.2.1').then(
      (permit) => {
        events.push(`${tier} ${permit.queue ? 'joins' : 'is served'}`)
        permits.push(permit)
        if (holdMs !== undefined) time.after(holdMs, permit.end)
      },
      (error) => events.push(`${tier} ${error.code}`),
    )
  return { turns, time, clock, events, permits, arrive }
}

it('serves a short wait from the line, the higher tier first, without the queue [W1]', async () => {
  const { turns, time, events, arrive } = openServer()
  time.after(500, turns.takeFree()?.end ?? expect.fail)
  expect(turns.takeFree()).toBeUndefined()
  for (const tier of ['guest', 'standard', 'premium'] as const) arrive(tier, 100)
  await time.run(10_000)
  expect(events).toEqual(['premium is served', 'standard is served', 'guest is served'])
  expect(turns.takeFree()).toBeDefined()
})

it('uses only half of its turns while requests wait', async () => {
  const { turns, time, events, arrive } = openServer({ atOnce: 4 })
  const taken = [1, 2, 3, 4, 5].flatMap(() => turns.takeFree() ?? [])
  expect(taken).toHaveLength(4)
  for (const _ of taken) arrive('standard')
  for (const permit of taken) permit.end()
  await time.run(JOIN_AFTER_MS - 1)
  expect(events).toEqual(['standard is served', 'standard is served'])
})

it('lets a few at a time join the queue after a longer wait', async () => {
  const { turns, time, events, permits, arrive } = openServer()
  turns.takeFree()
  arrive('standard')
  arrive('premium')
  await time.run(JOIN_AFTER_MS - 1)
  expect(events).toEqual([])
  await time.run(2 * JOIN_AFTER_MS)
  expect(events).toEqual(['premium joins'])
  permits[0]?.end()
  await time.run(2 * JOIN_AFTER_MS)
  expect(events).toEqual(['premium joins', 'standard joins'])
})

it('refuses those that cannot join a full queue within a minute [W1]', async () => {
  const queued = { ...noneQueued, standard: 5 }
  const { turns, time, events, arrive } = openServer({ queued, queueMax: 5 })
  turns.takeFree()
  turns.notice(queued)
  arrive('standard')
  await time.run(LINE_WAIT_MAX_MS)
  expect(events).toEqual([])
  await time.run(LINE_WAIT_MAX_MS + 1_000)
  expect(events).toEqual(['standard OVERLOADED'])
})

it('answers the last in the line before the server closes its connection', () => {
  expect(LINE_WAIT_MAX_MS + ANSWER_WITHIN_MS).toBeLessThan(RESPONSE_TIMEOUT_MS)
})

it('lets only a higher tier pass the queue, and not for ever [W2]', async () => {
  const queued = { ...noneQueued, standard: 50 }
  const { turns, time, events, arrive } = openServer({ queued })
  turns.notice(queued)
  arrive('standard', 1)
  for (let n = 0; n < 20; n += 1) arrive('premium', 1)
  await time.run(35)
  const eight = Array(8).fill('premium is served')
  expect(events).toEqual(['admits', ...eight, 'admits', ...eight.slice(1), ...events.slice(17)])
  await time.run(JOIN_AFTER_MS + 200)
  expect(events.filter((event) => event.startsWith('standard'))).toEqual(['standard joins'])
})

it('lets nobody wait longer because the date is set back', async () => {
  const { turns, time, clock, events, arrive } = openServer()
  turns.takeFree()
  arrive('standard')
  Object.assign(clock, { nowMs: () => time.nowMs() - 3_600_000, steadyMs: () => time.nowMs() })
  await time.run(2 * JOIN_AFTER_MS)
  expect(events).toEqual(['standard joins'])
})
