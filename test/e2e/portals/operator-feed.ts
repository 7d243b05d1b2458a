/** The rules of the gRPC stream and of the embedded broker. */
import { createHash } from 'node:crypto'
import { connect, type IClientOptions } from 'mqtt'
import { expect, it } from 'vitest'
import { type HostPort, parseHostPort } from '../../../common/host-port.ts'
import { createPortalsGroupClient } from '../../../db-products/api.ts'
import { silent } from '../../../platform/testing/log.ts'
import { until } from '../../../platform/until.ts'
import type { TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { goodCard, lamp } from '../../../operations/demo/people.ts'
import { buyCart, newBuyer, newSeller, uniqueName } from '../people.ts'
import { clientOf, codeOf, keys, businessAt } from './portal.ts'

export function operatorFeedRules(cluster: () => TestCluster): void {
  const readAll = async (
    portal: string | undefined,
    cursor: string,
    key: string = keys.operator,
  ) => {
    const got = []
    for await (const batch of clientOf([portal ?? ''], key).watch(
      cursor,
      new AbortController().signal,
    )) {
      got.push(...batch.changes)
      if (batch.caughtUp) return { changes: got, cursor: batch.cursor }
    }
    throw new Error('The stream has ended')
  }

  it('has the changes of both groups, without secrets, and goes on at any portal [N1, N2, N5]', async () => {
    const { report } = cluster()
    const before = await readAll(report.adminPortals[0], '')
    const [seller, buyer] = [await newSeller(report), await newBuyer(report)]
    await buyer.addToCart((await seller.createItem(lamp)).item.id, 1)
    const purchase = await buyCart(buyer)
    const { changes } = await readAll(report.orderPortals[1], before.cursor)
    const of = (kind: string) =>
      changes.flatMap((one) => (one.kind === kind ? JSON.parse(one.data) : []))
    expect(of('account').map(({ role }) => role)).toEqual(['seller', 'buyer'])
    expect(of('purchase').map(({ state }) => state)).toEqual(
      purchase.transitions.map(({ state }) => state),
    )
    expect(of('sale')).toMatchObject([{ purchaseId: purchase.id }])
    const text = JSON.stringify([before.changes, changes])
    expect(text).not.toMatch(new RegExp(`argon2|token|card|${goodCard.number}`, 'i'))
  })

  it('is refused to partners, and with a cursor that is none or too old [N3, N5]', async () => {
    const [portal] = cluster().report.adminPortals
    expect(await codeOf(readAll(portal, '', keys.business))).toBe(401)
    expect(await codeOf(readAll(portal, 'abc.1'))).toBe(400)
    await expect(readAll(portal, 'abc.1~abc.1')).rejects.toThrow('begin again without a cursor')
    expect(cluster().agora(['feed', '--cursor', 'abc.1~abc.1']).status).toBe(5)
  })

  /** `heard`: such as `ADD c1`, and `READY clients`. */
  const subscribe = async (broker: number, options: IClientOptions = {}) => {
    const url = `mqtt://${cluster().report.brokers[broker]}`
    const client = connect(url, {
      username: 'any',
      password: keys.business,
      reconnectPeriod: 0,
      ...options,
    })
    const heard: string[] = []
    client.on('message', (_, payload) => {
      const { op, key } = JSON.parse(payload.toString())
      heard.push(`${op} ${key}`)
    })
    const isPresent = await new Promise((resolve, reject) =>
      client.on('connect', ({ sessionPresent }) => resolve(sessionPresent)).on('error', reject),
    )
    if (!isPresent) await client.subscribeAsync(['clients', 'feed'], { qos: 1 })
    await until(() => heard.includes('READY clients'))
    return { client, heard, isPresent }
  }

  it('the broker takes only partners, and passes on nothing that they publish [N6, O9]', async () => {
    await expect(subscribe(0, { password: 'wrong' })).rejects.toThrow('Not authorized')
    await expect(subscribe(0, { protocolVersion: 5 })).rejects.toThrow(/protocol version/i)
    const business = businessAt(cluster())
    const early = await business.newClient()
    const { client, heard } = await subscribe(0)
    expect(heard[0]).toBe('RESET clients')
    expect(heard).toContain(`ADD ${early}`)
    await client.publishAsync('clients', '{"op":"ADD","key":"forged"}', { qos: 2, retain: true })
    await expect(client.subscribeAsync('$SYS/#')).rejects.toThrow()
    const late = await business.newClient()
    await until(() => heard.includes(`ADD ${late}`))
    expect(heard).not.toContain('ADD forged')
    await client.endAsync()
  })

  it('a session goes on at another broker, with what was deleted meanwhile [N6]', async () => {
    const business = businessAt(cluster())
    const id = await business.newClient()
    const session = { clientId: uniqueName('m'), clean: false }
    const visit = async (broker: number, options: IClientOptions) => {
      const { client, ...seen } = await subscribe(broker, { ...session, ...options })
      await client.endAsync()
      return seen
    }
    await visit(0, {})
    await business.remove('Client', id)
    const again = await visit(1, {})
    expect(again).toMatchObject({
      isPresent: true,
      heard: expect.arrayContaining([`DELETE ${id}`]),
    })
    expect(again.heard).not.toContain('RESET clients')
    expect((await visit(0, { password: keys.otherBusiness })).isPresent).toBe(false)
    expect((await visit(0, { clean: true })).heard).toContain('RESET clients')
  })

  it('a newer connection takes the session over, and the older one is closed [N6]', async () => {
    const session = { clientId: uniqueName('m'), clean: false }
    const older = await subscribe(0, session)
    const newer = await subscribe(1, session)
    // It notices when it next stores its cursor.
    await until(async () => {
      await businessAt(cluster()).newClient()
      return !older.client.connected
    })
    expect([newer.isPresent, newer.client.connected]).toEqual([true, true])
    await Promise.all([older.client.endAsync(true), newer.client.endAsync()])
  })

  it('filters with different QoS may overlap; a packet that is too large ends the connection', async () => {
    const { client, heard } = await subscribe(0)
    await client.subscribeAsync({ '#': { qos: 1 }, clients: { qos: 0 } })
    for (let count = 0; count < 3; count += 1) {
      const id = await businessAt(cluster()).newClient()
      await until(() => heard.includes(`ADD ${id}`))
    }
    client.publish('clients', Buffer.alloc(1_000_000))
    await until(() => !client.connected)
    await client.endAsync(true)
  })

  it('a session whose cursor is refused is no longer present [N3, N6]', async () => {
    const session = { clientId: uniqueName('m'), clean: false }
    const name = `mqtt ${createHash('sha256').update(`${keys.business} ${session.clientId}`).digest('hex')}`
    const cursor = JSON.stringify({ qos: { clients: 1 }, cursors: { clients: 'abc.1' } })
    const group = createPortalsGroupClient({
      members: cluster().report.products.map((one, id) => ({
        id,
        ...(parseHostPort(one) as HostPort),
      })),
      secret: cluster().directory.secret(),
      logger: silent,
    })
    const request = { context: { requestId: uniqueName('r') }, name, cursor }
    await group.putBookmark(request, { deadline: { atUnixMs: Date.now() + 60_000 } })
    group.close()
    const options = { ...session, username: 'any', password: keys.business, reconnectPeriod: 50 }
    const client = connect(`mqtt://${cluster().report.brokers[0]}`, options)
    const told: boolean[] = []
    client.on('connect', ({ sessionPresent }) => told.push(sessionPresent))
    await until(() => told.length >= 2)
    await client.endAsync()
    expect(told).toEqual([true, false])
  })
}
