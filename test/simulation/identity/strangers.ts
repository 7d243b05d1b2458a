/**
 * The fault "a disk of another group": for a while, a member or a spare runs on a disk from an
 * earlier run, which may have later terms, views and epochs. The group must take nothing from it,
 * which its usual checks see, and must leave its log as it is.
 */
import { joined } from '../../../common/bytes.ts'
import type { MemberId } from '../../../common/member.ts'
import type { Random } from '../../../common/random.ts'
import { stampedCodec } from '../../../replication/identity/stamp.ts'
import type { ProtocolCore, StoredEntry } from '../../../replication/protocol.ts'
import type { EventQueue } from '../event-queue.ts'
import { require } from '../failure.ts'
import type { MemberEnvironment } from '../member/environment.ts'
import { SimulatedMember } from '../member/member.ts'
import type { SimulatedNetwork } from '../network.ts'
import type { SimulationOptions } from '../options.ts'
import type { MemberView, RunSimulation, SimulatedProtocol, World } from '../types.ts'
import { identityOn, isOfStranger, strangerMark, unmarked } from './identified.ts'

type Disk = Pick<MemberView<never>, 'applied' | 'disk'>

type StrangerParts<M, Core extends ProtocolCore<M>> = {
  readonly protocol: SimulatedProtocol<M, Core>
  readonly random: Random
  readonly queue: EventQueue
  readonly options: SimulationOptions
  readonly members: readonly SimulatedMember<M, Core>[]
  readonly network: SimulatedNetwork
  readonly environmentOf: (id: MemberId, random: Random) => MemberEnvironment<M, Core>
  readonly simulate: (run: RunSimulation<M, Core>) => unknown
  readonly trace: ((line: string) => void) | undefined
}

const stamps = stampedCodec({ encode: () => new Uint8Array(), decode: () => true })

export class Strangers<M, Core extends ProtocolCore<M>> {
  readonly #parts: StrangerParts<M, Core>
  #present: { process: SimulatedMember<M, Core>; last: StoredEntry | undefined } | undefined
  #isOver = false
  count = 0

  constructor(parts: StrangerParts<M, Core>) {
    this.#parts = parts
  }

