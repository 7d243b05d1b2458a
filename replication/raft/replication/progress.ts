/**
 * What a leader knows of one follower's log.
 *
 *   probe          the leader looks for the place where the logs match: one append at a time
 *   replicate      the place is known: appends leave without waiting, up to a window
 *   needsSnapshot  the follower needs entries that the leader has trimmed
 */
import { assert } from '../../../common/assert.ts'
import type { MemberId } from '../../../common/member.ts'
import type { LogIndex } from '../../replicated-log.ts'
import { ShortestTime } from '../../shortest-time.ts'
import type { RaftOptions } from '../options.ts'
import { asIndex, type DiskId, emptyPrefixIndex, type Round } from '../types.ts'

/** Invariant: matchIndex < nextIndex. */
export type Progress = {
  readonly member: MemberId
  /** The disk that the seat names. Messages from another disk of this member do not count. */
  readonly disk: DiskId
  /** The member has answered from another disk. */
  diskLost: boolean
  /** It needed a snapshot and has not caught up since. More of the log is kept meanwhile. */
  restoring: boolean
  state: 'probe' | 'replicate' | 'needsSnapshot'
  /**
   * Up to here the follower's log equals the leader's and is durable. Never falls within a term.
   */
  matchIndex: LogIndex
  /** The first entry of the next append. In `replicate`, all entries before it have been sent. */
  nextIndex: LogIndex
  /** probe: an append is in flight. No other is sent until it is answered or given up. */
  probeOut: boolean
  /** replicate: appends sent and not acknowledged, oldest first. */
  readonly inflight: InflightAppend[]
  inflightBytes: number
  /** Joining member: the end of the log when the present catch-up round began (membership.ts). */
  round: { readonly upTo: LogIndex; readonly sinceTick: number }
  /** Joining member: when to ask it again what it has applied. */
  nextApplyAskTick: number
  /** When the follower last answered anything. */
  activeTick: number
  /** When matchIndex last moved. */
  movedTick: number
  /** When the last append was sent, with entries or without. */
  sentTick: number
  /** From an append to its acknowledgement. */
  readonly shortestTicks: ShortestTime
  /** The latest read round that it has confirmed. */
  ackedRound: Round
  /** The highest commit index that it has been sent. */
  toldCommit: LogIndex
}

export type InflightAppend = {
  readonly lastIndex: LogIndex
  readonly sizeBytes: number
  readonly sentTick: number
}

export function newProgress(
  { id, disk }: { readonly id: MemberId; readonly disk: DiskId },
  nextIndex: LogIndex,
  { now: tick, options }: { readonly now: number; readonly options: RaftOptions },
): Progress {
  return {
    member: id,
    disk,
    diskLost: false,
    restoring: false,
    state: 'probe',
    matchIndex: emptyPrefixIndex,
    nextIndex,
    probeOut: false,
    inflight: [],
    inflightBytes: 0,
    round: { upTo: asIndex(nextIndex - 1), sinceTick: tick },
    nextApplyAskTick: tick,
    activeTick: tick,
    movedTick: tick,
    sentTick: tick,
    shortestTicks: new ShortestTime(options.electionMinTicks),
    ackedRound: 0 as Round,
    toldCommit: emptyPrefixIndex,
  }
}

/** Whether the follower has answered anything in the last `withinTicks`. */
export function isActive({ activeTick }: Progress, now: number, withinTicks: number): boolean {
  return now - activeTick <= withinTicks
}

/** For sorting: the longest matching log first, and among equals the one that got there first. */
export function byLongestLog(a: Progress, b: Progress): number {
  return b.matchIndex - a.matchIndex || a.movedTick - b.movedTick
}

/** Whether an append with entries may be sent now. */
export function isOpen(progress: Progress, options: RaftOptions): boolean {
  switch (progress.state) {
    case 'probe':
      return !progress.probeOut
    case 'replicate':
      return (
        progress.inflight.length < options.inflightAppendsMax &&
        progress.inflightBytes < options.inflightSizeMaxBytes
      )
    case 'needsSnapshot':
      return false
  }
}

export function noteAppendSent(progress: Progress, sent: InflightAppend): void {
  progress.sentTick = sent.sentTick
  if (progress.state === 'probe') {
    progress.probeOut = true
    return
  }
  assert(sent.lastIndex >= progress.nextIndex, 'what is sent in the window holds entries')
  progress.nextIndex = asIndex(sent.lastIndex + 1)
  progress.inflight.push(sent)
  progress.inflightBytes += sent.sizeBytes
}

/** Returns whether matchIndex or the state has changed. */
export function noteAccepted(progress: Progress, matchIndex: LogIndex, tick: number): boolean {
  if (matchIndex < progress.matchIndex) return false
  const moved = matchIndex > progress.matchIndex
  progress.matchIndex = matchIndex
  if (moved) progress.movedTick = tick
  if (progress.nextIndex <= matchIndex) progress.nextIndex = asIndex(matchIndex + 1)
  if (progress.state !== 'replicate') {
    becomeReplicate(progress)
    return true
  }
  closeInflight(progress, tick)
  return moved
}

/**
 * The follower's log does not match at `refusedIndex`; the highest index where it may is
 * `meetIndex`. Returns false for an outdated refusal: of an entry acknowledged since, or of an
 * earlier probe.
 */
export function noteRefused(
  progress: Progress,
  refused: { readonly refusedIndex: LogIndex; readonly meetIndex: LogIndex },
): boolean {
  const { refusedIndex, meetIndex } = refused
  if (refusedIndex <= progress.matchIndex) return false
  if (progress.state === 'replicate') {
    becomeProbe(progress)
    return true
  }
  if (refusedIndex !== progress.nextIndex - 1) return false
  const next = Math.max(Math.min(refusedIndex, meetIndex + 1), progress.matchIndex + 1)
  progress.nextIndex = asIndex(next)
  progress.probeOut = false
  return true
}

export function becomeProbe(progress: Progress): void {
  progress.state = 'probe'
  progress.probeOut = false
  progress.nextIndex = asIndex(progress.matchIndex + 1)
  progress.inflight.length = 0
  progress.inflightBytes = 0
}

function becomeReplicate(progress: Progress): void {
  progress.state = 'replicate'
  progress.probeOut = false
  progress.nextIndex = asIndex(progress.matchIndex + 1)
}

function closeInflight(progress: Progress, tick: number): void {
  let closed = 0
  for (const { lastIndex, sizeBytes, sentTick } of progress.inflight) {
    if (lastIndex > progress.matchIndex) break
    progress.shortestTicks.sample(tick - sentTick)
    progress.inflightBytes -= sizeBytes
    closed += 1
  }
  if (closed > 0) progress.inflight.splice(0, closed)
}
