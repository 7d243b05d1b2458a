/**
 * Applies what the protocol delivers, one batch at a time. Whatever is delivered meanwhile forms
 * the next batch, so slow SQL fills this queue and delays nothing else.
 *
 * Most commands come from callers of other replicas. Nobody here waits for those, so they linger
 * for a moment until more have arrived: a large batch costs little more than a small one.
 *
 * The queue *halts* at an index for which its gate is closed, and keeps all that follows.
 */
import { assert } from '../../common/assert.ts'
import { AppError } from '../../common/errors.ts'
import type { Clock } from '../ports.ts'
import type { Delivered, ProposalId } from '../protocol.ts'
import {
  ApplyFailure,
  type CommandCodec,
  entryAt,
  type LogIndex,
  type Ordered,
  type Position,
  type StateMachine,
} from '../replicated-log.ts'
import { Backlog, sizeOf } from './backlog.ts'
import type { ApplyGate, DriverHooks, DriverLimits } from './options.ts'
import type { AppliedBatch } from './pending-requests.ts'

type ApplyQueueOptions<C, R> = {
  readonly stateMachine: StateMachine<C, R>
  readonly commands: CommandCodec<C>
  readonly clock: Clock
  readonly hooks: DriverHooks
  readonly limits: DriverLimits
  readonly appliedIndex: LogIndex
  /** See DriverOptions. */
  readonly endsBatch: (command: C) => boolean
  readonly gate?: ApplyGate<C> | undefined
  readonly onApplied: (batch: AppliedBatch<R>) => void
  readonly onHalted?: () => void
  /** The entries up to `index` wait behind a closed gate. */
  readonly onWaiting?: (index: LogIndex) => void
  readonly onFailed: (error: unknown) => void
}

type Batch<C> = {
  readonly entries: Delivered[]
  readonly ordered: Ordered<C>[]
  readonly proposals: (ProposalId | undefined)[]
}

export class ApplyQueue<C, R> {
  readonly #options: ApplyQueueOptions<C, R>
  readonly #backlog = new Backlog()
  #deliveredIndex: LogIndex
  /** A caller or a read of this replica waits until this index is applied. */
  #neededIndex: LogIndex
  /** The gate has looked ahead up to here. */
  #shownIndex = 0 as LogIndex
  #lingerTimer: { cancel(): void } | undefined
  #running: Promise<void> | undefined
  #batchInFlight: Promise<void> | undefined
  #applyingSinceMs: number | undefined
  #isHalted = false
  #isPaused = false
  #isStopped = false

  constructor(options: ApplyQueueOptions<C, R>) {
    this.#options = options
    this.#deliveredIndex = options.appliedIndex
    this.#neededIndex = options.appliedIndex
  }

  /** Commands and bytes that are delivered but not applied yet. */
  get commands(): number {
    return this.#backlog.commands
  }

  get sizeBytes(): number {
    return this.#backlog.sizeBytes
  }

  get entries(): readonly Delivered[] {
    return this.#backlog.after(0 as LogIndex)
  }

  /** Settled if there is none. */
  get batchInFlight(): Promise<void> | undefined {
    return this.#batchInFlight
  }

  /** When the batch in flight was given to the database. */
  get applyingSinceMs(): number | undefined {
    return this.#applyingSinceMs
  }

