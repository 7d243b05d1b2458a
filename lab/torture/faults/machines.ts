/** Faults of whole machines. */
import { pick, type Random } from '../../../common/random.ts'
import {
  type InjectedFault,
  type Machines,
  namesAt,
  type TortureCluster,
} from '../cluster/cluster.ts'
import { isReplica } from '../cluster/layout.ts'
import type { Machine } from '../cluster/machine.ts'
import { replaceMember } from './operator.ts'

/** The network of the machine fails. Nobody reaches it, not even clients. */
export function cutOff(
  cluster: TortureCluster,
  { all, network }: Machines,
  random: Random,
): InjectedFault {
  const { address } = pick(all, random)
  const disturbs = namesAt(cluster, address)
  const what = `the machine of ${disturbs.join(', ')} cut off from everything, clients too`
  return { what, disturbs, end: network.isolate(address) }
}

/** Everything on the machine ends at once, and it starts again when power returns. */
export async function cutPower(
  cluster: TortureCluster,
  machines: Machines,
  random: Random,
): Promise<InjectedFault> {
  const machine = pick(machines.all, random)
  const disturbs = namesAt(cluster, machine.address)
  const start = await switchOff(machines, machine)
  return { what: `power cut at the machine of ${disturbs.join(', ')}`, disturbs, end: start }
}

/** Only what was durable when it was acknowledged survives this. */
export async function blackOut(
  cluster: TortureCluster,
  machines: Machines,
): Promise<InjectedFault> {
  const starts = await Promise.all(machines.all.map((machine) => switchOff(machines, machine)))
  return {
    what: 'power cut at all machines at once',
    disturbs: cluster.processes().map(({ name }) => name),
    end: () => Promise.all(starts.map((start) => start())),
  }
}

/** Somebody else takes all the room, and gives it back later. */
export function fillDisk(
  cluster: TortureCluster,
  { all }: Machines,
  random: Random,
): InjectedFault {
  const { address, disk } = pick(all, random)
  const disturbs = namesAt(cluster, address)
  disk.fill()
  return { what: `the disk of ${disturbs.join(', ')} full`, disturbs, end: () => disk.free() }
}

/** A machine with databases starts again with an empty disk. */
export async function loseDisk(
  cluster: TortureCluster,
  machines: Machines,
  random: Random,
): Promise<InjectedFault> {
  const candidates = machines.all.filter(({ address }) => {
    const names = namesAt(cluster, address)
    // Nobody else has what the payment service has recorded.
    return names.some(isReplica) && !names.includes('payment')
  })
  const machine = pick(candidates, random)
  const disturbs = namesAt(cluster, machine.address)
  const replicas = disturbs.filter(isReplica)
  const start = await switchOff(machines, machine)
  await machine.replaceDisk()
  return {
    what: `the disk of ${replicas.join(', ')} lost`,
    disturbs,
    end: async () => {
      await start()
      // As docs/operating/members.md says: members of the customers group return by themselves.
      const outside = replicas.filter((name) => name.startsWith('products'))
      for (const name of outside) await replaceMember(machine, name)
    },
  }
}

/**
 * The others get no answer from then on, not even that their connections are closed. Returns a
 * function that starts the machine.
 */
async function switchOff({ network }: Machines, machine: Machine): Promise<() => Promise<void>> {
  const reconnect = network.isolate(machine.address)
  await machine.switchOff()
  return () => {
    reconnect()
    return machine.switchOn()
  }
}
