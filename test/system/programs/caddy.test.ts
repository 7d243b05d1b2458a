/** The Caddyfile of `./agora init` in a real Caddy, in front of servers that hang or die. */
import { gunzipSync } from 'node:zlib'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { createBuyerClient } from '../../../buyer/api.ts'
import { goodCard, lamp, signUp, usd } from '../../../operations/demo/people.ts'
import { needs, program } from '../../../platform/testing/needs.ts'
import { firstPort } from '../../../platform/testing/ports.ts'
import { folderForAll } from '../../../platform/testing/temporary-folder.ts'
import { eventually, until } from '../../../platform/until.ts'
import { createSellerClient, type SellerClient } from '../../../seller/api.ts'
import { startCluster, type TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { buyCart, png, uniqueName } from '../../e2e/people.ts'
import { type Caddy, startCaddy } from './caddy-process.ts'

describe('behind Caddy', needs(program('caddy')), () => {
  const folder = folderForAll()
  const [shop, desk] = [
    `https://localhost:${firstPort + 900}`,
    `https://localhost:${firstPort + 901}`,
  ]
  let cluster: TestCluster
  let caddy: Caddy
  let seller: SellerClient
  let itemId: string

  const siteOf = (url: string, servers: readonly string[]) => ({
    hosts: [new URL(url).host],
    servers: servers.map((one) => ({ host: '127.0.0.1', port: Number(new URL(one).port) })),
  })

  async function buyerWithCart() {
    const buyer = createBuyerClient({ servers: [shop], ca: caddy.ca, giveUpAfterMs: 60_000 })
    await signUp(buyer, uniqueName('b'))
    await buyer.addToCart(itemId, 1)
    const headers = { Authorization: `Bearer ${buyer.token}` }
    const add = () => caddy.plain.post('/v1/cart/items', { itemId, quantity: 1 }, { headers })
    return { buyer, headers, add }
  }

  beforeAll(async () => {
    cluster = await startCluster({
      flags: ['--customers', '1', '--products', '1', '--sellers', '1', '--buyers', '2'],
      environment: { TRUSTED_PROXIES: 'loopback', SHOP_NAME: 'Ann & <Co>' },
    })
    const { buyers, sellers } = cluster.report
    caddy = await startCaddy(folder, siteOf(shop, buyers), siteOf(desk, sellers))
    seller = createSellerClient({ servers: [desk], ca: caddy.ca, giveUpAfterMs: 60_000 })
    await signUp(seller, uniqueName('s'))
    const description = 'Brass'.repeat(200)
    itemId = (await seller.createItem({ ...lamp, description, quantity: 100 })).item.id
    await seller.setPicture(itemId, png('lamp', 200_000))
  })
  afterAll(async () => {
    await caddy?.stop()
    await cluster?.remove()
  })

  it('pages have the name and the public address, whatever a client claims', async () => {
    const headers = { 'X-Forwarded-Host': 'other.example', Accept: 'text/html' }
    // A page waits only a second for its item, and then comes without the picture.
    await eventually(async () => {
      const { data } = await caddy.plain.get(`/items/${itemId}`, { headers })
      expect(data).toContain(`content="${shop}/pictures/`)
      expect(data).toContain('Ann &#38; &#60;Co&#62;')
    })
  })

  it.each(['/metrics', '/METRICS', '/metrics/', '/%6detrics', '//metrics'])(
    'hides %s',
    async (path) => {
      for (const site of [shop, desk]) {
        await expect(caddy.plain.get(site + path)).rejects.toMatchObject({ status: 404 })
      }
    },
  )

  it('compresses an item, and takes its ETag back', async () => {
    const { data, headers } = await caddy.plain.get(`${desk}/v1/items/${itemId}`, {
      headers: { Authorization: `Bearer ${seller.token}`, 'Accept-Encoding': 'gzip' },
      decompress: false,
      responseType: 'arraybuffer',
    })
    expect(JSON.parse(String(gunzipSync(data)))).toMatchObject({ id: itemId })
    expect(headers.vary).toContain('Accept-Encoding')
    await seller.changePrice(itemId, usd(3), { ifMatch: headers.etag })
  })

  describe.concurrent('what takes longer than other requests', () => {
    it('a purchase that waits for the payment service is answered', async () => {
      const { buyer, headers } = await buyerWithCart()
      cluster.signal('payment', 'SIGSTOP')
      const started = await caddy.plain
        .post('/v1/purchases', { card: goodCard }, { headers })
        .finally(() => cluster.signal('payment', 'SIGCONT'))
      expect([started.status, started.headers['idempotent-replayed']]).toEqual([202, undefined])
      await until(async () => (await buyer.getPurchase(started.data.id)).state === 'completed')
    })

    it('a stream of events is not held back, and outlasts its silence', async () => {
      const quiet = createSellerClient({ servers: [desk], ca: caddy.ca })
      await signUp(quiet, uniqueName('s'))
      const headers = { Authorization: `Bearer ${quiet.token}`, Accept: 'text/event-stream' }
      const options = { headers, responseType: 'stream', decompress: false } as const
      let events = ''
      for await (const chunk of (await caddy.plain.get(`${desk}/v1/changes`, options)).data) {
        events += chunk
        if (/event: ready.*id: /s.test(events)) break
      }
      expect(events).toMatch(/event: ready.*id: /s)
    })
  })

  it('no call fails while a server hangs, and each write counts once', async () => {
    const { buyer, headers, add } = await buyerWithCart()
    const read = () => caddy.plain.get('/v1/cart', { headers })
    cluster.signal('buyer-0', 'SIGSTOP')
    try {
      await Promise.all([add(), add(), add(), add(), read(), read()])
      for (let calls = 0; calls < 20; calls += 1) await add()
    } finally {
      cluster.signal('buyer-0', 'SIGCONT')
    }
    // It now reads the requests that Caddy has given up.
    await caddy.plain.get(`${cluster.report.buyers[0]}/v1/cart`, { headers })
    expect((await buyCart(buyer)).lines).toMatchObject([{ quantity: 25 }])
  })

  it('no call fails while a server is dead, and each write counts once', async () => {
    const { buyer, add } = await buyerWithCart()
    cluster.signal('buyer-1', 'SIGKILL')
    await until(() => fetch(`${cluster.report.buyers[1]}/livez`).then(() => false, Boolean))
    await Promise.all([add(), add(), add(), add()])
    expect((await buyCart(buyer)).lines).toMatchObject([{ quantity: 5 }])
  })
})
