import type { Express } from 'express'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { formerFingerprintOf, idempotencyOf, limitKeysPerDay } from './idempotency.ts'
import type { HttpServer } from './listen.ts'
import { serveApp } from './testing.ts'

type Answer = { ids: string[]; fingerprint: string; keepForADay: boolean }

let server: HttpServer
let scope = { role: 'buyer', accountScope: 7, secret: 'a secret for tests only' }

beforeAll(async () => {
  server = await serveApp((app: Express) => {
    app.post('/*path', (request, response) => {
      const { requestIdFor, former: _, ...rest } = idempotencyOf(request, scope)
      response.json({ ids: [requestIdFor('reserve'), requestIdFor('confirm')], ...rest })
    })
  })
})
afterAll(() => server.close(0))

async function send(
  key: string | undefined,
  body: object,
  path = '/v1/purchases',
  more: Readonly<Record<string, string>> = {},
) {
  const response = await fetch(server.url + path, {
    method: 'POST',
    body: JSON.stringify(body),
    headers: {
      'Content-Type': 'application/json',
      ...(key === undefined ? {} : { 'Idempotency-Key': key }),
      ...more,
    },
  })
  return { status: response.status, answer: (await response.json()) as Answer }
}

const ask = async (...sent: Parameters<typeof send>) => (await send(...sent)).answer

describe('request ids', () => {
  it('are the same for a repeat, and different for each step', async () => {
    const first = await ask('k1', { a: 1 })
    expect(await ask('k1', { a: 1 })).toEqual(first)
    expect(first.keepForADay).toBe(true)
    expect(first.ids[0]).not.toBe(first.ids[1])
    expect(first.ids[0]).toMatch(/^[\w-]{43}$/)
  })

  it('differ by key, path, account and role', async () => {
    const seen = [(await ask('k1', {})).ids[0], (await ask('k2', {})).ids[0]]
    seen.push((await ask('k1', {}, '/v1/items')).ids[0])
    scope = { ...scope, accountScope: 8 }
    seen.push((await ask('k1', {})).ids[0])
    scope = { ...scope, role: 'seller' }
    seen.push((await ask('k1', {})).ids[0])
    scope = { ...scope, accountScope: 7, role: 'buyer' }
    expect(new Set(seen).size).toBe(5)
  })

  it('do not depend on how a client encodes the path and the query', async () => {
    const usual = await ask('k', {}, '/v1/items/3-1?quantity=2&why=too%20small')
    const encoded = '/v1/items/3%2D%31?why=too+sm%61ll&quantit%79=2'
    expect(await ask('k', {}, encoded)).toEqual(usual)
    const other = await ask('k', {}, '/v1%2Fitems/3-1?quantity=2&why=too%20small')
    expect(other.ids).not.toEqual(usual.ids)
  })

  it('are always new for requests without a key', async () => {
    const [a, b] = [await ask(undefined, {}), await ask(undefined, {})]
    expect(a.ids[0]).not.toBe(b.ids[0])
    expect(a).toMatchObject({ fingerprint: '', keepForADay: false })
  })
})

describe('the fingerprint', () => {
  const print = async (body: object, path?: string) => (await ask('k', body, path)).fingerprint

  it('depends on the meaning of the body, not on the order of its fields', async () => {
    expect(await print({ a: 1, b: { c: 2, d: 3 } })).toBe(await print({ b: { d: 3, c: 2 }, a: 1 }))
    expect(await print({ a: 1 })).not.toBe(await print({ a: 2 }))
    expect(await print({ a: [1, 2] })).not.toBe(await print({ a: [2, 1] }))
    expect(await print({ a: { b: 1 } })).not.toBe(await print({ a: ['b', 1] }))
    expect(await print({}, '/x?n=1')).not.toBe(await print({}, '/x?n=2'))
  })

  it('depends on the version that the request is for', async () => {
    const printFor = async (more?: Record<string, string>) =>
      (await ask('k', {}, '/v1/items/3-1', more)).fingerprint
    const prints = [printFor(), printFor({ 'If-Match': '"1"' }), printFor({ 'If-Match': '"2"' })]
    expect(new Set(await Promise.all(prints)).size).toBe(3)
  })

  it('does not depend on secrets and cards', async () => {
    expect(await print({ currentPassword: 'one', newPassword: 'two' })).toBe(await print({}))
    expect(await print({ username: 'u', password: 'one' })).toBe(
      await print({ username: 'u', password: 'two' }),
    )
    expect(await print({ card: { number: '1' } })).toBe(await print({ card: { number: '2' } }))
  })
})

// 0.1.0 has computed these values. Stored results are found by them.
it('the request id and the fingerprint of 0.1.0 are still known', async () => {
  const { secret } = scope
  const old = await serveApp((app: Express) => {
    app.post('/*path', (request, response) => {
      const now = { role: 'BUYER', accountScope: 'a session', formerScope: 7, secret }
      const { former } = idempotencyOf(request, now)
      response.json([former?.requestIdFor('cart'), formerFingerprintOf(request, secret)])
    })
  })
  const headers = { 'Idempotency-Key': 'k', 'If-Match': '"1"', 'Content-Type': 'application/json' }
  const sent = { method: 'POST', headers, body: '{"b":[1],"a":2}' }
  const answer = await (await fetch(`${old.url}/v1/cart/items/3%2D1?quantity=2`, sent)).json()
  await old.close(0)
  expect(answer).toEqual([
    'VYA8-iHdbQEsYGNvUOwKF4IhrC45Rf00BDe3LDw0UHM',
    '1nP4PEsNwQiEqRmq-StzGi2wLMvNGsLBgAbDM9IOcHA',
  ])
})

it.each(['', 'with space', 'x'.repeat(129)])('a key like "%s" is refused', async (key) => {
  expect((await send(key, {})).status).toBe(400)
})

it('an address has a limited number of keys that are kept for a day', async () => {
  const limited = await serveApp((app: Express) => {
    limitKeysPerDay(app, 2)
    app.post('/', (request, response) => {
      response.json(idempotencyOf(request, scope).keepForADay)
    })
  })
  const kept: unknown[] = []
  for (const key of ['a', 'b', 'c']) {
    const headers = { 'Idempotency-Key': key }
    kept.push(await (await fetch(limited.url, { method: 'POST', headers })).json())
  }
  await limited.close(0)
  expect(kept).toEqual([true, true, false])
})
