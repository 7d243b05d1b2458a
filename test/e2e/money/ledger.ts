/** A seller's balance, ledger and receipts, as sales and refunds change them. */
import { expect, it } from 'vitest'
import { usd } from '../../../operations/demo/people.ts'
import { eventually } from '../../../platform/until.ts'
import { followRefund } from '../../../roles/api/refunds.ts'
import { allPages } from '../../../common/pages.ts'
import type { LedgerEntryBody, SellerClient } from '../../../seller/api.ts'
import { type Town, toAda } from '../stores/town.ts'
import { figuresOf, HOLD_MS, idOf, operatorOf } from './books.ts'

const expectFigures = (seller: SellerClient, figures: Record<string, number>): Promise<void> =>
  eventually(async () => expect(await figuresOf(seller)).toEqual(figures))

async function refundOne(seller: SellerClient): Promise<void> {
  const [sale] = (await seller.listSales()).items
  await followRefund(await seller.refund(sale?.id ?? '', { quantity: 1 }), seller.getRefund)
}

/** Oldest first, through pages of two. */
async function entriesOf(seller: SellerClient): Promise<LedgerEntryBody[]> {
  const first = await seller.listLedger({ limit: 2 })
  return (await allPages(first, (next) => seller.nextPage(next))).reverse()
}

