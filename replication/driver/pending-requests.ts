/**
 * The requests that wait at this replica: writes for their result, reads for their barrier, and
 * operators' actions until they are done.
 */
import { unreachable } from '../../common/assert.ts'
import { AppError } from '../../common/errors.ts'
import type { Clock } from '../ports.ts'
import type { ActionId, BarrierId, ProposalId, Ready } from '../protocol.ts'
import type { LogIndex } from '../replicated-log.ts'
import type { DriverHooks, DriverLimits } from './options.ts'
import { TimingWheel } from './timers.ts'
import { WaitList } from './wait-list.ts'

export type RequestKind = 'submit' | 'barrier' | 'action'

type PendingRequestsOptions = {
  readonly clock: Clock
  readonly hooks: DriverHooks
  readonly limits: DriverLimits
  readonly appliedIndex: LogIndex
  /** The caller's deadline has passed: the core may forget it. */
  readonly onAbandoned: (id: ProposalId | BarrierId, kind: 'proposal' | 'barrier') => void
  /** Why the group accepts no commands at the moment. Undefined if it accepts them. */
  readonly unavailableReason: () => string | undefined
}

export type AppliedBatch<R> = {
  readonly index: LogIndex
  /** `proposals[i]` belongs to `results[i]`. Undefined: another replica's caller waits for it. */
  readonly proposals: readonly (ProposalId | undefined)[]
  readonly results: readonly R[]
}

export class PendingRequests<R> {
  readonly submits: WaitList<ProposalId, R>
  readonly barriers: WaitList<BarrierId, void>
  readonly actions: WaitList<ActionId, void>
  readonly #options: PendingRequestsOptions
  readonly #wheel: TimingWheel
  /** Reads that wait until this replica has applied the index that the core has named. */
  readonly #passedBarriers = new Map<BarrierId, LogIndex>()
  #appliedIndex: LogIndex

  constructor(options: PendingRequestsOptions) {
    const { clock, hooks, limits, onAbandoned } = options
    const wheel = new TimingWheel({
      granularityMs: limits.deadlineGranularityMs,
      nowMs: clock.nowMs(),
    })
    this.#options = options
    this.#wheel = wheel
    this.#appliedIndex = options.appliedIndex
    this.submits = new WaitList({
      clock,
      wheel,
      onEnded: (code, durationMs) => hooks.requestEnded?.({ kind: 'submit', code, durationMs }),
      onExpired: (id, { waitedMs, isAgreed }) => {
        onAbandoned(id, 'proposal')
        return isAgreed
          ? timedOut(waitedMs, notApplied)
          : timedOut(waitedMs, `the group has not agreed on the command${this.#reason()}. ${maybe}`)
      },
    })
    this.barriers = new WaitList({
      clock,
      wheel,
      onEnded: (code, durationMs) => hooks.requestEnded?.({ kind: 'barrier', code, durationMs }),
      onExpired: (id, { waitedMs, isAgreed }) => {
        this.#passedBarriers.delete(id)
        onAbandoned(id, 'barrier')
        return isAgreed
          ? timedOut(waitedMs, `this replica has applied ${this.#appliedIndex} and is still behind`)
          : timedOut(waitedMs, `the group has not confirmed the read${this.#reason()}`)
      },
    })
    this.actions = new WaitList({
      clock,
      wheel,
      onExpired: (_id, { waitedMs }) => timedOut(waitedMs, lookAtStatus),
    })
  }

  get appliedIndex(): LogIndex {
    return this.#appliedIndex
  }

  /** Why no further request of this kind can wait. Undefined: there is room. */
  overload(kind: RequestKind): AppError | undefined {
    const { submits, barriers, actions } = this
    const { limits } = this.#options
    switch (kind) {
      case 'submit': {
        const isFull =
          submits.count >= limits.pendingSubmits ||
          submits.sizeBytes >= limits.pendingSubmitMaxBytes
        return isFull ? overloaded(`${submits.count} commands already wait`) : undefined
      }
      case 'barrier':
        if (barriers.count < limits.pendingBarriers) return undefined
        return overloaded(`${barriers.count} reads already wait`)
      case 'action':
        if (actions.count < limits.pendingActions) return undefined
        return overloaded(`${actions.count} changes of the group already wait`)
      default:
        return unreachable(kind)
    }
  }

  /** Answers every caller whose deadline has passed. */
  expire(): void {
    this.#wheel.expire(this.#options.clock.nowMs())
  }

  /** Notes what the core has decided about requests, and answers those that have ended. */
  update({ deliver, barriers, rejected, administered }: Ready<unknown>): void {
    for (const { commands } of deliver) {
      for (const { proposal } of commands) {
        if (proposal !== undefined) this.submits.markAgreed(proposal)
      }
    }
    for (const { id, index } of barriers) {
      if (index <= this.#appliedIndex) this.barriers.resolve(id)
      else {
        this.barriers.markAgreed(id)
        this.#passedBarriers.set(id, index)
      }
    }
    for (const { kind, id, code, definite, message } of rejected) {
      const error = new AppError(code, { definite, message })
      if (kind === 'proposal') this.submits.reject(id as ProposalId, error)
      else this.barriers.reject(id as BarrierId, error)
    }
    for (const { id, error } of administered) {
      if (error === undefined) this.actions.resolve(id)
      else this.actions.reject(id, new AppError(error.code, error))
    }
  }

  /** Answers the writes of the batch, and the reads that waited for it. */
  applied({ index, proposals, results }: AppliedBatch<R>): void {
    this.#appliedIndex = index
    proposals.forEach((proposal, place) => {
      if (proposal !== undefined) this.submits.resolve(proposal, results[place] as R)
    })
    for (const [id, neededIndex] of this.#passedBarriers) {
      if (neededIndex > index) continue
      this.#passedBarriers.delete(id)
      this.barriers.resolve(id)
    }
  }

  /** Applying has halted, so writes and reads would wait in vain. */
  halted({ message, details }: AppError): void {
    this.submits.rejectAll(new AppError('UNAVAILABLE', { definite: false, message, details }))
    this.barriers.rejectAll(new AppError('UNAVAILABLE', { message, details }))
    this.#passedBarriers.clear()
  }

  /** Indefinite: any of them may have taken effect. */
  rejectAll(message: string, cause?: unknown): void {
    const error = new AppError('UNAVAILABLE', { definite: false, message, cause })
    this.submits.rejectAll(error)
    this.barriers.rejectAll(error)
    this.actions.rejectAll(error)
    this.#passedBarriers.clear()
  }

  #reason(): string {
    const reason = this.#options.unavailableReason()
    return reason === undefined ? '' : ` (${reason})`
  }
}

const notApplied =
  'this replica has not applied the command yet. Repeat it with the same request id for its result'
const maybe = 'It may still take effect: repeat it with the same request id to find out'
const lookAtStatus =
  "the change may still take effect. Look at the group's status before you try again"

function timedOut(waitedMs: number, message: string): AppError {
  const timedOutMessage = `timed out after ${waitedMs} ms: ${message}`
  return new AppError('DEADLINE_EXCEEDED', { definite: false, message: timedOutMessage })
}

function overloaded(problem: string): AppError {
  return new AppError('OVERLOADED', {
    message: `${problem} at this replica. Try again in a moment`,
  })
}
