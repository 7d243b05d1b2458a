/** What becomes of an order that is from before some of its refunds. */
import { expect, it } from 'vitest'
import { AppError } from '../../../../common/errors.ts'
import { allOf, earnedIn } from '../../../../common/ledger/entries.ts'
import { balances } from '../../../../db-products/ledger/tables.ts'
import { refunds as countedRefunds } from '../../../../db-products/sales/tables.ts'
import { ordersIn, type PurchaseBooks } from '../../../../operations/audit/checks/books.ts'
import { checkPurchase } from '../../../../operations/audit/checks/purchase.ts'
import { identityOf } from '../../../../operations/audit/difference.ts'
import { newWrite } from '../../../../operations/cluster/office/calls.ts'
import { adviceOn } from '../../../../operations/settle/advice.ts'
import { explainRepayment } from '../../../../operations/settle/lost-refunds.ts'
import { settlePurchase, termsOf } from '../../../../operations/settle/purchase.ts'
import { payDueRefund } from '../../../../purchases/drive-refund.ts'
import { MemoryTables } from '../../../../replication/state-machine/memory-tables.fixture.ts'
import { addressId, deadline, id, type Parts } from './parts.ts'
import { type Act, act, stocked, tell } from './stories.ts'

const postage = { seen: 30, paid: 30 }
const lineIn = (books: PurchaseBooks) => ordersIn(books)[0]?.lines[0]

/** The order is from before all refunds. With `isRecordLost`, so is the purchase. */
async function restored(acts: readonly Act[], { isRecordLost = false } = {}): Promise<Parts> {
  const parts = await tell({ groups: [1], postage, acts })
  const shipped = acts.filter((one) => one === 'ship').length
  parts.goBack(1, (books) => lineIn(books)?.shipped === shipped)
  if (isRecordLost) parts.goBack(0, ({ purchase }) => purchase?.state === 'completed')
  return parts
}

async function settle(parts: Parts): Promise<string[]> {
  const done: string[] = []
  for await (const step of settlePurchase(parts.books(), parts.steps)) done.push(step)
  return done
}

const differencesIn = (parts: Parts): string[] => checkPurchase(parts.books()).map(identityOf)
const repaid = ({ payments }: Parts): string[] =>
  payments.repaid.map(({ reference, amount }) => `${reference} ${amount.amount}`)

it('a lost sale is booked with its address, and the postage that was paid', async () => {
  const parts = await tell({ groups: [1], postage: { seen: 50, paid: 30 } })
  parts.goBack(1, ({ groups }) => groups[0]?.reservation?.state === 'held')
  parts.goBack(0, ({ purchase }) => purchase?.state === 'pending')
  await settle(parts)
  parts.moments[1]?.[2]?.()
  expect(await settle(parts)).toEqual(['booked the sale of 2 × 3-1'])
  const order = { state: 'open', postage: 30, address_id: addressId, is_restored: true }
  expect([ordersIn(parts.books()), differencesIn(parts)]).toMatchObject([[order], []])
})

it.each([
  ['cancel', { state: 'shipped', lines: [{ cancelled: 1, returned: 0 }] }],
  ['return', { state: 'open', lines: [{ cancelled: 0, returned: 1 }] }],
] as const)('a half shipped order catches up with a lost %s', async (lost, order) => {
  const parts = await restored(['ship', lost])
  await settle(parts)
  expect([ordersIn(parts.books()), differencesIn(parts)]).toMatchObject([[order], []])
})

it('a return that was asked for before the backup cannot be refunded again', async () => {
  const parts = await tell({ groups: [1], postage, acts: ['ship', 'ship', 'return'] })
  parts.goBack(1, (books) => JSON.stringify(ordersIn(books)).includes('requested'))
  await settle(parts)
  expect(ordersIn(parts.books())).toMatchObject([{ returns: [{ state: 'refunded' }] }])
})

