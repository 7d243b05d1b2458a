/** Finds the member of a group that has come furthest. It needs no majority. */
import { setTimeout as sleep } from 'node:timers/promises'
import { z } from 'zod'
import { AppError } from '../../../common/errors.ts'
import { formatMember, type Member } from '../../../common/host-port.ts'
import { type MemberId, quorumOf } from '../../../common/member.ts'
import { nameOf } from '../../../replication/halt/halt.ts'
import type { ReplicaStatus } from '../../../replication/replica/status.ts'
import { UsageError } from '../../../roles/cli/failures.ts'
import type { Cluster } from '../../cluster/cluster.ts'
import { formatList } from '../../cluster/format.ts'
import { presentMembers } from '../../cluster/groups/present.ts'
import { planReplica, type ReplicaGroup } from '../../cluster/plan.ts'
import { askReplica } from '../../cluster/status/status.ts'

export type Answer = {
  readonly name: string
  readonly member: Member
  /** Undefined: it does not answer. */
  readonly status: ReplicaStatus | undefined
}

export type Survivor = Answer & { readonly status: ReplicaStatus }

/** The lists have the names of members. */
export type Survey = {
  readonly best: Survivor | undefined
  readonly takesWrites: boolean
  /** The position at which the best survivor has halted, if it has. */
  readonly haltedAt?: string
  /** The end of the longest log. */
  readonly loggedIndex: number
  readonly silent: readonly string[]
  readonly empty: readonly string[]
  readonly diverged: readonly string[]
  /** They answer with data, but the group has gone on without them. */
  readonly removed: readonly string[]
  /** Tables in which the members differ, without a majority that says who is right. */
  readonly disputed: readonly string[]
}

const statusTimeoutMs = 5_000
const applyWithinMs = 30_000
const pollMs = 300

/** First lets the survivors apply what they know to be agreed on. Throws UsageError. */
export async function surveyGroup(cluster: Cluster, group: ReplicaGroup): Promise<Survey> {
  for (const giveUpAtMs = performance.now() + applyWithinMs; ; await sleep(pollMs)) {
    const answers = await askAll(cluster, group)
    const survey = surveyOf(answers)
    const isApplying = answers.some(
      ({ status }) => status && status.halt === undefined && agreedIn(status) > status.appliedIndex,
    )
    if (survey.takesWrites || !isApplying || performance.now() > giveUpAtMs) return survey
  }
}

/** Also the listed ones without a seat: a group that was formed anew has none for the survivors. */
async function askAll({ config }: Cluster, group: ReplicaGroup): Promise<Answer[]> {
  const all = [...(await presentMembers(config, group)), ...group.members]
  const members = [...new Map(all.map((member) => [formatMember(member), member])).values()]
  const answers = await Promise.all(
    members.map(async (member): Promise<Answer> => {
      const plan = planReplica(config, group, member)
      const about = { name: plan.name, member }
      try {
        const { json } = await askReplica(plan, { metrics: false, timeoutMs: statusTimeoutMs })
        return { ...about, status: JSON.parse(json) as ReplicaStatus }
      } catch (error) {
        if (!(error instanceof AppError)) throw error
        return { ...about, status: undefined }
      }
    }),
  )
  // Of a member that has moved, both addresses were asked.
  const applied = ({ status }: Answer): number => status?.appliedIndex ?? -1
  const byName = new Map(
    answers.sort((a, b) => applied(a) - applied(b)).map((one) => [one.name, one]),
  )
  return [...byName.values()].sort((a, b) => a.member.id - b.member.id)
}

/**
 * A member applies only what its group has agreed on. So of two members of one group, the one with
 * the higher position has all that the other has. A removed member stops where its group went on,
 * so it is no survivor by itself. Throws UsageError if they are not of one group.
 */
export function surveyOf(answers: readonly Answer[]): Survey {
  const heard = answers.filter((answer): answer is Survivor => answer.status !== undefined)
  const checks = heard.flatMap(({ status }) => status.lastCheck ?? [])
  const outvoted = new Set(
    checks.flatMap(({ differing, diverged = [] }) => [
      ...differing.map(({ member }) => member),
      ...diverged,
    ]),
  )
  const withData = heard.filter(({ status }) => status.appliedIndex > 0)
  const agreeing = withData
    .filter(({ status }) => !outvoted.has(status.self))
    .sort((a, b) => b.status.appliedIndex - a.status.appliedIndex)
  refuseTwoGroups(agreeing)
  const { isRemoved, voters = answers.length } = lineageOf(agreeing.map(({ status }) => status))
  const isMember = ({ member }: Answer): boolean => !isRemoved(member.id)
  const sound = agreeing.filter(isMember)
  const [first] = sound
  const best =
    first &&
    (agreeing.find(({ status }) => status.appliedIndex > first.status.appliedIndex) ?? first)
  const without = (all: readonly Answer[], some: readonly Answer[]): string[] =>
    all.filter((one) => !some.includes(one)).map(({ name }) => name)
  const split = checks.filter(({ outcome }) => outcome === 'split')
  const halt = best?.status.halt
  return {
    best,
    ...(halt && { haltedAt: nameOf(halt) }),
    // Members accept writes for some seconds after they have lost their majority.
    takesWrites: sound.length >= quorumOf(voters) && sound.some(({ status }) => status.writable),
    loggedIndex: Math.max(0, ...sound.map(({ status }) => loggedIn(status))),
    silent: without(answers.filter(isMember), heard),
    empty: without(heard, withData),
    diverged: without(withData, agreeing),
    removed: without(agreeing, sound),
    disputed: [...new Set(split.flatMap(({ tables }) => tables))],
  }
}

