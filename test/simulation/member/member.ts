/**
 * A simulated replica. It does what replication/driver/driver.ts does with a core, in the same
 * order, but in simulated time. It can be crashed, stopped, restarted and paused.
 */
import type { MemberId } from '../../../common/member.ts'
import type {
  BarrierId,
  Completed,
  Delivered,
  Hint,
  Outgoing,
  ProposalId,
  ProtocolCore,
  Ready,
} from '../../../replication/protocol.ts'
import type { GroupAction, LogIndex } from '../../../replication/replicated-log.ts'
import { Applying } from './applying.ts'
import { type ActionCaller, type Caller, Callers } from './callers.ts'
import { SimulatedDisk } from './disk.ts'
import type { MemberEnvironment } from './environment.ts'
import { describe, require } from '../failure.ts'
import { Life } from './life.ts'
import { Peers } from './peers.ts'
import { StateSource } from './state-source.ts'
import type { AppliedEntry, MemberView, Step } from '../types.ts'
import { Writing } from './writing.ts'

/** How long a process that is told to stop waits for others to take over. */
const leaveMaxMs = 1_000

export class SimulatedMember<M, Core extends ProtocolCore<M>> implements MemberView<Core> {
  readonly id: MemberId
  readonly disk = new SimulatedDisk()
  core: Core | undefined
  readonly #environment: MemberEnvironment<M, Core>
  readonly #life: Life
  readonly #callers = new Callers()
  readonly #applying: Applying
  readonly #writing: Writing
  readonly #source: StateSource
  readonly #peers: Peers
  #isPumpScheduled = false
  #isWakeScheduled = false
  /** Set while the process is stopping. Called when it has stopped. */
  #leaving: (() => void) | undefined

