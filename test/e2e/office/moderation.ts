/** Reports, hiding items, and suspending and deleting accounts, through the office. */
import { expect, it, onTestFinished } from 'vitest'
import { password } from '../../../operations/demo/people.ts'
import { eventually, seldom, until } from '../../../platform/until.ts'
import { send } from '../../rest/http.ts'
import { newShop } from '../checkout/shopping.ts'
import { kill, startAgain } from '../outages.ts'
import { buyCart, newBuyer, newSeller, uniqueName } from '../people.ts'
import { codeOf, putUp } from '../rules/asking.ts'
import type { OfficeMarket } from './fixture.ts'

const reason = 'It is a forgery.'

export function moderationRules(market: () => OfficeMarket): void {
  it('a report waits until its item is hidden, or it is dismissed [X3, X5, X9]', async () => {
    const { first, second, report } = market()
    const [seller, buyer] = [await newSeller(report), await newBuyer(report)]
    const [fake, fine] = [await putUp(seller), await putUp(seller)]
    for (const { id } of [fake, fine]) await buyer.reportItem(id, 'Looks wrong.')
    await buyer.addToCart(fake.id, 1)
    const reported = async () =>
      (await first.call('GET /v1/reports')).items.filter(
        ({ item }) => item?.sellerId === fake.sellerId,
      )
    const by = { buyer: { username: (await buyer.me()).username }, reason: 'Looks wrong.' }
    expect(await reported()).toMatchObject([{ ...by, item: { name: fake.name } }, by])
    expect((await first.call('GET /v1/overview')).waiting.reports).toBeGreaterThanOrEqual(2)

    expect(await codeOf(first.call('POST /v1/items/{id}/hide', fake.id, { reason: ' ' }))).toBe(
      'INVALID_ARGUMENT',
    )
    const key = { idempotencyKey: 'hide' }
    const hidden = { id: fake.id, hidden: { by: 'item', reason } }
    const answer = await first.call('POST /v1/items/{id}/hide', fake.id, { reason }, key)
    expect(answer).toMatchObject({ items: [hidden], reportsClosed: 1 })
    expect(await codeOf(buyCart(buyer))).toBe('OUT_OF_STOCK')
    const { items } = await first.call('GET /v1/items', {
      which: 'hidden',
      sellerId: fake.sellerId,
    })
    expect(items).toMatchObject([hidden])
    expect(await first.call('POST /v1/items/{id}/dismiss-reports', fine.id)).toEqual({
      reportsClosed: 1,
    })
    expect(await reported()).toEqual([])

    await first.call('POST /v1/items/{id}/unhide', fake.id)
    // A late repeat hides nothing.
    await second.call('POST /v1/items/{id}/hide', fake.id, { reason }, key)
    expect((await buyCart(buyer)).state).toBe('completed')
    expect(await codeOf(first.call('POST /v1/items/{id}/hide', '4-999999', { reason }))).toBe(
      'ITEM_NOT_FOUND',
    )
    const { actions } = await second.call('GET /v1/accounts/{role}/{id}', 'seller', fake.sellerId)
    expect(actions.items).toMatchObject([
      { action: 'unhide item' },
      { action: 'dismiss reports', subject: `item ${fine.id}` },
      { action: 'hide item', subject: `item ${fake.id}`, note: reason, operator: 'olga' },
    ])
  })

  it('one variant is hidden, or its whole listing [X3]', async () => {
    const { first, report } = market()
    const seller = await newSeller(report)
    const listing = { name: uniqueName('Shirt'), handle: 'shirt' }
    const inSize = (value: string) =>
      putUp(seller, { ...listing, options: [{ name: 'Size', value }] })
    const [{ id }] = [await inSize('S'), await inSize('M')]
    const hidden = async () =>
      (await first.call('GET /v1/items/{id}', id)).variants.map((one) => one.hidden?.by)
    await first.call('POST /v1/items/{id}/hide', id, { reason })
    expect(await hidden()).toEqual(['item', undefined])
    await first.call('POST /v1/items/{id}/hide', id, { reason, wholeListing: true })
    expect(await hidden()).toEqual(['item', 'item'])
    await first.call('POST /v1/items/{id}/unhide', id, { wholeListing: true })
    expect(await hidden()).toEqual([undefined, undefined])
  })

  it("when a suspension is answered, the seller's items are off sale [X4]", async () => {
    const { first, second, report } = market()
    const [seller, buyer] = [await newSeller(report), await newBuyer(report)]
    const { id, sellerId } = await putUp(seller)
    const account = { role: 'seller', id: sellerId } as const
    const suspended = { id: sellerId, standing: 'suspended', reason, isUntold: false }
    expect(
      await first.call('POST /v1/accounts/{role}/{id}/suspend', account.role, account.id, {
        reason,
      }),
    ).toMatchObject(suspended)
    expect(await codeOf(buyer.getItem(id))).toBe('ITEM_NOT_FOUND')
    const { items } = await first.call('GET /v1/accounts', { role: 'seller', which: 'suspended' })
    expect(items).toContainEqual(expect.objectContaining(suspended))
    expect(
      await codeOf(first.call('POST /v1/accounts/{role}/{id}/approve', account.role, account.id)),
    ).toBe('ILLEGAL_TRANSITION')
    await second.call('POST /v1/accounts/{role}/{id}/reinstate', account.role, account.id)
    expect((await buyer.getItem(id)).quantity).toBe(5)
  })

  it('deleting an account also erases what operators wrote about it [A15, X9]', async () => {
    const { first, report } = market()
    const [seller, buyer] = [await newSeller(report), await newBuyer(report)]
    const { id: itemId, sellerId } = await putUp(seller)
    await first.call('POST /v1/accounts/{role}/{id}/delete', 'seller', sellerId)
    expect(await codeOf(buyer.getItem(itemId))).toBe('ITEM_NOT_FOUND')

    const { id, username } = await buyer.me()
    const account = { role: 'buyer', id } as const
    const to = `${username}@example.com`
    await buyer.setEmail({ email: to, password })
    await eventually(async () => {
      const kept = (await first.call('GET /v1/outbox')).items.find((one) => one.mail?.to === to)
      expect(kept).toMatchObject({ account: { username }, isGivenUp: false })
    })
    expect((await first.call('PUT /v1/buyers/{id}/tier', id, { tier: 'premium' })).tier).toBe(
      'premium',
    )
    await first.call('POST /v1/accounts/{role}/{id}/suspend', account.role, account.id, {
      reason: `${username} cheats.`,
    })
    await first.call('POST /v1/accounts/{role}/{id}/delete', account.role, account.id, {
      note: `${username} has asked.`,
    })
    const isErased = async () =>
      (await first.call('GET /v1/accounts/{role}/{id}', account.role, account.id)).account
        .deletion === 'done'
    await until(isErased, 'the account is erased', seldom)
    const left = await first.call('GET /v1/accounts/{role}/{id}', account.role, account.id)
    expect(left.actions.items).toHaveLength(3)
    expect(JSON.stringify([left, await first.call('GET /v1/outbox')])).not.toContain(username)
  })
}

