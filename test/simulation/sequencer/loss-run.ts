/**
 * Measures what lost datagrams and their repair cost a sequencer group. Each member always has the
 * same number of commands in flight. Time is simulated, so a seed always gives the same figures.
 */
import { type MemberId, memberId } from '../../../common/member.ts'
import { type Random, seededRandom } from '../../../common/random.ts'
import type { BarrierId, ProposalId } from '../../../replication/protocol.ts'
import type { LogIndex } from '../../../replication/replicated-log.ts'
import type { SequencerConfig } from '../../../replication/sequencer/config.ts'
import { SequencerCore } from '../../../replication/sequencer/core.ts'
import type { Part, SequencerMessage } from '../../../replication/sequencer/wire/message.ts'
import { clusterIdOf } from '../../../replication/sequencer/config.ts'
import { EventQueue } from '../event-queue.ts'
import { addressOf } from '../member/peers.ts'

export type LossRunOptions = {
  readonly seed: number
  /** The share of datagrams that are lost, once the group has formed. */
  readonly loss: number
  /** Commands in flight at each submitting member, and how many members submit. */
  readonly outstanding: number
  readonly submitters?: number
  readonly warmUpMs?: number
  readonly measureMs?: number
  /** Between any two members, on top of a local network's. Each delay varies by a tenth. */
  readonly roundTripMs?: number
  /** When the measured time begins, the last member is cut off for this long. */
  readonly cutOffMs?: number
  /** Each command follows a linearizable read. */
  readonly reads?: boolean
  /** Datagrams from one member to another may overtake each other. */
  readonly reorders?: boolean
  readonly config?: Partial<SequencerConfig>
}

export type LossRunResult = {
  readonly commandsPerSecond: number
  readonly p50Ms: number
  readonly p99Ms: number
  readonly maxMs: number
  /** This figure and those below are per delivered command. */
  readonly datagramsPerCommand: number
  readonly lostPerCommand: number
  readonly askedPerCommand: number
  readonly answeredPerCommand: number
  /** Retransmitted parts that the receiver already had. */
  readonly unneededPerCommand: number
  readonly suppressedPerCommand: number
  readonly probesPerCommand: number
  readonly barrierAsksPerCommand: number
  readonly delivered: number
  /** The views that were proposed since the start, the first one included. */
  readonly views: number
}

const memberCount = 5
const commandBytes = 256
const latencyMinMs = 0.1
const latencyMaxMs = 0.2
/** How long a datagram keeps its sender and its receiver busy. */
const datagramMs = 0.004
const diskMs = 0.02
const turnMs = 0.01
const wakeEveryMs = 1
const formingMs = 2_000

export function runLossy(options: LossRunOptions): LossRunResult {
  return new LossyGroup(options).run()
}

type Counts = {
  readonly datagrams: number
  readonly lost: number
  readonly unneeded: number
  readonly asked: number
  readonly answered: number
  readonly suppressed: number
  readonly probes: number
  readonly barrierAsks: number
}

class Member {
  readonly id: MemberId
  readonly core: SequencerCore
  isPumpScheduled = false
  isWakeScheduled = false
  /** A member does one thing at a time. */
  busyUntilMs = 0
  readonly lastArrivalMs: number[] = Array.from({ length: memberCount }, () => 0)

  constructor(id: MemberId, core: SequencerCore) {
    this.id = id
    this.core = core
  }
}

class LossyGroup {
  readonly #options: LossRunOptions
  readonly #random: Random
  readonly #queue: EventQueue
  readonly #members: readonly Member[]
  readonly #sentMs = new Map<ProposalId, number>()
  readonly #latenciesMs: number[] = []
  #loss = 0
  #cutOffUntilMs = 0
  #lastProposal = 0
  #isMeasuring = false
  #datagrams = 0
  #lost = 0
  #unneeded = 0
  #barrierAsks = 0