  constructor(id: MemberId, environment: MemberEnvironment<M, Core>) {
    const { queue, random, applyMs, diskMs, fetchMs, fetchFails, readState } = environment
    this.id = id
    this.#environment = environment
    this.#life = new Life(queue)
    this.#applying = new Applying({
      life: this.#life,
      disk: this.disk,
      applyMs,
      onApplied: (batch) => this.#applied(batch),
      onWaiting: (index) => this.#advance('applied', { kind: 'halted', index: index as LogIndex }),
    })
    this.#writing = new Writing({
      life: this.#life,
      disk: this.disk,
      diskMs,
      onAppliedDurable: (index) => this.#advance('applied', { kind: 'appliedDurably', index }),
    })
    this.#source = new StateSource({
      life: this.#life,
      random,
      read: readState,
      fetchMs,
      fails: fetchFails,
      onFetched: (position) => this.#advance('fetched', { kind: 'fetched', position }),
    })
    this.#peers = new Peers(id)
  }

  get state(): 'running' | 'paused' | 'crashed' {
    return this.#life.state
  }

  get applying(): Pick<Applying, 'hasHalted' | 'setBroken'> {
    return this.#applying
  }

  get starts(): number {
    return this.#life.starts
  }

  get applied(): readonly AppliedEntry[] {
    return this.disk.applied
  }

  get durablyAppliedIndex(): number {
    return this.disk.durablyAppliedIndex
  }

  start(): void {
    const { protocol, random, queue } = this.#environment
    const configured = this.#environment.configured()
    this.#life.begin()
    this.#callers.begin()
    this.#applying.begin()
    this.#peers.begin(configured)
    // The clock is wrong by up to a minute, and differently after each start.
    const startedAtUnixMs = 1_700_000_000_000 + Math.floor(queue.nowMs + random.next() * 60_000)
    this.#environment.trace?.(`start ${this.id}: ${this.disk.describe()}`)
    this.core = protocol.createCore({
      self: this.id,
      members: configured.map(({ id }) => id),
      addresses: configured,
      random,
      tickMs: protocol.tickMs,
      startedAtUnixMs,
      durable: {
        meta: this.disk.meta,
        entries: this.disk.entries.slice(),
        applied: {
          index: this.disk.appliedIndex as LogIndex,
          context: this.disk.applied.at(-1)?.context,
        },
      },
    })
    this.#stepped('start')
    this.#tickLater(random.next())
    this.#writing.begin()
    this.#pumpLater()
  }

  /** Ends the process at once, and loses whatever of the disk a crash can lose. */
  crash(options: { readonly wipe: boolean }): void {
    if (this.state === 'crashed') return
    const { random, environmentBug } = this.#environment
    this.#forgetProcess()
    // A transaction in flight may have been committed all the same.
    if (random.next() < 0.5) this.#applying.finishBatch()
    this.disk.crash(random, {
      forgets: environmentBug === 'diskForgets',
      tears: environmentBug === 'installTorn',
    })
    if (options.wipe) this.disk.wipe()
    const lost = options.wipe ? ', disk lost' : ''
    this.#environment.trace?.(`crash ${this.id}${lost}: ${this.disk.describe()}`)
    this.#callers.loseAll('the member crashed')
    this.#stepped('crash')
  }

  /** An orderly stop: lets others take over first, and loses nothing. */
  stop(stopped: () => void): void {
    if (this.state === 'crashed' || this.#leaving !== undefined) return
    this.#leaving = stopped
    this.#life.whenRunning(() => {
      this.#environment.trace?.(`stop ${this.id}`)
      this.#input('stepAside', (core) => core.prepareToStop())
      this.#life.later(leaveMaxMs, () => this.#end())
    })
  }

  pause(): void {
    this.#life.pause()
  }

  resume(): void {
    this.#life.resume()
  }

  receive(from: MemberId, bytes: Uint8Array): void {
    this.#life.arrive(() => {
      const message = this.#environment.protocol.codec.decode(bytes)
      this.#environment.trace?.(`${this.id} ← ${from} ${describe(message)}`)
      this.#peers.heardFrom(from)
      this.#environment.received({ from, to: this.id, message })
      this.#input('receive', (core) => core.receive(from, message))
    })
  }

  suspect(member: MemberId, hint: Hint): void {
    this.#life.arrive(() => {
      this.#environment.trace?.(`${this.id} suspects ${member}: ${hint}`)
      this.#input('suspect', (core) => core.suspect?.(member, hint))
    })
  }

  /** Why the member refuses calls. Undefined if it takes them. */
  unavailableReason(): string | undefined {
    if (this.state === 'crashed') return 'connection refused'
    if (this.#leaving !== undefined) return 'this member is stopping'
    return this.core?.unavailableReason()
  }

  /** `stillWanted` is called when the member handles it, which may be later if it is paused. */
  propose(payload: Uint8Array, stillWanted: () => boolean, caller: Caller): ProposalId {
    const id = this.#callers.addProposal(payload, caller)
    this.#life.whenRunning(() => {
      if (stillWanted()) this.#input('propose', (core) => core.propose({ id, payload }))
    })
    return id
  }

  barrier(stillWanted: () => boolean, caller: Caller): BarrierId {
    const id = this.#callers.addBarrier(caller)
    this.#life.whenRunning(() => {
      if (stillWanted()) this.#input('barrier', (core) => core.readBarrier(id))
    })
    return id
  }

  administer(action: GroupAction, stillWanted: () => boolean, caller: ActionCaller): void {
    const id = this.#callers.addAction(caller)
    this.#life.whenRunning(() => {
      if (stillWanted()) this.#input('administer', (core) => core.administer(id, action))
    })
  }

  /** The client no longer waits. */
  abandon(id: ProposalId | BarrierId, kind: 'proposal' | 'barrier'): void {
    this.#callers.forget(id, kind)
    if (this.state === 'crashed') return
    this.#life.whenRunning(() => this.#input('abandon', (core) => core.abandon(id, kind)))
  }

  #input(kind: Step['kind'], give: (core: Core) => void): void {
    if (this.core === undefined) return
    give(this.core)
    this.#stepped(kind)
    this.#pumpLater()
  }

  #advance(kind: Step['kind'], done: Completed): void {
    this.#input(kind, (core) => core.advance(done))
  }

  #stepped(kind: Step['kind']): void {
    this.#environment.stepped({ kind, member: this.id })
  }

  #tickLater(share = 1): void {
    const { protocol, clockSpeed } = this.#environment
    this.#life.later((protocol.tickMs / clockSpeed) * share, () => {
      this.#input('tick', (core) => core.tick())
      this.#tickLater()
    })
  }

  /** The time on this member's clock. */
  get #localMs(): number {
    return this.#environment.queue.nowMs * this.#environment.clockSpeed
  }

  #wakeLater(): void {
    const atMs = this.core?.nextTimeoutAtMs?.()
    if (this.#isWakeScheduled || atMs === undefined) return
    this.#isWakeScheduled = true
    const { clockSpeed, random } = this.#environment
    const waitMs = Math.max(0, atMs - this.#localMs) / clockSpeed
    this.#life.later(waitMs + random.next(), () => {
      this.#isWakeScheduled = false
      this.#pumpLater()
    })
  }

  /** Takes the next Ready a little later, so that more input can arrive before. */
  #pumpLater(): void {
    if (this.#isPumpScheduled) return
    this.#isPumpScheduled = true
    this.#life.later(this.#environment.random.next() * 0.2, () => {
      this.#isPumpScheduled = false
      const ready = this.core?.takeReady(this.#localMs)
      if (ready === undefined) {
        if (this.#leaving !== undefined && this.core?.canStop() === true) this.#end()
        this.#wakeLater()
        return
      }
      this.#process(ready)
      this.#stepped('pump')
      this.#pumpLater()
    })
  }

  #process(ready: Ready<M>): void {
    if (ready.peers !== undefined) this.#peers.set(ready.peers)
    this.#send(ready.send)
    this.#persist(ready)
    for (const delivered of ready.deliver) {
      this.#applying.requireNext(delivered)
      const entry = this.#environment.deliver(this, delivered)
      this.#environment.trace?.(`${this.id} delivers ${describe(entry)}`)
      this.#applying.push(delivered, entry)
    }
    this.#applying.applyQueued()
    this.#install(ready)
    this.#callers.pass(ready.barriers)
    this.#callers.release(this.disk.appliedIndex)
    for (const rejected of ready.rejected) this.#callers.reject(rejected)
    for (const administered of ready.administered) this.#callers.end(administered)
    if (ready.trimTo !== undefined) this.#trim(ready.trimTo)
    if (ready.fetch !== undefined) this.#source.fetch(ready.fetch)
  }

  #persist({ persist, install, sendAfterPersist }: Ready<M>): void {
    if (persist === undefined) {
      const none = sendAfterPersist.length === 0 || install !== undefined
      require(none, 'contract', () => 'a Ready has sendAfterPersist but no persist')
      return
    }
    require(install === undefined, 'contract', () => 'an install stands beside a persist')
    const after = this.#afterwards(sendAfterPersist)
    this.#writing.write(persist, () => {
      this.#send(after)
      this.#advance('persisted', { kind: 'persisted' })
    })
  }

  /** Waits for the write in flight, and until all delivered entries are applied. */
  #install({ install, sendAfterPersist }: Ready<M>): void {
    if (install === undefined) return
    const { index, meta } = install
    const applied = this.#source.fetched
    require(applied?.length === index, 'contract', () =>
      `member ${this.id} installs ${index}, fetched was ${applied?.length}`)
    const after = this.#afterwards(sendAfterPersist)
    this.#source.install()
    this.#applying.drain(() => {
      this.#writing.install({ applied, meta }, () => {
        this.#environment.trace?.(`${this.id} has installed ${index}`)
        this.#source.installed()
        this.#applying.begin()
        this.#callers.release(index)
        this.#send(after)
        this.#advance('installed', { kind: 'persisted' })
      })
    })
  }

  /** The messages to send after the write: none if the planted bug has sent them before it. */
  #afterwards(messages: readonly Outgoing<M>[]): readonly Outgoing<M>[] {
    if (this.#environment.environmentBug !== 'sendBeforeDurable') return messages
    this.#send(messages)
    return []
  }

  #applied(batch: readonly Delivered[]): void {
    const { appliedIndex } = this.disk
    for (const delivered of batch) this.#callers.answer(delivered, appliedIndex)
    this.#callers.release(appliedIndex)
    this.#advance('applied', { kind: 'applied', index: appliedIndex as LogIndex })
  }

  #trim(index: number): void {
    const durable = this.disk.durablyAppliedIndex
    require(index <= durable, 'trim', () =>
      `member ${this.id} trims its log to ${index}, durably applied is ${durable}`)
    this.#life.later(this.#environment.diskMs(), () => this.disk.trim(index))
  }

  #send(messages: readonly Outgoing<M>[]): void {
    for (const { to, message } of messages) {
      this.#environment.trace?.(`${this.id} → ${to} ${describe(message)}`)
      this.#environment.send({ from: this.id, to, message }, this.#peers.addressed(to))
    }
  }

  #end(): void {
    const stopped = this.#leaving
    this.#forgetProcess()
    this.#applying.finishBatch()
    this.disk.shutDown()
    this.#environment.trace?.(`stopped ${this.id}: ${this.disk.describe()}`)
    this.#callers.loseAll('the member was stopped')
    this.#stepped('crash')
    stopped?.()
  }

  #forgetProcess(): void {
    this.#life.end()
    this.core = undefined
    this.#isPumpScheduled = false
    this.#isWakeScheduled = false
    this.#leaving = undefined
    this.#source.forget()
  }
}
