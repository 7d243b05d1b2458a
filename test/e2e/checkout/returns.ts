/** The rules of docs/reference/rules.md about the stages of a return, and about corrections. */
import { expect, it } from 'vitest'
import { usd } from '../../../operations/demo/people.ts'
import type { Market } from './market.ts'
import { ordered, termsOf, untilRepaid } from './shopping.ts'

/** Two shipped units at 20.00, with 5.00 of postage. The buyer has asked to return one. */
export async function orderWithReturn(market: Market) {
  const order = await ordered(market, { units: 2, terms: termsOf(500, 0) })
  const { shop, shopper, path } = order
  const ask = () => shopper.send(`POST ${path}/returns`, { ...shop.units(1), reason: 'Cracked.' })
  await shop.send(`POST ${path}/shipments`)
  await ask()
  return {
    ...order,
    ask,
    answer: (body: object, number = 1) => shop.send(`PATCH ${path}/returns/${number}`, body),
    change: (body: object, number = 1) => shopper.send(`PATCH ${path}/returns/${number}`, body),
  }
}

export function returnRules(market: () => Market): void {
  it('an accepted return is refunded when the goods are back, without restocking [J15]', async () => {
    const { shop, repaid, answer } = await orderWithReturn(market())
    const instructions = 'Send it to 1 Quay.'
    expect((await answer({ state: 'accepted', answer: instructions })).body).toMatchObject({
      returns: [{ state: 'requested', stage: 'accepted', instructions }],
      refundable: { total: usd(4_500) },
    })
    expect(await shop.orders('?returns=requested')).toHaveLength(1)
    await answer({ state: 'refunded', withPostage: true })
    await untilRepaid(repaid, 2_500)
    expect([await shop.orders('?returns=requested'), await shop.forSale()]).toEqual([[], 8])
  })

  it('a return can end with an amount, and the buyer keeps the unit [J14, J15]', async () => {
    const { repaid, answer } = await orderWithReturn(market())
    const amount = usd(300)
    expect((await answer({ state: 'declined', amount })).code).toBe('INVALID_ARGUMENT')
    expect((await answer({ state: 'refunded', amount })).body).toMatchObject({
      lines: [{ returned: 0 }],
      returns: [{ state: 'refunded', amount }],
    })
    await untilRepaid(repaid, 300)
  })

  it('the address stays while a claim is open, until the buyer withdraws it [J15, J16]', async () => {
    const { shopper, answer, change } = await orderWithReturn(market())
    const [address] = await shopper.client.addresses()
    const erase = () => shopper.send(`DELETE /v1/addresses/${address?.id}`)
    expect((await erase()).code).toBe('ADDRESS_IN_USE')
    expect((await change({ stage: 'appealed' })).code).toBe('NOT_RETURNABLE')
    await answer({ state: 'declined' })
    await change({ stage: 'appealed', appeal: 'It came so.' })
    expect((await erase()).code).toBe('ADDRESS_IN_USE')
    expect((await answer({ state: 'declined' })).code).toBe('NOT_RETURNABLE')

    expect((await change({ stage: 'withdrawn' })).body.returns).toMatchObject([
      { state: 'declined', stage: 'withdrawn' },
    ])
    expect((await answer({ state: 'refunded' })).code).toBe('NOT_RETURNABLE')
    expect((await erase()).status).toBe(204)
  })

  it('a tracking number is corrected, and the former one stays [J18]', async () => {
    const { shop, shopper, path } = await ordered(market(), { units: 1 })
    const [wrong, right] = ['94', '49'].map((trackingNumber) => ({
      carrier: 'USPS',
      trackingNumber,
    }))
    const correct = () => shop.send(`PUT ${path}/shipments/1/tracking`, right)
    expect((await correct()).code).toBe('ORDER_NOT_FOUND')
    await shop.send(`POST ${path}/shipments`, wrong)
    await Promise.all([correct(), correct()])
    const { shipments } = (await shopper.send(`GET ${path}`)).body
    expect(shipments).toMatchObject([{ ...right, former: [wrong] }])
  })
}