export function ledgerTests(town: () => Town): void {
  async function tradeAt(price: number) {
    const trade = await town().newTrade(10)
    await trade.seller.editItem(trade.itemId, { price: usd(price) })
    return trade
  }

  it('has 8.99 of three units at 3.33, and ends at 0 after three refunds [M5, M6, M8]', async () => {
    const { seller, order } = await tradeAt(333)
    const { id: orderId } = await order(3, toAda)
    expect(await figuresOf(seller)).toEqual({ goods: 999, commission: 100, pending: 899 })
    await refundOne(seller)
    await expectFigures(seller, { goods: 666, commission: 67, pending: 599 })
    await refundOne(seller)
    await expectFigures(seller, { goods: 333, commission: 33, pending: 300 })
    await refundOne(seller)
    await expectFigures(seller, {})
    const entries = await entriesOf(seller)
    expect(
      entries.map(({ kind, amount, balance }) => [kind, amount.amount, balance.amount]),
    ).toEqual([
      ['sale', 899, 899],
      ['refund', -300, 599],
      ['refund', -299, 300],
      ['refund', -300, 0],
    ])
    const { number, creditNotes } = await seller.receipt(orderId)
    const numbers = [number, ...creditNotes.map((note) => note.number)]
    expect(entries).toMatchObject(numbers.map((reference) => ({ orderId, reference })))
  })

  it('is pending until the goods have left and the holding time has passed [M6, M7]', async () => {
    const { seller, order, itemId } = await tradeAt(1_000)
    await seller.setShipping({ zones: [{ countries: ['US'], first: usd(500), further: usd(0) }] })
    const { id } = await order(2, toAda)
    const earned = { goods: 2_000, postage: 500, commission: 200 }
    expect(await figuresOf(seller)).toEqual({ ...earned, pending: 2_300 })
    const { shipments } = await seller.shipOrder(id, { lines: [{ itemId, quantity: 1 }] })
    await expectFigures(seller, { ...earned, pending: 900, available: 1_400 })
    const [, release] = await entriesOf(seller)
    expect(release).toMatchObject({ kind: 'release', amount: usd(1_400), balance: usd(2_300) })
    const heldMs = Date.parse(release?.at ?? '') - Date.parse(shipments[0]?.shippedAt ?? '')
    expect(heldMs).toBeGreaterThanOrEqual(HOLD_MS)

    expect(await seller.balance()).toMatchObject({ commissionPercent: 10, holdDays: 0.00001 })
    const days = await seller.balanceDays(3)
    expect(days.map(({ earned }) => earned.amount).sort()).toEqual([0, 0, 2_300])
    expect(days[0]).toMatchObject({ pending: usd(0), available: usd(0) })
    expect(days[2]).toMatchObject({ pending: usd(900), available: usd(1_400) })
  })

  it('holds the money of a unit while a return asks for it [J16]', async () => {
    const { seller, buyer, order, itemId } = await tradeAt(2_000)
    const { id } = await order(2, toAda)
    await seller.shipOrder(id)
    const earned = { goods: 4_000, commission: 400 }
    await expectFigures(seller, { ...earned, available: 3_600 })
    await buyer.requestReturn(id, { lines: [{ itemId, quantity: 1 }], reason: 'It never came.' })
    const held = { ...earned, pending: 1_800, available: 1_800 }
    expect(await figuresOf(seller)).toEqual(held)
    const orderReturn = { orderId: id, number: 1 }
    await seller.decideReturn(orderReturn, { state: 'declined' })
    await expectFigures(seller, { ...earned, available: 3_600 })
    await buyer.changeReturn(orderReturn, { stage: 'appealed' })
    expect(await figuresOf(seller)).toEqual(held)
  })

  it('loses an amount with its commission, and gets a credit note with its tax [J14]', async () => {
    const { seller, buyer, order } = await tradeAt(2_400)
    await seller.setLegalDetails({ name: 'Lamps Ltd', addressLines: ['Leeds'], taxPercent: 20 })
    const { id } = await order(1, toAda)
    await seller.refundOrder(id, { amount: usd(300) })
    await expectFigures(seller, { goods: 2_100, commission: 210, pending: 1_890 })
    expect((await buyer.receipt(id)).creditNotes).toMatchObject([
      { lines: [], adjustment: usd(300), total: usd(300), tax: usd(50) },
    ])
  })

  it('can be negative, and shows the reason of an adjustment [M8, M19]', async () => {
    const { seller, order } = await tradeAt(1_000)
    await seller.shipOrder((await order(1, toAda)).id)
    await operatorOf(town().cluster).adjust(await idOf(seller), -900, 'Paid in cash')
    await refundOne(seller)
    await expectFigures(seller, { adjusted: -900, available: -900 })
    expect(await entriesOf(seller)).toContainEqual(
      expect.objectContaining({ kind: 'adjustment', note: 'Paid in cash', amount: usd(-900) }),
    )
  })

  it('shows counter sales, and owes nothing for them [M9]', async () => {
    const { seller, open, itemId } = await tradeAt(1_200)
    const { till, link } = await open({ own: 5 })
    till.sell([{ itemId, quantity: 2 }])
    await link.catchUp()
    await expectFigures(seller, { atCounter: 2_400 })
    expect(await entriesOf(seller)).toMatchObject([
      { kind: 'counter', note: '2 × Desk Lamp', amount: usd(2_400), balance: usd(0) },
    ])
  })

  it('has receipts that keep the legal details of their sale [M17]', async () => {
    const { seller, buyer, order } = await tradeAt(10_820)
    const legal = { name: 'Lamps Ltd', addressLines: ['1 Quay', 'Leeds'], taxPercent: 8.2 }
    expect(await seller.legalDetails()).toBeNull()
    await seller.setLegalDetails(legal)
    expect(await seller.legalDetails()).toEqual({ ...legal, taxId: '' })
    const first = await order(1, toAda)
    await seller.setLegalDetails({ ...legal, name: 'Lights Ltd', taxPercent: 0 })
    const second = await order(1, toAda)
    expect([await buyer.receipt(first.id), await buyer.receipt(second.id)]).toMatchObject([
      { number: expect.stringMatching(/-000001$/), issuer: legal, tax: usd(820) },
      { number: expect.stringMatching(/-000002$/), issuer: { name: 'Lights Ltd' }, tax: usd(0) },
    ])
  })

  it("has receipts with an item's own tax rate, and with the buyer until that is erased [M17]", async () => {
    const { seller, buyer, itemId, order } = await tradeAt(1_055)
    await seller.setLegalDetails({ name: 'Lamps Ltd', addressLines: ['Leeds'], taxPercent: 20 })
    await expect(seller.editItem(itemId, { taxRate: '101' })).rejects.toMatchObject({
      errors: [{ path: 'taxRate', message: expect.stringContaining('from 0 to 100') }],
    })
    expect((await seller.editItem(itemId, { taxRate: '5,5' })).item.taxRate).toBe('5.5%')
    const { id } = await order(1, toAda)
    await seller.shipOrder(id)
    const { buyer: address, ...rest } = await seller.receipt(id)
    expect(address).toEqual(toAda.address)
    expect(rest.taxes).toEqual([
      { taxPercent: 5.5, net: usd(1_000), tax: usd(55), total: usd(1_055) },
    ])
    await seller.editItem(itemId, { taxRate: '' })
    for (const one of await buyer.addresses()) await buyer.eraseAddress(one.id)
    expect(await seller.receipt(id)).toEqual(rest)
    expect(await buyer.receipt(id)).not.toHaveProperty('buyer')
  })
}
