/** Stripe's fees, from the stand-in into the ledgers of two products groups. */
import { expect, it } from 'vitest'
import { bookDisputeFees, type FeeBooks, followFees } from '../../../purchases/reconcile/watch.ts'
import { AppError } from '../../../common/errors.ts'
import { productsViews } from '../../../db-products/audit/views.ts'
import { routeProducts } from '../../../db-products/groups/router.ts'
import { checkLedger } from '../../../operations/audit/checks/money.ts'
import { recordsSql } from '../../../replication/audit/views.ts'
import { forbidden } from '../../stripe/objects.ts'
import { DAY_MS, openShop } from '../stripe/shop.ts'
import type { Group } from './group.ts'

/** What a gRPC message has for the fields that a caller leaves out. */
const unset = { state: '', cursor: '', limit: 0, hasOpenReturn: false, addressId: '' }

/** A purchase of 10.00 from the first group and 20.00 from the second. Its fee is 0.70. */
async function sold(open: (options?: object) => Promise<Group>) {
  const groups = [await open(), await open({ number: 2 })] as const
  const shop = openShop()
  const sale = { quantity: 1, mode: 'test' }
  const first = await groups[0].sell({ ...sale, sellerId: 7, price: 1_000 })
  const second = await groups[1].sell({ ...sale, sellerId: 8, price: 1_500, postage: 500 })
  const { checkoutId } = await shop.captured(3_000)
  const purchase = {
    id: first.purchaseId,
    buyerId: 4,
    state: 'COMPLETED',
    lines: [first, second].map((order, place) => ({
      itemId: `3-${order.units(1)[0]?.itemId.serial}`,
      quantity: 1,
      price: shop.money(place === 0 ? 1_000 : 1_500),
    })),
    postage: [{ sender: '8', amount: 500 }],
    checkout: { provider: 'stripe' } as object | null,
    authorizationId: shop.account.payment(checkoutId).intent?.id,
  }
  const down = new Set<Group>()
  const productGroups = groups.map((group) =>
    Object.fromEntries(
      Object.entries(group.calls).map(([name, call]) => [
        name,
        async (request: object) => {
          if (name === 'bookFee' && down.has(group)) throw new AppError('UNAVAILABLE')
          return await call({ ...unset, ...request } as never)
        },
      ]),
    ),
  )
  const books = {
    customers: { getPurchase: async () => ({ purchase }) },
    products: routeProducts(productGroups as never, async () => 0 as never),
    productGroups,
    mode: 'test',
    readFee: shop.client.readFee,
    inTime: () => ({ atUnixMs: Infinity }),
    nowMs: () => shop.clock.nowMs,
  } as unknown as FeeBooks
  const each = <Found>(read: (group: Group) => Promise<Found>) => Promise.all(groups.map(read))
  const missingIn = ({ calls }: Group) =>
    calls.listMissingFees({ mode: 'test', afterOrderId: 0, limit: 9 })
  return {
    ...{ ...shop, groups, down, books, purchase, checkoutId, orders: [first, second] as const },
    /** One look of a server that has just started. */
    look: () => followFees(books)(),
    fees: () => each(async (group) => (await group.totals(0))?.fees),
    missing: () => each(async (group) => (await missingIn(group)).orders.length),
    reads: () => shop.requests.filter((one) => one.includes('balance_transaction')).length,
  }
}

async function audited({ client }: Group): Promise<string[]> {
  const { rows } = await client.query(recordsSql(productsViews.ledgers), [[0]])
  const found = checkLedger(0, JSON.parse(rows[0].text), { currency: 'USD', decimals: 2 })
  return [...found].map(({ sentence }) => sentence)
}

export function feeTests(open: (options?: object) => Promise<Group>): void {
  it("a payment's fee is divided among its orders, and costs no seller anything [Y25]", async () => {
    const { groups, orders, look, fees, missing, reads } = await sold(open)
    const before = await groups[0].totals(7)
    expect(await missing()).toEqual([1, 1])
    await look()
    await look()
    expect([await fees(), await missing(), reads()]).toEqual([[23, 47], [0, 0], 1])
    expect(await groups[0].entries(0)).toMatchObject([
      { kind: 'fee', orderId: orders[0].own.orderId, reference: expect.stringMatching(/^txn_/) },
    ])
    expect(await groups[0].totals(7)).toEqual(before)
    expect(await audited(groups[0])).toEqual([])
    await groups[0].client.query(`UPDATE state.seller_orders SET fees = '{"payment": 24}'`)
    expect(await audited(groups[0])).toEqual([
      'The ledger of seller 0 has 0.23 USD of fees, but the orders come to 0.24 USD.',
    ])
  })

  it('another server finishes with the same shares, also after a refund [Y25]', async () => {
    const { groups, down, orders, look, fees, missing } = await sold(open)
    down.add(groups[0])
    await expect(look()).rejects.toMatchObject({ code: 'UNAVAILABLE' })
    expect([await fees(), await missing()]).toEqual([
      [0, 47],
      [1, 0],
    ])
    down.clear()
    await orders[0].refund(1)
    await look()
    expect(await fees()).toEqual([23, 47])
  })

  it('a key that may not read fees leaves them missing, until it may [Y25]', async () => {
    const { account, books, fees, missing } = await sold(open)
    const look = followFees(books)
    const allow = account.refuse('balance_transaction', forbidden())
    for (let count = 0; count < 10; count += 1) await look()
    expect(await missing()).toEqual([1, 1])
    allow()
    await look()
    expect(await fees()).toEqual([23, 47])
  })

  it('a fee that Stripe does not have costs a few reads a day', async () => {
    const { books, purchase, clock, missing, reads } = await sold(open)
    const look = followFees(books)
    purchase.authorizationId = 'pi_ofAnotherAccount'
    for (let count = 0; count < 10; count += 1) await look()
    expect([await missing(), reads()]).toEqual([[1, 1], 5])
    clock.nowMs += 2 * DAY_MS
    await look()
    expect(reads()).toBe(6)
  })

  it('waits for a purchase that is under way, and books nothing for one at the mock', async () => {
    const { groups, purchase, look, missing, reads } = await sold(open)
    Object.assign(purchase, { state: 'PAID', checkout: null })
    await look()
    expect(await missing()).toEqual([1, 1])
    purchase.state = 'COMPLETED'
    await look()
    expect([await missing(), await groups[0].entries(0), reads()]).toEqual([[0, 0], [], 0])
  })

  it("a dispute's fee is booked once, and taken out if Stripe gives it back [Y25]", async () => {
    const { account, client, books, checkoutId, fees, missing } = await sold(open)
    const tell = async (): Promise<void> => {
      for (const dispute of await client.listDisputes()) await bookDisputeFees(dispute, books)
    }
    const id = account.dispute(checkoutId)
    await tell()
    await tell()
    expect([await fees(), await missing()]).toEqual([
      [667, 1_333],
      [1, 1],
    ])
    account.closeDispute(id, 'won', 2_000)
    await tell()
    expect(await fees()).toEqual([0, 0])
  })

  it('going live takes the fees of test payments out, and books no later one [Y25, M21]', async () => {
    const { groups, look, fees } = await sold(open)
    await look()
    const [{ calls }] = groups
    await calls.goLive({})
    await calls.bookFee({ orderId: 1, amount: 5, reference: 'txn_1', isOfDispute: true })
    expect(await fees()).toEqual([0, 47])
    expect(await audited(groups[0])).toEqual([])
  })
}
