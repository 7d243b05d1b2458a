/**
 * The replicas of a group compare their rows. When a `hash` command is applied, each replica hashes
 * its rows as of exactly that position and submits the result as another command. Each then
 * compares what all have reported. A check covers all rows, or one step of a pass (passes.ts).
 *
 * Checks are kept in memory only. After a restart, the check in progress may stay incomplete. Then
 * it decides nothing, and the next one does.
 */
import type { Pool } from 'pg'
import type { MemberId } from '../../common/member.ts'
import type { Logger } from '../../platform/observability/log.ts'
import { pause } from '../driver/timers.ts'
import type { Clock } from '../ports.ts'
import { caughtUpIn, type LogIndex, type ReplicatedLog } from '../replicated-log.ts'
import type { AppliedResult, Command } from '../state-machine/application.ts'
import {
  type AppliedAt,
  type CheckObserver,
  type HashBody,
  type HashedBody,
  hashedCommand,
} from '../state-machine/group-commands.ts'
import type { StateReport } from '../state-machine/state-hash.ts'
import { type CheckStatus, type Comparison, RecentChecks, recentChecksMax } from './comparison.ts'
import { Passes, type PassStatus } from './passes.ts'
import { type OpenedState, StateHasher } from './state-hasher.ts'

export type CheckLog = ReplicatedLog<Command<HashBody | HashedBody>, AppliedResult>

/** This replica's rows differ from those of the majority. */
export type Divergence = {
  readonly position: LogIndex
  readonly tables: readonly string[]
  readonly majority: readonly MemberId[]
}

type CheckOptions = { readonly self: MemberId; readonly clock: Clock; readonly logger: Logger }

type RunningParts = {
  readonly log: CheckLog
  /** For reading rows. One connection is used at a time. */
  readonly pool: Pool
  /** Called once. */
  readonly onDiverged: (divergence: Divergence) => void
  readonly onHashed: (durationMs: number) => void
}

const reportTimeoutMs = 10_000
const reportAttempts = 5

/** The state machine reports every check command. This replica takes part after start(). */
export class ConsistencyCheck implements CheckObserver {
  readonly #options: CheckOptions
  readonly #checks = new RecentChecks()
  #running: (RunningParts & { readonly hasher: StateHasher }) | undefined
  /**
   * What this process has hashed itself, by position. The log may hold other reports under this
   * replica's id: from before its disk was replaced or its rows were repaired.
   */
  readonly #ownReports = new Map<LogIndex, StateReport>()
  /** Such a member stops, so later checks only miss it. */
  readonly #diverged = new Set<MemberId>()
  #passes = new Passes({}, () => undefined)
  /** Group time of the check of all rows that this replica is hashing for. */
  #wholeSinceMs: number | undefined
  #hasDiverged = false

  constructor(options: CheckOptions) {
    this.#options = options
  }

  /** Call this before any command is applied. */
  resume(passes: Passes): void {
    this.#passes = passes
  }

  start(parts: RunningParts): { stop(): void } {
    const hasher = new StateHasher(parts.pool)
    this.#running = { ...parts, hasher }
    return {
      stop: () => {
        this.#running = undefined
        hasher.stop()
      },
    }
  }

  get passes(): Passes {
    return this.#passes
  }

  isHashing(): boolean {
    return this.#running?.hasher.isBusy ?? false
  }

