/** Rules of shops and their directory (docs/using/shop.md). */
import { expect, it } from 'vitest'
import { eventually } from '../../../platform/until.ts'
import type { TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { send } from '../../rest/http.ts'
import { command } from '../commands.ts'
import { buyCart, newBuyer, newSeller, png, uniqueName } from '../people.ts'
import { codeOf, putUp } from './asking.ts'

const newWord = (): string => uniqueName('x').slice(2)

export function shopRules(cluster: () => TestCluster): void {
  const report = () => cluster().report
  const people = async () => [await newSeller(report()), await newBuyer(report())] as const

  it('is listed while it has something on sale or a page, and shows only what is filled in', async () => {
    const [seller, buyer] = await people()
    const word = newWord()
    const bare = await seller.changeShop({ name: `Café ${word}` })
    const found = async () => (await buyer.shops({ keyword: `${word} cafe` })).items
    expect(Object.keys(bare)).toEqual(['sellerId', 'name'])
    expect(await buyer.shop(bare.sellerId)).toEqual(bare)
    const { id } = await putUp(seller, { isDraft: true, quantity: 1 })
    expect(await found()).toEqual([])
    await seller.editItem(id, { isDraft: false })
    expect(await found()).toEqual([bare])
    await seller.changeUnits(id, -1)
    expect(await found()).toEqual([])
    expect((await buyer.shops({ ids: [0, bare.sellerId, 999_999] })).items).toEqual([bare])

    const page = { text: ' <b>Hot</b>\r\n\r\n\r\nbread ', email: 'Ann@Bäckerei.example' }
    await seller.changeShop({ ...page, phone: '+1 (303) 555-0142', dispatchDays: 2 })
    const shop = await seller.changeShop({ phone: '', dispatchDays: '', hours: '' })
    const tidy = { text: '<b>Hot</b>\n\nbread', email: 'Ann@xn--bckerei-5wa.example' }
    expect(shop).toEqual({ ...bare, ...tidy })
    expect(await found()).toEqual([shop])
    const wrong = [{}, { name: ' ' }, { phone: 'call me' }, { email: 'a@b.example\r\nBcc: c@d.e' }]
    for (const one of wrong) expect(await codeOf(seller.changeShop(one))).toBe('INVALID_ARGUMENT')
  })

  it('has a small logo, which browsers may keep', async () => {
    const seller = await newSeller(report())
    const tooLarge = png(newWord(), 64 * 1024 + 1)
    for (const one of [tooLarge, btoa('<svg xmlns="http://www.w3.org/2000/svg"/>')]) {
      expect(await codeOf(seller.setShopLogo(one))).toBe('INVALID_ARGUMENT')
    }
    const { logo } = await seller.setShopLogo(png(newWord()))
    const load = () => send({ url: `${report().buyers[0]}${logo}`, method: 'GET' })
    const headers = { 'cache-control': expect.stringContaining('immutable') }
    expect(await load()).toMatchObject({ status: 200, headers })
    expect(await seller.removeShopLogo()).not.toHaveProperty('logo')
    await eventually(async () => expect((await load()).status).toBe(404))
  })

  it('has its new name in orders, but not on a receipt that is issued', async () => {
    const [seller, buyer] = await people()
    const { name: before, sellerId } = await seller.shop()
    await buyer.addToCart((await putUp(seller, {})).id, 1)
    await buyCart(buyer)
    const order = async () => (await buyer.listOrders()).items[0]
    expect((await order())?.sellerName).toBe(before)
    const { name } = await seller.changeShop({ name: newWord() })
    expect([(await seller.me()).name, (await buyer.sellerRating(sellerId)).name]).toEqual([
      name,
      name,
    ])
    await eventually(async () => expect((await order())?.sellerName).toBe(name))
    expect((await buyer.receipt((await order())?.id ?? 0)).sellerName).toBe(before)
  })

  it('is not shown while its seller is suspended, but to the operator', async () => {
    const [seller, buyer] = await people()
    const { username, name: former } = await seller.me()
    const { sellerId, name } = await seller.changeShop({ name: newWord(), text: 'Forgeries.' })
    const accounts = async (action: string, ...words: string[]) =>
      (await command(cluster(), 'accounts', action, 'seller', username, ...words)).stdout
    await accounts('suspend', '--reason', 'So')
    expect(await codeOf(buyer.shop(sellerId))).toBe('ACCOUNT_NOT_FOUND')
    for (const query of [{ keyword: name }, { ids: [sellerId] }]) {
      expect((await buyer.shops(query)).items).toEqual([])
    }
    expect(await accounts('show')).toMatch(new RegExp(`text +Forgeries.\\nformerly +${former} `))
    expect(await seller.downloadData()).toMatchObject({
      shop: { name, text: 'Forgeries.', formerNames: [{ name: former }] },
    })
  })
}
