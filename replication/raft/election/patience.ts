/**
 * A follower waits longer for a leader that has lately been late. An overloaded leader needs several
 * heartbeat intervals for one turn of its event loop, and its successor would get the same load. Like
 * an accrual failure detector (Hayashibara and others, 2004), this judges a silence by earlier ones.
 *
 * No invariant of safety depends on a timeout. For progress it is enough that patience is bounded.
 */
import type { Raft } from '../state.ts'

/** A leader that rests is woken after so many heartbeat intervals (status.ts). That is not late. */
const USUAL_HEARTBEATS = 2
/** Ticks of patience for each tick that the leader was late. */
const PER_LATE_TICK = 10
/** In minimum election timeouts. */
const PATIENCE_MAX = 4
/** After so many ticks, one tick of patience is gone. */
const FADES_EVERY_TICKS = 10

/** How many ticks this member adds to its election timeouts. Without a leader it adds none. */
export function patienceOf(raft: Raft): number {
  return raft.leader === undefined ? 0 : raft.patienceTicks
}

/** Call it for each message of the leader, before that restarts the election timer. */
export function noteDelay(raft: Raft): void {
  if (raft.leader === undefined) return
  const { heartbeatTicks, electionMinTicks } = raft.options
  const lateTicks = raft.electionElapsed - USUAL_HEARTBEATS * heartbeatTicks
  const wanted = Math.min(PER_LATE_TICK * lateTicks, PATIENCE_MAX * electionMinTicks)
  raft.patienceTicks = Math.max(raft.patienceTicks, wanted)
}

export function tickPatience(raft: Raft): void {
  if (raft.patienceTicks > 0 && raft.now % FADES_EVERY_TICKS === 0) raft.patienceTicks -= 1
}
