/** Faults of single processes. */
import { join } from 'node:path'
import { pick, type Random, shuffled } from '../../../common/random.ts'
import { readReplication } from '../../../operations/cluster/status/status.ts'
import { findPostmasterIn } from '../../../platform/postgres/embedded/postmaster.ts'
import { sendSignal, waitFor } from '../../../platform/postgres/processes.ts'
import { type InjectedFault, namesIn, signal, type TortureCluster } from '../cluster/cluster.ts'

const groups = ['buyers', 'sellers', 'payment', 'customers', 'products', 'partners'] as const

export function kill(cluster: TortureCluster, random: Random): InjectedFault {
  const victims = pick(
    [
      ...groups.map((group) => () => [oneOf(cluster, group, random)]),
      () => namesIn(cluster, 'buyers'),
      () => ['buyers', 'payment', 'products', 'customers'].map((g) => oneOf(cluster, g, random)),
    ],
    random,
  )()
  for (const name of victims) signal(cluster, name, 'SIGKILL')
  return { what: `kill -9 of ${victims.join(', ')}`, disturbs: victims }
}

export function pause(cluster: TortureCluster, random: Random): InjectedFault {
  const victims = pick(
    [
      ...groups.map((group) => () => [oneOf(cluster, group, random)]),
      () => [oneOf(cluster, 'buyers', random), oneOf(cluster, 'products', random)],
      () => [oneOf(cluster, 'customers', random), oneOf(cluster, 'products', random)],
    ],
    random,
  )()
  // Not by name, which may soon be that of a member's successor.
  const pids = victims.flatMap((name) => cluster.pidOf(name) ?? [])
  for (const pid of pids) sendSignal(pid, 'SIGSTOP')
  return {
    what: `SIGSTOP of ${victims.join(', ')}`,
    disturbs: victims,
    end: () => {
      for (const pid of pids) sendSignal(pid, 'SIGCONT')
    },
  }
}

/** Kills PostgreSQL only. The process of the replica must cope with that. */
export async function killDatabases(
  cluster: TortureCluster,
  random: Random,
): Promise<InjectedFault> {
  const victims = pick(
    [
      () => [oneOf(cluster, 'customers', random)],
      () => [oneOf(cluster, 'products', random)],
      () => [oneOf(cluster, 'customers', random), oneOf(cluster, 'products', random)],
    ],
    random,
  )()
  await Promise.all(victims.map((name) => killDatabaseOf(cluster, name)))
  return { what: `kill -9 of PostgreSQL of ${victims.join(', ')}`, disturbs: victims }
}

/** Waits for one, but not if other faults leave the group without a majority for long. */
export async function killLeader(cluster: TortureCluster): Promise<InjectedFault> {
  let victims: string[] = []
  const findLeader = async (): Promise<boolean> => {
    const running = cluster
      .processes()
      .filter(({ group, name }) => group === 'products' && cluster.pidOf(name))
    const states = await Promise.all(running.map(readReplication))
    victims = running
      .filter((_, n) => states[n]?.replication?.protocolDetails.role === 'leader')
      .map(({ name }) => name)
    return victims.length > 0 || running.length === 0
  }
  await waitFor(findLeader, { timeoutMs: 30_000, pollMs: 500 })
  for (const name of victims) signal(cluster, name, 'SIGKILL')
  return { what: `kill -9 of the leader: ${victims.join(', ') || 'none'}`, disturbs: victims }
}

/** Replicas of both groups, with their PostgreSQL. One group is left without a majority. */
export async function killHalf(cluster: TortureCluster, random: Random): Promise<InjectedFault> {
  const replicas = shuffled(
    [...namesIn(cluster, 'customers'), ...namesIn(cluster, 'products')],
    random,
  )
  const victims = replicas.slice(0, replicas.length / 2).sort()
  await Promise.all(victims.map((name) => killDatabaseOf(cluster, name)))
  for (const name of victims) signal(cluster, name, 'SIGKILL')
  return { what: `kill -9 of ${victims.join(', ')}, databases too`, disturbs: victims }
}

export async function killEverything(cluster: TortureCluster): Promise<InjectedFault> {
  const replicas = [...namesIn(cluster, 'customers'), ...namesIn(cluster, 'products')]
  // Otherwise the end of a replica would shut its PostgreSQL down properly.
  await Promise.all(replicas.map((name) => killDatabaseOf(cluster, name)))
  const everything = cluster.processes().map(({ name }) => name)
  for (const name of everything) signal(cluster, name, 'SIGKILL')
  return { what: 'kill -9 of everything at once, databases too', disturbs: everything }
}

/** The other marketplace hangs, or one of its processes is killed. */
export function disturbNeighbour({ neighbour }: TortureCluster, random: Random): InjectedFault {
  const name = pick(['buyer-0', 'products-0'], random)
  const how = pick(['SIGSTOP', 'SIGKILL'] as const, random)
  const { pid } = neighbour.process(name)
  if (pid !== undefined) sendSignal(pid, how)
  const end = async (): Promise<void> => {
    if (pid !== undefined && how === 'SIGSTOP') sendSignal(pid, 'SIGCONT')
    const { status, stdout } = await neighbour.agoraMeanwhile(['status', '--wait', '500'])
    if (status !== 0) throw new Error(stdout)
  }
  return { what: `${how} of ${name} of the other marketplace`, disturbs: [], end }
}

/** Does nothing if no PostgreSQL is running there. */
async function killDatabaseOf({ report }: TortureCluster, name: string): Promise<void> {
  const postmaster = await findPostmasterIn(join(report.dataDir, name))
  if (postmaster !== undefined) sendSignal(postmaster.pid, 'SIGKILL')
}

function oneOf(cluster: TortureCluster, group: string, random: Random): string {
  return pick(namesIn(cluster, group), random)
}
