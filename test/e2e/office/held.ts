/** Purchases under review, suspended buyers, the pictures of hidden items, and refused applicants. */
import { readFileSync } from 'node:fs'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { usualRules } from '../../../buyer/config.ts'
import { thumbnailUrl } from '../../../common/pictures.ts'
import { goodCard, lamp } from '../../../operations/demo/people.ts'
import { eventually } from '../../../platform/until.ts'
import { plainPicture } from '../../picture-server.ts'
import { send } from '../../rest/http.ts'
import { giveAddress } from '../account/addresses.ts'
import { begin, outcomeOf, paymentOf, rule } from '../checkout/market.ts'
import { inUs, newShop, newShopper } from '../checkout/shopping.ts'
import { newBuyer, newSeller, png, uniqueName } from '../people.ts'
import { codeOf, putUp } from '../rules/asking.ts'
import { commandsOf, refused } from './commands.ts'
import type { OfficeMarket } from './fixture.ts'

const reason = 'It is a forgery.'

export function heldRules(market: () => OfficeMarket): void {
  const { run, said } = commandsOf(market)
  beforeAll(() => market().useRules(rule('purchase.units == 2', 'review')))
  afterAll(() => market().useRules(readFileSync(usualRules, 'utf8')))

  it('a held purchase says why, where it goes, and what was taken off sale [X12]', async () => {
    const { first } = market()
    const [shop, { client, ...shopper }] = [await newShop(market()), await newShopper(market())]
    const { itemId } = shop
    await shopper.add(shop, 2)
    await shopper.deliverTo(inUs)
    const waiting = await client.startPurchase(await client.cart(), goodCard)
    const { id } = waiting
    expect((await first.call('GET /v1/purchases/{id}', id)).purchase).toMatchObject({
      screening: {
        why: expect.stringMatching(/^Your rule "my rule" .* 1 purchase with 1 card\./),
      },
      hold: { address: inUs, pickup: [], offSale: [], missing: [] },
    })

    await first.call('POST /v1/items/{id}/hide', itemId, { reason })
    await first.call(
      'POST /v1/accounts/{role}/{id}/suspend',
      'seller',
      (await shop.client.me()).id,
      { reason },
    )
    const { items } = await first.call('GET /v1/purchases', { which: 'review' })
    expect(items.find((one) => one.id === id)?.hold?.offSale).toEqual([
      { itemId, by: 'item', text: expect.stringContaining(`is hidden: ${reason}`) },
      { itemId, by: 'seller', text: expect.stringContaining(`is suspended: ${reason}`) },
    ])
    for (const text of [await said('screening', 'list'), await said('screening', 'show', id)]) {
      expect(text).toMatch(new RegExp(`Your rule.*${inUs.line1}.*is hidden.*is suspended`, 's'))
    }

    expect(await codeOf(first.call('POST /v1/purchases/{id}/review', id, { approve: true }))).toBe(
      'ILLEGAL_TRANSITION',
    )
    expect(await run('screening', 'approve', id)).toMatchObject(refused(5, '--anyway'))
    expect((await paymentOf(market(), id))?.status).toBe('AUTHORIZED')
    await said('screening', 'approve', id, '--anyway')
    expect((await outcomeOf(client, waiting)).state).toBe('completed')
  })

  it("a suspended buyer's held purchase ends, and its units are for sale again [X4]", async () => {
    const { first, report } = market()
    const [shop, buyer] = [await newShop(market()), await newBuyer(report)]
    const place = { address: '4 Kiln Yard', where: 'Saturdays' }
    const { pickup } = await shop.client.setShipping({ zones: [], pickup: [place] })
    await buyer.addToCart(shop.itemId, 2)
    const cart = await buyer.setDelivery({ pickup: pickup.map(({ storeId }) => storeId) })
    const waiting = await buyer.startPurchase(cart, goodCard)
    expect((await first.call('GET /v1/purchases/{id}', waiting.id)).purchase.hold).toMatchObject({
      address: null,
      pickup: [{ name: place.address, where: place.where }],
    })
    expect(await shop.forSale()).toBe(8)

    await first.call('POST /v1/accounts/{role}/{id}/suspend', 'buyer', (await buyer.me()).id, {
      reason,
    })
    expect(
      await codeOf(first.call('POST /v1/purchases/{id}/review', waiting.id, { approve: true })),
    ).toBe('ILLEGAL_TRANSITION')
    expect(await outcomeOf(buyer, waiting)).toMatchObject({
      failure: { code: 'ACCOUNT_RESTRICTED' },
    })
    expect([await shop.forSale(), await shop.orders()]).toEqual([10, []])
    expect((await paymentOf(market(), waiting.id))?.status).toBe('VOIDED')
  })

  it('the time limit approves no purchase whose item was hidden [X12]', async () => {
    const { first, report, useRules } = market()
    const review = '{limitMinutes: 0.1, atLimit: approve}'
    await useRules(rule('purchase.units == 2', 'review', { review }))
    const outcome = async (isHidden: boolean): Promise<string> => {
      const [shop, buyer] = [await newShop(market()), await newBuyer(report)]
      const waiting = await begin(buyer, shop.itemId, 2)
      if (isHidden) await first.call('POST /v1/items/{id}/hide', shop.itemId, { reason })
      return (await outcomeOf(buyer, waiting)).state
    }
    expect(await Promise.all([outcome(true), outcome(false)])).toEqual(['failed', 'completed'])
  })
}

