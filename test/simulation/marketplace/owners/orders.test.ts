/** Orders that two marketplaces share, over the real code: see world.ts and orders-verdict.ts. */
import { describe, expect, it } from 'vitest'
import { ENTRIES_MAX } from '../../../../db-products/consortium/orders/shapes.ts'
import { calmPlan } from '../hosted/plan.ts'
import { expectRulesKept, fixedUnlessAsked } from '../property.ts'
import { cartOf } from './moments.ts'
import { type Run, run } from './run.ts'
import { orderScenarios, owners, type Scenario } from './scenario.ts'
import { action, orderBugs, story, wholeLife } from './stories.ts'

async function played(scenario: Scenario): Promise<Run> {
  const result = await run(scenario)
  expect(result.problems).toEqual([])
  return result
}

describe('orders of a partner', () => {
  it('keep the rules, whatever people do and whatever fails [U13, U14, U15, U16]', async () => {
    await expectRulesKept(orderScenarios, run, { ...fixedUnlessAsked(1), endOnFailure: true })
  })

  it('are split, cancelled and returned while servers die at every step [U13, U14, U15, U16]', async () => {
    const killed = { actions: [wholeLife], isKilledAtEveryStep: true }
    const { reached, orders } = await played(story([2, 3], killed))
    expect(reached).toEqual(
      expect.arrayContaining([
        ...wholeLife.map(({ kind }) => kind),
        ...['settleHold', 'keepAddress', 'takeWishes', 'takeNews', 'noteReceipt', 'noteDelivery'],
        ...['openRefund', 'countRefund', 'dropAddresses', 'noteErasure'],
      ]),
    )
    expect(orders).toMatchObject([
      { state: 'shipped', postage: 360, postage_state: 'paid', returns: [{ state: 'refunded' }] },
      { state: 'cancelled', postage: 460, postage_state: 'refunded' },
    ])
  })

  it('have the same life if they are paid at Stripe [E6, U13, U16, Y13, Y17]', async () => {
    const items = owners.map(() => ({ quantity: 5, price: 330 }))
    const { orders } = await played(
      story([2, 3], { actions: [wholeLife] }, { items, hosted: calmPlan }),
    )
    expect(orders).toMatchObject([
      { state: 'shipped', postage_state: 'paid', returns: [{ state: 'refunded' }] },
      { state: 'cancelled', postage_state: 'refunded' },
    ])
  })

  it.each([
    ['shipped', 'declined', 0],
    ['cancelled', 'done', 2_500],
  ])(
    'are %s if a shipment races with a cancellation [J11, U15]',
    async (state, ending, afterMs) => {
      const actions = [[action('buyer cancels', 0), action('seller ships', 0, 0, afterMs)]]
      const { orders, reached } = await played(story([2], { actions }))
      expect(orders).toMatchObject([{ state, cancellation: { state: ending, by: 'buyer' } }])
      expect(reached.includes('seller ships')).toBe(state === 'shipped')
    },
  )

  it.each([
    ['till gives up', 'cancelled', 'done'],
    ['till hands over', 'shipped', 'declined'],
  ] as const)(
    'wait for the store that has them, until its %s [U15]',
    async (kind, state, ending) => {
      const actions = [
        [action('till accepts', 0), action('buyer cancels', 0), action(kind, 0, 0, 5_000)],
      ]
      const { orders, reached } = await played(story([3], { actions, inStore: 3 }))
      expect(reached).toHaveLength(3)
      expect(orders).toMatchObject([{ state, cancellation: { state: ending, by: 'buyer' } }])
    },
  )

  it('show which store has them, and more shipments than one message holds [U15]', async () => {
    const shipments = Array.from({ length: ENTRIES_MAX + 1 }, () => action('seller ships', 0, 1))
    const actions = [[...shipments, action('till accepts', 1, 0, 3_000)]]
    const lines = [2, 3].map((item) => ({ item, quantity: 30 }))
    const more = {
      items: owners.map(() => ({ quantity: 30, price: 10 })),
      carts: [cartOf([], { lines })],
    }
    const { orders } = await played(story([], { actions, inStore: 3 }, more))
    expect(orders[0]?.shipments).toHaveLength(ENTRIES_MAX + 1)
    expect(orders[1]?.sharing).toMatchObject({
      parts: [{ state: 'accepted', storeName: 'Main Street' }],
    })
  })

  it('are refunded once if the seller and the operator both give them up [U16]', async () => {
    const actions = [[action('seller cancels', 0), action('operator refunds', 0)]]
    const { orders, reached } = await played(story([2], { actions }))
    expect(reached).toEqual(['seller cancels', 'operator refunds'])
    expect(orders).toMatchObject([{ postage_state: 'refunded', lines: [{ refunded: 3 }] }])
  })

  it.each(['seller refunds', 'operator decides'] as const)(
    'are refunded once if the %s a unit whose return the seller then accepts [J13, J14]',
    async (kind) => {
      const requested = [action('seller ships', 0), action('buyer returns', 0, 1, 3_000)]
      const answered = [action(kind, 0, 1, 3_000), action('seller accepts', 0, 0, 3_000)]
      const { orders } = await played(story([2], { actions: [[...requested, ...answered]] }))
      expect(orders).toMatchObject([{ lines: [{ refunded: 1 }], returns: [{ state: 'refunded' }] }])
    },
  )

  it.each([
    [['buyer returns'], true],
    [['dispute is open'], true],
    [['dispute is open', 'dispute is won'], false],
  ] as const)("hold their seller's money after %j: %s [J16]", async (kinds, isHeld) => {
    const later = kinds.map((kind) => action(kind, 0, 1, 3_000))
    const { held } = await played(story([2], { actions: [[action('seller ships', 0), ...later]] }))
    expect(held > 0).toBe(isHeld)
  })

  it('have no postage and no address while that partner is being upgraded [U17]', async () => {
    const actions = [[action('buyer cancels', 0)]]
    const { orders, reached } = await played(story([2], { actions, upgrading: 'nord' }))
    expect(reached).toEqual([])
    expect(orders).toMatchObject([{ sharing: null, postage: 0, address_id: null }])
  })

  it.each([
    ['postage', 'PARTNER_UNAVAILABLE'],
    ['sender', 'PARTNER_UNAVAILABLE'],
    ['counts', 'refunded'],
    ['text', 'completed'],
  ] as const)('do no harm if it lies about the %s [U8, U13]', async (lie, ending) => {
    const { endings, orders } = await played(story([2], { actions: [] }, { lie }))
    expect(endings).toEqual([ending])
    expect(JSON.stringify(orders)).not.toContain('[2J')
  })

  it.each(Object.entries(orderBugs))('show the planted bug: %s', async (_, bug) => {
    const { problems } = await run(story([2, 3], { actions: [wholeLife] }), bug)
    expect(problems).not.toEqual([])
  })

  it('show no problem in that story without a bug', async () => {
    await played(story([2, 3], { actions: [wholeLife] }))
  })
})