/** Empty disks form a group of their own if they are started with a list that has only them. */
function refuseTwoGroups(survivors: readonly Survivor[]): void {
  const related = groupOfFirst(survivors.map(({ status }) => status))
  const own = survivors.filter(({ status }) => related.includes(status))
  const others = survivors.filter((one) => !own.includes(one))
  if (others.length === 0) return
  const [one, other] = [own, others].map((some) => {
    const names = some.map(({ name }) => name)
    const time = new Date(some[0]?.status.groupTimeMs ?? 0).toISOString()
    return `${formatList('replica', names)} with data of ${time}`
  })
  throw new UsageError(
    `These are two different groups: ${one}, and ${other}. One was formed anew, from empty disks, or has only members that were removed. ` +
      'Stop its replicas with ./agora kill NAME, and repeat this command.',
  )
}

/** Those that are of one group with the first. */
function groupOfFirst(all: readonly ReplicaStatus[]): ReplicaStatus[] {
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
  const [a, b] = both.map(({ protocolDetails }) => configurationDetails.parse(protocolDetails))
  return a?.identity && b?.identity ? a.identity === b.identity : !a?.isSealed && !b?.isSealed
}

/** An epoch has one list of members. It takes no writes once it is over, and its log has ended. */
function mayShareEpochs(one: ReplicaStatus, other: ReplicaStatus): boolean {
  const [a, b] = [configurationOf(one), configurationOf(other)]
  if (a.number === b.number) return String(a.ids) === String(b.ids)
  const [earlier, later] = a.number < b.number ? [one, other] : [other, one]
  return !earlier.writable && earlier.appliedIndex <= later.appliedIndex
}

type Lineage = {
  /** Whether the latest configuration has no seat for this member. */
  isRemoved(id: MemberId): boolean
  /** Of the latest configuration. Undefined: no survivor tells. */
  readonly voters: number | undefined
}

/**
 * Tells from the survivors' configurations who was removed from their group. `survivors` must be of
 * one group.
 */
function lineageOf(survivors: readonly ReplicaStatus[]): Lineage {
  const [latest] = survivors.map(configurationOf).sort((a, b) => b.number - a.number)
  return { isRemoved: (id) => latest?.ids?.includes(id) === false, voters: latest?.voters }
}

type Configuration = {
  /** Rises with each change. */
  readonly number: number
  /** Undefined: the member does not tell. */
  readonly ids: readonly unknown[] | undefined
  readonly voters: number | undefined
  readonly disks: readonly unknown[]
}

const configurationDetails = z.object({
  configurationIndex: z.number().optional(),
  epoch: z.number().optional(),
  identity: z.string().nullish(),
  isSealed: z.boolean().optional(),
  configuration: z
    .array(z.object({ id: z.number().optional(), role: z.string().optional(), disk: z.unknown() }))
    .nullish(),
})

function configurationOf({ protocolDetails, madeWith }: ReplicaStatus): Configuration {
  const { configurationIndex, epoch, configuration } = configurationDetails.parse(protocolDetails)
  const ids = configuration?.flatMap(({ id }) => id ?? []) ?? madeWith?.members ?? []
  return {
    number: configurationIndex ?? epoch ?? 0,
    ids: ids.length === 0 ? undefined : ids,
    voters: configuration?.filter(({ role = 'voter' }) => role === 'voter').length,
    disks: configuration?.map(({ disk }) => disk) ?? [],
  }
}

/** Raft's names first. The sequencer counts from 0. */
const logDetails = z.object({
  lastIndex: z.number().optional(),
  commitIndex: z.number().optional(),
  receivedUpTo: z.number().default(-1),
  deliveredUpTo: z.number().default(-1),
})

function agreedIn({ protocolDetails }: ReplicaStatus): number {
  const { commitIndex, deliveredUpTo } = logDetails.parse(protocolDetails)
  return commitIndex ?? deliveredUpTo + 1
}

function loggedIn({ protocolDetails }: ReplicaStatus): number {
  const { lastIndex, receivedUpTo } = logDetails.parse(protocolDetails)
  return lastIndex ?? receivedUpTo + 1
}
