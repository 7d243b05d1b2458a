/**
 * How a pickup waits for its buyer. Time moves it on, whether or not a mail can be sent.
 *
 *     preparing ─▶ ready ─▶ reminded ─▶ overdue       then its seller may end it
 */
import { DAY_MS } from '../time.ts'
import { patienceMs } from './orders.ts'

export const waitStages = ['ready', 'reminded', 'overdue'] as const
export type WaitStage = (typeof waitStages)[number]

export type PickupWait = {
  /** `preparing`: some units are not at the place. */
  readonly stage: WaitStage | 'preparing'
  /** When that stage began. */
  readonly sinceMs: number
  /** The mails that its buyer has got because the place has changed, or a store had it ready. */
  readonly notices: number
}

/** How long each stage lasts. Replicas decide by it, so a change needs a new data version. */
export const stageMs = { ready: patienceMs.reminder, reminded: 4 * DAY_MS } as const

/** A seller who changes the hours again and again cannot flood the buyer with mails. */
export const NOTICES_MAX = 10

/** The order is kept for its buyer at least until then. */
export function keptUntilMs(stage: WaitStage, sinceMs: number): number {
  if (stage === 'overdue') return sinceMs
  return sinceMs + stageMs.reminded + (stage === 'ready' ? stageMs.ready : 0)
}

/** What a mail of the kind `pickup` tells. The seller gets `overdue`, and the buyer the others. */
export type PickupEvent = 'changed' | 'reminded' | 'overdue' | 'ended'