it('the postage of a parcel that has left since the backup does not go back', async () => {
  const parts = await tell({ groups: [1], postage, acts: ['ship', 'ship', 'refund the sale'] })
  parts.goBack(1, (books) => lineIn(books)?.shipped === 0)
  await settle(parts)
  await parts.recover()
  expect([repaid(parts), differencesIn(parts)]).toEqual([['r 200'], []])
})

it('the next cancellation of a settled order has a new id, and is paid', async () => {
  const parts = await restored(['cancel'], { isRecordLost: true })
  expect(await settle(parts)).toEqual(['booked refund order-1-1 of 1 × 3-1, without restocking'])
  await act(parts, 'cancel the rest')
  expect([repaid(parts), differencesIn(parts)]).toEqual([['order-1-1 100', 'order-1-2 130'], []])
})

it.each([false, true])(
  'a lost amount is not taken for the unit that costs as much; its record is lost: %s [J14]',
  async (isRecordLost) => {
    const parts = await restored(['ship', 'ship', 'an amount'], { isRecordLost })
    await settle(parts)
    await parts.recover()
    expect([repaid(parts), differencesIn(parts)]).toEqual([['order-1-1-a100 100'], []])
    expect(ordersIn(parts.books())).toMatchObject([
      { lines: [{ returned: 0, refunded: 0 }], rebates: { refunded: { adjustment: 100 } } },
    ])
  },
)

it.each<[string, readonly Act[]]>([
  ['an amount', ['ship', 'a small amount']],
  ['an amount, and a unit that it has reduced', ['ship', 'ship', 'an amount', 'return']],
  ['what a dispute has paid', ['ship', 'ship', 'dispute of a unit lost', 'a small amount']],
  ['a late win', ['ship', 'ship', 'dispute of a unit lost', 'a small amount', 'dispute won']],
])('an order that is booked anew counts %s [J14]', async (_, acts) => {
  const parts = await tell({ groups: [1], postage, acts })
  const money = () => [
    repaid(parts),
    parts.products[0]?.tables.all(balances).map(({ totals }) => earnedIn(allOf(totals))),
    ordersIn(parts.books()).map(({ rebates, disputes }) => [
      rebates?.refunded.adjustment,
      disputes?.[0]?.setOff ?? 0,
    ]),
  ]
  const [before, lostId] = [money(), ordersIn(parts.books())[0]?.id]
  parts.moments[1]?.[stocked]?.()
  await settle(parts)
  if (acts.includes('dispute won')) await act(parts, 'dispute won')
  await parts.recover()
  expect(ordersIn(parts.books())[0]?.id).not.toBe(lostId)
  expect([money(), differencesIn(parts)]).toEqual([before, []])
})

it('a late win is paid once, whichever moments the groups go back to [R10]', async () => {
  const parts = await tell({ groups: [1], postage, acts: ['dispute lost', 'dispute won'] })
  const [ofCustomers = [], ofProducts = []] = parts.moments
  const once = ['won-1-0-0-again 230']
  let tried = 0
  for (const [first, customers] of ofCustomers.entries()) {
    for (const [second, products] of ofProducts.entries()) {
      for (const goBack of [customers, products, parts.moments[3]?.at(-1)]) goBack?.()
      const books = parts.books()
      // A backup never has an order that has counted a refund which its purchase lacks.
      const known = books.refunds.filter(({ state }) => state !== 'pending').length
      const [order] = ordersIn(books)
      const counted = parts.products[0]?.tables.all(countedRefunds).length ?? 0
      if (books.purchase?.state !== 'completed' || !order || counted > known) continue
      await settle(parts)
      await parts.recover()
      if (books.refunds.length === 0 && !order.disputes) continue
      await act(parts, 'dispute won')
      const found = [repaid(parts), differencesIn(parts), ordersIn(parts.books())[0]?.postage_state]
      expect(found, `moments ${first} and ${second}`).toEqual([once, [], 'refunded'])
      tried += 1
    }
  }
  expect(tried).toBeGreaterThan(20)
})

