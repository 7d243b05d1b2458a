/**
 * A barrier finds out how far this member must apply the log before a read, so that the read sees
 * every write that was acknowledged before it began.
 *
 * Rule: under a fresh round number, ask other members of the view for their receivedUpTo. With Q
 * answers, this member's own included, wait until the highest of them is applied here, then read.
 * Barriers that arrive meanwhile share the next round.
 *
 * Why Q answers are enough: an acknowledged write was delivered, so its entry was stable. Either Q
 * members had reported it in this view, and any Q that answer *after* the barrier began include one
 * of those. Or it belongs to the view's recovered log, which every operational member of the view
 * has. A member that has promised a higher view does not answer any more; so once a higher view
 * acknowledges writes, fewer than Q members are left to answer in this one. An answer names the
 * asker's round and incarnation, because one to an earlier round may be too low. A change of view
 * restarts the round.
 */
import { backoff } from '../../../common/backoff.ts'
import type { MemberId } from '../../../common/member.ts'
import type { BarrierId } from '../../protocol.ts'
import { ShortestTime } from '../../shortest-time.ts'
import { type GlobalSequence, higher, type Incarnation } from '../view.ts'
import type { BarrierAnswerPart } from '../wire/message.ts'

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
  #round: Round | undefined
  #lastNumber = 0

  constructor(options: BarriersOptions) {
    this.#options = options
    this.#shortestTicks = new ShortestTime(options.roundMaxTicks)
  }

  get answersNeeded(): number {
    return this.#options.answersNeeded()
  }

  get size(): number {
    return this.#waiting.size + (this.#round?.waiting.size ?? 0)
  }

  add(id: BarrierId): void {
    this.#waiting.add(id)
  }

  abandon(id: BarrierId): void {
    this.#waiting.delete(id)
    this.#round?.waiting.delete(id)
  }

  /** The member has left the view. The round begins again in the next one. */
  restart(): void {
    this.#waiting = new Set(this.removeAll())
  }

  removeAll(): BarrierId[] {
    const ids = [...(this.#round?.waiting ?? []), ...this.#waiting]
    this.#round = undefined
    this.#waiting = new Set()
    return ids
  }

  /** Begins a round if barriers wait and none is in progress. Returns its number. */
  begin(receivedUpTo: GlobalSequence, now: number): number | undefined {
    if (this.#round !== undefined || this.#waiting.size === 0) return undefined
    this.#lastNumber += 1
    this.#round = {
      number: this.#lastNumber,
      sinceTick: now,
      waiting: this.#waiting,
      answered: new Set(),
      highest: receivedUpTo,
      askAgainTick: now + this.#shortestTicks.value + this.#options.askAgainMinTicks,
      attempts: 1,
    }
    this.#waiting = new Set()
    return this.#lastNumber
  }

  answer(from: MemberId, answer: BarrierAnswerPart): void {
    const round = this.#round
    if (round === undefined || answer.round !== round.number) return
    if (answer.incarnation !== this.#options.incarnation()) return
    round.answered.add(from)
    round.highest = higher(round.highest, answer.highest)
  }

  /** Ends the round if it has enough answers. */
  takePassed(now: number): PassedRound | undefined {
    const round = this.#round
    if (round === undefined || round.answered.size < this.answersNeeded) return undefined
    this.#round = undefined
    this.#shortestTicks.sample(now - round.sinceTick)
    return { ids: [...round.waiting], highest: round.highest }
  }

  /** Called at each tick: whom to ask again, in which round. */
  askAgain(
    others: readonly MemberId[],
    now: number,
  ): { readonly round: number; readonly to: readonly MemberId[] } | undefined {
    const round = this.#round
    if (round === undefined || now < round.askAgainTick) return undefined
    if (round.waiting.size === 0) {
      // All its barriers were abandoned.
      this.#round = undefined
      return undefined
    }
    const { askAgainMinTicks, askAgainMaxTicks } = this.#options
    const waitTicks = backoff(round.attempts, { first: askAgainMinTicks, max: askAgainMaxTicks })
    round.attempts += 1
    round.askAgainTick = now + this.#shortestTicks.value + waitTicks
    return { round: round.number, to: others.filter((id) => !round.answered.has(id)) }
  }
}