export function withheldPictureRules(market: () => OfficeMarket): void {
  const get = (url: string, token?: string) =>
    send({ url, method: 'GET', headers: token ? { Authorization: `Bearer ${token}` } : {} })
  /** At the shop, the desk and the office. */
  function expectPublic(paths: readonly string[], status: number): Promise<void> {
    const { report, offices } = market()
    const servers = [report.buyers[0], report.sellers[0], offices[0].url]
    const urls = servers.flatMap((server) => paths.map((path) => server + path))
    return eventually(async () => {
      for (const url of urls) expect([url, (await get(url)).status]).toEqual([url, status])
    })
  }

  it("a hidden item's picture is only for its seller and the operator [X3, I14]", async () => {
    const { first, report, offices } = market()
    const [seller, other] = [await newSeller(report), await newSeller(report)]
    const { id } = await putUp(seller)
    const file = (await plainPicture('indigo')).toString('base64')
    const { picture = '' } = (await seller.setPicture(id, file)).item
    const paths = [picture, thumbnailUrl(picture, 200)]
    await expectPublic(paths, 200)

    await first.call('POST /v1/items/{id}/hide', id, { reason })
    await expectPublic(paths, 404)
    for (const path of paths) {
      const shown = { status: 200, headers: { 'cache-control': 'no-store' } }
      expect(await get(report.sellers[0] + path, seller.token)).toMatchObject(shown)
      expect(await get(offices[0].url + path, first.token)).toMatchObject(shown)
    }
    await expectPublic(paths, 404)
    expect((await get(report.sellers[0] + picture, other.token)).status).toBe(404)
    expect((await get(offices[0].url + picture, seller.token)).status).toBe(401)

    const twin = await putUp(other, { isDraft: true })
    await other.setPicture(twin.id, file)
    await expectPublic(paths, 404)
    await other.setPicture((await putUp(other)).id, file)
    await expectPublic(paths, 200)
    await first.call('POST /v1/accounts/{role}/{id}/suspend', 'seller', twin.sellerId, { reason })
    await expectPublic(paths, 404)
    await first.call('POST /v1/items/{id}/unhide', id)
    await expectPublic(paths, 200)
  })

  it("a suspended seller's pictures and logo are withheld until she is reinstated [X4]", async () => {
    const { first, report, offices } = market()
    const seller = await newSeller(report)
    const { id, sellerId } = await putUp(seller)
    const { picture = '' } = (await seller.setPicture(id, png(uniqueName('p')))).item
    const { logo = '' } = await seller.setShopLogo(png(uniqueName('l')))
    const account = { role: 'seller', id: sellerId } as const
    await first.call('POST /v1/accounts/{role}/{id}/suspend', account.role, account.id, { reason })
    await expectPublic([picture, logo], 404)
    for (const path of [picture, logo]) {
      expect((await get(report.sellers[0] + path, seller.token)).status).toBe(200)
      expect((await get(offices[0].url + path, first.token)).status).toBe(200)
    }
    await first.call('POST /v1/accounts/{role}/{id}/reinstate', account.role, account.id)
    await expectPublic([picture, logo], 200)
  })
}