it('a dispute does not pay again for a refund that a restore has lost [J16]', async () => {
  const acts = ['ship', 'ship', 'dispute of a unit lost', 'return'] as const
  const parts = await tell({ groups: [1], postage, acts })
  parts.goBack(1, (books) => Boolean(ordersIn(books)[0]?.disputes))
  await settle(parts)
  await act(parts, 'return')
  expect([repaid(parts), differencesIn(parts)]).toEqual([['order-1-2 100'], []])
})

function tellBank(parts: Parts, news: object) {
  const orderId = ordersIn(parts.books())[0]?.id ?? 0
  return parts.steps.products[0]?.noteDispute(
    { context: newWrite(), orderId, ...news },
    { deadline },
  )
}

it('news that is older than an open dispute does not end it [R10]', async () => {
  const parts = await tell({ groups: [1], postage, acts: ['ship'] })
  await tellBank(parts, { disputeId: 'dp_1', state: 'open', seenAtUnixMs: 30 })
  await tellBank(parts, { disputeId: 'dp_1', state: 'won', seenAtUnixMs: 20 })
  expect(ordersIn(parts.books())).toMatchObject([{ disputes: [{ state: 'open' }] }])
})

it('a second lost dispute pays first for a late win, and once after a restore [R10]', async () => {
  const acts = [
    'ship',
    'ship',
    'dispute of a unit lost',
    'return',
    'another dispute',
    'dispute won',
  ] as const
  const parts = await tell({ groups: [1], postage, acts })
  const paid = repaid(parts)
  expect(paid).toEqual([expect.stringMatching(/ 60$/)])
  parts.goBack(1, (books) => ordersIn(books)[0]?.disputes?.length === 2)
  await settle(parts)
  await act(parts, 'dispute won')
  await parts.recover()
  expect([repaid(parts), differencesIn(parts)]).toEqual([paid, []])
  expect(ordersIn(parts.books())[0]?.disputes).toMatchObject([{ setOff: 0 }, { setOff: 40 }])
})

it('an appeal that was paid since the backup has nothing left to appeal [R9]', async () => {
  const acts = ['ship', 'ship', 'appeal a part', 'pay the appeal'] as const
  const parts = await tell({ groups: [1], postage, acts })
  parts.goBack(1, (books) => JSON.stringify(ordersIn(books)).includes('appealed'))
  await settle(parts)
  const [orderReturn] = ordersIn(parts.books())[0]?.returns ?? []
  expect([orderReturn, differencesIn(parts)]).toMatchObject([{ state: 'refunded' }, []])
  expect(orderReturn).not.toHaveProperty('amount')
})

it('a refund that is due waits for a customers group that is not filled yet [R3]', async () => {
  const parts = await tell({ groups: [1], postage, acts: ['cancel'] })
  parts.goBack(3, ({ payment }) => payment?.status === 'APPROVED')
  parts.goBack(1, (books) => ordersIn(books)[0]?.refunds.length === 1)
  parts.customers.restore(new MemoryTables())
  await parts.recover()
  parts.goBack(0, ({ purchase }) => purchase?.state === 'completed')
  await parts.recover()
  expect([repaid(parts), differencesIn(parts)]).toEqual([['order-1-1 100'], []])
})

/** One round of a buyer server that does not find the purchase. */
async function recoverWithoutPurchase(parts: Parts): Promise<void> {
  const get = () => Promise.reject(new AppError('PURCHASE_NOT_FOUND'))
  const ports = { ...parts.ports, records: { ...parts.ports.records, get } }
  for (const due of await ports.reservations.listDueRefunds(10, deadline)) {
    await payDueRefund(due, ports, deadline)
  }
}

it('the order of a lost purchase says why its refund is still owed [R6]', async () => {
  const parts = await tell({ groups: [1], postage, acts: ['cancel'] })
  parts.goBack(3, ({ payment }) => payment?.status === 'APPROVED')
  parts.goBack(1, (books) => ordersIn(books)[0]?.refunds.length === 1)
  await recoverWithoutPurchase(parts)
  expect(ordersIn(parts.books())[0]).toMatchObject({
    refunds: [],
    repayments: [{ outcome: 'failed', amount: 100, text: expect.stringMatching(/has lost/) }],
  })
})

