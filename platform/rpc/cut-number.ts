/**
 * The highest number of a cut that this process has heard of. It travels with each call and each
 * answer, so an effect never has a lower number than its cause (docs/internals/decisions/0082).
 */

/** A caller that lies can then raise the number only slowly, and never use it up. */
const STEP_MAX = 1_000

let latest = 0

/** 0 in a marketplace without automatic backups. */
export function latestCut(): number {
  return latest
}

/** For a number from an answer, from the log, or from the operator. */
export function hearOfCut(number: number): void {
  if (number > latest && Number.isSafeInteger(number)) latest = number
}

/** What a part at `known` makes of a server's number. Cuts are taken one by one. */
export function believedCut(told: number, known: number): number {
  return Number.isSafeInteger(told) ? Math.min(told, known + STEP_MAX) : known
}
