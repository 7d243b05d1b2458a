/** Trade with a marketplace of data version 9, and what it sees of items that are edited. */
import { beforeAll, expect, it } from 'vitest'
import type { BuyerClient } from '../../../../buyer/api.ts'
import type { Overview } from '../../../../integrations/consortium/views.ts'
import type { ItemEdit, ItemRequest, SellerClient } from '../../../../seller/api.ts'
import type { ItemBody } from '../../../../roles/api/bodies.ts'
import { eventually, until } from '../../../../platform/until.ts'
import type { TestCluster } from '../../../../lab/torture/cluster/temporary-cluster.ts'
import { goodCard, lamp, usd } from '../../../../operations/demo/people.ts'
import { newBuyer, newSeller, png } from '../../../e2e/people.ts'
import type { Release } from '../release.ts'

/** Its PARTNER_ITEMS_MAX: enough for the items of all tests, and far too few for their edits. */
export const copiesMax = 20

type Consortium = {
  readonly cluster: TestCluster
  readonly partner: TestCluster
  readonly release: Release
}

/** What a marketplace sells of its partner's items, at this price. */
async function onSale(visitor: BuyerClient, amount: number): Promise<ItemBody | undefined> {
  const { items } = await visitor.search({ limit: 100 })
  return items.find((one) => one.soldBy && !one.unreachable && one.price.amount === amount)
}

async function waitFor(visitor: BuyerClient, amount: number): Promise<ItemBody> {
  let found: ItemBody | undefined
  await until(async () => {
    found = await onSale(visitor, amount)
    return found !== undefined
  }, `the partner's item for ${amount} is on sale`)
  return found as ItemBody
}

