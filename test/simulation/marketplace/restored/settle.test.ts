/** Settles purchases whose parts are restored from every combination of their moments. */
import { describe, expect, it } from 'vitest'
import { openRefundOf } from '../../../../purchases/drive-refund.ts'
import { allOf, earnedIn } from '../../../../common/ledger/entries.ts'
import { balances } from '../../../../db-products/ledger/tables.ts'
import { leftOf, ordersIn } from '../../../../operations/audit/checks/books.ts'
import { checkPurchase } from '../../../../operations/audit/checks/purchase.ts'
import { identityOf } from '../../../../operations/audit/difference.ts'
import { addsUpAtRest, termsOf } from '../../../../operations/audit/equation.ts'
import { adviceOn, usualAdvice } from '../../../../operations/settle/advice.ts'
import { giveBack } from '../../../../operations/settle/settle.ts'
import { settlePurchase } from '../../../../operations/settle/purchase.ts'
import type { Settling } from '../../../../operations/settle/steps.ts'
import { newWrite, withDeadline } from '../../../../operations/cluster/office/calls.ts'
import { checkDocuments } from '../money/documents.ts'
import { portion, sumOf } from '../money/expected.ts'
import { deadline, id, type Parts } from './parts.ts'
import { act, type Story, stocked, tell } from './stories.ts'

const postage = { seen: 30, paid: 30 }

const stories: Readonly<Record<string, Story>> = {
  'a purchase at a fallen price, with two refunds': { groups: [1], price: 90, isRefunded: true },
  'a purchase in two groups, with postage': { groups: [1, 2], postage },
  'an order that is cancelled in two steps': {
    groups: [1],
    postage,
    acts: ['cancel', 'cancel the rest'],
  },
  'one that is half shipped, and then cancelled and returned': {
    groups: [1],
    postage,
    acts: ['ship', 'cancel', 'return'],
  },
  'one whose sale is refunded before it has left': {
    groups: [1],
    postage,
    acts: ['refund the sale'],
  },
  'one that waits in the queue and for a review': {
    groups: [1],
    isQueued: true,
    review: 'approved',
    postage,
  },
  'one that a review refuses': { groups: [1, 2], isQueued: true, review: 'refused' },
  'one whose card is declined': { groups: [1], isDeclined: true },
}

/** Puts the parts into each combination. It yields a function that does so again, and its name. */
function* combinations({ moments }: Parts, { acts }: Story) {
  const all = moments.reduce<number[][]>(
    (some, own) => some.flatMap((places) => own.map((_, place) => [...places, place])),
    [[]],
  )
  // The other stories have the steps of buying.
  const isAboutOrder = ([customers = 0, products = 0, , ledger = 0]: number[]): boolean =>
    ledger > 0 && ![2, 3].includes(customers) && ![1, 3].includes(products)
  for (const places of acts ? all.filter(isAboutOrder) : all) {
    const restore = (): void => {
      for (const [part, place] of places.entries()) moments[part]?.[place]?.()
    }
    restore()
    const hasWholeLedger = places[3] === (moments[3]?.length ?? 0) - 1
    yield { places, restore, hasWholeLedger, name: `moments ${places.join(', ')}` }
  }
}

async function all(settling: Settling): Promise<string[]> {
  const steps: string[] = []
  for await (const step of settling) steps.push(step)
  return steps
}

const differencesIn = (parts: Parts): string[] => checkPurchase(parts.books()).map(identityOf)

async function settle(parts: Parts): Promise<string[]> {
  if (differencesIn(parts).length === 0) return []
  return await all(settlePurchase(parts.books(), parts.steps))
}

function outcomeOf(parts: Parts) {
  const { purchase, refunds, payment, groups } = parts.books()
  return {
    state: purchase?.state,
    refunds: refunds.map(({ id, state }) => [id, state]),
    kept: payment?.status === 'APPROVED' ? leftOf(payment) : 0,
    sales: groups.map(({ sales }) => sales.map(({ price, refunded }) => [price, refunded])),
    earned: parts.products.map(({ tables }) =>
      sumOf(tables.all(balances), ({ totals }) => earnedIn(allOf(totals))),
    ),
    orders: ordersIn({ groups }).map(({ state, lines, postage, postage_state, address_id }) => {
      const refunded = lines.map((line) => line.refunded)
      return { isOpen: state === 'open', refunded, postage, postage_state, address_id }
    }),
  }
}

/** E6, M5, M17. Whatever keeps the sum from adding up is named to the operator. */
function expectSoundBooks(parts: Parts, name: string): void {
  const all = parts.products.map(({ tables }) => tables)
  expect(all.flatMap(checkDocuments), name).toEqual([])
  if (differencesIn(parts).length > 0) return
  const rows = all.flatMap((tables) => tables.all(balances))
  const terms = termsOf({ purchases: [parts.books()], balances: rows, partnerPayments: [] })
  expect([addsUpAtRest(terms), terms.earlierSales], name).toEqual([true, 0])
}

