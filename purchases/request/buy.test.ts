import { EventEmitter } from 'node:events'
import { setImmediate as nextTurn } from 'node:timers/promises'
import { expect, it } from 'vitest'
import { hasWaited } from '../../platform/http/limits.ts'
import { createBuy } from './buy.ts'

it('a crowd that arrives for the line holds no places, and is looked up 64 at a time [W1]', async () => {
  const tiers: string[] = []
  const buy = createBuy({
    config: { rateLimits: { failedPurchasesPerWindow: 1, windowSeconds: 1 }, clusterSecret: 'x' },
    checkout: {
      async run({ beforeWaiting }: { beforeWaiting(): Promise<{ tier: string }> }) {
        tiers.push((await beforeWaiting()).tier)
        return { isRepeat: true }
      },
    },
  } as never)
  const lookUps: (() => void)[] = []
  const identify = () => new Promise((found) => lookUps.push(() => found({ tier: 'premium' })))
  const order = { request: { ip: '192.0.2.1' }, deadline: {}, card: { number: '4242' }, identify }
  const responses = Array.from({ length: 100 }, () =>
    Object.assign(new EventEmitter(), { locals: {} }),
  )
  const answers = responses.map((response) => buy({ ...order, response } as never))
  await nextTurn()
  expect(responses.filter((one) => hasWaited(one as never))).toHaveLength(100)
  expect(lookUps).toHaveLength(64)

  for (; lookUps.length > 0; await nextTurn()) lookUps.shift()?.()
  await Promise.all(answers)
  expect(tiers).toEqual(Array(100).fill('premium'))
})
