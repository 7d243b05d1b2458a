/**
 * Saves datagrams and disk writes while all requests come from one member. That is the usual case,
 * because servers prefer one replica. Then only that member has callers who wait, so:
 *
 * - The others report what is durable to it alone. Everybody else learns it from the headers of later
 *   datagrams.
 * - Members that it does not need for a quorum collect entries for a moment before they write them.
 *
 * This ends as soon as another member writes or reads, or a datagram is lost. It only delays what a
 * slow network or a slow disk may delay anyway, so no guarantee depends on it.
 */
import type { MemberId } from '../../../common/member.ts'
import type { ViewState } from '../membership/states.ts'
import type { Node } from '../node.ts'
import type { View } from '../view.ts'

const writeDelayMs = 80
const pauseMaxEntries = 256

/**
 * Somebody has waited too long. For the next entry, this member behaves as without a sole sender. If
 * that happens again at once, a quorum peer is slow: then it does so for four times as many
 * entries.
 */
export function interruptStreak({ config }: Node, { streak }: ViewState): void {
  const sinceEntries = streak.entries - config.soleSenderEntries
  if (sinceEntries < 0) return
  streak.pauseEntries = sinceEntries > 1 ? 1 : Math.min(4 * streak.pauseEntries, pauseMaxEntries)
  streak.entries = config.soleSenderEntries - streak.pauseEntries
}

/** On a network that loses datagrams, reports to all are worth their cost: they reveal each loss. */
export function noteLoss({ config }: Node, { streak }: ViewState): void {
  streak.entries = config.soleSenderEntries - pauseMaxEntries
}

/** Undefined also if so much is unstable that flow control (take-turn.ts) will soon need all reports. */
export function soleSender(
  { config, log }: Pick<Node, 'config' | 'log'>,
  { stableUpTo, streak }: Pick<ViewState, 'stableUpTo' | 'streak'>,
): MemberId | undefined {
  const keepsUp = log.orderedUpTo - stableUpTo <= config.sequenceWindow / 4
  return keepsUp && streak.entries >= config.soleSenderEntries ? streak.sender : undefined
}

/** The members after the sole sender, with which it makes a quorum. */
export function quorumPeersOf(sender: MemberId, { members }: View, quorum: number): MemberId[] {
  const ids = [...members, ...members].map(({ id }) => id)
  const place = ids.indexOf(sender)
  return ids.slice(place + 1, place + quorum)
}

/** The sole sender and its quorum peers write at once. */
export function mayDelayWrite(node: Node, viewState: ViewState): boolean {
  const { log, nowMs, quorum, self } = node
  const { streak, view } = viewState
  const hasEntries = log.completeUpTo > log.persistingUpTo
  const sender = (hasEntries ? soleSender(node, viewState) : undefined) ?? self
  const isSpare = sender !== self && !quorumPeersOf(sender, view, quorum).includes(self)
  const mayDelay = isSpare && nowMs < streak.writeAtMs
  streak.writeAtMs = mayDelay ? Math.min(streak.writeAtMs, nowMs + writeDelayMs) : Infinity
  return mayDelay
}
