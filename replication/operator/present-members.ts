/**
 * Who belongs to a group now, from what its members report. The list in a machine's settings only
 * says whom to ask first, and a member that was removed may still report an earlier configuration.
 */
import { isSameAddress, type Member } from '../../common/host-port.ts'
import { leaderAmong, type MemberAnswer, type MemberReport } from './report.ts'

export type Seat = NonNullable<MemberReport['protocolDetails']['configuration']>[number]

/** Raft's configurations are numbered by their place in the log, the sequencer's by their epoch. */
export function configurationNumber({ protocolDetails }: MemberReport): number {
  return protocolDetails.configurationIndex ?? protocolDetails.epoch ?? 0
}

/** Undefined: no member that answers knows a configuration. */
export function latestReport(answers: readonly MemberAnswer[]): MemberReport | undefined {
  const leader = leaderAmong(answers)?.report
  if (leader?.protocol === 'raft') return leader
  const seats = (report: MemberReport): number => report.protocolDetails.configuration?.length ?? 0
  return answers
    .flatMap(({ report }) => (report !== undefined && seats(report) > 0 ? [report] : []))
    .sort((a, b) => configurationNumber(b) - configurationNumber(a) || seats(b) - seats(a))[0]
}

/**
 * The seats of the latest configuration by id, each with the address at which to call the member.
 * Undefined: no member that answers knows a configuration.
 */
export function presentSeats(
  answers: readonly MemberAnswer[],
  listed: readonly Member[],
): Seat[] | undefined {
  const latest = latestReport(answers)
  const seats = latest?.protocolDetails.configuration
  if (seats === undefined) return undefined
  const reportAt = (member: Member): MemberReport | undefined =>
    answers.find((at) => isSameAddress(at, member) && at.report?.self === member.id)?.report
  // A group that was restarted at other addresses may still have the earlier ones in its seats.
  const hasMoved = seats.some((seat) => seat.id === latest?.self && reportAt(seat) === undefined)
  const located = seats.map((seat) => {
    const inList = listed.find(({ id }) => id === seat.id)
    if (inList === undefined || reportAt(seat) !== undefined) return seat
    const there = reportAt(inList)
    const isThere = there !== undefined && there.protocolDetails.outside === undefined
    return hasMoved || isThere ? { ...seat, ...inList } : seat
  })
  return located.sort((a, b) => a.id - b.id)
}
