/**
 * Every call has a deadline, the id of the HTTP request that caused it, and its place in a trace.
 * All are passed on from call to call, also to other processes (docs/internals/decisions/0003).
 */
export type Deadline = {
  /** When the caller stops waiting, in Unix milliseconds. */
  readonly atUnixMs: number
  /**
   * The X-Request-Id of the HTTP request, for the logs of all processes. Undefined for work that a
   * process starts itself. Keep it when you shorten the deadline: `{ ...deadline, atUnixMs }`.
   * The groups recognise a repeated write by another id, which is also called request id.
   */
  readonly requestId?: string
  /** The span to which the work belongs (platform/observability/traces.ts). Undefined: it is not recorded. */
  readonly traceparent?: string | undefined
  /** See `unlessUpgrading`. It stays in this process. */
  readonly waitsForUpgrade?: false
  /** See `unlessOutage`. It stays in this process. */
  readonly waitsInOutage?: false
  /** For one call to a group: what the group must be (common/binding.ts). Undefined: anything. */
  readonly expects?: string | undefined
  /** For reads only. Undefined: they are linearizable. */
  readonly older?: OlderData | undefined
}

/** With it, a read falls back on older data if its group gives no current data. */
export type OlderData = {
  /** A whole number. */
  readonly maxAgeMs: number
  /** An answer reflects all writes that were acknowledged this long before its call, or earlier. */
  onAge(ageMs: number): void
  /** A group has not answered at all. What is merged from several groups then lacks a part. */
  onMissing(): void
}

/** A deadline that always has a request id. */
export type RequestDeadline = Deadline & { readonly requestId: string }

/**
 * For a caller that can do without the call. If a group refuses it until its upgrade, it fails as
 * soon as each replica was asked, and leaves the rest of the time for the other way.
 */
export function unlessUpgrading<Given extends Deadline>(deadline: Given): Given {
  return { ...deadline, waitsForUpgrade: false }
}

/**
 * For a call that somebody waits for. Once its group is known to have no majority, it fails with an
 * error for which `isOutage` holds. Other calls keep trying until their deadline.
 */
export function unlessOutage<Given extends Deadline>(deadline: Given): Given {
  return { ...deadline, waitsInOutage: false }
}

/** Never negative. */
export function remainingMs(deadline: Deadline, nowUnixMs: number): number {
  return Math.max(0, deadline.atUnixMs - nowUnixMs)
}
