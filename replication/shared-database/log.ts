/**
 * A ReplicatedLog without a protocol: several processes share a database, which decides the order
 * and replicates itself.
 *
 * Group commit: whatever is submitted while a batch is applied forms the next batch. If the
 * connection is lost on the way, nobody knows whether the batch was committed. So it is applied
 * again: what was committed returns its stored results.
 */
import { setImmediate } from 'node:timers/promises'
import { assert } from '../../common/assert.ts'
import type { Deadline } from '../../common/deadline.ts'
import { AppError } from '../../common/errors.ts'
import type { MemberId } from '../../common/member.ts'
import { isFileTrouble, isPassing } from '../../platform/postgres/errors.ts'
import {
  type DriverHooks,
  type DriverLimits,
  type DriverLoad,
  defaultDriverLimits,
} from '../driver/options.ts'
import { pause, TimingWheel, waitMsUntil } from '../driver/timers.ts'
import { WaitList } from '../driver/wait-list.ts'
import type { Clock } from '../ports.ts'
import type { ProposalId } from '../protocol.ts'
import {
  ApplyFailure,
  type GroupStatus,
  type LogIndex,
  type MemberStatus,
  type ReplicatedLog,
} from '../replicated-log.ts'
import type { Losable, Reconnecting } from './reconnecting.ts'
import type { AppliedBatch } from './state-machine.ts'

export type Connection<C, R> = Losable & {
  /** Such as db2:5432. */
  readonly host: string
  /** Its results do not count if the connection is lost when they arrive. */
  apply(commands: readonly C[]): Promise<AppliedBatch<R>>
}

export type SharedLogOptions<C, R> = {
  readonly self: MemberId
  readonly database: Pick<
    Reconnecting<Connection<C, R>>,
    'latest' | 'connected' | 'problem' | 'close'
  >
  /** The processes that share the database. */
  readonly members: () => readonly MemberStatus[]
  readonly clock: Clock
  readonly limits?: Partial<DriverLimits>
  readonly hooks?: DriverHooks
  /** The database has forgotten this many commands whose results this process has returned. */
  readonly onForgotten: (commands: number) => void
  /** This command cannot be applied. Its caller gets an error, and all others go on. */
  readonly onBug: (command: C, error: unknown) => void
  /** Called once, if this process cannot go on: it must end. */
  readonly onFatal: (error: unknown) => void
}

type Waiting<C> = { readonly id: ProposalId; readonly command: C }

const retryMaxMs = 2_000
/** Longer than a process that hangs in a transaction can hold up the others. */
const stuckAfterMs = 8_000

export class SharedLog<C, R> implements ReplicatedLog<C, R> {
  readonly #options: SharedLogOptions<C, R>
  readonly #limits: DriverLimits
  readonly #submits: WaitList<ProposalId, R>
  readonly #expiry: { cancel(): void }
  #queue: Waiting<C>[] = []
  #running: Promise<void> | undefined
  #batchSinceMs: number | undefined
  #appliedIndex = 0 as LogIndex
  #stopReason: string | undefined

