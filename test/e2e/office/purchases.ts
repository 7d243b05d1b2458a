/** Finding purchases and orders in the office, refunds, and reviews. */
import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { usualRules } from '../../../buyer/config.ts'
import { goodCard, usd } from '../../../operations/demo/people.ts'
import { eventually } from '../../../platform/until.ts'
import { giveAddress } from '../account/addresses.ts'
import { begin, outcomeOf, paymentOf, rule } from '../checkout/market.ts'
import {
  inUs,
  newShop,
  newShopper,
  ordered,
  placed,
  termsOf,
  untilRepaid,
} from '../checkout/shopping.ts'
import { codeOf } from '../rules/asking.ts'
import type { OfficeMarket } from './fixture.ts'

export function purchaseRules(market: () => OfficeMarket): void {
  const untilRefunded = (id: string, amount: number): Promise<void> =>
    eventually(async () => {
      const { purchase } = await market().first.call('GET /v1/purchases/{id}', id)
      expect(purchase.refunds.filter(({ state }) => state !== 'completed')).toEqual([])
      expect((await paymentOf(market(), id))?.refunded).toBe(amount)
    })

  it('one text finds an account, item, purchase or order, with the names', async () => {
    const { first } = market()
    const { shop, shopper, purchaseId } = await placed(market())
    const [seller, buyer] = [{ username: shop.name }, await shopper.client.me()]
    const { purchase, orders, facts } = await first.call('GET /v1/purchases/{id}', purchaseId)
    expect(purchase).toMatchObject({
      buyer: { username: buyer.username },
      lines: [{ seller, quantity: 3 }],
      postage: [{ seller, amount: usd(700) }],
      refundable: usd(3_700),
    })
    expect(orders).toMatchObject([{ seller, buyer: { id: buyer.id }, address: inUs }])
    expect(facts).toContainEqual({ name: 'purchase.units', value: '3' })

    const start = shop.name.slice(0, -1).toUpperCase()
    expect((await first.call('GET /v1/search', { text: start })).accounts).toMatchObject([seller])
    expect(
      (await first.call('GET /v1/search', { text: `${buyer.id}` })).accounts.map(
        (one) => one.username,
      ),
    ).toContain(buyer.username)
    await giveAddress(market(), shop.client, `${shop.name}@xn--mller-kva.de`)
    expect(
      (await first.call('GET /v1/search', { text: `${shop.name}@müller.de` })).accounts,
    ).toMatchObject([seller])
    expect((await first.call('GET /v1/search', { text: purchaseId })).purchases).toEqual([purchase])
    expect((await first.call('GET /v1/search', { text: `#${orders[0]?.id}` })).orders).toEqual(
      orders,
    )
    const [item] = (await first.call('GET /v1/search', { text: shop.itemId })).items
    expect((await first.call('GET /v1/search', { text: item?.name ?? '' })).items[0]).toMatchObject(
      { id: shop.itemId, seller },
    )
    const nothing = { accounts: [], items: [], purchases: [], orders: [], missing: [] }
    // A number of one repeated digit would resemble some of the random names.
    for (const text of ['%', 'nobody@example.com', '99-999999', '918273645091827']) {
      expect(await first.call('GET /v1/search', { text })).toEqual(nothing)
    }
    // Too large for an id, so its words are searched for. A random name may begin with 99.
    expect((await first.call('GET /v1/search', { text: '99-999999999999999' })).missing).toEqual([])
    expect(await first.call('GET /v1/accounts/{role}/{id}', 'buyer', buyer.id)).toMatchObject({
      purchases: { items: [purchase] },
      orders: { items: orders },
    })
    const { days, total } = await first.call('GET /v1/overview', {
      days: 7,
      timeZone: 'Asia/Tokyo',
    })
    expect([days.length, days[0]?.purchases]).toEqual([7, 0])
    expect(total.amount.amount).toBeGreaterThanOrEqual(3_700)
  })

  it('a refund that is repeated at another office is made and recorded once [X7, X9]', async () => {
    const { first, second } = market()
    const { shop, shopper, purchaseId: id } = await placed(market())
    const request = { ...shop.units(2), restock: true, note: 'Asked by phone.' }
    const key = { idempotencyKey: 'two' }
    const made = await Promise.all(
      [first, second].map((one) => one.call('POST /v1/purchases/{id}/refunds', id, request, key)),
    )
    await untilRefunded(id, 2_200)
    const late = await second.call('POST /v1/purchases/{id}/refunds', id, request, key)
    expect(made.map((one) => one.id)).toEqual([late.id, late.id])
    expect(
      await codeOf(second.call('POST /v1/purchases/{id}/refunds', id, shop.units(1), key)),
    ).toBe('IDEMPOTENCY_MISMATCH')
    expect(await codeOf(second.call('POST /v1/purchases/{id}/refunds', id, shop.units(2)))).toBe(
      'NOT_REFUNDABLE',
    )
    expect(await shop.forSale()).toBe(9)
    expect((await shop.orders())[0]?.lines).toMatchObject([{ open: 1, cancelled: 2 }])

    expect(await second.call('POST /v1/purchases/{id}/refunds', id, {})).toMatchObject({
      total: usd(1_500),
      postage: usd(500),
    })
    expect(await codeOf(first.call('POST /v1/purchases/{id}/refunds', id, {}))).toBe(
      'NOT_REFUNDABLE',
    )
    await untilRefunded(id, 3_700)
    expect(await shop.forSale()).toBe(9)
    const accountId = (await shopper.client.me()).id
    const entry = { operator: 'olga', action: 'refund', subject: `purchase ${id}`, isDone: true }
    expect((await first.call('GET /v1/actions', { role: 'buyer', accountId })).items).toMatchObject(
      [
        { ...entry, note: 'all that was left' },
        { ...entry, note: `2 units (${shop.itemId}=2), to be sold again: Asked by phone.` },
      ],
    )
  })

  it('of two operators who make the same refund, the second must say so [R11]', async () => {
    const { shop, purchaseId, id, repaid } = await ordered(market(), { units: 4 })
    const { first, second } = market()
    const [amount, key] = [{ amount: 300 }, { idempotencyKey: 'scratch' }]
    const outcome = (call: Promise<unknown>) =>
      call.then(
        () => 'made',
        ({ code }) => code,
      )
    await first.call('POST /v1/orders/{id}/refunds', id, amount, key)
    expect(await codeOf(second.call('POST /v1/orders/{id}/refunds', id, amount))).toBe(
      'ALREADY_REFUNDED',
    )
    await second.call('POST /v1/orders/{id}/refunds', id, { ...amount, again: true })
    await second.call('POST /v1/orders/{id}/refunds', id, amount, key)
    await second.call('POST /v1/orders/{id}/refunds', id, { amount: 100 })
    await untilRepaid(repaid, 700)
    const both = [first, second].map((one, note) =>
      outcome(
        one.call('POST /v1/purchases/{id}/refunds', purchaseId, {
          ...shop.units(1),
          note: `Mail ${note}`,
        }),
      ),
    )
    expect((await Promise.all(both)).sort()).toEqual(['ALREADY_REFUNDED', 'made'])
    await untilRepaid(repaid, 2_700)
  })

  it('several lines and the postage of one sender are refunded exactly, or not [X7]', async () => {
    const { first, second } = market()
    const terms = termsOf(500, 0)
    const [one, other] = [await newShop(market(), terms), await newShop(market(), terms)]
    const shopper = await newShopper(market())
    for (const shop of [one, other]) await shopper.add(shop, 3)
    await shopper.deliverTo(inUs)
    const { id } = await shopper.client.buy(await shopper.client.cart(), goodCard)
    await one.send(`POST /v1/orders/${(await one.orders())[0]?.id}/shipments`)
    const postageOf = [String((await one.client.me()).id)]
    expect((await first.call('POST /v1/purchases/{id}/refunds', id, { postageOf })).total).toEqual(
      usd(500),
    )
    const lines = [...one.units(2).lines, ...other.units(2).lines]
    expect(
      await codeOf(first.call('POST /v1/purchases/{id}/refunds', id, { lines, postageOf })),
    ).toBe('NOT_REFUNDABLE')

    const request = { lines, restock: true, note: 'Private words.' }
    const both = await Promise.allSettled(
      [first, second].map((at) => at.call('POST /v1/purchases/{id}/refunds', id, request)),
    )
    expect(both.map(({ status }) => status).sort()).toEqual(['fulfilled', 'rejected'])
    await untilRefunded(id, 4_500)
    expect([await one.forSale(), await other.forSale()]).toEqual([9, 9])
    expect([...(await one.orders()), ...(await other.orders())]).toMatchObject([
      { lines: [{ shipped: 3, returned: 2 }], refunded: usd(2_500) },
      { lines: [{ open: 1, cancelled: 2 }], refunded: usd(2_000) },
    ])
    expect(JSON.stringify(await shopper.client.getPurchase(id))).not.toContain('Private')
    expect((await first.call('GET /v1/purchases/{id}', id)).purchase.refundable).toEqual(usd(2_500))
  })
}

