/**
 * How many numbers a restore leaves out, because the lost marketplace may have given them out. The
 * gap grows with the age of the backup, so a second restore of one file also passes the numbers
 * that the first has given out (docs/internals/decisions/0044).
 */
import { z } from 'zod'

export const gapRule = { base: 1_000_000, perSecond: 100, max: 1e12 } as const

export const gapSchema = z.number().int().min(1).max(gapRule.max)

/** Undefined: the backup is from the future, or so old that one of two clocks must be wrong. */
export function gapAfter(ageMs: number): number | undefined {
  const gap = gapRule.base + Math.round((gapRule.perSecond * ageMs) / 1_000)
  return gap >= gapRule.base / 2 && gap <= gapRule.max ? gap : undefined
}