  passStatus(): PassStatus {
    const { lastEndedAtMs, current } = this.#passes.progress
    const ended = lastEndedAtMs === undefined ? {} : { lastEndedAtMs }
    if (this.#wholeSinceMs !== undefined) {
      return { ...ended, current: { beganAtMs: this.#wholeSinceMs, steps: 0 } }
    }
    if (current === undefined) return ended
    const { beganAtMs, steps, from } = current
    return { ...ended, current: { beganAtMs, steps, table: from.table } }
  }

  /** Says nothing against a member that has since been removed or replaced. */
  status(): CheckStatus | undefined {
    const latest = this.#checks.latest()
    if (latest === undefined) return undefined
    const members = this.#running && caughtUpIn(this.#running.log.status())
    const counts = (member: MemberId): boolean => members?.includes(member) ?? true
    const diverged = [...this.#diverged].filter(counts)
    return {
      ...latest,
      differing: latest.differing.filter(({ member }) => counts(member)),
      missing: latest.missing.filter(counts),
      ...(diverged.length > 0 && { diverged }),
    }
  }

  async hashOrdered(body: HashBody, at: AppliedAt): Promise<void> {
    if (!this.#passes.ordered(body, at)) return
    const { step } = body
    this.#checks.begin(at)
    if (this.#running === undefined) return
    try {
      const startedAtMs = this.#options.clock.nowMs()
      const state = await this.#running.hasher.open(step?.ranges)
      if (state === undefined) return
      if (step === undefined) this.#wholeSinceMs = at.groupTimeMs
      void this.#hashAndReport(state, at.position, startedAtMs).finally(() => {
        if (this.#wholeSinceMs === at.groupTimeMs) this.#wholeSinceMs = undefined
      })
    } catch (error) {
      this.#options.logger.warn({ err: error, ...at }, 'could not hash the rows')
    }
  }

  hashesReported(body: HashedBody, at: AppliedAt): void {
    if (this.#running === undefined) return
    const { member, position, report: ordered } = body
    const report = member === this.#options.self ? this.#ownReports.get(position) : ordered
    if (report === undefined) return
    const members = caughtUpIn(this.#running.log.status())
    const comparison = this.#checks.addReport(member, { position, report }, members)
    if (comparison === undefined) return
    this.#passes.reported(body, comparison, at.groupTimeMs)
    this.#act(position, comparison)
  }

  async #hashAndReport(state: OpenedState, position: LogIndex, startedAtMs: number): Promise<void> {
    const { self, clock, logger } = this.#options
    try {
      const report = await state.hash()
      const costMs = Math.ceil(clock.nowMs() - startedAtMs)
      this.#running?.onHashed(costMs)
      this.#remember(position, report)
      await this.#submit(hashedCommand({ member: self, position, report, costMs }))
    } catch (error) {
      if (this.#running === undefined) return // stop() has interrupted it.
      logger.warn({ err: error, position }, 'could not report the hashes of the rows')
    }
  }

  #remember(position: LogIndex, report: StateReport): void {
    this.#ownReports.set(position, report)
    const [oldest] = this.#ownReports.keys()
    if (this.#ownReports.size > recentChecksMax && oldest !== undefined) {
      this.#ownReports.delete(oldest)
    }
  }

  /** A second report does no harm, so it may be submitted again after any failure. */
  async #submit(command: Command<HashedBody>): Promise<void> {
    for (let attempt = 1; ; attempt += 1) {
      const deadline = { atUnixMs: this.#options.clock.nowUnixMs() + reportTimeoutMs }
      try {
        await this.#running?.log.submit(command, deadline)
        return
      } catch (error) {
        if (attempt === reportAttempts) throw error
        await pause(this.#options.clock, 1_000)
      }
    }
  }

  #act(position: LogIndex, comparison: Comparison): void {
    const { self, logger } = this.#options
    const { outcome, equal, differing, missing, unlike, tables } = comparison
    switch (outcome) {
      case 'open':
        return
      case 'split':
        logger.error(
          { position, tables },
          'the rows of the replicas differ and no majority agrees: see ./agora status',
        )
        return
      case 'unlike':
        logger.warn({ position }, 'the replicas have different tables and cannot be compared')
        return
      case 'settled':
        break
    }
    for (const member of equal) this.#diverged.delete(member)
    for (const { member } of differing) this.#diverged.add(member)
    if (differing.length > 0) {
      logger.error({ position, equal, differing }, 'rows differ from those of the majority')
    } else if (missing.length === 0 && this.#passes.progress.current === undefined) {
      logger.info({ position, equal, unlike }, 'the replicas have the same rows')
    }
    const own = differing.find(({ member }) => member === self)
    if (own === undefined || this.#hasDiverged) return
    this.#hasDiverged = true
    this.#running?.onDiverged({ position, tables: own.tables, majority: equal })
  }
}
