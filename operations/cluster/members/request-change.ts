/** Requests one change of a group's members, and reports its progress until it is finished. */
import { setTimeout as sleep } from 'node:timers/promises'
import { AppError } from '../../../common/errors.ts'
import { waitFor } from '../../../platform/postgres/processes.ts'
import { type ExitCode, exitCodes } from '../../../platform/terminal/exit-codes.ts'
import { wayOut } from '../../../replication/halted-voters.ts'
import type { ChangeProgress } from '../../../replication/operator/progress.ts'
import type { GroupAction } from '../../../replication/replicated-log.ts'
import { say } from '../../../roles/cli/output.ts'
import { lacksMajority, salvageAdvice } from '../status/lost-majority.ts'
import {
  awaitsNewDisk,
  type ChangeableGroup,
  type GroupStatus,
  hasTakenEffect,
  isBusy,
  progressSince,
} from './changeable.ts'
import { haltObstacleTo } from './halted.ts'

export type WaitOptions = {
  /** False: return as soon as the group has agreed to the change. */
  readonly wait: boolean
  readonly timeoutMs: number
}

/** For changes that admit a member with an empty disk. In Raft, it first asks for admission. */
export type Joining = {
  readonly timeoutMs: number
  /** What to do if the member does not ask in time. */
  readonly hint: string
}

export type ChangeOptions = WaitOptions & {
  readonly joining?: Joining
  /** Runs once the group has agreed. False: it has failed, and has told the user. */
  readonly onAgreed?: () => Promise<boolean>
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
/** After a request without an answer, the group has this long to show the change. */
const effectTimeoutMs = 5_000
const lookEveryMs = 300
const reportEveryMs = 2_000

export async function change(
  group: ChangeableGroup,
  action: GroupAction,
  options: ChangeOptions,
): Promise<Outcome> {
  const { wait, timeoutMs, joining, onAgreed } = options
  const before = await group.look()
  const obstacle = await haltObstacleTo(action, before, group)
  if (obstacle !== undefined) {
    say(`Nothing was changed. ${obstacle}`)
    return { kind: 'refused', exitCode: exitCodes.error }
  }
  const startedAtMs = performance.now()
  const hasAgreed = async (): Promise<boolean> => hasTakenEffect(action, before, await group.look())
  // A request that a dying member has taken with it is sent again.
  for (let isInDoubt = false; ; isInDoubt = true) {
    const failure = await request(group, action, joining)
    if (failure === undefined) break
    if (failure.definite && !isInDoubt) return await refused(group, action, failure, joining)
    if (!isInDoubt) {
      say(`No answer to the request (${failure.message}). Checking whether the group has agreed.`)
    }
    if (await waitFor(hasAgreed, { timeoutMs: effectTimeoutMs, pollMs: lookEveryMs })) break
    const isRefused = failure.code === 'MEMBERSHIP_REFUSED'
    if (isRefused) say(`The group refuses to repeat the request: ${failure.message}`)
    if (isRefused || !wait || performance.now() - startedAtMs > timeoutMs) {
      say('It is not known whether the group agreed. To finish the change, repeat this command.')
      return unknown
    }
  }
  if ((await onAgreed?.()) === false) return { kind: 'unknown', exitCode: exitCodes.error }
  return await follow(group, progressSince(before, action, true), options)
}

/** Waits for a change to which the group has agreed earlier. */
export async function resume(
  group: ChangeableGroup,
  action: GroupAction,
  options: WaitOptions,
): Promise<Outcome> {
  return await follow(group, progressSince(await group.look(), action, false), options)
}

/** Resolves with the error, unless the group agrees. Repeats the request while that can help. */
async function request(
  group: ChangeableGroup,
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
      const mustJoin = awaitsNewDisk(view, action)
      // The member has asked for admission after this refusal, so the next request may succeed.
      const hasAsked = wasMissing && !mustJoin
      wasMissing = mustJoin
      if (hasAsked) continue
      const mayPass = mustJoin || isBusy(view) || error.details.mayPass === true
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

async function refused(
  group: ChangeableGroup,
  action: GroupAction,
  { code, message, details }: AppError,
  joining: Joining | undefined,
): Promise<Outcome> {
  const view = await group.look()
  if (code === 'MEMBERSHIP_REFUSED') {
    say(`The group refuses: ${message}`)
    // The look before the request would have found that, if the group had answered it in time.
    if (details.unknownMember === true) {
      return { kind: 'refused', exitCode: exitCodes.notFound }
    }
    if (joining !== undefined && awaitsNewDisk(view, action)) say(joining.hint)
  } else {
    say(`Nothing was changed: ${message}`)
    if (!view.writable) say(`The group takes no writes: ${view.reason}`)
    if (lacksMajority(view)) say(salvageAdvice)
  }
  const isDown = code === 'UNAVAILABLE' || code === 'DEADLINE_EXCEEDED'
  return { kind: 'refused', exitCode: isDown ? exitCodes.unavailable : exitCodes.error }
}

async function follow(
  group: ChangeableGroup,
  progressIn: (view: GroupStatus) => ChangeProgress,
  { wait, timeoutMs }: WaitOptions,
): Promise<Outcome> {
  if (!wait) {
    say('The group has agreed.')
    return done
  }
  const startedAtMs = performance.now()
  let reported = ''
  let reportedAtMs = Number.NEGATIVE_INFINITY
  for (;;) {
    const progress = progressIn(await group.look())
    const elapsedMs = performance.now() - startedAtMs
    if (progress.done) {
      say(`Done after ${(elapsedMs / 1_000).toFixed(1)} s: ${progress.message}.`)
      return done
    }
    if (progress.isStuck) {
      say(`Not finished: ${progress.message}.`)
      say(`${wayOut} Once the halt has ended, the change is finished by itself.`)
      return unknown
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
