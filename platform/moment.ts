/** Measures how long ago something has happened in this process, and never says too little. */

export type Clocks = {
  /** Milliseconds from an arbitrary start. Never runs backwards. */
  nowMs(): number
  nowUnixMs(): number
}

export const realClocks: Clocks = { nowMs: () => performance.now(), nowUnixMs: () => Date.now() }

export type Moment = { readonly steadyMs: number; readonly unixMs: number }

export function momentOf(clocks: Clocks): Moment {
  return { steadyMs: clocks.nowMs(), unixMs: clocks.nowUnixMs() }
}

/** The steady clock stands still while the machine is suspended, and the other can be set back. */
export function elapsedMs(from: Moment, to: Moment): number {
  return Math.max(to.steadyMs - from.steadyMs, to.unixMs - from.unixMs)
}

/** Two clocks that run well differ by far less. */
const JUMP_MIN_MS = 100

/** Whether the machine was suspended in between, or its clock was set ahead. */
export function hasJumped(from: Moment, to: Moment): boolean {
  return elapsedMs(from, to) - (to.steadyMs - from.steadyMs) > JUMP_MIN_MS
}
