/**
 * Members of the customers group are killed, lose their disks, move, leave and join while clients
 * work. No call fails, and ./agora members customers reports what happens.
 */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { createBuyerClient } from '../../../buyer/api.ts'
import { differences } from '../../../lab/torture/cluster/databases.ts'
import {
  type AgoraRun,
  startCluster,
  type TestCluster,
} from '../../../lab/torture/cluster/temporary-cluster.ts'
import { existingCluster } from '../../../operations/cluster/cluster.ts'
import { connectToCustomers } from '../../../operations/cluster/groups/connections.ts'
import { lamp } from '../../../operations/demo/people.ts'
import { firstPort } from '../../../platform/testing/ports.ts'
import { eventually, seldom, until } from '../../../platform/until.ts'
import type {
  SequencerGroupStatus,
  SequencerMemberStatus,
} from '../../../replication/operator/sequencer-status.ts'
import { command, type Name, statusOf } from '../../e2e/commands.ts'
import { newBuyer, newSeller } from '../../e2e/people.ts'
import { moreWork, startWorkload, type Workload } from '../../e2e/workload.ts'

let cluster: TestCluster
let workload: Workload | undefined

beforeAll(async () => {
  const flags = ['--customers', '3', '--products', '1', '--sellers', '1', '--buyers', '1']
  cluster = await startCluster({ flags, environment: { ARGON2_MEMORY_KIB: '1024' } })
})
afterAll(async () => {
  await workload?.stop()
  await cluster?.remove()
})

/** The same that `./agora members customers` shows, without starting a process. */
async function view(): Promise<SequencerGroupStatus> {
  using connection = connectToCustomers(existingCluster(cluster.directory.path))
  return await connection.look()
}

async function member(id: number): Promise<SequencerMemberStatus> {
  const found = (await view()).members.find((one) => one.id === id)
  if (found === undefined) throw new Error(`There is no member ${id}`)
  return found
}

/** Whether exactly these members say that they are in one view. */
async function areTheView(ids: readonly number[]): Promise<boolean> {
  const { views } = await view()
  return views.length === 1 && String(views[0]?.entered) === String(ids)
}

async function succeeds(name: Name, ...words: string[]): Promise<AgoraRun> {
  const run = await command(cluster, name, ...words)
  expect(run, run.stderr).toMatchObject({ status: 0 })
  return run
}

it('members die, return and lose their disks, and no call fails', async () => {
  workload = await startWorkload(cluster.report, { sellers: 1, buyers: 2, restMs: 500 })
  await moreWork(workload)

  await succeeds('kill', 'customers-2')
  await until(() => areTheView([0, 1]), 'the others go on without it', seldom)
  // A look waits only a moment for each member.
  await eventually(async () => expect((await member(2)).problem).toContain('ECONNREFUSED'))
  const missing = async () => (await member(2)).notHeardBy.map(({ id }) => id)
  await until(async () => String(await missing()) === '0,1', 'neither of them hears it', seldom)
  await eventually(async () => {
    const shown = JSON.parse((await succeeds('members', 'customers', '--json')).stdout)
    const views = [{ entered: [0, 1] }]
    expect(shown).toMatchObject({ group: 'customers', writable: true, views })
  })

  // It loses its disk while it is held down. It returns by itself once it is started.
  expect((await succeeds('wipe', 'customers-2')).stderr).toContain('It stays down')
  expect(cluster.process('customers-2').state).toBe('down')
  await moreWork(workload)
  await succeeds('restart', 'customers-2')
  await until(() => areTheView([0, 1, 2]), 'it is in the view again', seldom)
  await eventually(async () => {
    const reasons = (await member(2)).transitions.map(({ to, reason }) => `${to}: ${reason}`)
    expect(reasons).toContain('rebuild: the group exists, and this disk is empty')
    expect(reasons).toContainEqual(expect.stringMatching(/^gather: the disk is restored, as of/))
  })
  await moreWork(workload)

  // Now a running member, which has formed the present view.
  const wiped = await succeeds('wipe', 'customers-0')
  expect(wiped.stderr).toMatch(/customers-0 has returned to its group after [\d.]+ s/)
  await until(() => areTheView([0, 1, 2]), 'all are in one view', seldom)
  await moreWork(workload)

  await workload.stop()
  expect(workload.failures).toEqual([])
  expect(await workload.audit()).toEqual([])
  expect(await differences(cluster, 'customers')).toEqual([])
})

