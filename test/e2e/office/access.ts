/** Who gets into the office. */
import { expect, it } from 'vitest'
import { needs, wholeLoopback } from '../../../platform/testing/needs.ts'
import { password } from '../../../operations/demo/people.ts'
import { newToken } from '../../../roles/server/sessions.ts'
import { send } from '../../rest/http.ts'
import { placed } from '../checkout/shopping.ts'
import { png, uniqueName } from '../people.ts'
import { ask, codeOf } from '../rules/asking.ts'
import { clientOf, clusterPage, failedLoginsMax, type OfficeMarket, olga } from './fixture.ts'

/** All that needs no session. It shows nothing that the shop does not. */
const open = [
  'POST /v1/sessions',
  'GET /livez',
  'GET /readyz',
  'GET /metrics',
  'GET /openapi.json',
  'GET /assets/{name}',
  'GET /third-party-notices.txt',
  'GET /pictures/{hash}',
  'GET /logos/{hash}',
  'GET /robots.txt',
]
const isOpen = (route: string): boolean => open.includes(route) || route.startsWith('GET /docs')

type Layer = { readonly route?: { readonly path: unknown; readonly methods: object } }

/** As in `GET /v1/items/{id}`: what the document describes, and what Express serves. */
async function routesOf({ offices: [{ url, app }] }: OfficeMarket) {
  const { paths } = JSON.parse((await send({ method: 'GET', url: `${url}/openapi.json` })).text)
  const named = (path: string, methods: object): string[] =>
    Object.keys(methods).map((method) => `${method.toUpperCase()} ${path}`)
  return {
    documented: Object.entries<object>(paths).flatMap(([path, methods]) => named(path, methods)),
    served: (app.router.stack as unknown as Layer[]).flatMap(({ route }) =>
      route ? named(String(route.path).replace(/:(\w+)/g, '{$1}'), route.methods) : [],
    ),
  }
}

/** By the end of the route. With a session, most of these would change something. */
const bodies = {
  '/suspend': { reason: 'Fraud.' },
  '/refuse': { reason: 'Fraud.' },
  '/hide': { reason: 'Fraud.' },
  '/tier': { tier: 'premium' },
  '/review': { approve: true },
  '/settings': { name: 'Mine' },
  '/front': { headline: 'Mine' },
  '/logo': { base64: png('logo') },
  '/{slug}': { title: 'Terms', text: 'None.' },
  '/operators': { username: 'mallory', password },
  '/password': { currentPassword: password, newPassword: 'another password' },
  '/name': { name: 'mine' },
}