  /** Why this replica should accept no more commands. Undefined: there is room. */
  overload(): AppError | undefined {
    const { applyQueueCommands, applyQueueMaxBytes } = this.#options.limits
    const isFull = this.commands >= applyQueueCommands || this.sizeBytes >= applyQueueMaxBytes
    // A halted replica takes only the command that ends its halt.
    if (!isFull || this.#isHalted) return undefined
    const behind = `This replica is ${this.commands} commands behind in applying the log`
    return new AppError('OVERLOADED', { message: `${behind}. Try again in a moment` })
  }

  push(delivered: readonly Delivered[]): void {
    assert(delivered.length === 0 || !this.#isPaused, 'nothing is delivered during an install')
    for (const one of delivered) {
      assert(one.index === this.#deliveredIndex + 1, 'the protocol delivers every index in order')
      this.#deliveredIndex = one.index
      this.#backlog.add(one)
      if (one.commands.some(({ proposal }) => proposal !== undefined)) this.#neededIndex = one.index
    }
    this.#start()
  }

  /** Applies up to `index` without lingering. The index may not be delivered yet. */
  expedite(index: LogIndex): void {
    if (index <= this.#neededIndex) return
    this.#neededIndex = index
    this.#start()
  }

  /**
   * A call has arrived, and will need all that is delivered. That is applied while the call is being
   * ordered, or waits for an election.
   */
  expediteAll(): void {
    this.expedite(this.#deliveredIndex)
  }

  /** Tries the index of the halt again, alone. The halt lasts until that has succeeded. */
  retry(): void {
    const index = this.#backlog.at(0)?.index
    const isIdle = this.#running === undefined && !this.#isPaused && !this.#isStopped
    if (!isIdle || index === undefined || !this.#options.gate?.mayRetry(index)) return
    this.#running = this.#run(async () => {
      this.#batchInFlight = this.#applyBatch(this.#nextBatch(index))
      await this.#batchInFlight
      if (this.#backlog.at(0)?.index !== index) this.#setHalt(undefined)
    })
  }

  /**
   * Before an install. Resolves when all that is delivered is applied, or the queue has halted or
   * stopped.
   */
  async pause(): Promise<'applied' | 'stopped'> {
    this.#isPaused = true
    this.expediteAll()
    await this.#running
    return this.#isStopped ? 'stopped' : 'applied'
  }

  /** After an install: the database has the state of `index`, and the next delivery follows it. */
  resumeAfter(index: LogIndex): void {
    this.#isPaused = false
    this.#deliveredIndex = index
    this.#backlog.removeUpTo(index)
    this.#setHalt(undefined)
  }

  /** Resolves when the batch in flight has ended and been reported. Applies nothing more. */
  async stop(): Promise<void> {
    this.#isStopped = true
    this.#endLinger()
    await this.#running
  }

  /** Applies the next batch, or lets it linger. */
  #start(): void {
    if (this.#running !== undefined || this.#isStopped) return
    if (this.#backlog.at(0) === undefined || this.#tryGate() === 'closed') return
    if (this.#isDue()) {
      this.#endLinger()
      this.#running = this.#run(() => this.#applyBatches())
      return
    }
    const { clock, limits } = this.#options
    this.#lingerTimer ??= clock.every(limits.applyLingerMs, () => {
      this.#endLinger()
      this.expediteAll()
    })
  }

  #endLinger(): void {
    this.#lingerTimer?.cancel()
    this.#lingerTimer = undefined
  }

  /** Halts if the gate is closed for the next entry, and ends the halt if it is open. */
  #tryGate(): 'open' | 'closed' {
    const { gate, onHalted } = this.#options
    const index = this.#backlog.at(0)?.index
    if (index === undefined || gate === undefined) return 'open'
    if (gate.isClosed(index)) this.#showBacklog(gate)
    const wasHalted = this.#isHalted
    this.#setHalt(gate.isClosed(index) ? index : undefined)
    if (this.#isHalted && !wasHalted) onHalted?.()
    return this.#isHalted ? 'closed' : 'open'
  }

  /** One of the commands that wait may open the gate. If none does, the protocol delivers more. */
  #showBacklog(gate: ApplyGate<C>): void {
    const { commands, onWaiting } = this.#options
    if (this.#shownIndex === this.#deliveredIndex) return
    for (const one of this.#backlog.after(this.#shownIndex)) {
      for (const { payload } of one.commands) gate.lookAhead(commands.decode(payload))
    }
    this.#shownIndex = this.#deliveredIndex
    onWaiting?.(this.#deliveredIndex)
  }

  #setHalt(index: LogIndex | undefined): void {
    if (index === undefined && !this.#isHalted) return
    this.#isHalted = index !== undefined
    this.#options.gate?.haltAt(index)
  }

  /** Whether the next batch must not linger. */
  #isDue(): boolean {
    const { applyLingerMs, applyLingerCommands } = this.#options.limits
    const next = this.#backlog.at(0)
    if (next === undefined) return false
    const isNeeded = next.index <= Math.max(this.#neededIndex, this.#shownIndex)
    return isNeeded || applyLingerMs === 0 || this.commands >= applyLingerCommands
  }

  async #run(work: () => Promise<void>): Promise<void> {
    try {
      await work()
    } catch (error) {
      this.#isStopped = true
      this.#options.onFailed(error)
    } finally {
      this.#running = undefined
    }
    this.#start()
  }

  async #applyBatches(): Promise<void> {
    do {
      const waiting = this.#options.gate?.beforeBatch()
      if (waiting !== undefined) await waiting
      else {
        this.#batchInFlight = this.#applyBatch(this.#nextBatch())
        await this.#batchInFlight
      }
    } while (!this.#isStopped && this.#isDue() && this.#tryGate() === 'open')
  }

  async #applyBatch({ entries, ordered, proposals }: Batch<C>): Promise<void> {
    const { stateMachine, gate, clock, hooks, onApplied } = this.#options
    const first = (entries[0] as Delivered).index
    const positionAt = (index: LogIndex): Position => ({
      index,
      context: entries[index - first]?.context,
    })
    const upTo = positionAt((entries.at(-1) as Delivered).index)
    const startedAtMs = clock.nowMs()
    this.#applyingSinceMs = startedAtMs
    let results: R[]
    try {
      results = await stateMachine.apply(ordered, upTo, positionAt)
    } catch (error) {
      if (!(error instanceof ApplyFailure) || gate === undefined) throw error
      const { command } = ordered[error.offset] as Ordered<C>
      gate.failed(entryAt(ordered, error.offset), command, error.cause)
      return
    } finally {
      this.#applyingSinceMs = undefined
    }
    const index = results.length < ordered.length ? ordered[results.length - 1]?.index : upTo.index
    assert(index !== undefined, 'apply makes progress')
    const { commands, sizeBytes } = this.#backlog.removeUpTo(index)
    assert(results.length === commands, 'apply returns a result for every command of an index')
    hooks.batchApplied?.({ commands, sizeBytes, durationMs: clock.nowMs() - startedAtMs })
    onApplied({ index, proposals: proposals.slice(0, commands), results })
  }

  /**
   * As many whole log indexes as the limits allow: the database's position is always an index. With
   * `retried`, only that closed one.
   */
  #nextBatch(retried?: LogIndex): Batch<C> {
    const { commands, limits, endsBatch, gate } = this.#options
    const { entries, ordered, proposals }: Batch<C> = { entries: [], ordered: [], proposals: [] }
    let sizeBytes = 0
    for (let isEnded = false; !isEnded;) {
      const next = this.#backlog.at(entries.length)
      if (next === undefined) break
      const { index } = next
      if (retried === undefined ? gate?.isClosed(index) : index !== retried) break
      sizeBytes += sizeOf(next)
      const fits =
        ordered.length + next.commands.length <= limits.applyBatchCommands &&
        sizeBytes <= limits.applyBatchMaxBytes
      if (entries.length > 0 && !fits) break
      for (const [place, { payload, proposal }] of next.commands.entries()) {
        // Decoded even if it was submitted here, so that all replicas apply the same value.
        const command = commands.decode(payload)
        const isRefused = gate?.isRefused({ index, place })
        ordered.push(isRefused ? { index, command, isRefused } : { index, command })
        proposals.push(proposal)
        isEnded ||= endsBatch(command)
      }
      entries.push(next)
    }
    assert(entries.length > 0, 'a batch is taken only from a queue that holds something')
    return { entries, ordered, proposals }
  }
}
