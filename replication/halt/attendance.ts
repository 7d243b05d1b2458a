/** Which members of a group answer the operator. A refusal and a block each need a majority. */
import { AppError } from '../../common/errors.ts'
import { type MemberId, quorumOf } from '../../common/member.ts'
import type { MemberAnswer, MemberReport } from '../operator/report.ts'

export type Heard = MemberAnswer & { readonly report: MemberReport }

export type Attendance = {
  readonly heard: readonly Heard[]
  readonly voters: readonly MemberId[]
  /** Members that do not answer. */
  readonly away: readonly MemberId[]
}

/** Throws UNAVAILABLE if there is none. */
export function heardAmong(answers: readonly MemberAnswer[], group: string): Heard[] {
  const all = answers.filter((answer): answer is Heard => answer.report !== undefined)
  if (all.length === 0) throw tooFew(`No replica of ${group} answers`)
  return all
}

/** Keeps the order of `all`. Throws UNAVAILABLE if they are no majority. */
export function attendanceOf(all: readonly Heard[]): Attendance {
  // A disk that was replaced must not promise in the name of its successor.
  const heard = all.filter(({ report }) => report.protocolDetails.outside === undefined)
  const { members, voters } = membersIn(heard.map(({ report }) => report))
  const away = members.filter((id) => !heard.some(({ report }) => report.self === id))
  requireMajority(heard, voters, 'answer')
  return { heard, voters, away }
}

/** Those of the latest configuration. Before the sequencer's group is founded, all members vote. */
function membersIn(reports: readonly MemberReport[]): { members: MemberId[]; voters: MemberId[] } {
  const indexOf = ({ protocolDetails: told }: MemberReport): number =>
    told.configuration === undefined ? -1 : (told.configurationIndex ?? told.epoch ?? 0)
  const [latest] = reports.toSorted((a, b) => indexOf(b) - indexOf(a))
  const seats =
    latest?.protocolDetails.configuration ??
    latest?.members.map(({ id }) => ({ id, role: 'voter' })) ??
    []
  const voters = seats.filter(({ role }) => role === 'voter')
  return { members: seats.map(({ id }) => id), voters: voters.map(({ id }) => id) }
}

/** An empty disk that waits for its admission is not the voter whose id it has. */
export function requireMajority(
  some: readonly Heard[],
  voters: readonly MemberId[],
  doWhat: string,
): void {
  const isOf = (id: MemberId, { report }: Heard): boolean =>
    report.self === id && report.protocolDetails.outside === undefined
  const count = voters.filter((id) => some.some((one) => isOf(id, one))).length
  const needed = quorumOf(voters.length)
  if (count < needed) throw tooFew(`Only ${count} of ${voters.length} members ${doWhat}`)
}

export function noReply(error: unknown): undefined {
  if (error instanceof AppError) return undefined
  throw error
}

function tooFew(problem: string): AppError {
  const message = `${problem}, and this needs a majority. Start the others, and try again.`
  return new AppError('UNAVAILABLE', { message })
}
