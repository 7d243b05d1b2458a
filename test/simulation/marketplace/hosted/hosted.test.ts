/** Purchases that are paid on Stripe's page, with its real SDK: see ../run.ts and stripe.ts. */
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { PlantedBug } from '../bugs.ts'
import { currencies } from '../money/plan.ts'
import { expectBugFound } from '../planted.ts'
import { expectRulesKept, expectSameRuns, fixedUnlessAsked } from '../property.ts'
import { type Run, run } from '../run.ts'
import { alive, type Cart, calm, calmCart, type Scenario, scenarios } from '../scenario.ts'
import { repeatsWhileSlow } from '../takeover.ts'
import { hostedBugs, refundBugs } from './bugs.ts'
import { calmPlan, goodPayer, type HostedPlan, type Payer } from './plan.ts'
import { atStripe } from './scenario.ts'

const hostedScenarios = atStripe(scenarios)

// test/system/seeds/ runs many more, and also with orders and stores.
it('purchases at Stripe keep the rules, whatever dies or arrives late [E6, Y12, Y13, Y14, Y15, Y16, Y17]', async () => {
  await expectRulesKept(hostedScenarios, run, { ...fixedUnlessAsked(10), endOnFailure: true })
})

type Story = Partial<HostedPlan> & {
  readonly payer?: Partial<Payer>
  readonly cart?: Partial<Cart>
  readonly more?: Partial<Scenario>
  readonly bug?: PlantedBug
}

/** Two units at 330. */
function tell({ payer, cart, more, bug, ...plan }: Story, seed: number): Promise<Run> {
  const scenario: Scenario = {
    ...calm,
    seed,
    items: [{ quantity: 5, price: 330 }],
    carts: [{ ...calmCart, ...cart }],
    hosted: { ...calmPlan, payers: [{ ...goodPayer, ...payer }], ...plan },
    money: { acts: [] },
    ...more,
  }
  return run(scenario, bug && { bug })
}

async function play(story: Story, seed: number): Promise<Run> {
  const result = await tell(story, seed)
  expect(result.problems, `seed ${seed}`).toEqual([])
  return result
}

/** Plays a story for each point. Resolves with the endings, each with what was paid and repaid. */
async function endingsOf(storyOf: (point: number) => Story, points: number): Promise<string[]> {
  const seen = new Set<string>()
  for (let point = 1; point <= points; point += 1) {
    const { reached, paid, repaid } = await play(storyOf(point), point)
    const ending = reached.find((one) => /^(paid|never) \w+/.test(one)) ?? 'never opened'
    seen.add([ending, ...paid, ...repaid].join(' '))
  }
  return [...seen].sort()
}

/** The first server that recovers dies so many points after it has begun this. */
function dyingIn(work: 'claimUnpaid' | 'refundPayment', points: number): PlantedBug {
  return {
    ports(ports, server) {
      if (server.name !== 'recovery') return ports
      const watched = <Port extends object>(port: Port): Port =>
        new Proxy(port, {
          get(target, name) {
            if (name === work) server.dieAfter(points)
            return Reflect.get(target, name)
          },
        })
      const { records, hosted } = ports
      return { ...ports, records: watched(records), hosted: hosted && watched(hosted) }
    },
  }
}

const late = { on: 'releasing', afterMs: 0 } as const
const patient = { pays: { on: 'unpaid', afterMs: 4_000 } } as const
const completed = 'paid in time, completed 660'
const noWebhooks = { deliveries: [[]] }
const refunds = [{ afterMs: 10_000, units: 1, restock: true, isGood: true }]

