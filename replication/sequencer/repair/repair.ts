/**
 * Negative acknowledgements: when to ask for something that is missing, and when to ask again. What
 * is missing is in missing.ts, and whom to ask in sources.ts.
 *
 * Rule: a member that sees a gap asks the member that first sent the missing thing, and after a
 * timeout any member that has it; with backoff and jitter, several ids in one datagram. Timeouts
 * follow measured round trips and have nothing to do with failure detection. That makes a lossy
 * network bearable.
 *
 * When to ask first depends on who has reported the missing thing. If its original sender has, it
 * was lost or overtaken: the member asks at once, or after the reorder window of this sender. If
 * only others have, it may still be on its way: the member waits for the timeout.
 *
 * If something arrives twice, a request was too early. If it was the first request, the reorder
 * window grows. If it was a repetition, the timeout grows. So repair cannot cause a storm.
 */
import { backoff } from '../../../common/backoff.ts'
import type { MemberId } from '../../../common/member.ts'
import type { Random } from '../../../common/random.ts'
import type { SequencerConfig } from '../config.ts'
import type { GlobalSequence } from '../view.ts'
import {
  maxIdsPerRetransmitRequest,
  maxRunsPerRetransmitRequest,
  type Part,
  type RequestId,
  requestKey,
  type RequestRun,
  type RetransmitRequestPart,
  runOf,
  type SequenceRun,
} from '../wire/message.ts'
import { RoundTrip } from './round-trip.ts'

/** Since the start of the process, for status and metrics. */
export type RepairCounters = {
  /** Entries and requests that this member asked for, repetitions included. */
  asked: number
  /** Parts sent again because others asked for them. */
  answered: number
  /** Parts that others asked for and did not get: just sent before, or over the limit. */
  suppressed: number
  /** Parts that this member asked for, and that arrived more than once. */
  unneeded: number
  /** Messages sent only because own requests or entries made no progress. */
  probes: number
}

export function zeroRepairCounters(): RepairCounters {
  return { asked: 0, answered: 0, suppressed: 0, unneeded: 0, probes: 0 }
}

/** `isSent`: its original sender has reported it. */
export type Missing = { readonly isSent: boolean } & (
  | { readonly kind: 'sequence'; readonly k: GlobalSequence }
  /** Entry k names it: whoever has entry k has it. */
  | { readonly kind: 'namedRequest'; readonly id: RequestId; readonly k: GlobalSequence }
  /** No entry names it yet. */
  | { readonly kind: 'request'; readonly id: RequestId }
)

export type DueRequest = { readonly to: MemberId; readonly part: RetransmitRequestPart }

/** Whom to ask at this attempt (0: the first). Undefined: nobody has it now. */
export type SourceOf = (missing: Missing, attempts: number) => MemberId | undefined

export type RepairOptions = {
  readonly sourceOf: SourceOf
  readonly random: Random
  readonly config: Pick<
    SequencerConfig,
    'repairMinMs' | 'repairMaxMs' | 'repairBackoffMaxMs' | 'failureTimeoutMs'
  >
  readonly counters: RepairCounters
}

/** Something missing, and what was done about it. */
type Gap = {
  readonly sinceMs: number
  readonly attempts: number
  /** Who was asked first, and when. */
  readonly first: { readonly to: MemberId; readonly atMs: number } | undefined
  readonly lastAskedMs: number
  /** No request before this time. */
  readonly dueMs: number
}

/** Something that was asked for and has come. */
type Filled = {
  readonly to: MemberId
  readonly atMs: number
  readonly attempts: number
  readonly tookMs: number
}

/** Filled gaps are remembered, to notice if the same thing comes again. */
const filledMax = 1_024
const jitterShare = 0.25
/** No timeout is below so many of the shortest round trips. */
const shortestFactor = 1.25

export class Repair {
  readonly #options: RepairOptions
  readonly #roundTrips = new Map<MemberId, RoundTrip>()
  readonly #filled = new Map<string, Filled>()
  #gaps = new Map<string, Gap>()
  #dueAtMs = Infinity
  /** When the answer that has just arrived was first asked for. Infinity: none has arrived. */
  #answerAskedAtMs = Infinity

