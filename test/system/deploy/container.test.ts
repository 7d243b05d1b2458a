/**
 * Dockerfile and compose.yaml, carried out with systemd-nspawn. Each test in the container goes on
 * with the marketplace that the one before has left.
 */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { defaultShape, localAddresses } from '../../../operations/cluster/plan.ts'
import { goodCard } from '../../../operations/demo/people.ts'
import { assetPath } from '../../../platform/assets.ts'
import { linux, needs, program, root } from '../../../platform/testing/needs.ts'
import { eventually, seldom, until } from '../../../platform/until.ts'
import { Compose } from './container/compose.ts'
import { inContext, readService } from './container/files.ts'
import type { Ran } from './hosts.ts'
import { missingForImage } from './image.ts'

const [desk, shop, otherShop, clusterPage, office] = [5000, 5020, 5025, 5091, 5092]
const at = (port: number, host = '127.0.0.1'): string => `http://${host}:${port}`

it('no settings, keys or data get into an image', () => {
  const own = ['.env', '.env.old', 'my-key.txt', 'hosts', '.git/config', 'data/cluster-secret']
  const misplaced = ['deploy/.env', 'deploy/nginx/tls.key', 'docs/.agora/cluster-secret']
  const needed = ['.env.example', 'launcher/main.ts']
  expect(inContext([...own, '.agora/cluster.json', ...misplaced, ...needed])).toEqual(needed)
})

it("every server for browsers is published at its own port, on the host's loopback only", () => {
  const { SELLER_SERVERS, BUYER_SERVERS } = localAddresses(defaultShape)
  const servers = `${SELLER_SERVERS},${BUYER_SERVERS}`.match(/(?<=:)\d+/g) ?? []
  const ports = [...servers.map(Number), clusterPage, office]
  expect(readService().ports).toEqual(
    ports.map((port) => ({ host: '127.0.0.1', outside: port, inside: port })),
  )
})