export function outageRules(market: () => OfficeMarket): void {
  it('views show the rest, and another office finishes a suspension [X4, X9]', async () => {
    const { first, report, serveAnother } = market()
    const [shop, buyer] = [await newShop(market()), await newBuyer(report)]
    const account = { role: 'seller', id: (await shop.client.me()).id } as const
    const dying = await serveAnother()
    // Without a buyer server, nobody sends the mail.
    kill(market(), 'products-0', 'buyer-0')
    await shop.client.setEmail({ email: `${shop.name}@example.com`, password })
    const [problem, found, overview, detail, due] = await Promise.all([
      // The office's client would not wait long enough for this answer on a slow machine.
      send({
        method: 'POST',
        url: `${dying.url}/v1/accounts/seller/${account.id}/suspend`,
        headers: { 'Content-Type': 'application/json', Authorization: `Bearer ${first.token}` },
        body: JSON.stringify({ reason }),
      }),
      first.call('GET /v1/search', { text: shop.name }),
      first.call('GET /v1/overview'),
      first.call('GET /v1/accounts/{role}/{id}', account.role, account.id),
      first.call('GET /v1/mails'),
    ])
    await dying.close(0)
    expect(problem).toMatchObject({ status: 503, text: expect.stringMatching(/still be on sale/) })
    expect(found).toMatchObject({ accounts: [account], missing: [expect.stringMatching(/^Items/)] })
    expect([overview.missing.length, detail.missing.length, due.missing.length]).toEqual([4, 2, 1])
    const confirmation = { kind: 'confirm', account: { username: shop.name }, isStuck: false }
    expect(due.items.find(({ kind }) => kind === 'confirm')).toMatchObject(confirmation)
    const { items } = await first.call('GET /v1/actions', { role: 'seller', accountId: account.id })
    expect(items).toMatchObject([{ action: 'suspend account', isDone: false }])

    // The others would do it, too, but a new one looks sooner.
    const next = await serveAnother()
    onTestFinished(() => next.close(0))
    await startAgain(market(), 'products-0', 'buyer-0')
    const isTold = async () =>
      !(await first.call('GET /v1/accounts/{role}/{id}', account.role, account.id)).account.isUntold
    await until(isTold, 'the products group is told', seldom)
    expect(await codeOf(buyer.getItem(shop.itemId))).toBe('ITEM_NOT_FOUND')
  })
}
