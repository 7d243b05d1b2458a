import { describe, expect, it } from 'vitest'
import { fakeGroups, goodSession, item } from '../../roles/testing/fake-groups.ts'
import { badFields } from '../../roles/testing/serve.ts'
import { sellerServer } from '../testing/serve.ts'

const good = {
  name: 'Red shoe',
  category: 3,
  keywords: ['red', 'shoe'],
  condition: 'new',
  price: { amount: 1999, currency: 'USD' },
  quantity: 5,
}
const created = { createItem: async () => ({ item: item(), replayed: false }) }

describe('creating an item', () => {
  it.each<[string, object, string[]]>([
    ['a 33-character name', { name: 'x'.repeat(33) }, ['name']],
    ['a blank name', { name: '   ' }, ['name']],
    ['a control character', { name: 'a\u0000b' }, ['name']],
    ['a name that turns text round', { name: 'Shoe \u202e00.1' }, ['name']],
    ['a keyword that nobody sees', { keywords: ['red', '\u3164'] }, ['keywords.1']],
    ['6 keywords', { keywords: ['a', 'b', 'c', 'd', 'e', 'f'] }, ['keywords']],
    ['a 9-character keyword', { keywords: ['ok', 'ninechars'] }, ['keywords.1']],
    ['price 0', { price: { amount: 0, currency: 'USD' } }, ['price.amount']],
    ['a negative price', { price: { amount: -1, currency: 'USD' } }, ['price.amount']],
    ['a fraction', { price: { amount: 1.5, currency: 'USD' } }, ['price.amount']],
    ['a price above 10^12', { price: { amount: 1e12 + 1, currency: 'USD' } }, ['price.amount']],
    ['another currency', { price: { amount: 1, currency: 'EUR' } }, ['price.currency']],
    ['a price that is a number', { price: 1999 }, ['price']],
    ['condition "Weird"', { condition: 'Weird' }, ['condition']],
    ['quantity −1', { quantity: -1 }, ['quantity']],
    ['quantity above 10^6', { quantity: 1_000_001 }, ['quantity']],
    ['a quantity in a text', { quantity: '5' }, ['quantity']],
    ['category 100', { category: 100 }, ['category']],
    ['category −1', { category: -1 }, ['category']],
    ['category 1.5', { category: 1.5 }, ['category']],
    ['an unknown field', { colour: 'red' }, ['colour']],
    ['an unknown field of the price', { price: { ...good.price, vat: 1 } }, ['price.vat']],
    ['all at once', { name: '', quantity: -1, condition: 'x' }, ['name', 'condition', 'quantity']],
  ])('refuses %s and names the field', async (_, change, paths) => {
    const { http } = await sellerServer(fakeGroups(goodSession(), created))
    const answer = await http.post('/v1/items', { ...good, ...change })
    expect(answer.status).toBe(400)
    expect(answer.headers['content-type']).toContain('application/problem+json')
    expect(answer.data.code).toBe('INVALID_ARGUMENT')
    expect(badFields(answer.data)).toEqual(paths)
  })

  it('names every missing field', async () => {
    const { http } = await sellerServer(fakeGroups(goodSession(), created))
    const answer = await http.post('/v1/items', {})
    expect(badFields(answer.data).sort()).toEqual(Object.keys(good).sort())
  })

  it('normalises text before it counts code points', async () => {
    const groups = fakeGroups(goodSession(), created)
    const { http } = await sellerServer(groups)
    const name = ` ${'e\u0301'.repeat(32)} `
    const answer = await http.post('/v1/items', { ...good, name, keywords: ['👟'.repeat(8)] })
    expect(answer.status).toBe(201)
    expect(groups.requestsOf('createItem')[0]).toMatchObject({ name: 'é'.repeat(32), sellerId: 7 })
  })

  it('accepts names of up to ITEM_NAME_MAX characters, and documents the limit', async () => {
    const groups = fakeGroups(goodSession(), created)
    const { http } = await sellerServer(groups, { ITEM_NAME_MAX: '200' })
    const longest = '👟'.repeat(200)
    expect((await http.post('/v1/items', { ...good, name: longest })).status).toBe(201)
    expect(groups.requestsOf('createItem')[0]).toMatchObject({ name: longest })
    const refused = await http.post('/v1/items', { ...good, name: `${longest}x` })
    expect(refused.data.errors).toEqual([{ path: 'name', message: 'must be 1 to 200 characters' }])
    const { data } = await http.get('/openapi.json')
    expect(JSON.stringify(data.paths['/v1/items'].post.requestBody)).toContain('"maxLength":200')
  })

  it('makes blanks of all kinds one space', async () => {
    const groups = fakeGroups(goodSession(), created)
    const { http } = await sellerServer(groups)
    await http.post('/v1/items', { ...good, name: '\u3000Red\u00a0shoe\t 42 ' })
    expect(groups.requestsOf('createItem')[0]).toMatchObject({ name: 'Red shoe 42' })
  })

  it('returns Location and ETag', async () => {
    const { http } = await sellerServer(fakeGroups(goodSession(), created))
    const answer = await http.post('/v1/items', good)
    expect(answer.status).toBe(201)
    expect(answer.headers).toMatchObject({ location: '/v1/items/3-1', etag: '"1"' })
    expect(answer.data).toMatchObject({ id: '3-1', sellerId: 7, feedback: { up: 0, down: 0 } })
  })

  it('refuses invalid JSON and large bodies', async () => {
    const { http } = await sellerServer(fakeGroups(goodSession(), created))
    const headers = { 'content-type': 'application/json' }
    const malformed = await http.post('/v1/items', '{"name":', { headers })
    expect([malformed.status, malformed.data.code]).toEqual([400, 'MALFORMED_BODY'])
    const large = await http.post('/v1/items', { ...good, name: 'x'.repeat(128 * 1_024) })
    expect([large.status, large.data.code]).toEqual([413, 'BODY_TOO_LARGE'])
  })

  it('sends a repeat with the same request id, and marks the response', async () => {
    const replayed = { createItem: async () => ({ item: item(), replayed: true }) }
    const groups = fakeGroups(goodSession(), replayed)
    const { http } = await sellerServer(groups)
    const headers = { 'idempotency-key': 'once' }
    const answer = await http.post('/v1/items', good, { headers })
    await http.post('/v1/items', { ...good, quantity: 6 }, { headers })
    await http.post('/v1/items', good)
    expect(answer.headers['idempotent-replayed']).toBe('true')
    const contexts = groups.requestsOf('createItem').map(({ context }) => context as never)
    const [first, second, third] = contexts as { requestId: string; fingerprint: string }[]
    expect(second?.requestId).toBe(first?.requestId)
    expect(second?.fingerprint).not.toBe(first?.fingerprint)
    expect(third?.requestId).not.toBe(first?.requestId)
    expect(contexts[0]).toMatchObject({ keepForADay: true })
    expect(contexts[2]).toMatchObject({ keepForADay: false, fingerprint: '' })
  })
})

