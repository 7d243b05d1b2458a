/** Items and their lists, as the OpenAPI documents describe them. */
import { expect, it } from 'vitest'
import { type CallOptions, newSession } from '../../../rest/caller.ts'
import { goodCard, lamp, usd } from '../../../../operations/demo/people.ts'
import { png } from '../../../e2e/people.ts'
import { type Market, newKey, statusOf } from './market.ts'

export function itemContract(market: () => Market): void {
  it('have an ETag, which is compared with If-Match', async () => {
    const { sell, buy } = market()
    const { body, headers } = await sell('createItem', { body: lamp })
    const params = { id: body.id }
    const etag = String(headers.etag)
    expect(headers.location).toBe(`/v1/items/${body.id}`)
    for (const call of [sell, buy]) {
      expect((await call('showItem', { params })).headers.etag).toBe(etag)
      // If-None-Match has no effect, because sales change an item but not its ETag.
      const request = { params, headers: { 'If-None-Match': etag } }
      expect((await call('showItem', request)).body.quantity).toBe(lamp.quantity)
    }
    const ifMatch = { params, headers: { 'If-Match': etag } }
    const price = { price: usd(5_000) }
    const changed = await sell('changePrice', { ...ifMatch, body: price })
    expect([changed.status, changed.body.price.amount]).toEqual([200, 5_000])
    expect(changed.headers.etag).not.toBe(etag)
    expect(await statusOf(sell('changePrice', { ...ifMatch, body: price }))).toBe(412)
    expect(await statusOf(sell('changeUnits', { ...ifMatch, body: { change: 1 } }))).toBe(412)
    const picture = { body: { base64: png('red') } }
    expect(await statusOf(sell('setPicture', { ...ifMatch, ...picture }))).toBe(412)
    expect(await statusOf(sell('addPicture', { ...ifMatch, ...picture }))).toBe(412)
    expect(await statusOf(sell('removePicture', ifMatch))).toBe(412)
    expect((await sell('setPicture', { params, ...picture })).body.picture).toMatch(/^\/pictures/)
    expect((await sell('removePicture', { params })).body.picture).toBeUndefined()
    expect(await statusOf(sell('changeUnits', { params, body: { change: 2 } }))).toBe(200)
    expect(await statusOf(sell('changeUnits', { params, body: { change: -1_000 } }))).toBe(409)
  })

  it('can be drafts, and their seller can go on holiday', async () => {
    const { sell, buy, seller } = market()
    const { token } = await newSession(seller)
    const { body: draft } = await sell('createItem', { token, body: { ...lamp, isDraft: true } })
    const params = { id: draft.id }
    expect(await statusOf(buy('showItem', { params }))).toBe(404)
    await sell('changePrice', { token, params, body: { isDraft: false } })

    const holiday = { note: 'Back soon.' }
    const key = newKey()
    await sell('startHoliday', { token, key, body: holiday })
    expect((await sell('showHoliday', { token })).body).toEqual({ holiday })
    expect((await buy('showItem', { params })).body.onHoliday).toBe(true)
    const rating = await buy('showSellerRating', { params: { id: String(draft.sellerId) } })
    expect(rating.body.holiday).toEqual(holiday)
    expect(await statusOf(sell('startHoliday', { token, key, body: {} }))).toBe(422)
    expect((await sell('endHoliday', { token, key })).body).toEqual({ holiday: null })
    const headers = { 'If-Match': '"1"' }
    expect(await statusOf(sell('endHoliday', { token, key, headers }))).toBe(422)
  })

  it('are in a shop, which its seller describes', async () => {
    const { sell, buy, seller } = market()
    const { token } = await newSession(seller)
    const writes: [id: string, first: CallOptions, other: CallOptions][] = [
      ['changeShop', { body: { hours: '9 to 5', dispatchDays: 0 } }, { body: { hours: '' } }],
      ['removeShopLogo', {}, { headers: { 'If-Match': '"1"' } }],
      ['setShopLogo', { body: { base64: png('red') } }, { body: { base64: png('blue') } }],
    ]
    for (const [id, first, other] of writes) {
      const shared = { token, key: newKey() }
      expect([id, await statusOf(sell(id, { ...shared, ...first }))]).toEqual([id, 200])
      expect([id, await statusOf(sell(id, { ...shared, ...other }))]).toEqual([id, 422])
    }
    const { body: shop } = await sell('showOwnShop', { token })
    expect((await buy('showShop', { params: { id: String(shop.sellerId) } })).body).toEqual(shop)
    expect((await buy('listShops', { query: `id=${shop.sellerId}` })).body.items).toEqual([shop])
    expect(await statusOf(buy('showShop', { params: { id: '999999' } }))).toBe(404)
    const check = await sell('checkShopName', { query: `name=${shop.name}` })
    expect(check.body.shop).toEqual({ sellerId: shop.sellerId, name: shop.name })
  })

  it('have details, variants and several pictures, which can be edited', async () => {
    const { sell, buy, seller } = market()
    const { token } = await newSession(seller)
    const variant = { ...lamp, description: 'Bright.', barcode: '42', handle: 'lamp' }
    const put = (value: string) => {
      const body = { ...variant, sku: value, options: [{ name: 'Size', value }] }
      return sell('createItem', { token, body })
    }
    const params = { id: (await put('S')).body.id }
    await put('L')
    expect(await statusOf(put('L'))).toBe(409)
    expect(await statusOf(sell('changePrice', { token, params, body: { sku: 'L' } }))).toBe(409)
    const add = (n: number) => sell('addPicture', { token, params, body: { base64: png(`${n}`) } })
    for (let n = 1; n <= 8; n += 1) await add(n)
    expect(await statusOf(add(9))).toBe(409)
    const edits = [{ ...params, name: 'Lantern' }, { id: '1-999999' }]
    expect((await sell('editItems', { token, body: { edits } })).body.results).toMatchObject([
      { status: 'edited' },
      { status: 'invalid' },
    ])
    expect((await buy('showItem', { params })).body.variants).toHaveLength(2)
    expect((await sell('listCatalogue', { token })).body.items).toHaveLength(2)
    expect((await sell('listChanges', { token })).body.items).toHaveLength(2)
    expect((await sell('showItemLimits')).body.keywordsMax).toBe(20)
    for (const call of [sell, buy]) {
      expect((await call('listCategories')).body.items).toContainEqual({ id: 3, name: 'Kitchen' })
    }
  })

  it('that do not exist, or belong to another seller, are not found', async () => {
    const { sell, buy, seller, itemId } = market()
    const another = (await newSession(seller)).token
    const mine = { params: { id: itemId }, token: another }
    const body = { price: usd(1) }
    const refusals = [
      sell('showItem', mine),
      sell('changePrice', { ...mine, body }),
      sell('changeUnits', { ...mine, body: { change: 1 } }),
      sell('setPicture', { ...mine, body: { base64: png('red') } }),
      sell('addPicture', { ...mine, body: { base64: png('red') } }),
      sell('removePicture', mine),
      buy('showItem', { params: { id: '1-999999' } }),
      buy('addToCart', { body: { itemId: '1-999999', quantity: 1 } }),
      buy('giveFeedback', { params: { id: '1-999999' }, body: { vote: 'up' } }),
      buy('removeFromCart', { params: { id: '1-999999' } }),
      buy('showSellerRating', { params: { id: '999999' } }),
      buy('showPurchase', { params: { id: 'p0' } }),
    ]
    const statuses = await Promise.all(refusals.map(statusOf))
    expect(new Set(statuses)).toEqual(new Set([404]))
  })

  it('show a buyer’s vote once they are bought', async () => {
    const { buy, buyer, itemId } = market()
    const { token } = await newSession(buyer)
    const request = { token, params: { id: itemId } }
    expect(await statusOf(buy('showFeedback', request))).toBe(403)
    await buy('addToCart', { token, body: { itemId, quantity: 1 } })
    await buy('buyCart', { token, body: { card: goodCard } })
    expect((await buy('showFeedback', request)).body).toEqual({ vote: null })
  })

  it('are listed in pages without repeats or gaps, even while others are put up', async () => {
    const { sell, buy, seller } = market()
    const { token } = await newSession(seller)
    const put = async () => (await sell('createItem', { body: lamp, token })).body.id as string
    const ids: string[] = []
    for (let count = 0; count < 7; count += 1) ids.unshift(await put())
    const shown: string[] = []
    let query: string | undefined = 'limit=3'
    while (query !== undefined) {
      const { body } = await sell('listItems', { token, query })
      shown.push(...body.items.map(({ id }: { id: string }) => id))
      await put()
      query = body.next?.split('?')[1]
    }
    expect(shown).toEqual(ids)
    const first = await buy('searchItems', { query: 'limit=1&keyword=lamp' })
    const cursor = new URL(first.body.next, 'http://server').searchParams.get('cursor') ?? ''
    const elsewhere = `limit=1&keyword=desk&cursor=${cursor}`
    expect(await statusOf(buy('searchItems', { query: elsewhere }))).toBe(400)
    expect(await statusOf(sell('listSales', { token }))).toBe(200)
    expect(await statusOf(sell('showRating', { token }))).toBe(200)
    expect((await sell('listChanges', { token })).body.items).toHaveLength(10)
    expect(await statusOf(sell('listChanges', { token, query: 'cursor=abc.1' }))).toBe(410)
  })
}
