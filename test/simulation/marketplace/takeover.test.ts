/** A repeated request takes over its purchase, whether the first server is dead or only slow. */
import { describe, expect, it } from 'vitest'
import { type Run, run } from './run.ts'
import { alive, type Cart, calm, calmCart, type Request } from './scenario.ts'
import { repeatsWhileSlow, steps } from './takeover.ts'

const first: Request = { afterMs: 0, key: 0, diesAfter: alive }
const repeat: Request = { ...first, afterMs: 100 }

async function play(cart: Partial<Cart>, untilMs = 30_000): Promise<Run> {
  const result = await run({ ...calm, carts: [{ ...calmCart, ...cart }] }, { untilMs })
  expect(result.problems, JSON.stringify(cart.requests)).toEqual([])
  return result
}

describe('a request that waits for the payment service', () => {
  it('completes its purchase, although recovery has claimed it meanwhile [P13]', async () => {
    const claims = new Set<string>()
    for (let untilMs = 10_000; untilMs < 25_000; untilMs += 500) {
      const outages = [{ service: 'payments', fromMs: 0, toMs: untilMs }] as const
      const result = await run({ ...calm, outages, carts: [{ ...calmCart, requests: [first] }] })
      expect(result, `back after ${untilMs} ms`).toMatchObject({ problems: [], paid: [20] })
      for (const claim of result.claims) claims.add(claim)
    }
    expect([...claims].join()).toContain('recovery')
  })
})

describe('a repeated request', () => {
  it('completes the purchase within 1.5 s, wherever the first server has died [P4]', async () => {
    for (const diesAfter of steps(14)) {
      const result = await play({ requests: [{ ...first, diesAfter }, repeat] }, 1_600)
      expect(result, `dies at ${diesAfter}`).toMatchObject({ answers: ['completed'], paid: [20] })
    }
  })

  it('does not wait if the first server refuses connections [P4]', async () => {
    for (const diesAfter of steps(14)) {
      const requests = [
        { ...first, diesAfter },
        { ...repeat, suspectsFirst: true },
      ]
      const result = await play({ requests }, 500)
      expect(result, `dies at ${diesAfter}`).toMatchObject({ answers: ['completed'], paid: [20] })
    }
  })

  it('pays once if it wrongly takes the first server for dead [P4]', async () => {
    for (const atCall of steps(7)) {
      const requests = [
        { ...first, stall: { atCall, forMs: 150 } },
        { ...repeat, suspectsFirst: true },
      ]
      const result = await play({ requests })
      expect(result).toMatchObject({ answers: ['completed', 'completed'], paid: [20] })
    }
  })

  it('leaves a purchase that moves to its server [P4]', async () => {
    const stall = { atCall: 4, forMs: 300 }
    const { claims } = await play({ requests: [{ ...first, stall }, repeat] })
    expect(claims).toEqual(['buyer-0-0 1'])
  })

  it.each<[string, Partial<Cart>, number[]]>([
    ['completed', {}, [20]],
    ['PAYMENT_DECLINED', { isCardGood: false }, []],
    ['PURCHASE_REFUSED', { rules: ['decline', 'decline'] }, []],
    ['review', { rules: ['review', 'review'], decision: { afterMs: 5_000, approve: true } }, [20]],
  ])(
    'gets the same answer as a first one that is only slow: %s [P4]',
    async (answer, cart, paid) => {
      const claims = new Set<string>()
      for (const requests of repeatsWhileSlow(7)) {
        const result = await play({ ...cart, requests })
        expect(result, JSON.stringify(requests)).toMatchObject({ answers: [answer, answer], paid })
        claims.add(result.claims.join())
      }
      expect(claims.size).toBeGreaterThan(1)
    },
  )

  it('is early only once, so that slow servers do not take the claim from each other [P4]', async () => {
    const slow = (atCall: number) => ({ stall: { atCall, forMs: 2_000 } })
    // Each repeat stalls soon after it has taken over.
    const requests = [
      { ...first, ...slow(3) },
      { ...repeat, ...slow(9) },
    ]
    requests.push({ ...repeat, afterMs: 1_000, ...slow(9) })
    const { answers, claims } = await play({ requests })
    expect([answers, claims]).toEqual([Array(3).fill('completed'), ['buyer-0-2 3']])
  })

  it('does not pass the queue, wherever the first server is slow or has died [W4]', async () => {
    const busy = { busyForMs: 3_000 }
    const troubles = [2, 3, 4].flatMap((atCall) => [
      { stall: { atCall, forMs: 2_000 } },
      { diesAfter: atCall + 1 },
    ])
    for (const trouble of troubles) {
      const requests = [
        { ...first, ...busy, ...trouble },
        { ...repeat, ...busy },
      ]
      const { reached, endings, paid } = await play({ requests })
      expect([reached.includes('queued'), endings, paid]).toEqual([true, ['completed'], [20]])
    }
  })

  it('may join the queue with the units that a first server with a turn holds [W4]', async () => {
    for (const atCall of [2, 3]) {
      const stall = { atCall, forMs: 2_000 }
      const result = await play({
        requests: [
          { ...first, stall },
          { ...repeat, busyForMs: 3_000 },
        ],
      })
      expect(result).toMatchObject({ answers: ['queued', 'queued'], paid: [20] })
    }
  })
})
