import { expect, it } from 'vitest'
import { z } from 'zod'
import type { Partner } from './config.ts'
import { type Home, Link } from './link.ts'
import { identityOf } from './signatures.ts'

it('gives each attempt whole milliseconds, which timers insist on', async () => {
  let steadyMs = 0.25
  const deadlines: number[] = []
  const home = {
    self: identityOf('sud', 'a secret'),
    clock: { nowMs: () => 1_000, steadyMs: () => steadyMs, sleep: async () => {} },
    async send(_url, _request, { deadline }) {
      deadlines.push(deadline.atUnixMs)
      steadyMs += 400.3
      throw new Error('ECONNREFUSED')
    },
  } satisfies Partial<Home>
  const link = new Link(
    home as unknown as Home,
    { name: 'nord', urls: ['http://nord'] } as unknown as Partner,
  )
  const call = link.call({
    method: 'GET',
    path: '/catalogue',
    reply: z.unknown(),
    patienceMs: 1_000,
  })
  await expect(call).rejects.toThrow('ECONNREFUSED')
  expect(deadlines).toEqual([3_000, 1_600])
})
