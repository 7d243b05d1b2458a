/** An operator changes the members of a group, while other faults go on. */
import { pick, type Random } from '../../../common/random.ts'
import { type DatabaseGroup, serviceOf } from '../../../operations/cluster/plan.ts'
import { type FaultKind, type TortureCluster, teamsOf } from '../cluster/cluster.ts'

/** On one machine, a higher id would have a port of the next group. */
const idsMax = 20

/** The group has one member more while the fault lasts. Then one of the others is removed. */
export function exchangeMember(group: DatabaseGroup): FaultKind['inject'] {
  return (cluster, random) => {
    const { team, names } = someTeam(cluster, group, random)
    const highest = Math.max(...names.map((name) => Number(name.split('-')[1])))
    const [added = ''] = Array.from({ length: idsMax }, (_, n) => (highest + 1 + n) % idsMax)
      .map((id) => `${team}-${id}`)
      .filter((name) => !names.includes(name))
    const removed = pick(names, random)
    const adding = cluster.members.add(added)
    adding.catch(() => undefined)
    const end = (): Promise<void> => adding.then(() => cluster.members.remove(removed))
    return { what: `${added} added, and ${removed} removed`, disturbs: [added], end }
  }
}

export function moveMember(group: DatabaseGroup): FaultKind['inject'] {
  return (cluster, random) => {
    const name = pick(someTeam(cluster, group, random).names, random)
    const moving = cluster.members.move(name)
    moving.catch(() => undefined)
    return { what: `${name} replaced at another address`, disturbs: [name], end: () => moving }
  }
}

function someTeam(
  cluster: TortureCluster,
  group: DatabaseGroup,
  random: Random,
): { readonly team: string; readonly names: readonly string[] } {
  const team = pick(teamsOf(cluster, group), random)
  const members = cluster.processes().filter((one) => serviceOf(one) === team)
  return { team, names: members.map(({ name }) => name) }
}
