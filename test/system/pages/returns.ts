/** When something goes wrong with an order: what buyer, seller and operator do, and are told. */
import type { Page } from 'playwright-core'
import { expect, it } from 'vitest'
import { usd } from '../../../operations/demo/people.ts'
import { offer } from '../../e2e/checkout/market.ts'
import type { Mailbox } from '../../e2e/mail/mailbox.ts'
import { confirm as giveEmail } from '../../e2e/mail/people.ts'
import { buyCart, newBuyer, newSeller } from '../../e2e/people.ts'
import { follow, logIn, look, press, see, seeLater, type Visit } from './browser.ts'
import { confirm, openOffice } from './office-steps.ts'
import { checkOut, newUsername, withCart } from './shopping.ts'

const address = { name: 'Ada Lovelace', line1: '12 Main Street', city: 'Boulder', country: 'US' }

export function returnTests(visit: () => Visit, mailbox: () => Mailbox): void {
  /** A mug costs $20. The postage is $5, and $4 for each further unit. */
  async function openDesk() {
    const { cluster, windows } = visit()
    const username = newUsername()
    const seller = await newSeller(cluster.report, username)
    await seller.setShipping({ zones: [{ countries: ['*'], first: usd(500), further: usd(400) }] })
    const mug = await offer(seller, { name: 'Stoneware Mug', price: usd(2_000), quantity: 10 })
    const desk = await windows.open(cluster.report.sellers[0] ?? '')
    await desk.clock.install()
    await desk.reload()
    await logIn(desk, username)
    return { desk, seller, mug }
  }

  it('a cracked mug is claimed, declined, and decided by the operator [J15, J18]', async () => {
    const { desk, seller, mug } = await openDesk()
    const { page: shop, buyer } = await withCart(visit(), [mug])
    const [toBuyer, toSeller] = [`${newUsername()}@example.com`, `${newUsername()}@example.com`]
    const { waitFor } = mailbox()
    await Promise.all([giveEmail(buyer, toBuyer, waitFor), giveEmail(seller, toSeller, waitFor)])
    const mailed = async (to: string, subject: string) => (await waitFor(to, subject)).text

    await shop.clock.install()
    await checkOut(shop)
    await shop.getByLabel('Note (optional)').fill('It is a gift.')
    await press(shop, 'Pay $25.00')
    await see(shop, /Your note: .*It is a gift/)
    await seeLater(desk, 'It is a gift.')
    const orderId = (await seller.listOrders()).items[0]?.id ?? 0
    await seller.shipOrder(orderId, { carrier: 'USPS', trackingNumber: '9400 1000' })

    await seeLater(shop, 'Return items')
    await press(shop, 'Return items')
    await see(shop, 'you get back $20.00')
    await shop.getByLabel('Reason').fill('It came with a crack.')
    await confirm(shop, 'Request return 1 item')
    await see(shop, 'The seller has yet to answer')
    expect(await mailed(toBuyer, 'Request received')).toContain('1 × Stoneware Mug')

    await press(desk, /^Returns/)
    await seeLater(desk, 'It came with a crack.')
    await look(desk, 'mug-desk-claim')
    await press(desk, 'Decline')
    await desk.getByLabel('Answer', { exact: true }).fill('It was whole when it left.')
    await confirm(desk, 'Decline the return')
    expect(await mailed(toBuyer, 'Return declined')).toContain('> It was whole when it left.')

    await seeLater(shop, 'It was whole when it left.')
    await look(shop, 'mug-shop-declined')
    await press(shop, 'Ask the marketplace')
    await shop.getByLabel('Why you disagree').fill('The box had no padding.')
    await confirm(shop, 'Ask the marketplace')
    await see(shop, 'The marketplace will decide')
    await seeLater(desk, 'The box had no padding.')
    await see(desk, 'Return with the marketplace')
    expect(await mailed(toSeller, 'Return sent to the marketplace')).not.toContain('padding')

    const office = await openOffice(visit())
    await follow(office, '1 return to decide')
    await see(office, `Order ${orderId}:`)
    await look(office, 'mug-office-list')
    await follow(office, `Order ${orderId}:`)
    for (const words of ['a crack', 'whole when it left', 'no padding']) await see(office, words)
    await press(office, 'Refund the return')
    expect(await office.getByLabel('Restock items').isChecked()).toBe(false)
    await office.getByLabel('$5.00 for shipping').check()
    await office.getByLabel('Reason').fill('A mug needs padding.')
    await look(office, 'mug-office-verdict')
    await confirm(office, 'Refund $25.00')
    await see(office, 'Return refunded by the marketplace')

    await seeLater(shop, /\$25.00 went back to your card/)
    await seeLater(shop, 'Return refunded by the marketplace')
    await see(shop, 'A mug needs padding.')
    await look(shop, 'mug-shop-refunded')
    for (const to of [toBuyer, toSeller]) {
      expect(await mailed(to, 'Refund approved')).toMatch(/> A mug needs padding.*25\.00 USD back/s)
    }
    expect(await mailed(toBuyer, 'Your refund')).toContain('Refunded: 25.00 USD')
    expect(await seller.getOrder(orderId)).toMatchObject({ refunded: usd(2_500) })
    expect((await seller.listItems()).items).toMatchObject([{ quantity: 9 }])
  })

  it('buyer and shop can write to each other about a parcel that never came [J24, J25]', async () => {
    const { desk, seller, mug } = await openDesk()
    await seller.changeShop({ name: 'Clay Works', email: 'hello@clay.example' })
    const other = await newSeller(visit().cluster.report)
    const cup = await offer(other, { name: 'Tin Cup', price: usd(300) })
    const { page: shop } = await withCart(visit(), [mug, cup])
    await shop.clock.install()
    await checkOut(shop)
    await shop.getByLabel('Email for questions').fill('ada?x=1@example.com')
    await shop.getByLabel(/Note for .Clay Works/).fill('Pad it well.')
    await look(shop, 'checkout-two-shops')
    await press(shop, /^Pay/)
    await see(shop, /Your note: .*Pad it well/)
    const linkOf = (page: Page, name: string) =>
      page.getByRole('link', { name }).first().getAttribute('href')
    const id = (await seller.listOrders()).items[0]?.id ?? 0
    expect(await linkOf(shop, 'Email the shop')).toContain(
      `mailto:hello@clay.example?subject=Order%20${id}%20`,
    )
    expect((await other.listOrders()).items[0]?.note).toBeUndefined()

    await seller.shipOrder(id)
    await seeLater(shop, 'It never came')
    await press(shop, 'It never came')
    await see(shop, 'you get back $25.00')
    await look(shop, 'never-came-dialog')
    await confirm(shop, 'Ask for a refund of 1 item')
    await see(shop, 'Claim requested')
    await look(shop, 'never-came-shop')

    await desk.goto(`${visit().cluster.report.sellers[0]}/orders/${id}`)
    await see(desk, 'The buyer has not received')
    expect(await desk.getByRole('button', { name: 'Accept' }).count()).toBe(0)
    expect(await linkOf(desk, 'ada?x=1')).toMatch(/^mailto:ada%3Fx%3D1@example.com\?subject=/)
    await look(desk, 'never-came-desk')
    await press(desk, 'Refund')
    await see(desk, 'Refund $25.00')
    await desk.getByLabel('$5.00 for shipping').uncheck()
    await see(desk, 'the buyer can appeal to the marketplace')
    await confirm(desk, 'Refund $20.00')
    await seeLater(shop, 'The shipping of $5.00 is not refunded.')
    await seeLater(shop, 'Partially refunded: $20.00')
    await look(shop, 'never-came-without-shipping')
    await press(shop, 'Ask the marketplace')
    await shop.getByLabel('Why you disagree').fill('Nothing was delivered.')
    await confirm(shop, 'Ask the marketplace')
    await seeLater(desk, 'The claim includes $5.00 for shipping.')
    await press(desk, 'Refund')
    await look(desk, 'never-came-desk-shipping')
    await confirm(desk, 'Refund $5.00')
    await seeLater(shop, 'Claim refunded')
  })

  it('a part of a return is appealed, and the operator pays more, and then the rest [J15, R9]', async () => {
    const { desk, seller, mug } = await openDesk()
    const { page: shop, buyer } = await withCart(visit(), [mug])
    await buyer.setDelivery({ address })
    await buyCart(buyer)
    const id = (await seller.listOrders()).items[0]?.id ?? 0
    await seller.shipOrder(id)
    await buyer.requestReturn(id, { reason: 'The glaze is chipped.' })
    async function offerPart(page: Page, amount: string): Promise<void> {
      await press(page, 'An amount')
      await page.getByLabel('Amount in USD').fill(amount)
    }

    await desk.goto(`${visit().cluster.report.sellers[0]}/orders/${id}`)
    await press(desk, 'Refund')
    // The server would refuse this together with an amount.
    await desk.getByLabel('Restock items').check()
    await offerPart(desk, '21')
    await see(desk, 'Enter an amount up to $20.00.')
    await offerPart(desk, '5')
    await see(desk, 'the buyer can appeal to the marketplace')
    await look(desk, 'part-desk-dialog')
    await confirm(desk, 'Refund $5.00')
    await see(desk, `$5.00 for order ${id} went back to the buyer.`)
    await see(desk, 'Return partly refunded')
    await see(desk, '$5.00 refunded so far, $15.00 left. The buyer can still appeal.')

    await shop.clock.install()
    await shop.goto(`${visit().cluster.report.buyers[0]}/orders`)
    await see(shop, 'Return partly refunded')
    await see(shop, 'Your refund: $5.00 of $20.00.')
    await look(shop, 'part-shop')
    await press(shop, 'Ask the marketplace')
    await shop.getByLabel('Why you disagree').fill('I cannot drink from it.')
    await confirm(shop, 'Ask the marketplace')

    await seeLater(desk, 'The buyer has appealed')
    await look(desk, 'part-desk-appealed')
    await press(desk, 'Refund')
    await see(desk, 'Refund $15.00')
    await offerPart(desk, '2')
    await see(desk, 'the appeal stays open')
    await confirm(desk, 'Refund $2.00')
    await seeLater(shop, 'Your refund so far: $7.00 of $20.00.')
    await see(shop, 'The marketplace will decide')

    const office = await openOffice(visit(), `/orders/${id}`)
    await see(office, '$7.00 refunded so far, $13.00 left.')
    await press(office, 'Refund the rest')
    await offerPart(office, '3')
    await look(office, 'part-office-dialog')
    await confirm(office, 'Refund $3.00')
    await see(office, 'Return partly refunded by the marketplace')
    await look(office, 'part-office-ruled')
    await seeLater(shop, 'Return partly refunded by the marketplace')
    const offers = shop.getByRole('button', { name: /Return items|Ask the marketplace/ })
    expect(await offers.count()).toBe(0)

    await press(office, 'Refund the rest')
    await confirm(office, 'Refund $10.00')
    await see(office, 'Return refunded by the marketplace')
    await expect.poll(() => buyer.getOrder(id)).toMatchObject({ refunded: usd(2_000) })
  })

  it('a seller corrects a parcel, and refunds amounts, units and a return [J14, J15, J18]', async () => {
    const { desk, seller, mug } = await openDesk()
    const buyer = await newBuyer(visit().cluster.report)
    await buyer.addToCart(mug.id, 4)
    await buyer.setDelivery({ address })
    await buyCart(buyer)
    const id = (await seller.listOrders()).items[0]?.id ?? 0
    const mugs = (quantity: number) => [{ itemId: mug.id, quantity }]
    const hasRefunded = (cents: number) =>
      expect.poll(() => seller.getOrder(id)).toMatchObject({ refunded: usd(cents) })
    await seller.shipOrder(id, { lines: mugs(2), carrier: 'USPS', trackingNumber: '9400 1000' })

    await follow(desk, 'Sales')
    await press(desk, /^Refund .Stoneware Mug/)
    await desk.getByLabel('Quantity', { exact: true }).fill('1')
    await see(desk, 'Which do you mean?')
    expect(await isOff(desk, /^Refund$/)).toBe(true)
    await press(desk, 'Not shipped')
    await see(desk, '$4.00 for shipping goes back, too.')
    await press(desk, 'Back on sale')
    await look(desk, 'desk-refund-which')
    await confirm(desk, 'Refund $24.00')
    await hasRefunded(2_400)
    expect((await seller.getOrder(id)).lines).toMatchObject([{ cancelled: 1, returned: 0 }])

    await follow(desk, 'View order')
    await press(desk, 'Edit tracking of parcel 1')
    await desk.getByLabel('Tracking number').fill('9400 2000')
    await confirm(desk, 'Save and notify buyer')
    await see(desk, /USPS.*9400 2000/)

    await press(desk, 'Cancel')
    await press(desk, 'Out of stock')
    await look(desk, 'desk-cancel')
    await confirm(desk, 'Cancel and refund $24.00')
    await hasRefunded(4_800)

    await press(desk, 'Partial refund')
    await desk.getByLabel('An amount').fill('50')
    await see(desk, 'Enter an amount up to $49.00.')
    await desk.getByLabel('An amount').fill('3')
    await desk.getByLabel('Reason').fill('For the scratch.')
    await look(desk, 'desk-refund-part')
    await confirm(desk, 'Refund $3.00')
    await hasRefunded(5_100)

    await buyer.requestReturn(id, { reason: 'It is too small.', lines: mugs(1) })
    await seeLater(desk, 'It is too small.')
    await press(desk, 'Accept')
    await desk.getByLabel('Instructions').fill('Send it to 5 Pearl Street.')
    await confirm(desk, 'Accept the return')
    await see(desk, 'Refund it when the items are back.')
    expect((await buyer.getOrder(id)).returns).toMatchObject([
      { stage: 'accepted', instructions: 'Send it to 5 Pearl Street.' },
    ])
    await press(desk, 'Refund')
    await look(desk, 'desk-refund-return')
    await confirm(desk, 'Refund $20.00')
    await hasRefunded(7_100)
    // Only the mug that was refunded as a sale is back.
    expect((await seller.listItems()).items).toMatchObject([{ quantity: 7 }])
  })
}

const isOff = (page: Page, name: RegExp): Promise<boolean> =>
  page.getByRole('dialog').getByRole('button', { name }).isDisabled()
