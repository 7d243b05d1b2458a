/**
 * Keeps the problems at Stripe in memory, and reads only what has changed. Disputes have a deadline
 * and are few, so they never wait for the refunds, whose first reading can take minutes.
 */
import type Stripe from 'stripe'
import type { Deadline } from '../../common/deadline.ts'
import { type Api, type Connection, createdSince, everyOf, pageAfter } from './api.ts'
import { Changes } from './changes.ts'
import { disputeEvents } from './disputes.ts'
import {
  disputeProblems,
  listRefunds,
  newestFirst,
  RefundJudge,
  type StripeProblem,
} from './problems.ts'
import { expanded } from './sessions.ts'

export type SeenProblems = {
  /** Newest first. */
  readonly problems: StripeProblem[]
  /** False: some refunds are yet to be read. */
  readonly isComplete: boolean
}

/** By the id of the PaymentIntent. */
type ByPayment = Map<string, StripeProblem[]>

/** A reading of all refunds. After an error it goes on where it was. */
type Scan = {
  readonly judge: RefundJudge
  readonly found: ByPayment
  /** Payments that were read on their own meanwhile. */
  readonly skipped: Set<string>
  after: string | undefined
  pages: number
}

const refundEvents = ['refund.created', 'refund.updated', 'refund.failed'] as const
/** So many payments are read one by one, even if a scan would take fewer requests. */
const FEW = 10
/** Without events, each look would begin a scan. So a long one is followed by a pause. */
const REST_PER_PAGE_MS = 60_000

export class ProblemWatch {
  readonly #connection: Connection
  readonly #looksBackMs: number
  readonly #changes = new Changes([...disputeEvents, ...refundEvents])
  #disputes: StripeProblem[] | undefined
  #haveDisputesChanged = false
  #refunds: ByPayment = new Map()
  /** Payments whose refunds have changed. */
  readonly #changed = new Set<string>()
  #mayHaveMissed = false
  #needsScan = false
  #restsUntilMs = -Infinity
  #scan: Scan | undefined
  #pagesOfLastScan = 0
  #looking: Promise<void> | undefined
  #reading: Promise<void> | undefined

  constructor(connection: Connection, looksBackMs: number) {
    this.#connection = connection
    this.#looksBackMs = looksBackMs
  }

  /** Brings the disputes up to date, and notes which refunds to read. Rejects with an AppError. */
  look(deadline?: Deadline): Promise<void> {
    this.#looking ??= this.#connection
      .withLineage(deadline)
      .then((api) => this.#look(api))
      .finally(() => {
        this.#looking = undefined
      })
    return this.#looking
  }

  /** Call it after `look`. It takes as long as it needs. Rejects with an AppError. */
  readRefunds(): Promise<void> {
    this.#reading ??= this.#connection
      .withLineage(undefined)
      .then((api) => this.#readRefunds(api))
      .finally(() => {
        this.#reading = undefined
      })
    return this.#reading
  }

  /** For a problem that the caller has changed: its event may come later than the next look. */
  recheck(id: string): void {
    for (const [intentId, problems] of this.#refundProblems()) {
      if (problems.some((problem) => problem.id === id)) this.#changed.add(intentId)
    }
  }

  /** It asks nothing of Stripe. */
  seen(): SeenProblems {
    const sinceUnixMs = this.#sinceUnixMs(this.#connection.until(undefined))
    const all = [this.#disputes ?? [], ...this.#refundProblems().values()].flat()
    const isBehind = this.#needsScan || this.#scan !== undefined || this.#changed.size > 0
    return {
      problems: all.filter(({ atUnixMs }) => atUnixMs >= sinceUnixMs).sort(newestFirst),
      isComplete: this.#disputes !== undefined && !isBehind,
    }
  }

  #sinceUnixMs(api: Api): number {
    return api.nowUnixMs() - this.#looksBackMs
  }

  #refundProblems(): ByPayment {
    return new Map([...this.#refunds, ...(this.#scan?.found ?? [])])
  }

  async #look(api: Api): Promise<void> {
    const events = await this.#changes.read(api)
    if (events === undefined) {
      this.#haveDisputesChanged = true
      this.#mayHaveMissed = true
    }
    if (this.#mayHaveMissed && this.#scan === undefined && api.nowUnixMs() >= this.#restsUntilMs) {
      this.#mayHaveMissed = false
      this.#needsScan = true
    }
    for (const { data } of events ?? []) {
      const { object, payment_intent: intentId } = data.object as Stripe.Refund | Stripe.Dispute
      if (object === 'dispute') this.#haveDisputesChanged = true
      else if (typeof intentId === 'string') this.#changed.add(intentId)
    }
    // No event tells that somebody else has dismissed a dispute.
    if (this.#haveDisputesChanged || this.#disputes?.length !== 0) {
      this.#disputes = await disputeProblems(api, this.#sinceUnixMs(api))
      this.#haveDisputesChanged = false
    }
  }

  async #readRefunds(api: Api): Promise<void> {
    for (;;) {
      const areMany = this.#changed.size > Math.max(FEW, this.#pagesOfLastScan)
      const [intentId] = this.#changed
      if (intentId !== undefined && !areMany) await this.#readPayment(api, intentId)
      else if (this.#scan !== undefined) await this.#readPage(api, this.#scan)
      else if (areMany || this.#needsScan) this.#beginScan(api)
      else return
    }
  }

  async #readPayment(api: Api, intentId: string): Promise<void> {
    const judge = new RefundJudge(api)
    const problems: StripeProblem[] = []
    const refunds = everyOf((paging) => listRefunds(api, { payment_intent: intentId, ...paging }))
    // Already now, so that a change during the request counts.
    this.#changed.delete(intentId)
    try {
      for await (const refund of refunds) problems.push(...judge.problemsOf(refund))
    } catch (error) {
      this.#changed.add(intentId)
      throw error
    }
    this.#scan?.skipped.add(intentId)
    for (const kept of [this.#refunds, this.#scan?.found]) {
      if (problems.length > 0) kept?.set(intentId, problems)
      else kept?.delete(intentId)
    }
  }

  #beginScan(api: Api): void {
    this.#changed.clear()
    this.#needsScan = false
    const judge = new RefundJudge(api)
    this.#scan = { judge, found: new Map(), skipped: new Set(), after: undefined, pages: 0 }
  }

  async #readPage(api: Api, scan: Scan): Promise<void> {
    const wanted = { ...createdSince(this.#sinceUnixMs(api)), ...pageAfter(scan.after) }
    const { data, has_more } = await listRefunds(api, wanted)
    for (const refund of data) {
      const intentId = expanded(refund.payment_intent)?.id
      if (intentId === undefined || scan.skipped.has(intentId)) continue
      for (const problem of scan.judge.problemsOf(refund)) {
        scan.found.set(intentId, [...(scan.found.get(intentId) ?? []), problem])
      }
    }
    scan.after = data.at(-1)?.id
    scan.pages += 1
    if (has_more) return
    this.#refunds = scan.found
    this.#pagesOfLastScan = scan.pages
    this.#restsUntilMs = api.nowUnixMs() + (scan.pages - 1) * REST_PER_PAGE_MS
    this.#scan = undefined
  }
}
