/** A marketplace as `npm start` makes it loses its Raft leader. rules/full-size.test.ts has more. */
import { afterAll, beforeAll, expect, it } from 'vitest'
import { eventually } from '../../platform/until.ts'
import { startCluster, type TestCluster } from '../../lab/torture/cluster/temporary-cluster.ts'
import { differences } from '../../lab/torture/cluster/databases.ts'
import { expectNoDifferences } from './audit.ts'
import { manualTests } from './manual.ts'
import { memberWithRole, untilReady } from './outages.ts'
import { patientWith } from './patience.ts'
import { startWorkload, type Workload, moreWork } from './workload.ts'
import { existingCluster } from '../../operations/cluster/cluster.ts'
import { findLeader } from '../../operations/cluster/control/leader.ts'

let cluster: TestCluster
let workload: Workload | undefined

beforeAll(async () => {
  cluster = await startCluster({
    environment: { ARGON2_MEMORY_KIB: '1024', ...patientWith('recovery') },
  })
})
afterAll(async () => {
  await workload?.stop()
  await cluster?.remove()
})

/** With rests, so that the clients leave the processor to the processes that start. */
const traders = { sellers: 1, buyers: 3, restMs: 400 }

it('status shows that all 19 processes are ready', () => {
  const { stdout } = cluster.agora(['status', '-o', 'json', '--wait', '240'])
  const processes: { probe: { ready: boolean } }[] = JSON.parse(stdout)
  expect(processes).toHaveLength(19)
  expect(processes.every(({ probe }) => probe.ready)).toBe(true)
})

manualTests(() => cluster)

it('kill -9 of the Raft leader only delays calls, and nothing is lost [E4, L12]', async () => {
  workload = await startWorkload(cluster.report, traders)
  await moreWork(workload)
  let killed: unknown
  // On a busy machine, the lead may change between two looks.
  await eventually(async () => {
    killed = await findLeader(existingCluster(cluster.directory.path))
    expect(killed).toBe(await memberWithRole(cluster, 'leader'))
  })
  cluster.signal(String(killed), 'SIGKILL')
  // The supervisor starts it again.
  await untilReady(cluster, String(killed))
  await moreWork(workload)
  await workload.stop()
  expect(workload.failures).toEqual([])
  expect(await workload.audit()).toEqual([])
  await expectNoDifferences(cluster)
  for (const group of ['customers', 'products'])
    expect(await differences(cluster, group)).toEqual([])
})
