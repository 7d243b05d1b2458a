/** Rules of details, edits and listings (docs/reference/rules.md), through the servers of a cluster. */
import { expect, it } from 'vitest'
import type { ItemRequest, SellerClient } from '../../../seller/api.ts'
import type { TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { lamp, usd } from '../../../operations/demo/people.ts'
import { allPages } from '../../../common/pages.ts'
import { buyCart, newBuyer, newSeller, png, uniqueName } from '../people.ts'
import { codeOf, putUp } from './asking.ts'

export function editRules(cluster: () => TestCluster): void {
  const report = () => cluster().report

  it('lists leave the description out, and only the seller sees SKU and barcode [I17]', async () => {
    const [seller, buyer] = [await newSeller(report()), await newBuyer(report())]
    const own = { sku: 'L-1', barcode: '0042' }
    const description = '<b>Bright</b>\n\nand small'
    const { id, name } = await putUp(seller, {
      ...own,
      description: ' <b>Bright</b>\r\n\r\n\r\nand \t small\n',
    })
    expect((await seller.getItem(id)).item).toMatchObject({ ...own, description })
    expect((await seller.listChanges()).items).toMatchObject([{ data: { ...own, description } }])
    const [listed] = (await seller.listItems()).items
    expect([listed?.sku, listed?.barcode, listed?.description]).toEqual(['L-1', '0042', undefined])
    const seen = await buyer.getItem(id)
    expect([seen.sku, seen.barcode, seen.description]).toEqual([undefined, undefined, description])
    const [found] = (await buyer.search({ keywords: [name] })).items
    expect([found?.id, found?.description]).toEqual([id, undefined])
    expect(await codeOf(putUp(seller, { sku: 'L-1' }))).toBe('ID_TAKEN')
  })

  it('a catalogue of long descriptions comes whole, in pages that fit [I17]', async () => {
    const seller = await newSeller(report())
    const description = '語'.repeat(10_000)
    for (const handle of ['one', 'two']) {
      const variants = Array.from({ length: 80 }, (_, n) => ({
        ...lamp,
        ...(n === 0 && { description }),
        handle,
        options: [{ name: 'Size', value: `${n}` }],
      }))
      await seller.createItems(variants)
    }
    const all = await allPages(await seller.listCatalogue(), (next) => seller.nextPage(next))
    expect(all.filter((item) => item.description === description)).toHaveLength(160)
  })

  it('changes any field, and the id stays [I18]', async () => {
    const [seller, buyer] = [await newSeller(report()), await newBuyer(report())]
    const { id } = await putUp(seller, { category: 4, sku: 'OLD', description: 'Old' })
    const name = uniqueName('lantern')
    const edit = { name, category: 5, keywords: ['gift for her'], condition: 'used' } as const
    const { item } = await seller.editItem(id, { ...edit, sku: 'NEW', description: '' })
    expect(item).toMatchObject({ id, ...edit, sku: 'NEW', price: lamp.price })
    expect(item).not.toHaveProperty('description')
    const foundIn = async (category: number) =>
      (await buyer.search({ keywords: [name.slice(-10)], category })).items.map((one) => one.id)
    expect([await foundIn(4), await foundIn(5)]).toEqual([[], [id]])
    await buyer.addToCart(id, 1)
    expect(await buyCart(buyer)).toMatchObject({ state: 'completed', lines: [{ itemId: id }] })
    expect(await seller.createItems([{ ...lamp, sku: 'OLD' }])).toMatchObject([
      { status: 'created' },
    ])
    expect(await codeOf(seller.editItem(id, { sku: 'OLD' }))).toBe('ID_TAKEN')
    expect(await codeOf(seller.editItem(id, {}))).toBe('INVALID_ARGUMENT')
  })

  it('a count sets the warehouse once, however often it is sent [I20]', async () => {
    const [seller, buyer] = [await newSeller(report()), await newBuyer(report())]
    const { id } = await putUp(seller, { quantity: 10 })
    const left = async (count: { id: string; units: number }) =>
      (await seller.editItem(id, { count })).item.quantity
    await buyer.addToCart(id, 3)
    await buyCart(buyer)
    expect(await left({ id: '10', units: 10 })).toBe(7)
    expect(await left({ id: 'monday', units: 12 })).toBe(12)
    await seller.changeUnits(id, -1)
    expect(await left({ id: 'monday', units: 12 })).toBe(11)
  })

  it('of the name must be accepted by a buyer, whose purchase keeps it [C14, P6]', async () => {
    const [seller, buyer] = [await newSeller(report()), await newBuyer(report())]
    const { id } = await putUp(seller, { name: 'Camera' })
    await buyer.addToCart(id, 1)
    await seller.editItem(id, { description: 'With a strap', keywords: [] })
    expect((await buyer.cart()).problems).toEqual([])
    await seller.editItem(id, { name: 'Camera bag' })
    const seen = await buyer.addToCart(id, 1)
    expect(seen.problems).toEqual([
      {
        itemId: id,
        code: 'PRICE_ROSE',
        renamed: true,
        message: 'Camera is now called Camera bag.',
      },
    ])
    expect(await codeOf(buyCart(buyer))).toBe('PRICE_CHANGED')
    const name = `Size 42 ${'👟'.repeat(192)}`
    await seller.editItem(id, { name })
    expect(await codeOf(buyer.acceptPrices(seen))).toBe('CART_CHANGED')
    expect((await buyer.acceptPrices(await buyer.cart())).problems).toEqual([])
    const purchase = await buyCart(buyer)
    await buyer.addToCart(id, 1)
    await seller.editItem(id, { condition: 'used' })
    expect(await codeOf(buyCart(buyer))).toBe('PRICE_CHANGED')
    await seller.editItem(id, { name: 'Lens' })
    expect(await buyer.getPurchase(purchase.id)).toMatchObject({ lines: [{ name }] })
    expect((await seller.listSales()).items).toMatchObject([{ name }])
  })
}

export function listingRules(cluster: () => TestCluster): void {
  const report = () => cluster().report
  const shirt = (size: string, more: Partial<ItemRequest> = {}): ItemRequest => ({
    ...lamp,
    name: 'Shirt',
    handle: 'shirt',
    options: [{ name: 'Size', value: size }],
    ...more,
  })
  const idsOf = async (seller: SellerClient, items: ItemRequest[]) =>
    (await seller.createItems(items)).map((result) => ('id' in result ? result.id : ''))

  it('shares name, description and pictures, and each variant sells by itself [I19]', async () => {
    const [seller, buyer] = [await newSeller(report()), await newBuyer(report())]
    const [small = '', large = ''] = await idsOf(seller, [
      shirt('S', { description: 'Linen' }),
      shirt('L', { price: usd(5_000), quantity: 1 }),
    ])
    await seller.addPicture(small, png('front'))
    const { pictures = [] } = (await seller.addPicture(large, png('back'))).item
    await seller.editItem(small, { name: 'Linen Shirt', pictures: pictures.toReversed() })
    expect(await buyer.getItem(large)).toMatchObject({
      name: 'Linen Shirt, L',
      listing: { name: 'Linen Shirt' },
      options: [{ name: 'Size', value: 'L' }],
      description: 'Linen',
      picture: pictures[1],
      pictures: [pictures[1], pictures[0]],
    })
    await buyer.addToCart(large, 1)
    expect((await buyCart(buyer)).lines).toMatchObject([{ name: 'Linen Shirt, L' }])
    expect((await buyer.getItem(small)).variants).toMatchObject([
      { id: small, price: lamp.price, quantity: 5 },
      { id: large, price: usd(5_000), quantity: 0 },
    ])
  })

  it('takes each variant once, and only with its options [I13, I19]', async () => {
    const [seller, other] = [await newSeller(report()), await newSeller(report())]
    const coloured = shirt('S', { options: [{ name: 'Colour', value: 'Red' }] })
    expect(await seller.createItems([shirt('S'), shirt('S'), coloured, shirt('M')])).toMatchObject([
      { status: 'created' },
      { status: 'existing' },
      { status: 'invalid', errors: [{ path: 'options' }] },
      { status: 'created' },
    ])
    await expect(seller.createItem(coloured)).rejects.toMatchObject({
      errors: [{ path: 'options' }],
    })
    const { item } = await other.createItem(coloured)
    expect((await other.getItem(item.id)).item.variants).toHaveLength(1)
  })

  it('categories have names [I21]', async () => {
    const categories = await (await newBuyer(report())).categories()
    expect(categories.slice(0, 2)).toEqual([
      { id: 0, name: 'Other' },
      { id: 1, name: 'Books' },
    ])
  })
}
