/** Rules of what the operator's decisions mean for sellers and buyers (docs/reference/rules.md). */
import { createHash } from 'node:crypto'
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import { operatorCluster } from '../../../operations/cluster/cluster.ts'
import { type CustomersClient, createCustomersClient } from '../../../db-customers/api.ts'
import { connectToProductGroups } from '../../../db-products/api.ts'
import { lamp, usd } from '../../../operations/demo/people.ts'
import { newWrite, withDeadline } from '../../../operations/cluster/office/calls.ts'
import { silent } from '../../../platform/testing/log.ts'
import { until } from '../../../platform/until.ts'
import type { TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { send } from '../../rest/http.ts'
import { command } from '../commands.ts'
import { buyCart, newBuyer, newSeller, png, uniqueName } from '../people.ts'
import { ask, codeOf, putUp } from './asking.ts'

const write = <Fields extends object>(fields: Fields) => ({ context: newWrite(), ...fields })

export function moderationRules(cluster: () => TestCluster): void {
  const report = () => cluster().report
  /** With the operator's key. */
  let customers: CustomersClient
  let products: ReturnType<typeof connectToProductGroups>

  beforeAll(() => {
    const { config } = operatorCluster(cluster().directory.path)
    const shared = { secret: config.clusterSecret, logger: silent }
    customers = createCustomersClient({ members: config.customerDbs, ...shared })
    products = connectToProductGroups({ groups: config.productGroups, ...shared })
  })
  afterAll(() => {
    customers.close()
    products.close()
  })

  const setStanding = (role: 'SELLER' | 'BUYER', id: number, decision: string) => {
    const reason = decision === 'suspend' ? 'Fraud.' : ''
    return customers.setStanding(write({ account: { role, id }, decision, reason }), withDeadline())
  }

  it('a hidden item cannot be found or bought, and its seller sees why [X3]', async () => {
    const [seller, buyer] = [await newSeller(report()), await newBuyer(report())]
    const { id, name } = await putUp(seller, { name: uniqueName('fake').replace('-', '') })
    const other = await putUp(seller)
    const setHidden = (isHidden: boolean, reason = '') =>
      products.all.setItemHidden(write({ itemId: id, isHidden, reason }), withDeadline())
    const before = await buyer.getItem(id)
    for (const itemId of [id, other.id]) await buyer.addToCart(itemId, 1)
    await setHidden(true, 'A forgery.')

    expect(await codeOf(buyer.getItem(id))).toBe('ITEM_NOT_FOUND')
    expect((await buyer.search({ keywords: [name] })).items).toEqual([])
    expect((await buyer.cart()).problems).toEqual([
      { itemId: id, code: 'SOLD_OUT', withdrawn: true, message: `${name} is no longer for sale.` },
    ])
    expect(await codeOf(buyCart(buyer))).toBe('OUT_OF_STOCK')
    await buyer.removeFromCart(id)
    expect(await codeOf(buyer.addToCart(id, 1))).toBe('OUT_OF_STOCK')
    expect((await buyCart(buyer)).lines).toMatchObject([{ itemId: other.id }])

    const hidden = { by: 'item', reason: 'A forgery.' }
    await seller.changePrice(id, before.price)
    expect((await seller.getItem(id)).item.hidden).toEqual(hidden)
    expect((await seller.listItems()).items.map((one) => one.hidden)).toEqual([undefined, hidden])
    await setHidden(false)
    expect(await buyer.getItem(id)).toEqual(before)
  })

  it('suspended accounts begin nothing, but finish their orders [X4]', async () => {
    const [seller, buyer] = [await newSeller(report()), await newBuyer(report())]
    const { id, sellerId } = await putUp(seller)
    const buyerId = (await buyer.me()).id
    await buyer.addToCart(id, 2)
    await buyCart(buyer)
    await buyer.addToCart(id, 1)
    const orderId = (await buyer.listOrders()).items[0]?.id ?? 0

    await setStanding('BUYER', buyerId, 'suspend')
    expect((await buyer.me()).standing).toEqual({ state: 'suspended', reason: 'Fraud.' })
    const refused = [buyCart(buyer), buyer.giveFeedback(id, 'down'), buyer.reportItem(id, 'Bad.')]
    for (const code of refused.map(codeOf)) expect(await code).toBe('ACCOUNT_RESTRICTED')
    expect((await buyer.listPurchases()).items).toHaveLength(1)

    await setStanding('SELLER', sellerId, 'suspend')
    await products.all.setSellerStanding(
      write({ sellerId, isSuspended: true, revision: 1 }),
      withDeadline(),
    )
    expect(await codeOf(buyer.getItem(id))).toBe('ITEM_NOT_FOUND')
    expect((await seller.getItem(id)).item.hidden).toMatchObject({ by: 'seller' })
    for (const code of [seller.createItem(lamp), seller.changeUnits(id, 1)].map(codeOf)) {
      expect(await code).toBe('ACCOUNT_RESTRICTED')
    }
    const lines = [{ itemId: id, quantity: 1 }]
    await buyer.cancelOrder(orderId, { lines })
    await seller.shipOrder(orderId, { lines })
    expect((await buyer.getOrder(orderId)).lines).toMatchObject([{ shipped: 1, cancelled: 1 }])

    await setStanding('BUYER', buyerId, 'reinstate')
    expect((await buyer.giveFeedback(id, 'up')).feedback).toEqual({ up: 1, down: 0 })
  })

  it('a report waits for the operator, once for each buyer and item [X5]', async () => {
    const [seller, buyer] = [await newSeller(report()), await newBuyer(report())]
    const { id: itemId } = await putUp(seller)
    onTestFinished(
      async () => void (await customers.closeItemReports(write({ itemId }), withDeadline())),
    )
    const open = async () =>
      (await customers.listItemReports({ context: {}, itemId, limit: 10 }, withDeadline())).reports
    await buyer.reportItem(itemId, 'A forgery.', { idempotencyKey: 'first' })
    await buyer.reportItem(itemId, 'Stolen, too.')
    await buyer.reportItem(itemId, 'A forgery.', { idempotencyKey: 'first' })
    expect(await open()).toMatchObject([{ buyerId: (await buyer.me()).id, reason: 'Stolen, too.' }])
    expect(await codeOf(buyer.reportItem('3-999999999', 'Bad.'))).toBe('ITEM_NOT_FOUND')
  })

  it('a new seller offers nothing until approved, if the operator wants that [X6]', async () => {
    const demand = (sellersNeedApproval: boolean) =>
      customers.changeSettings(write({ sellersNeedApproval }), withDeadline())
    const earlier = await newSeller(report())
    await demand(true)
    const seller = await newSeller(report()).finally(() => demand(false))
    expect(await codeOf(seller.createItem(lamp))).toBe('ACCOUNT_RESTRICTED')
    await seller.setShipping({ zones: [{ countries: ['US'], first: usd(500), further: usd(0) }] })
    expect((await putUp(earlier)).hidden).toBeUndefined()
    const { id, username } = await seller.me()
    for (const decision of ['suspend', 'reinstate']) await setStanding('SELLER', id, decision)
    expect((await seller.me()).standing?.state).toBe('unapproved')
    // This also tells the products group, which the office may have told of the suspension.
    expect((await command(cluster(), 'accounts', 'approve', 'seller', username)).status).toBe(0)
    expect((await putUp(seller)).hidden).toBeUndefined()
  })

  it('name, colour, logo, categories and pages change at all running servers [X8]', async () => {
    const servers = [...report().buyers, ...report().sellers]
    const get = async (server: string, path: string) =>
      (await ask(server, undefined, { method: 'get', path })).body
    const allShow = (name: string) =>
      until(async () => {
        const shown = await Promise.all(servers.map((server) => get(server, '/v1/marketplace')))
        return shown.every((body) => Object(body).name === name)
      }, `all servers call the marketplace ${name}`)
    // The name changes last, so a server that shows it knows the rest.
    onTestFinished(async () => {
      await customers.setLogo(write({}), withDeadline())
      await customers.removeLegalPage(write({ slug: 'terms' }), withDeadline())
      await customers.changeSettings(
        write({ name: '', colour: '', categories: {} }),
        withDeadline(),
      )
      await allShow('Agora')
    })
    await allShow('Agora')
    const bytes = Buffer.from(png('logo'), 'base64')
    const page = { slug: 'terms', title: 'Terms', text: 'Be fair.\n\nPay <b>on time</b>.' }
    const brand = { name: 'Tea & <Co>', colour: '#0b6e4f' }
    const names = [{ id: 9, name: 'Spices' }]
    await customers.setLegalPage(write({ page }), withDeadline())
    await customers.setLogo(write({ logo: { type: 'image/png', bytes } }), withDeadline())
    await customers.changeSettings(write({ ...brand, categories: { names } }), withDeadline())
    await allShow(brand.name)

    const logo = `/logos/${createHash('sha256').update(bytes).digest('hex')}`
    const pages = [{ slug: 'terms', title: 'Terms' }]
    for (const server of servers) {
      expect(await get(server, '/v1/marketplace')).toEqual({ ...brand, logo, pages })
      expect(await get(server, '/v1/marketplace/pages/terms')).toEqual(page)
      expect(await get(server, '/v1/categories')).toEqual({
        items: [{ id: 0, name: 'Other' }, ...names],
      })
      const picture = await send({ url: server + logo, method: 'GET' })
      expect(picture.text).toBe(bytes.toString())
      expect(picture.headers).toMatchObject({
        'content-type': 'image/png',
        'cache-control': 'public, max-age=86400, s-maxage=60, immutable',
        'content-security-policy': "default-src 'none'; sandbox",
      })
      const html = (await send({ url: `${server}/`, method: 'GET' })).text
      expect(html).toContain('Tea &#38; &#60;Co&#62;</title>')
      expect(html).toContain('"categoryNames":{"0":"Other","9":"Spices"}')
      expect(html).not.toContain('<Co>')
    }
    for (const path of ['/v1/marketplace/pages/privacy', `/logos/${'0'.repeat(64)}`]) {
      expect(await get(servers[0] ?? '', path)).toMatchObject({ code: 'PAGE_NOT_FOUND' })
    }
  })
}
