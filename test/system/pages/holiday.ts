/** Holiday mode, at the desk and in the shop. */
import { expect, it } from 'vitest'
import { offer } from '../../e2e/checkout/market.ts'
import { newSeller } from '../../e2e/people.ts'
import { logIn, look, press, see, type Visit } from './browser.ts'
import { newUsername, withCart } from './shopping.ts'

export function holidayTests(visit: () => Visit): void {
  it('one switch closes the shop, and buyers read the note [I27]', async () => {
    const { cluster, windows } = visit()
    const username = newUsername()
    const seller = await newSeller(cluster.report, username)
    const loaf = await offer(seller, { name: 'Rye Loaf' })
    const { page: shop } = await withCart(visit(), [loaf])
    await see(shop, 'Rye Loaf')
    const desk = await windows.open(`${cluster.report.sellers[0]}/items`)
    await logIn(desk, username)
    await press(desk, 'Holiday mode')
    await desk.getByLabel('Note to buyers').fill('We bake again on <b>14 August</b>.')
    await press(desk, 'Start holiday')
    await see(desk, 'Your shop is on holiday.')
    await look(desk, 'desk-holiday')

    await shop.reload()
    await see(shop, 'This shop is on holiday.')
    await shop.goto(`${cluster.report.buyers[0]}/items/${loaf.id}`)
    await see(shop, 'We bake again on <b>14 August</b>.')
    expect(await shop.getByRole('button', { name: 'Add to cart' }).count()).toBe(0)
    await look(shop, 'shop-holiday')

    await desk.reload()
    await press(desk, 'Reopen shop')
    await see(desk, 'Your shop is open again.')
    expect(await seller.holiday()).toBeNull()
  })
}
