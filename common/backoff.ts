/** Exponential backoff. Callers add their own jitter. */

/** Both have the same unit, such as milliseconds or ticks. */
export type Backoff = { readonly first: number; readonly max: number }

/** The length of a wait after `waitsBefore` earlier ones: `first`, twice that, and so on to `max`. */
export function backoff(waitsBefore: number, { first, max }: Backoff): number {
  return Math.min(first * 2 ** waitsBefore, max)
}
