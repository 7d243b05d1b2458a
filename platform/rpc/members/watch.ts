/**
 * Follows the members of a group. One replica holds a question back until they change. If it fails
 * or has doubts, all are asked. Only a replica that has just passed a read barrier is believed, so
 * no number has to be compared, and one with an old configuration only says whom else to ask.
 * The first identity that is believed is pinned, and no other group is believed afterwards.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import type { Logger } from 'pino'
import {
  formatHostPort,
  formatMember,
  type HostPort,
  type Member,
} from '../../../common/host-port.ts'
import { MemberAsker, type Seat, type Told } from './ask.ts'
import { type GroupOnMachine, knownMembers, membersToAsk, Reminder } from './known-members.ts'
import { describeOtherGroup, isOfOtherGroup } from './other-group.ts'
import { Pin } from './pin.ts'

export type WatchedGroup = GroupOnMachine & {
  /** `customers` or `products`. */
  readonly group: string
  readonly logger: Logger
}

export type MemberWatch = {
  /** The pinned one. */
  identity(): string | undefined
  /** A call has met trouble: makes sure soon that the replica which is believed still works. */
  suspect(): void
  close(): void
}

/** Undefined: the pin has changed, and its group has not told its seats yet. */
type Listener = (seats: readonly Seat[] | undefined) => void

const SEARCH_EVERY_MS = 1_000
/** So much later than the members, as far as they are known, are others asked. */
const HEAD_START_MS = 1_000

/** The clients of a process share one for each group. */
const followers = new Map<string, Follower>()

/** Calls `onChange` once the seats are known, and when they or the pin change. Never at once. */
export function watchMembers(group: WatchedGroup, onChange: Listener): MemberWatch {
  const { groupName, dataDir, secret, configured } = group
  const key = JSON.stringify([groupName, dataDir, secret, configured.map(formatMember)])
  const follower = followers.getOrInsertComputed(key, () => new Follower(group))
  follower.listeners.add(onChange)
  queueMicrotask(() => {
    if (follower.seats !== undefined && follower.listeners.has(onChange)) onChange(follower.seats)
  })
  return {
    identity: () => follower.pin.identity,
    suspect: () => follower.suspect(),
    close() {
      if (!follower.listeners.delete(onChange) || follower.listeners.size > 0) return
      followers.delete(key)
      follower.close()
    },
  }
}

class Follower {
  readonly listeners = new Set<Listener>()
  /** With the addresses by which this process reaches them. */
  seats: readonly Seat[] | undefined
  readonly pin: Pin
  readonly #group: WatchedGroup
  readonly #asker: MemberAsker
  readonly #reminder: Reminder
  readonly #closing = new AbortController()
  /** What doubtful replicas have named since the last one was believed. */
  readonly #hints = new Map<string, Member>()
  /** The seats that have answered at their configured address, though the group knows another. */
  readonly #aliased = new Set<string>()
  /** The pin as the listeners know it. */
  #identity: string | undefined
  /** A working replica of another group, if the latest search has met one. */
  #stranger: Told | undefined
  /** The identities of those that the log has named since the own group last answered. */
  readonly #reported = new Set<string | undefined>()
  #nextSearchAtMs = 0
  #stopWaiting: (() => void) | undefined

  constructor(group: WatchedGroup) {
    this.#group = group
    this.pin = new Pin(group, group.logger)
    this.#identity = this.pin.identity
    this.#asker = new MemberAsker(group)
    this.#reminder = new Reminder(group, group.logger)
    void this.#run()
  }

  suspect(): void {
    this.#stopWaiting?.()
  }

  close(): void {
    this.#closing.abort()
    this.#asker.close()
  }

