/**
 * The fault "a member halts alone": for a while it applies nothing, but takes part in its protocol.
 * It is also the check that no change of members counts on that member.
 */
import { type MemberId, quorumOf } from '../../common/member.ts'
import type { Random } from '../../common/random.ts'
import type { EventQueue } from './event-queue.ts'
import { require } from './failure.ts'
import type { SimulatedNetwork } from './network.ts'
import type { SimulationOptions } from './options.ts'
import type {
  ReceivedMessage,
  SimulatedMembership,
  SimulationCheck,
  Step,
  VoterChange,
  World,
} from './types.ts'

interface Victim {
  readonly id: MemberId
  readonly starts: number
  readonly applying: {
    /** Entries wait behind the halt. */
    readonly hasHalted: boolean
    /** From now on, also after a restart, it halts at the next entry. Or it goes on. */
    setBroken(isBroken: boolean): void
  }
}

type HaltParts<Core> = {
  readonly random: Random
  readonly queue: EventQueue
  readonly options: SimulationOptions
  readonly network: SimulatedNetwork
  readonly victims: readonly Victim[]
  readonly world: World<Core>
  readonly membership: SimulatedMembership<Core> | undefined
  readonly trace: ((line: string) => void) | undefined
}

type Halt = {
  readonly victim: Victim
  /** It had no seat when it broke, so it cannot have applied its admission. */
  wasOutside: boolean
  readonly appliedAtBegin: number | undefined
  /** How often each process has heard the halted process, at most once in `hearingMs`. */
  readonly heard: Map<string, { readonly times: number; readonly atMs: number }>
}

/** Messages get lost, so a member must know of a halt only after it has heard this much. */
const hearingMs = 100
const hearingsToKnow = 8

export class Halts<Core> implements SimulationCheck<unknown, Core> {
  readonly name = 'halted is missing'
  readonly #parts: HaltParts<Core>
  readonly #formerVictims = new Set<MemberId>()
  readonly #judged = new WeakSet<object>()
  #halt: Halt | undefined
  #over = false
  count = 0

  constructor(parts: HaltParts<Core>) {
    this.#parts = parts
  }

  start(): void {
    const { random, queue, options } = this.#parts
    if (options.haltEveryMs === 0) return
    queue.after(-Math.log(1 - random.next()) * options.haltEveryMs, () => {
      if (this.#over) return
      this.#begin()
      // Long enough for the operator to try several changes.
      queue.after((1 + 5 * random.next()) * options.haltEveryMs, () => {
        this.#end()
        this.start()
      })
    })
  }

  heal(): void {
    this.#over = true
    this.#end()
  }

  #begin(): void {
    const { random, victims, membership, world, trace } = this.#parts
    const victim = victims[random.integer(0, victims.length - 1)]
    const group = membership?.group(world)
    if (victim === undefined || group === undefined) return
    trace?.(`member ${victim.id} will halt`)
    this.count += 1
    this.#halt = {
      victim,
      wasOutside: !group.seated.includes(victim.id),
      appliedAtBegin: world.members[victim.id]?.applied.length,
      heard: new Map(),
    }
    victim.applying.setBroken(true)
  }

  #end(): void {
    if (this.#halt === undefined) return
    const { victim } = this.#halt
    this.#halt = undefined
    this.#parts.trace?.(`member ${victim.id} goes on`)
    this.#formerVictims.add(victim.id)
    victim.applying.setBroken(false)
  }

  onReceive({ nowMs }: World<Core>, { from, to }: ReceivedMessage<unknown>): void {
    const halt = this.#halt
    if (halt?.victim.id !== from || !halt.victim.applying.hasHalted) return
    // Otherwise it is a late message, perhaps from before the halt.
    if (!this.#parts.network.carries(from, to)) return
    const { times, atMs } = halt.heard.get(this.#processOf(to)) ?? { times: 0, atMs: -Infinity }
    if (nowMs - atMs < hearingMs) return
    halt.heard.set(this.#processOf(to), { times: times + 1, atMs: nowMs })
  }

  afterStep(world: World<Core>, { kind, member }: Step): void {
    const halt = this.#halt
    if (halt?.victim.id === member && (kind === 'crash' || kind === 'installed')) {
      halt.heard.clear()
      // A snapshot may include its admission, also one whose transaction has outlived a crash.
      halt.wasOutside &&= world.members[member]?.applied.length === halt.appliedAtBegin
    }
    const core = world.members[member]?.core
    const change = core && this.#parts.membership?.changeBy(core)
    if (change === undefined || this.#judged.has(change.configuration)) return
    this.#judged.add(change.configuration)
    if (halt !== undefined) this.#judge(halt, member, change)
  }

  #judge({ victim, wasOutside, heard }: Halt, by: MemberId, { before, after }: VoterChange): void {
    const { membership, world } = this.#parts
    if (!after.includes(victim.id)) return
    const isKnown =
      by === victim.id
        ? victim.applying.hasHalted
        : (heard.get(this.#processOf(by))?.times ?? 0) >= hearingsToKnow
    require(before.includes(victim.id) || !(isKnown || wasOutside), this.name, () =>
      `member ${by} gives a vote to member ${victim.id}, which has halted`)
    const leaving = before.find((id) => !after.includes(id))
    if (leaving === undefined || !isKnown) return
    // A lost disk takes nothing away, and an earlier victim may still count as halted itself.
    if (this.#formerVictims.has(leaving) || membership?.group(world)?.lost.includes(leaving)) return
    require(after.length - 1 >= quorumOf(after.length), this.name, () =>
      `member ${by} leaves the voters ${after}, whose majority needs the halted ${victim.id}`)
  }

  #processOf(id: MemberId): string {
    return `${id}/${this.#parts.victims[id]?.starts}`
  }
}
