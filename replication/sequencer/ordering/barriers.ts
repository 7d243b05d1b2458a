/**
 * A barrier finds out how far this member must apply the log before a read, so that the read sees
 * every write that was acknowledged before it began.
 *
 * Rule: under a fresh round number, ask other members of the view for their receivedUpTo. With Q
 * answers, this member's own included, wait until the highest of them is applied here, then read.
 * Barriers that arrive meanwhile need a later round. A few rounds overlap, and an answer also counts
 * for all earlier ones, because it was given after they began.
 *
 * Why Q answers are enough: an acknowledged write was delivered, so its entry was stable. Either Q
 * members had reported it in this view, and any Q that answer *after* the barrier began include one
 * of those. Or it belongs to the view's recovered log, which every operational member of the view
 * has. A member that has promised a higher view does not answer any more; so once a higher view
 * acknowledges writes, fewer than Q members are left to answer in this one. An answer names the
 * asker's round and incarnation, because one to an earlier round may be too low. A change of view
 * restarts the rounds.
 */
import { backoff } from '../../../common/backoff.ts'
import type { MemberId } from '../../../common/member.ts'
import type { BarrierId } from '../../protocol.ts'
import { ShortestTime } from '../../shortest-time.ts'
import { type GlobalSequence, higher, type Incarnation } from '../view.ts'
import type { BarrierAnswerPart } from '../wire/message.ts'

const roundsMax = 4

type Round = {
  readonly number: number
  readonly sinceTick: number
  readonly waiting: Set<BarrierId>
  readonly answered: Set<MemberId>
  highest: GlobalSequence
  askAgainTick: number
  attempts: number
}

export type BarriersOptions = {
  readonly incarnation: () => Incarnation
  /** Answers of other members that end a round. */
  readonly answersNeeded: () => number
  /** Both come on top of the shortest recent round, which counts up to `roundMaxTicks`. */
  readonly askAgainMinTicks: number
  readonly askAgainMaxTicks: number
  readonly roundMaxTicks: number
}

/** Barriers that shared a round, and the entry that must be applied before they pass. */
export type PassedRound = { readonly ids: readonly BarrierId[]; readonly highest: GlobalSequence }

export class Barriers {
  readonly #options: BarriersOptions
  readonly #shortestTicks: ShortestTime
  /** For the next round. */
  #waiting = new Set<BarrierId>()
  /** In progress, the oldest first. */
  #rounds: Round[] = []
  #lastNumber = 0

  constructor(options: BarriersOptions) {
    this.#options = options
    this.#shortestTicks = new ShortestTime(options.roundMaxTicks)
  }

  get answersNeeded(): number {
    return this.#options.answersNeeded()
  }

  get size(): number {
    return this.#rounds.reduce((size, { waiting }) => size + waiting.size, this.#waiting.size)
  }

  add(id: BarrierId): void {
    this.#waiting.add(id)
  }

  abandon(id: BarrierId): void {
    this.#waiting.delete(id)
    for (const { waiting } of this.#rounds) waiting.delete(id)
  }

  /** The member has left the view. The rounds begin again in the next one. */
  restart(): void {
    this.#waiting = new Set(this.removeAll())
  }

  removeAll(): BarrierId[] {
    const ids = [...this.#rounds.flatMap(({ waiting }) => [...waiting]), ...this.#waiting]
    this.#rounds = []
    this.#waiting = new Set()
    return ids
  }

  /** Begins a round if barriers wait and not too many are in progress. Returns its number. */
  begin(receivedUpTo: GlobalSequence, now: number): number | undefined {
    if (this.#rounds.length >= roundsMax || this.#waiting.size === 0) return undefined
    this.#lastNumber += 1
    this.#rounds.push({
      number: this.#lastNumber,
      sinceTick: now,
      waiting: this.#waiting,
      answered: new Set(),
      highest: receivedUpTo,
      askAgainTick: now + this.#shortestTicks.value + this.#options.askAgainMinTicks,
      attempts: 1,
    })
    this.#waiting = new Set()
    return this.#lastNumber
  }

  answer(from: MemberId, answer: BarrierAnswerPart): void {
    if (answer.incarnation !== this.#options.incarnation()) return
    for (const round of this.#rounds) {
      if (answer.round < round.number) return
      round.answered.add(from)
      round.highest = higher(round.highest, answer.highest)
    }
  }

  /** Ends the oldest round if it has enough answers. */
  takePassed(now: number): PassedRound | undefined {
    const [round] = this.#rounds
    if (round === undefined || round.answered.size < this.answersNeeded) return undefined
    this.#rounds.shift()
    this.#shortestTicks.sample(now - round.sinceTick)
    return { ids: [...round.waiting], highest: round.highest }
  }

  /** Called at each tick: whom to ask again, in which round. */
  askAgain(
    others: readonly MemberId[],
    now: number,
  ): { readonly round: number; readonly to: readonly MemberId[] } | undefined {
    const [round] = this.#rounds
    if (round === undefined || now < round.askAgainTick) return undefined
    if (round.waiting.size === 0) {
      // All its barriers were abandoned.
      this.#rounds.shift()
      return undefined
    }
    const { askAgainMinTicks, askAgainMaxTicks } = this.#options
    const waitTicks = backoff(round.attempts, { first: askAgainMinTicks, max: askAgainMaxTicks })
    round.attempts += 1
    round.askAgainTick = now + this.#shortestTicks.value + waitTicks
    return { round: this.#lastNumber, to: others.filter((id) => !round.answered.has(id)) }
  }
}
