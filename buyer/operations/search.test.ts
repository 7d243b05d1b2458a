import { once } from 'node:events'
import { type IncomingMessage, request } from 'node:http'
import { json } from 'node:stream/consumers'
import { setTimeout as sleep } from 'node:timers/promises'
import { describe, expect, it } from 'vitest'
import { AppError } from '../../common/errors.ts'
import { fakeGroups, item } from '../../roles/testing/fake-groups.ts'
import { badFields, TOKEN } from '../../roles/testing/serve.ts'
import { buyerServer, session } from '../testing/serve.ts'

const unmerged = { ranks: [], knownTerms: 0, lacksGroups: false }

describe('searching', () => {
  const search = {
    search: async () => ({ items: [item()], nextCursor: 'c1', ...unmerged, partial: false }),
  }

  it('says so if the search has not looked at all items [Q9]', async () => {
    const found = { items: [], nextCursor: '', ...unmerged, partial: true }
    const { http } = await buyerServer(fakeGroups(session, { search: async () => found }))
    expect((await http.get('/v1/items')).data).toEqual({ items: [], next: null, partial: true })
  })

  it('passes on all filters, and keeps them in the link to the next page', async () => {
    const groups = fakeGroups(session, search)
    const { http } = await buyerServer(groups)
    const query = 'category=3&keyword=red&keyword=shoe&condition=used&minPrice=1&maxPrice=9&limit=1'
    const { data } = await http.get(`/v1/items?${query}`)
    expect(data.next).toBe(`/v1/items?${query}&cursor=c1`)
    expect(groups.requestsOf('search')[0]).toMatchObject({
      category: 3,
      keywords: ['red', 'shoe'],
      condition: 'USED',
      minPrice: 1,
      maxPrice: 9,
      limit: 1,
    })
  })

  it('links to the next page even if the request names an impossible server', async () => {
    const { url } = await buyerServer(fakeGroups(session, search))
    const { hostname, port } = new URL(url)
    const path = 'http://shop:99999/v1/items?limit=1'
    const headers = { authorization: `Bearer ${TOKEN}` }
    const call = request({ hostname, port, path, headers }).end()
    const [answer] = (await once(call, 'response')) as [IncomingMessage]
    expect(await json(answer)).toMatchObject({ next: '/v1/items?limit=1&cursor=c1' })
  })

  it('accepts category 0, and a single keyword', async () => {
    const groups = fakeGroups(session, search)
    const { http } = await buyerServer(groups)
    await http.get('/v1/items?category=0&keyword=red')
    expect(groups.requestsOf('search')[0]).toMatchObject({ category: 0, keywords: ['red'] })
  })

  it('passes on what people type, and ignores the empty fields of a form', async () => {
    const groups = fakeGroups(session, search)
    const { http } = await buyerServer(groups)
    const { status } = await http.get('/v1/items?keyword=wireless+headphones&category=&minPrice=')
    expect(status).toBe(200)
    expect(groups.requestsOf('search')[0]).toMatchObject({ keywords: ['wireless headphones'] })
  })

  it.each([
    ['category=100', 'category'],
    ['category=-1', 'category'],
    ['condition=Weird', 'condition'],
    ['minPrice=1.5', 'minPrice'],
    ['minPrice=5&maxPrice=4', 'maxPrice'],
    ['keywords=red', 'keywords'],
  ])('refuses ?%s', async (query, path) => {
    const { http } = await buyerServer(fakeGroups(session, search))
    const answer = await http.get(`/v1/items?${query}`)
    expect([answer.status, badFields(answer.data)]).toEqual([400, [path]])
  })

  it('shows no results without a session', async () => {
    const checkSession = async () => {
      await sleep(20)
      throw new AppError('UNAUTHENTICATED')
    }
    const { http } = await buyerServer(fakeGroups({ checkSession }, search))
    const answer = await http.get('/v1/items')
    expect([answer.status, answer.data.items]).toEqual([401, undefined])
  })
})
