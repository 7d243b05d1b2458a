/** The rules of docs/reference/rules.md about shipping, cancelling and returning an order. */
import { expect, it } from 'vitest'
import { usd } from '../../../operations/demo/people.ts'
import { eventually } from '../../../platform/until.ts'
import { command } from '../commands.ts'
import { type Market, paymentOf } from './market.ts'
import { inUs, placed, untilRepaid } from './shopping.ts'

export function orderRules(market: () => Market): void {
  it('a seller ships in two parcels, for one postage, and a repeat ships nothing [J9, K1]', async () => {
    const { shop, shopper, purchaseId, path } = await placed(market())
    const parcel = { ...shop.units(1), carrier: 'USPS', trackingNumber: '00340434' }
    const ship = (body: object, key?: string) => shop.send(`POST ${path}/shipments`, body, key)
    const first = await ship(parcel, 'first')
    expect(first).toMatchObject({ status: 201, body: { state: 'open', shipments: [parcel] } })
    expect(await ship(parcel, 'first')).toMatchObject({ isReplayed: true, body: first.body })
    expect((await ship(shop.units(2), 'first')).code).toBe('IDEMPOTENCY_MISMATCH')
    expect((await ship(shop.units(3))).code).toBe('ORDER_NOT_OPEN')

    const rest = { carrier: 'DHL', trackingNumber: 'JJD 0003' }
    await ship(rest)
    expect((await shopper.send(`GET ${path}`)).body).toMatchObject({
      state: 'shipped',
      postage: usd(700),
      shipments: [parcel, { ...rest, ...shop.units(2) }],
    })
    expect([await shop.orders('?state=open'), await shop.forSale()]).toEqual([[], 7])
    expect(await paymentOf(market(), purchaseId)).toMatchObject({ amount: 3_700 })
    for (const { send } of [shop, shopper]) {
      expect((await send(`POST ${path}/cancellation`)).code).toBe('ORDER_NOT_OPEN')
    }
  })

  it('the postage falls with each unit that is cancelled, once [J10, R3, K1]', async () => {
    const { shop, shopper, path, repaid } = await placed(market())
    const one = () =>
      shop.send(`POST ${path}/cancellation`, { ...shop.units(1), restock: true }, 'one')
    const [first, repeat] = await Promise.all([one(), one()])
    expect(first.body).toMatchObject({ state: 'open', lines: [{ open: 2, cancelled: 1 }] })
    expect([repeat.body, await shop.forSale()]).toEqual([first.body, 8])
    await untilRepaid(repaid, 1_100)

    const { status, body } = await shopper.send(`POST ${path}/cancellation`)
    expect([status, body.state, await shop.forSale()]).toEqual([200, 'cancelled', 10])
    await untilRepaid(repaid, 3_700)
    expect((await shop.send(`POST ${path}/shipments`)).code).toBe('ORDER_NOT_OPEN')
    expect([(await shop.client.rating()).itemsSold, await shop.forSale()]).toEqual([0, 10])
  })

  it('of a shipment and a cancellation at the same time, exactly one wins [J11]', async () => {
    const { shop, shopper } = await placed(market())
    for (let more = 0; more < 4; more += 1) {
      await shopper.add(shop, 1)
      await shopper.deliverTo(inUs)
      await shopper.buy()
    }
    const races = (await shop.orders()).map(async ({ id, total, lines }) => {
      const [shipped, cancelled] = await Promise.all([
        shop.send(`POST /v1/orders/${id}/shipments`),
        shopper.send(`POST /v1/orders/${id}/cancellation`),
      ])
      expect([shipped.code, cancelled.code].sort()).toEqual(['ORDER_NOT_OPEN', undefined])
      const hasLeft = shipped.code === undefined
      const ended = { state: hasLeft ? 'shipped' : 'cancelled', refunded: hasLeft ? usd(0) : total }
      await eventually(async () => expect(await shop.client.getOrder(id)).toMatchObject(ended))
      return hasLeft ? (lines[0]?.quantity ?? 0) : 0
    })
    const gone = await Promise.all(races)
    expect(gone).toHaveLength(5)
    expect(await shop.forSale()).toBe(gone.reduce((left, units) => left - units, 10))
  })

  it('the seller declines or refunds a return, and keeps the postage [J10, J12]', async () => {
    const { shop, shopper, path, repaid } = await placed(market())
    const ask = (body: object) => shopper.send(`POST ${path}/returns`, body)
    const decide = (number: number, body: object) =>
      shop.send(`PATCH ${path}/returns/${number}`, body)
    const reason = 'It is too small.'
    expect((await ask({ reason })).code).toBe('NOT_RETURNABLE')
    await shop.send(`POST ${path}/shipments`, shop.units(2))
    expect((await shopper.send(`POST ${path}/cancellation`)).body.state).toBe('shipped')
    expect((await ask({})).code).toBe('INVALID_ARGUMENT')
    expect((await ask({ reason, ...shop.units(3) })).code).toBe('NOT_RETURNABLE')

    await ask({ reason })
    expect(await shop.orders('?returns=requested')).toMatchObject([{ returns: [{ reason }] }])
    await decide(1, { state: 'declined', answer: 'It has been worn.' })
    expect((await decide(1, { state: 'refunded' })).code).toBe('NOT_RETURNABLE')
    await ask({ reason })
    await decide(2, { state: 'refunded', restock: true })
    await untilRepaid(repaid, 3_100)
    expect((await shopper.send(`GET ${path}`)).body.returns).toMatchObject([
      { state: 'declined', answer: 'It has been worn.' },
      { state: 'refunded', ...shop.units(2) },
    ])
    expect([await shop.orders('?returns=requested'), await shop.forSale()]).toEqual([[], 10])
    expect((await ask({ reason })).code).toBe('NOT_RETURNABLE')
  })

  it('a refund of a sale covers what was shipped, and then leaves less to ship [J13, R5]', async () => {
    const { shop, purchaseId, path, repaid } = await placed(market())
    await shop.send(`POST ${path}/shipments`, shop.units(1))
    const [sale] = (await shop.client.listSales()).items
    await shop.client.refund(sale?.id ?? '', { quantity: 2 })
    await untilRepaid(repaid, 2_100)
    expect(await shop.orders('?state=open')).toMatchObject([
      { lines: [{ shipped: 1, returned: 1, cancelled: 1, open: 1 }] },
    ])
    expect((await command(market(), 'refund', purchaseId)).status).toBe(0)
    await untilRepaid(repaid, 3_700)
    expect(await shop.orders('?state=open')).toEqual([])
  })
}
