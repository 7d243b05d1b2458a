/** The office's list of lost payments, and its two decisions. */
import { expect, it } from 'vitest'
import { usd } from '../../../operations/demo/people.ts'
import { offer } from '../../e2e/checkout/market.ts'
import { lineOf, loseAtStripe } from '../../e2e/lost-payments.ts'
import { newSeller } from '../../e2e/people.ts'
import type { StandIn } from '../../stripe/stand-in.ts'
import { follow, look, see, type Visit } from './browser.ts'
import { confirm, openOffice } from './office-steps.ts'

export function lostPaymentTests(visit: () => Visit, stripe: () => StandIn): void {
  it('the office shows what they were for, and keeps or refunds each [Y23, Y24]', async () => {
    const { cluster } = visit()
    const { account } = stripe()
    const seller = await newSeller(cluster.report)
    const vase = await offer(seller, { name: 'Blue vase', price: usd(5_000), quantity: 1 })
    const where = { dataDir: cluster.report.dataDir, account }
    const postage = [{ sender: String(vase.sellerId), amount: 450 }]
    await loseAtStripe(where, { lines: [lineOf(vase, 1, 5_000)], postage })
    await loseAtStripe(where, 1_200)
    const unwanted = await loseAtStripe(where, 700)
    await cluster.agoraMeanwhile(['settle'])

    const page = await openOffice(visit())
    await follow(page, '3 lost payments of $73.50 to decide')
    await see(page, '0 for sale now')
    await look(page, 'office-lost-payments')
    const press = (amount: string, name: string) =>
      page.getByRole('listitem').filter({ hasText: amount }).getByRole('button', { name }).click()
    await press('$54.50', 'Keep')
    await look(page, 'office-lost-keep')
    await confirm(page, 'Keep $54.50')

    await press('$12.00', 'Keep')
    await page.getByLabel('Seller', { exact: true }).selectOption(String(vase.sellerId))
    await page.getByLabel('For products').fill('10')
    await see(page, '$2.00 left to share')
    await look(page, 'office-lost-shares')
    await page.getByLabel('For shipping').fill('2')
    await confirm(page, 'Keep $12.00')

    await press('$7.00', 'Refund')
    await confirm(page, 'Refund $7.00')
    await see(page, 'No lost payment waits for a decision')
    expect((await seller.balance()).available).toEqual(usd(4_950 + 1_100))
    expect(account.payment(unwanted.checkoutId).charge?.amount_refunded).toBe(700)
  })
}