  constructor(options: LossRunOptions) {
    this.#options = options
    this.#random = seededRandom(options.seed)
    this.#queue = new EventQueue(this.#random)
    const ids = Array.from({ length: memberCount }, (_, id) => memberId(id))
    this.#members = ids.map((self) => {
      const core = new SequencerCore({
        self,
        members: ids.map(addressOf),
        cluster: clusterIdOf('lossy'),
        durable: {
          meta: undefined,
          entries: [],
          applied: { index: 0 as LogIndex, context: undefined },
        },
        startedAtUnixMs: 1_700_000_000_000,
        random: seededRandom(options.seed * memberCount + self),
        config: { tickMs: 10, ...options.config },
      })
      return new Member(self, core)
    })
  }

  run(): LossRunResult {
    const { loss, measureMs = 500, outstanding, submitters = memberCount } = this.#options
    const { warmUpMs = 50, cutOffMs = 0 } = this.#options
    for (const member of this.#members) {
      this.#tickLater(member)
      this.#pumpLater(member)
    }
    this.#runUntil(formingMs, () => this.#members.every(({ core }) => !core.unavailableReason()))
    this.#loss = loss
    for (const member of this.#members.slice(0, submitters)) {
      for (let count = 0; count < outstanding; count += 1) this.#begin(member)
    }
    this.#runFor(warmUpMs)
    this.#isMeasuring = true
    this.#cutOffUntilMs = this.#queue.nowMs + cutOffMs
    const before = this.#counts()
    this.#runFor(measureMs)
    const after = this.#counts()
    return this.#result(measureMs, (name) => after[name] - before[name])
  }

  #result(measureMs: number, grown: (name: keyof Counts) => number): LossRunResult {
    const delivered = this.#latenciesMs.length
    const sorted = this.#latenciesMs.sort((a, b) => a - b)
    const at = (share: number) => sorted[Math.floor(share * (sorted.length - 1))] ?? Infinity
    return {
      commandsPerSecond: (delivered * 1_000) / measureMs,
      p50Ms: at(0.5),
      p99Ms: at(0.99),
      maxMs: at(1),
      datagramsPerCommand: grown('datagrams') / delivered,
      lostPerCommand: grown('lost') / delivered,
      askedPerCommand: grown('asked') / delivered,
      answeredPerCommand: grown('answered') / delivered,
      unneededPerCommand: grown('unneeded') / delivered,
      suppressedPerCommand: grown('suppressed') / delivered,
      probesPerCommand: grown('probes') / delivered,
      barrierAsksPerCommand: grown('barrierAsks') / delivered,
      delivered,
      views: Math.max(...this.#members.map(({ core }) => core.node.joinTable.highestViewNumber)),
    }
  }

  #counts(): Counts {
    const sum = (of: (core: SequencerCore) => number) =>
      this.#members.reduce((total, { core }) => total + of(core), 0)
    return {
      datagrams: this.#datagrams,
      lost: this.#lost,
      unneeded: this.#unneeded,
      barrierAsks: this.#barrierAsks,
      asked: sum((core) => core.node.repairCounters.asked),
      answered: sum((core) => core.node.repairCounters.answered),
      suppressed: sum((core) => core.node.repairCounters.suppressed),
      probes: sum((core) => core.node.repairCounters.probes),
    }
  }

  #runFor(durationMs: number): void {
    const untilMs = this.#queue.nowMs + durationMs
    while ((this.#queue.nextAtMs ?? Infinity) < untilMs) this.#queue.runNext()
  }

  #runUntil(withinMs: number, isReached: () => boolean): void {
    const untilMs = this.#queue.nowMs + withinMs
    while (!isReached()) {
      if (this.#queue.nowMs > untilMs) throw new Error('the group has not formed')
      this.#queue.runNext()
    }
  }

  #tickLater(member: Member): void {
    this.#queue.after(10, () => {
      member.core.tick()
      this.#pumpLater(member)
      this.#tickLater(member)
    })
  }

  #begin(member: Member): void {
    if (this.#options.reads !== true) {
      this.#submit(member)
      return
    }
    this.#lastProposal += 1
    member.core.readBarrier(this.#lastProposal as BarrierId)
    this.#pumpLater(member)
  }

  #submit(member: Member): void {
    this.#lastProposal += 1
    const id = this.#lastProposal as ProposalId
    this.#sentMs.set(id, this.#queue.nowMs)
    member.core.propose({ id, payload: new Uint8Array(commandBytes) })
    this.#pumpLater(member)
  }

  #pumpLater(member: Member): void {
    if (member.isPumpScheduled) return
    member.isPumpScheduled = true
    const waitMs = Math.max(0, member.busyUntilMs - this.#queue.nowMs)
    this.#queue.after(waitMs + turnMs, () => {
      member.isPumpScheduled = false
      this.#pump(member)
    })
  }

  /** Like the driver, has a timer of one millisecond for as long as the core needs one. */
  #wakeLater(member: Member): void {
    if (member.isWakeScheduled || member.core.nextTimeoutAtMs() === undefined) return
    member.isWakeScheduled = true
    this.#queue.after(wakeEveryMs, () => {
      member.isWakeScheduled = false
      if ((member.core.nextTimeoutAtMs() ?? Infinity) <= this.#queue.nowMs) this.#pumpLater(member)
      else this.#wakeLater(member)
    })
  }

  #pump(member: Member): void {
    const { core } = member
    const ready = core.takeReady(this.#queue.nowMs)
    if (ready === undefined) {
      this.#wakeLater(member)
      return
    }
    for (const { to, message } of ready.send) this.#send(member, to, message)
    if (ready.persist !== undefined) {
      this.#queue.after(diskMs, () => {
        core.advance({ kind: 'persisted' })
        this.#pumpLater(member)
      })
    }
    for (const _ of ready.barriers) this.#submit(member)
    for (const { index, commands } of ready.deliver) {
      core.advance({ kind: 'applied', index })
      core.advance({ kind: 'appliedDurably', index })
      for (const { proposal } of commands)
        if (proposal !== undefined) this.#answer(member, proposal)
    }
    this.#pumpLater(member)
  }

  #answer(member: Member, proposal: ProposalId): void {
    const sentMs = this.#sentMs.get(proposal) ?? 0
    this.#sentMs.delete(proposal)
    if (this.#isMeasuring) this.#latenciesMs.push(this.#queue.nowMs - sentMs)
    this.#begin(member)
  }

  #send(from: Member, to: MemberId | 'others', message: SequencerMessage): void {
    const isAnswer = to !== 'others'
    this.#barrierAsks += message.parts.filter(({ kind }) => kind === 'barrierAsk').length
    for (const target of this.#members) {
      if (target === from || (isAnswer && target.id !== to)) continue
      this.#datagrams += 1
      this.#spend(from)
      const isLost =
        this.#random.next() < this.#loss || this.#isCutOff(from) || this.#isCutOff(target)
      if (isLost) this.#lost += 1
      else this.#carry(from, target, message, isAnswer)
    }
  }

  #isCutOff(member: Member): boolean {
    return this.#queue.nowMs < this.#cutOffUntilMs && member === this.#members.at(-1)
  }

  #carry(from: Member, target: Member, message: SequencerMessage, isAnswer: boolean): void {
    const leavesMs = Math.max(from.busyUntilMs, this.#queue.nowMs)
    const oneWayMs = (this.#options.roundTripMs ?? 0) / 2
    const spreadMs = latencyMaxMs - latencyMinMs + oneWayMs / 10
    const latencyMs = oneWayMs + latencyMinMs + this.#random.next() * spreadMs
    const lastMs = this.#options.reorders === true ? 0 : (target.lastArrivalMs[from.id] ?? 0)
    const atMs = Math.max(leavesMs + latencyMs, lastMs + 1e-6)
    target.lastArrivalMs[from.id] = atMs
    this.#queue.after(atMs - this.#queue.nowMs, () => {
      this.#spend(target)
      if (isAnswer) for (const part of message.parts) if (isHeld(target, part)) this.#unneeded += 1
      target.core.receive(from.id, message)
      this.#pumpLater(target)
    })
  }

  #spend(member: Member): void {
    member.busyUntilMs = Math.max(member.busyUntilMs, this.#queue.nowMs) + datagramMs
  }
}

function isHeld({ core }: Member, part: Part): boolean {
  const { log, pool } = core.node
  if (part.kind === 'sequence') {
    const k = part.sequence.globalSequence
    return k <= log.orderedUpTo || log.get(k) !== undefined
  }
  if (part.kind !== 'request') return false
  const { sender, incarnation, localSequence } = part.id
  const isNamed = localSequence < (log.order.next(sender, incarnation) ?? 0)
  return isNamed ? !log.isMissing(part.id) : pool.has(part.id)
}