  async #run(): Promise<void> {
    let told: Told | undefined
    for (;;) {
      told = (told && (await this.#nextFrom(told))) ?? (await this.#search())
      if (this.#closing.signal.aborted) return
      told = this.#pinned(told)
      this.#reportStranger(told)
      if (told === undefined) continue
      if (told.state === 'NO_SEATS') break
      this.#reminder.remember(told.seats)
      if (told.state === 'CURRENT') await this.#adopt(told.seats)
      this.#hints.clear()
      this.#asker.keepOnly(told.from)
    }
    this.#publish(this.#group.configured.map((member) => ({ ...member, isJoining: false })))
    this.#asker.close()
  }

  /** Brings the pin up to date. Undefined: `told` is not of the pinned group, after all. */
  #pinned(told: Told | undefined): Told | undefined {
    const isMoved = this.pin.refresh()
    const isOwn = told !== undefined && !isMoved && this.pin.offer(told.identity)
    if (isMoved) {
      this.seats = undefined
      this.#stranger = undefined
      this.#aliased.clear()
    }
    if (isMoved || this.pin.identity !== this.#identity) {
      const { groupName: group, logger } = this.#group
      this.#identity = this.pin.identity
      logger.info({ group, identity: this.#identity ?? null }, 'a group is pinned')
      for (const listener of this.listeners) listener(this.seats)
    }
    return isOwn ? told : undefined
  }

  #reportStranger(told: Told | undefined): void {
    const stranger = this.#stranger
    if (told !== undefined) this.#reported.clear()
    else if (stranger !== undefined && !this.#reported.has(stranger.identity)) {
      const { groupName: group, logger } = this.#group
      const { found, advice } = describeOtherGroup(group, stranger, this.pin.identity)
      logger.error({ group }, `${found}: ${advice}`)
      this.#reported.add(stranger.identity)
    }
    this.#stranger = undefined
  }

  /** A replica of another group counts as silent. */
  async #ask(at: HostPort, knownTag?: string): ReturnType<MemberAsker['ask']> {
    const answer = await this.#asker.ask(at, knownTag)
    const pinned = this.pin.identity
    if (answer === 'silent') return answer
    const known = pinned === undefined ? (this.seats ?? knownMembers(this.#group)) : undefined
    if (!isOfOtherGroup(answer, { ...this.#group, pinned, known })) return answer
    if (answer.state !== 'DOUBTFUL') this.#stranger = answer
    // It may be a member that was removed before its group got an identity.
    else if (answer.identity === undefined) return answer
    return 'silent'
  }

  /** Undefined: that replica cannot be believed any more. */
  async #nextFrom({ from, tag }: Told): Promise<Told | undefined> {
    const held = this.#ask(from, tag)
    const suspected = new Promise<void>((resolve) => {
      this.#stopWaiting = resolve
    })
    // A replica answers within a second of a change. If it has not, it may be gone itself.
    const again = suspected.then(() => this.#pause(SEARCH_EVERY_MS))
    const answer = (await Promise.race([held, again])) ?? (await this.#ask(from))
    // The others are busy with the failover, and a search needs a new connection to each of them.
    if (answer === 'silent') await this.#pause(SEARCH_EVERY_MS * (0.5 + Math.random() / 2))
    return this.#believed(answer)
  }

  async #search(): Promise<Told | undefined> {
    await this.#pause(this.#nextSearchAtMs - performance.now())
    this.#nextSearchAtMs = performance.now() + SEARCH_EVERY_MS
    const asked = new Set<string>()
    let hasAnswered = false
    const ask = async (member: Member): Promise<Told | undefined> => {
      if (asked.has(formatHostPort(member))) return undefined
      asked.add(formatHostPort(member))
      const answer = await this.#ask(member)
      hasAnswered ||= answer !== 'silent'
      return this.#believed(answer)
    }
    const first = firstOf(
      (this.seats ?? knownMembers(this.#group) ?? this.#group.configured).map(ask),
    )
    const early = await Promise.race([first, this.#pause(HEAD_START_MS)])
    if (early !== undefined) return early
    // While a member answers, a new group at a former address must not take this one's place.
    const isWary = hasAnswered && this.seats !== undefined && this.pin.identity === undefined
    const listed = isWary ? knownMembers(this.#group) : membersToAsk(this.#group)
    const others = [...this.#hints.values(), ...this.pin.adoptedMembers, ...(listed ?? [])]
    return await firstOf([first, ...others.map(ask)])
  }

  #believed(answer: Told | 'silent'): Told | undefined {
    if (answer === 'silent') return undefined
    if (answer.state !== 'DOUBTFUL') return answer
    for (const seat of answer.seats) this.#hints.set(formatHostPort(seat), seat)
    return undefined
  }

  /**
   * A configured address that differs from its seat's is out of date, or is how this machine
   * reaches that member. If it is in use, it stays so until the member has failed to answer there.
   */
  async #adopt(seats: readonly Seat[]): Promise<void> {
    const { configured } = this.#group
    const inUse = (this.seats ?? configured).map(formatMember)
    const choices = seats.map((seat) => {
      const listed = { ...seat, ...configured.find(({ id }) => id === seat.id) }
      const [own, other] = [formatMember(seat), formatMember(listed)]
      if (own === other || this.#aliased.has(own)) return { now: listed, checked: listed }
      return { now: inUse.includes(other) ? listed : seat, checked: this.#choose(seat, listed) }
    })
    this.#publish(choices.map(({ now }) => now))
    this.#publish(await Promise.all(choices.map(({ checked }) => checked)))
  }

  async #choose(seat: Seat, listed: Seat): Promise<Seat> {
    const answer = await this.#ask(listed)
    if (answer === 'silent' || answer.state !== 'CURRENT' || answer.self !== seat.id) return seat
    this.#aliased.add(formatMember(seat))
    return listed
  }

  #publish(seats: readonly Seat[]): void {
    if (JSON.stringify(seats) === JSON.stringify(this.seats)) return
    const { groupName: group, configured, logger } = this.#group
    const members = seats.map(formatMember).join()
    if (members !== (this.seats ?? configured).map(formatMember).join()) {
      logger.info({ group, members }, 'a group has other members')
    }
    this.seats = seats
    for (const listener of this.listeners) listener(seats)
  }

  /** Ends early when this is closed. */
  async #pause(durationMs: number): Promise<undefined> {
    const { signal } = this.#closing
    if (durationMs > 0) await sleep(durationMs, undefined, { signal }).catch(() => undefined)
  }
}

/** The first answer that is believed. Undefined once none can come. */
function firstOf(answers: readonly Promise<Told | undefined>[]): Promise<Told | undefined> {
  const believed = answers.map(async (answer) => (await answer) ?? Promise.reject())
  return Promise.any(believed).catch(() => undefined)
}
