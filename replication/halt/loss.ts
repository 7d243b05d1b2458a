/** The operator's side of departed.ts: whether a refusal may drop a write that was acknowledged. */
import { AppError } from '../../common/errors.ts'
import type { MemberId } from '../../common/member.ts'
import type { MemberAnswer, MemberReport } from '../operator/report.ts'
import type { LogIndex } from '../replicated-log.ts'
import { noReply } from './attendance.ts'
import type { RefusalPlan } from './refuse.ts'

export type PossibleLoss = {
  /** Removed, replaced or wiped since the entry was ordered. Ascending. */
  readonly departed: readonly MemberId[]
  /** The members have changed, and the halted replicas are too old to tell who has left. */
  readonly isUnclear: boolean
}

/** The rpc of halt.proto. It rejects with an AppError. */
export type LossCalls = {
  departed(at: MemberAnswer, index: LogIndex): Promise<readonly MemberId[]>
}

/** Undefined: every disk that may have applied the entry is still a member. Throws AppError. */
export async function possibleLoss(
  { halt: { index }, heard, away }: RefusalPlan,
  answers: readonly MemberAnswer[],
  calls: LossCalls,
): Promise<PossibleLoss | undefined> {
  const halted = heard.filter(({ report }) => report.halt?.index === index)
  const replies = await Promise.all(halted.map((at) => calls.departed(at, index).catch(orTooOld)))
  if (replies.every((reply) => reply === undefined)) {
    const message = 'The halted replicas do not answer any more. See ./agora status, and try again.'
    throw new AppError('UNAVAILABLE', { message })
  }
  const told = replies.filter((reply) => reply !== undefined && reply !== 'old')
  const reports = answers.flatMap(({ report }) => report ?? [])
  const wiped = reports.filter((report) => isWiped(report, away)).map(({ self }) => self)
  const departed = [...new Set([...told.flat(), ...wiped])].sort((a, b) => a - b)
  const isUnclear = told.length === 0 && heard.some(({ report }) => mayHaveChanged(report, index))
  return departed.length > 0 || isUnclear ? { departed, isUnclear } : undefined
}

function orTooOld(error: unknown): 'old' | undefined {
  return error instanceof AppError && error.details.awaitsUpgrade === true ? 'old' : noReply(error)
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

/** The sequencer's status does not say where in the log its epoch began. */
function mayHaveChanged({ protocolDetails }: MemberReport, index: LogIndex): boolean {
  const { configurationIndex = 0, epoch = 0 } = protocolDetails
  return configurationIndex > index || epoch > 0
}