  constructor(options: SharedLogOptions<C, R>) {
    const { clock } = options
    this.#options = options
    this.#limits = { ...defaultDriverLimits, ...options.limits }
    const granularityMs = this.#limits.deadlineGranularityMs
    const wheel = new TimingWheel({ granularityMs, nowMs: clock.nowMs() })
    this.#submits = new WaitList<ProposalId, R>({
      clock,
      wheel,
      onEnded: (code, durationMs) =>
        options.hooks?.requestEnded?.({ kind: 'submit', code, durationMs }),
      onExpired: (_id, { waitedMs }) => {
        const message = `timed out after ${waitedMs} ms: the database has not committed the command yet`
        return new AppError('DEADLINE_EXCEEDED', { definite: false, message })
      },
    })
    this.#expiry = clock.every(granularityMs, () => wheel.expire(clock.nowMs()))
  }

  submit(command: C, deadline: Deadline): Promise<R> {
    const waitMs = waitMsUntil(deadline, this.#options.clock)
    const refusal = this.#refusal(waitMs)
    if (refusal !== undefined) return Promise.reject(refusal)
    const { id, result } = this.#submits.add(waitMs)
    this.#queue.push({ id, command })
    this.#running ??= this.#applyBatches()
    return result
  }

  /** Reads go to the primary, which has everything that was acknowledged. */
  async barrier(): Promise<void> {
    const reason = this.#whyNotWritable()
    if (reason !== undefined) throw unavailable(reason)
  }

  administer(): Promise<void> {
    const message = 'the processes of this group share a database. There are no members to change'
    return Promise.reject(new AppError('MEMBERSHIP_REFUSED', { message }))
  }

  status(): GroupStatus {
    const { self, database, members } = this.#options
    const reason = this.#whyNotWritable() ?? this.#whyStuck()
    return {
      protocol: 'postgres',
      self,
      writable: reason === undefined,
      ...(reason === undefined ? {} : { reason }),
      appliedIndex: this.#appliedIndex,
      members: members(),
      protocolDetails: { primary: database.latest.host },
    }
  }

  load(): DriverLoad {
    const nowMs = this.#options.clock.nowMs()
    return {
      pendingSubmits: this.#submits.count,
      pendingBarriers: 0,
      applyQueueCommands: this.#queue.length,
      applyQueueBytes: 0,
      databaseBusyMs: nowMs - (this.#batchSinceMs ?? nowMs),
    }
  }

  /**
   * Lets the batch in flight end, if there is a connection, and closes it. The other callers get
   * UNAVAILABLE (definite: never tried).
   */
  async close(): Promise<void> {
    const { database } = this.#options
    this.#stopReason ??= 'this database service is stopping'
    if (database.problem() !== undefined) database.close()
    await this.#running
    database.close()
    this.#expiry.cancel()
    this.#submits.rejectAll(unavailable(this.#stopReason))
  }

  #whyNotWritable(): string | undefined {
    return this.#stopReason ?? this.#options.database.problem()?.message
  }

  /** Only for the status: reads go on. */
  #whyStuck(): string | undefined {
    if (this.load().databaseBusyMs < stuckAfterMs) return undefined
    const { host } = this.#options.database.latest
    return `${host} does not finish a commit. Is its synchronous standby running?`
  }

  async #applyBatches(): Promise<void> {
    // Everything that is submitted in this turn of the event loop shares the first transaction.
    await setImmediate()
    try {
      while (this.#queue.length > 0 && this.#stopReason === undefined) {
        const left = await this.#applyNext(this.#queue.splice(0, this.#limits.applyBatchCommands))
        this.#queue.unshift(...left)
      }
    } catch (error) {
      this.#fail(error)
    } finally {
      this.#running = undefined
    }
  }

  /** Returns those that are left for the next batch. */
  async #applyNext(batch: readonly Waiting<C>[]): Promise<readonly Waiting<C>[]> {
    const { clock, hooks } = this.#options
    const startedAtMs = clock.nowMs()
    const applied = await this.#applyUntilKnown(batch.map(({ command }) => command))
    if (applied instanceof ApplyFailure) return this.#withoutCulprit(batch, applied)
    if (applied === undefined) {
      const message = 'this database service is stopping; the request may have taken effect'
      const error = new AppError('UNAVAILABLE', { definite: false, message })
      for (const { id } of batch) this.#submits.reject(id, error)
      return []
    }
    const { results, position } = applied
    const commands = results.length
    assert(commands > 0, 'apply makes progress')
    const forgotten = this.#appliedIndex - (position - commands)
    if (forgotten > 0) this.#options.onForgotten(forgotten)
    this.#appliedIndex = position
    hooks?.batchApplied?.({ commands, sizeBytes: 0, durationMs: clock.nowMs() - startedAtMs })
    batch.slice(0, commands).forEach(({ id }, place) => {
      this.#submits.resolve(id, results[place] as R)
    })
    return batch.slice(commands)
  }

  /** A command has no place in the order before its commit. So only its own caller is concerned. */
  #withoutCulprit(batch: readonly Waiting<C>[], failure: ApplyFailure): readonly Waiting<C>[] {
    const { id, command } = batch[failure.offset] as Waiting<C>
    this.#options.onBug(command, failure.cause)
    const told = { message: failure.message, cause: failure }
    // With unreadable files, nobody knows whether an earlier copy of the request has had its effect.
    const error = isFileTrouble(failure.cause)
      ? new AppError('UNAVAILABLE', { ...told, definite: false })
      : new AppError('INTERNAL', told)
    this.#submits.reject(id, error)
    return batch.filter((waiting) => waiting.id !== id)
  }

  /** Undefined if this process must stop before the database has answered. */
  async #applyUntilKnown(
    commands: readonly C[],
  ): Promise<AppliedBatch<R> | ApplyFailure | undefined> {
    const { database, clock } = this.#options
    for (let pauseMs = 0; ; pauseMs = Math.min(2 * pauseMs + 50, retryMaxMs)) {
      if (this.#stopReason !== undefined && database.problem() !== undefined) return undefined
      const connection = await database.connected().catch(() => undefined)
      if (connection === undefined) return undefined
      this.#batchSinceMs = clock.nowMs()
      try {
        const applied = await connection.apply(commands)
        if (connection.problem() === undefined) return applied
      } catch (error) {
        if (error instanceof ApplyFailure) return error
        if (!isPassing(error) && !isFileTrouble(error)) throw error
        connection.close(error as Error)
      } finally {
        this.#batchSinceMs = undefined
      }
      if (pauseMs > 0) await pause(clock, pauseMs)
    }
  }

  #refusal(waitMs: number): AppError | undefined {
    if (this.#stopReason !== undefined) return unavailable(this.#stopReason)
    if (waitMs <= 0) {
      const message = 'the deadline had passed before the request reached its database'
      return new AppError('DEADLINE_EXCEEDED', { message })
    }
    // Commands whose callers have given up are still in the queue.
    const waiting = Math.max(this.#submits.count, this.#queue.length)
    if (waiting < this.#limits.pendingSubmits) return undefined
    const message = `${waiting} commands already wait for this database. Try again in a moment`
    return new AppError('OVERLOADED', { message })
  }

  #fail(error: unknown): void {
    this.#stopReason = 'this database service has failed and is stopping'
    this.#expiry.cancel()
    const message = 'this database service has failed; the request may have taken effect'
    this.#submits.rejectAll(new AppError('UNAVAILABLE', { definite: false, message, cause: error }))
    this.#options.onFatal(error)
  }
}

function unavailable(message: string): AppError {
  return new AppError('UNAVAILABLE', { message })
}
