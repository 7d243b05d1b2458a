/**
 * Decides payments, and keeps them in memory and in the ledger. There is one decision for each
 * reference, and callers get it only when it is durable.
 */
import { hash } from 'node:crypto'
import { isDeepStrictEqual } from 'node:util'
import { type Binding, unbound } from '../common/binding.ts'
import { AppError } from '../common/errors.ts'
import {
  type AmountRequest,
  amountProblems,
  assertNoProblems,
  type ChargeRequest,
  chargeProblems,
  type DeclineReason,
  referenceProblems,
  testCards,
} from './card.ts'
import { Ledger } from './ledger.ts'
import {
  amountOf,
  type BindingRecord,
  type ChargeRecord,
  Contents,
  canFollow,
  findRefund,
  type LedgerRecord,
  type Payment,
  type RefundRecord,
  statusOf,
} from './records.ts'

/** `first` is false for a repeat, which gets the payment of the first request as it is now. */
type Charged = { readonly payment: Payment; readonly first: boolean }

export type PaymentsOptions = {
  /** The file of the ledger. */
  readonly path: string
  /** The only currency that is accepted. */
  readonly currency: string
  /** From 0 to 1, for cards that are not test cards. */
  readonly approvalRate: number
  /** The same seed and reference always give the same decision. */
  readonly seed: number
  readonly nowUnixMs: () => number
  /** Called once when the ledger cannot be written. The process must stop then. */
  readonly failed: (error: Error) => void
}

export type LedgerBind = Pick<Binding, 'marketplace' | 'reached'> & {
  readonly settles: boolean
  /** With `settles`: its progress is at least this much afterwards. */
  readonly skipTo: number
}

type Lines = Ledger<LedgerRecord | BindingRecord>

export class Payments {
  readonly #options: PaymentsOptions
  readonly #ledger: Lines
  readonly #contents: Contents
  readonly #payments: ReadonlyMap<string, Payment>
  /** In the order of their first records. */
  readonly #references: string[]

  private constructor(options: PaymentsOptions, ledger: Lines, contents: Contents) {
    this.#options = options
    this.#ledger = ledger
    this.#contents = contents
    this.#payments = contents.payments
    this.#references = [...contents.payments.keys()]
  }

  /** Throws NewerData or RefusedFile. */
  static async open(options: PaymentsOptions): Promise<Payments> {
    const contents = new Contents()
    const { path, failed } = options
    const { ledger } = await Ledger.open<LedgerRecord | BindingRecord>(
      path,
      failed,
      contents.accepts,
    )
    return new Payments(options, ledger, contents)
  }

  /** With the records that still wait for the disk. */
  binding(): Binding {
    const { binding, records } = this.#contents
    if (binding === undefined) return { ...unbound, progress: records }
    const { marketplace, customers, skipped } = binding
    const reached = [{ part: 'customers', progress: customers }]
    return { ...unbound, marketplace, progress: records + skipped, reached }
  }

  durableBinding(): Promise<Binding> {
    return this.#durable(this.binding())
  }

  /** Without `settles`, the ledger of another marketplace stays as it is. */
  async bind({ marketplace, reached, settles, skipTo }: LedgerBind): Promise<Binding> {
    const { binding: before, records } = this.#contents
    const customers = reached[0]?.progress ?? 0
    const isNews = before?.marketplace === marketplace && customers > before.customers
    if (before === undefined || settles || isNews) {
      this.#ledger.assertRoom()
      const skipped = Math.max(before?.skipped ?? 0, settles ? skipTo - records : 0)
      this.#contents.binding = { type: 'binding', marketplace, customers, skipped }
      await this.#ledger.append(this.#contents.binding, 3)
    }
    return await this.durableBinding()
  }

  /**
   * Charges once per reference. INVALID_ARGUMENT with all bad fields; OVERLOADED when the disk
   * cannot keep up.
   */
  process(request: ChargeRequest): Promise<Charged> {
    return this.#charge(request, {})
  }

  /** Like process(), but the amount is only held until it is captured. */
  authorize(request: ChargeRequest): Promise<Charged> {
    return this.#charge(request, { isHold: true })
  }

