/** Which process runs on which machine. */
import { type Group, groupCalled } from '../../../operations/cluster/plan.ts'
import { type MemberId, memberId } from '../../../common/member.ts'

/** From names such as `customers-0` and `payment` to hosts, spelt as parseHostPort() does. */
export type Placement = ReadonlyMap<string, string>

/** `products2` for `products2-0`, `seller` for `seller-1`. */
export function kindOf(name: string): string {
  return name.replace(/-\d+$/, '')
}

/** Under which `./agora start-server-group` a process runs. */
export function groupOf(name: string): Group {
  return groupCalled(kindOf(name).replace(/\d$/, '')) ?? 'partners'
}

export function numberOf(name: string): MemberId {
  return memberId(Number(/\d+$/.exec(name)?.[0] ?? 0))
}

export function namesAt(placement: Placement, host: string): string[] {
  return [...placement.keys()].filter((name) => placement.get(name) === host)
}

export function placementWhere(placement: Placement, fits: (name: string) => boolean): Placement {
  return new Map([...placement].filter(([name]) => fits(name)))
}

/** The hosts of one group of replicas, by id. */
export function replicasOf(placement: Placement, group: string): Map<MemberId, string> {
  const ofGroup = [...placement].filter(([name]) => kindOf(name) === group)
  return new Map(ofGroup.map(([name, host]) => [numberOf(name), host]))
}