it.each(['amount', 'reversal'])(
  "a lost purchase does not fail the %s that the buyer's bank has moved [J16]",
  async (kind) => {
    const acts = ['ship', 'ship', 'dispute lost', 'an amount', 'dispute won'] as const
    const parts = await tell({ groups: [1], postage, acts })
    const books = parts.goBack(1, (one) => ordersIn(one)[0]?.refunds[0]?.kind === kind)
    await recoverWithoutPurchase(parts)
    const [order] = ordersIn(parts.books())
    expect(order?.refunds.map((due) => due.kind)).not.toContain(kind)
    expect(order).not.toHaveProperty('repayments.0')
    expect(order?.disputes).toEqual(ordersIn(books)[0]?.disputes)
  },
)

it('a cancellation that is repeated before settling is not paid again', async () => {
  const parts = await restored(['cancel'], { isRecordLost: true })
  await act(parts, 'cancel')
  expect([repaid(parts), differencesIn(parts)]).toEqual([['order-1-1 100'], []])
})

it('a larger one under the id of a recorded refund gets the rest', async () => {
  const parts = await restored(['cancel'])
  await act(parts, 'cancel the rest')
  await settle(parts)
  expect([repaid(parts), differencesIn(parts)]).toEqual([['order-1-1 100', 'order-1-0 130'], []])
})

it('a larger one under an id that only the payment service has is named', async () => {
  const parts = await restored(['cancel'], { isRecordLost: true })
  Object.assign(parts.ports, {
    payments: { ...parts.steps.payments, refundPayment: async () => 'OTHER_AMOUNT' },
  })
  await act(parts, 'cancel the rest')
  expect([await settle(parts), repaid(parts)]).toEqual([[], ['order-1-1 100']])
  expect(differencesIn(parts)).toContain(`refund-failed ${id} 1 3-1`)
  expect(adviceOn(parts.books(), checkPurchase(parts.books())).join()).toContain('retry-refund')
})

it('an amount tells several units, but not which of two items with one price', async () => {
  const parts = await tell({ groups: [1] })
  const bought = await parts.ports.records.get(id, deadline)
  const explain = (prices: readonly number[], amount: number) => {
    const lines = bought.lines.flatMap(({ reserved, ...line }) =>
      prices.map((price, place) => ({
        ...line,
        itemId: `3-${place + 1}`,
        ...(reserved && { reserved: { ...reserved, price: { amount: price, currency: 'USD' } } }),
      })),
    )
    const repayment = { reference: 'order-9-1', amount }
    return explainRepayment(repayment, { ...bought, lines }, parts.books())?.lines
  }
  expect(explain([100, 70, 45], 240)).toEqual([
    { itemId: '3-1', quantity: 1 },
    { itemId: '3-2', quantity: 2 },
  ])
  expect([explain([100, 100], 100), explain([100, 70], 71)]).toEqual([undefined, undefined])
})

it("a partner's postage that has fallen is known from its trade", async () => {
  const parts = await tell({ groups: [1], postage })
  const { groups, payment, ...rest } = parts.goBack(0, ({ purchase }) => purchase !== null)
  const { delivery, ...opened } = await parts.ports.records.get(id, deadline)
  const seen = ['nord/7', 'nord/8'].map((sender) => ({ sender, amount: 50, lines: [] }))
  const parcels = [7, 8].map((sellerId) => ({ sellerId, postage: sellerId }))
  const trades = [{ partner: 'nord', lines: [], parcels }]
  const books = {
    ...rest,
    groups: groups.map((one, place) => (place === 0 ? { ...one, trades } : one)),
    payment: { ...payment, amount: 245 },
  }
  const purchase = { ...opened, ...(delivery && { delivery: { ...delivery, postage: seen } }) }
  const terms = await termsOf(purchase, books as unknown as PurchaseBooks, parts.steps)
  expect(terms?.postage?.map(({ amount }) => amount)).toEqual([30, 7, 8])
})
