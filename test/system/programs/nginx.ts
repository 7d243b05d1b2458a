/** The shipped configuration in a real nginx, in front of servers that are slow or hang. */
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { chmodSync, readFileSync, writeFileSync } from 'node:fs'
import { Agent } from 'node:https'
import { join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import axios, { type AxiosInstance } from 'axios'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { createBuyerClient } from '../../../buyer/api.ts'
import { goodCard, lamp, signUp, usd } from '../../../operations/demo/people.ts'
import { assetPath } from '../../../platform/assets.ts'
import { needs, program } from '../../../platform/testing/needs.ts'
import { firstPort } from '../../../platform/testing/ports.ts'
import { folderForAll } from '../../../platform/testing/temporary-folder.ts'
import { eventually, until } from '../../../platform/until.ts'
import { createSellerClient, type SellerClient } from '../../../seller/api.ts'
import type { TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { makeCertificates } from '../../certificates.ts'
import { buyCart, png, uniqueName } from '../../e2e/people.ts'

const nginx = '/usr/sbin/nginx'
const port = firstPort + 900
const [shop, desk] = [`https://127.0.0.1:${port}`, `https://localhost:${port}`]
let folder: string
let cluster: TestCluster
let proxy: ChildProcess
let ca: Buffer
/** Unlike Agora's clients, it repeats nothing and sends no idempotency key. */
let plain: AxiosInstance
let seller: SellerClient
let itemId: string

/** What an operator changes in the file, and an nginx.conf around it. */
function writeConfiguration(): string {
  const { caPath, certPath, keyPath } = makeCertificates(folder)
  ca = readFileSync(caPath)
  const { sellers, buyers } = cluster.report
  const own = readFileSync(assetPath('deploy/nginx/agora.conf'), 'utf8')
    .replace(/10\.0\.0\.(\d):50(\d)0/g, (_, machine, role) => {
      const servers = role === '0' ? sellers : buyers
      return new URL(servers[(machine - 1) % servers.length] ?? '').host
    })
    .replace('listen 443', `listen 127.0.0.1:${port}`)
    .replace('listen 80', `listen 127.0.0.1:${port + 1}`)
    .replaceAll('desk.example', 'localhost')
    .replace('/var/cache/nginx-agora', join(folder, 'cache'))
    .replace('/etc/ssl/agora.pem', certPath)
    .replace('/etc/ssl/agora-key.pem', keyPath)
  const temporary = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi']
  const path = join(folder, 'nginx.conf')
  writeFileSync(
    path,
    `daemon off; pid nginx.pid; worker_processes 2; events {}
     http {
       ${temporary.map((name) => `${name}_temp_path ${name};`).join(' ')}
       log_format tries '$request_method $uri|$upstream_status'; access_log tries.log tries;
       ${own}
     }`,
  )
  // Started as root, its workers are another user.
  chmodSync(folder, 0o755)
  return path
}

/** The statuses of each request's attempts, as in `504, 200`. */
function attemptsOf(request: string): string[] {
  const lines = readFileSync(join(folder, 'tries.log'), 'utf8').split('\n')
  return lines
    .filter((line) => line.startsWith(`${request}|`))
    .map((line) => line.split('|')[1] ?? '')
}

async function buyerWithCart() {
  const buyer = createBuyerClient({ servers: [shop], ca, giveUpAfterMs: 60_000 })
  await signUp(buyer, uniqueName('b'))
  await buyer.addToCart(itemId, 1)
  return { buyer, headers: { Authorization: `Bearer ${buyer.token}` } }
}

export const withNginx = needs(program(nginx), program('openssl'))

/** The cluster has two buyer servers, and trusts proxies on loopback. */
export function nginxTests(here: () => TestCluster): void {
  folder = folderForAll()
  beforeAll(async () => {
    cluster = here()
    const argv = ['-p', folder, '-e', 'error.log', '-c', writeConfiguration()]
    proxy = spawn(nginx, argv, { stdio: ['ignore', 'ignore', 'inherit'] })
    plain = axios.create({ baseURL: shop, proxy: false, httpsAgent: new Agent({ ca }) })
    await until(() => plain.get('/readyz').then(Boolean, () => false), 'nginx answers')
    seller = createSellerClient({ servers: [desk], ca, giveUpAfterMs: 60_000 })
    await signUp(seller, uniqueName('s'))
    itemId = (await seller.createItem({ ...lamp, quantity: 100 })).item.id
    await seller.setPicture(itemId, png('lamp', 200_000))
  })
  afterAll(async () => {
    if (proxy?.kill()) await once(proxy, 'exit')
  })

  it('pages have the public address, whatever a client claims, and metrics are hidden', async () => {
    const headers = { 'X-Forwarded-Host': 'evil.example', Accept: 'text/html' }
    // A page waits only a second for its item, and then comes without the picture.
    await eventually(async () => {
      const { data } = await plain.get(`/items/${itemId}`, { headers })
      expect(data).toContain('content="https://127.0.0.1/pictures/')
    })
    await expect(plain.get('/metrics')).rejects.toMatchObject({ status: 404 })
  })

  it('sends whoever comes without TLS to the same address with it', async () => {
    const { status, headers } = await plain.get(`http://127.0.0.1:${port + 1}/items/0-1?a=b`, {
      headers: { Host: 'shop.example' },
      maxRedirects: 0,
      validateStatus: null,
    })
    expect([status, headers.location]).toEqual([308, 'https://shop.example/items/0-1?a=b'])
  })

  it('compresses only for clients that accept it, also from its cache', async () => {
    const description = 'A lamp of brass. '.repeat(50).trim()
    const { item } = await seller.createItem({ ...lamp, description })
    const path = `/v1/items/${item.id}`
    const hits = () => attemptsOf(`GET ${path}`).filter((one) => one === '-').length
    const get = (coding: string) =>
      plain.get(path, {
        headers: { 'Cache-Control': 'max-stale=60', 'Accept-Encoding': coding },
        decompress: false,
        responseType: 'arraybuffer',
      })
    await until(async () => {
      const before = hits()
      const [packed, unpacked] = [await get('gzip'), await get('identity')]
      expect(packed.headers.vary).toContain('Accept-Encoding')
      expect(JSON.parse(String(gunzipSync(packed.data)))).toMatchObject({ description })
      expect(JSON.parse(String(unpacked.data))).toMatchObject({ description })
      return hits() >= before + 2
    }, 'both come from the cache')
  })

  it('takes back the ETag of a compressed item', async () => {
    const { item } = await seller.createItem({ ...lamp, description: 'Brass'.repeat(200) })
    const headers = { Authorization: `Bearer ${seller.token}` }
    const { etag } = (await plain.get(`${desk}/v1/items/${item.id}`, { headers })).headers
    expect(etag).toBe('W/"1"')
    await seller.changePrice(item.id, usd(3), { ifMatch: etag })
  })

  it('keeps public answers only for those who ask, and none is older than its Age', async () => {
    const { item } = await seller.createItem({ ...lamp, price: usd(1) })
    const get = (headers: object) => plain.get(`/v1/items/${item.id}`, { headers })
    const stale = { 'Cache-Control': 'max-stale=60' }
    const passedOn = () => attemptsOf(`GET /v1/items/${item.id}`)
    await until(async () => (await get(stale)) && passedOn().includes('-'), 'nginx has a hit')
    await seller.changePrice(item.id, usd(2))
    const changedAtMs = performance.now()
    for (const headers of [{}, { 'Cache-Control': 'max-stale=60, no-cache' }]) {
      const current = await get(headers)
      expect([current.data.price, current.headers.age]).toEqual([usd(2), undefined])
    }
    await expect(get({ ...stale, Authorization: 'Bearer x' })).rejects.toMatchObject({
      status: 401,
    })
    await until(async () => {
      const sinceMs = performance.now() - changedAtMs
      const { data, headers } = await get(stale)
      if (data.price.amount === 1) expect(headers.age * 1_000).toBeGreaterThan(sinceMs)
      return data.price.amount === 2
    })
  })

  it('keeps no answer for a request whose second Cache-Control accepts less', async () => {
    const { item } = await seller.createItem(lamp)
    const url = `${shop}/v1/items/${item.id}`
    const headers = { 'Cache-Control': ['max-stale=60', 'max-age=3'] }
    for (let calls = 0; calls < 4; calls += 1) await plain.get(url, { headers })
    const passedOn = () => attemptsOf(`GET /v1/items/${item.id}`)
    await until(() => passedOn().length === 4, 'nginx has logged them')
    expect(passedOn()).toEqual(['200', '200', '200', '200'])
  })

  describe.concurrent('what takes longer than other requests', () => {
    it('a purchase that waits for the payment service is answered by its own server', async () => {
      const { buyer, headers } = await buyerWithCart()
      cluster.signal('payment', 'SIGSTOP')
      const started = await plain
        .post('/v1/purchases', { card: goodCard }, { headers })
        .finally(() => cluster.signal('payment', 'SIGCONT'))
      await until(async () => (await buyer.getPurchase(started.data.id)).state === 'completed')
      await until(() => attemptsOf('POST /v1/purchases').length > 0, 'nginx has logged it')
      expect(attemptsOf('POST /v1/purchases')).toEqual(['202'])
    })

    it('a stream of events is not compressed, and outlasts its silence', async () => {
      const quiet = createSellerClient({ servers: [desk], ca })
      await signUp(quiet, uniqueName('s'))
      const headers = { Authorization: `Bearer ${quiet.token}`, Accept: 'text/event-stream' }
      const options = { headers, responseType: 'stream', decompress: false } as const
      const { data } = await plain.get(`${desk}/v1/changes`, options)
      let events = ''
      for await (const chunk of data) {
        events += chunk
        if (/event: ready.*id: /s.test(events)) break
      }
      expect(events).toMatch(/event: ready.*id: /s)
    })
  })

  it('no call fails while a server hangs, each write counts once, and the server is avoided', async () => {
    const { buyer, headers } = await buyerWithCart()
    const add = () => plain.post('/v1/cart/items', { itemId, quantity: 1 }, { headers })
    const repeated = () => attemptsOf('POST /v1/cart/items').filter((one) => one.startsWith('504'))
    cluster.signal('buyer-0', 'SIGSTOP')
    await Promise.all([add(), add(), add(), add(), buyer.listPurchases(), buyer.cart()])
    for (let calls = 0; calls < 20; calls += 1) await add()
    // In turn, every second one would go to the hung server.
    expect(repeated().length).toBeGreaterThan(0)
    expect(repeated().length).toBeLessThan(6)

    // It now carries out the requests that nginx has given up.
    cluster.signal('buyer-0', 'SIGCONT')
    await plain.get(`${cluster.report.buyers[0]}/v1/cart`, { headers })
    expect((await buyCart(buyer)).lines).toMatchObject([{ quantity: 25 }])
  })
}
