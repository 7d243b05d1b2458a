/** The operator's side of departed.ts: whether a refusal may drop a write that was acknowledged. */
import { AppError } from '../../common/errors.ts'
import type { MemberId } from '../../common/member.ts'
import type { MemberAnswer, MemberReport } from '../operator/report.ts'
import type { LogIndex } from '../replicated-log.ts'
import { noReply } from './attendance.ts'
import type { RefusalPlan } from './refuse.ts'

/** The rpc of halt.proto. It rejects with an AppError. */
export type LossCalls = {
  departed(at: MemberAnswer, index: LogIndex): Promise<readonly MemberId[]>
}

/**
 * The members that were removed, replaced or wiped since the entry was ordered, ascending. Their
 * disks may have applied it. Throws AppError.
 */
export async function departedMembers(
  { halt: { index }, heard, away }: RefusalPlan,
  answers: readonly MemberAnswer[],
  calls: LossCalls,
): Promise<MemberId[]> {
  const halted = heard.filter(({ report }) => report.halt?.index === index)
  const replies = await Promise.all(halted.map((at) => calls.departed(at, index).catch(noReply)))
  if (replies.every((reply) => reply === undefined)) {
    const message = 'The halted replicas do not answer any more. See ./agora status, and try again.'
    throw new AppError('UNAVAILABLE', { message })
  }
  const told = replies.flatMap((reply) => reply ?? [])
  const reports = answers.flatMap(({ report }) => report ?? [])
  const wiped = reports.filter((report) => isWiped(report, away)).map(({ self }) => self)
  return [...new Set([...told, ...wiped])].sort((a, b) => a - b)
}

/** Its group still names the lost disk. In Raft, the empty one answers as an outsider meanwhile. */
function isWiped(report: MemberReport, away: readonly MemberId[]): boolean {
  const { condition, outside } = report.protocolDetails
  if (report.protocol === 'raft') return away.includes(report.self) && report.appliedIndex === 0
  const isVoter = report.members.some(
    ({ id, details }) => id === report.self && details.role === 'voter',
  )
  return outside === undefined && isVoter && (condition === 'empty' || condition === 'recovering')
}
