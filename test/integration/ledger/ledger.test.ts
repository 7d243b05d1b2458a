/** The ledger and the receipts of a products group, with their SQL. */
import { describe, expect, it } from 'vitest'
import { allOf } from '../../../common/ledger/entries.ts'
import { wholeReceipt } from '../../../roles/api/order-client.ts'
import { readReceipt } from '../../../roles/server/receipts.ts'
import { scratchPostgres } from '../postgres/postgres-fixture.ts'
import { returnTests } from './returns.ts'
import { clockTests } from './clocks.ts'
import { debtTests } from './debts.ts'
import { fileTests } from './files.ts'
import { HOLD_MS, openGroup } from './group.ts'
import { oldPictureTests } from './old-pictures.ts'
import { payoutTests } from './payouts.ts'
import { pickupTests } from './pickups.ts'
import { releaseTests } from './release.ts'
import { taxTests } from './taxes.ts'
import { yearTests } from './years.ts'

const postgres = scratchPostgres()
const legal = { name: 'Mugs Ltd', addressLines: ['1 Kiln Lane'], taxId: '', taxPpm: 190_000 }

describe('payouts', () => payoutTests((options) => openGroup(postgres(), options)))
describe('bank files', () => fileTests((options) => openGroup(postgres(), options)))
describe('old pictures', () => oldPictureTests((options) => openGroup(postgres(), options)))
describe('claims', () => returnTests((options) => openGroup(postgres(), options)))
describe('a pickup that waits', () => pickupTests((options) => openGroup(postgres(), options)))
describe('beside the latest release', () => releaseTests(postgres))
describe('after a wrong clock', () => clockTests((options) => openGroup(postgres(), options)))
describe('yearly files', () => yearTests((options) => openGroup(postgres(), options)))
describe("a partner's debt", () => debtTests((options) => openGroup(postgres(), options)))
describe('tax rates', () => taxTests((options) => openGroup(postgres(), options)))

it('each shipment is pending for the holding time, and the first brings the postage [M5, M7]', async () => {
  const { sell, pass, totals, entries, nowMs } = await openGroup(postgres())
  const order = await sell({ postage: 500 })
  await pass(2 * HOLD_MS)
  expect(await totals()).toMatchObject({ pending: 1_399, available: 0, commission: 100 })
  await order.ship(1)
  await pass(10_000)
  await order.ship(2)
  await pass(HOLD_MS - 10_001)
  expect(await totals()).toMatchObject({ pending: 1_399, available: 0 })
  await pass(1)
  expect(await totals()).toMatchObject({ pending: 599, available: 800 })
  await pass(10_000)
  expect(await totals()).toMatchObject({ pending: 0, available: 1_399 })
  expect(await entries()).toMatchObject([
    { kind: 'sale', reference: '7-000001', note: '3 × Mug', totals: { pending: 1_399 } },
    { kind: 'release', atMs: nowMs() - 10_000, change: { pending: -800, available: 800 } },
    { kind: 'release', atMs: nowMs(), totals: await totals() },
  ])
})

it('more shipments than one step releases all become available [M7]', async () => {
  const { sell, pass, totals, client } = await openGroup(postgres())
  for (let sellerId = 1; sellerId <= 3; sellerId += 1) {
    const order = await sell({ sellerId, quantity: 40, price: 10 })
    for (let parcel = 0; parcel < 40; parcel += 1) await order.ship(1)
  }
  await pass(HOLD_MS)
  expect((await Promise.all([1, 2, 3].map(totals))).map((one) => one?.available)).toEqual([
    360, 360, 360,
  ])
  expect((await client.query('SELECT FROM state.releases')).rowCount).toBe(0)
})

