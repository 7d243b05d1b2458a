/** What members tell each other outside of views: their joins, and what follows from them. */
import type { MemberId } from '../../../common/member.ts'
import { ticksOf } from '../config.ts'
import { isEmptyDisk } from '../log/disk-format.ts'
import type { Node } from '../node.ts'
import { compareViewIds, type Incarnation, incarnationIn } from '../view.ts'
import type { JoinRecord, MemberCondition } from '../wire/message.ts'
import { viewOf } from './states.ts'
import { maskOf } from '../configuration.ts'

export function recentJoins({ failureTimeoutTicks, joinTable, now }: Node): JoinRecord[] {
  return joinTable.records(now, failureTimeoutTicks)
}

export function ownJoin(node: Node, choice: readonly MemberId[] = []): JoinRecord {
  const { damping, failureTimeoutTicks, hardState, joinTable, log, now, self, voters } = node
  node.joinNumber += 1
  return {
    member: self,
    incarnation: hardState.incarnation,
    number: node.joinNumber,
    condition: conditionOf(node),
    promised: hardState.promised,
    installed: hardState.installed?.id,
    receivedUpTo: log.receivedUpTo,
    hears: joinTable.heard(now, failureTimeoutTicks),
    choice: maskOf(voters, choice),
    damped: maskOf(voters, damping.damped(now)),
  }
}

export function conditionOf(node: Node): MemberCondition {
  const { hardState, isLeaving } = node
  if (isLeaving) return 'leaving'
  if (hardState.isRecovering) return 'recovering'
  if (isEmptyDisk(hardState)) return 'empty'
  return isLagging(node) ? 'lagging' : 'intact'
}

/** So far behind that the others should not wait for this member. */
export function isLagging(node: Node): boolean {
  const { config, delivery, hardState, isCaughtUp, log, reportedStableUpTo } = node
  const lagMaxEntries = isCaughtUp ? 2 * config.joinLagMaxEntries : config.joinLagMaxEntries
  if (reportedStableUpTo - log.receivedUpTo > lagMaxEntries) return true
  if (isStillApplying(node) && delivery.backlogEntries > 2 * lagMaxEntries) return true
  // Gathering members order nothing new, so they can wait for a member that misses more.
  return recentJoins(node).some(({ installed, receivedUpTo }) => {
    const isBase = compareViewIds(installed, hardState.installed?.id) >= 0
    return isBase && receivedUpTo - log.receivedUpTo > config.gatherLagMaxEntries
  })
}

/**
 * While a member applies what it has fetched, it would be slow to answer a proposal and to take its
 * turn. But only a view slows down for a member that cannot keep up, so this wait has a limit.
 */
function isStillApplying({ config, now, state }: Node): boolean {
  if (state.kind !== 'gather' || state.catchUp === undefined) return false
  return now - state.sinceTick < ticksOf(config.applyOutsideMaxMs, config)
}

/** The highest incarnation of a member that this one has heard, fenced, promised or logged. */
export function knownIncarnation(node: Node, member: MemberId): Incarnation {
  const { hardState, joinTable, log, state } = node
  const known = [
    hardState.fenced.get(member),
    joinTable.incarnationOf(member),
    log.order.highestIncarnation(member),
    incarnationIn(hardState.installed, member),
    incarnationIn(viewOf(state), member),
  ]
  return Math.max(...known.map((one) => one ?? 0)) as Incarnation
}

/**
 * The log names a higher incarnation of this member: its disk was lost, and its clock was set
 * back. In the present incarnation none of its requests would be ordered.
 */
export function isSuperseded({ hardState, log, self }: Node): boolean {
  return (log.order.highestIncarnation(self) ?? 0) > hardState.incarnation
}
