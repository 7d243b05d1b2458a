/** What an operator does in the office about products and accounts. */
import { expect, it, onTestFinished } from 'vitest'
import { goodCard, lamp } from '../../../operations/demo/people.ts'
import { offer } from '../../e2e/checkout/market.ts'
import { buyCart, newBuyer, newSeller } from '../../e2e/people.ts'
import { follow, logIn, look, press, see, type Visit } from './browser.ts'
import { confirm, officeClient, openOffice, search } from './office-steps.ts'
import { checkOut, newUsername, showsPicture, withCart } from './shopping.ts'

const picture = `(() => {
  const canvas = Object.assign(document.createElement('canvas'), { width: 300, height: 300 })
  const context = Object.assign(canvas.getContext('2d'), { fillStyle: 'goldenrod' })
  context.arc(150, 150, 110, 0, 7)
  context.fill()
  return canvas.toDataURL().split(',')[1]
})()`

export function moderationTests(visit: () => Visit): void {
  it('a buyer reports an item, the operator hides it, and no cart can buy it [X3, X5, X9]', async () => {
    const { cluster, windows } = visit()
    const sellerName = newUsername()
    const seller = await newSeller(cluster.report, sellerName)
    const description = 'Solid gold.\n<img src=x onerror=alert(1)>'
    const watch = await offer(seller, { name: 'Gilded <b>Watch</b>', description })
    const { page: shop, buyer } = await withCart(visit(), [watch])
    await seller.setPicture(watch.id, await shop.evaluate<string>(picture))
    await shop.goto(`${cluster.report.buyers[0]}/items/${watch.id}`)
    await press(shop, 'Report this item')
    await shop.getByLabel('What is wrong with it?').fill('It is <i>brass</i>.')
    await press(shop, 'Send the report')
    await see(shop, 'Thank you for your report.')
    await follow(shop, 'Cart')
    await checkOut(shop)

    const page = await openOffice(visit())
    await follow(page, /reports? about products/)
    await see(page, 'It is <i>brass</i>.')
    await look(page, 'office-reports')
    await follow(page, 'Gilded <b>Watch</b>')
    await see(page, '<img src=x onerror=alert(1)>')
    await expect.poll(() => showsPicture(page)).toBe(true)
    await look(page, 'office-item')
    await press(page, 'Hide')
    await see(page, 'The seller sees it at the desk')
    await page.getByLabel('Reason').fill('It is <u>not</u> gold.')
    await look(page, 'office-hide')
    await confirm(page, 'Hide')
    await see(page, 'This product is hidden: It is <u>not</u> gold.')
    await see(page, 'None is open.')
    await page.reload()
    await expect.poll(() => showsPicture(page)).toBe(true)
    await look(page, 'office-hidden-item')

    // This page has been waiting with its button since before.
    await press(shop, /^Pay /)
    await see(shop, /no longer for sale/)
    await expect(buyer.buy(await buyer.cart(), goodCard)).rejects.toMatchObject({ status: 409 })
    expect((await seller.listOrders()).items).toEqual([])
    const desk = await windows.open(`${cluster.report.sellers[0]}/items`)
    await logIn(desk, sellerName)
    await see(desk, 'It is <u>not</u> gold.')
    await expect.poll(() => showsPicture(desk)).toBe(true)

    await follow(page, 'Activity log')
    await see(page, `Hide product: ${watch.id}`)
    await look(page, 'office-record')
    await follow(page, 'Products')
    await follow(page, 'Hidden')
    await see(page, 'It is <u>not</u> gold.')
    await look(page, 'office-hidden-items')
    await follow(page, 'Gilded <b>Watch</b>')
    await press(page, 'Unhide')
    await confirm(page, 'Unhide')
    expect(await buyCart(buyer)).toMatchObject({ state: 'completed' })
  })

  it('dismisses a report, and hides a whole listing [X3, X5]', async () => {
    const { report } = visit().cluster
    const [seller, buyer] = [await newSeller(report), await newBuyer(report)]
    const variant = (value: string) =>
      offer(seller, {
        name: 'Quilted Anorak',
        handle: 'anorak',
        options: [{ name: 'Size', value }],
      })
    const [small, large] = [await variant('S'), await variant('L')]
    await buyer.reportItem(small.id, 'I dislike the colour.')
    const page = await openOffice(visit(), '/items?show=reported')
    await press(page, /^Dismiss the reports about .Quilted Anorak/)
    await confirm(page, 'Dismiss them')
    await see(page, '1 report dismissed.')
    await page.getByText('I dislike the colour.').waitFor({ state: 'detached' })
    expect(await buyer.getItem(small.id)).toMatchObject({ id: small.id })

    await search(page, small.id)
    await follow(page, 'Quilted Anorak, S')
    await press(page, 'Hide')
    await page.getByLabel('The whole listing').check()
    await page.getByLabel('Reason').fill('The maker has recalled it.')
    await confirm(page, 'Hide')
    await see(page, '2 variants are hidden.')
    await look(page, 'office-hidden-listing')
    await expect(buyer.getItem(large.id)).rejects.toMatchObject({ code: 'ITEM_NOT_FOUND' })
  })

  it('declines and approves a new seller, suspends and reinstates the account [X4, X6, X9]', async () => {
    const office = await officeClient(visit())
    onTestFinished(
      async () => void (await office.call('PATCH /v1/settings', { sellersNeedApproval: false })),
    )
    const name = newUsername()
    const original = await newSeller(visit().cluster.report, `The ${name}`)
    const page = await openOffice(visit(), '/settings')
    await press(page, 'Turn approval on')
    await see(page, 'New sellers now need your approval.')
    const seller = await newSeller(visit().cluster.report, name)
    await press(page, 'Turn approval off')
    await expect(seller.createItem(lamp)).rejects.toMatchObject({ code: 'ACCOUNT_RESTRICTED' })
    await follow(page, 'Overview')
    await follow(page, '1 seller to approve')
    await see(page, name)
    await see(page, `This name looks like that of another shop, The ${name}.`)
    await look(page, 'office-waiting-sellers')
    await press(page, new RegExp(`^Decline .${name}`))
    await page.getByLabel('Reason').fill('That name is taken.')
    await confirm(page, 'Decline')
    await see(page, 'No sellers to approve')
    const desk = await visit().windows.open(`${visit().cluster.report.sellers[0]}/items`)
    await logIn(desk, name)
    await see(desk, 'Your application was declined.')
    await see(desk, 'That name is taken.')
    await look(desk, 'desk-refused')
    await follow(page, /^Sellers$/)
    await page.getByRole('link', { name, exact: true }).click()
    await press(page, 'Reconsider')
    await confirm(page, 'Reconsider')
    await see(page, 'This name looks like that of another shop')
    await look(page, 'office-applicant')
    await original.changeShop({ name: newUsername() })
    await follow(page, 'Overview')
    await follow(page, '1 seller to approve')
    await press(page, new RegExp(`^Approve .${name}`))
    await confirm(page, 'Approve')
    await see(page, 'No sellers to approve')
    const item = await offer(seller)

    await search(page, name)
    await follow(page, name)
    await press(page, 'Suspend')
    await see(page, 'The seller sees it in the account')
    await page.getByLabel('Reason').fill('Nothing was shipped.')
    await confirm(page, 'Suspend')
    await see(page, 'Hidden with its seller')
    await see(page, 'Approve account')
    await look(page, 'office-seller')
    expect((await seller.getItem(item.id)).item.hidden).toMatchObject({ by: 'seller' })
    await follow(page, 'Accounts')
    await follow(page, 'Suspended sellers')
    await follow(page, name)
    await press(page, 'Reinstate')
    await confirm(page, 'Reinstate')
    expect((await seller.getItem(item.id)).item).not.toHaveProperty('hidden')
  })

  it("changes a buyer's tier, and deletes the account only when its name is typed [A14]", async () => {
    const name = newUsername()
    const buyer = await newBuyer(visit().cluster.report, name)
    const page = await openOffice(visit())
    await search(page, 'nobodyhasthisname')
    await see(page, 'No results')
    await search(page, name)
    await follow(page, name)
    await press(page, 'Change tier')
    await press(page, 'Premium')
    await confirm(page, 'Save')
    expect(await buyer.me()).toMatchObject({ tier: 'premium' })

    await press(page, 'Delete')
    await see(page, 'This cannot be undone.')
    await page.getByLabel('Type the username').fill('somebody else')
    await page.getByLabel('Type the username').press('Enter')
    await look(page, 'office-delete')
    expect((await buyer.me()).isBeingDeleted).toBeFalsy()
    await page.getByLabel('Type the username').fill(name)
    await confirm(page, 'Delete permanently')
    await see(page, 'This account is deleted.')
    await see(page, /^.?Deleted account.?$/)
  })
}
