/** Shipping terms, deliveries and orders, as the OpenAPI documents describe them. */
import { expect, it } from 'vitest'
import { orderLimits } from '../../../../common/orders/orders.ts'
import { goodCard, lamp, usd } from '../../../../operations/demo/people.ts'
import { eventually } from '../../../../platform/until.ts'
import { voidByHand } from '../../../e2e/checkout/market.ts'
import { inUs as address, termsOf } from '../../../e2e/checkout/shopping.ts'
import { type CallOptions, newSession } from '../../../rest/caller.ts'
import { type Call, type Market, newKey, outcomeOf } from './market.ts'

type Step = readonly [call: Call, id: string, options: CallOptions, outcome: string]

async function expectOutcomes(steps: readonly Step[]): Promise<void> {
  for (const [call, id, options, outcome] of steps) {
    expect([id, outcomeOf(await call(id, options))]).toEqual([id, outcome])
  }
}

export function orderContract(market: () => Market): void {
  /** A new seller with an item, and a new buyer who has it in the cart. */
  const meet = async (quantity: number) => {
    const { seller, buyer } = market()
    const [ofSeller, ofBuyer] = await Promise.all([newSession(seller), newSession(buyer)])
    const sell: Call = (id, options) => seller(id, { token: ofSeller.token, ...options })
    const buy: Call = (id, options) => buyer(id, { token: ofBuyer.token, ...options })
    const itemId: string = (await sell('createItem', { body: { ...lamp, quantity } })).body.id
    await buy('addToCart', { body: { itemId, quantity } })
    const pay = async (more: object = {}) =>
      outcomeOf(await buy('buyCart', { body: { card: goodCard, ...more } }))
    const newest = async () => ({ id: String((await sell('listOrders')).body.items[0].id) })
    const one = { lines: [{ itemId, quantity: 1 }] }
    return { sell, buy, itemId, sellerId: String(ofSeller.accountId), pay, newest, one }
  }

  it('go from the terms to a return, and to erasing the address', async () => {
    const { sell, buy, sellerId, pay, newest, one } = await meet(4)
    const terms = (await sell('setShipping', { body: termsOf(500, 100) })).body
    expect((await sell('showShipping')).body).toEqual(terms)
    expect((await sell('showSetup')).body).toEqual({ missing: ['legalDetails'], isRequired: false })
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
    const asCsv = { 'Content-Type': 'text/csv' }
    const steps = [
      [buy, 'listOrders', {}, '200'],
      [sell, 'listOrders', { query: `id=${params.id}&sort=oldest` }, '200'],
      [sell, 'downloadShipments', {}, '200'],
      [buy, 'eraseAddress', erasure, '409 ADDRESS_IN_USE'],
      [buy, 'requestReturn', { params, body: why }, '409 NOT_RETURNABLE'],
      [buy, 'cancelOrder', { params, body: one }, '200'],
      [sell, 'cancelOrder', { params, body: { ...one, ...why } }, '200'],
      [sell, 'shipOrder', { params, body: { carrier: 'USPS', trackingNumber: '94' } }, '201'],
      [sell, 'shipOrder', { params }, '409 ORDER_NOT_OPEN'],
      [sell, 'shipOrders', { body: { shipments: [{ orderId: Number(params.id) }] } }, '200'],
      [
        sell,
        'uploadShipments',
        { body: { base64: btoa(`Order,Tracking\n${params.id},95`) } },
        '200',
      ],
      [sell, 'uploadShipments', { body: 'Order,Tracking\n1,', headers: asCsv }, '200'],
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
    await expectOutcomes(steps)
  })

  it('are refunded in parts, corrected, and claimed up to an appeal', async () => {
    const { sell, buy, pay, newest, one } = await meet(6)
    await sell('setShipping', { body: termsOf(500, 100) })
    await buy('setDelivery', { body: { address } })
    expect(await pay({ note: 'Please ring twice.' })).toBe('201')
    const params = await newest()
    const saleId = (await sell('listSales')).body.items[0].id
    const erasure = { params: { id: (await buy('listAddresses')).body.items[0].id } }
    const of = (body: object, number = 1) => ({ params: { ...params, number: `${number}` }, body })
    const ofSale = (from: string) => ({ params: { id: saleId }, body: { quantity: 1, from } })
    const orderReturn = { params, body: { ...one, reason: 'It is cracked.' } }
    await expectOutcomes([
      [sell, 'markReady', { params }, '409 ILLEGAL_TRANSITION'],
      [sell, 'repeatRefunds', { params }, '409 NOT_REFUNDABLE'],
      [sell, 'refundSale', ofSale('shipped'), '409 NOT_REFUNDABLE'],
      [sell, 'refundSale', ofSale('open'), '202'],
      [sell, 'cancelOrder', { params, body: { ...one, restock: false } }, '200'],
      [sell, 'refundOrder', { params, body: { open: one.lines, postage: usd(50) } }, '200'],
      [sell, 'shipOrder', { params }, '201'],
      [sell, 'correctShipment', of({ carrier: 'UPS', trackingNumber: '1Z' }), '200'],
      [sell, 'refundOrder', { params, body: { amount: usd(300), remark: 'A scratch.' } }, '200'],
      [sell, 'refundOrder', { params, body: { amount: usd(999_999) } }, '409 NOT_REFUNDABLE'],
      [buy, 'requestReturn', orderReturn, '201'],
      [sell, 'decideReturn', of({ state: 'accepted', answer: 'To 1 Quay.' }), '200'],
      [buy, 'eraseAddress', erasure, '409 ADDRESS_IN_USE'],
      [buy, 'changeReturn', of({ stage: 'appealed' }), '409 NOT_RETURNABLE'],
      [buy, 'changeReturn', of({ stage: 'withdrawn' }), '200'],
      [buy, 'requestReturn', orderReturn, '201'],
      [sell, 'decideReturn', of({ state: 'declined' }, 2), '200'],
      [buy, 'changeReturn', of({ stage: 'appealed', appeal: 'It came so.' }, 2), '200'],
      [
        sell,
        'decideReturn',
        of({ state: 'refunded', withPostage: true, amount: usd(1) }, 2),
        '200',
      ],
      [
        sell,
        'refundOrder',
        { params, body: { shipped: [{ ...one.lines[0], quantity: 3 }] } },
        '200',
      ],
    ])
    await eventually(async () => {
      const { total, refunded } = (await buy('showOrder', { params })).body
      expect(refunded).toEqual(total)
    })
    await expectOutcomes([
      [buy, 'listPurchases', {}, '200'],
      [buy, 'showReceipt', { params }, '200'],
      [buy, 'downloadData', {}, '200'],
      [sell, 'downloadData', {}, '200'],
      [sell, 'listLedger', {}, '200'],
    ])
  })

  it('are withdrawn from, if a trader has sold them', async () => {
    const { sell, buy, pay, newest, one, sellerId } = await meet(2)
    const trader = { name: 'Ann Ltd', addressLines: ['Leeds'] }
    await sell('setLegalDetails', { body: { ...trader, taxPercent: 20, isTrader: true } })
    const rating = await buy('showSellerRating', { params: { id: sellerId } })
    expect(rating.body).toMatchObject({ isTrader: true, trader })
    await pay()
    const params = await newest()
    const declined = { params: { ...params, number: '1' }, body: { state: 'declined' } }
    await expectOutcomes([
      [sell, 'shipOrder', { params, body: one }, '201'],
      [buy, 'withdrawFromOrder', { params }, '201'],
      [buy, 'withdrawFromOrder', { params }, '409 NOT_RETURNABLE'],
      [sell, 'decideReturn', declined, '409 NOT_RETURNABLE'],
      [buy, 'showReceipt', { params }, '200'],
      [buy, 'downloadData', {}, '200'],
      [sell, 'downloadData', {}, '200'],
    ])
  })

  it('owe a refund that has failed, and it can be tried again', async () => {
    const { sell, pay, newest } = await meet(1)
    await pay()
    const params = await newest()
    const shown = async () => (await sell('showOrder', { params })).body
    await voidByHand(market().cluster, (await shown()).purchaseId)
    await sell('cancelOrder', { params })
    await eventually(async () => expect((await shown()).owed).toEqual(lamp.price))
    await expectOutcomes([[sell, 'repeatRefunds', { params }, '200']])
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

  it('are ready when the seller has brought them to the store', async () => {
    const { sell, buy, pay, newest } = await meet(1)
    const { id: storeId } = (await sell('openStore', { body: { name: 'Pier' } })).body
    await sell('setShipping', { body: { zones: [], pickup: [{ storeId }] } })
    await buy('setDelivery', { body: { pickup: [storeId] } })
    expect(await pay()).toBe('201')
    const { status, body } = await sell('markReady', { params: await newest() })
    expect([status, body.readyAt]).toEqual([200, expect.any(String)])
  })

  it('are collected at an address, where a ready one is cancelled only by request [J20, J21]', async () => {
    const { sell, buy, pay, newest } = await meet(1)
    const bakery = { address: '12 Main Street', hours: '7 to 12', cancelsByRequest: true }
    const { body: terms } = await sell('setShipping', { body: { zones: [], pickup: [bakery] } })
    expect((await sell('setShipping', { body: terms })).body).toEqual(terms)
    await buy('setDelivery', { body: { pickup: [terms.pickup[0].storeId] } })
    expect(await pay()).toBe('201')
    const params = await newest()
    await expectOutcomes([
      [sell, 'markReady', { params }, '200'],
      [sell, 'endPickup', { params }, '409 ILLEGAL_TRANSITION'],
      [sell, 'declineCancellation', { params, body: {} }, '409 ILLEGAL_TRANSITION'],
      [buy, 'cancelOrder', { params }, '202'],
      [sell, 'declineCancellation', { params, body: {} }, '200'],
      [buy, 'cancelOrder', { params }, '409 ORDER_NOT_OPEN'],
    ])
    await sell('openStore', { body: { name: 'Quay' } })
    const pickup = Array.from({ length: 100 }, (_, number) => ({ address: `Stall ${number}` }))
    const tooMany = await sell('setShipping', { body: { zones: [], pickup } })
    expect(outcomeOf(tooMany)).toBe('409 QUANTITY_LIMIT')
  })

  it('go to the postcodes of a local zone, at its postage [J22]', async () => {
    const { sell, buy, pay, newest } = await meet(1)
    const town = { country: 'gb', postcodes: ['n1', 'ec1a1bb'], first: usd(150), further: usd(0) }
    const limit = async (postcodes: string[]) =>
      await sell('setShipping', { body: { zones: [], localZones: [{ ...town, postcodes }] } })
    const to = async (postalCode: string) =>
      (await buy('setDelivery', { body: { address: { ...address, country: 'GB', postalCode } } }))
        .body
    expect((await limit(['N1 N5'])).body.errors).toMatchObject([
      { path: 'localZones.0.postcodes.0' },
    ])
    expect((await limit(town.postcodes)).body.localZones).toMatchObject([
      { country: 'GB', postcodes: ['N1', 'EC1A 1BB'] },
    ])
    expect((await to('N10 1AA')).problems).toMatchObject([
      { code: 'UNDELIVERABLE', message: expect.stringContaining('not deliver to your postcode') },
    ])
    expect(await to('n19gu')).toMatchObject({ problems: [], postage: usd(150) })
    await limit(['N5'])
    expect(await pay()).toBe('409 UNDELIVERABLE')
    await limit(['N5', 'N1 9'])
    await to('n19gu')
    expect(await pay()).toBe('201')
    expect((await sell('showOrder', { params: await newest() })).body.postage).toEqual(usd(150))
  })

  it('have at most 100 shipments of a part of their units', async () => {
    const { sell, pay, newest, one } = await meet(orderLimits.shipments + 2)
    await pay()
    const params = await newest()
    const ship = async (body: object) => outcomeOf(await sell('shipOrder', { params, body }))
    for (let n = 0; n < orderLimits.shipments; n += 1) expect(await ship(one)).toBe('201')
    expect([await ship(one), await ship({})]).toEqual(['409 QUANTITY_LIMIT', '201'])
  })

  it('have only so many corrections of their shipments', async () => {
    const { sell, pay, newest } = await meet(1)
    await pay()
    const params = { ...(await newest()), number: '1' }
    await sell('shipOrder', { params })
    const correct = async (n: number) =>
      outcomeOf(await sell('correctShipment', { params, body: { trackingNumber: `T${n}` } }))
    for (let n = 0; n < orderLimits.corrections; n += 1) expect(await correct(n)).toBe('200')
    expect(await correct(orderLimits.corrections)).toBe('409 ILLEGAL_TRANSITION')
  })

  it('refuse what is not there', async () => {
    const { sell, buy, goodOptions } = market()
    const elsewhere = { zones: [], pickup: [{ storeId: 999_999 }] }
    const refusals = [
      ...['showOrder', 'showReceipt', 'cancelOrder', 'shipOrder', 'decideReturn'].map(
        (id) => [sell, id, goodOptions(id), 'ORDER'] as const,
      ),
      ...[
        'correctShipment',
        'markReady',
        'endPickup',
        'declineCancellation',
        'refundOrder',
        'repeatRefunds',
      ].map((id) => [sell, id, goodOptions(id), 'ORDER'] as const),
      ...['showOrder', 'showReceipt', 'cancelOrder', 'requestReturn', 'changeReturn'].map(
        (id) => [buy, id, goodOptions(id), 'ORDER'] as const,
      ),
      [buy, 'withdrawFromOrder', goodOptions('withdrawFromOrder'), 'ORDER'],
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
      [sell, 'correctShipment', { body: { carrier: 'DHL' } }],
      [sell, 'markReady', tagged],
      [sell, 'endPickup', tagged],
      [sell, 'declineCancellation', other],
      [sell, 'refundOrder', { body: { amount: usd(301) } }],
      [sell, 'repeatRefunds', tagged],
      [buy, 'changeReturn', { body: { stage: 'appealed' } }],
      [buy, 'cancelOrder', other],
      [buy, 'requestReturn', other],
      [buy, 'withdrawFromOrder', tagged],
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
