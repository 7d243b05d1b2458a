/**
 * Restarts a server while clients use it, and then the whole marketplace, also with other settings
 * than its data was made with.
 */
import { spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { Agent, type IncomingMessage, request } from 'node:http'
import { text as allOf } from 'node:stream/consumers'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { createBuyerClient } from '../../buyer/api.ts'
import { assetPath } from '../../platform/assets.ts'
import { isAlive } from '../../platform/postgres/processes.ts'
import { until } from '../until.ts'
import { startCluster, type TestCluster } from './cluster.ts'
import { kill } from './outages.ts'
import { newBuyer, password } from './people.ts'

const server = 'buyer-0'
let cluster: TestCluster

beforeAll(async () => {
  const flags = ['--customers', '3', '--products', '1', '--sellers', '1', '--buyers', '1']
  cluster = await startCluster({
    flags,
    environment: { CURRENCY: 'JPY', ARGON2_MEMORY_KIB: '1024' },
  })
})
afterAll(async () => {
  await cluster?.remove()
})

const url = (): string => cluster.report.buyers[0] ?? ''
/** The processes of the server: first the one that starts or runs, then the one that stops. */
const pids = (): number[] =>
  cluster.processes().flatMap(({ name, pid = 0 }) => (name === server ? [pid] : []))

/** As in `200 close`, with the header `Connection`. Rejects if the connection is cut off. */
async function read(response: IncomingMessage): Promise<string> {
  await allOf(response)
  return `${response.statusCode} ${response.headers.connection}`
}

/** Saves the cart again and again over one connection. Sends the end of each body `whenever`. */
function callAllTheTime(token: string, whenever: () => Promise<void>) {
  const agent = new Agent({ keepAlive: true, maxSockets: 1 })
  const headers = { Authorization: `Bearer ${token}`, 'Content-Type': 'application/json' }
  const outcomes: string[] = []
  let isStopping = false
  const callOnce = (): Promise<string> =>
    new Promise((resolve) => {
      const failed = (error: NodeJS.ErrnoException): void => resolve(error.code ?? error.message)
      const call = request(`${url()}/v1/cart/save`, { method: 'POST', agent, headers })
      call.once('response', (response) => read(response).then(resolve, failed))
      call.once('error', failed)
      call.write('{')
      whenever().then(() => call.end('}'), failed)
    })
  const calls = (async () => {
    while (!isStopping) outcomes.push(await callOnce())
    agent.destroy()
  })()
  return {
    outcomes,
    stop: async (): Promise<void> => {
      isStopping = true
      await calls
    },
  }
}

/** When the process that answers was started. */
async function startTime(): Promise<string | undefined> {
  const metrics = await fetch(`${url()}/metrics`).then((response) => response.text())
  return /process_start_time_seconds\{.*\} (\d+)/.exec(metrics)?.[1]
}

it('a restart cuts off no answer, and the next server takes over at once [L5]', async () => {
  const token = (await newBuyer(cluster.report)).token ?? ''
  const fast = Array.from({ length: 8 }, () => callAllTheTime(token, async () => undefined))
  const answered = (): number => fast.flatMap(({ outcomes }) => outcomes).length
  const slow = Array.from({ length: 4 }, () =>
    callAllTheTime(token, async () => {
      const before = answered()
      await until(() => answered() > before + 5)
    }),
  )
  const clients = [...fast, ...slow]
  await until(() => clients.every(({ outcomes }) => outcomes.length > 0))
  const [first = 0] = pids()
  const startedBefore = await startTime()

  expect(await cluster.agoraMeanwhile(['restart', server])).toMatchObject({ status: 0 })
  await until(async () => (await startTime().catch(() => startedBefore)) !== startedBefore)
  const counts = clients.map(({ outcomes }) => outcomes.length)
  await until(() => clients.every(({ outcomes }, n) => outcomes.length > (counts[n] ?? 0) + 1))
  await Promise.all(clients.map((client) => client.stop()))

  const outcomes = new Set(clients.flatMap((client) => client.outcomes))
  // For a moment nobody may listen. Then clients know that their request had no effect.
  outcomes.delete('ECONNREFUSED')
  expect([...outcomes].sort()).toEqual(['200 close', '200 keep-alive'])
  await until(() => !isAlive(first) && pids().length === 1)
})

it('a stopping server ends the connections of its open requests', async () => {
  const token = (await newBuyer(cluster.report)).token ?? ''
  const headers = { Authorization: `Bearer ${token}`, 'Content-Type': 'application/json' }
  const call = request(`${url()}/v1/cart/save`, {
    method: 'POST',
    headers: { ...headers, Expect: '100-continue' },
  })
  call.flushHeaders()
  await once(call, 'continue')
  cluster.signal(server, 'SIGTERM')
  await until(() => pids().length === 2)
  call.end('{}')
  const [response] = await once(call, 'response')
  expect(await read(response)).toBe('200 close')
  await until(() => pids().length === 1)
})

/** Runs ./agora in a terminal where only these variables are set. */
function elsewhere(args: readonly string[], environment: Readonly<Record<string, string>> = {}) {
  const { CURRENCY: _, ...inherited } = process.env
  const words = [assetPath('dist/launcher/main.js'), ...args, '--data-dir', cluster.directory.path]
  return spawnSync(process.execPath, words, {
    env: { ...inherited, ...environment },
    encoding: 'utf8',
  })
}

it('other terminals use the currency of the cluster [M4]', () => {
  const { status, stderr } = elsewhere(['seed'])
  expect(stderr).not.toContain('CURRENCY')
  expect(status).toBe(0)
})

describe('stopping and starting again', () => {
  const late = { username: 'late', password }
  const newClient = () => createBuyerClient({ servers: cluster.report.buyers })
  beforeAll(async () => {
    // So the first replica lacks this account.
    kill(cluster, 'customers-0')
    await newClient().createAccount(late)
  })

  async function expectDownStopsBoth({ isSupervisorKilled }: { isSupervisorKilled: boolean }) {
    cluster.signal(server, 'SIGTERM')
    await until(() => pids().length === 2)
    const both = pids()
    const supervisor = cluster.directory.readRecord()?.supervisorPid ?? Number.NaN
    if (isSupervisorKilled) process.kill(supervisor, 'SIGKILL')
    expect(await cluster.agoraMeanwhile(['down'])).toMatchObject({ status: 0 })
    expect(both.filter(isAlive)).toEqual([])
  }

  it('./agora down also stops a server that is being replaced, if the supervisor is killed', () =>
    expectDownStopsBoth({ isSupervisorKilled: true }))

  it('another currency is refused, and so are fewer replicas, which may lack accounts [M4]', async () => {
    await cluster.stop()
    cluster.directory.release('customers-0')
    const fewer = elsewhere(['up', '--customers', '1'])
    expect(fewer.stderr).toMatch(
      /made with the customers replicas 0, 1, 2.*\n.*\nNothing was started/,
    )
    expect(fewer.status).toBe(1)
    const dollars = elsewhere(['up'], { CURRENCY: 'USD' })
    expect(dollars.stderr).toMatch(/prices in JPY, and CURRENCY is USD.*\n.*\nNothing was started/)
    expect(dollars.status).toBe(1)

    await cluster.start()
    const buyer = newClient()
    await buyer.login(late)
    const { items } = await buyer.search({})
    expect(new Set(items.map(({ price }) => price.currency))).toEqual(new Set(['JPY']))
  })

  it('./agora down also stops a server that is being replaced, if the supervisor runs', () =>
    expectDownStopsBoth({ isSupervisorKilled: false }))
})
