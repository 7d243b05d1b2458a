/** An operator on the phone finds the caller by what she can say. */
import { randomUUID } from 'node:crypto'
import { expect, it } from 'vitest'
import { goodCard, password } from '../../../operations/demo/people.ts'
import { seldom, until } from '../../../platform/until.ts'
import { signUpUnproven } from '../account/accounts-of-old.ts'
import { giveAddress, newAddress } from '../account/addresses.ts'
import { inUs, newShop, newShopper, termsOf } from '../checkout/shopping.ts'
import { commandsOf } from './commands.ts'
import type { OfficeMarket } from './fixture.ts'

export function callerRules(market: () => OfficeMarket): void {
  const { run, said } = commandsOf(market)

  it('names, addresses, codes and numbers find a buyer, until she is erased [X13]', async () => {
    const { first } = market()
    const [shop, shopper] = await Promise.all([newShop(market()), newShopper(market())])
    const { client: buyer } = shopper
    const place = { address: 'Mill Lane' }
    const { pickup } = await shop.client.setShipping({ ...termsOf(0, 0), pickup: [place] })
    await giveAddress(market(), buyer, 'Quirina@example.com')
    await shopper.add(shop, 1)
    const address = { ...inUs, name: 'Zenzi Grünwald' }
    await buyer.buy(await buyer.setDelivery({ address }), goodCard)
    await shopper.add(shop, 1)
    const cart = await buyer.setDelivery({ pickup: pickup.map(({ storeId }) => storeId) })
    await buyer.buy(cart, goodCard, { collector: 'Yrsa Ødegård', email: 'yrsa.o@example.com' })
    const [{ id: collected = 0, pickupCode = '' } = {}, { id: sent = 0 } = {}] = await shop.orders()
    await shop.client.shipOrder(sent, { carrier: 'UPS', trackingNumber: '1Z 84A 0X7' })
    await shop.client.shipOrder(collected)

    const account = { role: 'buyer', id: (await buyer.me()).id } as const
    const spelled = [...pickupCode.toLowerCase()].join('-')
    const ways = [
      ['zenzi', { foundBy: 'Zenzi Grünwald' }, []],
      ['GRUNW', { foundBy: 'Zenzi Grünwald' }, []],
      ['odegard, y', { foundBy: 'Yrsa Ødegård' }, []],
      ['yrsa.o@', { foundBy: 'yrsa.o@example.com' }, []],
      ['quirin', { email: 'Quirina@example.com' }, []],
      [spelled, {}, [{ id: collected }]],
      ['1z-84a0x7', {}, [{ id: sent }]],
    ] as const
    for (const [text, shown, orders] of ways) {
      const found = { accounts: [{ ...account, ...shown }], orders, missing: [] }
      expect(await first.call('GET /v1/search', { text }), text).toMatchObject(found)
    }
    expect(await said('find', 'zenzi', 'grün')).toMatch(/FOUND BY\n.*Zenzi Grünwald/)

    await buyer.deleteAccount({ password })
    const isErased = async () =>
      (await first.call('GET /v1/accounts/{role}/{id}', account.role, account.id)).account
        .deletion === 'done'
    await until(isErased, 'the account is erased', seldom)
    for (const text of [...ways.map(([one]) => one), 'deleted']) {
      expect(await first.call('GET /v1/search', { text }), text).toMatchObject({
        accounts: [],
        orders: [],
      })
    }
    const { accounts } = await first.call('GET /v1/search', { text: String(account.id) })
    // The made-up name of another buyer may have a word that begins with these digits.
    expect(accounts).not.toContainEqual(expect.objectContaining(account))
    expect((await first.call('GET /v1/search', { text: `#${sent}` })).orders).toMatchObject([
      { id: sent, address: null },
    ])
  })

  it('a shop is found by any word of its name [X13]', async () => {
    const shop = await newShop(market())
    await shop.client.changeShop({ name: 'Töpferei am Weiher' })
    for (const text of ['topf', 'toepferei am', 'WEIHER']) {
      const { accounts } = await market().first.call('GET /v1/search', { text })
      expect(accounts, text).toMatchObject([{ role: 'seller', username: shop.name }])
    }
  })

  it('buyers without a name are listed by their email address [X13]', async () => {
    const { first, office } = market()
    const [emails, unproven] = [
      Array.from({ length: 11 }, (_, n) => `crowd${n}@x.de`),
      newAddress(),
    ]
    await signUpUnproven(market(), unproven)
    for (const email of emails) {
      const username = `buyer-${randomUUID().replaceAll('-', '').slice(0, 16)}`
      const client = { address: '', limit: 0, windowSeconds: 1 }
      const request = { context: { requestId: randomUUID() }, email, username, client }
      await office.customers.enterByEmail(request, { deadline: { atUnixMs: Date.now() + 60_000 } })
    }
    const { items } = await first.call('GET /v1/accounts', { role: 'buyer', limit: 12 })
    expect(items.map(({ name }) => name)).toEqual([...emails.toReversed(), unproven])
    await first.call('PUT /v1/buyers/{id}/tier', items[0]?.id ?? 0, { tier: 'premium' })
    const [entry] = (await first.call('GET /v1/actions')).items
    expect(entry?.account?.name).toBe('crowd10@x.de')
    expect(await said('record', '--limit', '1')).toContain('crowd10@x.de')

    expect(await first.call('GET /v1/search', { text: 'crowd' })).toMatchObject({
      accounts: { length: 10 },
      hasMore: true,
    })
    expect(await first.call('GET /v1/search', { text: 'crowd1' })).not.toHaveProperty('hasMore')
    expect((await run('accounts', 'find', 'crowd')).stderr).toContain('There are more results')
  })
}
