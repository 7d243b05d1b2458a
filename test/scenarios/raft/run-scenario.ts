/**
 * Runs a scenario. Lines with `>` are commands (see the switch below), lines with `#` are
 * comments, and everything else is the trace of the command above it. A message is shown when it
 * arrives, and its effects are indented below it.
 */
import { memberId } from '../../../common/member.ts'
import { RaftCore } from '../../../replication/raft/core.ts'
import type { RaftOptions } from '../../../replication/raft/options.ts'
import type { GroupAction } from '../../../replication/replicated-log.ts'
import {
  describeDisk,
  describeEvent,
  describeLog,
  describeMessage,
  describeSeats,
  describeStanding,
} from './describe.ts'
import {
  addressOf,
  type Envelope,
  Group,
  type GroupEvent,
} from '../../../replication/raft/testing/group.ts'

/** Returns the text with new traces. `Core` may have a planted bug. */
export function runScenario(text: string, Core = RaftCore): string {
  const lines: string[] = []
  let run: ScenarioRun | undefined
  for (const line of text.split('\n')) {
    if (line.startsWith('#') || line === '') lines.push(line)
    if (!line.startsWith('> ')) continue
    lines.push(line)
    const words = line.slice(2).trim().split(/\s+/)
    if (words[0] === 'members') run = new ScenarioRun(words, Core)
    else if (run === undefined) throw new Error('a scenario begins with members')
    else lines.push(...run.carryOut(words))
  }
  return `${lines.join('\n').trimEnd()}\n`
}

class ScenarioRun {
  readonly #group: Group
  readonly #standings: string[] = []
  readonly #seats: string[] = []
  readonly #kept: Envelope[] = []
  #trace: string[] = []
  /** Lost messages are not shown. */
  #quiet = false

