/** The operator names the keys of a marketplace that has had none, and assigns its rows. */
import { connectAsync } from 'mqtt'
import { beforeAll, expect, it, onTestFinished } from 'vitest'
import type { TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { until } from '../../../platform/until.ts'
import { uniqueName } from '../people.ts'
import { clientOf, keys, lines, businessAt } from './portal.ts'
import { startBroker } from './receivers.ts'

const named = { PORTAL_KEYS: `acme ${keys.business},bolt ${keys.otherBusiness}` }

export function businessRules(cluster: () => TestCluster): void {
  const both = () => [businessAt(cluster()), businessAt(cluster(), keys.otherBusiness)] as const
  const businesses = (...words: string[]) =>
    cluster().agora(['businesses', ...words], { environment: named })
  const idsOf = async (business: ReturnType<typeof businessAt>, client: string) =>
    (await business.next().ordersOf(client)).map(({ OID }) => OID)
  let pen: string
  /** More than a page, and than a step of an assignment. */
  const earlier = Array.from({ length: 30 }, (_, n) => `early-${10 + n}`)

  beforeAll(async () => {
    const [one, other] = both()
    pen = await one.newProduct(1_000)
    expect(await one.create('Client', 'early', { name: 'Shared' })).toBe(0)
    for (const id of earlier) {
      expect(await other.create('Order', id, lines({ [pen]: 1 }), 'early')).toBe(0)
    }
    await cluster().stop()
    await cluster().start(named)
  }, 600_000)

  /** A business's copy of the clients and orders, from the broker, as in `orders o1`. */
  async function copyOf(password: string): Promise<Map<string, { name?: string }>> {
    const url = `mqtt://${cluster().report.brokers[0]}`
    const client = await connectAsync(url, { username: 'any', password })
    onTestFinished(() => client.endAsync(true))
    const copy = new Map()
    let ready = 0
    client.on('message', (topic, payload) => {
      const { op, key, data } = JSON.parse(payload.toString())
      if (op === 'READY') ready += 1
      else if (op === 'DELETE') copy.delete(`${topic} ${key}`)
      else if (op !== 'RESET') copy.set(`${topic} ${key}`, data)
    })
    await client.subscribeAsync(['feed', 'clients', 'orders'])
    await until(() => ready === 2, 'the present state has arrived')
    return copy
  }

  /** Resolves when the copies have all changes so far. */
  async function caughtUp(acmes: Map<string, unknown>, bolts: Map<string, unknown>): Promise<void> {
    const mark = uniqueName('mark')
    for (const business of both()) {
      await business.create('Client', mark, { name: 'Mark' })
      await business.create('Order', mark, lines({ [pen]: 1 }), mark)
    }
    const hasMarks = (copy: Map<string, unknown>) =>
      copy.has(`clients ${mark}`) && copy.has(`orders ${mark}`)
    await until(() => hasMarks(acmes) && hasMarks(bolts), 'both copies have caught up')
  }

  it("to a business, another's clients and orders do not exist [O12]", async () => {
    const [acme, bolt] = both()
    const units = lines({ [pen]: 1 })
    const write = (method: 'UpdateOrder' | 'UpdateClient' | 'CreateOrder', data: unknown) =>
      bolt.next().call(method, { OID: 'own', CID: 'own', data: JSON.stringify(data) })
    const tryAll = () =>
      Promise.all(
        [
          bolt.retrieve('Client', 'own'),
          bolt.retrieve('Order', 'own'),
          bolt.retrieve('Order', 'acme\town'),
          idsOf(bolt, 'own'),
          idsOf(bolt, 'acme\town'),
          write('UpdateClient', { name: 'Mine' }),
          write('UpdateOrder', units),
          write('CreateOrder', units),
          ...['own', 'acme\town'].flatMap((ID) => [
            bolt.next().call('DeleteOrder', { ID }),
            bolt.next().call('DeleteClient', { ID }),
          ]),
        ].map((call) => call.catch(({ code, message }) => `${code} ${message}`)),
      )
    const withoutRows = await tryAll()
    expect(await acme.create('Client', 'own', { name: 'Of Acme' })).toBe(0)
    expect(await acme.create('Order', 'own', lines({ [pen]: 2 }), 'own')).toBe(0)
    expect(await tryAll()).toEqual(withoutRows)

    expect(await bolt.create('Client', 'own', { name: 'Of Bolt' })).toBe(0)
    expect(await bolt.create('Order', 'own', units, 'own')).toBe(0)
    expect(await bolt.create('Order', 'own', units, 'own')).toBe(409)
    expect(await bolt.update('Order', 'own', { state: 'delivered' }, 'own')).toBe(0)
    expect(await acme.retrieve('Client', 'own')).toEqual({ name: 'Of Acme' })
    const order = { OID: 'own', CID: 'own', state: 'open', products: [{ quantity: 2 }] }
    expect(await acme.retrieve('Order', 'own')).toMatchObject(order)
    expect(await idsOf(acme, 'own')).toEqual(['own'])
    expect(await bolt.stock(pen)).toEqual(await acme.stock(pen))
  })

  it('brokers keep businesses apart, and the operator sees all [O12]', async () => {
    const [acme, bolt] = both()
    const outside = await startBroker()
    onTestFinished(() => outside.crash())
    const before = await acme.newClient()
    const [acmes, bolts] = [await copyOf(keys.business), await copyOf(keys.otherBusiness)]
    const after = await acme.newOrder(before, { [pen]: 1 })
    await acme.create('Client', 'twin', { name: 'Of Acme' })
    await bolt.create('Client', 'twin', { name: 'Of Bolt' })
    await bolt.remove('Client', 'twin')
    await caughtUp(acmes, bolts)
    const rows = [`clients ${before}`, `orders ${after}`, 'clients twin', 'clients early']
    expect(rows.map((row) => acmes.has(row))).toEqual([true, true, true, true])
    expect(rows.map((row) => bolts.has(row))).toEqual([false, false, false, true])
    expect(acmes.get('clients twin')?.name).toBe('Of Acme')

    await until(() => outside.topics.has(`ADD ${after}`), "the operator's broker has the order")
    expect(outside.topics.get(`ADD ${after}`)).toBe('orders/acme')
    const portal = clientOf(cluster().report.adminPortals, keys.operator)
    const seen = new Map<string, string>()
    for await (const { changes, caughtUp } of portal.watch('', new AbortController().signal)) {
      for (const { key, data } of changes) seen.set(key, data)
      if (caughtUp) break
    }
    const shown = { business: 'acme', id: after, clientId: before }
    expect(JSON.parse(seen.get(`acme\t${after}`) ?? '')).toMatchObject(shown)
  })

  it('earlier rows are shared until the operator assigns them [O13]', async () => {
    const [acme, bolt] = both()
    const [acmes, bolts] = [await copyOf(keys.business), await copyOf(keys.otherBusiness)]
    expect(await bolt.update('Client', 'early', { name: 'Still shared' })).toBe(0)
    expect(await acme.retrieve('Client', 'early')).toEqual({ name: 'Still shared' })
    expect(await acme.create('Client', 'early', { name: 'Again' })).toBe(409)
    expect(await acme.update('Order', 'early-10', lines({ [pen]: 2 }))).toBe(0)
    expect(await acme.create('Order', 'early-20a', lines({ [pen]: 1 }), 'early')).toBe(0)
    expect(await bolt.create('Order', 'early-20b', lines({ [pen]: 1 }), 'early')).toBe(0)
    const ofAcme = [...earlier, 'early-20a'].sort()
    expect(await idsOf(acme, 'early')).toEqual(ofAcme)
    expect(await idsOf(bolt, 'early')).toEqual([...earlier, 'early-20b'].sort())
    expect(businesses('clients').stdout.split('\n')).toContain('early')

    expect(businesses('assign', 'acne', 'early').stderr).toContain('No key in PORTAL_KEYS')
    expect(businesses('assign', 'acme', 'early', 'none').stderr).toContain('no shared client none')
    const { stdout } = businesses('assign', 'acme', 'early')
    expect(stdout).toBe('Assigned to acme: clients 1, orders 30.\n')
    expect([await idsOf(acme, 'early'), await idsOf(bolt, 'early')]).toEqual([
      ofAcme,
      ['early-20b'],
    ])
    expect(await bolt.retrieve('Client', 'early')).toBeNull()
    await caughtUp(acmes, bolts)
    for (const row of ['clients early', 'orders early-10', 'orders early-39']) {
      expect([row, acmes.has(row), bolts.has(row)]).toEqual([row, true, false])
    }
    expect(await acme.update('Order', 'early-10', { state: 'delivered' })).toBe(0)
    expect(await acme.remove('Order', 'early-11')).toBe(0)
    expect(cluster().agora(['record']).stdout).toContain('assign clients')
  })

  it('the operator moves rows between businesses, and overwrites none [O13]', async () => {
    const [acme, bolt] = both()
    const client = await acme.newClient()
    const order = await acme.newOrder(client, { [pen]: 1 })
    await bolt.create('Client', client, { name: 'Of Bolt' })
    const move = () => businesses('assign', 'bolt', client, '--from', 'acme')
    expect(move().stderr).toContain(`The business bolt has another client ${client}`)
    await bolt.remove('Client', client)
    expect(move().status).toBe(0)
    expect([await idsOf(acme, client), await idsOf(bolt, client)]).toEqual([[], [order]])

    expect(businesses('assign', 'bolt', '--all').status).toBe(0)
    expect(businesses('clients').stdout).toBe('No client is shared.\n')
    expect(JSON.parse(businesses('clients', 'bolt', '--json').stdout).clients).toContain('shop')
  })
}
