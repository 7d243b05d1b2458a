/**
 * Requests one change of the products group, and reports its progress until it is finished.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { AppError } from '../../common/errors.ts'
import { type ExitCode, exitCodes } from '../../platform/terminal/exit-codes.ts'
import { type Change, progressOf } from '../../replication/operator/progress.ts'
import type { RaftGroupStatus } from '../../replication/operator/raft-status.ts'
import type { GroupAction } from '../../replication/replicated-log.ts'
import { say } from '../../roles/cli/output.ts'
import { lacksMajority, salvageAdvice } from '../status/lost-majority.ts'
import type { ProductsConnection } from './group.ts'

export type WaitOptions = {
  /** False: return as soon as the group has agreed to the change. */
  readonly wait: boolean
  readonly timeoutMs: number
}

/** For changes that admit a member with an empty disk. It first asks the group for admission. */
export type Joining = {
  readonly timeoutMs: number
  /** What to do if the member does not ask in time. */
  readonly hint: string
}

export type Outcome = {
  /** `unknown`: the change may have happened, or is still going on. */
  readonly kind: 'done' | 'refused' | 'unknown'
  readonly exitCode: ExitCode
}

const unknown: Outcome = { kind: 'unknown', exitCode: exitCodes.unavailable }
const done: Outcome = { kind: 'done', exitCode: exitCodes.ok }

const requestTimeoutMs = 10_000
/** By then, another change or an election should have ended. */
const refusalTimeoutMs = 10_000
const lookEveryMs = 300
const reportEveryMs = 2_000

export async function change(
  group: ProductsConnection,
  action: GroupAction,
  { wait, timeoutMs, joining }: WaitOptions & { readonly joining?: Joining },
): Promise<Outcome> {
  const { leader, members } = await group.look()
  const wasLearner =
    action.kind === 'replace' &&
    members.some(({ id, role }) => id === action.id && role === 'learner')
  const failure = await request(group, action, joining)
  if (failure?.definite === true) return await refused(group, action, failure, joining)
  if (failure !== undefined) {
    say(`No answer to the request (${failure.message}). Checking whether the group has agreed.`)
  }
  if (wait) return await follow(group, { action, before: { leader, wasLearner } }, timeoutMs)
  say(failure === undefined ? 'The group has agreed.' : 'It is not known whether the group agreed.')
  return failure === undefined ? done : unknown
}

/** Resolves with the error, unless the group agrees. Repeats the request while that can help. */
async function request(
  group: ProductsConnection,
  action: GroupAction,
  joining: Joining | undefined,
): Promise<AppError | undefined> {
  const startedAtMs = performance.now()
  let wasMissing = false
  for (let attempt = 1; ; attempt += 1) {
    try {
      await group.operator.administer(action, { atUnixMs: Date.now() + requestTimeoutMs })
      return undefined
    } catch (error) {
      if (!(error instanceof AppError)) throw error
      if (error.code !== 'MEMBERSHIP_REFUSED') return error
      const view = await group.look()
      const mustJoin = isMissing(view, action)
      // The member has asked for admission after this refusal, so the next request may succeed.
      const hasAsked = wasMissing && !mustJoin
      wasMissing = mustJoin
      if (hasAsked) continue
      const mayPass = mustJoin || view.changing || view.transferring || view.leader === undefined
      const patienceMs = mustJoin && joining ? joining.timeoutMs : refusalTimeoutMs
      if (performance.now() - startedAtMs > patienceMs || (attempt > 1 && !mayPass)) return error
      if (attempt === 3) {
        const waiting = `waiting up to ${patienceMs / 1_000} s for the member to ask for admission`
        say(`  not yet: ${mustJoin ? waiting : error.message}`)
      }
      await sleep(lookEveryMs)
    }
  }
}

/** Whether the member that is to be admitted has not asked the group for it yet. */
function isMissing(view: RaftGroupStatus, action: GroupAction): boolean {
  if (action.kind === 'add') return !view.outsiders.includes(action.member.id)
  return action.kind === 'replace' && !view.outsiders.includes(action.id)
}

async function refused(
  group: ProductsConnection,
  action: GroupAction,
  { code, message }: AppError,
  joining: Joining | undefined,
): Promise<Outcome> {
  const view = await group.look()
  if (code === 'MEMBERSHIP_REFUSED') {
    say(`The group refuses: ${message}`)
    if (joining !== undefined && isMissing(view, action)) say(joining.hint)
  } else {
    say(`Nothing was changed: ${message}`)
    if (!view.writable) say(`The group takes no writes: ${view.reason}`)
    if (lacksMajority(view)) say(salvageAdvice)
  }
  const isDown = code === 'UNAVAILABLE' || code === 'DEADLINE_EXCEEDED'
  return { kind: 'refused', exitCode: isDown ? exitCodes.unavailable : exitCodes.error }
}

async function follow(
  group: ProductsConnection,
  request: Change,
  timeoutMs: number,
): Promise<Outcome> {
  const startedAtMs = performance.now()
  let reported = ''
  let reportedAtMs = Number.NEGATIVE_INFINITY
  for (;;) {
    const progress = progressOf(request, await group.look())
    const elapsedMs = performance.now() - startedAtMs
    if (progress.done) {
      say(`Done after ${(elapsedMs / 1_000).toFixed(1)} s: ${progress.message}.`)
      return done
    }
    if (elapsedMs > timeoutMs) {
      say(`Not finished after ${timeoutMs / 1_000} s: ${progress.message}.`)
      say('The group continues by itself. ./agora members shows how far it is.')
      return unknown
    }
    if (progress.message !== reported && elapsedMs - reportedAtMs > reportEveryMs) {
      say(`  ${progress.message}`)
      reported = progress.message
      reportedAtMs = elapsedMs
    }
    await sleep(lookEveryMs)
  }
}
