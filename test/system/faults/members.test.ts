/** Members of the products group change, pause and lose their disks while clients work. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import { parseHostPort } from '../../../common/host-port.ts'
import { memberId } from '../../../common/member.ts'
import { differences } from '../../../lab/torture/cluster/databases.ts'
import { startCluster, type TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { existingCluster } from '../../../operations/cluster/cluster.ts'
import { connectToProducts } from '../../../operations/cluster/groups/connections.ts'
import { assetPath } from '../../../platform/assets.ts'
import { firstPort } from '../../../platform/testing/ports.ts'
import { temporaryFolder } from '../../../platform/testing/temporary-folder.ts'
import { eventually, seldom, until } from '../../../platform/until.ts'
import type {
  RaftGroupStatus,
  RaftMemberStatus,
} from '../../../replication/operator/raft-status.ts'
import { command } from '../../e2e/commands.ts'
import { patientWith } from '../../e2e/patience.ts'
import { moreWork, startWorkload, type Workload } from '../../e2e/workload.ts'

const addedAddress = `127.0.0.1:${firstPort + 1_500}`

let cluster: TestCluster
let workload: Workload | undefined

beforeAll(async () => {
  const flags = ['--customers', '1', '--products', '3', '--sellers', '1', '--buyers', '1']
  const environment = {
    ARGON2_MEMORY_KIB: '1024',
    // So that a stall neither ends a transfer of leadership nor undoes it.
    RAFT_ELECTION_MIN_MS: '3000',
    RAFT_ELECTION_MAX_MS: '4000',
    ...patientWith('handover'),
  }
  cluster = await startCluster({ flags, environment })
})
afterAll(async () => {
  await workload?.stop()
  await cluster?.remove()
})

/**
 * The same that `./agora members products` shows, without starting a process. A look waits only a
 * moment for each member, so it is repeated until the leader has answered.
 */
async function view(): Promise<RaftGroupStatus> {
  using connection = connectToProducts(existingCluster(cluster.directory.path))
  let seen!: RaftGroupStatus
  const hasLeader = async () => {
    seen = await connection.look()
    return seen.leader !== undefined
  }
  await until(hasLeader, 'a member leads', seldom)
  return seen
}

const idsIn = ({ members }: RaftGroupStatus): number[] => members.map(({ id }) => id).sort()

const expectShown = (ids: readonly number[]): Promise<void> =>
  eventually(async () => {
    const { stdout } = await command(cluster, 'members', 'products', '-o', 'json')
    expect(idsIn(JSON.parse(stdout))).toEqual(ids)
  })

const leader = async (): Promise<number> => (await view()).leader as number

/** Changes the group. Returns what the command printed for people. */
async function change(...words: string[]): Promise<string> {
  const run = await command(cluster, 'members', 'products', ...words, '--timeout', '60')
  expect(run, run.stderr).toMatchObject({ status: 0 })
  return run.stderr
}

async function follower(): Promise<number> {
  const led = await leader()
  return [0, 1, 2].find((id) => id !== led) ?? 0
}

