/**
 * Runs a protocol core: gives it inputs, and carries out its Readys by the rules of protocol.ts.
 *
 * All inputs of one turn of the event loop go to the core before takeReady(), which runs in a
 * later turn. So what arrives together is sent, written and applied together.
 */
import { assert } from '../../common/assert.ts'
import type { Deadline } from '../../common/deadline.ts'
import { AppError } from '../../common/errors.ts'
import type { MemberId } from '../../common/member.ts'
import type { Activity, Completed, Delivered, ProtocolCore, Ready } from '../protocol.ts'
import type { GroupAction, GroupStatus, ReplicatedLog } from '../replicated-log.ts'
import { ApplyQueue } from './apply-queue.ts'
import { LogWriter } from './log-writer.ts'
import {
  type DriverHooks,
  type DriverLimits,
  type DriverLoad,
  type DriverOptions,
  defaultDriverLimits,
} from './options.ts'
import { Pace } from './pace.ts'
import { PendingRequests, type RequestKind } from './pending-requests.ts'
import { sendAll } from './send.ts'
import { SnapshotInstaller } from './snapshot-installer.ts'
import { groupStatus } from './status.ts'
import { CoreTimer, waitMsUntil } from './timers.ts'

/** Whether the other members have taken over this member's duties, such as the leadership. */
export type Handover = 'complete' | 'incomplete'

const stoppedReasons = {
  running: undefined,
  /** Accepts no new work, but still does everything else for its group. */
  handingOver: 'this replica is stopping',
  stopping: 'this replica is stopping',
  failed: 'this replica has failed and is stopping',
} as const

const readysPerTurn = 2

export class Driver<C, R, M> implements ReplicatedLog<C, R> {
  readonly #options: DriverOptions<C, R, M>
  readonly #core: ProtocolCore<M>
  readonly #limits: DriverLimits
  readonly #hooks: DriverHooks
  readonly #defer: (action: () => void) => void
  readonly #pending: PendingRequests<R>
  readonly #applyQueue: ApplyQueue<C, R>
  readonly #writer: LogWriter
  readonly #snapshots: SnapshotInstaller
  readonly #coreTimer: CoreTimer
  readonly #pace: Pace
  readonly #timers: readonly { cancel(): void }[]
  #state: keyof typeof stoppedReasons = 'running'
  #isPumpDeferred = false
  #handover: Promise<Handover> | undefined
  #endHandover: (handover: Handover) => void = () => undefined
  #closed: Promise<void> | undefined

