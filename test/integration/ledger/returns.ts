/** What returns, amounts and disputes do to the money of an order, and to the operator's lists. */
import { expect, it } from 'vitest'
import { type Group, HOLD_MS } from './group.ts'

const DAY_MS = 86_400_000
const nothing = { late: 0, claim: 0, refund: 0, dispute: 0 }
const legal = { name: 'Mugs Ltd', addressLines: ['1 Kiln Lane'], taxId: '', taxPpm: 190_000 }

/** Two units at 20.00, with 5.00 of postage and a commission of a tenth. */
async function withOrder(group: Group, sale: Parameters<Group['sell']>[0] = {}) {
  const { apply, calls, client } = group
  const order = await group.sell({ quantity: 2, price: 2_000, postage: 500, ...sale })
  const { orderId } = order.own
  const due = async () => (await calls.listOrdersToRefund({ limit: 9 })).refunds
  return {
    ...order,
    orderId,
    due,
    named: (quantity: number) =>
      order.units(quantity).map(({ itemId }) => ({ itemId: `3-${itemId.serial}`, quantity })),
    requestReturn: (units: number) =>
      apply({
        type: 'requestReturn',
        orderId,
        buyerId: 4,
        lines: order.units(units),
        reason: 'Lost',
      }),
    answer: (stage: string, more: object) =>
      calls.answerReturn({
        ...{
          orderId,
          number: 1,
          stage,
          words: 'So.',
          restock: false,
          withPostage: false,
          amount: 0,
        },
        ...more,
      }),
    change: (stage: string) =>
      calls.changeReturn({ orderId, buyerId: 4, number: 1, stage, words: 'No.' }),
    decide: (more: object) =>
      calls.refundOrder({
        ...{ orderId, shipped: [], open: [], postage: 0, amount: 0, restock: false, remark: '' },
        ...more,
      }),
    dispute: (state: string, seenAtUnixMs = 0) =>
      calls.noteDispute({ orderId, disputeId: 'dp_1', state, amount: 4_500, seenAtUnixMs }),
    /** As a buyer server does when the buyer has the money. */
    async payDue(): Promise<void> {
      for (const { id: refundId, lines, postageOf, decision } of await due()) {
        const refund = { refundId, purchaseId: order.purchaseId, lines, postageOf, decision }
        await calls.countRefund({ ...refund, restock: false, isReturn: false })
      }
    },
    waiting: () => calls.countWaitingOrders({}),
    async mails(kind: string): Promise<string[]> {
      const sql = "SELECT role FROM state.mails WHERE cause ->> 'kind' = $1 ORDER BY id"
      return (await client.query(sql, [kind])).rows.map(({ role }) => role)
    },
  }
}

const both = ['seller', 'buyer']

