/** Lengths of time. In UTC, all days have the same. */

export const HOUR_MS = 3_600_000
export const DAY_MS = 24 * HOUR_MS