it('a lost disk counts in no quorum until it is restored', async () => {
  const seller = await newSeller(cluster.report)
  const buyer = await newBuyer(cluster.report)
  const { item } = await seller.createItem({ ...lamp, quantity: 20 })
  await succeeds('kill', 'customers-2')
  await until(() => areTheView([0, 1]), 'the others go on without it', seldom)
  await succeeds('wipe', 'customers-2')
  await buyer.addToCart(item.id, 10)
  await succeeds('kill', 'customers-1')
  await succeeds('restart', 'customers-2')
  await until(
    async () => (await member(2)).state === 'rebuild',
    'it knows that its disk was lost',
    seldom,
  )

  // Two of three run. But one has lost its disk, and may have forgotten acknowledged writes.
  await eventually(async () => {
    const lacking = await view()
    expect(lacking).toMatchObject({ writable: false, views: [] })
    expect(lacking.reason).toMatch(
      /^Only 1 of 3 members are available, 2 are needed: nothing was heard from member 1.*; member 2 has lost its disk/,
    )
    expect(lacking.members[2]).toMatchObject({ condition: 'recovering', receivedUpTo: -1 })
  })
  const { token } = buyer
  const servers = cluster.report.buyers
  const impatient = createBuyerClient({ servers, token, giveUpAfterMs: 9_000 })
  await expect(impatient.addToCart(item.id, 1)).rejects.toMatchObject({ status: 503 })
  const spare = await cluster.agoraMeanwhile(['wipe', 'customers-0'])
  expect(spare).toMatchObject({ status: 1, stderr: expect.stringContaining('is not wiped') })

  await succeeds('restart', 'customers-1')
  await until(() => areTheView([0, 1, 2]), 'all are in one view', seldom)
  // The refused write may have taken effect, but only once.
  expect([11, 12]).toContain((await buyer.addToCart(item.id, 1)).lines[0]?.quantity)
  expect(await differences(cluster, 'customers')).toEqual([])
})

const addressOf = (id: number): string => `127.0.0.1:${firstPort + 1_500 + 5 * id}`
const hasData = (id: number): boolean => existsSync(join(cluster.directory.path, `customers-${id}`))
const running = (): string[] =>
  cluster
    .processes()
    .flatMap(({ name, group }) => (group === 'customers' ? [name] : []))
    .sort()

/** Returns what the command printed for people. */
async function change(...words: string[]): Promise<string> {
  return (await succeeds('members', 'customers', ...words)).stderr
}

it('members move, leave and join, and no call fails', async () => {
  workload = await startWorkload(cluster.report, { sellers: 1, buyers: 2, restMs: 500 })
  const move = ['replace', '1', '--address', addressOf(1)]
  expect(await change(...move)).toContain('member 1 is a voter')
  expect(await member(1)).toMatchObject({ seatAddress: addressOf(1), problem: '' })
  await moreWork(workload)

  expect(await change('remove', '0', '--purge')).toContain('member 0 is removed')
  await change('remove', '2')
  expect([running(), hasData(0), hasData(2)]).toEqual([['customers-1'], false, true])
  // The servers were started without the address of the only member.
  await moreWork(workload)
  expect(await command(cluster, 'members', 'customers', 'remove', '1')).toMatchObject({
    status: 1,
    stderr: expect.stringContaining('The group refuses'),
  })

  // The second command finishes what the first has begun, unless the group was faster.
  await change('add', `0-${addressOf(0)}`, '--no-wait')
  const again = await command(cluster, 'members', 'customers', 'add', `0-${addressOf(0)}`)
  expect([0, 5], again.stderr).toContain(again.status)
  await until(() => areTheView([0, 1]), 'the new member is in the view', seldom)
  await moreWork(workload)

  await workload.stop()
  expect(workload.failures).toEqual([])
  expect(await workload.audit()).toEqual([])
})

it('the next up keeps the changed members, and a removed one can return with its data', async () => {
  await cluster.stop()
  await cluster.start()
  expect(cluster.report.customers).toEqual([addressOf(0), addressOf(1)])
  expect(await statusOf(cluster)).not.toContain('customers-2')

  expect(await change('add', `2-${addressOf(2)}`)).toContain('member 2 is a voter')
  expect(await differences(cluster, 'customers')).toEqual([])
})

it('a new group that is not complete says so everywhere, and forms once it is complete', async () => {
  await cluster.stop()
  expect(cluster.agora(['down', '--purge']).status).toBe(0)
  cluster.directory.holdDown('customers-2')
  const started = cluster.start()
  await until(() => cluster.said().includes('Starting'), 'the cluster has its settings')
  const reason =
    /This is a new group. It starts once all members are running: nothing was heard from member 2\./
  const waits = async () => reason.test(await view().then((seen) => seen.reason, String))
  await until(waits, 'two members wait for the third', seldom)
  await eventually(async () => {
    const shown = await cluster.agoraMeanwhile(['members', 'customers'])
    expect(shown.status).toBe(1)
    expect(shown.stdout).toContain('the group is new and forms once all 3 members run')
  })
  await eventually(async () => {
    const { stdout } = await cluster.agoraMeanwhile(['status'])
    expect(stdout).toMatch(new RegExp(`customers-0 .* NOT READY .*${reason.source}`))
  })
  const log = () => readFileSync(cluster.directory.logPath('customers-0'), 'utf8')
  await until(() => reason.test(log()), 'the log says so')
  const saidByUp = () => new RegExp(`^customers: ${reason.source}`, 'm').test(cluster.said())
  await until(saidByUp, './agora up says so')
  await succeeds('restart', 'customers-2')
  await started
  await until(() => areTheView([0, 1, 2]), 'all are in one view', seldom)
})
