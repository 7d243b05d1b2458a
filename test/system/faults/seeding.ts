/** What `./agora seed` leaves in an empty marketplace, despite outages and an interrupted run. */
import { once } from 'node:events'
import { createServer, request } from 'node:http'
import type { AddressInfo } from 'node:net'
import { expect, it, onTestFinished } from 'vitest'
import { createBuyerClient } from '../../../buyer/api.ts'
import { addActivity } from '../../../operations/demo/activity.ts'
import { demoPassword, demoSellers } from '../../../operations/demo/items.ts'
import { seed } from '../../../operations/demo/seed.ts'
import { ownItems } from '../../../operations/demo/stock.ts'
import { listenLocally } from '../../../platform/testing/listen.ts'
import type { ServerAddresses } from '../../../roles/cli/context.ts'
import type { OrderBody } from '../../../roles/api/orders.ts'
import { createSellerClient } from '../../../seller/api.ts'
import type { TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'

/** Restocking and shipping take effect, but their callers get a refusal and stop. */
async function interrupting(server: string) {
  const proxy = createServer((asked, answer) => {
    const { method, headers, url = '' } = asked
    const forwarded = request(server + url, { method, headers }, (reply) => {
      const status = /\/(units|shipments)$/.test(url) ? 409 : (reply.statusCode ?? 500)
      reply.pipe(answer.writeHead(status, reply.headers))
    })
    asked.pipe(forwarded)
  }).listen(0, '127.0.0.1')
  await once(proxy, 'listening')
  return { proxy, url: `http://127.0.0.1:${(proxy.address() as AddressInfo).port}` }
}

/**
 * The first write of each kind takes effect, but its caller hears of an outage. The first purchase
 * is given up instead. `hit` has the kinds.
 */
async function withOutages(server: string, hit: Set<string>): Promise<ServerAddresses> {
  const proxy = createServer((asked, answer) => {
    const { method, headers, url = '' } = asked
    const isFirst = (kind: string): boolean => !hit.has(kind) && Boolean(hit.add(kind))
    const refuse = (status: number, problem: object): void =>
      void answer.writeHead(status).end(JSON.stringify(problem))
    const kind = `${method} ${url.replace(/\/\d[^/]*/g, '/ID')}`
    if (kind === 'POST /v1/purchases' && isFirst('abandoned')) {
      return refuse(409, { code: 'PURCHASE_ABANDONED' })
    }
    const forwarded = request(server + url, { method, headers }, (reply) => {
      if (method !== 'GET' && isFirst(kind)) {
        reply.resume()
        refuse(503, { code: 'UNAVAILABLE', outage: true })
      } else reply.pipe(answer.writeHead(reply.statusCode ?? 500, reply.headers))
    })
    asked.pipe(forwarded)
  })
  onTestFinished(() => void proxy.close())
  return { servers: [`http://127.0.0.1:${await listenLocally(proxy)}`], ca: undefined }
}

function stageOf({ state, pickup, readyAt, returns: [back] }: OrderBody): string {
  if (back !== undefined) return `return ${back.state}`
  if (pickup === null) return state
  return state === 'shipped' ? 'collected' : readyAt ? 'ready' : 'not ready'
}

async function survey({ report }: TestCluster) {
  const sellers = demoSellers().map(async ({ username }) => {
    const client = createSellerClient({ servers: report.sellers })
    await client.login({ username, password: demoPassword })
    const { items: orders } = await client.listOrders()
    const found = { items: await ownItems(client), orders, shop: await client.shop() }
    client.close()
    return found
  })
  return await Promise.all(sellers)
}

export function seedingTests(running: () => TestCluster): void {
  it('the demo has orders in each state and its usual stock, after any number of runs', async () => {
    const cluster = running()
    const { sellers, buyers } = cluster.report
    const hit = new Set<string>()
    await seed(await withOutages(sellers[0] ?? '', hit))
    const { proxy, url } = await interrupting(sellers[0] ?? '')
    const shaky = {
      sellers: await withOutages(url, hit),
      buyers: await withOutages(buyers[0] ?? '', hit),
    }
    await addActivity(shaky).finally(() => proxy.close())
    expect([...hit]).toEqual(
      expect.arrayContaining(['POST /v1/accounts', 'POST /v1/purchases', 'abandoned']),
    )
    const stages = async () => (await survey(cluster)).flatMap(({ orders }) => orders.map(stageOf))
    expect(await stages()).toContain('not ready')
    expect(await stages()).toHaveLength(18)

    expect((await cluster.agoraMeanwhile(['seed'])).status).toBe(0)
    const twice = ['cancelled', 'collected', 'ready', 'return refunded', 'return requested']
    const wanted = [...twice, ...twice, ...Array(3).fill('open'), ...Array(5).fill('shipped')]
    expect((await stages()).sort()).toEqual(wanted.sort())
    const again = await cluster.agoraMeanwhile(['seed'])
    expect(again.stderr.trim()).toBe('The demo items are already there.')

    const found = await survey(cluster)
    const items = found.flatMap((one) => one.items)
    const stock = (all: readonly { sku?: string | undefined; quantity: number }[]) =>
      all.map(({ sku, quantity }) => `${sku} ${quantity}`).sort()
    expect(stock(items)).toEqual(stock(demoSellers().flatMap((one) => one.items)))
    expect(items.reduce((sum, { feedback }) => sum + feedback.up + feedback.down, 0)).toBe(15)
    for (const { shop } of found) {
      expect(shop).toMatchObject({
        logo: expect.any(String),
        email: expect.stringMatching(/\.example$/),
      })
    }
    const guest = createBuyerClient({ servers: buyers })
    expect((await guest.bestsellers()).length).toBeGreaterThan(5)
    guest.close()
    await expect.poll(async () => (await cluster.agoraMeanwhile(['audit'])).status).toBe(0)
  })
}
