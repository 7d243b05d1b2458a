import { setImmediate as nextTurn } from 'node:timers/promises'
import { expect, it } from 'vitest'
import { AppError } from '../../../common/errors.ts'
import type { Customers, Products } from '../../../roles/server/groups.ts'
import { fakeGroups, item } from '../../../roles/testing/fake-groups.ts'
import { TOKEN } from '../../../roles/testing/serve.ts'
import { buyerServer, session } from '../../testing/serve.ts'

const stale = { 'cache-control': 'max-stale=600' }
const withToken = { ...stale, authorization: `Bearer ${TOKEN}` }

/** Knows the item 3-1, as a replica that is 100.5 s behind. */
const getItems: Products['getItems'] = async ({ ids }, { deadline }) => {
  deadline.older?.onAge(100_500)
  return { items: ids?.[0] === '3-1' ? [item()] : [], nextCursor: '', counts: [] }
}

const variables = { RATE_LIMIT_PER_SECOND: '1000', CORS_ORIGINS: 'https://shop.example' }

async function server(customers: Partial<Customers> = session, products: Partial<Products> = {}) {
  const groups = fakeGroups(customers, { getItems, ...products })
  const { url } = await buyerServer(groups, { variables })
  return async (path: string, headers: Record<string, string> = {}) => {
    const response = await fetch(url + path, { headers })
    const { status } = response
    return { status, headers: Object.fromEntries(response.headers), body: await response.json() }
  }
}

it('an older answer may be shared, says its age, and has nothing of one client', async () => {
  const get = await server()
  const current = await get('/v1/items/3-1')
  const own = ['etag', 'x-request-id', 'ratelimit', 'ratelimit-policy']
  expect(Object.keys(current.headers)).toEqual(expect.arrayContaining(own))
  for (const _ of ['miss', 'hit']) {
    const { headers, body } = await get('/v1/items/3-1', stale)
    expect(body).toEqual(current.body)
    expect(Number(headers.age)).toBeGreaterThanOrEqual(101)
    expect(headers).toMatchObject({
      'cache-control': 'public, max-age=0, s-maxage=4, must-revalidate',
      vary: 'Origin, Cache-Control, Authorization',
    })
    expect(own.filter((name) => name in headers)).toEqual([])
  }
  const { headers } = await get('/v1/items/3-1')
  expect([headers['cache-control'], headers.age]).toEqual(['no-store', undefined])
})

it('a kept answer has the headers of the first, and those for the page that asks', async () => {
  const get = await server()
  const origin = variables.CORS_ORIGINS
  const forPages = []
  const forOthers = []
  for (const _ of ['miss', 'hit']) {
    forPages.push((await get('/v1/items/3-1', { ...stale, origin })).headers)
    const { age: _age, date: _date, ...rest } = (await get('/v1/items/3-1', stale)).headers
    forOthers.push(rest)
  }
  expect(forPages.map((one) => one['access-control-allow-origin'])).toEqual([origin, origin])
  expect(forOthers[1]).toEqual(forOthers[0])
  expect(forOthers[1]).toMatchObject({ 'currency-decimals': '2' })
  expect(forOthers[1]).not.toHaveProperty('access-control-allow-origin')
})

it('with a token, the session is checked even if the answer is kept', async () => {
  const { headers } = await (await server())('/v1/items/3-1', withToken)
  expect(headers).toMatchObject({ 'cache-control': 'no-store', age: expect.any(String) })
  const get = await server({ checkSession: () => Promise.reject(new AppError('SESSION_EXPIRED')) })
  expect((await get('/v1/items/3-1', stale)).status).toBe(200)
  expect((await get('/v1/items/3-1', withToken)).status).toBe(401)
})

it('an answer does not wait for the check of a session, and so grow older', async () => {
  const steps: string[] = []
  const checkSession: Customers['checkSession'] = async (...call) => {
    await nextTurn()
    steps.push('checked')
    return await session.checkSession(...call)
  }
  const noted: Products['getItems'] = (...call) => {
    steps.push('read')
    return getItems(...call)
  }
  const get = await server({ checkSession }, { getItems: noted })
  for (const id of ['3-1', '3-2']) await get(`/v1/items/${id}`, withToken)
  expect(steps).toEqual(['checked', 'read', 'checked', 'read'])
})

it('a refusal says its age, and is not for caches', async () => {
  const get = await server()
  const { status, headers } = await get('/v1/items/3-2', stale)
  expect([status, headers['cache-control']]).toEqual([404, 'no-store'])
  expect(Number(headers.age)).toBeGreaterThanOrEqual(101)
  expect((await get('/v1/items/3-1?colour=red', stale)).status).toBe(400)
})

it('a list that lacks a group is not for caches', async () => {
  const listBestsellers: Products['listBestsellers'] = async (_, { deadline }) => {
    deadline.older?.onMissing()
    return { items: [], nextCursor: '', counts: [] }
  }
  const get = await server(session, { listBestsellers })
  expect((await get('/v1/bestsellers', stale)).headers['cache-control']).toBe('no-store')
})

it('a long answer is compressed only for a browser that comes without a proxy', async () => {
  const items = [item({ name: 'Lamp '.repeat(200) })]
  const get = await server(session, {
    getItems: async () => ({ items, nextCursor: '', counts: [] }),
  })
  const browser = { ...stale, 'user-agent': 'Mozilla/5.0' }
  const { body } = await get('/v1/items/3-1')
  for (const _ of ['miss', 'hit']) {
    const vary = 'Origin, Cache-Control, Authorization, Accept-Encoding'
    const headers = { 'content-encoding': 'gzip', vary }
    expect(await get('/v1/items/3-1', browser)).toMatchObject({ body, headers })
  }
  for (const other of [
    stale,
    { ...browser, 'x-forwarded-for': '192.0.2.1' },
    { ...browser, 'accept-encoding': 'identity' },
  ]) {
    expect((await get('/v1/items/3-1', other)).headers).not.toHaveProperty('content-encoding')
  }
})