  /** members COUNT [spares=COUNT] [unformed=1] [option=value]... */
  constructor(words: readonly string[], Core: typeof RaftCore) {
    const { spares, unformed, ...options } = Object.fromEntries(
      words.slice(2).map((word) => {
        const [name, value] = word.split('=')
        return [name, Number(value)]
      }),
    ) as Partial<RaftOptions> & { spares?: number; unformed?: number }
    this.#group = new Group({
      members: Number(words[1]),
      spares: spares ?? 0,
      unformed: unformed === 1,
      options,
      Core,
      onEvent: (event) => this.#note(event),
    })
    this.#noteChanges()
    this.#trace = []
  }

  carryOut(words: readonly string[]): readonly string[] {
    this.#trace = []
    this.#quiet = ['elect', 'settle', 'live'].includes(words[0] ?? '')
    try {
      this.#act(words)
    } catch (error) {
      this.#trace.push(`  stops: ${error instanceof Error ? error.message : String(error)}`)
    }
    this.#noteChanges()
    return this.#trace
  }

  #act(words: readonly string[]): void {
    const [verb, ...rest] = words
    const group = this.#group
    const member = Number(rest[0])
    switch (verb) {
      case 'log': // log MEMBER TERM TERM ... [at TERM]: what its disk holds, and its term
        this.#plantLog(member, rest.slice(1))
        return
      case 'tick': // tick MEMBER COUNT
        group.tick(member, Number(rest[1] ?? 1))
        return
      case 'campaign': // campaign MEMBER: ticks it until it asks for votes
        group.campaign(member)
        return
      case 'propose': // propose MEMBER TEXT
        group.propose(member, rest.slice(1).join(' '))
        return
      case 'read': // read MEMBER
        group.read(member)
        return
      case 'administer': // administer MEMBER add|promote|remove|replace|transfer MEMBER [learner]
        group.administer(member, actionFrom(rest.slice(1)))
        return
      case 'stepaside': // stepaside MEMBER: its process is about to stop
        group.stepAside(member)
        return
      case 'fetch': // fetch MEMBER from MEMBER: the snapshot has arrived, but is not installed
        group.fetch(member, Number(rest[2]))
        return
      default:
        if (!this.#actOnMachine(verb, rest) && !this.#actOnNetwork(verb, rest)) {
          throw new Error(`there is no command ${verb}`)
        }
    }
  }

  /** What happens to a member's process and disk. */
  #actOnMachine(verb: string | undefined, rest: readonly string[]): boolean {
    const group = this.#group
    const member = Number(rest[0])
    switch (verb) {
      case 'crash':
        group.crash(member)
        return true
      case 'start': // from its disk
        group.start(member)
        return true
      case 'wipe': // it loses its disk, and starts with a blank one
        group.wipe(member)
        return true
      case 'hold': // its disk hangs: nothing becomes durable
        group.holdDisk(member)
        return true
      case 'write': // the write in flight reaches the held disk, but the member does not know it
        group.writeReachesDisk(member)
        return true
      case 'release': // release MEMBER [once]: finishes its writes; once: only the one in flight
        group.releaseDisk(member, rest.includes('once'))
        return true
      case 'halt': // it halts at the next entry
        group.member(member).hasHalted = true
        return true
      case 'volatile': // a crash loses what it applies from now on
        group.applyVolatile(member)
        return true
      case 'show': // show [MEMBER]: logs; of one member also its disk, and whether it takes proposals
        if (rest.length === 0) this.#showLogs()
        else this.#showMember(member)
        return true
      default:
        return false
    }
  }

  #actOnNetwork(verb: string | undefined, rest: readonly string[]): boolean {
    const group = this.#group
    switch (verb) {
      case 'cut': // cut LINK...: A>B one direction, A-B both
        for (const link of rest) {
          const [from, to] = link.split(/[>-]/).map(Number)
          group.cut(from ?? Number.NaN, to ?? Number.NaN, link.includes('>'))
        }
        return true
      case 'isolate':
        group.isolate(Number(rest[0]))
        return true
      case 'heal':
        group.heal()
        return true
      case 'deliver': // deliver [KIND] [FROM>TO] [once]: also messages of that kind that this causes
        this.#deliver(rest)
        return true
      case 'elect': // elect MEMBER: campaign, then deliver everything; messages are not shown
        group.elect(Number(rest[0]))
        return true
      case 'settle': // deliver until all know what is committed; messages are not shown
        group.settle()
        for (const { id, core } of group.members) {
          if (core?.state.role.kind === 'leader') group.heartbeat(id)
        }
        return true
      case 'live': // live COUNT: tick all members and settle, COUNT times
        this.#live(Number(rest[0]))
        return true
      case 'keep': // keep [KIND] [FROM>TO]: takes messages off the network until `late`
        this.#kept.push(...group.drop(selector(rest)))
        return true
      case 'late': // the kept messages are on the network again
        group.network.push(...this.#kept.splice(0))
        return true
      case 'drop': // drop [KIND] [FROM>TO]
        this.#list(group.drop(selector(rest)), 'is lost')
        return true
      case 'underway': // shows what has been sent and has not arrived
        if (group.network.length === 0) this.#trace.push('  nothing is under way')
        this.#list(group.network, 'is under way')
        return true
      default:
        return false
    }
  }

  #plantLog(member: number, words: readonly string[]): void {
    const at = words.indexOf('at')
    const terms = (at < 0 ? words : words.slice(0, at)).map(Number)
    this.#group.plantLog(member, terms, at < 0 ? undefined : Number(words[at + 1]))
  }

  #deliver(words: readonly string[]): void {
    const once = words.includes('once')
    const wanted = selector(words.filter((word) => word !== 'once'))
    for (let left = 1_000; left > 0; left -= 1) {
      const next = this.#group.network.find(wanted)
      if (next === undefined) return
      this.#trace.push(`  ${describeMessage(next)}`)
      this.#group.deliverOne(wanted)
      this.#noteChanges()
      if (once) return
    }
    throw new Error('the group never comes to rest')
  }

  #live(ticks: number): void {
    const group = this.#group
    for (let tick = 0; tick < ticks; tick += 1) {
      for (const { id, core } of group.members) if (core !== undefined) group.tick(id)
      group.settle()
      this.#noteChanges()
    }
  }

  /** Shows equal messages in one line. */
  #list(envelopes: readonly Envelope[], fate: string): void {
    const times = new Map<string, number>()
    for (const envelope of envelopes) {
      const line = `  ${describeMessage(envelope)} ${fate}`
      times.set(line, (times.get(line) ?? 0) + 1)
    }
    for (const [line, count] of times) {
      this.#trace.push(count === 1 ? line : `${line}, ${count} times`)
    }
  }

  #showLogs(): void {
    for (const { id, core } of this.#group.members) {
      this.#trace.push(core === undefined ? `  ${id} is down` : `  ${id} ${describeLog(core)}`)
    }
  }

  #showMember(id: number): void {
    const member = this.#group.member(id)
    const { core } = member
    if (core !== undefined) {
      const reason = core.unavailableReason() ?? 'takes proposals'
      this.#trace.push(`  ${id} ${describeLog(core)}; ${reason}`)
    }
    this.#trace.push(`  ${id} on disk: ${describeDisk(member)}`)
  }

  #note(event: GroupEvent): void {
    if (this.#quiet && event.kind === 'lost') return
    const line = describeEvent(event)
    if (line !== undefined) this.#trace.push(`    ${line}`)
  }

  /** Shows what has changed since the last call. */
  #noteChanges(): void {
    for (const { id, core } of this.#group.members) {
      const standing = core === undefined ? 'down' : describeStanding(core)
      if (this.#standings[id] !== standing) this.#trace.push(`    ${id} is ${standing}`)
      this.#standings[id] = standing
      if (core === undefined) continue
      const seats = describeSeats(core)
      if (this.#seats[id] !== seats) this.#trace.push(`    ${id} knows the group as ${seats}`)
      this.#seats[id] = seats
    }
  }
}

function actionFrom(words: readonly string[]): GroupAction {
  const [kind, named] = words
  const id = memberId(Number(named))
  switch (kind) {
    case 'add':
      return { kind, member: addressOf(id), learner: words.includes('learner') }
    case 'promote':
    case 'remove':
      return { kind, id }
    case 'replace':
      return { kind, id, address: undefined }
    case 'transfer':
      return { kind, to: named === undefined ? undefined : id }
    default:
      throw new Error(`there is no action ${kind}`)
  }
}

function selector(words: readonly string[]): (envelope: Envelope) => boolean {
  const link = words.find((word) => word.includes('>'))
  const kind = words.find((word) => !word.includes('>'))
  const [from, to] = (link ?? '>').split('>')
  return (envelope) =>
    (kind === undefined || envelope.message.kind === kind) &&
    (from === '' || Number(from) === envelope.from) &&
    (to === '' || Number(to) === envelope.to)
}
