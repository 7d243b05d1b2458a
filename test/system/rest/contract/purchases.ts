/** Purchases, as the OpenAPI documents describe them. */
import { expect, it } from 'vitest'
import { AMOUNT_MAX } from '../../../../common/money.ts'
import { type CallOptions, newSession, password } from '../../../rest/caller.ts'
import { decliningCard, lamp, usd } from '../../../../operations/demo/people.ts'
import { type Market, newKey, outcomeOf, statusOf } from './market.ts'

export function purchaseContract(market: () => Market): void {
  it('works from the cart to the vote, and repeats at all servers charge once', async () => {
    const { sell, buy, buyer, itemId, goodOptions } = market()
    const { token } = await newSession(buyer)
    const mine = (id: string, options: CallOptions = {}) => buy(id, { token, ...options })
    const good = (id: string) => mine(id, goodOptions(id))
    const params = { id: itemId }
    expect(outcomeOf(await good('buyCart'))).toBe('409 CART_EMPTY')
    expect(outcomeOf(await good('giveFeedback'))).toBe('403 NOT_PURCHASED')
    const units = { itemId, quantity: 2 }
    expect(await statusOf(mine('addToCart', { body: units }))).toBe(200)
    const tooMany = { itemId, quantity: 10_000 }
    expect(outcomeOf(await mine('addToCart', { body: tooMany }))).toBe('409 OUT_OF_STOCK')
    expect(await statusOf(mine('removeFromCart', { params, query: 'quantity=1' }))).toBe(200)
    for (const id of ['saveCart', 'acceptPrices', 'showCart', 'clearCart']) {
      expect([id, await statusOf(mine(id))]).toEqual([id, 200])
    }
    await mine('addToCart', { body: units })
    const declined = await mine('buyCart', { body: { card: decliningCard } })
    expect(outcomeOf(declined)).toBe('402 PAYMENT_DECLINED')
    const key = newKey()
    const repeats = [0, 1, 0, 1].map((server) =>
      mine('buyCart', { ...goodOptions('buyCart'), key, server }),
    )
    const answers = await Promise.all(repeats)
    expect(answers.map(({ status }) => status)).toEqual([201, 201, 201, 201])
    expect(new Set(answers.map(({ text }) => text)).size).toBe(1)
    const [{ body, headers }] = answers as [(typeof answers)[0]]
    expect(headers.location).toBe(`/v1/purchases/${body.id}`)
    expect((await mine('showPurchase', { params: { id: body.id } })).body).toEqual(body)
    expect((await mine('listPurchases')).body.items).toHaveLength(2)
    const cancel = async (id: string, options: CallOptions = {}) =>
      outcomeOf(await mine('cancelPurchase', { params: { id }, ...options }))
    const failedId: string = declined.body.purchaseId
    expect([
      await cancel(body.id),
      outcomeOf(await good('cancelPurchase')),
      await cancel(failedId, { key }),
      await cancel(failedId, { key, headers: { 'If-Match': '"1"' } }),
    ]).toEqual([
      '409 ILLEGAL_TRANSITION',
      '404 PURCHASE_NOT_FOUND',
      '200',
      '422 IDEMPOTENCY_MISMATCH',
    ])
    expect((await mine('showMe')).body).toMatchObject({ itemsPurchased: 2 })
    expect(await statusOf(good('giveFeedback'))).toBe(201)
    expect(outcomeOf(await good('giveFeedback'))).toBe('409 ALREADY_VOTED')
    expect(await statusOf(good('showSellerRating'))).toBe(200)
    // On a slow machine the seller's session has expired by now.
    await market().logInAgain()
    expect(await statusOf(good('listBoughtTogether'))).toBe(200)
    const [{ id: saleId }] = (await sell('listSales')).body.items
    const refund = (quantity: number, key = newKey()) =>
      sell('refundSale', { params: { id: saleId }, body: { quantity }, key })
    const opened = await refund(1, key)
    expect(opened.headers.location).toBe(`/v1/refunds/${opened.body.id}`)
    expect(await statusOf(sell('showRefund', { params: { id: opened.body.id } }))).toBe(200)
    expect((await refund(1, key)).text).toBe(opened.text)
    expect(outcomeOf(await refund(2, key))).toBe('422 IDEMPOTENCY_MISMATCH')
    expect(outcomeOf(await refund(2))).toBe('409 NOT_REFUNDABLE')
    expect(outcomeOf(await sell('refundSale', goodOptions('refundSale')))).toBe(
      '404 SALE_NOT_FOUND',
    )
    expect(outcomeOf(await sell('showRefund', goodOptions('showRefund')))).toBe(
      '404 REFUND_NOT_FOUND',
    )
  })

  it('is refused for the copy of a cart that was bought, as is a merge above the limit', async () => {
    const { sell, buy, buyer, goodOptions } = market()
    const { token, username } = await newSession(buyer)
    const outcome = async (id: string, token: string, options = goodOptions(id)) =>
      outcomeOf(await buy(id, { ...options, token }))
    for (const id of ['addToCart', 'mergeCart']) expect(await outcome(id, token)).toBe('200')
    const copy: string = (await buyer('logIn', { body: { username, password } })).body.token
    expect(await outcome('buyCart', token)).toBe('201')
    expect(await outcome('buyCart', copy)).toBe('409 ALREADY_BOUGHT')
    expect(await outcome('showCart', copy)).toBe('200')
    await market().logInAgain()
    const yacht = (await sell('createItem', { body: { ...lamp, price: usd(AMOUNT_MAX) } })).body
    for (const one of [token, copy]) {
      await outcome('mergeCart', one)
      expect(await outcome('addToCart', one, { body: { itemId: yacht.id, quantity: 1 } })).toBe(
        '200',
      )
    }
    expect(await outcome('mergeCart', token)).toBe('200')
    expect(await outcome('mergeCart', copy)).toBe('409 QUANTITY_LIMIT')
  })

  it('is refused if units are missing, a price has risen, or the total is too high', async () => {
    const { sell, buy, buyer } = market()
    const { token } = await newSession(buyer)
    const mine = async (id: string, options: CallOptions = {}) =>
      outcomeOf(await buy(id, { token, ...options }))
    const quantity = 100_000
    const item = (await sell('createItem', { body: { ...lamp, quantity } })).body
    const change = (id: string, body: object) => sell(id, { params: { id: item.id }, body })
    const add = { body: { itemId: item.id, quantity } }
    const buying = market().goodOptions('buyCart')

    expect(await mine('addToCart', add)).toBe('200')
    const { version: cartVersion } = (await buy('showCart', { token })).body
    expect(await mine('removeFromCart', { params: { id: item.id }, query: 'quantity=1' })).toBe(
      '200',
    )
    const asSeen = { body: { ...(buying.body as object), cartVersion } }
    expect(await mine('buyCart', asSeen)).toBe('409 CART_CHANGED')
    expect(await mine('addToCart', { body: { itemId: item.id, quantity: 1 } })).toBe('200')
    await change('changeUnits', { change: -1 })
    expect(await mine('buyCart', buying)).toBe('409 OUT_OF_STOCK')
    await change('changeUnits', { change: 1 })
    await change('changePrice', { price: usd(AMOUNT_MAX) })
    expect(await mine('buyCart', buying)).toBe('409 PRICE_CHANGED')
    const oldPrices = { body: { pricesVersion: cartVersion } }
    expect(await mine('acceptPrices', oldPrices)).toBe('409 CART_CHANGED')
    // An item may have this price, but the total would be above the limit.
    expect(await mine('acceptPrices')).toBe('409 QUANTITY_LIMIT')
    expect(await mine('clearCart')).toBe('200')
    expect(await mine('addToCart', add)).toBe('409 QUANTITY_LIMIT')
    const most = await change('changeUnits', { change: 1_000_000 })
    expect(outcomeOf(most)).toBe('409 QUANTITY_LIMIT')
  })
}