export function applicantRules(market: () => OfficeMarket): void {
  const { said, latest } = commandsOf(market)

  it('an applicant with a copied name is marked, refused, and reconsidered [X6, X9, X10]', async () => {
    const { first, report } = market()
    const name = uniqueName('Bakery')
    const { id: sellerId } = await (await newSeller(report, name)).me()
    await first.call('PATCH /v1/settings', { sellersNeedApproval: true })
    const seller = await newSeller(report)
    await first.call('PATCH /v1/settings', { sellersNeedApproval: false })
    const { id, username } = await seller.me()
    const account = { role: 'seller', id } as const
    const to = `${username}@example.com`
    await giveAddress(market(), seller, to)
    await seller.changeShop({ name: name.replace('a', '\u0430') })
    const waiting = async () =>
      (await first.call('GET /v1/accounts', { role: 'seller', which: 'unapproved' })).items
    const marked = { id, looksLike: { marketplace: null, shop: { sellerId, name } } }
    expect(await waiting()).toMatchObject([marked])
    expect(
      (await first.call('GET /v1/accounts/{role}/{id}', account.role, account.id)).account,
    ).toMatchObject(marked)
    expect((await first.call('GET /v1/search', { text: username })).accounts).toMatchObject([
      marked,
    ])
    expect(await said('accounts', 'waiting')).toContain(`${name} (seller ${sellerId})`)

    const why = `${username} has the name of another shop.`
    expect(
      await codeOf(
        first.call('POST /v1/accounts/{role}/{id}/refuse', account.role, account.id, {
          reason: ' ',
        }),
      ),
    ).toBe('INVALID_ARGUMENT')
    const trading = { role: 'seller', id: sellerId } as const
    expect(
      await codeOf(
        first.call('POST /v1/accounts/{role}/{id}/refuse', trading.role, trading.id, { reason }),
      ),
    ).toBe('ILLEGAL_TRANSITION')
    await said('accounts', 'refuse', 'seller', username, '--reason', why)
    expect(await latest(1)).toMatchObject([{ action: 'refuse account', account, note: why }])
    expect([
      await waiting(),
      (await first.call('GET /v1/overview')).waiting.unapprovedSellers,
    ]).toEqual([[], 0])
    expect(
      (await first.call('GET /v1/look-alikes')).items.map(({ shop }) => shop.account.id),
    ).not.toContain(id)
    expect((await seller.me()).standing).toEqual({ state: 'refused', reason: why })
    await eventually(async () => {
      const mails = (await first.call('GET /v1/outbox')).items.filter(({ mail }) => mail?.to === to)
      expect(JSON.stringify(mails)).toMatch(new RegExp(`was not approved.*${why}`))
    })
    expect(await codeOf(seller.createItem(lamp))).toBe('ACCOUNT_RESTRICTED')
    expect(
      await codeOf(first.call('POST /v1/accounts/{role}/{id}/approve', account.role, account.id)),
    ).toBe('ILLEGAL_TRANSITION')

    await seller.changeShop({ name: uniqueName('Mill') })
    // A suspension in between must not pass for an approval.
    await first.call('POST /v1/accounts/{role}/{id}/suspend', account.role, account.id, { reason })
    expect(
      (await first.call('POST /v1/accounts/{role}/{id}/reinstate', account.role, account.id))
        .standing,
    ).toBe('unapproved')
    await first.call('POST /v1/accounts/{role}/{id}/refuse', account.role, account.id, {
      reason: why,
    })
    await first.call('POST /v1/accounts/{role}/{id}/reinstate', account.role, account.id)
    expect(await waiting()).toEqual([expect.not.objectContaining({ looksLike: expect.anything() })])
    // She is also marked if the other shop has taken the name after her.
    const { name: hers } = await seller.me()
    const later = await newSeller(report, hers)
    const shop = { sellerId: (await later.me()).id, name: hers }
    expect(await waiting()).toMatchObject([{ id, looksLike: { shop } }])
    await later.changeShop({ name: uniqueName('Forge') })
    await first.call('POST /v1/accounts/{role}/{id}/refuse', account.role, account.id, {
      reason: why,
    })
    await first.call('POST /v1/accounts/{role}/{id}/delete', account.role, account.id)
    await eventually(async () => {
      const left = await first.call('GET /v1/accounts/{role}/{id}', account.role, account.id)
      expect(left.account.deletion).toBe('done')
      expect(JSON.stringify([left, await first.call('GET /v1/outbox')])).not.toContain(username)
    })
  })
}