export function partnerTests(consortium: () => Consortium): void {
  let seller: SellerClient
  let theirBuyer: BuyerClient
  beforeAll(async () => {
    seller = await newSeller(consortium().cluster.report)
    theirBuyer = await newBuyer(consortium().partner.report)
  })

  // Each change comes with a price that nothing else has. By it, we see that the change has arrived.
  let lastPrice = 100_000
  const nextPrice = () => {
    lastPrice += 1
    return usd(lastPrice)
  }

  /** Puts an item up. `copy` and the result of `edit` are what the partner's buyers see. */
  async function offer(more: Partial<ItemRequest>) {
    const { item } = await seller.createItem({ ...lamp, keywords: [], ...more, price: nextPrice() })
    const copy = await waitFor(theirBuyer, lastPrice)
    const edit = async (change: ItemEdit): Promise<ItemBody> => {
      await seller.editItem(item.id, { ...change, price: nextPrice() })
      return await waitFor(theirBuyer, lastPrice)
    }
    return { id: item.id, copy, edit }
  }

  const buy = async (buyer: BuyerClient, { id }: ItemBody, units: number) =>
    await buyer.buy(await buyer.addToCart(id, units), goodCard)
  const untilWithdrawn = ({ id }: ItemBody) =>
    until(async () => (await theirBuyer.getItem(id)).quantity === 0, 'the copy is withdrawn')

  it('sells an item with 20 long keywords, and gets those that fit its limits', async () => {
    const long = Array.from({ length: 18 }, (_, n) => `hand woven from merino wool, kind ${n}`)
    const keywords = [...long.slice(0, 9), 'wool', ...long.slice(9), 'scarf']
    const name = 'Long winter scarf with fringes, woven by hand'
    const { id, copy } = await offer({ name, keywords, description: 'Warm.' })
    expect(copy).toMatchObject({ name, keywords: ['wool', 'scarf'], soldBy: 'sud' })
    expect((await buy(theirBuyer, copy, 2)).state).toBe('completed')
    expect((await seller.getItem(id)).item.quantity).toBe(lamp.quantity - 2)
  })

  it('has its items sold here, and both lists agree', async () => {
    const { cluster, partner, release } = consortium()
    const theirSeller = await newSeller(partner.report)
    const { item } = await theirSeller.createItem({ ...lamp, name: 'Novel', price: nextPrice() })
    await theirSeller.setPicture(item.id, png('novel'))
    const buyer = await newBuyer(cluster.report)
    const copy = await waitFor(buyer, lastPrice)
    expect(copy).toMatchObject({ name: 'Novel', keywords: lamp.keywords, soldBy: 'nord' })
    expect((await buy(buyer, copy, 1)).state).toBe('completed')
    await until(async () => (await theirSeller.listSales()).items.length === 1, 'it has the sale')
    await until(() => cluster.agora(['consortium', 'statement', 'nord']).status === 0)
    await eventually(() => {
      expect(release.agora(partner, ['partners', 'statement', 'sud']).stdout).toContain('agree')
    })
  })

  it('pays no postage and gets no address, and repays what our seller cancels [U17]', async () => {
    const { cluster, partner, release } = consortium()
    const theirSeller = await newSeller(partner.report)
    await theirSeller.createItem({ ...lamp, name: 'Atlas', price: nextPrice() })
    const buyer = await newBuyer(cluster.report)
    await buyer.addToCart((await waitFor(buyer, lastPrice)).id, 1)
    const address = { name: 'Ada', line1: '12 Main Street', city: 'Boulder', country: 'US' }
    const cart = await buyer.setDelivery({ address })
    // A cart waits only a moment for the partner's postage.
    await eventually(async () => {
      const untracked = { sellers: [{ isUntracked: true }], postage: usd(0), problems: [] }
      expect(await buyer.cart()).toMatchObject(untracked)
    })
    await buyer.buy(cart, goodCard)
    expect((await buyer.listOrders()).items).toMatchObject([{ isUntracked: true, address: null }])
    await buyer.eraseAddress(cart.delivery?.addressId ?? '')

    const { copy } = await offer({ name: 'Globe' })
    const { id } = await buy(theirBuyer, copy, 2)
    const orders = async () => (await seller.listOrders({ purchaseId: `nord/${id}` })).items
    await until(async () => (await orders()).length > 0, 'our seller has the order')
    expect(await orders()).toMatchObject([{ boughtAt: 'nord', delivery: 'none' }])
    await seller.refund((await seller.listSales()).items[0]?.id ?? '', { quantity: 1 })
    await seller.cancelOrder((await orders())[0]?.id ?? 0)
    await until(async () => (await theirBuyer.getPurchase(id)).lines[0]?.refunded === 2)
    await until(() => cluster.agora(['consortium', 'statement', 'nord']).status === 0)
    await eventually(() => {
      expect(release.agora(partner, ['partners', 'statement', 'sud']).stdout).toContain('agree')
    })
  })

  it('makes no new copy for another description, keywords, category or pictures', async () => {
    const { id, copy, edit } = await offer({ name: 'Teapot', keywords: ['tea'] })
    const edits = [{ description: 'Holds a litre.' }, { keywords: ['china'] }, { category: 7 }]
    for (const change of edits) expect((await edit(change)).id).toBe(copy.id)
    await seller.addPicture(id, png('front'))
    await seller.addPicture(id, png('back'))
    const { picture } = (await seller.getItem(id)).item
    const latest = await edit({})
    const copied = picture?.replace('/pictures/', '/pictures/sud/')
    expect(latest).toMatchObject({ id: copy.id, name: 'Teapot', picture: copied })
    expect((await buy(theirBuyer, latest, 1)).state).toBe('completed')
  })

  it('gets the first new name, and sells the item under it while half of its words are left', async () => {
    const { id, copy, edit } = await offer({ name: 'Oak tabel' })
    const renamed = await edit({ name: 'Round oak dining table' })
    expect(renamed.name).toBe('Round oak dining table')
    expect(renamed.id).not.toBe(copy.id)
    await untilWithdrawn(copy)
    const same = { id: renamed.id, name: renamed.name }
    expect(await edit({ name: 'Oak table' })).toMatchObject(same)
    expect((await buy(theirBuyer, renamed, 1)).state).toBe('completed')
    await seller.editItem(id, { name: 'Oak stool' })
    await untilWithdrawn(renamed)
    expect(await edit({ name: 'Round oak table' })).toMatchObject(same)
    await seller.editItem(id, { condition: 'used' })
    await untilWithdrawn(renamed)
  })

  it('has room for a new item after thirty edits of another', async () => {
    const { partner, release } = consortium()
    const { edit } = await offer({ name: 'Blue wool hat' })
    // Each edit arrives by itself, so that none of them is merged with the next.
    for (let n = 1; n <= 30; n += 1) {
      await edit({ name: `Blue wool hat ${'x'.repeat(n)}`, keywords: [`k${n}`] })
    }
    expect((await offer({ name: 'Gloves' })).copy.name).toBe('Gloves')
    await eventually(() => {
      const overview: Overview = JSON.parse(release.agora(partner, ['partners', '--json']).stdout)
      expect(overview.partners).toMatchObject([{ name: 'sud', isFull: false }])
    })
  })
}
