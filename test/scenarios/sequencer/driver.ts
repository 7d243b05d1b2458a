/** Does what the cores of a scenario ask for, at once, and writes it into the trace. */
import type { MemberId } from '../../../common/member.ts'
import type { Outgoing, Ready } from '../../../replication/protocol.ts'
import type { LogIndex } from '../../../replication/replicated-log.ts'
import type { SequencerCore } from '../../../replication/sequencer/core.ts'
import type { Transition } from '../../../replication/sequencer/membership/states.ts'
import { sequencerCodec } from '../../../replication/sequencer/wire/codec.ts'
import type { SequencerMessage as Message } from '../../../replication/sequencer/wire/message.ts'
import type { SimulatedDisk } from '../../simulation/member/disk.ts'
import type { AppliedEntry } from '../../simulation/types.ts'
import { describeWrite, shortText, withStarts } from './describe.ts'

export type Packet = { readonly from: MemberId; readonly to: MemberId; readonly bytes: Uint8Array }

export type Member = {
  readonly id: MemberId
  readonly disk: SimulatedDisk
  peers: readonly MemberId[]
  core: SequencerCore | undefined
  /** Sent once the write in flight is durable. */
  after: readonly Outgoing<Message>[]
  isDiskHeld: boolean
  /** Set while the member is paused: the messages that it will receive when it resumes. */
  backlog: Packet[] | undefined
  starts: number
  /** The last transition that is in the trace. */
  traced: Transition | undefined
  /** The fetched snapshot, until it is installed. */
  fetched: readonly AppliedEntry[]
  /** Default: what the whole group reports. */
  reports?: Reports
}

/** What members report of the entries that they deliver. */
export type Reports = 'applied' | 'halted' | 'nothing'

type DriverOptions = {
  readonly reports: Reports
  readonly memberOf: (id: MemberId) => Member
  readonly send: (from: MemberId, outgoing: Outgoing<Message>) => void
  readonly trace: (line: string) => void
}

export class ScenarioDriver {
  readonly #options: DriverOptions

  constructor(options: DriverOptions) {
    this.#options = options
  }

  receive(member: Member, { from, bytes }: Packet): void {
    member.core?.receive(from, sequencerCodec.decode(bytes))
    this.#traceTransitions(member)
  }

  pump(member: Member): boolean {
    if (member.backlog !== undefined) return false
    this.#traceTransitions(member)
    const ready = member.core?.takeReady()
    if (ready === undefined) return false
    this.process(member, ready)
    return true
  }

  process(member: Member, ready: Ready<Message>): void {
    const { id, disk } = member
    member.peers = ready.peers?.map((peer) => peer.id) ?? member.peers
    for (const outgoing of ready.send) this.#options.send(id, outgoing)
    if (ready.persist !== undefined) {
      this.#options.trace(`${id} persists ${describeWrite(ready.persist)}${heldNote(member)}`)
      disk.startWrite(ready.persist)
      member.after = ready.sendAfterPersist
      if (!member.isDiskHeld) this.finishWrite(member)
    }
    for (const { index, commands, context } of ready.deliver) {
      const texts = commands.map(({ payload, proposal }) => {
        const own = proposal === undefined ? '' : ` (proposal ${proposal})`
        return `"${shortText(payload)}"${own}`
      })
      this.#options.trace(`${id} delivers ${index - 1}: ${texts.join(', ') || 'no command'}`)
      const attempts = commands.map(({ proposal }) => ({ request: proposal ?? 0, attempt: 0 }))
      disk.applied.push({ index, context, commands: attempts })
      const { reports = this.#options.reports } = member
      if (reports !== 'nothing') member.core?.advance({ kind: reports, index })
    }
    for (const { id: barrier, index } of ready.barriers) {
      this.#options.trace(`${id} barrier ${barrier} passes at ${index - 1}`)
    }
    for (const { kind, id: refused, code, message } of ready.rejected) {
      this.#options.trace(`${id} refuses ${kind} ${refused}: ${code}, ${message}`)
    }
    for (const { error } of ready.administered) {
      this.#options.trace(
        `${id} answers the operator: ${error ? `${error.code}, ${error.message}` : 'done'}`,
      )
    }
    this.#fetch(member, ready)
    this.#install(member, ready)
    if (ready.trimTo !== undefined) {
      this.#options.trace(`${id} trims up to ${ready.trimTo - 1}`)
      disk.trim(ready.trimTo)
    }
  }

  /** Fetches at once, from the first source that is up. */
  #fetch(member: Member, { fetch }: Ready<Message>): void {
    if (fetch === undefined) return
    const source = fetch.from
      .map((id) => this.#options.memberOf(id))
      .find(({ core }) => core !== undefined)
    if (source === undefined) throw new Error('nobody has the state')
    member.fetched = source.disk.applied.slice()
    const index = member.fetched.length as LogIndex
    this.#options.trace(`${member.id} fetches the snapshot of ${source.id}, up to ${index - 1}`)
    const context = member.fetched.at(-1)?.context
    member.core?.advance({ kind: 'fetched', position: { index, context } })
  }

  #install(member: Member, { install }: Ready<Message>): void {
    if (install === undefined) return
    this.#options.trace(`${member.id} installs the snapshot up to ${install.index - 1}`)
    member.disk.startInstall({ applied: member.fetched, meta: install.meta })
    member.disk.finishWrite()
    member.core?.advance({ kind: 'persisted' })
  }

  #traceTransitions(member: Member): void {
    const { id, core, traced } = member
    const all = core?.node.transitions ?? []
    const from = traced === undefined ? 0 : all.indexOf(traced) + 1
    for (const { from: before, to, reason } of all.slice(from)) {
      this.#options.trace(`${id}: ${before} → ${to}, ${withStarts(reason)}`)
    }
    member.traced = all.at(-1)
  }

  finishWrite(member: Member): void {
    const { core, after, disk } = member
    if (core === undefined) return
    disk.finishWrite()
    member.after = []
    for (const outgoing of after) this.#options.send(member.id, outgoing)
    core.advance({ kind: 'persisted' })
    const index = disk.durablyAppliedIndex as LogIndex
    if (index > 0) core.advance({ kind: 'appliedDurably', index })
  }
}

function heldNote({ isDiskHeld }: Member): string {
  return isDiskHeld ? ' (held)' : ''
}
