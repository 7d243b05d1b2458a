/** No command may count on a member that has halted alone. */
import { spawnSync } from 'node:child_process'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import { existingCluster } from '../../../operations/cluster/cluster.ts'
import {
  connectToCustomers,
  connectToProducts,
} from '../../../operations/cluster/groups/connections.ts'
import { memberId } from '../../../common/member.ts'
import { assetPath } from '../../../platform/assets.ts'
import { eventually } from '../../../platform/until.ts'
import { differences } from '../../../lab/torture/cluster/databases.ts'
import { startCluster, type TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { command } from '../../e2e/commands.ts'
import { kill } from '../../e2e/outages.ts'
import {
  correct,
  groups,
  refused,
  statusIn,
  untilHalted,
  withBugInLast,
  writePoison,
} from './halted-member.ts'

let cluster: TestCluster

beforeAll(async () => {
  cluster = await startCluster(withBugInLast)
  await writePoison(cluster)
  for (const group of groups) await untilHalted(cluster, group)
})
afterAll(() => cluster?.remove())

type Operator = ReturnType<typeof connectToProducts>['operator']

const soon = () => ({ atUnixMs: Date.now() + 60_000 })

/** The others learn of a halt up to a heartbeat later than the halted member shows it. */
const untilOthersKnow = {
  /** Every datagram of member 2 tells of its halt. */
  async customers() {
    const haltedByMs = performance.now()
    await eventually(async () => {
      const sinceMs = performance.now() - haltedByMs
      for (const { replication } of (await statusIn(cluster, 'customers')).slice(0, 2)) {
        expect(replication?.members.find(({ id }) => id === 2)?.lastHeardMsAgo).toBeLessThan(
          sinceMs,
        )
      }
    })
  },
  /** A leader that knows of the halt refuses to hand over to member 2. A transfer can be undone. */
  products: (operator: Operator) =>
    eventually(async () => {
      const lead = (id: number) =>
        operator.administer({ kind: 'transfer', to: memberId(id) }, soon())
      await lead(0)
      await expect(lead(2)).rejects.toThrow('member 2 has halted')
    }),
}

it.each(groups)('%s itself refuses, when it is asked without the command', async (group) => {
  const whole = existingCluster(cluster.directory.path)
  const connection = (group === 'customers' ? connectToCustomers : connectToProducts)(whole)
  onTestFinished(connection.close)
  await untilOthersKnow[group](connection.operator)
  const removal = { kind: 'remove', id: memberId(1) } as const
  // A forming view is refused with another message.
  await eventually(() =>
    expect(connection.operator.administer(removal, soon())).rejects.toThrow('member 2 has halted'),
  )
})

it.each(groups)('no healthy member of %s is removed or wiped', async (group) => {
  expect(await command(cluster, 'members', group, 'remove', '1')).toMatchObject(refused)
  expect(await command(cluster, 'wipe', `${group}-1`)).toMatchObject(refused)
  // A halt is not stored, so the restarted member looks well for a moment.
  kill(cluster, `${group}-2`)
  cluster.directory.release(`${group}-2`)
  expect(await command(cluster, 'members', group, 'remove', '0')).toMatchObject({ status: 1 })
  await untilHalted(cluster, group)
})

it.each(groups)('no healthy member of %s is restarted in a roll', async (group) => {
  const { pid } = cluster.process(`${group}-0`)
  const roll = await command(cluster, 'restart', '--rolling', `${group}-0`, '--timeout', '1')
  expect(roll).toMatchObject({ status: 1, stderr: expect.stringContaining('2: it has halted') })
  expect(cluster.process(`${group}-0`).pid).toBe(pid)
})

it('a backup is read from the members that have gone on', async () => {
  const path = join(cluster.directory.path, 'backup.gz')
  const run = await cluster.agoraMeanwhile(['backup', path])
  expect(run.status, run.stderr).toBe(0)
})

it('a products member that halts after a wipe gets no vote until it goes on', async () => {
  const members = (...words: string[]) => command(cluster, 'members', 'products', ...words)
  const roleOfLast = async () => (await statusIn(cluster, 'products'))[2]?.role
  expect(await members('transfer-leadership', '--to', '0')).toMatchObject({ status: 0 })
  expect(await members('transfer-leadership', '--to', '2')).toMatchObject(refused)
  expect(await command(cluster, 'wipe', 'products-2')).toMatchObject({ status: 0 })
  // The log is so short that the member applies it from its start.
  expect((await members('replace', '2')).stderr).toContain('Not finished: member 2 has halted')
  expect(await roleOfLast()).toBe('joining')

  correct(cluster.directory.path, 'products-2')
  const roll = await command(cluster, 'restart', '--rolling', 'products-2', '--timeout', '180')
  expect(roll.status, roll.stderr).toBe(0)
  await eventually(async () => expect(await roleOfLast()).toBe('voter'))
  expect(await differences(cluster, 'products')).toEqual([])
})

it('the secret cannot change while a member has halted, also after a stop', async () => {
  await cluster.stop()
  const secret = { CLUSTER_SECRET: 'a-secret-that-is-new', CLUSTER_SECRET_CHANGED: 'yes' }
  const env = { ...process.env, ...secret, DATA_DIR: cluster.directory.path }
  const argv = [assetPath('dist/launcher/main.js'), 'up']
  const up = spawnSync(process.execPath, argv, { env, encoding: 'utf8', timeout: 180_000 })
  // The message leaves out products-2, which has gone on.
  expect(up.stderr).toContain('because customers-2 had halted')
  expect(up.status).toBe(1)
})

it('a start names a member that has halted alone, and opens without it', async () => {
  await cluster.start()
  expect(cluster.said()).toContain('customers-2 has halted at position')
  await untilHalted(cluster, 'customers')
})

it('a customers member that has halted can be removed', async () => {
  const run = await command(cluster, 'members', 'customers', 'remove', '2', '--purge')
  expect(run.status, run.stderr).toBe(0)
  await writePoison(cluster)
  expect(await differences(cluster, 'customers')).toEqual([])
})
