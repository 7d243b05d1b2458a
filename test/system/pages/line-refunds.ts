/** Refunds of an order with several lines: each form shows what the server then pays. */
import { expect, it } from 'vitest'
import { usd } from '../../../operations/demo/people.ts'
import { offer } from '../../e2e/checkout/market.ts'
import { buyCart, newSeller } from '../../e2e/people.ts'
import { follow, logIn, look, press, see, type Visit } from './browser.ts'
import { confirm, openOffice } from './office-steps.ts'
import { newUsername, withCart } from './shopping.ts'

const address = { name: 'Ada Lovelace', line1: '12 Main Street', city: 'Boulder', country: 'US' }

export function lineRefundTests(visit: () => Visit): void {
  it('an amount is for one item or the whole order, and units get what is left [R7, R8]', async () => {
    const { cluster, windows } = visit()
    const username = newUsername()
    const seller = await newSeller(cluster.report, username)
    await seller.setLegalDetails({ name: 'Kiln Ltd', addressLines: ['Stoke'], taxPercent: 20 })
    await seller.setShipping({ zones: [{ countries: ['*'], first: usd(500), further: usd(0) }] })
    const jug = await offer(seller, { name: 'Tall Jug', price: usd(2_000) })
    const book = await offer(seller, { name: 'Glaze Book', price: usd(1_000), taxRate: '7' })
    const cup = await offer(seller, { name: 'Small Cup', price: usd(800) })
    const { page: shop, buyer } = await withCart(visit(), [jug, book, cup])
    await buyer.setDelivery({ address })
    const purchase = await buyCart(buyer)
    const id = (await seller.listOrders()).items[0]?.id ?? 0
    const hasRefunded = (cents: number) =>
      expect.poll(() => seller.getOrder(id)).toMatchObject({ refunded: usd(cents) })
    const shipped = [jug, book].map((item) => ({ itemId: item.id, quantity: 1 }))
    await seller.shipOrder(id, { lines: shipped })

    const desk = await windows.open(`${cluster.report.sellers[0]}/orders/${id}`)
    await logIn(desk, username)
    await press(desk, 'Partial refund')
    await desk.getByLabel('For', { exact: true }).selectOption({ label: 'Glaze Book' })
    await desk.getByLabel('An amount').fill('11')
    await see(desk, 'Enter an amount up to $10.00.')
    await desk.getByLabel('An amount').fill('8')
    await look(desk, 'lines-desk-amount')
    await confirm(desk, 'Refund $8.00')
    await see(desk, '$2.00 left to refund')
    await hasRefunded(800)

    const office = await openOffice(visit(), `/orders/${id}`)
    await press(office, 'Refund')
    await office.getByLabel('An amount').fill('3')
    await confirm(office, 'Refund $3.00')
    await hasRefunded(1_100)
    await press(office, 'Refund')
    await office.getByLabel('For', { exact: true }).selectOption({ label: 'Tall Jug' })
    await office.getByLabel('An amount').fill('1')
    await confirm(office, 'Refund $1.00')
    await see(office, '$17.00 left to refund')
    await hasRefunded(1_200)

    await desk.reload()
    await press(desk, 'Cancel')
    await see(desk, '$0.80 of the price is already refunded')
    await look(desk, 'lines-desk-cancel')
    await press(desk, 'Back on sale')
    await confirm(desk, 'Cancel and refund $7.20')
    await hasRefunded(1_920)
    await follow(desk, 'Sales')
    await press(desk, /^Refund .Glaze Book/)
    await confirm(desk, 'Refund $1.80')
    await see(desk, '$1.80 went back to the buyer.')

    await follow(office, 'View payment and refunds')
    await press(office, 'Refund')
    await press(office, 'Partial refund')
    await office.getByLabel(/Quantity of .Tall Jug/).fill('1')
    await confirm(office, 'Refund $17.00')
    await see(office, '$17.00 went back to the buyer.')
    await hasRefunded(3_800)
    await see(office, /Tall Jug.: \$2.00/)
    await look(office, 'lines-office-purchase')

    await shop.goto(`${cluster.report.buyers[0]}/purchases/${purchase.id}`)
    await see(shop, /Glaze Book.: \$8.00/)
    await see(shop, /Small Cup.: \$0.80/)
    await look(shop, 'lines-shop')
    await follow(shop, 'Receipt')
    await shop.getByRole('row', { name: /Price reduction: .Glaze Book. 7\s% \$8.00/ }).waitFor()
    await shop.getByRole('row', { name: /Less other refunds: .Tall Jug. 20\s% -\$3.00/ }).waitFor()
    await look(shop, 'lines-credit-notes')
  })
}