export function accessRules(market: () => OfficeMarket): void {
  it("every operation but the login refuses all tokens but an operator's [X1]", async () => {
    const { first, offices } = market()
    const { shop, shopper, purchaseId } = await placed(market())
    const [{ id: sellerId }, { id: buyerId }] = [await shop.client.me(), await shopper.client.me()]
    const ids = { items: shop.itemId, purchases: purchaseId, buyers: buyerId }
    const pathOf = (path: string): string =>
      path
        .replace('{role}/{id}', `seller/${sellerId}`)
        .replace(/(items|purchases|buyers)\/\{id\}/, (_, kind: 'items') => `${kind}/${ids[kind]}`)
        .replace('{username}', olga.username)
        .replace('{month}', '2026-03')
        .replace('{id}', '1')
        .replace(/\{\w+\}/, 'terms')
    const state = () =>
      Promise.all([
        first.call('GET /v1/actions'),
        first.call('GET /v1/operators'),
        first.call('GET /v1/settings'),
        first.call('GET /v1/line'),
        first.call('GET /v1/accounts/{role}/{id}', 'seller', sellerId),
        first.call('GET /v1/accounts/{role}/{id}', 'buyer', buyerId),
      ])
    const before = await state()

    const { documented, served } = await routesOf(market())
    const guarded = served.filter((route) => !isOpen(route))
    expect([...guarded, open[0]].sort()).toEqual(documented.sort())
    expect(guarded.length).toBeGreaterThan(40)
    for (const token of [undefined, newToken(), shopper.client.token, shop.client.token]) {
      const answers = guarded.map(async (route) => {
        const [method = '', path = ''] = route.split(' ')
        const [, body = {}] = Object.entries(bodies).find(([end]) => route.endsWith(end)) ?? []
        const { status, text } = await send({
          method,
          url: offices[0].url + pathOf(path),
          headers: {
            'Content-Type': 'application/json',
            ...(token && { Authorization: `Bearer ${token}` }),
          },
          body: method === 'GET' || method === 'DELETE' ? undefined : JSON.stringify(body),
        })
        return `${route} ${status} ${JSON.parse(text).code}`
      })
      expect(await Promise.all(answers)).toEqual(guarded.map((one) => `${one} 401 UNAUTHENTICATED`))
    }
    expect(await state()).toEqual(before)
  })

  it("seller and buyer servers refuse an operator's token [X1]", async () => {
    const { first, report } = market()
    for (const server of [...report.sellers, ...report.buyers]) {
      const { code } = await ask(server, first.token, { method: 'get', path: '/v1/me' })
      expect(code).toBe('UNAUTHENTICATED')
    }
  })

  it('the session comes before the body, and the page tells strangers no key [X1]', async () => {
    const { first, offices, report } = market()
    const { url } = offices[0]
    const headers = { 'Content-Type': 'application/json' }
    const broken = await send({ method: 'PUT', url: `${url}/v1/settings/logo`, headers, body: '{' })
    expect(broken.status).toBe(401)
    const { text } = await send({ method: 'GET', url })
    expect(text).toContain(`"hasOperators":true,"shopUrl":"${report.buyers[0]}"`)
    expect(text).not.toContain('key=')
    expect(await first.call('GET /v1/links')).toEqual({ clusterPage })
  })

  it(
    'failed logins tell no names, and are limited at all offices together',
    needs(wholeLoopback),
    async () => {
      let forged = 0
      const login = async (username: string, password: string, place = 0) => {
        forged += 1
        const { status, text } = await send({
          method: 'POST',
          url: `${market().offices[place % 2]?.url}/v1/sessions`,
          headers: { 'Content-Type': 'application/json', 'X-Forwarded-For': `192.0.2.${forged}` },
          body: JSON.stringify({ username, password }),
          from: '127.0.0.2',
        })
        return [status, JSON.parse(text).detail]
      }
      expect(await login('nobody', password)).toEqual(await login(olga.username, 'wrong', 1))
      const atOnce = Array.from({ length: failedLoginsMax }, () => login(olga.username, 'wrong'))
      const statuses = (await Promise.all(atOnce)).map(([status]) => status)
      expect(statuses.sort()).toEqual([401, 401, 429, 429])
      expect((await login(olga.username, password, 1))[0]).toBe(429)
    },
  )

  it('operators add and remove each other, and change their own passwords [X9]', async () => {
    const { first, offices } = market()
    const username = uniqueName('o')
    expect(await codeOf(first.call('POST /v1/operators', { username, password: 'short' }))).toBe(
      'INVALID_ARGUMENT',
    )
    await first.call('POST /v1/operators', { username, password })
    const again = { username: username.toUpperCase(), password }
    expect(await codeOf(first.call('POST /v1/operators', again))).toBe('USERNAME_TAKEN')
    const [own, other] = [clientOf(offices[0]), clientOf(offices[1])]
    for (const client of [own, other]) await client.login({ username, password })

    const change = { currentPassword: password, newPassword: 'a ladder for seven ducks' }
    const wrong = { ...change, currentPassword: 'not this one' }
    // Three failures stay below the limit only if each counts once, and no repeat counts.
    for (const refused of [wrong, wrong, { ...wrong, newPassword: password }]) {
      expect(await codeOf(own.call('POST /v1/me/password', refused))).toBe('WRONG_PASSWORD')
    }
    for (const _ of [1, 2])
      await own.call('POST /v1/me/password', change, { idempotencyKey: 'once' })
    expect(await codeOf(other.call('GET /v1/me'))).toBe('UNAUTHENTICATED')
    await other.login({ username, password: change.newPassword })
    const { token } = other
    await other.logout()
    other.token = token
    expect(await codeOf(other.call('GET /v1/me'))).toBe('UNAUTHENTICATED')

    expect(await codeOf(own.call('DELETE /v1/operators/{username}', username.toUpperCase()))).toBe(
      'FORBIDDEN',
    )
    await first.call('DELETE /v1/operators/{username}', username)
    expect(await codeOf(own.call('GET /v1/me'))).toBe('UNAUTHENTICATED')
    const { items } = await first.call('GET /v1/actions')
    expect(items.map(({ operator, action, subject }) => [operator, action, subject])).toEqual([
      ['olga', 'remove operator', `operator ${username}`],
      [username, 'set password', `operator ${username}`],
      ['olga', 'add operator', `operator ${username}`],
      [null, 'add operator', 'operator olga'],
    ])
    for (const client of [own, other]) client.close()
  })
}
