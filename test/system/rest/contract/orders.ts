/** Shipping terms, deliveries and orders, as the OpenAPI documents describe them. */
import { expect, it } from 'vitest'
import { orderLimits } from '../../../../common/orders/orders.ts'
import { goodCard, lamp } from '../../../../demo/people.ts'
import { inUs as address, termsOf } from '../../../e2e/checkout/shopping.ts'
import { newSession } from '../../../rest/caller.ts'
import { type Call, type Market, newKey, outcomeOf } from './market.ts'

export function orderContract(market: () => Market): void {
  /** A new seller with an item, and a new buyer who has it in the cart. */
  const meet = async (quantity: number) => {
    const { seller, buyer } = market()
    const [ofSeller, ofBuyer] = await Promise.all([newSession(seller), newSession(buyer)])
    const sell: Call = (id, options) => seller(id, { token: ofSeller.token, ...options })
    const buy: Call = (id, options) => buyer(id, { token: ofBuyer.token, ...options })
    const itemId: string = (await sell('createItem', { body: { ...lamp, quantity } })).body.id
    await buy('addToCart', { body: { itemId, quantity } })
    const pay = async () => outcomeOf(await buy('buyCart', { body: { card: goodCard } }))
    const newest = async () => ({ id: String((await sell('listOrders')).body.items[0].id) })
    const one = { lines: [{ itemId, quantity: 1 }] }
    return { sell, buy, itemId, sellerId: String(ofSeller.accountId), pay, newest, one }
  }

  it('go from the terms to a return, and to erasing the address', async () => {
    const { sell, buy, sellerId, pay, newest, one } = await meet(4)
    const terms = (await sell('setShipping', { body: termsOf(500, 100) })).body
    expect((await sell('showShipping')).body).toEqual(terms)
    expect((await buy('showSellerShipping', { params: { id: sellerId } })).body).toEqual(terms)
    await buy('setDelivery', { body: { address: { ...address, country: 'FR' } } })
    expect(await pay()).toBe('409 UNDELIVERABLE')
    expect((await buy('clearDelivery')).body.delivery).toBeNull()
    await buy('setDelivery', { body: { address, contact: '+1 303 555 0100' } })
    expect(await pay()).toBe('201')
    const params = await newest()
    const first = { params: { ...params, number: '1' }, body: { state: 'refunded' } }
    const erasure = { params: { id: (await buy('listAddresses')).body.items[0].id } }
    const why = { reason: 'It is too small.' }
    const steps = [
      [buy, 'listOrders', {}, '200'],
      [buy, 'eraseAddress', erasure, '409 ADDRESS_IN_USE'],
      [buy, 'requestReturn', { params, body: why }, '409 NOT_RETURNABLE'],
      [buy, 'cancelOrder', { params, body: one }, '200'],
      [sell, 'cancelOrder', { params, body: { ...one, ...why } }, '200'],
      [sell, 'shipOrder', { params, body: { carrier: 'USPS', trackingNumber: '94' } }, '201'],
      [sell, 'shipOrder', { params }, '409 ORDER_NOT_OPEN'],
      [sell, 'cancelOrder', { params }, '409 ORDER_NOT_OPEN'],
      [buy, 'cancelOrder', { params }, '409 ORDER_NOT_OPEN'],
      [buy, 'requestReturn', { params, body: why }, '201'],
      [sell, 'decideReturn', first, '200'],
      [sell, 'decideReturn', first, '409 NOT_RETURNABLE'],
      [buy, 'downloadData', {}, '200'],
      [sell, 'downloadData', {}, '200'],
      [buy, 'eraseAddress', erasure, '204'],
      [buy, 'showOrder', { params }, '200'],
      [sell, 'showOrder', { params }, '200'],
    ] as const
    for (const [call, id, options, outcome] of steps) {
      expect([id, outcomeOf(await call(id, options))]).toEqual([id, outcome])
    }
  })

  it('are collected at a store, and their cancellation is a request once it has accepted', async () => {
    const { sell, buy, itemId, pay, newest } = await meet(1)
    const { id: storeId, key: token } = (await sell('openStore', { body: { name: 'Quay' } })).body
    const params = { id: String(storeId) }
    const report = (reports: object[]) =>
      sell('sendReports', { params, token, body: { epoch: 0, position: 0, reports } })
    await sell('setStock', { params, body: { itemId, online: 1 } })
    await sell('setShipping', { body: { zones: [], pickup: [{ storeId, where: 'At the quay' }] } })
    await buy('setDelivery', { body: { pickup: [storeId] } })
    await report([{ number: 1, id: 'abcdefgh', atMs: 0, kind: 'start', lines: [] }])
    expect(await pay()).toBe('201')
    const [{ id, offer }] = (await report([])).body.news.orders
    const accepted = { number: 2, id: 'bcdefghi', atMs: 0, kind: 'accept', lines: [] }
    await report([{ ...accepted, order: { id, offer } }])
    expect(await buy('cancelOrder', { params: await newest() })).toMatchObject({
      status: 202,
      body: {
        pickup: { storeId },
        pickupCode: expect.stringMatching(/^\w{4}$/),
        cancellation: { state: 'requested' },
      },
    })
  })

  it('have at most 100 shipments of a part of their units', async () => {
    const { sell, pay, newest, one } = await meet(orderLimits.shipments + 2)
    await pay()
    const params = await newest()
    const ship = async (body: object) => outcomeOf(await sell('shipOrder', { params, body }))
    for (let n = 0; n < orderLimits.shipments; n += 1) expect(await ship(one)).toBe('201')
    expect([await ship(one), await ship({})]).toEqual(['409 QUANTITY_LIMIT', '201'])
  })

  it('refuse what is not there', async () => {
    const { sell, buy, goodOptions } = market()
    const elsewhere = { zones: [], pickup: [{ storeId: 999_999 }] }
    const refusals = [
      ...['showOrder', 'showReceipt', 'cancelOrder', 'shipOrder', 'decideReturn'].map(
        (id) => [sell, id, goodOptions(id), 'ORDER'] as const,
      ),
      ...['showOrder', 'showReceipt', 'cancelOrder', 'requestReturn'].map(
        (id) => [buy, id, goodOptions(id), 'ORDER'] as const,
      ),
      [sell, 'setShipping', { body: elsewhere }, 'STORE'],
      [buy, 'setDelivery', { body: { pickup: [999_999] } }, 'STORE'],
      [buy, 'setDelivery', { body: { addressId: 'aUnknown' } }, 'ADDRESS'],
      [buy, 'eraseAddress', goodOptions('eraseAddress'), 'ADDRESS'],
      [buy, 'showSellerShipping', { params: { id: '999999' } }, 'ACCOUNT'],
    ] as const
    for (const [call, id, options, missing] of refusals) {
      expect([id, outcomeOf(await call(id, options))]).toEqual([id, `404 ${missing}_NOT_FOUND`])
    }
  })

  it('refuse a key that was used for another request', async () => {
    const { sell, buy, goodOptions } = market()
    const other = { body: { reason: 'Another one.' } }
    const tagged = { headers: { 'If-Match': '"1"' } }
    const changes = [
      [sell, 'setShipping', { body: termsOf(1, 1) }],
      [sell, 'shipOrder', { body: { carrier: 'DHL' } }],
      [sell, 'cancelOrder', other],
      [sell, 'decideReturn', { body: { state: 'refunded' } }],
      [buy, 'cancelOrder', other],
      [buy, 'requestReturn', other],
      [buy, 'setDelivery', { body: { address: { ...address, city: 'Salem' } } }],
      [buy, 'clearDelivery', tagged],
      [buy, 'eraseAddress', tagged],
    ] as const
    for (const [call, id, change] of changes) {
      const first = { ...goodOptions(id), key: newKey() }
      await call(id, first)
      const outcome = outcomeOf(await call(id, { ...first, ...change }))
      expect([id, outcome]).toEqual([id, '422 IDEMPOTENCY_MISMATCH'])
    }
  })
}
