/** The rules of `GET /v1/changes`, and `./agora seller watch`. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { get, type IncomingMessage } from 'node:http'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { assetPath } from '../../../platform/assets.ts'
import { createSellerClient, type SellerClient } from '../../../seller/api.ts'
import type { ChangeBody } from '../../../seller/api/change-bodies.ts'
import { until } from '../../../platform/until.ts'
import type { TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { lamp, password, usd } from '../../../operations/demo/people.ts'
import { buyCart, newBuyer, newSeller, uniqueName } from '../people.ts'

/** What has arrived so far is in `text`. */
async function openEvents(server: string, seller: SellerClient, lastId = '') {
  const headers = {
    accept: 'text/event-stream',
    authorization: `Bearer ${seller.token}`,
    'last-event-id': lastId,
  }
  const response = await new Promise<IncomingMessage>((resolve, reject) =>
    get(`${server}/v1/changes`, { headers, agent: false }, resolve).on('error', reject),
  )
  const events = {
    response,
    text: '',
    ended: new Promise((resolve) => response.once('close', resolve)),
  }
  response.setEncoding('utf8').on('data', (text) => {
    events.text += text
  })
  return events
}

const brief = ({ kind, op, data }: ChangeBody): string =>
  `${op} ${kind} ${data.quantity}${kind === 'item' ? `+${data.held}` : ''} at ${data.price.amount}`

export function sellerFeedRules(cluster: () => TestCluster): void {
  it('has the present state, then every change, at any server, and nothing of others [N1, N2, N4]', async () => {
    const { report } = cluster()
    const [seller, other, buyer] = [
      await newSeller(report),
      await newSeller(report),
      await newBuyer(report),
    ]
    const servers = report.sellers.map((one) =>
      createSellerClient({ servers: [one], token: seller.token }),
    )
    let cursor: string | undefined
    const readAll = async (): Promise<ChangeBody[]> => {
      const page = await (servers.reverse()[0] as SellerClient).listChanges({ cursor, limit: 1 })
      cursor = page.cursor
      return [...page.items, ...(page.next === null ? [] : await readAll())]
    }
    const { item } = await seller.createItem(lamp)
    await seller.changePrice(item.id, usd(100))
    await other.createItem(lamp)
    expect(await readAll()).toEqual([
      { kind: 'item', op: 'ADD', key: item.id, data: { ...item, price: usd(100), held: 0 } },
    ])
    await seller.changePrice(item.id, usd(90))
    await other.createItem(lamp)
    await buyer.addToCart(item.id, 2)
    await buyCart(buyer)
    const changes = await readAll()
    expect(changes.map(brief)).toEqual([
      'UPDATE item 5+0 at 90',
      'UPDATE item 3+2 at 90',
      'UPDATE item 3+0 at 90',
      'ADD sale 2 at 90',
    ])
    expect(changes.at(-1)?.data).toEqual((await seller.listSales()).items[0])
    expect(JSON.stringify(changes)).not.toMatch(/buyer/i)
    expect(await readAll()).toEqual([])
  })

  it('refuses a cursor that it cannot go on from, and says where to begin again [N3]', async () => {
    const seller = await newSeller(cluster().report)
    const gone = { status: 410, code: 'CURSOR_EXPIRED', body: { next: '/v1/changes' } }
    await expect(seller.listChanges({ cursor: 'abc.1' })).rejects.toMatchObject(gone)
    expect((await openEvents(seller.server, seller, 'abc.1')).response.statusCode).toBe(410)
    const { cursor } = await seller.listChanges()
    // The last two would lead to the clients of businesses, and to text where a number belongs.
    for (const wrong of ['nonsense', `${cursor}.client.W10`, `${cursor}.item.WyJ4Il0`]) {
      await expect(seller.listChanges({ cursor: wrong })).rejects.toMatchObject({ status: 400 })
    }
  })

  it('as events, goes on at another server when one stops, and ends with the session [N2, N4]', async () => {
    const [one = '', other = ''] = cluster().report.sellers
    const seller = await newSeller(cluster().report)
    const { item } = await seller.createItem(lamp)
    const first = await openEvents(one, seller)
    await until(() => first.text.includes('event: ready'))
    await seller.changeUnits(item.id, 1)
    await until(() => /"quantity":6.*\nid: .*\n\n/.test(first.text))
    cluster().signal('seller-0', 'SIGTERM')
    await first.ended
    expect(first.response.complete).toBe(true)

    await seller.changeUnits(item.id, 1)
    const second = await openEvents(
      other,
      seller,
      [...first.text.matchAll(/^id: (.*)$/gm)].at(-1)?.[1],
    )
    await until(() => second.text.includes('event: ready'))
    expect(second.text.match(/"quantity":\d+/g)).toEqual(['"quantity":7'])
    await seller.logout()
    await second.ended
    expect(second.text).toMatch(/event: problem\ndata: {"code":"UNAUTHENTICATED"/)
  })

  it('has a limit of streams for each seller, and counts those that have ended no more', async () => {
    const server = cluster().report.sellers[1] ?? ''
    const seller = await newSeller(cluster().report)
    const streams = await Promise.all(Array.from({ length: 21 }, () => openEvents(server, seller)))
    expect(streams.filter(({ response }) => response.statusCode === 429)).toHaveLength(1)
    for (const { response } of streams) response.destroy()
    await until(
      async () => (await openEvents(server, seller)).response.destroy().statusCode === 200,
    )
  })

  it('is printed by ./agora seller watch, until nobody reads it', async () => {
    const { agora, report } = cluster()
    const name = uniqueName('s')
    const seller = await newSeller(report, name)
    const { item } = await seller.createItem(lamp)
    expect(
      agora(['seller', 'login', name, '--password-file', '-'], { input: password }).status,
    ).toBe(0)
    const env = {
      ...process.env,
      DATA_DIR: report.dataDir,
      XDG_STATE_HOME: join(report.dataDir, 'sessions'),
    }
    const words = [assetPath('dist/launcher/main.js'), 'seller', 'watch', '--json']
    const child = spawn(process.execPath, words, { env, stdio: ['ignore', 'pipe', 'ignore'] })
    try {
      const nextLine = async () => JSON.parse(String((await once(child.stdout, 'data'))[0]))
      expect(await nextLine()).toMatchObject({ op: 'ADD', key: item.id })
      const [line] = await Promise.all([nextLine(), seller.changeUnits(item.id, 1)])
      expect(line).toMatchObject({
        op: 'UPDATE',
        data: { quantity: 6 },
        cursor: expect.any(String),
      })
      child.stdout.destroy()
      await Promise.all([once(child, 'exit'), seller.changeUnits(item.id, 1)])
    } finally {
      child.kill()
    }
    expect(agora(['seller', 'watch', '--cursor', 'abc.1']).status).toBe(5)
  })
}
