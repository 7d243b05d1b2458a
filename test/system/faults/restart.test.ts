/** Stops a whole marketplace and starts it again, also with other settings than its data has. */
import { spawnSync } from 'node:child_process'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { createBuyerClient } from '../../../buyer/api.ts'
import { assetPath } from '../../../platform/assets.ts'
import { stopLeftovers } from '../../../operations/cluster/control/down.ts'
import { isAlive } from '../../../platform/postgres/processes.ts'
import { until } from '../../../platform/until.ts'
import { startCluster, type TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { kill } from '../../e2e/outages.ts'
import { password } from '../../../operations/demo/people.ts'
import { openCall, pidsOf } from '../../e2e/rules/stopping.ts'
import { seedingTests } from './seeding.ts'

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

const pids = (): number[] => pidsOf(cluster, server)

/** Runs ./agora in a terminal where only these variables are set. */
function elsewhere(args: readonly string[], environment: Readonly<Record<string, string>> = {}) {
  const { CURRENCY: _, ...inherited } = process.env
  const words = [assetPath('dist/launcher/main.js'), ...args, '--data-dir', cluster.directory.path]
  return spawnSync(process.execPath, words, {
    env: { ...inherited, ...environment },
    encoding: 'utf8',
  })
}

seedingTests(() => cluster)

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
    const buyer = newClient()
    await buyer.login(late)
    const call = await openCall(cluster.report.buyers[0] ?? '', buyer.token ?? '')
    cluster.signal(server, 'SIGTERM')
    await until(() => pids().length === 2)
    const both = pids()
    call.on('error', () => {}).destroy()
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
      /has the customers replicas 0, 1, 2.*members customers remove 1\nNothing was started/,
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

  it('stopping leaves no PostgreSQL of a killed or crashed replica running', async () => {
    await cluster.start()
    kill(cluster, 'customers-0')
    await until(() => cluster.directory.findProcess('customers-0')?.state === 'down')
    // The supervisor must not restart this one before it is told to stop.
    const supervisor = cluster.directory.readRecord()?.supervisorPid ?? Number.NaN
    process.kill(supervisor, 'SIGSTOP')
    cluster.signal('customers-1', 'SIGKILL')
    const stopped = cluster.stop()
    process.kill(supervisor, 'SIGCONT')
    await stopped
    expect((await stopLeftovers(cluster.directory)).stopped).toEqual([])
  })
})