  /** Starts at once. Takes over storage, transport and transfer: close() closes them. */
  constructor(options: DriverOptions<C, R, M>) {
    const { clock, core, transport } = options
    this.#options = options
    this.#core = core
    this.#limits = { ...defaultDriverLimits, ...options.limits }
    this.#hooks = options.hooks ?? {}
    this.#defer = options.defer ?? ((action) => void setImmediate(action))
    const shared = { ...options, hooks: this.#hooks, limits: this.#limits }
    const onFailed = (error: unknown): void => this.#fail(error)
    this.#pending = new PendingRequests<R>({
      ...shared,
      onAbandoned: (id, kind) => this.#input(() => core.abandon(id, kind)),
      unavailableReason: () => this.#unavailableReason(),
    })
    this.#writer = new LogWriter({
      ...shared,
      onFailed,
      onAppliedDurable: (index) => this.#advance({ kind: 'appliedDurably', index }),
    })
    this.#applyQueue = new ApplyQueue<C, R>({
      ...shared,
      endsBatch: options.endsBatch ?? (() => false),
      onFailed,
      onApplied: (batch) => {
        this.#writer.noteApplied(batch.index)
        this.#pending.applied(batch)
        this.#advance({ kind: 'applied', index: batch.index })
      },
      onHalted: () => {
        const reason = options.gate?.whyHalted()
        if (reason !== undefined) this.#pending.halted(reason)
      },
      onWaiting: (index) => this.#advance({ kind: 'halted', index }),
    })
    this.#snapshots = new SnapshotInstaller({
      ...shared,
      applyQueue: this.#applyQueue,
      writer: this.#writer,
      onInstalled: (index) => this.#pending.applied({ index, proposals: [], results: [] }),
      onFetched: (position) => this.#advance({ kind: 'fetched', position }),
    })
    this.#coreTimer = new CoreTimer({
      clock,
      nextTimeoutAtMs: () => core.nextTimeoutAtMs?.(),
      onTimeout: () => this.#deferPump(),
    })
    this.#pace = new Pace({
      ...options,
      activity: () => this.#activity(),
      tick: () => this.#tick(),
      wakeOthers: () => transport.broadcast(new Uint8Array(0)),
    })
    transport.onMessage((from, bytes) => this.#receive(from, bytes))
    transport.onSuspect?.((member, hint) => this.#input(() => core.suspect?.(member, hint)))
    this.#timers = [
      this.#coreTimer,
      this.#pace,
      clock.every(this.#limits.flushIntervalMs, () => this.#writer.flushApplied()),
    ]
    this.#deferPump()
  }

  /**
   * A write. The core orders the command and delivers it (Ready.deliver), the apply queue applies
   * it, and PendingRequests.applied() answers the caller with the result.
   */
  submit(command: C, deadline: Deadline): Promise<R> {
    const waitMs = waitMsUntil(deadline, this.#options.clock)
    const refusal = this.#refusal('submit', waitMs, command)
    if (refusal !== undefined) return Promise.reject(refusal)
    const payload = this.#options.commands.encode(command)
    const { commandMaxBytes } = this.#limits
    if (payload.length > commandMaxBytes) {
      const message = `the command has ${payload.length} bytes; at most ${commandMaxBytes} are allowed`
      return Promise.reject(new AppError('BODY_TOO_LARGE', { message }))
    }
    const { id, result } = this.#pending.submits.add(waitMs, payload.length)
    this.#options.watcher?.proposed(id, command)
    this.#applyQueue.expediteAll()
    this.#input(() => this.#core.propose({ id, payload }))
    return result
  }

  /**
   * A read calls this before it looks at any data. The core finds out up to which index the group
   * had acknowledged writes (Ready.barriers). When the apply queue has applied that index,
   * PendingRequests.applied() lets the caller go on.
   */
  barrier(deadline: Deadline): Promise<void> {
    const waitMs = waitMsUntil(deadline, this.#options.clock)
    const refusal = this.#refusal('barrier', waitMs)
    if (refusal !== undefined) return Promise.reject(refusal)
    const { id, result } = this.#pending.barriers.add(waitMs)
    this.#applyQueue.expediteAll()
    this.#input(() => this.#core.readBarrier(id))
    return result
  }

  administer(action: GroupAction, deadline: Deadline): Promise<void> {
    const waitMs = waitMsUntil(deadline, this.#options.clock)
    const refusal = this.#refusal('action', waitMs)
    if (refusal !== undefined) return Promise.reject(refusal)
    const { id, result } = this.#pending.actions.add(waitMs)
    this.#input(() => this.#core.administer(id, action))
    return result
  }

  status(): GroupStatus {
    const { appliedIndex } = this.#pending
    const reason = this.#unavailableReason()
    return groupStatus(this.#core.status(), { ...this.#options, appliedIndex, reason })
  }

  leader(): MemberId | undefined {
    return this.#core.leader?.()
  }

  /** Resolves when the batch in flight has ended. Later ones obey what the gate says now. */
  async batchEnded(): Promise<void> {
    await this.#applyQueue.batchInFlight
  }

  /** Tries the entry again at which applying has failed, if the gate allows it. */
  retryHalted(): void {
    this.#applyQueue.retry()
  }

  /** The entries that are delivered but not applied, in order. */
  backlog(): readonly Delivered[] {
    return this.#applyQueue.entries
  }

  load(): DriverLoad {
    const nowMs = this.#options.clock.nowMs()
    const { writingSinceMs = nowMs } = this.#writer
    const { applyingSinceMs = nowMs } = this.#applyQueue
    return {
      pendingSubmits: this.#pending.submits.count,
      pendingBarriers: this.#pending.barriers.count,
      applyQueueCommands: this.#applyQueue.commands,
      applyQueueBytes: this.#applyQueue.sizeBytes,
      databaseBusyMs: nowMs - Math.min(writingSinceMs, applyingSinceMs),
    }
  }

  /**
   * Gives the other members up to `handoverTimeoutMs` to take over, so that the stop hardly
   * disturbs the group. From now on new commands and actions get UNAVAILABLE. Everything else goes
   * on.
   */
  prepareToStop(): Promise<Handover> {
    if (this.#state === 'running') {
      this.#state = 'handingOver'
      this.#handover = new Promise((resolve) => {
        const { handoverTimeoutMs } = this.#limits
        const timer = this.#options.clock.every(handoverTimeoutMs, () =>
          this.#endHandover('incomplete'),
        )
        this.#endHandover = (handover) => {
          timer.cancel()
          resolve(handover)
        }
      })
      this.#input(() => this.#core.prepareToStop())
    }
    return this.#handover ?? Promise.resolve('incomplete')
  }

  /**
   * Prepares to stop, then accepts nothing more. The log write and the batch in flight end, and
   * their callers get their results. All others get UNAVAILABLE (indefinite).
   */
  close(): Promise<void> {
    this.#closed ??= this.#close()
    return this.#closed
  }

  async #close(): Promise<void> {
    await this.prepareToStop()
    if (this.#state === 'handingOver') this.#state = 'stopping'
    await Promise.all([this.#writer.stop(), this.#applyQueue.stop()])
    for (const timer of this.#timers) timer.cancel()
    this.#pending.rejectAll('this replica has stopped; the request may have taken effect')
    await this.#snapshots.close()
    await this.#options.transport.close()
    await this.#options.storage.close()
  }

  /** One timer for both: a machine may run many members, and every wake-up costs. */
  #tick(): void {
    this.#input(() => this.#core.tick())
    this.#pending.expire()
  }

  #activity(): Activity {
    const { submits, barriers, actions } = this.#pending
    const activity = this.#isWorking ? this.#core.activity?.() : undefined
    if (activity !== 'idle') return activity ?? 'busy'
    const hasCallers = submits.count + barriers.count + actions.count > 0
    return this.#state === 'running' && !hasCallers ? 'idle' : 'busy'
  }

  #receive(from: MemberId, bytes: Uint8Array): void {
    if (!this.#isWorking) return
    this.#pace.catchUp()
    // It was only meant to wake this member.
    if (bytes.length === 0) return
    let message: M
    try {
      message = this.#options.codec.decode(bytes)
    } catch (error) {
      this.#hooks.messageMalformed?.(from, error)
      return
    }
    this.#input(() => this.#core.receive(from, message))
  }

  /** Whether the core may still be used. */
  get #isWorking(): boolean {
    return this.#state === 'running' || this.#state === 'handingOver'
  }

  #input(give: () => void): void {
    if (!this.#isWorking) return
    try {
      give()
    } catch (error) {
      this.#fail(error)
      return
    }
    this.#deferPump()
  }

  #advance(done: Completed): void {
    this.#options.watcher?.completed(done)
    this.#input(() => this.#core.advance(done))
  }

  #deferPump(): void {
    if (this.#isPumpDeferred || !this.#isWorking) return
    this.#isPumpDeferred = true
    this.#defer(() => {
      this.#isPumpDeferred = false
      this.#pump()
    })
  }

  /** Takes all Readys, but only a few per turn, because other work needs the event loop, too. */
  #pump(): void {
    for (let taken = 0; taken < readysPerTurn; taken += 1) {
      if (!this.#isWorking) return
      try {
        const ready = this.#core.takeReady(this.#options.clock.nowMs())
        if (ready === undefined) {
          if (this.#state === 'handingOver' && this.#core.canStop()) this.#endHandover('complete')
          this.#coreTimer.update()
          this.#pace.update()
          return
        }
        this.#options.watcher?.readyTaken(ready)
        this.#process(ready)
      } catch (error) {
        this.#fail(error)
        return
      }
    }
    this.#deferPump()
  }

  /** Sends before it writes: the messages travel while the disk works. */
  #process(ready: Ready<M>): void {
    if (ready.peers !== undefined) {
      this.#options.transport.setPeers(ready.peers)
      this.#options.onPeersChanged?.(ready.peers)
    }
    sendAll(ready.send, this.#options)
    const { persist, install, sendAfterPersist } = ready
    assert(persist === undefined || install === undefined, 'a Ready has a persist or an install')
    const isDurableWrite = persist !== undefined || install !== undefined
    assert(isDurableWrite || sendAfterPersist.length === 0, 'sendAfterPersist needs a persist')
    const onDurable = (): void =>
      this.#input(() => {
        this.#options.watcher?.completed({ kind: 'persisted' })
        sendAll(sendAfterPersist, this.#options)
        this.#core.advance({ kind: 'persisted' })
      })
    if (persist !== undefined) this.#writer.write(persist, onDurable)
    this.#applyQueue.push(ready.deliver)
    if (install !== undefined) this.#snapshots.install(install, onDurable)
    this.#pending.update(ready)
    for (const { index } of ready.barriers) this.#applyQueue.expedite(index)
    if (ready.trimTo !== undefined) this.#writer.trim(ready.trimTo)
    if (ready.fetch !== undefined) this.#snapshots.fetch(ready.fetch)
  }

  #unavailableReason(): string | undefined {
    const halt = this.#options.gate?.whyHalted()?.message
    return stoppedReasons[this.#state] ?? halt ?? this.#core.unavailableReason()
  }

  /** Why a request is not even begun. Such an error is always definite. */
  #refusal(kind: RequestKind, waitMs: number, command?: C): AppError | undefined {
    const halt = kind === 'action' ? undefined : this.#options.gate?.whyHalted(command)
    if (halt !== undefined) return halt
    // Reads go on during the handover: they leave nothing behind for others to take over.
    const stopped = kind === 'barrier' && this.#isWorking ? undefined : stoppedReasons[this.#state]
    const reason = stopped ?? (kind === 'submit' ? this.#core.unavailableReason() : undefined)
    if (reason !== undefined) return new AppError('UNAVAILABLE', { message: reason })
    if (waitMs <= 0) {
      const message = 'the deadline had passed before the request reached its group'
      return new AppError('DEADLINE_EXCEEDED', { message })
    }
    const overload = this.#pending.overload(kind)
    return overload ?? (kind === 'submit' ? this.#applyQueue.overload() : undefined)
  }

  /** After a failed write, a failed apply or a broken invariant. The core is never used again. */
  #fail(error: unknown): void {
    if (this.#state === 'failed') return
    this.#state = 'failed'
    for (const timer of this.#timers) timer.cancel()
    void this.#writer.stop()
    void this.#applyQueue.stop()
    void this.#snapshots.cancelFetch()
    this.#endHandover('incomplete')
    this.#pending.rejectAll('this replica has failed; the request may have taken effect', error)
    this.#options.onFatal(error)
  }
}
