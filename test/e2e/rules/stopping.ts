/** A server stops, and the next one takes over, while clients use it. */
import { once } from 'node:events'
import { Agent, type ClientRequest, type IncomingMessage, request } from 'node:http'
import { text as allOf } from 'node:stream/consumers'
import { expect, it } from 'vitest'
import { isAlive } from '../../../platform/postgres/processes.ts'
import { until } from '../../../platform/until.ts'
import type { TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { newBuyer } from '../people.ts'

const server = 'buyer-0'

/** The processes of a server: first the one that starts or runs, then the one that stops. */
export const pidsOf = (cluster: TestCluster, wanted: string): number[] =>
  cluster.processes().flatMap(({ name, pid = 0 }) => (name === wanted ? [pid] : []))

/** A call that waits for its body. A stopping server stays for it. */
export async function openCall(url: string, token: string): Promise<ClientRequest> {
  const headers = { Authorization: `Bearer ${token}`, 'Content-Type': 'application/json' }
  const call = request(`${url}/v1/cart/save`, {
    method: 'POST',
    headers: { ...headers, Expect: '100-continue' },
  })
  call.flushHeaders()
  await once(call, 'continue')
  return call
}

/** As in `200 close`, with the header `Connection`. Rejects if the connection is cut off. */
async function read(response: IncomingMessage): Promise<string> {
  await allOf(response)
  return `${response.statusCode} ${response.headers.connection}`
}

/** Saves the cart again and again over one connection. Sends the end of each body `whenever`. */
function callAllTheTime(url: string, token: string, whenever: () => Promise<void>) {
  const agent = new Agent({ keepAlive: true, maxSockets: 1 })
  const headers = {
    Authorization: `Bearer ${token}`,
    'Content-Type': 'application/json',
    Expect: '100-continue',
  }
  const outcomes: string[] = []
  let isStopping = false
  const callOnce = (): Promise<string> =>
    new Promise((resolve) => {
      let isReceived = false
      const failed = (error: NodeJS.ErrnoException): void =>
        resolve(isReceived ? (error.code ?? error.message) : 'not received')
      const call = request(`${url}/v1/cart/save`, { method: 'POST', agent, headers })
      // A closing server ends a connection on which no request has arrived with 408.
      const answered = (outcome: string): void =>
        resolve(!isReceived && outcome === '408 close' ? 'not received' : outcome)
      call.once('response', (response) => read(response).then(answered, failed))
      call.once('error', failed)
      call.once('continue', () => {
        isReceived = true
        call.write('{')
        whenever().then(() => call.end('}'), failed)
      })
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
async function startTime(url: string): Promise<string | undefined> {
  const metrics = await fetch(`${url}/metrics`).then((response) => response.text())
  return /process_start_time_seconds\{.*\} (\d+)/.exec(metrics)?.[1]
}

export function stoppingRules(here: () => TestCluster): void {
  const url = (): string => here().report.buyers[0] ?? ''
  const pids = (): number[] => pidsOf(here(), server)

  it('a restart cuts off no answer, and the next server takes over at once [L5]', async () => {
    const token = (await newBuyer(here().report)).token ?? ''
    const fast = Array.from({ length: 8 }, () =>
      callAllTheTime(url(), token, async () => undefined),
    )
    const answered = (): number => fast.flatMap(({ outcomes }) => outcomes).length
    const slow = Array.from({ length: 4 }, () =>
      callAllTheTime(url(), token, async () => {
        const before = answered()
        // However long the next server takes to start, a body must arrive within 10 s.
        const latestMs = performance.now() + 3_000
        await until(() => answered() > before + 5 || performance.now() > latestMs)
      }),
    )
    const clients = [...fast, ...slow]
    await until(() => clients.every(({ outcomes }) => outcomes.length > 0))
    const [first = 0] = pids()
    const startedBefore = await startTime(url())

    expect(await here().agoraMeanwhile(['restart', server])).toMatchObject({ status: 0 })
    await until(async () => (await startTime(url()).catch(() => startedBefore)) !== startedBefore)
    const counts = clients.map(({ outcomes }) => outcomes.length)
    await until(() => clients.every(({ outcomes }, n) => outcomes.length > (counts[n] ?? 0) + 1))
    await Promise.all(clients.map((client) => client.stop()))

    const outcomes = new Set(clients.flatMap((client) => client.outcomes))
    // For a moment nobody may listen, and the connection of a stalled client is closed as idle.
    outcomes.delete('not received')
    expect([...outcomes].sort()).toEqual(['200 close', '200 keep-alive'])
    await until(() => !isAlive(first) && pids().length === 1)
  })

  it('a stopping server ends the connections of its open requests', async () => {
    const call = await openCall(url(), (await newBuyer(here().report)).token ?? '')
    here().signal(server, 'SIGTERM')
    await until(() => pids().length === 2)
    call.end('{}')
    const [response] = await once(call, 'response')
    expect(await read(response)).toBe('200 close')
    await until(() => pids().length === 1)
  })
}