  constructor(options: RepairOptions) {
    this.#options = options
  }

  /** When to ask for something even if no message comes in. Infinity: nothing is missing. */
  get dueAtMs(): number {
    return this.#dueAtMs
  }

  /** `missing`: everything that is missing now. Returns the requests that are due. */
  dueRequests(missing: readonly Missing[], nowMs: number): DueRequest[] {
    if (missing.length === 0 && this.#gaps.size === 0) return []
    const gaps = new Map<string, Gap>()
    const batches = new Map<MemberId, RequestBatch>()
    this.#dueAtMs = Infinity
    for (const one of missing) {
      const key = one.kind === 'sequence' ? sequenceKey(one.k) : requestKey(one.id)
      const known = this.#gaps.get(key)
      const gap = known ?? {
        sinceMs: nowMs,
        attempts: 0,
        first: undefined,
        lastAskedMs: 0,
        dueMs: 0,
      }
      const next = this.#ask(one, this.#postponed(gap, nowMs), batches, nowMs)
      gaps.set(key, next)
      this.#dueAtMs = Math.min(this.#dueAtMs, this.#dueMs(one, next))
    }
    for (const [key, gap] of this.#gaps) if (!gaps.has(key)) this.#noteFilled(key, gap, nowMs)
    this.#gaps = gaps
    this.#answerAskedAtMs = Infinity
    return [...batches].map(([to, batch]) => ({ to, part: batch.part() }))
  }

  /**
   * Called for each part that arrives during a catch-up. Whatever was asked for with this part, or
   * later, is probably waiting behind it. So those timeouts start again, as in RFC 6298, section
   * 5.3. Otherwise a slow member would ask for copies faster than it can read them.
   */
  partArrived(part: Part): void {
    if (part.kind !== 'sequence' && part.kind !== 'request') return
    const key =
      part.kind === 'sequence' ? sequenceKey(part.sequence.globalSequence) : requestKey(part.id)
    const requested = this.#gaps.get(key)?.first ?? this.#filled.get(key)
    if (requested !== undefined) this.#answerAskedAtMs = requested.atMs
  }

  sequenceRepeated(k: GlobalSequence): void {
    this.#repeated(sequenceKey(k))
  }

  requestRepeated(id: RequestId): void {
    if (this.#filled.size > 0) this.#repeated(requestKey(id))
  }

  #postponed(gap: Gap, nowMs: number): Gap {
    const { first, lastAskedMs, dueMs } = gap
    if (first === undefined || lastAskedMs < this.#answerAskedAtMs) return gap
    return { ...gap, dueMs: Math.max(dueMs, nowMs + this.#timeoutMs(first.to)) }
  }

  #ask(missing: Missing, gap: Gap, batches: Map<MemberId, RequestBatch>, nowMs: number): Gap {
    const { config, counters, sourceOf } = this.#options
    if (this.#dueMs(missing, gap) > nowMs) return gap
    const source = sourceOf(missing, gap.attempts)
    if (source === undefined) return { ...gap, dueMs: nowMs + config.repairMinMs }
    const batch = batches.get(source) ?? new RequestBatch()
    batches.set(source, batch)
    if (!batch.add(missing)) return gap
    counters.asked += 1
    const attempts = gap.attempts + 1
    const first = gap.first ?? { to: source, atMs: nowMs }
    const dueMs = nowMs + this.#waitMs(source, attempts)
    return { ...gap, attempts, first, lastAskedMs: nowMs, dueMs }
  }

  #dueMs(missing: Missing, { attempts, sinceMs, dueMs }: Gap): number {
    if (attempts > 0) return dueMs
    const origin = this.#options.sourceOf(missing, 0)
    if (origin === undefined) return Math.max(sinceMs, dueMs)
    const { reorderMs } = this.#roundTrip(origin)
    const waitMs = missing.isSent ? reorderMs : reorderMs + this.#timeoutMs(origin)
    return Math.max(dueMs, sinceMs + waitMs)
  }

  #timeoutMs(to: MemberId): number {
    const { repairMinMs, repairMaxMs } = this.#options.config
    const { shortestMs, timeoutMs } = this.#roundTrip(to)
    const boundedMs = Math.min(timeoutMs, shortestMs + repairMaxMs)
    return Math.max(repairMinMs, shortestFactor * shortestMs, boundedMs)
  }

  #waitMs(to: MemberId, attempts: number): number {
    const { config, random } = this.#options
    const timeoutMs = this.#timeoutMs(to)
    const longestMs = Math.max(timeoutMs, config.repairBackoffMaxMs)
    const waitMs = backoff(Math.max(0, attempts - 3), { first: timeoutMs, max: longestMs })
    return waitMs * (1 + random.next() * jitterShare)
  }

  #noteFilled(key: string, { attempts, first }: Gap, nowMs: number): void {
    if (first === undefined) return
    const filled = { ...first, attempts, tookMs: nowMs - first.atMs }
    const roundTrip = this.#roundTrip(first.to)
    // After a repetition nobody can tell which of the requests was answered (Karn's rule).
    if (attempts === 1) roundTrip.sample(filled.tookMs)
    roundTrip.answerArrived(first.atMs, nowMs)
    roundTrip.answerNeeded()
    this.#filled.set(key, filled)
    if (this.#filled.size <= filledMax) return
    for (const oldest of this.#filled.keys()) {
      this.#filled.delete(oldest)
      break
    }
  }

  #repeated(key: string): void {
    const filled = this.#filled.get(key)
    if (filled === undefined) return
    this.#filled.delete(key)
    this.#options.counters.unneeded += 1
    const roundTrip = this.#roundTrip(filled.to)
    if (filled.attempts === 1) roundTrip.askedTooSoon()
    // An earlier request was answered after all, so answers take longer than the timeout. Nobody
    // can tell by how much, so the sample is limited.
    else roundTrip.sample(Math.min(filled.tookMs, 2 * roundTrip.timeoutMs))
  }

  #roundTrip(to: MemberId): RoundTrip {
    const known = this.#roundTrips.get(to) ?? new RoundTrip(this.#options.config.failureTimeoutMs)
    this.#roundTrips.set(to, known)
    return known
  }
}