  start(): void {
    const { options, queue, random } = this.#parts
    if (options.strangerEveryMs === 0) return
    queue.after(-Math.log(1 - random.next()) * options.strangerEveryMs, () => {
      if (this.#isOver) return
      this.#arrive()
      this.start()
    })
  }

  end(): void {
    this.#isOver = true
    this.#leave()
    this.#emptyRefusedDisks()
  }

  /** The stranger at this member's address, if there is one. */
  at(id: MemberId): SimulatedMember<M, Core> | undefined {
    if (this.#present?.process.id !== id) return undefined
    if (this.#parts.members[id]?.state !== 'crashed') this.#leave()
    return this.#present?.process
  }

  /**
   * Who gets this message. A stranger without an identity cannot be told from a member until the
   * identity is sealed. So it and a member that has not heard of the seal stay apart.
   */
  receiverAt(to: MemberId, bytes: Uint8Array): SimulatedMember<M, Core> | undefined {
    const [stranger, member] = [this.at(to), this.#parts.members[to]]
    if (stranger === undefined && !isOfStranger(bytes)) return member
    if (stranger !== undefined && isOfStranger(bytes)) return undefined
    if (stamps.decode(unmarked(bytes)).stamp?.standing === 'sealed') return stranger ?? member
    if (stranger !== undefined) return identityOn(stranger.disk.meta) && stranger
    const { isSealed, isEmpty } = member?.core?.status().protocolDetails ?? {}
    return isSealed || isEmpty ? member : undefined
  }

  /** The operator wipes a disk that the group does not count on, such as a stranger's guest. */
  empty(id: MemberId): void {
    const { members, queue } = this.#parts
    const member = members[id]
    member?.crash({ wipe: true })
    queue.after(50, () => member?.state === 'crashed' && member.start())
  }

  /**
   * A member that was removed before it learnt the identity is refused when it is added again,
   * because a newcomer must begin empty (rule 4). The operator does what the refusal says.
   */
  #emptyRefusedDisks(): void {
    const { members, queue } = this.#parts
    queue.after(5_000, () => {
      for (const { id, core } of this.#isSealed() ? members : []) {
        const { identity, isEmpty, outside } = core?.status().protocolDetails ?? {}
        // It may not even have heard of its removal.
        const isRefused = outside || core?.unavailableReason()?.includes('to another group')
        if (identity === null && !isEmpty && isRefused) this.empty(id)
      }
      this.#emptyRefusedDisks()
    })
  }

  #isSealed(): boolean {
    return this.#parts.members.some(({ disk }) => identityOn(disk.meta)?.isSealed)
  }

  #arrive(): void {
    const { members, options, queue, random, trace } = this.#parts
    if (this.#present !== undefined || !this.#isSealed()) return
    // Later ids are spares, which the operator adds.
    const id = Math.max(...[0, 1].map(() => random.integer(0, members.length - 1))) as MemberId
    const found = formerDisks(this.#parts, random.integer(0, 3))[id]
    const member = members[id]
    if (found?.disk.meta === undefined || member?.state === 'paused') return
    member?.crash({ wipe: false })
    const process = this.#createProcess(id)
    process.disk.meta = found.disk.meta
    process.disk.entries = found.disk.entries.slice()
    process.disk.applied.push(...found.applied)
    process.disk.shutDown()
    this.#present = { process, last: found.disk.entries.at(-1) }
    this.count += 1
    trace?.(`member ${id} runs on a disk of another group`)
    process.start()
    queue.after(random.next() * 2 * options.faultMaxMs, () => {
      if (this.#present?.process !== process) return
      this.#leave()
      if (member?.state === 'crashed') member.start()
    })
  }

  /** No check looks at it, and no client calls it. */
  #createProcess(id: MemberId): SimulatedMember<M, Core> {
    const { environmentOf, network, random, trace } = this.#parts
    const environment = environmentOf(id, random)
    return new SimulatedMember(id, {
      ...environment,
      send: ({ message }, receivers) => {
        const bytes = joined([strangerMark, environment.protocol.codec.encode(message)])
        for (const to of receivers) network.send(id, to, bytes)
      },
      received: () => undefined,
      deliver: (_, { index, context }) => ({ index, context, commands: [] }),
      stepped: () => undefined,
      trace: trace && ((line) => trace(`stranger: ${line}`)),
    })
  }

  #leave(): void {
    if (this.#present === undefined) return
    const { process, last } = this.#present
    this.#present = undefined
    process.crash({ wipe: false })
    const now = process.disk.entries.at(-1)
    const isTrimmed = now === undefined && process.applied.length === last?.index
    require(now === last || isTrimmed, 'one group', () =>
      `the group has changed the log of the stranger at ${process.id}`)
  }
}

const earlierRuns = new WeakMap<object, Map<string, readonly Disk[]>>()

/** By member id. Even variants have an identity, and odd ones are as 0.4.0 has left them. */
function formerDisks<M, Core extends ProtocolCore<M>>(
  { protocol, members, simulate }: StrangerParts<M, Core>,
  variant: number,
): readonly Disk[] {
  const known = earlierRuns.get(protocol) ?? new Map<string, readonly Disk[]>()
  earlierRuns.set(protocol, known)
  const size = Math.max(3, members.length)
  const key = `${size}/${variant}`
  const isIdentified = variant % 2 === 0
  const atEnd = (world: World<Core>): void => {
    const { seated = [], learners = [] } = protocol.membership?.group(world) ?? {}
    const areSealed = world.members.every(({ disk }) => identityOn(disk.meta)?.isSealed)
    // A group of one would go on by itself.
    const isLarge = seated.length - learners.length >= 3
    if (isLarge && areSealed === isIdentified) known.set(key, world.members)
  }
  const overrides = {
    ...{ members: size, spares: 0, safetyMs: 6_000, operations: 60, thinkMaxMs: 200, clients: 2 },
    ...{ crashEveryMs: 400, crashAllShare: 0.4, faultMaxMs: 300, wipeShare: 0, loss: 0 },
    ...{ administerEveryMs: variant < 2 ? 0 : 900, isIdentified, strangerEveryMs: 0 },
  }
  const keeping = {
    ...protocol,
    createChecks: () => [...protocol.createChecks(), { name: 'keep', atEnd }],
  }
  for (let seed = 1; !known.has(key) && seed <= 50; seed += 1) {
    simulate({ protocol: keeping, seed, overrides })
  }
  const disks = known.get(key)
  require(disks !== undefined, 'one group', () => `no earlier run has left ${size} disks`)
  return disks
}
