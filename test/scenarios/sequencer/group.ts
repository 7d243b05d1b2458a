/**
 * A group of sequencer cores that a script controls. Messages arrive at once, in the order in which
 * they were sent, unless the script cuts or delays them. Every event is a line of the trace.
 */
import { type MemberId, memberId } from '../../../common/member.ts'
import { seededRandom } from '../../../common/random.ts'
import type { ActionId, BarrierId, Outgoing, ProposalId } from '../../../replication/protocol.ts'
import type { GroupAction, LogIndex } from '../../../replication/replicated-log.ts'
import { sequencerCodec } from '../../../replication/sequencer/wire/codec.ts'
import { clusterIdOf, type SequencerConfig } from '../../../replication/sequencer/config.ts'
import { SequencerCore } from '../../../replication/sequencer/core.ts'
import { decodeHardState } from '../../../replication/sequencer/log/disk-format.ts'
import type { SequencerMessage } from '../../../replication/sequencer/wire/message.ts'
import { SimulatedDisk } from '../../simulation/member/disk.ts'
import { describeMessage, startOf } from './describe.ts'
import { type Member, type Packet, type Reports, ScenarioDriver } from './driver.ts'
import type { Member as Listed } from '../../../common/host-port.ts'
import { addressOf } from '../../simulation/member/peers.ts'

type Message = SequencerMessage

/** Short timeouts, so that traces are short. */
const quick: Partial<SequencerConfig> = {
  failureTimeoutMs: 100,
  heartbeatMs: 50,
  joinMs: 50,
  gatherGraceMs: 15,
  commitTimeoutMs: 100,
  recoveryTimeoutMs: 100,
  noViewTimeoutMs: 300,
}

export type GroupOptions = {
  /** Those that found the group, and further ones that may be added. */
  readonly members: number
  readonly spares?: number
  readonly config?: Partial<SequencerConfig>
  /** Default: `applied`. */
  readonly reports?: Reports
  readonly trace?: (line: string) => void
}

type StartOptions = {
  readonly startedAtUnixMs?: number
  readonly config?: Partial<SequencerConfig>
  /** Default: the founders, and this member. */
  readonly members?: readonly Listed[]
  readonly founders?: readonly MemberId[]
}

export class ScenarioGroup {
  readonly members: readonly Member[]
  readonly #options: GroupOptions
  readonly #driver: ScenarioDriver
  readonly #wire: Packet[] = []
  readonly #cut = new Set<string>()
  /** Delayed messages between two members. */
  readonly #held = new Map<string, Uint8Array[]>()
  #isLost: () => boolean = () => false
  #rewrite: (message: Message) => Message = (message) => message
  #lastId = 0