function sequenceKey(k: GlobalSequence): string {
  return `k${k}`
}

/** What one member is asked for in one datagram. Consecutive ids share a run. */
class RequestBatch {
  readonly #sequences: SequenceRun[] = []
  readonly #requests: RequestRun[] = []
  #sequenceCount = 0
  #requestCount = 0

  /** False: the datagram is full. */
  add(missing: Missing): boolean {
    if (missing.kind === 'sequence') {
      if (isFull(this.#sequenceCount, this.#sequences)) return false
      this.#sequenceCount += 1
      appendRun(this.#sequences, { first: missing.k, count: 1 }, () => true)
    } else {
      if (isFull(this.#requestCount, this.#requests)) return false
      this.#requestCount += 1
      const { sender, incarnation } = missing.id
      appendRun(this.#requests, runOf(missing.id, 1), (last) => {
        return last.sender === sender && last.incarnation === incarnation
      })
    }
    return true
  }

  part(): RetransmitRequestPart {
    return { kind: 'retransmitRequest', sequences: this.#sequences, requests: this.#requests }
  }
}

function isFull(count: number, runs: readonly unknown[]): boolean {
  return count >= maxIdsPerRetransmitRequest || runs.length >= maxRunsPerRetransmitRequest
}

/** Extends the last run if `run` follows it and both are of one stream. */
function appendRun<T extends { readonly first: number; readonly count: number }>(
  runs: T[],
  run: T,
  isSameStream: (last: T) => boolean,
): void {
  const last = runs.at(-1)
  if (last !== undefined && last.first + last.count === run.first && isSameStream(last)) {
    runs[runs.length - 1] = { ...last, count: last.count + run.count }
  } else runs.push(run)
}
