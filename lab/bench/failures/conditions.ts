/** The conditions under which `./agora bench failures` measures, and whom each of them kills. */
import { pick, type Random } from '../../../common/random.ts'
import { readStatus } from '../../../operations/cluster/status/status.ts'
import type { Target } from '../marketplace/cluster.ts'
import type { Crowd } from '../marketplace/crowd.ts'

export type Scene = { readonly target: Target; readonly crowd: Crowd; readonly random: Random }

export type Condition = {
  readonly name: string
  /** The names of the processes to kill. */
  victims(scene: Scene): Promise<string[]> | string[]
}

/** By the word that selects it. Servers prefer the first customers replica, so it is missed most. */
export const conditions = {
  nobody: { name: 'no failure', victims: () => [] },
  servers: { name: 'two servers fail', victims: serversInUse },
  follower: { name: 'a follower fails', victims: (scene) => oneReplica('follower', scene) },
  leader: { name: 'the leader fails', victims: (scene) => oneReplica('leader', scene) },
  customers: {
    name: 'a customers replica fails',
    victims: ({ target }) => [`customers-${target.cluster.config.customerDbs[0]?.id}`],
  },
} as const satisfies Record<string, Condition>

export type ConditionName = keyof typeof conditions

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