  constructor(options: GroupOptions) {
    this.#options = options
    this.#driver = new ScenarioDriver({
      reports: options.reports ?? 'applied',
      memberOf: (id) => this.member(id),
      send: (from, outgoing) => this.#send(from, outgoing),
      trace: (line) => this.#trace(line),
    })
    this.members = Array.from({ length: options.members + (options.spares ?? 0) }, (_, id) => ({
      id: memberId(id),
      peers: [],
      disk: new SimulatedDisk(),
      core: undefined,
      after: [],
      isDiskHeld: false,
      backlog: undefined,
      starts: 0,
      traced: undefined,
      fetched: [],
    }))
  }

  /**
   * `startedAtUnixMs`: for a member with a wrong clock. By default each start is a second later.
   * `config`: settings that differ from those of the other members.
   */
  start(id: number, options: StartOptions = {}): void {
    const member = this.member(id)
    const listed = this.members.filter((one) => one === member || one.id < this.#options.members)
    const { startedAtUnixMs, config, founders } = options
    const members = options.members ?? listed.map((one) => addressOf(one.id))
    member.starts += 1
    const { disk } = member
    const durable = {
      meta: disk.meta,
      entries: disk.entries.slice(),
      applied: {
        index: disk.appliedIndex as LogIndex,
        context: disk.applied.at(-1)?.context,
      },
    }
    member.core = new SequencerCore({
      self: member.id,
      members,
      founders,
      cluster: clusterIdOf('scenario'),
      durable,
      // Chosen so that incarnation / 1024 / 1000 is the number of the start.
      startedAtUnixMs: startedAtUnixMs ?? member.starts * 1_000,
      random: seededRandom(id + 1),
      config: { ...quick, ...this.#options.config, ...config },
    })
    member.traced = undefined
  }

  /** The member loses its memory and the write in flight. */
  crash(id: number): void {
    const member = this.member(id)
    member.core = undefined
    member.after = []
    // This `random` never keeps the write in flight: scripts say exactly what was durable.
    member.disk.crash({ next: () => 1, integer: (min) => min }, { forgets: false })
  }

  /** The member crashes and loses its disk. */
  wipe(id: number): void {
    this.crash(id)
    this.member(id).disk.wipe()
  }

  /** Like SIGSTOP. resume() is like SIGCONT. */
  pause(id: number): void {
    this.member(id).backlog ??= []
  }

  resume(id: number): void {
    const member = this.member(id)
    this.#wire.unshift(...(member.backlog ?? []))
    member.backlog = undefined
  }

  /** A paused member gets one turn of its event loop, as on a machine that is overloaded. */
  runBriefly(id: number, { datagrams, nowMs }: { datagrams: number; nowMs: number }): void {
    const member = this.member(id)
    const core = this.coreOf(id)
    for (const packet of member.backlog?.splice(0, datagrams) ?? [])
      this.#driver.receive(member, packet)
    core.tick()
    for (let ready = core.takeReady(nowMs); ready !== undefined; ready = core.takeReady(nowMs)) {
      this.#driver.process(member, ready)
    }
    this.settle()
  }

  /** Stops the member in an orderly way. */
  leave(id: number): void {
    this.coreOf(id).prepareToStop()
  }

  /** Nothing passes between these sets. */
  part(...sets: readonly (readonly number[])[]): void {
    this.heal()
    for (const set of sets) {
      for (const other of sets) {
        if (set === other) continue
        for (const from of set) for (const to of other) this.cut(from, to)
      }
    }
  }

  cut(from: number, to: number): void {
    this.#cut.add(`${from}>${to}`)
  }

  heal(): void {
    this.#cut.clear()
  }

  /** Delays what `from` sends to `to` from now on, until release(). */
  hold(from: number, to: number): void {
    this.#held.set(`${from}>${to}`, [])
  }

  /** Delivers the delayed messages. */
  release(from: number, to: number): void {
    const held = this.#held.get(`${from}>${to}`) ?? []
    this.#held.delete(`${from}>${to}`)
    for (const bytes of held) this.#wire.push({ from: memberId(from), to: memberId(to), bytes })
  }

  /** `isLost` is asked for each message and each receiver. */
  lose(isLost: () => boolean): void {
    this.#isLost = isLost
  }

  /** Changes every message before it is sent, to simulate a broken member. */
  rewriteMessages(rewrite: (message: Message) => Message): void {
    this.#rewrite = rewrite
  }

  holdDisk(id: number): void {
    this.member(id).isDiskHeld = true
  }

  releaseDisk(id: number): void {
    const member = this.member(id)
    member.isDiskHeld = false
    if (member.disk.writing) this.#driver.finishWrite(member)
  }

  propose(id: number, payload: string | Uint8Array): ProposalId {
    this.#lastId += 1
    const proposal = this.#lastId as ProposalId
    const bytes = typeof payload === 'string' ? Buffer.from(payload) : payload
    this.coreOf(id).propose({ id: proposal, payload: bytes })
    return proposal
  }

  barrier(id: number): BarrierId {
    this.#lastId += 1
    const barrier = this.#lastId as BarrierId
    this.coreOf(id).readBarrier(barrier)
    return barrier
  }

  administer(id: number, action: GroupAction): void {
    this.#lastId += 1
    this.coreOf(id).administer(this.#lastId as ActionId, action)
  }

  tick(): void {
    for (const { core, backlog } of this.members) if (backlog === undefined) core?.tick()
    this.settle()
  }

  /** Delivers messages and takes Readys until nothing is left to do without a tick. */
  settle(): void {
    for (let turn = 0; turn < 10_000; turn += 1) {
      const worked = this.members.map((member) => this.#driver.pump(member)).some(Boolean)
      const packet = this.#wire.shift()
      if (packet !== undefined) {
        const receiver = this.member(packet.to)
        if (receiver.backlog === undefined) this.#driver.receive(receiver, packet)
        else receiver.backlog.push(packet)
      } else if (!worked) return
    }
    throw new Error('the group does not come to rest')
  }

  member(id: number): Member {
    const member = this.members[id]
    if (member === undefined) throw new Error(`there is no member ${id}`)
    return member
  }

  coreOf(id: number): SequencerCore {
    const { core } = this.member(id)
    if (core === undefined) throw new Error(`member ${id} is down`)
    return core
  }

  #send(from: MemberId, { to, message: original }: Outgoing<Message>): void {
    const message = this.#rewrite(original)
    requireDurable(this.member(from), message)
    const bytes = sequencerCodec.encode(message)
    const targets = to === 'others' ? this.member(from).peers : [to]
    const lost = targets.filter((target) => this.#cut.has(`${from}>${target}`))
    const late = targets.filter((target) => this.#held.has(`${from}>${target}`))
    const note = lost.length === 0 ? '' : ` (lost to ${lost.join(', ')})`
    const lateNote = late.length === 0 ? '' : ` (held back from ${late.join(', ')})`
    this.#trace(`${from} → ${to}: ${describeMessage(message)}${note}${lateNote}`)
    for (const target of targets) {
      if (lost.includes(target) || this.#isLost()) continue
      const held = this.#held.get(`${from}>${target}`)
      if (held === undefined) this.#wire.push({ from, to: target, bytes })
      else held.push(bytes)
    }
  }

  #trace(line: string): void {
    this.#options.trace?.(line)
  }
}

/** Checks in every scenario that a member's incarnation is on its disk before it sends anything. */
function requireDurable({ id, disk }: Member, { header }: Message): void {
  const stored = disk.meta === undefined ? undefined : decodeHardState(disk.meta).incarnation
  if (stored === header.incarnation) return
  const start = startOf(header.incarnation)
  throw new Error(`member ${id} sends as start ${start} before that is durable`)
}
