/** A replica whose PostgreSQL hangs, as it does when its disk does. */
import type { Client } from '@grpc/grpc-js'
import { afterEach, expect, it, onTestFinished } from 'vitest'
import { customersDefinition } from '../../../db-customers/api.ts'
import { productsDefinition } from '../../../db-products/api.ts'
import { sendSignal } from '../../../platform/postgres/processes.ts'
import { createClient } from '../../../platform/rpc/channel.ts'
import { callUnary, isServing } from '../../../platform/rpc/client.ts'
import { withDatabase } from '../../../lab/torture/cluster/databases.ts'
import { eventually, until } from '../../../platform/until.ts'
import { secret, withDeadline } from '../../integration/replicas/replica-fixture.ts'
import {
  type GroupName,
  startThree,
  type ThreeReplicas,
} from '../../integration/replicas/three-replicas.ts'

let group: ThreeReplicas | undefined
let stopped: readonly number[] = []

/** A worker of autovacuum may have ended meanwhile. */
function signalAll(signal: 'SIGSTOP' | 'SIGCONT'): void {
  for (const pid of stopped) sendSignal(pid, signal)
}

afterEach(async () => {
  signalAll('SIGCONT')
  stopped = []
  await group?.remove()
  group = undefined
})

/** All processes of its PostgreSQL, the postmaster first. */
async function databaseProcesses({ dataDir, name }: ThreeReplicas, id: number): Promise<number[]> {
  return await withDatabase(dataDir, `${name}-${id}`, async (connection) => {
    const postmaster = `split_part(pg_read_file('postmaster.pid'), E'\\n', 1)::int`
    const { rows } = await connection.query(`SELECT ${postmaster} AS pid UNION ALL
      SELECT pid FROM pg_stat_activity WHERE pid <> pg_backend_pid()`)
    return rows.map(({ pid }) => pid)
  })
}

/** A client of this replica alone, which does not repeat a call. */
function clientOf({ members, name: group }: ThreeReplicas, id: number): Client {
  const address = { host: '127.0.0.1', port: members[id]?.port ?? 0 }
  const client = createClient(address, { secret, group })
  onTestFinished(() => client.close())
  return client
}

function read(client: Client, name: GroupName): Promise<unknown> {
  const stalled = { context: {}, idleMs: 86_400_000, limit: 1 }
  return name === 'customers'
    ? callUnary(client, customersDefinition().ListStalledPurchases, stalled, withDeadline())
    : callUnary(
        client,
        productsDefinition().GetSellerRating,
        { context: {}, sellerId: 1 },
        withDeadline(),
      )
}

/** The one that matters most to its group. */
async function busiest(three: ThreeReplicas): Promise<number> {
  const all = await Promise.all([0, 1, 2].map((id) => three.status(id)))
  const leader = all.findIndex(({ protocolDetails }) => protocolDetails.role === 'leader')
  return Math.max(0, leader)
}

it.each<GroupName>(['customers', 'products'])(
  'in the %s group, it says so and serves nobody until its database answers again',
  async (name) => {
    group = await startThree(name)
    const three = group
    await three.write(3)
    const id = await busiest(three)
    const client = clientOf(three, id)
    const serves = () => isServing(client, 60_000)
    await until(serves)
    stopped = await databaseProcesses(three, id)
    signalAll('SIGSTOP')
    await until(async () => !(await serves()), 'it does not serve')
    const { writable, reason } = await three.status(id)
    expect([writable, reason]).toEqual([false, expect.stringMatching(/^its database has not/)])
    await three.write(5)
    // It refuses a call at once, instead of letting the caller wait.
    await expect(read(client, name)).rejects.toMatchObject({
      code: 'UNAVAILABLE',
      message: expect.stringContaining('its database has not answered'),
    })
    signalAll('SIGCONT')
    await until(serves, 'it serves again')
    // A database that is slow for a second counts as hanging again.
    await eventually(async () => expect(await three.status(id)).toMatchObject({ writable: true }))
    expect([...three.fatal]).toEqual([])
  },
)