  async #charge(request: ChargeRequest, kind: Pick<ChargeRecord, 'isHold'>): Promise<Charged> {
    const known = this.#payments.get(request.reference)
    if (known !== undefined) return { payment: await this.#durable(known), first: false }
    const nowUnixMs = this.#options.nowUnixMs()
    assertNoProblems(chargeProblems(request, { currency: this.#options.currency, nowUnixMs }))
    const record = { ...decideCharge(request, this.#options, nowUnixMs), ...kind }
    return { payment: await this.#record(record), first: true }
  }

  /**
   * Takes up to the amount that is held, once, and lets the rest go. A payment that holds nothing
   * stays as it is. Undefined when there is none.
   */
  async capture(request: AmountRequest): Promise<Payment | undefined> {
    const { reference, amount } = request
    assertNoProblems([...referenceProblems(reference), ...amountProblems(request, this.#options)])
    const known = this.#payments.get(reference)
    if (known === undefined) return undefined
    if (statusOf(known) !== 'AUTHORIZED') return await this.#durable(known)
    if (amount > amountOf(known)) {
      assertNoProblems([{ path: 'amount', message: 'must not be more than was authorized' }])
    }
    const atMs = this.#options.nowUnixMs()
    return await this.#record({ type: 'capture', reference, amount, atMs })
  }

  /**
   * Gives money back, once per reference of the refund. It is declined unless the payment is
   * approved and has that much left. An unknown payment is voided first, so that it stays declined.
   */
  async refund(request: AmountRequest & { paymentReference: string }): Promise<RefundRecord> {
    const { reference: refundReference, paymentReference: reference, amount } = request
    assertNoProblems([
      ...referenceProblems(refundReference),
      ...referenceProblems(reference).map((one) => ({ ...one, path: 'paymentReference' })),
      ...amountProblems(request, this.#options),
    ])
    if (!this.#payments.has(reference)) await this.void(reference)
    const known = this.#payments.get(reference)
    const earlier = findRefund(known, refundReference)
    if (earlier !== undefined) return await this.#durable(earlier)
    const atMs = this.#options.nowUnixMs()
    const query = { type: 'refund', reference, refundReference, amount, atMs } as const
    const refund = { ...query, approved: canFollow(known, { ...query, approved: true }) }
    await this.#record(refund)
    return refund
  }

  /** Undefined when nobody has charged or voided it. */
  async get(reference: string): Promise<Payment | undefined> {
    assertNoProblems(referenceProblems(reference))
    const known = this.#payments.get(reference)
    return known === undefined ? undefined : await this.#durable(known)
  }

  /** Reverses a payment. An unknown reference is refused from then on. A decline stays. */
  async void(reference: string): Promise<Payment> {
    assertNoProblems(referenceProblems(reference))
    const known = this.#payments.get(reference)
    const record = { type: 'void', reference, atMs: this.#options.nowUnixMs() } as const
    if (known !== undefined && !canFollow(known, record)) return await this.#durable(known)
    return await this.#record(record)
  }

  /**
   * Adds the records of a backup. Those that are there already stay. FORBIDDEN when another payment
   * has the same reference.
   */
  async restore(records: readonly LedgerRecord[]): Promise<void> {
    // Together, so that they are written together.
    await Promise.all(records.map((record) => this.#restoreOne(record)))
  }

  async #restoreOne(record: LedgerRecord): Promise<void> {
    const { type, reference, atMs } = record
    const known = this.#payments.get(reference)
    const lines = [known?.charge, known?.capture, ...(known?.refunds ?? [])]
    if (type === 'void' && known?.voidedAtMs === atMs) return
    if (lines.some((line) => isDeepStrictEqual(line, record))) return
    if (!canFollow(known, record)) {
      const message = `There is another payment with the reference ${reference}`
      throw new AppError('FORBIDDEN', { message })
    }
    await this.#record(record)
  }

  /** All payments, in the order of their first records, and how many records they have. */
  all(): Promise<{ readonly payments: readonly Payment[]; readonly records: number }> {
    const { records } = this.#contents
    return this.#durable({ payments: [...this.#payments.values()], records })
  }

  /** For each record, its payment as it was afterwards. The last ones may wait for the disk. */
  get history(): readonly Payment[] {
    return this.#contents.history
  }

  /** Up to `limit` of them, from that place on. New payments come last. */
  references(from: number, limit: number): string[] {
    return this.#references.slice(from, from + limit)
  }

  /** For each reference its payment, or undefined. */
  find(references: readonly string[]): Promise<(Payment | undefined)[]> {
    return this.#durable(references.map((reference) => this.#payments.get(reference)))
  }

  /** Whether a restart would find the payments that are in memory. */
  async checkFile(): Promise<{ readonly path: string; readonly isIntact: boolean }> {
    return { path: this.#options.path, isIntact: await this.#ledger.isStoredAt(this.#options.path) }
  }

  /** Resolves when everything so far is on the disk. */
  flushed(): Promise<void> {
    return this.#ledger.flushed()
  }

  async close(): Promise<void> {
    await this.#ledger.close()
  }

  /**
   * Adds the record to memory at once, so that a concurrent request finds it. Resolves when it is
   * durable.
   */
  async #record(record: LedgerRecord): Promise<Payment> {
    this.#ledger.assertRoom()
    const payment = this.#apply(record)
    await this.#ledger.append(record)
    return payment
  }

  async #durable<Answer>(answer: Answer): Promise<Answer> {
    await this.#ledger.flushed()
    return answer
  }

  #apply(record: LedgerRecord): Payment {
    if (!this.#payments.has(record.reference)) this.#references.push(record.reference)
    return this.#contents.add(record)
  }
}

type DecisionRules = Pick<PaymentsOptions, 'approvalRate' | 'seed'>

function decideCharge(
  { reference, number, amount, currency }: ChargeRequest,
  rules: DecisionRules,
  nowUnixMs: number,
): ChargeRecord {
  const reason = declineReason(number, reference, rules)
  return {
    type: 'charge',
    reference,
    decision:
      reason === undefined
        ? { approved: true, authorizationId: digest(rules.seed, reference, 'id').slice(0, 16) }
        : { approved: false, reason },
    amount,
    currency,
    last4: number.slice(-4),
    atMs: nowUnixMs,
  }
}

function declineReason(
  number: string,
  reference: string,
  { approvalRate, seed }: DecisionRules,
): DeclineReason | undefined {
  const behaviour = testCards.get(number)
  if (behaviour !== undefined) return behaviour.kind === 'decline' ? behaviour.reason : undefined
  // 52 bits of the digest, as a fraction from 0 to 1.
  const draw = Number.parseInt(digest(seed, reference, 'draw').slice(0, 13), 16) / 2 ** 52
  return draw < approvalRate ? undefined : 'CARD_DECLINED'
}

function digest(seed: number, reference: string, purpose: string): string {
  return hash('sha256', `${seed}:${purpose}:${reference}`)
}
