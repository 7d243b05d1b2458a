/** The conditions under which `./agora bench failures` measures, and whom each of them kills. */
import { pick, type Random } from '../../../common/random.ts'
import type { ClusterConfig } from '../../../operations/cluster/config.ts'
import { readStatus } from '../../../operations/cluster/status/status.ts'
import type { Target } from '../marketplace/cluster.ts'
import type { Crowd } from '../marketplace/crowd.ts'

export type Scene = { readonly target: Target; readonly crowd: Crowd; readonly random: Random }

export type Condition = {
  readonly name: string
  /** The names of the processes to kill. */
  victims(scene: Scene): Promise<string[]> | string[]
  /** What a marketplace needs to survive that, if it lacks it. */
  lacks(layout: Layout): string | undefined
}

export type Layout = Pick<Target, 'sellers' | 'buyers'> &
  Pick<ClusterConfig, 'engines' | 'customerDbs' | 'productGroups'>

/** By the word that selects it. Servers prefer the first customers replica, so it is missed most. */
export const conditions = {
  nobody: { name: 'no failure', victims: () => [], lacks: () => undefined },
  servers: { name: 'two servers fail', victims: serversInUse, lacks: lacksServers },
  follower: {
    name: 'a follower fails',
    victims: (scene) => oneReplica('follower', scene),
    lacks: lacksProducts,
  },
  leader: {
    name: 'the leader fails',
    victims: (scene) => oneReplica('leader', scene),
    lacks: lacksProducts,
  },
  customers: {
    name: 'a customers replica fails',
    victims: ({ target }) => [`customers-${target.cluster.config.customerDbs[0]?.id}`],
    lacks: ({ engines, customerDbs }) => lacksReplicas('customers', engines, [customerDbs]),
  },
} as const satisfies Record<string, Condition>

export type ConditionName = keyof typeof conditions

/** Throws unless the marketplace can survive each of these conditions. */
export function refuseImpossible(wanted: readonly ConditionName[], layout: Layout): void {
  const possible = wanted.filter((word) => conditions[word].lacks(layout) === undefined)
  if (possible.length === wanted.length) return
  const reasons = wanted
    .filter((word) => !possible.includes(word))
    .map((word) => `"${conditions[word].name}" needs ${conditions[word].lacks(layout)}.`)
  const advice = `To measure without that: --fail ${possible.join() || 'nobody'}`
  throw new Error([...reasons, `Nobody was killed. ${advice}`].join('\n'))
}

function lacksServers({ sellers, buyers }: Layout): string | undefined {
  if (sellers.length >= 2 && buyers.length >= 2) return undefined
  const found = `${sellers.length} and ${buyers.length}`
  return `2 seller servers and 2 buyer servers, but this marketplace has ${found}`
}

function lacksProducts({ engines, productGroups }: Layout): string | undefined {
  return lacksReplicas('products', engines, productGroups)
}

function lacksReplicas(
  kind: keyof Layout['engines'],
  engines: Layout['engines'],
  groups: readonly (readonly unknown[])[],
): string | undefined {
  if (engines[kind] === 'postgres') return `${kind} replicas, but their engine is postgres`
  const fewest = Math.min(...groups.map(({ length }) => length))
  return fewest >= 3
    ? undefined
    : `3 ${kind} replicas, but a group of this marketplace has ${fewest}`
}

/** Those of the first seller and the first buyer. A single client would not notice any other. */
function serversInUse({ target, crowd }: Scene): string[] {
  const used = crowd.servers()
  const placeIn = (all: readonly string[]) =>
    all.indexOf(used.find((url) => all.includes(url)) ?? '')
  return [`seller-${placeIn(target.sellers)}`, `buyer-${placeIn(target.buyers)}`]
}

async function oneReplica(role: string, { target, random }: Scene): Promise<string[]> {
  const members = await readStatus(target.cluster, 'products')
  const found = members.filter(({ replication }) => replication?.protocolDetails.role === role)
  if (found.length === 0) throw new Error(`The products group has no ${role}.`)
  return [pick(found, random).name]
}