it('a return that is accepted is not available while its refund is on the way [M8]', async () => {
  const { sell, pass, totals, entries, apply } = await openGroup(postgres())
  const { own, units, ...order } = await sell()
  await order.ship()
  await pass(HOLD_MS)
  await apply(
    { type: 'requestReturn', orderId: own.orderId, buyerId: 4, lines: units(1), reason: 'Cracked' },
    { type: 'decideReturn', ...own, number: 1, refund: true, restock: false, answer: '' },
  )
  expect(await totals()).toMatchObject({ pending: 300, available: 599 })
  await order.refund(1, { refundId: `order-${own.orderId}-1` })
  expect(await totals()).toMatchObject({ pending: 0, available: 599, commission: 67 })
  await order.refund(2)
  expect(await totals()).toEqual(allOf({}))
  expect((await entries()).map(({ kind }) => kind).join()).toBe('sale,release,hold,refund,refund')
})

it('a return does not let a later shipment skip its holding time [M7]', async () => {
  const { sell, pass, totals } = await openGroup(postgres())
  const order = await sell({ quantity: 2, price: 1_000 })
  await order.ship(1)
  await pass(HOLD_MS)
  await order.refund(1)
  await order.ship(1)
  expect(await totals()).toMatchObject({ pending: 900, available: 0 })
  await pass(HOLD_MS)
  expect(await totals()).toMatchObject({ pending: 0, available: 900 })
})

it('no entry is older than the one before it, even if group time is [M5]', async () => {
  const { client, calls, entries, nowMs } = await openGroup(postgres())
  await client.query("INSERT INTO state.balances VALUES (7, $1, '{}')", [nowMs() + 9])
  await calls.adjustBalance({ sellerId: 7, amount: 1, note: 'A gift' })
  expect(await entries()).toMatchObject([{ atMs: nowMs() + 9 }])
})

it('a sale keeps its commission when the rate changes [M6]', async () => {
  const { sell, calls, totals } = await openGroup(postgres())
  const first = await sell({ price: 1_000, quantity: 2 })
  await calls.setCommission({ sellerId: 7, commissionPpm: 0 })
  await sell({ price: 1_000, quantity: 1 })
  await first.refund(1)
  expect(await totals()).toMatchObject({ goods: 2_000, commission: 100 })
  await calls.setCommission({ sellerId: 7 })
  await sell({ price: 1_000, quantity: 1 })
  expect(await totals()).toMatchObject({ goods: 3_000, commission: 200 })
})

it('a sale from before the ledger has no receipt, and its refund is only shown [M9]', async () => {
  const { sell, totals } = await openGroup(postgres())
  const earlier = await sell({ terms: undefined })
  await earlier.ship()
  await earlier.refund(1)
  expect(await totals()).toEqual(allOf({ earlierRefunds: -333 }))
  await expect(earlier.receipt()).rejects.toMatchObject({ code: 'RECEIPT_NOT_FOUND' })
})

it('a group that is not upgraded writes no row of the ledger [M9]', async () => {
  const { sell, restore, client } = await openGroup(postgres(), { version: 9 })
  await (await sell({ terms: undefined })).refund(1)
  await restore()
  const { rows } = await client.query(`
    SELECT name FROM state.counters WHERE name ~ 'ledger|series|payouts|receipts'
    UNION ALL SELECT kind FROM state.ledger`)
  expect(rows).toEqual([])
})

it('credit notes add up to the receipt, with its tax and its issuer [M17]', async () => {
  const { sell, calls } = await openGroup(postgres())
  await calls.setLegalDetails({ sellerId: 7, legal })
  await sell()
  const order = await sell({ postage: 250 })
  await calls.setLegalDetails({ sellerId: 7, legal: { ...legal, name: 'Cups Ltd', taxPpm: 0 } })
  await order.ship()
  await order.refund(1)
  await order.refund(1)
  await order.refund(1, { postageOf: ['7'] })
  const mug = { name: 'Mug', price: 333 }
  expect(await order.receipt()).toMatchObject({
    issuer: legal,
    receipt: { number: '7-000002', lines: [{ ...mug, quantity: 3 }], total: 1_249, tax: 199 },
    creditNotes: [
      { number: '7-C000001', lines: [{ ...mug, quantity: 1 }], postage: 0, total: 333, tax: 53 },
      { number: '7-C000002', total: 333, tax: 53 },
      { number: '7-C000003', postage: 250, total: 583, tax: 93 },
    ],
  })
  const asStranger = calls.getReceipt({ orderId: order.own.orderId, buyerId: 5 })
  await expect(asStranger).rejects.toMatchObject({ code: 'ORDER_NOT_FOUND' })
})

