/** Test money and going live: the office's work on two products groups, with their SQL. */
import { expect, it } from 'vitest'
import { AppError } from '../../../common/errors.ts'
import type { Mode } from '../../../common/ledger/modes.ts'
import { monthOf } from '../../../common/trades.ts'
import { productsViews } from '../../../db-products/audit/views.ts'
import { asJson } from '../../../db-products/consortium/messages.ts'
import { consortiumQueries } from '../../../db-products/consortium/queries.ts'
import { routeProducts } from '../../../db-products/groups/router.ts'
import { answerPartner } from '../../../integrations/consortium/answer.ts'
import { identityOf, signRequest } from '../../../integrations/consortium/signatures.ts'
import { fetchBankFile } from '../../../office/work/money/bank-file.ts'
import { decideUnclear, goLive } from '../../../office/work/money/going-live.ts'
import { makeRun } from '../../../office/work/money/runs.ts'
import { bookPartnerPayment } from '../../../office/work/money/statements.ts'
import { readSums } from '../../../office/work/money/sums.ts'
import { commandLineCall, type Office } from '../../../office/work/office.ts'
import { checkLedger } from '../../../operations/audit/checks/money.ts'
import { testMoneyPaid } from '../../../operations/audit/checks/modes.ts'
import { silent } from '../../../platform/testing/log.ts'
import { recordsSql } from '../../../replication/audit/views.ts'
import { bank, type Group, HOLD_MS } from './group.ts'
import { atPickup, openBakery } from './pickups.ts'

const withKey = (secretKey: string) => ({ paymentProvider: 'stripe', stripe: { secretKey } })
const settings = {
  demo: { paymentProvider: 'mock', isPublic: false },
  mock: { paymentProvider: 'mock', isPublic: true },
  testKey: { ...withKey('sk_test_1'), isPublic: true },
  live: { ...withKey('sk_live_1'), isPublic: true },
  closed: { paymentProvider: 'none', isPublic: true },
}

/** What a gRPC message has for the fields that a caller leaves out. */
const unset = {
  ...{ isUnclear: false, referenceStart: '', orders: [], entries: [] },
  ...{ runId: '', runIds: [], state: '', cursor: '', limit: 0 },
}

function officeOf(...groups: Group[]) {
  const productGroups = groups.map(({ calls }) =>
    Object.fromEntries(
      Object.entries(calls).map(([name, call]) => [
        name,
        (request: object) => call({ ...unset, ...request } as never),
      ]),
    ),
  )
  /** By the id of the purchase. Null: it was paid at the mock. */
  const checkouts = new Map<string, string | null>()
  const customers = {
    async getPurchase({ purchaseId }: { purchaseId: string }) {
      const id = checkouts.get(purchaseId)
      if (id === undefined) throw new AppError('PURCHASE_NOT_FOUND')
      return { purchase: { checkout: id && { id } } }
    },
    beginAction: async () => ({ serial: 1 }),
    endAction: async () => ({}),
    listActions: async ({ action }: { action?: string }) => ({
      actions: action ? [] : [{ serial: 1 }],
      nextCursor: '',
    }),
    getAccount: async () => ({ account: null }),
  }
  const products = routeProducts(productGroups as never, async () => 0 as never)
  function call(name: keyof typeof settings) {
    const config = { currency: 'USD', currencyDecimals: 2, ...settings[name] }
    const office = { config, logger: silent, customers, products, productGroups }
    return commandLineCall(office as unknown as Office)
  }
  const paidBy = async (name: keyof typeof settings): Promise<number> =>
    (await makeRun.perform(call(name))).run.total.amount.amount
  return { call, checkouts, paidBy }
}

type Sale = NonNullable<Parameters<Group['sell']>[0]> & { readonly mode?: Mode }

const sell = (group: Group, sale: Sale) => group.sell(sale)

