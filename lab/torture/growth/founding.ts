/** The first day: `./agora up` on one machine, with its replicas and the mock on loopback. */
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { type AddressInfo, connect, createServer } from 'node:net'
import { join } from 'node:path'
import { pipeline } from 'node:stream'
import { formatHostPort, type HostPort } from '../../../common/host-port.ts'
import type { ReadyReport } from '../../../operations/cluster/start/up.ts'
import { waitFor } from '../../../platform/postgres/processes.ts'
import type { Deployment } from '../cluster/deployment.ts'
import { finished, type Machine } from '../cluster/machine.ts'

/** Only for processes that hang: even a slow machine needs far less. */
const readyWithinMs = 600_000

/** Runs the Agora of the folder `version` while `use` does. It leaves its data on the machine. */
export async function whileUp(
  machine: Machine,
  { settings }: Deployment,
  version: string,
  use: () => Promise<void>,
): Promise<void> {
  const { address, dataDir } = machine
  const inside = Object.entries(settings)
    .filter(([name]) => /^(CUSTOMER_DBS|PRODUCT_DBS.*|PAYMENT_URL)$/.test(name))
    .map(([name, value]) => [name, value.replaceAll(address, '127.0.0.1')])
  const readyFile = join(dataDir, 'ready.json')
  const words = [
    ...[process.execPath, join(version, 'dist/launcher/main.js'), 'up', '--data-dir', dataDir],
    ...['--ready-file', readyFile, '--ready-timeout', readyWithinMs / 1_000],
  ]
  const shell = words.map((word) => `'${word}'`).join(' ')
  const up = machine.spawn(shell, { ...settings, ORDER_PORTALS: '', ...Object.fromEntries(inside) })
  const ended = finished(up)
  const hasEnded = (): boolean => up.exitCode !== null || up.signalCode !== null
  await waitFor(() => existsSync(readyFile) || hasEnded(), { timeoutMs: readyWithinMs })
  if (!existsSync(readyFile)) {
    up.kill('SIGTERM')
    throw new Error(`./agora up has failed in ${version}:\n${(await ended).said}`)
  }
  await use()
  await machine.bootstrap('node project environment down')
}

/** With two addresses at `host` for each kind of server. Both lead to the first while it is alone. */
export async function behindBalancers(
  report: ReadyReport,
  deployment: Deployment,
  host: string,
): Promise<ReadyReport> {
  const find = (name: string) => deployment.plans.find((plan) => plan.name === name)
  const two = (kind: string): Promise<string[]> =>
    Promise.all(
      [0, 1].map((n) => startBalancer(host, () => find(`${kind}-${n}`) ?? find(`${kind}-0`))),
    )
  const urls = async (kind: string) => (await two(kind)).map((address) => `http://${address}`)
  const [sellers, buyers] = [await urls('seller'), await urls('buyer')]
  return { ...report, sellers, buyers, orderPortals: await two('order-portal') }
}

/**
 * Gives clients addresses that stay while the servers move, as a TCP load balancer does. Resolves
 * with its `host:port`. `target` is asked for each connection.
 */
async function startBalancer(host: string, target: () => HostPort | undefined): Promise<string> {
  const server = createServer({ noDelay: true }, (client) => {
    const to = target()
    if (to === undefined) return void client.destroy()
    const upstream = connect({ host: to.host, port: to.port, noDelay: true })
    pipeline(client, upstream, client, () => {
      for (const socket of [client, upstream]) socket.destroy()
    })
  })
  await once(server.listen(0, host).unref(), 'listening')
  return formatHostPort({ host, port: (server.address() as AddressInfo).port })
}
