/** What an operator does to a marketplace that is in use, with the commands of docs/. */
import { pick, type Random } from '../../../common/random.ts'
import type { DatabaseGroup } from '../../../operations/cluster/plan.ts'
import {
  type FaultKind,
  type Host,
  type InjectedFault,
  namesAt,
  namesIn,
  type TortureCluster,
} from '../cluster/cluster.ts'
import { insist, wipeDisk } from '../cluster/members.ts'

/** The command waits while other faults take too much away. */
export function restartInTurn(cluster: TortureCluster, random: Random): InjectedFault {
  const group = pick(['customers', 'products', 'sellers', 'buyers'], random)
  const names = namesIn(cluster, group)
  const hasSome = ({ address }: Host): boolean =>
    namesAt(cluster, address).some((name) => names.includes(name))
  const restarting = (async () => {
    for (const host of cluster.hosts.filter(hasSome)) {
      // Its member may move away meanwhile.
      await insist(host, `restart --rolling ${group}`, () => !hasSome(host))
    }
    await cluster.untilReady(names)
  })()
  restarting.catch(() => undefined)
  return { what: `a rolling restart of the ${group}`, disturbs: [], end: () => restarting }
}

/** A member of the customers group returns by itself. One of the products group is replaced. */
export function wipe(group: DatabaseGroup): FaultKind['inject'] {
  return (cluster, random) => {
    const name = pick(namesIn(cluster, group), random)
    const host = cluster.hosts.find(({ address }) => namesAt(cluster, address).includes(name))
    if (host === undefined) throw new Error(`${name} is on no machine`)
    // The schedule waits until it is ready.
    const wiping = wipeDisk(host, name)
    wiping.catch(() => undefined)
    const end = async (): Promise<void> => {
      await wiping
      if (group === 'products') await replaceMember(host, name)
    }
    return { what: `./agora wipe ${name}`, disturbs: [name], end }
  }
}

export function replaceMember(host: Host, name: string): Promise<void> {
  const [group, id] = name.split('-')
  return insist(host, `members ${group} replace ${id}`)
}
