/**
 * Tells from the survivors' configurations which of them were removed from their group, and which
 * belong to another group that empty disks have formed.
 */
import { z } from 'zod'
import type { MemberId } from '../../../common/member.ts'
import type { ReplicaStatus } from '../../../replication/replica/status.ts'

const details = z.object({
  configurationIndex: z.number().optional(),
  epoch: z.number().optional(),
  identity: z.string().nullish(),
  isSealed: z.boolean().optional(),
  configuration: z
    .array(z.object({ id: z.number().optional(), role: z.string().optional(), disk: z.unknown() }))
    .nullish(),
})

type Configuration = {
  /** Rises with each change. */
  readonly number: number
  /** Undefined: the member does not tell. */
  readonly ids: readonly unknown[] | undefined
  readonly voters: number | undefined
  readonly disks: readonly unknown[]
}

function configurationOf({ protocolDetails, madeWith }: ReplicaStatus): Configuration {
  const { configurationIndex, epoch, configuration } = details.parse(protocolDetails)
  const ids = configuration?.flatMap(({ id }) => id ?? []) ?? madeWith?.members ?? []
  return {
    number: configurationIndex ?? epoch ?? 0,
    ids: ids.length === 0 ? undefined : ids,
    voters: configuration?.filter(({ role = 'voter' }) => role === 'voter').length,
    disks: configuration?.map(({ disk }) => disk) ?? [],
  }
}

export type Lineage = {
  /** Whether the latest configuration has no seat for this member. */
  isRemoved(id: MemberId): boolean
  /** Of the latest configuration. Undefined: no survivor tells. */
  readonly voters: number | undefined
}

/** `survivors` must be of one group. */
export function lineageOf(survivors: readonly ReplicaStatus[]): Lineage {
  const [latest] = survivors.map(configurationOf).sort((a, b) => b.number - a.number)
  return { isRemoved: (id) => latest?.ids?.includes(id) === false, voters: latest?.voters }
}

/** Those that are of one group with the first. */
export function groupOfFirst(all: readonly ReplicaStatus[]): ReplicaStatus[] {
  const [first] = all
  if (first === undefined) return []
  const survivors = all.filter((one) => mayShareIdentity(first, one))
  if (first.protocol === 'sequencer') return survivors.filter((one) => mayShareEpochs(first, one))
  // Each change keeps a disk. A member that has missed many changes is linked through the others.
  const own = [first]
  for (const known of own) {
    const { disks } = configurationOf(known)
    const isLinked = (one: ReplicaStatus): boolean =>
      configurationOf(one).disks.some((disk) => disks.includes(disk))
    own.push(...survivors.filter((one) => !own.includes(one) && isLinked(one)))
  }
  return own
}

/** Until an identity is sealed, some members of its group may lack it. */
function mayShareIdentity(...both: readonly [ReplicaStatus, ReplicaStatus]): boolean {
  const [a, b] = both.map(({ protocolDetails }) => details.parse(protocolDetails))
  return a?.identity && b?.identity ? a.identity === b.identity : !a?.isSealed && !b?.isSealed
}

/** An epoch has one list of members. It takes no writes once it is over, and its log has ended. */
function mayShareEpochs(one: ReplicaStatus, other: ReplicaStatus): boolean {
  const [a, b] = [configurationOf(one), configurationOf(other)]
  if (a.number === b.number) return String(a.ids) === String(b.ids)
  const [earlier, later] = a.number < b.number ? [one, other] : [other, one]
  return !earlier.writable && earlier.appliedIndex <= later.appliedIndex
}