describe('lists', () => {
  const query = {
    listSellerItems: async () => ({ items: [item()], nextCursor: 'c/2+', counts: [] }),
  }

  it('link to the next page with the same filters', async () => {
    const groups = fakeGroups(goodSession(), query)
    const { http } = await sellerServer(groups)
    const first = await http.get('/v1/items?limit=1&availability=onSale')
    expect(first.data.items).toHaveLength(1)
    const second = await http.get(first.data.next)
    expect(second.status).toBe(200)
    const availability = 'ON_SALE'
    expect(groups.requestsOf('listSellerItems')).toMatchObject([
      { cursor: '', limit: 1, availability, sellerId: 7 },
      { cursor: 'c/2+', limit: 1, availability, sellerId: 7 },
    ])
  })

  it.each([
    ['search=lamp', { search: 'lamp' }],
    ['category=0', { category: 0 }],
    ['sort=oldest', { sort: 'oldest' }],
    ['availability=draft', { availability: 'draft' }],
  ])('use a call that old replicas refuse for ?%s', async (text, fields) => {
    const groups = fakeGroups(goodSession(), { findSellerItems: query.listSellerItems })
    const { http } = await sellerServer(groups)
    expect((await http.get(`/v1/items?${text}`)).status).toBe(200)
    expect(groups.requestsOf('findSellerItems')).toMatchObject([{ ...fields, sellerId: 7 }])
  })

  it.each([
    'limit=0',
    'limit=101',
    'limit=x',
    'limit=1&limit=2',
    'colour=red',
    'availability=x',
    'sort=x',
  ])('refuses ?%s', async (text) => {
    const { http } = await sellerServer(fakeGroups(goodSession(), query))
    const answer = await http.get(`/v1/items?${text}`)
    expect([answer.status, badFields(answer.data)]).toEqual([400, [text.split('=')[0]]])
  })
})

it('other paths and methods are refused with 404 and 405', async () => {
  const { http } = await sellerServer(fakeGroups())
  expect((await http.get('/v1/nothing')).data.code).toBe('ROUTE_NOT_FOUND')
  expect((await http.put('/v1/items', {})).data.code).toBe('METHOD_NOT_ALLOWED')
})
