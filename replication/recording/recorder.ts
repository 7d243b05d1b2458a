/**
 * Records what a member sends, and how far it gets, for the cluster page. It does so in its first
 * seconds, and while somebody asks for the recording. Otherwise it costs nothing.
 */
import { randomUUID } from 'node:crypto'
import type { DriverLoad, DriverWatcher } from '../driver/options.ts'
import type { Completed, Outgoing, ProposalId, Ready } from '../protocol.ts'
import type { GroupStatus } from '../replicated-log.ts'
import type { Command } from '../state-machine/application.ts'
import type { Gist, EventBody, MemberEvent, Recording, Stage } from './events.ts'
import { summaryOf } from './gist.ts'

/** The same clock for all processes of a machine, and nobody can set it. */
export const monotonicMs = (): number => Number(process.hrtime.bigint() / 1_000n) / 1_000

/** A recording ends when nobody has asked for it for this long. */
const leaseMs = 10_000
/** Past this limit, only the status is recorded, once per read. */
const eventsPerSecondMax = 500
const eventsKept = 2_000
const ownCommands: ReadonlySet<string> = new Set(['clock', 'upgrade', 'hash', 'hashed'])

type Member = { status(): GroupStatus; load(): DriverLoad }
type AnyCommand = Command<{ readonly type: string }>

/** Hands the driver's events to the recording, if there is one. */
export class Recorder<M> implements DriverWatcher<AnyCommand, M> {
  readonly #gistOf: (message: M) => readonly Gist[]
  #tape: Tape<M> | undefined
  #lease: NodeJS.Timeout | undefined

  constructor(gistOf: (message: M) => readonly Gist[]) {
    this.#gistOf = gistOf
  }

  /** Call this at the start, too: the page reaches a new process only after it has joined. */
  keepRecording(member: Member): Tape<M> {
    this.#tape ??= new Tape(member, this.#gistOf)
    clearTimeout(this.#lease)
    this.#lease = setTimeout(() => {
      this.#tape = undefined
    }, leaseMs).unref()
    return this.#tape
  }

  /** Returns the events from `from` on, or all if `id` is not that of this recording. */
  read(member: Member, request: { readonly id: string; readonly from: number }): Recording {
    const tape = this.keepRecording(member)
    return tape.read(request.id === tape.id ? request.from : 0)
  }

  proposed(id: ProposalId, command: AnyCommand): void {
    this.#tape?.proposed(id, command)
  }

  readyTaken(ready: Ready<M>): void {
    this.#tape?.readyTaken(ready)
  }

  completed(done: Completed): void {
    this.#tape?.completed(done)
  }
}

type Write = { readonly command: string; readonly sinceMs: number; index?: number }

class Tape<M> {
  readonly id = randomUUID()
  readonly #member: Member
  readonly #gistOf: (message: M) => readonly Gist[]
  readonly #events: MemberEvent[] = []
  /** How many events came before those that are kept. */
  #dropped = 0
  #budget = { second: 0, left: 0 }
  /** The latest event of each kind that describes a state, as JSON. */
  readonly #latest = new Map<string, string>()
  /** The Ready that is being written to the log. */
  #writing: Ready<M> | undefined
  readonly #writes = new Map<ProposalId, Write>()
  readonly #answered = { writes: 0, writesMs: 0 }

  constructor(member: Member, gistOf: (message: M) => readonly Gist[]) {
    this.#member = member
    this.#gistOf = gistOf
  }

  read(from: number): Recording {
    // A new reader needs the present state, however long ago it has changed.
    if (from === 0) this.#latest.clear()
    this.#lookAtStatus({ withPositions: true })
    const nowMs = monotonicMs()
    // Forgets writes that were refused or abandoned.
    for (const [id, { sinceMs }] of this.#writes)
      if (sinceMs < nowMs - leaseMs) this.#writes.delete(id)
    const { pendingSubmits, pendingBarriers, applyQueueCommands: toApply } = this.#member.load()
    return {
      id: this.id,
      nowMs,
      next: this.#dropped + this.#events.length,
      events: this.#events.slice(Math.max(0, from - this.#dropped)),
      load: { ...this.#answered, waitingCalls: pendingSubmits + pendingBarriers, toApply },
    }
  }

  proposed(id: ProposalId, { body: { type } }: AnyCommand): void {
    if (!ownCommands.has(type)) this.#writes.set(id, { command: type, sinceMs: monotonicMs() })
  }

  readyTaken(ready: Ready<M>): void {
    if (this.#hasRoom()) this.#lookAtStatus({ withPositions: false })
    this.#sent(ready.send)
    if (ready.persist !== undefined) this.#writing = ready
    for (const { index, commands } of ready.deliver) {
      for (const { proposal } of commands) {
        const write = proposal && this.#writes.get(proposal)
        if (write) write.index = index
      }
    }
    this.#reached('committed', ready.deliver.at(-1)?.index)
  }

  completed(done: Completed): void {
    if (done.kind === 'persisted') {
      this.#reached('logged', this.#writing?.persist?.entries.at(-1)?.index)
      this.#sent(this.#writing?.sendAfterPersist ?? [])
      this.#writing = undefined
    }
    if (done.kind !== 'applied') return
    this.#reached('applied', done.index)
    for (const [id, { command, sinceMs, index }] of this.#writes) {
      if (index === undefined || index > done.index) continue
      const tookMs = monotonicMs() - sinceMs
      this.#writes.delete(id)
      this.#answered.writes += 1
      this.#answered.writesMs += tookMs
      if (this.#hasRoom()) this.#add({ kind: 'write', command, index, tookMs })
    }
  }

  #sent(messages: readonly Outgoing<M>[]): void {
    for (const { to, message } of messages) {
      if (!this.#hasRoom()) return
      for (const gist of this.#gistOf(message)) this.#add({ kind: 'sent', to, ...gist })
    }
  }

  #reached(kind: Stage, index: number | undefined): void {
    if (index !== undefined && this.#hasRoom()) this.#addIfNew({ kind, index })
  }

  #lookAtStatus({ withPositions }: { readonly withPositions: boolean }): void {
    const { standing, turn, ...positions } = summaryOf(this.#member.status())
    this.#addIfNew({ kind: 'standing', standing })
    if (turn !== undefined) this.#addIfNew({ kind: 'turn', member: turn })
    if (!withPositions) return
    for (const kind of ['logged', 'committed', 'applied'] as const) {
      this.#addIfNew({ kind, index: positions[kind] })
    }
  }

  #addIfNew(body: EventBody): void {
    const text = JSON.stringify(body)
    if (this.#latest.get(body.kind) === text) return
    this.#latest.set(body.kind, text)
    this.#add(body)
  }

  #hasRoom(): boolean {
    const second = Math.floor(monotonicMs() / 1_000)
    if (second !== this.#budget.second) this.#budget = { second, left: eventsPerSecondMax }
    return this.#budget.left > 0
  }

  #add(body: EventBody): void {
    this.#budget.left -= 1
    if (this.#events.push({ ...body, atMs: monotonicMs() }) < 2 * eventsKept) return
    this.#dropped += this.#events.splice(0, eventsKept).length
  }
}
