/** With fake groups, for what takes days in a real marketplace. test/e2e/office has the rest. */
import { expect, it, vi } from 'vitest'
import { AppError } from '../../common/errors.ts'
import { DAY_MS, HOUR_MS } from '../../common/time.ts'
import { commandLineCall, type Office } from './office.ts'
import { watchWaiting } from './waiting.ts'

const answers = (reply: object) => vi.fn(async (_: object) => ({ nextCursor: '', ...reply }))
const daysAgo = (days: number): number => Date.now() - days * DAY_MS

function officeWith(orders: Record<string, object[]> = {}) {
  const customers = {
    findAccounts: answers({ accounts: [] }),
    getSettings: answers({ name: 'Town' }),
    listLookAlikes: answers({ lookAlikes: [] }),
    browsePurchases: answers({ purchases: [] }),
    listItemReports: answers({ reports: [] }),
    listMails: answers({ mails: [] }),
    getOverview: answers({ mailsGivenUp: 0 }),
    listOutbox: answers({ mails: [] }),
    countLostPayments: answers({ count: 0, amount: 0 }),
  }
  const products = {
    listWaitingOrders: async ({ trouble }: { trouble: string }) => ({
      orders: orders[trouble] ?? [],
      nextCursor: '',
    }),
    listRuns: answers({ runs: [] }),
    listPayouts: answers({ payouts: [] }),
    getLedgerSums: answers({ isLocked: false, payable: 0 }),
  }
  const office = {
    config: { currency: 'USD', currencyDecimals: 2 },
    customers,
    products,
    productGroups: [],
    home: answers({ paused: [] }),
  }
  const clock = { nowMs: 0 }
  const read = watchWaiting(
    () => commandLineCall(office as unknown as Office),
    () => clock.nowMs,
  )
  const texts = async () => (await read()).things.map(({ kind, text }) => `${kind}: ${text}`)
  return { office, customers, products, clock, read, texts }
}

it('names the returns and disputes of an order that are for the operator', async () => {
  const returns = [
    { state: 'declined', stage: 'appealed', atMs: daysAgo(9) },
    { state: 'requested', stage: '', atMs: daysAgo(8) },
    { state: 'requested', stage: 'accepted', atMs: daysAgo(8) },
    { state: 'requested', stage: 'appealed', atMs: daysAgo(1) },
    { state: 'requested', stage: '', atMs: daysAgo(1) },
  ]
  const disputes = [{ state: 'won' }, { state: 'lost', amount: 1_250 }]
  const orders = { claim: [{ id: 7, returns }], late: [{ id: 8 }], dispute: [{ id: 9, disputes }] }
  expect(await officeWith(orders).texts()).toEqual([
    'return: Order 7, return 2',
    'appeal: Order 7, return 4',
    'late: Order 8',
    'dispute: Order 9: 12.50 USD',
  ])
})

it('names runs, partners and mails, but no recipient [Z7]', async () => {
  const { office, customers, products, texts } = officeWith()
  products.listRuns = answers({ runs: [{ id: 'r1' }, { id: 'r2', isComplete: true }] })
  products.listPayouts = answers({ payouts: [{ runId: 'r2' }, { runId: 'r2' }] })
  office.home = answers({ paused: [{ name: 'north' }] })
  const stuck = { id: 1, kind: 'shipment', role: 'buyer', problem: 'ada@example.com is full' }
  customers.listMails = answers({ mails: [stuck, { problem: '', dueAtMs: Date.now() }] })
  customers.getOverview = answers({ mailsGivenUp: 1 })
  const kept = { messageId: '<q3ZkV7aBcd@shop.example>', isGivenUp: true, keptAtMs: daysAgo(1) }
  customers.listOutbox = answers({
    mails: [kept, { ...kept, isGivenUp: false }, { ...kept, keptAtMs: daysAgo(4) }],
  })
  expect(await texts()).toEqual([
    'run: Run r1 was interrupted',
    'run: Run r2 has open payouts',
    'partner: north',
    'mail: To a buyer: shipment',
    'outbox: Mail q3ZkV7aB',
  ])
})

it('names the shops that look like another, and goes on if they cannot be read [X10, Z7]', async () => {
  const { customers, read, texts } = officeWith({ late: [{ id: 8 }] })
  const shop = (sellerId: number, name: string) => ({ sellerId, name, nameNumber: 2 })
  const lookAlikes = [
    { shop: shop(5, 'Town Support'), other: null, isLikeMarketplace: true },
    { shop: shop(3, 'Mi11'), other: shop(4, 'Mill'), isLikeMarketplace: false },
  ]
  customers.listLookAlikes = answers({ lookAlikes })
  expect(await texts()).toEqual([
    'name: Town Support (seller 5) looks like the marketplace',
    'name: Mi11 (seller 3) looks like Mill (seller 4)',
    'late: Order 8',
  ])
  customers.listLookAlikes.mockRejectedValue(new AppError('UNAVAILABLE'))
  expect(await read()).toMatchObject({ things: [{ kind: 'late' }] })
  expect((await read()).unread).toContain('name')
})

it('reads at most five pages of a list, and adds up the ledger seldom', async () => {
  const { customers, products, clock, texts } = officeWith()
  customers.listItemReports = answers({ reports: [], nextCursor: 'more' })
  products.getLedgerSums = answers({ payable: 500 })
  expect(await texts()).toEqual(['payouts: 5.00 USD can be paid out'])
  expect(customers.listItemReports).toHaveBeenCalledTimes(5)
  expect(customers.listOutbox).not.toHaveBeenCalled()
  products.getLedgerSums = answers({ isLocked: true })
  expect(await texts()).toEqual(['payouts: 5.00 USD can be paid out'])
  clock.nowMs += HOUR_MS / 4
  expect(await texts()).toEqual(['payouts: They are locked since a restore'])
})

it('says what a group has not listed, and names the rest', async () => {
  const { customers, read } = officeWith({ late: [{ id: 8 }] })
  customers.findAccounts.mockRejectedValue(new AppError('UNAVAILABLE'))
  expect(await read()).toMatchObject({ things: [{ kind: 'late', key: '8' }], unread: ['seller'] })
})