export function returnTests(open: (options?: object) => Promise<Group>): void {
  it('"it never came" holds that money, however long the seller is silent [J16]', async () => {
    const group = await open()
    const order = await withOrder(group)
    await order.ship()
    await order.requestReturn(1)
    await group.jump(8 * DAY_MS)
    expect(await group.totals()).toMatchObject({ available: 1_800, pending: 2_300 })
    await order.change('withdrawn')
    expect(await group.totals()).toMatchObject({ available: 4_100, pending: 0 })
  })

  it('the operator is shown an order and a return that have waited for 60 days [J17]', async () => {
    const group = await open()
    const order = await withOrder(group)
    await order.ship(1)
    await order.requestReturn(1)
    await group.jump(2 * DAY_MS)
    expect(await order.mails('reminder')).toEqual([])
    await group.jump(2 * DAY_MS)
    expect(await order.waiting()).toEqual(nothing)
    await group.jump(56 * DAY_MS)
    expect(await order.mails('reminder')).toEqual(['seller', 'seller'])
    expect(await order.waiting()).toEqual({ ...nothing, late: 1, claim: 1 })
    const listed = await group.calls.listWaitingOrders({ trouble: 'claim', cursor: '', limit: 9 })
    expect(listed.orders).toMatchObject([{ id: order.orderId }])
    await order.answer('refunded', {})
    await order.decide({ open: order.named(1) })
    await order.payDue()
    expect(await order.waiting()).toEqual(nothing)
    expect(await group.totals()).toMatchObject({ goods: 0, postage: 500 })
  })

  it('an appeal holds the money again, and the operator has the last word [J15, J16]', async () => {
    const group = await open()
    const order = await withOrder(group)
    await order.ship()
    await group.pass(HOLD_MS)
    await order.requestReturn(2)
    await order.answer('accepted', { sellerId: 7 })
    await group.jump(20 * DAY_MS)
    expect(await order.waiting()).toEqual(nothing)
    await order.answer('declined', { sellerId: 7 })
    expect(await group.totals()).toMatchObject({ available: 4_100 })
    await order.change('appealed')
    expect(await group.totals()).toMatchObject({ available: 0 })
    expect(await order.waiting()).toEqual({ ...nothing, claim: 1 })
    const refused = { code: 'NOT_RETURNABLE' }
    await expect(order.answer('declined', { sellerId: 7 })).rejects.toMatchObject(refused)
    await order.answer('declined', {})
    await expect(order.change('appealed')).rejects.toMatchObject(refused)
    await expect(order.requestReturn(1)).rejects.toMatchObject(refused)
    expect(await group.totals()).toMatchObject({ available: 4_100 })
    expect(await order.mails('claim')).toEqual(['buyer', 'buyer', ...both, ...both])
  })

  it('a unit whose return was declined is refunded once, however it is asked for again [J15]', async () => {
    const group = await open()
    const refused = { code: 'NOT_RETURNABLE' }
    for (const way of ['the seller relents', 'the buyer asks again']) {
      const order = await withOrder(group)
      await order.ship()
      await order.requestReturn(1)
      await order.answer('declined', { sellerId: 7 })
      if (way === 'the buyer asks again') await order.requestReturn(1)
      await order.decide({ sellerId: 7, shipped: order.named(1) })
      await expect(order.change('appealed'), way).rejects.toMatchObject(refused)
      await expect(order.answer('refunded', {}), way).rejects.toMatchObject(refused)
    }
  })

  it('a capped refund that has failed stays capped when its parts are refunded [J14]', async () => {
    const group = await open()
    const order = await withOrder(group)
    const { orderId } = order
    await order.decide({ amount: 4_200 })
    await order.payDue()
    await order.decide({ open: order.named(2), postage: 300 })
    const [{ id: refundId = '' } = {}] = await order.due()
    await group.calls.closeOrderRefund({ refundId, orderId })
    const parts = { lines: order.named(2), from: '', withPostage: true, restock: false }
    const { refund } = await group.calls.refundSales({ orderId, refundId: 'r1', ...parts })
    expect(refund).toMatchObject({ decision: { rebate: { adjustment: -4_000, postage: 300 } } })
  })

  it('commission, tax and the credit note follow an amount, which caps later refunds [J14, M17]', async () => {
    const group = await open()
    await group.calls.setLegalDetails({ sellerId: 7, legal })
    const order = await withOrder(group)
    await order.ship()
    await group.pass(HOLD_MS)
    await order.decide({ sellerId: 7, amount: 300 })
    expect(await group.totals()).toMatchObject({ available: 3_830, pending: 270 })
    await order.payDue()
    expect(await group.totals()).toMatchObject({ goods: 3_700, commission: 370, pending: 0 })
    await expect(order.decide({ amount: 4_201 })).rejects.toMatchObject({ code: 'NOT_REFUNDABLE' })
    await order.requestReturn(2)
    await order.answer('refunded', { withPostage: true })
    await order.payDue()
    expect(await order.receipt()).toMatchObject({
      receipt: { total: 4_500, tax: 718 },
      creditNotes: [
        { lines: [], adjustment: 300, total: 300, tax: 48 },
        { postage: 500, adjustment: -300, total: 4_200, tax: 670 },
      ],
    })
    expect(Object.values((await group.totals()) ?? {}).filter(Boolean)).toEqual([])
  })

  it('a refund that has failed is listed, and is not paid out, until it is tried again [J17, R6]', async () => {
    const group = await open()
    const order = await withOrder(group)
    await order.ship()
    await group.pass(HOLD_MS)
    await order.decide({ postage: 200, amount: 300 })
    const [{ id: refundId = '' } = {}] = await order.due()
    await group.calls.closeOrderRefund({ refundId, orderId: order.orderId })
    expect(await order.waiting()).toEqual({ ...nothing, refund: 1 })
    expect(await group.totals()).toMatchObject({ available: 3_630 })
    await group.calls.repeatRefunds({ orderId: order.orderId, isPaidElsewhere: false })
    await order.payDue()
    expect(await order.waiting()).toEqual(nothing)
    expect(await group.totals()).toMatchObject({ available: 3_630, pending: 0 })
  })

  it('a failed refund keeps its reason, and each side gets two mails a day at most [R6]', async () => {
    const group = await open()
    const order = await withOrder(group)
    const { orderId } = order
    await order.decide({ amount: 300 })
    for (const failure of ['First.', 'Second.', 'Third.']) {
      const [{ id: refundId = '' } = {}] = await order.due()
      for (const _ of [1, 2]) await group.calls.closeOrderRefund({ refundId, orderId, failure })
      await group.calls.repeatRefunds({ orderId, isPaidElsewhere: false })
    }
    const { order: shown } = await group.calls.getOrder(order.own)
    expect(shown?.repayments.map(({ text }) => text)).toEqual(['First.', 'Second.', 'Third.'])
    expect(await order.mails('unrefunded')).toEqual([...both, ...both])
  })

  it.each([false, true])(
    'a unit whose refund has failed is restocked once, if that refund has restock %s [R1]',
    async (restock) => {
      const group = await open()
      const order = await withOrder(group)
      const { orderId } = order
      await order.ship()
      await order.decide({ shipped: order.named(1), restock })
      const [{ id: refundId = '' } = {}] = await order.due()
      await group.calls.closeOrderRefund({ refundId, orderId })
      const again = { lines: order.named(1), from: '', withPostage: false, restock: true }
      await group.calls.refundSales({ orderId, refundId: 'r1', ...again })
      const { rows } = await group.client.query('SELECT quantity FROM state.items')
      expect(rows).toEqual([{ quantity: 1 }])
    },
  )

  it('an amount from before the upgrade caps its line, and its credit note stays [R7]', async () => {
    const group = await open({ version: 20 })
    const others = [{ name: 'Lamp', price: 2_000, quantity: 1, details: {} }]
    const order = await withOrder(group, { quantity: 1, others })
    await order.ship()
    await order.requestReturn(1)
    await order.answer('refunded', { sellerId: 7, amount: 1_500 })
    await order.payDue()
    await group.upgrade()
    await order.change('appealed')
    await order.answer('refunded', {})
    await order.payDue()
    expect((await order.receipt())?.creditNotes).toMatchObject([{ total: 1_500 }, { total: 500 }])
    expect(await group.totals()).toMatchObject({ goods: 2_000, commission: 200 })
  })

  it('a late win waits for refunds, and news that is older changes nothing [R10]', async () => {
    const group = await open()
    const order = await withOrder(group)
    await order.dispute('lost', 2)
    await expect(order.dispute('won', 3)).rejects.toMatchObject({ code: 'NOT_REFUNDABLE' })
    await order.payDue()
    await order.dispute('won', 1)
    expect(await order.due()).toEqual([])
    await order.dispute('won', 3)
    await order.dispute('lost', 2)
    const reversal = { kind: 'reversal', rebate: { postage: -500, adjustment: -4_000 } }
    expect(await order.due()).toMatchObject([{ decision: reversal }])
    await order.payDue()
    const again = { isPaidElsewhere: false, rebate: { postage: 500, adjustment: 4_000 } }
    expect(await order.due()).toMatchObject([{ decision: again }])
    expect(await group.totals()).toMatchObject({ available: 0, pending: 4_100 })
    await order.payDue()
    expect(Object.values((await group.totals()) ?? {}).filter(Boolean)).toEqual([])
    expect(await order.waiting()).toEqual(nothing)
  })

  it('a late win gives the seller back what was charged before the upgrade [R10]', async () => {
    const group = await open({ version: 20 })
    const order = await withOrder(group)
    const { orderId } = order
    await order.ship()
    await order.dispute('lost')
    await order.decide({ amount: 300 })
    await group.calls.decideDispute({ orderId, borneBy: 'seller' })
    await order.payDue()
    expect(await group.totals()).toMatchObject({ available: 0, pending: 0 })
    await group.upgrade()
    const won = { state: 'won', amount: 0, seenAtUnixMs: 1, charged: 4_200 }
    await group.calls.noteDispute({ orderId, disputeId: 'dp_1', ...won })
    await order.payDue()
    const again = { isPaidElsewhere: false, rebate: { postage: 0, adjustment: 300 } }
    expect(await order.due()).toMatchObject([{ decision: again }])
    await order.payDue()
    expect(await group.totals()).toMatchObject({ goods: 3_700, postage: 500, commission: 370 })
  })

  it('a dispute holds all the money of its order until it is won [J16]', async () => {
    const group = await open()
    const order = await withOrder(group)
    await order.ship()
    await order.dispute('open')
    await group.pass(HOLD_MS)
    expect(await group.totals()).toMatchObject({ available: 0, pending: 4_100 })
    await order.dispute('won')
    await order.dispute('open')
    expect(await group.totals()).toMatchObject({ available: 4_100, pending: 0 })
  })

  it.each([
    ['seller', 0],
    ['marketplace', 2_300],
  ])('a lost dispute stops the order, and the %s bears the rest [J16]', async (borneBy, gets) => {
    const group = await open()
    const order = await withOrder(group)
    const paidElsewhere = [{ decision: { isPaidElsewhere: true } }]
    await order.ship(1)
    await order.dispute('lost')
    await expect(order.ship(1)).rejects.toMatchObject({ code: 'ORDER_NOT_OPEN' })
    expect(await order.due()).toMatchObject(paidElsewhere)
    await order.payDue()
    await group.pass(HOLD_MS)
    expect(await group.totals()).toMatchObject({ available: 0, pending: 2_300 })
    expect(await order.waiting()).toEqual({ ...nothing, dispute: 1 })
    await group.calls.decideDispute({ orderId: order.orderId, borneBy })
    expect(await order.due()).toMatchObject(gets === 0 ? paidElsewhere : [])
    await order.payDue()
    expect(await group.totals()).toMatchObject({ available: gets, pending: 0 })
    expect(await order.waiting()).toEqual(nothing)
  })

  it('a return from before the upgrade is held, and a refund from then answers it [J13, J16]', async () => {
    const group = await open({ version: 14 })
    const order = await withOrder(group)
    await order.ship()
    await order.requestReturn(1)
    await group.pass(HOLD_MS)
    expect(await group.totals()).toMatchObject({ available: 4_100 })
    await group.upgrade()
    expect(await group.totals()).toMatchObject({ available: 1_800 })
    await order.refund(1)
    await expect(order.answer('refunded', {})).rejects.toMatchObject({ code: 'NOT_RETURNABLE' })
    expect(await group.totals()).toMatchObject({ available: 2_300, pending: 0 })
  })
}
