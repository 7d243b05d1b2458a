/**
 * Finds out whether a group has an outage: none of its replicas can serve this process, and no
 * election will change that (docs/internals/decisions/0058). After a call has met trouble, it asks
 * all replicas side by side, until one of them is available. Otherwise it sends nothing.
 */
import type { Report } from './ask.ts'

export type OutageWatchOptions = {
  /** The indexes of the present ones. */
  readonly replicas: () => readonly number[]
  /** Never rejects. */
  readonly ask: (index: number) => Promise<Report>
  /** `silent`: the replicas at which calls wait in vain. */
  readonly onBegin: (outage: { readonly reason: string; readonly silent: number[] }) => void
  /** This replica is available again. */
  readonly onEnd: (index: number) => void
  readonly nowMs: () => number
}

const ASK_EVERY_MS = 400
/** A replica that has not answered by then counts as gone. */
const ANSWER_WITHIN_MS = 500
/** Until its next answer is overdue. */
const SURVIVES_FOR_MS = 1_400
/** So soon after the group has served a call, replicas that are silent are only slow. */
const TRUST_MS = 2_500
/**
 * If no replica answers at all, none can say for how long. A group of one or two has no majority
 * whenever a replica restarts.
 */
const ALL_GONE_MS = { usual: 6_000, small: 20_000 }

/** Lasts from the first trouble until a replica is available. */
type Inquiry = {
  /** The latest one of each replica. */
  readonly reports: Map<number, Report>
  lastAnswerAtMs: number
  hasWaitedForAll: boolean
}

type Answer = { readonly index: number; readonly applied: number; readonly atMs: number }

export class OutageWatch {
  readonly #options: OutageWatchOptions
  /** The latest one of each replica. They outlast the inquiry. */
  readonly #answers = new Map<number, Answer>()
  #inquiry: Inquiry | undefined
  #inquiredAtMs = Number.NEGATIVE_INFINITY
  #reason: string | undefined
  #servedAtMs = Number.NEGATIVE_INFINITY
  #servedBy: number | undefined
  #isClosed = false

  constructor(options: OutageWatchOptions) {
    this.#options = options
  }

  /** What is the matter, for operators. Undefined: no outage is known. */
  get reason(): string | undefined {
    return this.#reason
  }

  get sinceServedMs(): number {
    return this.#options.nowMs() - this.#servedAtMs
  }

  /** This replica has answered a call that needs a majority. */
  served(index: number): void {
    this.#servedAtMs = this.#options.nowMs()
    this.#servedBy = index
  }

  /** A replica has refused a call, is silent or cannot be reached. */
  suspect(): void {
    const nowMs = this.#options.nowMs()
    if (this.#isClosed || this.#inquiry || nowMs - this.#inquiredAtMs < ASK_EVERY_MS) return
    const inquiry: Inquiry = { reports: new Map(), lastAnswerAtMs: nowMs, hasWaitedForAll: false }
    this.#inquiry = inquiry
    this.#inquiredAtMs = nowMs
    for (const index of this.#options.replicas()) void this.#ask(inquiry, index)
    const endWait = (): void => {
      inquiry.hasWaitedForAll = true
      this.#judge(inquiry)
    }
    // If this process was busy, it first reads the answers that have arrived meanwhile.
    setTimeout(() => setImmediate(endWait), ANSWER_WITHIN_MS).unref()
  }

  /**
   * The replicas that have just answered, the one with the newest data first. Of equal ones, that
   * which served last knows best how new its data is. Empty unless there was trouble lately.
   */
  survivors(): number[] {
    const sinceMs = this.#options.nowMs() - SURVIVES_FOR_MS
    const rank = (index: number): number => (index === this.#servedBy ? -1 : index)
    return [...this.#answers.values()]
      .filter(({ atMs }) => atMs > sinceMs)
      .sort((one, other) => other.applied - one.applied || rank(one.index) - rank(other.index))
      .map(({ index }) => index)
  }

  /** Those that have left no longer count. An inquiry that is under way begins anew. */
  replicasChanged(): void {
    const present = this.#options.replicas()
    for (const index of this.#answers.keys()) {
      if (!present.includes(index)) this.#answers.delete(index)
    }
    if (this.#inquiry === undefined) return
    this.#inquiry = undefined
    this.#inquiredAtMs = Number.NEGATIVE_INFINITY
    this.suspect()
  }

  close(): void {
    this.#isClosed = true
    this.#inquiry = undefined
  }

  async #ask(inquiry: Inquiry, index: number): Promise<void> {
    if (this.#inquiry !== inquiry) return
    const report = await this.#options.ask(index)
    if (!this.#options.replicas().includes(index)) return
    if ('appliedIndex' in report) {
      inquiry.lastAnswerAtMs = this.#options.nowMs()
      const answer = { index, applied: report.appliedIndex, atMs: inquiry.lastAnswerAtMs }
      this.#answers.set(index, answer)
    } else this.#answers.delete(index)
    if (this.#inquiry !== inquiry) return
    if (report.state === 'AVAILABLE') {
      this.#end(index)
      return
    }
    inquiry.reports.set(index, report)
    this.#judge(inquiry)
    setTimeout(() => void this.#ask(inquiry, index), ASK_EVERY_MS).unref()
  }

  #judge(inquiry: Inquiry): void {
    const { replicas, nowMs, onBegin } = this.#options
    if (this.#inquiry !== inquiry || nowMs() - this.#servedAtMs < TRUST_MS) return
    if (inquiry.reports.size < replicas().length && !inquiry.hasWaitedForAll) return
    const reason = this.#reasonIn(inquiry)
    if (reason === undefined) return
    const isNew = this.#reason === undefined
    this.#reason = reason
    if (!isNew) return
    const isSilent = (index: number): boolean =>
      (inquiry.reports.get(index)?.state ?? 'SILENT') === 'SILENT'
    onBegin({ reason, silent: replicas().filter(isSilent) })
  }

  #reasonIn({ reports, lastAnswerAtMs }: Inquiry): string | undefined {
    const { nowMs } = this.#options
    const replicas = this.#options.replicas().length
    const all = [...reports.values()]
    // One that was removed or cut off long ago must not speak for a majority that may recover soon.
    if (all.filter(({ state }) => state === 'STUCK').length > replicas / 2) return undefined
    const witness = all.find(({ state }) => state === 'OUTAGE')
    if (witness !== undefined) return witness.reason
    const limitMs = replicas < 3 ? ALL_GONE_MS.small : ALL_GONE_MS.usual
    if (nowMs() - lastAnswerAtMs < limitMs) return undefined
    return `No replica of the group answers: ${all[0]?.reason ?? 'all are silent'}`
  }

  #end(index: number): void {
    this.#inquiry = undefined
    if (this.#reason === undefined) return
    this.#reason = undefined
    this.#options.onEnd(index)
  }
}