/** One unit, of which the seller has 90 % available. Without `mode`, as 0.5.0 has recorded it. */
async function earn(group: Group, { sellerId = 7, ...sale }: Sale) {
  await group.calls.setBankAccount({ sellerId, bank })
  const order = await sell(group, { quantity: 1, sellerId, ...sale })
  await order.ship()
  await group.pass(HOLD_MS, HOLD_MS / 4)
  return order
}

/** The sentences of the audit about a seller's ledger. */
async function audited({ client }: Group, sellerId = 7): Promise<string[]> {
  const { rows } = await client.query(recordsSql(productsViews.ledgers), [[sellerId]])
  const given = [sellerId, JSON.parse(rows[0].text), { currency: 'USD', decimals: 2 }] as const
  return [...checkLedger(...given), ...testMoneyPaid(...given)].map(({ sentence }) => sentence)
}

const markPaid = ({ calls }: Group, runId: string) =>
  calls.markPayout({ runId, sellerId: 7, state: 'paid', note: 'T-1' })

export function modeTests(open: (options?: object) => Promise<Group>): void {
  it('only a demo pays test money out [M20]', async () => {
    const group = await open()
    const { call, paidBy } = officeOf(group)
    await earn(group, { price: 1_000, mode: 'test' })
    for (const name of ['mock', 'testKey', 'closed'] as const) {
      await expect(paidBy(name)).rejects.toThrow('so it pays nobody')
    }
    const payment = { direction: 'paid', amount: 900, reference: 'Transfer' } as const
    await expect(
      bookPartnerPayment(call('mock'), { name: 'sud', month: '2023-11', ...payment }),
    ).rejects.toThrow('so it pays nobody')
    expect((await readSums(call('mock'))).payable).toBe(0)
    await expect(goLive(call('testKey'))).rejects.toThrow('a live STRIPE_SECRET_KEY')
    const { run } = await makeRun.perform(call('demo'))
    expect(run.total.amount.amount).toBe(900)
    await expect(fetchBankFile.perform(call('mock'), { id: run.id })).rejects.toThrow(
      'so it pays nobody',
    )
    await expect(fetchBankFile.perform(call('live'), { id: run.id })).rejects.toThrow(
      'may have test money',
    )
  })

  it('going live ends test orders in all groups, and later only live sales are paid [M21]', async () => {
    const [first, second] = [await open(), await open({ number: 2 })]
    const { call, paidBy } = officeOf(first, second)
    const shipped = await earn(first, { price: 1_000, mode: 'test' })
    const waiting = []
    for (let count = 0; count < 25; count += 1) {
      waiting.push(await sell(second, { sellerId: 8, price: 100, mode: 'test' }))
    }
    const report = await goLive(call('live'))
    expect(report).toMatchObject({
      setAside: { orders: 26, cancelled: 25, amount: { amount: 900 + 25 * 270 } },
      unclear: [],
    })
    expect(await goLive(call('live'))).toEqual(report)
    for (const order of waiting) await expect(order.ship()).rejects.toThrow(AppError)
    const { rows } = await second.client.query('SELECT DISTINCT quantity::int FROM state.items')
    expect(rows).toEqual([{ quantity: 3 }])
    expect(await first.calls.getReceipt(shipped.own)).toMatchObject({ isTest: true })

    await earn(first, { price: 500, mode: 'live' })
    await shipped.refund(1)
    await second.pass(HOLD_MS)
    expect(await first.totals()).toMatchObject({ goods: 500, commission: 50, available: 450 })
    expect(await second.totals(8)).toMatchObject({ goods: 0, pending: 0, available: 0 })
    expect(await paidBy('live')).toBe(450)
    expect([await audited(first), await audited(second, 8)]).toEqual([[], []])
  })

  it('a live sale is enough, and no return to test mode undoes it [M21]', async () => {
    const group = await open()
    const { paidBy } = officeOf(group)
    await earn(group, { price: 1_000, mode: 'test' })
    const before = await sell(group, { mode: 'test' })
    await earn(group, { price: 500, mode: 'live' })
    const after = await sell(group, { mode: 'test' })
    // The group itself keeps the seller out until that order is set aside.
    await group.calls.advanceRun({ runId: 'RUN0000001', groups: 1, minimum: 1 })
    expect(await group.totals()).toMatchObject({ available: 450, inTransit: 0 })
    await group.pass(2_000)
    for (const { own } of [before, after]) {
      expect((await group.calls.getOrder(own)).order).toMatchObject({
        state: 'cancelled',
        isTest: true,
      })
    }
    // As on a machine that has the office, but not the settings of Stripe.
    expect(await paidBy('mock')).toBe(450)
    await earn(group, { price: 200, mode: 'live' })
    expect(await paidBy('closed')).toBe(180)
  })

  it('an entry records no mode before the group is upgraded', async () => {
    const group = await open({ version: 24 })
    await sell(group, { mode: 'live' })
    const { rows } = await group.client.query('SELECT mode FROM state.seller_orders')
    expect(rows).toEqual([{ mode: null }])
    expect((await group.calls.getLedgerSums({})).isLive).toBe(false)
  })

  it('earlier sales take the mode of their payment, and unclear ones wait [M22]', async () => {
    const group = await open()
    const { call, checkouts, paidBy } = officeOf(group)
    for (const [price, checkout] of [
      [1_000, null],
      [2_000, 'cs_test_a'],
      [4_000, 'cs_live_a'],
    ] as const) {
      checkouts.set((await earn(group, { price })).purchaseId, checkout)
    }
    await group.calls.adjustBalance({ sellerId: 7, amount: 5, note: 'Goodwill' })
    const [real, test] = [
      await earn(group, { sellerId: 8, price: 100 }),
      await earn(group, { sellerId: 8, price: 300 }),
    ].map(({ own }) => `order-${own.orderId}`) as [string, string]

    const made = await makeRun.perform(call('live'))
    expect(made.run.total.amount.amount).toBe(3_605)
    expect(made.leftOut).toMatchObject([{ sellerId: 8, why: 'unclear' }])
    expect((await group.calls.getLedgerSums({})).payable).toBe(0)
    await expect(decideUnclear(call('live'), { ids: ['order-1'] }, 'live')).rejects.toThrow(
      'not among the unclear',
    )
    const { unclear } = await decideUnclear(call('live'), { ids: [real] }, 'live')
    expect(unclear).toMatchObject([{ id: test, amount: { amount: 300 } }])
    expect(await paidBy('live')).toBe(0)
    await decideUnclear(call('live'), 'all', 'test')
    expect(await paidBy('live')).toBe(90)
    expect([await audited(group), await audited(group, 8)]).toEqual([[], []])
  })

  it('a sale to a partner has the mode of its hold, or waits for the operator [M21, M22]', async () => {
    const group = await open()
    const { call } = officeOf(group)
    const fields = { name: 'Mug', category: 3, keywords: [], condition: 'new', quantity: 9 }
    await group.apply({ type: 'createItem', sellerId: 7, ...fields, price: 1_000 })
    const lines = [{ itemId: '3-1', quantity: 1, ceiling: 1_000 }]
    const hold = { type: 'holdUnits', month: '2023-11', lines, unitsMax: 9, followsOrders: true }
    const terms = { commissionPpm: 0, holdMs: 0 }
    for (const [partner, mode] of [['sud', 'test'], ['sud', 'live'], ['nord'], ['est']]) {
      const trade = { partner, purchaseId: `p-${mode}`, evidence: '' }
      const sold = { type: 'settleHold', outcome: 'sold', makesOrders: true, terms }
      await group.apply({ ...hold, ...trade, mode }, { ...sold, ...trade })
      if (mode === 'test')
        await group.calls.shipOrder({
          orderId: 1,
          sellerId: 7,
          lines: [],
          carrier: '',
          trackingNumber: '',
        })
    }
    expect((await goLive(call('live'))).unclear).toHaveLength(2)
    expect((await decideUnclear(call('live'), { partner: 'nord' }, 'live')).unclear).toMatchObject([
      { about: 'sold to a buyer of est' },
    ])
    await decideUnclear(call('live'), { partner: 'est' }, 'test')
    expect(await group.totals()).toMatchObject({ goods: 2_000, pending: 2_000 })

    const ask = async (query: 'listMonth' | 'getBalance') => {
      const request = { partner: 'sud', month: '2023-11' }
      const reply = await group.calling(consortiumQueries[query])(asJson(request))
      return JSON.parse((reply as { json: string }).json)
    }
    expect(await ask('listMonth')).toMatchObject([
      { purchase_id: 'p-live', test: null, amount: 1_000 },
      { purchase_id: 'p-test', test: 'set_aside', amount: 1_000 },
    ])
    expect(await ask('getBalance')).toMatchObject({ selling: 1_000 })
  })

  it('the orders of one purchase are decided together, in all groups [M22]', async () => {
    const [first, second] = [await open(), await open({ number: 2 })]
    const { call } = officeOf(first, second)
    // The first purchase of each group has the same id.
    for (const group of [first, first]) await sell(group, { price: 100 })
    await sell(second, { sellerId: 8, price: 100 })
    const { unclear } = await goLive(call('live'))
    expect(unclear).toHaveLength(3)
    const ids = unclear.filter(({ sellerId }) => sellerId === 8).map(({ id }) => id)
    const left = (await decideUnclear(call('live'), { ids }, 'test')).unclear
    expect(left).toMatchObject([{ about: 'no payment is known for purchase p2' }])
  })

  it('a live marketplace holds units only for a partner that is live, too [M23]', async () => {
    const group = await open()
    const fields = { name: 'Mug', category: 3, keywords: [], condition: 'new', quantity: 9 }
    await group.apply({ type: 'createItem', sellerId: 7, ...fields, price: 1_000 })
    const [self, sud] = [identityOf('nord', 'a secret'), identityOf('sud', 'another secret')]
    const money = { currency: 'USD', currencyDecimals: 2 }
    const home = {
      ...money,
      self,
      paymentMode: 'live',
      partners: [{ name: 'sud', publicKey: sud.publicKey, unitsMax: 9 }],
      books: [{ write: (type: string, command: object) => group.apply({ type, ...command }) }],
      clock: { nowMs: Date.now },
    }
    const lines = [{ itemId: '3-1', quantity: 1, ceiling: 1_000 }]
    async function holdIn(mode: Mode, purchaseId: string): Promise<unknown> {
      const nowMs = Date.now()
      const hold = { ...money, month: monthOf(nowMs), lines, followsOrders: true, mode }
      const target = `/consortium/v1/holds/${purchaseId}`
      const given = { method: 'PUT', target, body: JSON.stringify(hold) }
      const request = await signRequest(sud, given, { to: 'nord', nowMs })
      return JSON.parse((await answerPartner(home as never, request, {} as never)).body)
    }
    expect(await holdIn('test', 'p1')).toEqual({ hasOtherMode: true })
    expect(await holdIn('live', 'p2')).toMatchObject({ held: [{ quantity: 1 }], mode: 'live' })
    const { rows } = await group.client.query('SELECT purchase_id, mode FROM state.trades')
    expect(rows).toEqual([{ purchase_id: 'p2', mode: 'live' }])
  })

  it('mock money that was taken out by hand is not taken twice [M22]', async () => {
    const group = await open()
    const { call, checkouts, paidBy } = officeOf(group)
    checkouts.set((await earn(group, { price: 1_000 })).purchaseId, null)
    checkouts.set((await earn(group, { price: 4_000 })).purchaseId, 'cs_live_a')
    await group.calls.adjustBalance({ sellerId: 7, amount: -900, note: 'Mock money' })
    // As 0.5.0 has made it, without a look at the modes.
    await group.calls.advanceRun({ runId: 'RUN0000001', groups: 1, minimum: 1 })
    await markPaid(group, 'RUN0000001')
    checkouts.set((await earn(group, { price: 2_000 })).purchaseId, 'cs_live_b')

    expect(await paidBy('live')).toBe(0)
    const { unclear } = await goLive(call('live'))
    expect(unclear).toMatchObject([{ about: 'Mock money', amount: { amount: -900 } }])
    expect(await audited(group)).toEqual([])
    await decideUnclear(call('live'), { ids: unclear.map(({ id }) => id) }, 'test')
    expect(await paidBy('live')).toBe(1_800)
    expect(await audited(group)).toEqual([])
  })

  it.each([
    ['test', 0, []],
    ['live', -900, [expect.stringContaining('9.00 USD of test orders')]],
  ] as const)(
    'a payout of test money counts as %s on request [M22, E9]',
    async (mode, left, found) => {
      const group = await open()
      const { call } = officeOf(group)
      await earn(group, { price: 1_000, mode: 'test' })
      const { id } = (await makeRun.perform(call('demo'))).run
      const chosen = { ids: [`${id}-7`] }
      await goLive(call('live'))
      await expect(decideUnclear(call('live'), chosen, mode)).rejects.toThrow('is still open')
      expect((await decideUnclear(call('live'), 'all', mode)).unclear).toHaveLength(1)

      await markPaid(group, id)
      expect(await audited(group)).toEqual([
        'Payouts to seller 7 have had 9.00 USD of test orders. The balance is 9.00 USD short.',
      ])
      expect((await decideUnclear(call('live'), chosen, mode)).unclear).toEqual([])
      expect(await group.totals()).toMatchObject({ available: left, paidOut: 0 - left })
      expect(await audited(group)).toEqual(found)
    },
  )

  it("the commission on a till's late cash passes the audit, and can be set aside [T26, M22]", async () => {
    const group = await open()
    const { call } = officeOf(group)
    const { own, reserve, report, rows } = await openBakery(group, 2)
    await group.calls.confirm({ purchaseId: await reserve({ atPickup }), mode: 'test' })
    await report('accept')
    const [order] = await rows('SELECT id::int, offer::int FROM state.store_orders')
    await group.calls.cancelOrder({ ...own, lines: [], reason: '', force: true })
    const lines = [1, 2].map((serial) => ({ itemId: `3-${serial}`, quantity: 2, price: 0 }))
    const handOver = { number: 2, id: 'handover', atMs: 0, kind: 'hand-over', position: 0 }
    const reports = [{ ...handOver, lines, order, paid: 2_000 }]
    await group.calls.takeReports({ storeId: 1, keyHash: 'a'.repeat(64), reports })
    expect(await group.totals()).toMatchObject({
      atCounter: 2_000,
      commission: 200,
      available: -200,
    })
    expect(await audited(group)).toEqual([])

    await group.pass(10_000)
    expect((await goLive(call('live'))).unclear).toMatchObject([{ amount: { amount: -200 } }])
    await decideUnclear(call('live'), 'all', 'test')
    expect(await group.totals()).toMatchObject({ commission: 0, available: 0 })
    expect(await audited(group)).toEqual([])
  })

  it('an unclear payout that is cancelled needs no decision [M22]', async () => {
    const group = await open()
    const { call, paidBy } = officeOf(group)
    await earn(group, { price: 1_000, mode: 'test' })
    const { id: runId } = (await makeRun.perform(call('demo'))).run
    await earn(group, { price: 500, mode: 'live' })
    expect(await paidBy('live')).toBe(0)
    await group.calls.markPayout({ runId, sellerId: 7, state: 'cancelled', note: 'A test.' })
    expect(await paidBy('live')).toBe(450)
  })
}
