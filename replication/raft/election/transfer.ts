/**
 * Leadership transfer (dissertation, section 3.10): the leader stops appending, brings its
 * successor up to date, and tells it to campaign at once. If the successor does not take over
 * within an election timeout, the leader goes on as before.
 */
import type { MemberId } from '../../../common/member.ts'
import type { ActionId } from '../../protocol.ts'
import { haltsOf } from '../membership/applying.ts'
import { isActive } from '../replication/progress.ts'
import type { Leader, Raft } from '../state.ts'

/**
 * The other voter with the longest matching log, and a halted one only if there is no other.
 * Undefined if no other voter answers.
 */
export function bestSuccessor(raft: Raft, leader: Leader): MemberId | undefined {
  const fit = [...leader.progress.values()].filter(
    (progress) =>
      raft.voters.includes(progress.member) &&
      isActive(progress, raft.now, raft.options.checkQuorumTicks),
  )
  fit.sort((a, b) => b.matchIndex - a.matchIndex || b.activeTick - a.activeTick)
  const halts = haltsOf(raft)
  return (fit.find(({ member }) => !halts.has(member)) ?? fit[0])?.member
}

export function beginTransfer(
  raft: Raft,
  leader: Leader,
  request: { readonly to: MemberId; readonly action: ActionId | undefined },
): void {
  leader.transfer = { ...request, sinceTick: raft.now, told: false }
  leader.waitingMembers.add(request.to)
}

/** Called for each Ready. Tells the successor to campaign once it has the whole log. */
export function driveTransfer(raft: Raft, leader: Leader): void {
  const { transfer } = leader
  if (transfer === undefined || transfer.told) return
  const progress = leader.progress.get(transfer.to)
  if (progress === undefined || progress.matchIndex < raft.log.lastIndex) return
  transfer.told = true
  raft.outbox.send.push({ to: transfer.to, message: { kind: 'timeoutNow', term: raft.term } })
}

/** A tick of a leader. */
export function tickTransfer(raft: Raft, leader: Leader): void {
  const { transfer } = leader
  if (transfer !== undefined) {
    const overdue = raft.now - transfer.sinceTick > raft.options.electionMaxTicks
    if (overdue) abandonTransfer(raft, leader, `Member ${transfer.to} did not take over in time.`)
    return
  }
  if (raft.stoppingSince === undefined) return
  const to = bestSuccessor(raft, leader)
  if (to !== undefined) beginTransfer(raft, leader, { to, action: undefined })
}

export function abandonTransfer(raft: Raft, leader: Leader, message: string): void {
  const { transfer } = leader
  leader.transfer = undefined
  if (transfer?.action === undefined) return
  // Once the successor was told to campaign, it may still do so.
  const error = { code: 'MEMBERSHIP_REFUSED', definite: !transfer.told, message } as const
  const { action } = transfer
  raft.outbox.administered.push({ id: action, error })
}

/** Called at the former leader when it hears who leads now. */
export function finishHandover(raft: Raft, leader: MemberId): void {
  const { handover } = raft
  if (handover === undefined) return
  const { to } = handover
  endHandover(raft, leader === to ? undefined : `Member ${leader} leads now, not member ${to}.`)
}

/** A tick of any member. */
export function tickHandover(raft: Raft): void {
  const { handover } = raft
  if (handover === undefined || raft.now < handover.untilTick) return
  endHandover(
    raft,
    `Member ${handover.to} was told to take over, but no leader has been heard since.`,
  )
}

function endHandover(raft: Raft, message: string | undefined): void {
  const { handover } = raft
  raft.handover = undefined
  if (handover === undefined) return
  const error =
    message === undefined ? undefined : ({ code: 'UNAVAILABLE', definite: false, message } as const)
  raft.outbox.administered.push({ id: handover.action, error })
}

/** This process is about to stop. If it leads, it transfers its leadership. */
export function stepAside(raft: Raft): void {
  raft.stoppingSince = raft.now
  if (raft.role.kind === 'leader') tickTransfer(raft, raft.role)
}

/** Whether this member does not lead, or nobody can take over. */
export function mayStop(raft: Raft): boolean {
  if (raft.role.kind !== 'leader') return true
  return bestSuccessor(raft, raft.role) === undefined
}
