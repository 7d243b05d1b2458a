/** The page of a till, and the stores at the seller's desk. */
import { expect, it } from 'vitest'
import { serveTillPage } from '../../../seller/till/page-server.ts'
import { firstPort } from '../../../platform/testing/ports.ts'
import { until } from '../../../platform/until.ts'
import { follow, logIn, look, phone, press, see, seeLater, useWindows } from './browser.ts'
import { lamp, usd } from '../../../operations/demo/people.ts'
import { type Town, toAda } from '../../e2e/stores/town.ts'

/** No process of a cluster with so few has this port. */
const address = { host: '127.0.0.1', port: firstPort + 15 }

export function storePageTests(town: () => Town): void {
  const windows = useWindows()

  it('a cashier sells while no server answers, delivers an order, and counts [T3]', async () => {
    const { open, buy, placesOf, stock, seller } = await town().newTrade(5)
    const store = await open({ own: 2, online: 3 }, { name: 'Main Street' })
    for (const [name, amount] of Object.entries({ Kettle: 2_990, 'Tea Towel': 450, Mug: 790 })) {
      const { item } = await seller.createItem({ ...lamp, name, price: usd(amount) })
      await seller.setStock(store.id, { itemId: item.id, own: 5 })
    }
    const served = await serveTillPage(store, address)
    const signalServers = (signal: NodeJS.Signals) =>
      ['seller-0', 'seller-1'].map((name) => town().cluster.signal(name, signal))
    try {
      const page = await windows.open(served.url)
      await see(page, 'Mug')
      signalServers('SIGSTOP')
      await see(page, /^offline for/)
      await page.reload()
      for (const name of [/^Desk Lamp/, /^Desk Lamp/, /^Desk Lamp/, /^Mug/]) await press(page, name)
      await look(page, 'till-sell')
      await press(page, 'Sell $142.60')
      await see(page, 'Desk Lamp: the till has 2 of its own.')
      await look(page, 'till-anyway')
      await press(page, 'Sell anyway')
      await see(page, 'Receipt 2')
      await look(page, 'till-receipt')
      await press(page, 'Done')
      await see(page, /^offline for .*, 1 sale to report$/)

      // The answer to this sale is lost, so the cashier presses again.
      await page.route('**/v1/sales', (route) => route.fetch().then(() => route.abort()), {
        times: 1,
      })
      await page.getByLabel('Find an item').fill('kett')
      await page.getByLabel('Find an item').press('Enter')
      await press(page, 'Sell $29.90')
      await see(page, 'It will not be sold twice.')
      await press(page, 'Sell $29.90')
      await see(page, 'Receipt 3')
      await press(page, 'Done')
      signalServers('SIGCONT')
      await see(page, /^online$/)
      expect((await seller.listReceipts(store.id)).items).toHaveLength(2)

      const purchase = await buy(1)
      await follow(page, 'Orders')
      await see(page, /^Answer by/)
      await look(page, 'till-orders')
      await press(page, 'Accept')
      await see(page, /^Accepted$/)
      await press(page, 'Hand over')
      await press(page, 'Mark as handed over')
      await expect.poll(() => placesOf(purchase)).toEqual([`delivered ${store.id}`])

      await follow(page, 'Stock')
      await look(page, 'till-stock')
      await press(page, /^Count .Desk Lamp/)
      await page.getByLabel('Units in the store').fill('3')
      await press(page, 'Save count')
      await expect.poll(stock).toMatchObject({ shelves: [{ own: 2, online: 1, corrected: 2 }] })
      await follow(page, 'Receipts')
      await see(page, 'Receipt 3')
      await look(page, 'till-receipts')
      await see(await windows.open(served.url.replace(/#.*/, '')), 'Open the whole address')
    } finally {
      signalServers('SIGCONT')
      await served.close()
    }
  })

  it('a cashier notices a new order and its cancellation while scanning [T20, T21, T23]', async () => {
    const { open, order, seller, buyer, itemId } = await town().newTrade(5)
    await seller.editItem(itemId, { sku: 'LAMP-1' })
    const store = await open({ own: 2, online: 3 }, { name: 'Main Street' })
    const served = await serveTillPage(store, address)
    try {
      const page = await windows.open(served.url)
      await page.evaluate('tones = 0; OscillatorNode.prototype.start = () => (tones += 1); 0')
      await page.evaluate('OscillatorNode.prototype.stop = () => {}; 0')
      await page.getByLabel('Find an item').click()
      await page.keyboard.type('LAMP')
      const { id } = await order(2, toAda)
      await see(page, `New order ${id}.`)
      await page.keyboard.type('-1\n')
      await see(page, 'Sell $44.90')
      await expect.poll(() => page.evaluate('tones')).toBeGreaterThan(0)
      await look(page, 'till-new-order')
      await press(page, 'Switch the sound off')
      await page.evaluate('tones = 0')
      await follow(page, 'Answer')
      await expect.poll(() => page.title()).toBe('● 1 new order · Online orders · Agora')
      await press(page, 'Accept')
      await see(page, '12 Pearl Street')
      await expect.poll(() => page.title()).toBe('Online orders · Agora')
      await order(1, toAda)
      await buyer.cancelOrder(id, { lines: [{ itemId, quantity: 1 }] })
      await see(page, '2 new orders.')
      await press(page, 'Accept')
      await see(page, '12 Pearl Street')
      await look(page, 'till-cancelled')
      await page.setViewportSize({ ...phone, height: 740 })
      await follow(page, /^Sell/)
      const tile = await page.getByRole('button', { name: /^Desk Lamp/ }).boundingBox()
      const sell = await page.getByRole('button', { name: /^Sell/ }).boundingBox()
      expect(tile && sell && tile.y + tile.height < sell.y && sell.y + sell.height <= 740).toBe(
        true,
      )
      await press(page, 'It is put back')
      await expect.poll(() => store.till.books.facts.notices).toEqual([])
      expect(await page.evaluate('tones')).toBe(0)
    } finally {
      await served.close()
    }
  })

  it('a cashier takes the money for a pickup while offline, and sees the takings [T25, T26]', async () => {
    const { open, seller, buyer, itemId } = await town().newTrade(5)
    const store = await open({ own: 2, online: 3 }, { name: 'Main Street' })
    await seller.setShipping({ zones: [], pickup: [{ storeId: store.id, takesPayment: true }] })
    await buyer.addToCart(itemId, 2)
    const cart = await buyer.setDelivery({ pickup: [store.id] })
    await buyer.buy(cart, 'at pickup', { collector: 'Ada', note: 'Wrapped, <b>please</b>.' })
    const served = await serveTillPage(store, address)
    try {
      const page = await windows.open(served.url)
      await follow(page, 'Answer')
      await press(page, 'Accept')
      await see(page, 'Collected by: Ada')
      await see(page, 'Wrapped, <b>please</b>.')
      await press(page, 'Work offline')
      await see(page, 'Take $89.80 from the buyer.')
      await look(page, 'till-to-pay')
      await press(page, 'Hand over')
      await look(page, 'till-take-payment')
      await press(page, 'Paid $89.80: hand over')
      await see(page, 'There are no orders')
      store.till.sell([{ itemId, quantity: 1 }])
      await follow(page, 'Receipts')
      await see(page, /Total\s*\$134.70/)
      await look(page, 'till-takings')
    } finally {
      await served.close()
    }
  })

  it('a cashier scans, voids and takes a unit back, and the seller sees it [T16, T17]', async () => {
    const { open, seller, itemId, sellerName } = await town().newTrade(30)
    await seller.editItem(itemId, { barcode: '036000291452', sku: 'LAMP 1' })
    const store = await open({ own: 30 }, { name: 'Main Street' })
    const served = await serveTillPage(store, address)
    try {
      const page = await windows.open(served.url)
      // A busy machine may pause between two keys, which would begin a new code.
      await page.evaluate(
        "Object.defineProperty(KeyboardEvent.prototype, 'timeStamp', { value: 0 }); 0",
      )
      const scan = (...codes: string[]) =>
        page.keyboard.type(codes.map((one) => `${one}\n`).join(''))
      await press(page, 'Work offline')
      await see(page, /^offline for/)
      await follow(page, 'Orders')
      await scan('0036000291452', 'lamp 1', '4006381333931')
      await see(page, 'This store has no item 4006381333931.')
      await page.getByLabel('Find an item').fill('desk')
      await scan('036000291452')
      await press(page, 'Sell $134.70')
      await see(page, 'Receipt 2')
      // The receipt is still open, and one of its buttons has the focus.
      await scan('LAMP 1', 'LAMP 1')
      await press(page, 'Sell $89.80')
      await press(page, /^Void$/)
      await press(page, 'Void $89.80')
      await see(page, 'Void of receipt 3')
      await press(page, 'Done')
      await follow(page, 'Receipts')
      await page.getByLabel('Receipt number').fill('2')
      await press(page, 'Find')
      await press(page, 'Return items')
      await see(page, 'Return items from receipt 2')
      await scan('036000291452')
      await look(page, 'till-return')
      await press(page, 'Refund $44.90')
      await press(page, 'Done')
      await press(page, 'Go online')
      await see(page, /^online$/)

      const desk = await windows.open(`${town().cluster.report.sellers[0]}/sales`)
      await logIn(desk, sellerName)
      await see(desk, '1 returned')
      await see(desk, /Total of 2 receipts\s*\$89.80/)
      await look(desk, 'desk-counter-sales')
    } finally {
      await served.close()
    }
  })

  it('a seller opens a store, hands out units, and sees where each order is [T9]', async () => {
    const { open, buy, refundOf, itemId, sellerName, buyerName } = await town().newTrade(9)
    const { sellers, buyers } = town().cluster.report
    const desk = await windows.open(`${sellers[0]}/stores`)
    await desk.clock.install()
    await logIn(desk, sellerName)
    await see(desk, 'You have no stores')
    await press(desk, 'Add store')
    await desk.getByLabel('Name', { exact: true }).fill('Harbour')
    await press(desk, 'Add')
    await see(desk, /^[\w-]{43}$/)
    await look(desk, 'desk-store-key')
    await press(desk, 'Done')
    await see(desk, 'no till yet')
    await press(desk, 'Transfer stock')
    await desk.getByLabel('Product', { exact: true }).fill(itemId)
    await desk.getByLabel('Own', { exact: true }).fill('10')
    await press(desk, 'Save stock')
    await see(desk, 'the warehouse has 9')
    await look(desk, 'desk-hand-out')
    await desk.getByLabel('Own', { exact: true }).fill('5')
    await press(desk, 'Save stock')
    await see(desk, '4 in the warehouse')

    const { till } = await open({ online: 3 }, { name: 'Main Street' })
    const [refused] = [await buy(1), await buy(3)]
    await until(() => till.books.floor.orders.size === 2, 'the till has both orders')
    till.answer('refuse', { id: Math.min(...till.books.floor.orders.keys()) })
    await seeLater(desk, /Offered to .Main Street/)
    await seeLater(desk, /^Cancelled$/)
    await look(desk, 'desk-stores')

    // Without its order, a part looks like a sale at a portal, or one of an older release.
    await desk.route('**/v1/store-orders?*', async (route) => {
      const text = await (await route.fetch()).text()
      await route.fulfill({ json: JSON.parse(text.replace(/"orderId":\d+,/g, '')) })
    })
    await seeLater(desk, 'I have delivered it')
    await press(desk, 'I have delivered it')
    await see(desk, 'Delivered by you')
    await desk.unrouteAll({ behavior: 'wait' })

    till.answer('accept', { id: Math.max(...till.books.floor.orders.keys()) })
    await seeLater(desk, /Accepted by .Main Street/)
    await follow(desk, /^Order \d/)
    await see(desk, '1 of 3 shipped')
    await press(desk, 'Cancel')
    await see(desk, /A store has accepted 2 × .Desk Lamp/)
    till.switchNetwork({ isOn: false })
    await press(desk, 'Back on sale')
    await press(desk, 'Cancel and refund $89.80')
    await see(desk, /You have asked to cancel 2 × .Desk Lamp/)
    await look(desk, 'desk-cancel-requested')
    await press(desk, 'Cancel')
    await desk.getByLabel('The till will not come back').check()
    await see(desk, 'both the items and the refund')
    await look(desk, 'desk-cancel-forced')
    await press(desk, 'Back on sale')
    await press(desk, 'Cancel and refund $89.80')
    await see(desk, 'You have cancelled a part')

    await refundOf(refused)
    const shop = await windows.open(`${buyers[0]}/purchases`)
    await logIn(shop, buyerName)
    await see(shop, 'The stores that have these units cannot deliver them.')
    await look(shop, 'shop-undeliverable')
  })
}
