/** Finds the replicas that `./agora status` shows: those that their group has now. */
import { formatMember, type Member } from '../../../common/host-port.ts'
import {
  groupAmong,
  type KnownGroup,
  strangerAdvice,
  withoutStrangers,
} from '../../../replication/identity/reports.ts'
import { presentSeats, type Seat } from '../../../replication/operator/present-members.ts'
import { type MemberAnswer, parseReport } from '../../../replication/operator/report.ts'
import type { ReplicaStatus } from '../../../replication/replica/status.ts'
import type { Probe } from '../processes/readiness.ts'

/** Neither an `outsider` nor a `removed` process has a seat. */
export type ReplicaRole = Seat['role'] | 'outsider' | 'removed'

type Replica = {
  readonly name: string
  readonly pid: number | undefined
  readonly probe: Probe
  readonly replication: ReplicaStatus | undefined
  readonly role?: ReplicaRole
}

export type GroupOnList = {
  readonly listed: readonly Member[]
  /** The listed ones, and those that this machine has heard of. */
  readonly firstToAsk: readonly Member[]
  /** The members if none of them tells. */
  readonly lastKnown: readonly Member[]
  /** The identity that this machine has pinned for the group. */
  readonly pinned?: string | undefined
}

type Asked<Status> = { readonly member: Member; readonly status: Status }

/** By id. A listed process without a seat is included only while it runs. Each is asked once. */
export async function readGroup<Status extends Replica>(
  { listed, firstToAsk, lastKnown, pinned }: GroupOnList,
  read: (member: Member) => Promise<Status>,
): Promise<Status[]> {
  const asked = new Map<string, Asked<Status>>()
  let seats: Seat[] | undefined
  let group: KnownGroup | undefined
  for (let unasked = firstToAsk; unasked.length > 0;) {
    await Promise.all(
      unasked.map(async (member) => {
        asked.set(formatMember(member), { member, status: await read(member) })
      }),
    )
    group = groupAmong([...asked.values()].map(answerOf), pinned ?? group?.identity)
    for (const [key, one] of asked) asked.set(key, unlessStranger(one, group))
    seats = presentSeats([...asked.values()].map(answerOf), listed)
    unasked = (seats ?? []).filter((seat) => !asked.has(formatMember(seat)))
  }
  const members = seats ?? lastKnown
  const unseated = listed.filter(({ id }) => !members.some((member) => member.id === id))
  return [...members, ...unseated]
    .sort((a, b) => a.id - b.id)
    .flatMap((member): Status[] => {
      const status = asked.get(formatMember(member))?.status
      if (status === undefined) return []
      if (!unseated.includes(member)) {
        const role = seats?.find(({ id }) => id === member.id)?.role
        return [role === undefined ? status : { ...status, role }]
      }
      if (status.pid === undefined && !status.probe.answered) return []
      return [{ ...status, role: status.replication?.appliedIndex === 0 ? 'outsider' : 'removed' }]
    })
}

/** What a replica of another group says of writes, halts and rows is not about this one. */
function unlessStranger<Status extends Replica>(
  asked: Asked<Status>,
  group: KnownGroup | undefined,
): Asked<Status> {
  const [answer] = withoutStrangers([answerOf(asked)], group)
  if (answer?.isStranger !== true) return asked
  const { member, status } = asked
  const advice = group?.isWorking ? `. ${strangerAdvice(status.name)}` : ''
  const reason = `${answer.problem}${advice}`
  const probe = { ...status.probe, ready: false, reason }
  return { member, status: { ...status, probe, replication: undefined } }
}

function answerOf({
  member: { host, port },
  status: { replication },
}: Asked<Replica>): MemberAnswer {
  const report = replication && parseReport(JSON.stringify(replication))
  return { host, port, report, problem: '' }
}