it.each([
  { what: 'many', notes: 2_001, lines: 1, pages: [1_000, 1_000, 1] },
  { what: 'long', notes: 50, lines: 100, pages: [47, 3] },
])(
  '$what credit notes come in pages, and none is missing [M17]',
  async ({ notes, lines, pages }) => {
    const { sell, calls, client } = await openGroup(postgres())
    const { own } = await sell()
    await client.query(`
    UPDATE state.seller_orders SET lines = (
      SELECT jsonb_agg(lines -> 0 || jsonb_build_object('serial', n, 'name', repeat('🧸', 200)))
      FROM generate_series(1, ${lines}) AS n);
    INSERT INTO state.credit_notes (order_id, entry_id, number, issued_at_ms, lines, postage, tax)
      SELECT id, n, n, 0, lines, 0, 0 FROM state.seller_orders, generate_series(1, ${notes}) AS n`)
    const customers = {
      getAddresses: async () => ({ addresses: [] }),
      getShops: async () => ({ shops: [] }),
    }
    const sources = {
      products: calls,
      customers,
      currency: 'USD',
      sellerName: async () => 'Mugs',
    } as never
    const lengths: number[] = []
    const whole = await wholeReceipt(async ({ skipNotes = 0 }) => {
      const page = await readReceipt(sources, { ...own, skipNotes }, { atUnixMs: Infinity })
      lengths.push(page.creditNotes.length)
      return page
    })
    expect(lengths).toEqual(pages)
    const withoutPages = () =>
      readReceipt(sources, { ...own, skipNotes: 0 }, { atUnixMs: Infinity })
    await expect(wholeReceipt(withoutPages)).rejects.toMatchObject({ code: 'UNAVAILABLE' })
    expect(whole).not.toHaveProperty('hasMoreNotes')
    const numbers = Array.from({ length: notes }, (_, place) => String(place + 1))
    expect(whole.creditNotes.map(({ number }) => number)).toEqual(numbers)
  },
)

it('each restore begins a new series of numbers [M18]', async () => {
  const { sell, restore } = await openGroup(postgres())
  const numbers = [(await (await sell()).receipt())?.receipt?.number]
  for (const _ of [1, 2]) {
    await restore()
    numbers.push((await (await sell()).receipt())?.receipt?.number)
  }
  const added = await openGroup(postgres(), { number: 2 })
  numbers.push((await (await added.sell()).receipt())?.receipt?.number)
  expect(numbers).toEqual(['7-000001', '7-S44WEI-000001', '7-S44WEJ-000001', '7-G2-000001'])
})

it('entries are paged in both directions, and a past balance is that of its last entry [M5]', async () => {
  const { calls, pass, nowMs } = await openGroup(postgres())
  const times: number[] = []
  for (const amount of [1, 2, 4, 8, 16]) {
    if (amount !== 4) await pass(5_000)
    times.push(nowMs())
    await calls.adjustBalance({ sellerId: 7, amount, note: 'A gift' })
    await calls.adjustBalance({ sellerId: 8, amount: 100, note: 'A gift' })
  }
  const amounts = async (newestFirst: boolean): Promise<unknown[]> => {
    const request = {
      sellerId: 7,
      fromMs: times[1] ?? 0,
      beforeMs: times[4] ?? 0,
      newestFirst,
      limit: 1,
    }
    const found = []
    let cursor = ''
    do {
      const page = await calls.listEntries({ ...request, cursor })
      found.push(...page.entries.map(({ change }) => change?.available))
      cursor = page.nextCursor
    } while (cursor !== '')
    return found
  }
  expect([await amounts(false), await amounts(true)]).toEqual([
    [2, 4, 8],
    [8, 4, 2],
  ])
  const { totals } = await calls.getPastTotals({ sellerId: 7, beforeMs: [...times, nowMs() + 1] })
  expect(totals.map(({ available }) => available)).toEqual([0, 1, 1, 7, 15, 31])
})
