/**
 * Which members apply the log. Acknowledgements do not tell, because a halted member still stores
 * entries. So it reports its halt to all others, who ask it again once the reports stop. The leader
 * also asks a joining member before it gives it a vote.
 *
 * A group without a halt or a joining member sends none.
 */
import type { MemberId } from '../../../common/member.ts'
import type { LogIndex } from '../../replicated-log.ts'
import type { Progress } from '../replication/progress.ts'
import { configurationOf, type Raft } from '../state.ts'
import type { ApplyReport, Sender } from '../types.ts'
import { hasSeat } from './configuration.ts'

/** After a halt, this holds until the member has applied all that waited behind it. */
function isHalted({ appliedIndex, haltedIndex }: Raft): boolean {
  return appliedIndex < haltedIndex
}

/** The halted members, perhaps with this one, and how far each has applied the log. */
export function haltsOf(raft: Raft): ReadonlyMap<MemberId, LogIndex> {
  const halts = new Map<MemberId, LogIndex>()
  for (const [id, report] of raft.applyReports) {
    if (report.isHalted) halts.set(id, report.appliedIndex)
  }
  if (isHalted(raft)) halts.set(raft.self, raft.appliedIndex)
  return halts
}

/** A tick of any member. */
export function tickApplying(raft: Raft): void {
  const { applyReports, now, options, outbox } = raft
  if (now % options.heartbeatTicks !== 0) return
  if (isHalted(raft) && raft.peers.length > 0) sendApplyReport(raft, 'others')
  for (const [id, { disk, heardTick, isHalted: hasHalted }] of applyReports) {
    if (!hasSeat(configurationOf(raft), { id, disk })) applyReports.delete(id)
    else if (hasHalted && now - heardTick > 2 * options.heartbeatTicks) {
      outbox.send.push({ to: id, message: { kind: 'applyAsk' } })
    }
  }
}

export function sendApplyReport(raft: Raft, to: MemberId | 'others'): void {
  const { appliedIndex } = raft
  const message: ApplyReport = { kind: 'applyReport', appliedIndex, isHalted: isHalted(raft) }
  raft.outbox.send.push({ to, message })
}

/** Only progress ends a halt. A member that has restarted needs a moment to halt again. */
export function receiveApplyReport(raft: Raft, sender: Sender, report: ApplyReport): void {
  if (!hasSeat(configurationOf(raft), sender)) return
  const { id, disk } = sender
  const known = raft.applyReports.get(id)
  const isStale = known?.disk === disk && report.appliedIndex <= known.appliedIndex
  const { appliedIndex, isHalted } =
    isStale && (known.isHalted || !report.isHalted) ? known : report
  raft.applyReports.set(id, { disk, appliedIndex, isHalted, heardTick: raft.now })
}

/**
 * Whether a joining member has applied the log up to the configuration in force, and has not
 * halted. Until then, this asks it.
 */
export function hasAppliedItsSeat(raft: Raft, progress: Progress): boolean {
  const { member, disk, nextApplyAskTick } = progress
  const report = raft.applyReports.get(member)
  const isEnough =
    report?.disk === disk &&
    !report.isHalted &&
    report.appliedIndex >= (raft.configurations.latest?.index ?? 0)
  if (!isEnough && raft.now >= nextApplyAskTick) {
    progress.nextApplyAskTick = raft.now + raft.options.heartbeatTicks
    raft.outbox.send.push({ to: member, message: { kind: 'applyAsk' } })
  }
  return isEnough
}