// A call has two points, and one more when its time is over.
describe('at whatever point a server dies', () => {
  it('that opens the page, the buyer can pay [Y12, Y13]', async () => {
    const story = (diesAfter: number) => ({
      cart: { requests: [{ afterMs: 0, key: 0, diesAfter }] },
    })
    expect(await endingsOf(story, 11)).toEqual(['never opened', completed])
  })

  it('that gets the webhook, the payment is captured once [Y13, Y16]', async () => {
    const story = (hintedDieAfter: number) => ({ hintedDieAfter, deliveries: [[100], []] })
    expect(await endingsOf(story, 21)).toEqual([completed])
  })

  it('that gets a cancellation, a payment at that moment is not kept [Y14]', async () => {
    const story = (diesAfter: number) => ({
      payer: { pays: late, cancels: { afterMs: 0, diesAfter } },
    })
    // At the first point, the cancellation has not left yet.
    expect(await endingsOf(story, 13)).toEqual([
      'paid late, PURCHASE_CANCELLED',
      'paid late, PURCHASE_EXPIRED',
    ])
  })

  it('that ends the wait at its limit, a late payment is not kept [Y14]', async () => {
    const story = (point: number) => ({
      ...noWebhooks,
      payer: { pays: late },
      bug: dyingIn('claimUnpaid', point),
    })
    expect(await endingsOf(story, 18)).toEqual(['paid late, PURCHASE_EXPIRED'])
  })

  it('that makes a refund, it is made once, although its key has expired [Y16, Y17]', async () => {
    const story = (point: number) => ({
      ...noWebhooks,
      cart: { refunds },
      bug: dyingIn('refundPayment', point),
    })
    expect(await endingsOf(story, 16)).toEqual([`${completed} 330`])
  })
})

it('a repeat takes over from a slow server, and both send the buyer to one page [P4, Y12]', async () => {
  const numbers = new Set<string>()
  for (const [seed, requests] of repeatsWhileSlow(5).entries()) {
    const { answers, paid, claims } = await play({ cart: { requests }, payer: patient }, seed)
    expect([answers, paid], JSON.stringify(requests)).toEqual([['unpaid', 'unpaid'], [660]])
    numbers.add(claims.join().slice(-1))
  }
  // The payment takes a claim, too.
  expect([...numbers].sort()).toEqual(['2', '3'])
})

it('of a payment and a cancellation, either wins, but never both [Y14]', async () => {
  const story = (step: number) => ({
    payer: { cancels: { afterMs: 950 + 80 * step, diesAfter: alive } },
  })
  expect(await endingsOf(story, 5)).toEqual(['paid in time, PURCHASE_CANCELLED', completed])
})

it.each([
  ['error-before', 'a day later', undefined],
  ['error-before', 'by Stripe', 30_000],
  ['error-after', 'at once', undefined],
  ['lost-answer', 'at once', undefined],
] as const)(
  'a refund that meets the fault %s is made once, %s [Y17]',
  async (refundFault, when, repairAtMs) => {
    const { repaid, reached } = await play({ cart: { refunds }, refundFault, repairAtMs }, 1)
    expect([repaid, reached.includes('a day later')]).toEqual([[330], when === 'a day later'])
  },
)

it.each(currencies)(
  'a payment waits for its turn and its review in $currency [Y13]',
  async (currency) => {
    const cart: Partial<Cart> = {
      requests: [{ afterMs: 0, key: 0, diesAfter: alive, busyForMs: 500 }],
      rules: ['review', 'review'],
      decision: { afterMs: 8_000, approve: true },
    }
    const terms = { commissionPpm: 175_000, holdMs: 0 }
    const more = { money: { currency, terms, ledgerFromMs: 0, acts: [] } }
    const result = await play({ cart, more }, 1)
    expect(result.reached).toEqual(
      expect.arrayContaining(['queued', 'unpaid', 'review', 'completed']),
    )
    expect(result.terms).toMatchObject({ charged: 660, balances: 544, commission: 116 })
  },
)

describe('the property test finds each planted bug', () => {
  it.each(Object.entries(hostedBugs))('%s', (name, bug) =>
    expectBugFound(name, {
      scenarios: hostedScenarios,
      withBug: (one) => run(one, { bug }),
      withoutBug: run,
    }),
  )

  it.each(Object.entries(refundBugs))('%s', (name, bug) => {
    const dying = (point: number) => dyingIn('refundPayment', 1 + (point % 16))
    const story = { cart: { refunds }, faultRate: 0.3 }
    return expectBugFound(name, {
      scenarios: fc.nat({ max: 10_000 }),
      withBug: (seed) => tell({ ...story, bug: { ...dying(seed), ...bug } }, seed),
      withoutBug: (seed) => tell({ ...story, bug: dying(seed) }, seed),
    })
  })

  it('and can replay it, because a scenario always gives the same run', () =>
    expectSameRuns(hostedScenarios, run))
})
