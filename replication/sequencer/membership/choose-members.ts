/** Chooses the members of a new view, and leaves out those that keep coming and going. */
import { backoff } from '../../../common/backoff.ts'
import type { MemberId } from '../../../common/member.ts'

export type Candidate = {
  readonly id: MemberId
  readonly hears: ReadonlySet<MemberId>
  /** Nobody should wait for it: it is chosen only if there are too few others. */
  readonly onlyIfNeeded: boolean
}

/**
 * The largest set of members that all hear each other; of several, the one with the lower ids.
 * Every member computes the same from the same joins. Ascending; undefined if it has fewer than
 * `atLeast`.
 */
export function chooseMembers(
  candidates: readonly Candidate[],
  atLeast: number,
): readonly MemberId[] | undefined {
  const preferred = largestClique(candidates.filter(({ onlyIfNeeded }) => !onlyIfNeeded))
  if (preferred.length >= atLeast) return preferred
  const any = largestClique(candidates)
  return any.length >= atLeast ? any : undefined
}

/** Tries all sets, as bits: a group has at most seven members. */
function largestClique(candidates: readonly Candidate[]): readonly MemberId[] {
  const sorted = [...candidates].sort((a, b) => a.id - b.id)
  const linked = sorted.map((one) => {
    const links = sorted.map((other) => other === one || hearEachOther(one, other))
    return links.reduce((bits, isLinked, place) => bits | (isLinked ? 1 << place : 0), 0)
  })
  const everybody = 2 ** sorted.length - 1
  if (linked.every((bits) => bits === everybody)) return sorted.map(({ id }) => id)
  let best: readonly number[] = []
  for (let set = 1; set < everybody; set += 1) {
    const places = [...linked.keys()].filter((place) => (set & (1 << place)) !== 0)
    if (places.length < best.length) continue
    const isClique = places.every((place) => (set & ~(linked[place] ?? 0)) === 0)
    if (isClique && (places.length > best.length || isLower(places, best))) best = places
  }
  return best.map((place) => (sorted[place] as Candidate).id)
}

function hearEachOther(one: Candidate, other: Candidate): boolean {
  return one.hears.has(other.id) && other.hears.has(one.id)
}

function isLower(a: readonly number[], b: readonly number[]): boolean {
  const place = a.findIndex((one, at) => one !== b[at])
  return place >= 0 && (a[place] as number) < (b[place] as number)
}

type DampingOptions = { readonly firstTicks: number; readonly maxTicks: number }

/**
 * Flap damping: a member that comes back again and again is let in later each time. The first
 * return is free, the next waits for the first delay, then twice as long each time up to a limit.
 * Each `maxTicks` without a return cancels one earlier return.
 */
export class Damping {
  readonly #options: DampingOptions
  readonly #records = new Map<
    MemberId,
    { readonly returns: number; readonly lastTick: number; readonly admitFromTick: number }
  >()

  constructor(options: DampingOptions) {
    this.#options = options
  }

  /**
   * The member has restarted, has caused a change of view that did not bring it in, or has not
   * answered a proposal.
   */
  returned(member: MemberId, now: number): void {
    const { firstTicks, maxTicks } = this.#options
    const { returns: before, lastTick } = this.#records.get(member) ?? { returns: 0, lastTick: now }
    const credit = Math.floor((now - lastTick) / maxTicks)
    const returns = Math.max(0, before - credit) + 1
    const delay = returns === 1 ? 0 : backoff(returns - 2, { first: firstTicks, max: maxTicks })
    this.#records.set(member, { returns, lastTick: now, admitFromTick: now + delay })
  }

  isDamped(member: MemberId, now: number): boolean {
    return now < (this.#records.get(member)?.admitFromTick ?? 0)
  }

  damped(now: number): MemberId[] {
    return [...this.#records.keys()].filter((member) => this.isDamped(member, now))
  }
}
