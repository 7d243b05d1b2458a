/**
 * The order in which waiting purchases are served. Each tier has a lane: first come, first served.
 * The lanes take turns by stride scheduling (Waldspurger and Weihl, 1995): each has a `pass`, the
 * lane with the lowest is next, and being served adds its stride. So no lane starves.
 */
import { assert } from './assert.ts'

/** If two are due at once, the earlier one in this list is first. */
export const tiers = ['premium', 'standard', 'guest'] as const
export type Tier = (typeof tiers)[number]

/** While all tiers wait, 16 premium purchases are served for 2 standard ones and 1 of a guest. */
export const strides: Readonly<Record<Tier, number>> = { premium: 1, standard: 8, guest: 16 }

/** The numbers from `served` to `joined` − 1 are waiting. */
type Lane = { readonly joined: number; readonly served: number; readonly pass: number }

export type FairQueue = Readonly<Record<Tier, Lane>> & {
  /** The pass of the lane that was served last. */
  readonly now: number
}

export type Ticket = { readonly tier: Tier; readonly number: number }

const emptyLane: Lane = { joined: 0, served: 0, pass: 0 }
export const emptyQueue: FairQueue = {
  premium: emptyLane,
  standard: emptyLane,
  guest: emptyLane,
  now: 0,
}

export function waitingIn(queue: FairQueue, tier: Tier): number {
  return queue[tier].joined - queue[tier].served
}

export type Lengths = Readonly<Record<Tier, number>>

export const noneQueued: Lengths = { premium: 0, standard: 0, guest: 0 }

export function lengthsOf(queue: FairQueue): Lengths {
  const [premium = 0, standard = 0, guest = 0] = tiers.map((tier) => waitingIn(queue, tier))
  return { premium, standard, guest }
}

export function lengthOf(queue: FairQueue): number {
  return tiers.reduce((sum, tier) => sum + waitingIn(queue, tier), 0)
}

export function join(queue: FairQueue, tier: Tier): { queue: FairQueue; ticket: Ticket } {
  const { joined, served, pass } = queue[tier]
  // A lane cannot save up turns while it is empty.
  const lane = { joined: joined + 1, served, pass: Math.max(pass, queue.now) }
  return { queue: { ...queue, [tier]: lane }, ticket: { tier, number: joined } }
}

/** One of the lanes `among` must not be empty. */
export function serveNext(
  queue: FairQueue,
  among: readonly Tier[] = tiers,
): { queue: FairQueue; ticket: Ticket } {
  const [tier] = among
    .filter((one) => waitingIn(queue, one) > 0)
    .sort((a, b) => queue[a].pass - queue[b].pass)
  assert(tier !== undefined, 'somebody is waiting')
  const { joined, served, pass } = queue[tier]
  const lane = { joined, served: served + 1, pass: pass + strides[tier] }
  return {
    queue: { ...queue, [tier]: lane, now: Math.max(queue.now, pass) },
    ticket: { tier, number: served },
  }
}

/** From 1: when this ticket is served if nobody else joins. Those who do may get ahead of it. */
export function placeOf(queue: FairQueue, { tier, number }: Ticket): number {
  const aheadInLane = Math.max(0, number - queue[tier].served)
  const due = queue[tier].pass + aheadInLane * strides[tier]
  const aheadIn = (other: Tier): number => {
    const winsTies = tiers.indexOf(other) < tiers.indexOf(tier)
    const turns = Math.ceil((due - queue[other].pass + (winsTies ? 1 : 0)) / strides[other])
    return Math.max(0, Math.min(turns, waitingIn(queue, other)))
  }
  return tiers.reduce((place, one) => place + (one === tier ? aheadInLane : aheadIn(one)), 1)
}
