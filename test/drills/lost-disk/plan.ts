/** What happens in each round. The marketplace grows as the rounds go by, which makes them slower. */
import type { Random } from '../../../common/random.ts'

/** What was acknowledged this long before the death must be restored. */
export const PROMISED_MS = 15_000

const ofSmall = ['none', 'a replica is killed', 'none', 'a restart', 'the mock is killed'] as const
const ofLarge = ['the leader is killed', 'a replica is killed'] as const

export type Disturbance = (typeof ofSmall | typeof ofLarge)[number]

export type Plan = {
  readonly productGroups: number
  /** Members are added under trade, until customers and products have three. */
  readonly isLarge: boolean
  /** So that the death can fall into a full backup, or into the thinning after it. */
  readonly hasFrequentBackups: boolean
  readonly disturbance: Disturbance
  /** How long people trade before the disturbance, and from it to the death. */
  readonly beforeMs: number
  readonly afterMs: number
}

/** `place` counts from 0. */
export function planRound(place: number, rounds: number, random: Random): Plan {
  const isLarge = place >= 0.8 * rounds
  const disturbances = isLarge ? ofLarge : ofSmall
  // Such a round shows only that the marketplace keeps what its restore has given it.
  const diesYoung = place % 7 === 6
  const tradeMs = diesYoung
    ? random.integer(0, PROMISED_MS)
    : PROMISED_MS + random.integer(5_000, 17_000)
  const afterMs = random.integer(0, Math.min(tradeMs, PROMISED_MS))
  return {
    productGroups: place >= rounds / 2 ? 2 : 1,
    isLarge,
    hasFrequentBackups: place % 3 === 2,
    disturbance: disturbances[place % disturbances.length] ?? 'none',
    beforeMs: tradeMs - afterMs,
    afterMs,
  }
}

export function describePlan(plan: Plan): string {
  const seconds = (ms: number): string => `${(ms / 1_000).toFixed(1)} s`
  return [
    `${seconds(plan.beforeMs + plan.afterMs)} of trade`,
    ...(plan.productGroups > 1 ? [`${plan.productGroups} products groups`] : []),
    ...(plan.isLarge ? ['three members'] : []),
    ...(plan.hasFrequentBackups ? ['frequent backups'] : []),
    ...(plan.disturbance === 'none'
      ? []
      : [`${plan.disturbance} ${seconds(plan.afterMs)} before the death`]),
  ].join(', ')
}
