/** The rules of the portals. Each call goes to another portal than the one before. */
import { Client, credentials, Metadata } from '@grpc/grpc-js'
import { expect, it } from 'vitest'
import { adminPortal, IDEMPOTENCY_METADATA, KEY_METADATA } from '../../../portals/protos.ts'
import type { TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { goodCard, lamp } from '../../../operations/demo/people.ts'
import { command } from '../commands.ts'
import { buyCart, newBuyer, newSeller, uniqueName } from '../people.ts'
import { clientOf, codeOf, keys, lines, businessAt } from './portal.ts'

export function portalRules(cluster: () => TestCluster): void {
  it.each([
    ['Client', { name: 'Ann', city: { zip: '4000' } }, { CID: '0' }],
    ['Product', { name: 'Pen', price: 2.5, quantity: 4, colour: 'blue' }, { PID: '0' }],
  ] as const)(
    'a %s is created once, replaced, and deleted [O1, O2, O3]',
    async (thing, data, missing) => {
      const business = businessAt(cluster())
      const id = uniqueName('João 1-1')
      expect(await business.next().call(`Retrieve${thing}`, { ID: id })).toEqual({
        ...missing,
        data: '',
      })
      expect([await business.update(thing, id, data), await business.remove(thing, id)]).toEqual([
        404, 404,
      ])
      expect([
        await business.create(thing, id, data),
        await business.create(thing, id, data),
      ]).toEqual([0, 409])
      const found = await business.retrieve(thing, id)
      expect(found).toMatchObject(data)
      expect(await business.update(thing, id, { ...found, name: 'Other' })).toBe(0)
      expect(await business.retrieve(thing, id)).toEqual({ ...found, name: 'Other' })
      expect(await business.remove(thing, id)).toBe(0)
      expect(await business.retrieve(thing, id)).toBeNull()
      expect(await business.create(thing, id, data)).toBe(0)
    },
  )

  it('what is not valid is refused with 400 [O2, O3]', async () => {
    const business = businessAt(cluster())
    const pen = { name: 'Pen', price: 1, quantity: 1 }
    const codes = await Promise.all([
      ...['', 'x'.repeat(65), 'a\0b'].map((id) => business.create('Client', id, { name: 'A' })),
      ...[{}, [], { name: 'A', note: 'x'.repeat(5_000) }].map((data) =>
        business.create('Client', 'c', data),
      ),
      ...[{ price: 'dear' }, { quantity: -1 }, { name: 'a\0b' }].map((wrong) =>
        business.create('Product', 'p', { ...pen, ...wrong }),
      ),
      business.create('Product', 'item:4-1', pen),
    ])
    expect(new Set(codes)).toEqual(new Set([400]))
    expect(await business.retrieve('Client', 'a\0b')).toBeNull()
    expect(await business.next().ordersOf('a\0b')).toEqual([])
  })

  it('buyers find a product by its latest name, and buy it from the marketplace itself [O8]', async () => {
    const [business, buyer] = [businessAt(cluster()), await newBuyer(cluster().report)]
    const id = await business.newProduct(3, 'Harpsichord')
    const found = async (word: string) => (await buyer.search({ keywords: [word] })).items
    expect(await found('harpsichord')).toMatchObject([{ sellerId: 0, price: { amount: 250 } }])
    expect(await business.update('Product', id, { name: 'Xylophone', price: '3' })).toBe(0)
    expect(await found('harpsichord')).toEqual([])
    const [item] = await found('xylophone')
    await buyer.addToCart(item?.id ?? '', 2)
    expect(await buyCart(buyer)).toMatchObject({ state: 'completed', total: { amount: 600 } })
    expect(await business.stock(id)).toEqual([1, 0])
    expect((await buyer.sellerRating(0)).itemsSold).toBeGreaterThanOrEqual(2)
    await business.remove('Product', id)
    expect(await found('xylophone')).toEqual([])
  })

  it("the operator ships and cancels the marketplace's own orders, and answers returns [O8]", async () => {
    const [business, buyer] = [businessAt(cluster()), await newBuyer(cluster().report)]
    await business.newProduct(3, 'Bassoon')
    const itemId = (await buyer.search({ keywords: ['bassoon'] })).items[0]?.id ?? ''
    await buyer.addToCart(itemId, 3)
    await buyer.setDelivery({
      address: { name: 'Bo', line1: '1 Quay', city: 'Cork', country: 'IE' },
    })
    await buyCart(buyer)
    const id = (await buyer.listOrders()).items[0]?.id ?? 0
    const orders = (line: string) => command(cluster(), 'orders', ...line.split(' '))
    expect((await orders('list')).stdout).toMatch(/3 × Bassoon +Bo, Cork, Ireland/)
    expect((await orders(`slip ${id}`)).stdout).toContain('From The marketplace\n\nBo\n1 Quay\n')
    expect((await orders(`ship ${id} --carrier \u202eDHL\u0007`)).stderr).toContain('carrier: must')
    const shipped = await orders(`ship ${id} ${itemId}=2 --carrier DHL`)
    expect(shipped.stdout, shipped.stderr).toContain('Still open: 1 ×')
    expect(JSON.parse((await orders(`cancel ${id} --json`)).stdout).state).toBe('shipped')
    expect((await orders(`ship ${id}`)).status).toBe(5)
    await buyer.requestReturn(id, { reason: 'Too loud' })
    expect((await orders(`refund-return ${id} --restock`)).status).toBe(0)
    expect(await buyer.getOrder(id)).toMatchObject({
      lines: [{ shipped: 2, cancelled: 1, returned: 2 }],
      shipments: [{ carrier: 'DHL' }],
    })
  })

  it('a buyer and a partner never both get the last unit [O8]', async () => {
    const [business, buyer] = [businessAt(cluster()), await newBuyer(cluster().report)]
    const client = await business.newClient()
    for (let round = 0; round < 10; round += 1) {
      const id = await business.newProduct(1)
      await buyer.clearCart()
      const cart = await buyer.addToCart((await business.retrieve('Product', id)).itemId, 1)
      const order = async () => {
        // A purchase takes more steps. So each of the two is first in some rounds.
        for (let step = 0; step < round; step += 1) await business.stock(id)
        return await business.create('Order', uniqueName('o'), lines({ [id]: 1 }), client)
      }
      const bought = buyer.buy(cart, goodCard).then(
        ({ state }) => state,
        ({ code }) => code,
      )
      expect(['completed 422', 'OUT_OF_STOCK 0']).toContain(
        (await Promise.all([bought, order()])).join(' '),
      )
    }
  })

  it('serves only those who show a key of a partner [O9]', async () => {
    const { adminPortals } = cluster().report
    for (const [key, code] of [
      [undefined, 401],
      ['wrong', 401],
      [keys.operator, 401],
      [keys.otherBusiness, 0],
    ] as const) {
      const client = clientOf(adminPortals, key)
      const calls = [
        client.call('CreateClient', { CID: uniqueName('c'), data: '{"name":"A"}' }),
        client.call('RetrieveOrder', { ID: 'o' }),
        client.ordersOf('c'),
      ]
      expect(await Promise.all(calls.map(codeOf))).toEqual([code, code, code])
    }
  })

  it('a write that is repeated with its idempotency key gets the first answer [O10]', async () => {
    const { path, requestSerialize, responseDeserialize } = adminPortal().CreateClient
    const metadata = new Metadata()
    metadata.set(KEY_METADATA, keys.business)
    metadata.set(IDEMPOTENCY_METADATA, uniqueName('key'))
    const CID = uniqueName('c')
    const create = (portal = '', name: string) => {
      const client = new Client(portal, credentials.createInsecure())
      const request = { CID, data: JSON.stringify({ name }) }
      return new Promise((resolve) =>
        client.makeUnaryRequest(
          path,
          requestSerialize,
          responseDeserialize,
          request,
          metadata,
          (error, reply) => resolve(error ?? reply?.error),
        ),
      ).finally(() => client.close())
    }
    const [one, other] = cluster().report.adminPortals
    expect([await create(one, 'A'), await create(other, 'A'), await create(one, 'B')]).toEqual([
      0, 0, 422,
    ])
  })
}

export function orderRules(cluster: () => TestCluster): void {
  const open = async () => {
    const business = businessAt(cluster())
    const [client, a, b] = [
      await business.newClient(),
      await business.newProduct(10),
      await business.newProduct(5),
    ]
    return { business, client, a, b }
  }

  it('hold all their lines or none, and lines of one product add up [O4]', async () => {
    const { business, client, a, b } = await open()
    const order = (products: object[]) =>
      business.create('Order', `${client}-1`, { products, note: 'soon' }, client)
    expect(await order([...lines({ [a]: 1, [b]: 3 }), { id: b, quantity: '3' }])).toBe(422)
    expect(await order(lines({ [a]: 1, unknown: 1 }))).toBe(404)
    expect(await business.stock(a)).toEqual([10, 0])
    expect(await order([...lines({ [a]: 1, [b]: 2 }), { id: b, quantity: '3' }])).toBe(0)
    expect([await business.stock(a), await business.stock(b)]).toEqual([
      [9, 1],
      [0, 5],
    ])
    const products = lines({ [a]: 1, [b]: 5 }).map((line) => ({ ...line, name: 'Pen', price: 2.5 }))
    const ids = { OID: `${client}-1`, CID: client }
    const expected = { ...ids, state: 'open', products, total: 15, currency: 'USD', note: 'soon' }
    expect(await business.retrieve('Order', ids.OID)).toEqual(expected)
  })

  it('change in the lines that an update names; a line that grows gets the present price [O5]', async () => {
    const { business, client, a, b } = await open()
    const id = await business.newOrder(client, { [a]: 4 })
    const update = async (units: Record<string, number>) => {
      const code = await business.update('Order', id, lines(units), client)
      const { products, total } = await business.retrieve('Order', id)
      return [code, products.map(({ quantity }: { quantity: number }) => quantity), total]
    }
    await business.update('Product', a, { name: 'Pen', price: 10 })
    expect(await update({ [b]: 2 })).toEqual([0, [4, 2], 15])
    expect(await update({ [a]: 2 })).toEqual([0, [2, 2], 10])
    expect(await update({ [a]: 0, [b]: 6 })).toEqual([422, [2, 2], 10])
    expect(await update({ [a]: 10, [b]: 0 })).toEqual([0, [10], 100])
    expect([await business.stock(a), await business.stock(b)]).toEqual([
      [0, 10],
      [5, 0],
    ])
    expect(await business.update('Order', id, lines({ [a]: 1 }), await business.newClient())).toBe(
      404,
    )
  })

  it('give their units back when deleted, and cannot change once delivered [O6]', async () => {
    const { business, client, a } = await open()
    const [cancelled, delivered] = [
      await business.newOrder(client, { [a]: 3 }),
      await business.newOrder(client, { [a]: 4 }),
    ]
    expect([
      await business.remove('Order', cancelled),
      await business.remove('Order', cancelled),
    ]).toEqual([0, 404])
    expect(await business.update('Order', delivered, { state: 'delivered' })).toBe(0)
    expect(await business.update('Order', delivered, lines({ [a]: 1 }))).toBe(409)
    expect(await business.remove('Order', delivered)).toBe(409)
    expect(await business.stock(a)).toEqual([6, 0])
    expect(await business.create('Order', cancelled, lines({ [a]: 6 }), client)).toBe(0)
  })

  it('fail for a client that another portal has just deleted; its old ones can be settled [O7]', async () => {
    const { business, client, a } = await open()
    const id = await business.newOrder(client, { [a]: 3 })
    await business.remove('Client', client)
    expect(await business.create('Order', uniqueName('o'), lines({ [a]: 1 }), client)).toBe(404)
    expect(await business.update('Order', id, lines({ [a]: 4 }))).toBe(404)
    const order = await business.retrieve('Order', id)
    expect(await business.update('Order', id, { ...order, state: 'delivered' })).toBe(0)
  })

  it('keep the line of a deleted product, whose units never return to the market [O8]', async () => {
    const { business, client, a } = await open()
    const id = await business.newOrder(client, { [a]: 3 })
    const { itemId } = await business.retrieve('Product', a)
    await business.remove('Product', a)
    await business.create('Product', a, { name: 'Another', price: 1, quantity: 7 })
    expect(await business.update('Order', id, lines({ [a]: 4 }))).toBe(404)
    expect(await business.remove('Order', id)).toBe(0)
    expect(await business.stock(a)).toEqual([7, 0])
    expect((await (await newBuyer(cluster().report)).getItem(itemId)).quantity).toBe(0)
  })

  it('may have the item of a seller, who sees the sale [O8]', async () => {
    const { business, client } = await open()
    const seller = await newSeller(cluster().report)
    const id = `item:${(await seller.createItem(lamp)).item.id}`
    const data = { products: lines({ [id]: 2 }), state: 'delivered' }
    expect(await business.create('Order', uniqueName('o'), data, client)).toBe(0)
    expect((await seller.listSales()).items).toMatchObject([{ quantity: 2, price: lamp.price }])
    expect([
      await business.update('Product', id, { name: 'Mine', price: 1 }),
      await business.remove('Product', id),
    ]).toEqual([400, 400])
  })

  it('of a client are listed, however many there are [O2]', async () => {
    const { business, client } = await open()
    const ids = await Promise.all(Array.from({ length: 60 }, () => business.newOrder(client, {})))
    expect((await business.next().ordersOf(client)).map(({ OID }) => OID)).toEqual(ids.sort())
  })
}