/** As `./agora refund --restock`. All money goes back, and a purchase without a record is done with. */
async function expectRefund(parts: Parts, name: string): Promise<void> {
  const { purchase } = parts.books()
  const giveAllBack = () => all(giveBack(parts.books(), { restock: true }, parts.steps))
  if (purchase?.state !== 'completed') {
    expect(await giveAllBack(), name).not.toEqual([])
    expect(await giveAllBack(), name).toEqual([])
  } else if (outcomeOf(parts).kept > 0) {
    const refund = { context: newWrite(), refundId: 'rest', purchaseId: id, restock: true }
    await parts.steps.customers.openRefund(refund, withDeadline())
    await parts.recover()
  }
  expect(outcomeOf(parts).kept, name).toBe(0)
  if (purchase === null) expect(differencesIn(parts), name).toEqual([])
  if (purchase?.state !== 'completed' || parts.books().payment?.status !== 'APPROVED') return
  await settle(parts)
  expect(differencesIn(parts).join(), name).not.toContain('reservation-state')
}

describe.each(Object.entries(stories))('%s', (_, story) => {
  it('ends, holds nothing, and has no difference but those that are named', async () => {
    const parts = await tell(story)
    const truth = { ...outcomeOf(parts), payment: parts.books().payment }
    // It is 12.5 % of each line of two units.
    const commission = sumOf(truth.sales.flat(), ([price = 0, refunded = 0]) => {
      const whole = portion(2 * price, 1, 8)
      return whole - portion(whole, refunded, 2)
    })
    expect(sumOf(truth.earned, (amount) => amount)).toBe(truth.kept - commission)
    let settled = 0
    for (const { places, hasWholeLedger, name } of combinations(parts, story)) {
      const before = parts.books()
      if ((await settle(parts)).length > 0) settled += 1
      const named = differencesIn(parts)
      const advice = adviceOn(parts.books(), checkPurchase(parts.books()))
      expect(advice, name).not.toContain(usualAdvice)
      expect(await settle(parts), name).toEqual([])
      await parts.recover()

      const { payment, groups } = parts.books()
      // A ledger that has lost the payment declines its refunds.
      const left = differencesIn(parts).filter(
        (one) => before.payment || !/^refund-failed/.test(one),
      )
      expect(named, name).toEqual(expect.arrayContaining(left))
      expect(
        groups.map(({ reservation }) => reservation?.state),
        name,
      ).not.toContain('held')
      if (named.length === 0) expect(payment?.status, name).not.toBe('AUTHORIZED')
      // No money goes back that has not gone back before, and none is taken that was not.
      expect(truth.payment?.refunds, name).toEqual(
        expect.arrayContaining([...(payment?.refunds ?? [])]),
      )
      if (before.payment?.status === 'APPROVED') expect(payment?.status, name).toBe('APPROVED')
      if (truth.state === 'failed') expect([outcomeOf(parts).kept, named], name).toEqual([0, []])

      if (advice.join().includes('Ask the seller to repeat')) {
        await act(parts, 'cancel')
        await settle(parts)
        expect([differencesIn(parts), parts.books().payment], name).toEqual([[], payment])
      } else if (before.purchase !== null && hasWholeLedger && (places[1] ?? 0) >= stocked) {
        expect([named, { ...outcomeOf(parts), payment }], name).toEqual([[], truth])
      }
      if (advice.join().includes('./agora refund')) await expectRefund(parts, name)
      expectSoundBooks(parts, name)
    }
    expect(settled).toBeGreaterThan(0)
  })

  it('comes to the same end wherever it is interrupted', async () => {
    const parts = await tell(story)
    for (const { places, restore, hasWholeLedger, name } of combinations(parts, story)) {
      // Some moments of the products will do: no item, its units, the hold, a refund.
      const isChosen = hasWholeLedger && (places[1] ?? 0) % (story.acts ? 5 : 2) === 0
      if (!isChosen || differencesIn(parts).length === 0) continue
      const ends: unknown[] = []
      for (let calls = 0, isDone = false; !isDone; calls += 1) {
        restore()
        parts.callsLeft = calls
        await settle(parts).catch(() => undefined)
        isDone = parts.callsLeft >= 0
        parts.callsLeft = Number.POSITIVE_INFINITY
        await settle(parts)
        await parts.recover()
        ends.push(outcomeOf(parts))
      }
      expect(ends, name).toEqual(ends.map(() => ends.at(-1)))
    }
  })
})

it('an order that nobody can deliver is not tried for ever if its purchase is lost', async () => {
  const parts = await tell({ groups: [1] })
  parts.moments[0]?.[0]?.()
  const told: string[] = []
  const ports = { ...parts.ports, tellOperator: (_: string, text: string) => void told.push(text) }
  const units = { id: 'store-order-1', purchaseId: id, lines: [], reason: 'It is gone.' }
  expect(await openRefundOf(units, ports, deadline)).toBe(true)
  expect(told).toEqual([expect.stringContaining(`./agora refund ${id}`)])
})
