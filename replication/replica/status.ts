/** What a replica reports about itself and its group, for people and dashboards. */
import type { MemberId } from '../../common/member.ts'
import type { Unsaved } from '../backup/tail.ts'
import type { CheckStatus } from '../consistency-check/comparison.ts'
import type { PassStatus } from '../consistency-check/passes.ts'
import type { DataSettings, GroupStatus } from '../replicated-log.ts'
import { stateVersion } from '../state-machine/versions.ts'
import type { TransferProgress } from '../transfer/state-transfer.ts'
import type { ServiceContext } from './plan.ts'
import type { StatusDetails } from './watch/details.ts'

/** `StatusRequest` and `StatusReply` of platform/rpc/shared.proto. */
export type StatusRequest = { readonly metrics: boolean; readonly details?: boolean }
export type StatusReply = { readonly json: string; readonly metrics: string }

type Reported = GroupStatus & TransferProgress & StatusDetails

export type ReplicaStatus = Reported & {
  readonly groupTimeMs: number
  /** The date that new rows get, Unix ms. */
  readonly dateMs: number
  /** The clock of this machine. */
  readonly clockUnixMs: number
  /** Of its program. */
  readonly stateVersion: number
  /** In which its group writes commands. */
  readonly groupVersion: number
  /** The latest comparison of the replicas' rows. */
  readonly lastCheck?: CheckStatus
  /** Undefined for a shared database. */
  readonly checkPass?: PassStatus
  /** What PostgreSQL has said about a damaged table or index of this replica. */
  readonly damage?: string
  /** Undefined unless the changes follow a backup. */
  readonly unsaved?: Unsaved | undefined
}

/** A ReplicaStatus as JSON, and the metrics if the request asks for them. */
export async function statusReply(
  context: Pick<
    ServiceContext<never>,
    'log' | 'groupTimeMs' | 'dateMs' | 'groupVersion' | 'metrics' | 'lastCheck' | 'details'
  >,
  request: StatusRequest,
): Promise<StatusReply> {
  const details = request.details ? await context.details() : {}
  const lastCheck = context.lastCheck()
  const status: ReplicaStatus = {
    ...context.log.status(),
    ...details,
    groupTimeMs: context.groupTimeMs(),
    dateMs: context.dateMs(),
    clockUnixMs: Date.now(),
    stateVersion,
    groupVersion: context.groupVersion(),
    ...(lastCheck === undefined ? {} : { lastCheck }),
  }
  return {
    json: JSON.stringify(status),
    metrics: request.metrics ? await context.metrics.metrics() : '',
  }
}

/** As far as this replica knows. Not for a shared database, which decides alone. */
export function votersIn({ protocol, members }: GroupStatus): MemberId[] {
  const hasVote = ({ role }: Readonly<Record<string, unknown>>): boolean =>
    protocol === 'sequencer' ? role !== 'joining' : role === 'voter' || role === 'leader'
  return members.filter(({ details }) => hasVote(details)).map(({ id }) => id)
}

/**
 * Why this replica is not a member of its group (its disk was lost, it was removed, it is new),
 * and what to do about it, for a person. Undefined: it is a member, or its protocol does not tell.
 */
export function notMemberReason({ protocolDetails }: GroupStatus): string | undefined {
  const { outside } = protocolDetails
  return typeof outside === 'string' ? outside : undefined
}

/** Where the settings have members, it names those that vote now. */
export function withDataSettings(status: GroupStatus, settings: DataSettings): GroupStatus {
  const hasVoters = settings.members !== undefined && status.protocol === 'sequencer'
  return { ...status, madeWith: hasVoters ? { ...settings, members: votersIn(status) } : settings }
}