describe('the container', needs(linux, root, missingForImage(), program('curl')), () => {
  const password = 'correct horse battery'
  const small = ['--customers', '1', '--products', '1', '--sellers', '1', '--buyers', '2']
  let compose: Compose
  let afterPurchase: Awaited<ReturnType<typeof kept>>

  async function output(running: Promise<Ran>): Promise<string> {
    const { code, said } = await running
    expect(code, said).toBe(0)
    return said
  }

  /** Docker, too, repeats a check that a busy machine has not answered in time. */
  const untilHealthy = () => eventually(async () => void (await output(compose.checkHealth())))

  const curl = (...words: string[]) => compose.atHost(['curl', '-sS', '--noproxy', '*', ...words])
  const get = (...words: string[]) => output(curl('--fail-with-body', ...words))
  const json = (body: object) => ['-HContent-Type: application/json', '-d', JSON.stringify(body)]
  const settingsAt = async (url: string) =>
    JSON.parse(/id="settings"[^>]*>(.*?)<\/script>/s.exec(await get(url))?.[1] ?? '')
  const client = (role: 'buyer' | 'seller', line: string, input = ''): Promise<string> => {
    const agora = [process.execPath, assetPath('dist/launcher/main.js'), role, '--json']
    const server = ['--server', at(role === 'buyer' ? shop : desk)]
    return output(compose.atHost([...agora, ...server, ...line.split(' ')], input))
  }

  /** The ports that the container's network can reach. */
  async function openPorts(): Promise<number[]> {
    const sockets = await output(compose.exec('ss -Hltun'))
    const addresses = sockets.match(/\S+:\d+(?= )/g) ?? []
    const open = addresses.filter((address) => !address.startsWith('127.0.0.1:'))
    return open.map((address) => Number(address.split(':').at(-1))).sort()
  }

  /** What a start must neither lose nor add to. */
  async function kept() {
    await client('buyer', 'login bob --password-file -', password)
    await client('seller', 'login northlane --password-file -', 'agora-demo-password')
    const ids = (text: string): unknown[] => text.match(/"id":[^,]+/g) ?? []
    return {
      units: JSON.parse(await get(`${at(shop)}/v1/items/2-1`)).quantity as number,
      purchases: ids(await client('buyer', 'purchases')),
      items: ids(await client('seller', 'items')),
      orders: ids(await client('seller', 'orders')),
    }
  }

  beforeAll(async () => {
    compose = new Compose()
    await compose.build()
  })
  afterAll(() => compose?.remove())

  it('starts the demo as a user below an init, and is healthy', async () => {
    const said = await compose.up((command) => [...command, ...small])
    expect(said).toMatch(/^Added \d+ demo items/m)
    expect(said).toContain('These ports are open at 0.0.0.0, too. Without TLS')
    expect(said).not.toMatch(/Installing|Building/)
    await untilHealthy()
    const users = await output(compose.exec('ps -e -o user='))
    expect(new Set(users.trim().split('\n'))).toEqual(new Set(['node']))
    expect(await output(compose.exec('cat /proc/1/cmdline'))).not.toContain('launcher/main')
    expect(await output(compose.exec('ls -A /dev/shm'))).toBe('')
  })

  it('opens only the servers for browsers to its network', async () => {
    expect(await openPorts()).toEqual([desk, shop, otherShop, clusterPage, office])
  })

  it('sells to a buyer at the host', async () => {
    const before = JSON.parse(await get(`${at(shop)}/v1/items/2-1`)).quantity
    writeFileSync(join(compose.folder, 'card.json'), JSON.stringify(goodCard))
    await client('buyer', 'create-account bob --password-file -', password)
    await client('buyer', 'add 2-1 2')
    expect(await client('buyer', 'buy --card-file card.json')).toContain('"state":"completed"')
    afterPurchase = await kept()
    expect(afterPurchase.units).toBe(before - 2)
    for (const ids of [afterPurchase.purchases, afterPurchase.items, afterPurchase.orders]) {
      expect(ids).not.toEqual([])
    }
  })

  it('has pages that name each other by their published addresses', async () => {
    expect(await settingsAt(at(shop))).toMatchObject({
      otherServers: [at(otherShop)],
      deskUrl: at(desk),
    })
    expect(await settingsAt(at(desk))).toMatchObject({ shopUrl: at(shop) })
    expect(await settingsAt(at(office))).toMatchObject({ shopUrl: at(shop), deskUrl: at(desk) })
    expect(await settingsAt(at(clusterPage))).toMatchObject({ shopUrl: at(shop) })
    const headersFor = (origin: string) => get('-i', `-HOrigin: ${origin}`, `${at(otherShop)}/`)
    expect(await headersFor(at(shop))).toContain(`Access-Control-Allow-Origin: ${at(shop)}`)
    expect(await headersFor('http://shop.example')).not.toContain('Access-Control-Allow-Origin')
  })

  it('has pages that name each other by its own address, for those who come by that', async () => {
    const direct = (port: number): string => at(port, compose.address)
    expect(await settingsAt(direct(shop))).toMatchObject({
      otherServers: [direct(otherShop)],
      deskUrl: direct(desk),
    })
    for (const port of [desk, office, clusterPage]) {
      expect(await settingsAt(direct(port))).toMatchObject({ shopUrl: direct(shop) })
    }
  })

  it('lets doctor see that its ports are open', async () => {
    expect((await compose.exec('./agora doctor')).said).toContain('passwords are sent unencrypted')
  })

  it('guards the office and the cluster page, and lets an operator use both', async () => {
    const status = (...words: string[]) => output(curl('-o/dev/null', '-w%{http_code}', ...words))
    await output(compose.exec('./agora operators add ann --password-file -', password))
    expect(await status(`${at(office)}/v1/links`)).toBe('401')
    const session = await get(...json({ username: 'ann', password }), `${at(office)}/v1/sessions`)
    const bearer = (token: string): string => `-HAuthorization: Bearer ${token}`
    const links = await get(bearer(JSON.parse(session).token), `${at(office)}/v1/links`)
    const [page, key] = JSON.parse(links).clusterPage.split('/#key=')
    expect(page).toBe(at(clusterPage))
    const direct = `${at(office, compose.address)}/v1/links`
    expect(await get(bearer(JSON.parse(session).token), direct)).toContain(
      at(clusterPage, compose.address),
    )
    expect(await status('-HHost: shop.example', page)).toBe('403')
    const write = [...json({ group: 'customers' }), `${page}/v1/writes`]
    expect(await status(...write)).toBe('403')
    expect(JSON.parse(await get(bearer(key), ...write))).toMatchObject({ failure: null })
  })

  it('is unhealthy without a server, which returns at the same address', async () => {
    await output(compose.exec('./agora kill buyer-1'))
    expect((await compose.checkHealth()).code).toBe(1)
    await output(compose.exec('./agora restart buyer-1'))
    const isHealthy = async (): Promise<boolean> => (await compose.checkHealth()).code === 0
    await until(isHealthy, 'the container is healthy', seldom)
    await get(`${at(otherShop)}/readyz`)
  })

  it('stops cleanly, and the next one has the data, without a second demo', async () => {
    expect(await output(compose.stop())).toContain('All processes have stopped.')
    expect(await compose.up((command) => command)).toContain('The demo items are already there.')
    expect(await kept()).toEqual(afterPurchase)
  })

  it('does the same after a kill, when other processes have the recorded ids', async () => {
    await compose.kill()
    const takeIds = 'for n in $(seq 500); do sleep infinity & done >/dev/null 2>&1; exec "$@"'
    const said = await compose.up((command) => ['sh', '-c', takeIds, 'sh', ...command])
    expect(said).toContain('The demo items are already there.')
    expect(await output(compose.exec('pgrep -c sleep'))).toBe('500\n')
    expect(await kept()).toEqual(afterPurchase)
    await output(compose.exec('./agora audit'))
  })

  it('listens only on loopback after a start without --listen', async () => {
    await output(compose.stop())
    await compose.up(() => ['./agora', 'up'])
    await untilHealthy()
    expect(await openPorts()).toEqual([])
    expect((await compose.exec('./agora doctor')).said).toContain('not needed on one machine')
  })
})
