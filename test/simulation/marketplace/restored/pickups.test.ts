/** Settles purchases that are paid at pickup, from every combination of their groups' moments. */
import { describe, expect, it } from 'vitest'
import { allOf } from '../../../../common/ledger/entries.ts'
import { balances } from '../../../../db-products/ledger/tables.ts'
import { withOwed } from '../../../../db-products/orders/messages.ts'
import { sellerOrders } from '../../../../db-products/orders/tables.ts'
import { checkPurchase } from '../../../../operations/audit/checks/purchase.ts'
import { addsUpAtRest, termsOf } from '../../../../operations/audit/equation.ts'
import { newWrite, withDeadline } from '../../../../operations/cluster/office/calls.ts'
import { adviceOn } from '../../../../operations/settle/advice.ts'
import { giveBack } from '../../../../operations/settle/settle.ts'
import { settlePurchase } from '../../../../operations/settle/purchase.ts'
import type { Settling } from '../../../../operations/settle/steps.ts'
import { counters } from '../../../../replication/state-machine/counters.ts'
import { checkDocuments } from '../money/documents.ts'
import { sumOf } from '../money/expected.ts'
import { id, type Parts } from './parts.ts'
import { act, type Story, tell } from './stories.ts'

/** `kept`: what the sellers have in the end. Two units cost 200. */
const stories: Readonly<Record<string, Story & { readonly kept: number }>> = {
  'a pickup in two groups': { groups: [1, 2], acts: ['ship', 'ship'], kept: 400 },
  'one that waits in the queue and for a review': {
    groups: [1],
    isQueued: true,
    review: 'approved',
    kept: 200,
  },
  'one that a review refuses': { groups: [1, 2], review: 'refused', kept: 0 },
  'one that is cancelled before its payment': { groups: [1], acts: ['cancel', 'ship'], kept: 100 },
  'one that is returned': { groups: [1], acts: ['ship', 'ship', 'return'], kept: 100 },
  'one that is reduced, and then returned': {
    groups: [1],
    acts: ['ship', 'a small amount', 'ship', 'return'],
    kept: 70,
  },
  'one whose seller hands back what is owed': {
    groups: [1],
    acts: ['ship', 'cancel', 'hand back', 'the operator refunds', 'hand back'],
    kept: 0,
  },
}

/** `knowsAll`: one group has the last refund. */
function* combinations(parts: Parts) {
  const [customers = [], first = [], second = []] = parts.moments
  for (const [a, ofCustomers] of customers.entries()) {
    for (const [b, ofFirst] of first.entries()) {
      for (const [c, ofSecond] of second.entries()) {
        const restore = (): void => {
          for (const moment of [ofCustomers, ofFirst, ofSecond]) moment()
        }
        restore()
        const knowsAll = a === customers.length - 1 || b === first.length - 1
        yield { restore, knowsAll, name: `moments ${a}, ${b}, ${c}` }
      }
    }
  }
}

const differencesIn = (parts: Parts) => checkPurchase(parts.books())
const sentencesIn = (parts: Parts) => differencesIn(parts).map(({ sentence }) => sentence)
const adviceIn = (parts: Parts): string => adviceOn(parts.books(), differencesIn(parts)).join('\n')
const totalsIn = ({ products }: Parts) =>
  products.flatMap(({ tables }) => tables.all(balances).map(({ totals }) => allOf(totals)))
const keptIn = (parts: Parts): number => sumOf(totalsIn(parts), ({ atPickup }) => atPickup)

async function all(settling: Settling): Promise<string[]> {
  const steps: string[] = []
  for await (const step of settling) steps.push(step)
  return steps
}

async function settle(parts: Parts): Promise<string[]> {
  if (differencesIn(parts).length === 0) return []
  return await all(settlePurchase(parts.books(), parts.steps))
}

/** The sellers record all hand-overs. Resolves with what they had to hand back. */
async function finishOrders(parts: Parts): Promise<number> {
  let handedBack = 0
  for (const [place, { tables }] of parts.products.entries()) {
    for (const order of tables.all(sellerOrders)) {
      const about = () => ({ context: newWrite(), orderId: order.id, sellerId: place + 1 })
      const group = parts.steps.products[place]
      if (order.state === 'open') await group?.shipOrder(about(), withDeadline())
      const { owed } = withOwed(tables.find(sellerOrders, order) ?? order)
      if (owed > 0) await group?.repeatRefunds(about(), withDeadline())
      handedBack += owed
    }
  }
  await parts.recover()
  return handedBack
}

/** As `./agora refund` does for a sale that no group has. */
async function refundPurchase(parts: Parts): Promise<void> {
  const { purchase } = parts.books()
  if (purchase?.state !== 'completed') {
    await all(giveBack(parts.books(), { restock: true }, parts.steps))
    return
  }
  const lines = purchase.lines
    .map(({ itemId, quantity, refunded = 0 }) => ({ itemId, quantity: quantity - refunded }))
    .slice(0, 1)
  const refund = { context: newWrite(), refundId: 'rest', purchaseId: id, lines }
  await parts.steps.customers.openRefund(refund, withDeadline())
  await parts.recover()
  await settle(parts)
}

