/** The operator's side of a refusal: checks the group, collects promises, and orders the verdict. */
import { randomUUID } from 'node:crypto'
import { setTimeout as sleep } from 'node:timers/promises'
import { AppError } from '../../common/errors.ts'
import type { MemberId } from '../../common/member.ts'
import type { MemberAnswer } from '../operator/report.ts'
import type { Halt } from '../replicated-log.ts'
import {
  type Attendance,
  attendanceOf,
  type Heard,
  heardAmong,
  noReply,
  requireMajority,
} from './attendance.ts'
import { describeHalt, inTouchMs, nameOf, type Promised, runbook } from './halt.ts'

/** Among `heard`, those that have failed at the entry come first. */
export type RefusalPlan = Attendance & { readonly halt: Halt }

/** The rpcs of halt.proto. They reject with an AppError. */
export type RefusalCalls = {
  prepare(at: MemberAnswer, promise: Promised): Promise<{ readonly hasApplied: boolean }>
  decide(at: MemberAnswer, promise: Promised, isRefused: boolean): Promise<boolean>
}

/** As far as the members remember. They forget it when they restart. */
export function isRefusedAlready(answers: readonly MemberAnswer[], position: string): boolean {
  const promises = answers.flatMap(({ report }) => report?.promises ?? [])
  return promises.some((one) => one.isRefused === true && nameOf(one) === position)
}

/** `position`: as nameOf() writes it. Throws a definite AppError that says what is in the way. */
export function planRefusal(
  answers: readonly MemberAnswer[],
  group: string,
  position: string,
): RefusalPlan {
  const all = heardAmong(answers, group)
  const hasFailed = ({ report: { halt } }: Heard): boolean =>
    halt?.error !== undefined && nameOf(halt) === position
  const halt = all.find(hasFailed)?.report.halt
  if (halt === undefined) {
    const other = all.find(({ report }) => report.halt !== undefined)?.report.halt
    const message = `No replica of ${group} has failed at ${position}.`
    throw refused(other ? `${message} The group has ${describeHalt(other)}` : message)
  }
  if (!halt.isRefusable) {
    const why = 'The group needs it, or it records what has happened already, such as a payment'
    throw refused(
      `This ${halt.type} cannot be refused. ${why}. Install a corrected build (${runbook}).`,
    )
  }
  const ahead = all.find(({ report }) => report.appliedIndex >= halt.index)
  if (ahead !== undefined) throw tooLate(`${group}-${ahead.report.self}`)
  const attendance = attendanceOf([
    ...all.filter(hasFailed),
    ...all.filter((one) => !hasFailed(one)),
  ])
  return { halt, ...attendance }
}

/**
 * Resolves with the members that have not promised. If it throws a definite AppError, the entry is
 * not refused.
 */
export async function refuse(
  { halt: { index, place, type }, heard, voters, away }: RefusalPlan,
  group: string,
  calls: RefusalCalls,
  wait: (durationMs: number) => Promise<unknown> = sleep,
): Promise<MemberId[]> {
  const promise = { attempt: randomUUID(), index, place, type }
  const replies = await Promise.all(heard.map((at) => calls.prepare(at, promise).catch(noReply)))
  const promised = heard.filter((_, at) => replies[at]?.hasApplied === false)
  try {
    const late = heard.find((_, at) => replies[at]?.hasApplied === true)
    if (late !== undefined) throw tooLate(`${group}-${late.report.self}`)
    requireMajority(promised, voters, 'have promised not to apply the entry')
  } catch (error) {
    // If this fails, too, the replicas withdraw the attempt themselves.
    await decideAtAny(promised, promise, false, calls).catch(noReply)
    throw error
  }
  const silent = heard.filter((one) => !promised.includes(one)).map(({ report }) => report.self)
  const unsure = [...away, ...silent]
  // From then on, they ask a majority before they apply anything.
  if (unsure.length > 0) await wait(inTouchMs)
  if (await decideAtAny(promised, promise, true, calls)) return unsure
  const message =
    'This has taken too long, and the replicas have withdrawn their promises. Try again.'
  throw new AppError('UNAVAILABLE', { message })
}

async function decideAtAny(
  members: readonly Heard[],
  promise: Promised,
  isRefused: boolean,
  calls: RefusalCalls,
): Promise<boolean> {
  let reason = ''
  for (const at of members) {
    try {
      return await calls.decide(at, promise, isRefused)
    } catch (error) {
      if (!(error instanceof AppError)) throw error
      reason ||= error.message
    }
  }
  const message = `The group has not confirmed the refusal: ${reason}. See ./agora status, and try again.`
  throw new AppError('UNAVAILABLE', { definite: false, message })
}

function tooLate(member: string): AppError {
  const advice = 'Install its build on the halted replicas.'
  return refused(`${member} has passed this entry, so it cannot be refused. ${advice}`)
}

function refused(message: string): AppError {
  return new AppError('FORBIDDEN', { message })
}