it('members are added, removed and replaced, and leadership moves; no call fails', async () => {
  workload = await startWorkload(cluster.report, { sellers: 1, buyers: 2, restMs: 500 })
  await moreWork(workload)

  expect(await change('add', `3-${addedAddress}`)).toContain('member 3 is a voter')
  expect(cluster.process('products-3').state).toBe('running')
  await expectShown([0, 1, 2, 3])
  await moreWork(workload)

  const led = await leader()
  const restart = await cluster.agoraMeanwhile(['restart', `products-${led}`])
  expect(restart, restart.stderr).toMatchObject({ status: 0 })
  expect(readFileSync(cluster.directory.logPath(`products-${led}`), 'utf8')).toMatch(
    /"handover":"complete".*this replica is stopping/,
  )
  expect(await leader()).not.toBe(led)
  await moreWork(workload)

  await change('transfer-leadership', '--to', '3')
  expect(await leader()).toBe(3)
  await moreWork(workload)

  const wiped = await follower()
  const move = ['replace', String(wiped), '--address', `127.0.0.1:${firstPort + 1_505}`]
  expect(await cluster.agoraMeanwhile(['members', 'products', ...move])).toMatchObject({
    status: 1,
    stderr: expect.stringContaining(`first run: ./agora wipe products-${wiped}`),
  })
  const wipe = await cluster.agoraMeanwhile(['wipe', `products-${wiped}`])
  expect(wipe, wipe.stderr).toMatchObject({ status: 0 })
  const lost = ({ id, state }: RaftMemberStatus) => id === wiped && state === 'disk lost'
  await until(async () => (await view()).members.some(lost), 'the group sees the loss')
  await moreWork(workload)
  expect(await change('replace', String(wiped))).toContain(`member ${wiped} is a voter`)
  await moreWork(workload)

  // The leader itself. Member 3 stays, so that the group differs from the one that was configured.
  await change('transfer-leadership', '--to', String(wiped))
  const removed = await leader()
  await change('remove', String(removed), '--purge')
  expect(cluster.processes().map(({ name }) => name)).not.toContain(`products-${removed}`)
  expect(existsSync(join(cluster.report.dataDir, `products-${removed}`))).toBe(false)
  await moreWork(workload)

  await workload.stop()
  expect(workload.failures).toEqual([])
  expect(await workload.audit()).toEqual([])
  expect(await differences(cluster, 'products')).toEqual([])
  // Its last request to join is remembered for two seconds.
  const gone = async () => !idsIn(await view()).includes(removed)
  await until(gone, 'the removed member is forgotten')
})

it('a restart of the cluster keeps the changed members', async () => {
  const before = idsIn(await view())
  expect(before).toContain(3)
  await cluster.stop()
  await cluster.start()
  await expectShown(before)
  expect(await differences(cluster, 'products')).toEqual([])
})

it('impossible changes are refused, with a reason and an exit code', async () => {
  const unknown = await cluster.agoraMeanwhile(['members', 'products', 'remove', '77'])
  expect(unknown).toMatchObject({ status: 4, stderr: expect.stringContaining('no member 77') })
  const server = await cluster.agoraMeanwhile(['wipe', 'seller-0'])
  expect(server).toMatchObject({ status: 1, stderr: expect.stringContaining('has no database') })
  const wrong = await cluster.agoraMeanwhile(['members', 'products', 'add', 'five'])
  expect(wrong).toMatchObject({ status: 2, stderr: expect.stringContaining('id-host:port') })
})

it('a member moves to an empty disk on another machine, while the former one runs', async () => {
  const address = `127.0.0.1:${firstPort + 1_510}`
  const { environment } = existingCluster(cluster.directory.path)
  const PRODUCT_DBS = environment.PRODUCT_DBS?.replace(addedAddress, address)
  const env = { ...process.env, ...environment, PRODUCT_DBS, DATA_DIR: temporaryFolder() }
  const replica = spawn(process.execPath, [assetPath('dist/db-products/main.js'), '--id', '3'], {
    env,
  })
  const ended = once(replica, 'exit')
  onTestFinished(async () => {
    replica.kill()
    await ended
  })
  let log = ''
  for (const output of [replica.stdout, replica.stderr])
    output.on('data', (text) => {
      log += text
    })
  await until(() => log.includes('this replica has started'))

  const move = { kind: 'replace', id: memberId(3), address: parseHostPort(address) } as const
  await change('transfer-leadership', '--to', String(idsIn(await view())[0]))
  const connection = connectToProducts(existingCluster(cluster.directory.path))
  onTestFinished(connection.close)
  // The command would move the process that `up` runs. The leader refuses until it hears the disk.
  const ask = () => connection.operator.administer(move, { atUnixMs: Date.now() + 60_000 })
  await expect.poll(() => ask().catch(String), { interval: 200 }).toBeUndefined()
  await until(() => log.includes('this replica is serving'))
})
