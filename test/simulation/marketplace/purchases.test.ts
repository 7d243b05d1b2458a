/** Purchases over the real code of both groups and of the buyer servers: see run.ts. */
import { describe, expect, it } from 'vitest'
import { expectRulesKept, fixedUnlessAsked } from './property.ts'
import { run } from './run.ts'
import {
  alive,
  calm,
  calmCart as cart,
  copyScenarios,
  hidingScenarios,
  type Request,
} from './scenario.ts'

const request: Request = { afterMs: 0, key: 0, diesAfter: alive }
const within30s = { untilMs: 30_000 }

describe('purchases, whatever dies and however late messages arrive', () => {
  // test/system/seeds/ runs many more.
  it('keep the rules [P1, P2, P3, P4, P5, P6, P7, P8, P9, P12, P13, P15, P18, R2, R3, X3, X4]', async () => {
    await expectRulesKept(hidingScenarios, run, fixedUnlessAsked(10))
  })

  it('pay for a saved cart once, however many sessions buy their copies [P19]', async () => {
    await expectRulesKept(copyScenarios, run, fixedUnlessAsked(10))
  })

  it('complete without the card once they are in the queue, wherever their server dies [W4]', async () => {
    for (let diesAfter = 8; diesAfter <= 24; diesAfter += 1) {
      const requests = [{ ...request, diesAfter, busyForMs: 500 }]
      const result = await run(
        { ...calm, seed: diesAfter, carts: [{ ...cart, requests }] },
        within30s,
      )
      expect(result, `dies at point ${diesAfter}`).toMatchObject({
        problems: [],
        endings: ['completed'],
      })
      expect(result.reached).toContain('queued')
    }
  })

  it('are settled within 30 s when a server dies, at whatever point [P12, P13]', async () => {
    const seen = new Set<string>()
    for (let diesAfter = 1; diesAfter <= 14; diesAfter += 1) {
      for (const isCardGood of [true, false]) {
        for (const recovering of [[alive], [alive, alive], [9]]) {
          const carts = [{ ...cart, isCardGood, requests: [{ ...request, diesAfter }] }]
          const scenario = { ...calm, seed: diesAfter, carts, recovering }
          const { problems, endings } = await run(scenario, within30s)
          expect(problems, `dies at point ${diesAfter}`).toEqual([])
          seen.add(endings[0] ?? 'never opened')
        }
      }
    }
    const all = ['PAYMENT_DECLINED', 'PURCHASE_ABANDONED', 'completed', 'never opened']
    expect([...seen].sort()).toEqual(all)
  })

  it('complete when the buyer repeats the request, which brings the card again [P4]', async () => {
    for (let diesAfter = 1; diesAfter <= 14; diesAfter += 1) {
      const requests = [
        { ...request, diesAfter },
        { ...request, afterMs: 500 },
      ]
      const scenario = { ...calm, seed: diesAfter, carts: [{ ...cart, requests }] }
      expect(await run(scenario, within30s)).toMatchObject({ problems: [], endings: ['completed'] })
    }
  })

  it('are taken over by a repeat before recovery gives them up, also during an upgrade [P4]', async () => {
    // On a busy server, a repeat waits in the line first.
    const requests = [
      { ...request, diesAfter: 3 },
      { ...request, afterMs: 3_000 },
    ]
    const base = { ...calm, carts: [{ ...cart, requests }], recovering: [alive, alive, alive] }
    for (const stepMs of [4_500, 4_990, 5_010, 5_500]) {
      for (let firstStepAtMs = 100; firstStepAtMs < stepMs; firstStepAtMs += 400) {
        const groupTime = { stepMs, firstStepAtMs }
        const { endings } = await run({ ...base, groupTime, hasOldCustomers: true }, within30s)
        expect(endings, JSON.stringify(groupTime)).toEqual(['completed'])
      }
    }
  })

  it('complete after a short outage of the payment service', async () => {
    const outages = [{ service: 'payments' as const, fromMs: 0, toMs: 5_000 }]
    const result = await run({ ...calm, outages }, within30s)
    expect(result).toMatchObject({ problems: [], endings: ['completed'] })
  })

  it('sell each unit once when twelve carts compete for five [P2, P9]', async () => {
    const carts = Array.from({ length: 12 }, (_, buyer) => ({
      ...cart,
      buyer,
      isSaved: false,
      lines: [{ item: 0, quantity: 1 }],
    }))
    const { problems, endings } = await run({ ...calm, carts }, within30s)
    expect(problems).toEqual([])
    expect([...endings].sort()).toEqual([
      ...Array(7).fill('OUT_OF_STOCK'),
      ...Array(5).fill('completed'),
    ])
  })
})