export function reviewRules(market: () => OfficeMarket): void {
  it('an operator approves one purchase and refuses another [X9]', async () => {
    const { first, second, useRules } = market()
    await useRules(rule('purchase.units == 2', 'review'))
    const shop = await newShop(market())
    const decide = async (approve: boolean): Promise<string> => {
      const { client } = await newShopper(market())
      const waiting = await begin(client, shop.itemId, 2)
      const { id } = waiting
      expect((await first.call('GET /v1/overview')).waiting.reviews).toBeGreaterThan(0)
      const { items } = await first.call('GET /v1/purchases', { which: 'review' })
      const screening = { rule: 'my rule', limit: { at: expect.any(String) } }
      expect(items.find((one) => one.id === id)).toMatchObject({ screening })
      expect(await codeOf(first.call('POST /v1/purchases/{id}/refunds', id, {}))).toBe(
        'NOT_REFUNDABLE',
      )
      for (const at of [first, second])
        await at.call('POST /v1/purchases/{id}/review', id, { approve }, { idempotencyKey: id })
      expect(await codeOf(first.call('POST /v1/purchases/{id}/review', id, { approve }))).toBe(
        'ILLEGAL_TRANSITION',
      )
      const { actions } = await first.call(
        'GET /v1/accounts/{role}/{id}',
        'buyer',
        (await client.me()).id,
      )
      const { state } = await outcomeOf(client, waiting)
      return `${actions.items.map(({ action }) => action)}: ${state}`
    }
    expect(await Promise.all([decide(true), decide(false)])).toEqual([
      'approve purchase: completed',
      'refuse purchase: failed',
    ])
    await useRules(readFileSync(usualRules, 'utf8'))
  })
}