function expectNothingToPayOut(parts: Parts, name: string): void {
  for (const { goods, commission, atPickup, available, pending } of totalsIn(parts)) {
    expect([atPickup, available + commission, pending], name).toEqual([goods, 0, 0])
  }
  expect(parts.payments.ledger.size, name).toBe(0)
}

function expectSoundEnd(parts: Parts, name: string): void {
  const all = parts.products.map(({ tables }) => tables)
  expect([sentencesIn(parts), all.flatMap(checkDocuments)], name).toEqual([[], []])
  const rows = all.flatMap((tables) => tables.all(balances))
  const terms = termsOf({ purchases: [parts.books()], balances: rows, partnerPayments: [] })
  expect([addsUpAtRest(terms), terms.earlierSales], name).toEqual([true, 0])
  const left = all.flatMap((tables) => [
    ...tables.all(counters).filter(({ name }) => name.startsWith('unpaid units of item')),
    ...tables.all(sellerOrders).filter((order) => withOwed(order).owed > 0),
  ])
  expect(left, name).toEqual([])
  expectNothingToPayOut(parts, name)
}

describe.each(Object.entries(stories))('%s', (_, { kept, ...rest }) => {
  const story = { ...rest, isAtPickup: true }

  it('is never paid out, and ends as its advice says [J32]', async () => {
    const parts = await tell(story)
    for (const { knowsAll, name } of combinations(parts)) {
      await settle(parts)
      expect(await settle(parts), name).toEqual([])
      await parts.recover()
      expectNothingToPayOut(parts, name)
      const advice = adviceIn(parts)
      expect(advice, name).not.toMatch(/ledger|bank|charge|Stripe|lost-payments|audit\.md/)
      const hasOrders = parts.books().groups.filter(({ sellerOrders }) => sellerOrders.length > 0)
      if (parts.books().purchase?.state === 'completed' && advice !== '') {
        expect(advice, name).toContain('./agora refund')
        await refundPurchase(parts)
      }
      await finishOrders(parts)
      expectSoundEnd(parts, name)
      if (knowsAll && hasOrders.length === story.groups.length)
        expect(keptIn(parts), name).toBe(kept)
    }
  })

  it('comes to the same end wherever it is interrupted', async () => {
    const parts = await tell(story)
    for (const { restore, knowsAll, name } of combinations(parts)) {
      if (!knowsAll || differencesIn(parts).length === 0) continue
      const ends: unknown[] = []
      for (let calls = 0, isDone = false; !isDone; calls += 1) {
        restore()
        parts.callsLeft = calls
        await settle(parts).catch(() => undefined)
        isDone = parts.callsLeft >= 0
        parts.callsLeft = Number.POSITIVE_INFINITY
        await settle(parts)
        await parts.recover()
        const sold = parts.books().groups.flatMap(({ sales }) => sales.map((one) => one.refunded))
        ends.push([sentencesIn(parts), totalsIn(parts), sold])
      }
      expect(ends, name).toEqual(ends.map(() => ends.at(-1)))
    }
  })
})

it('a sale that is given up needs no provider [J33]', async () => {
  const parts = await tell({ groups: [1], isAtPickup: true })
  parts.moments[1]?.[0]?.()
  await settle(parts)
  expect(adviceIn(parts)).toContain(`./agora refund ${id}`)
  await refundPurchase(parts)
  expect(parts.books().refunds).toMatchObject([{ state: 'completed' }])
  expect(sentencesIn(parts)).toEqual([])
})

describe('an order whose purchase is lost', () => {
  async function losePurchase(acts: NonNullable<Story['acts']>): Promise<Parts> {
    const parts = await tell({ groups: [1], isAtPickup: true, acts })
    parts.moments[0]?.[0]?.()
    return parts
  }

  it('owes nothing for units that are cancelled before its payment [J33]', async () => {
    const parts = await losePurchase([])
    const told: string[] = []
    Object.assign(parts.ports, { tellOperator: (_: string, text: string) => told.push(text) })
    await act(parts, 'cancel')
    expect([await finishOrders(parts), keptIn(parts), told]).toEqual([0, 100, []])
  })

  it('can be taken back by the operator, unless it is paid [J33]', async () => {
    const [unpaid, paid] = [await losePurchase([]), await losePurchase(['ship'])]
    expect(adviceIn(unpaid)).toContain(`./agora refund ${id} --restock`)
    expect(adviceIn(paid)).not.toContain('./agora refund')
    for (const parts of [unpaid, paid]) await refundPurchase(parts)
    expectSoundEnd(unpaid, 'unpaid')
    expect([keptIn(unpaid), keptIn(paid)]).toEqual([0, 200])
  })
})
