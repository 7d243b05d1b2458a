/**
 * Reads the payments that Stripe has taken. It makes one request at a time, which keeps far below
 * Stripe's rate limit, and gets 100 checkouts with each. Only a further look asks for a single one.
 */
import { AppError } from '../../common/errors.ts'
import { pagesFrom } from '../../common/pages.ts'
import type { AuditedPayment } from '../../payment-soap/ledger-pages.ts'
import type { ListedPayment, StripeRecords } from '../../integrations/stripe/records.ts'
import { leftOf, type PurchaseBooks, type StripeCheckout } from './checks/books.ts'
import type { Difference } from './difference.ts'

type Records = Pick<StripeRecords, 'page' | 'payment' | 'problems' | 'listDisputes'>

/** Resolves with the id of the checkout that each of these purchases has recorded, if any. */
type RecordedOf = (purchaseIds: readonly string[]) => Promise<readonly (string | undefined)[]>

type Paid = Pick<PurchaseBooks, 'payment' | 'checkoutId' | 'otherCheckouts'>

export class AuditedStripe {
  /** Once Stripe has failed, it is not asked again, and the audit goes on without it. */
  failure: AppError | undefined
  readonly #records: Records
  /** The page whose purchases are looked at next, by checkout. */
  #listed = new Map<string, AuditedPayment | null>()
  /** By purchase: the checkouts that it has not recorded, unless they are voided. */
  readonly #unrecorded = new Map<string, string[]>()
  #won: ReadonlySet<string> | undefined

  constructor(records: Records) {
    this.#records = records
  }

  /** The purchases that have such a checkout. Complete once pages() has ended. */
  get withUnrecorded(): string[] {
    return [...this.#unrecorded.keys()]
  }

  /** The purchases whose own checkout Stripe has. Look at each page before you take the next. */
  async *pages(recordedOf: RecordedOf): AsyncGenerator<string[]> {
    this.#unrecorded.clear()
    const pages = pagesFrom(
      undefined,
      (after: string | undefined) => this.#ask(() => this.#records.page(after)),
      (page) => page?.next,
    )
    for await (const page of pages) {
      const payments = page?.payments ?? []
      const recorded = await recordedOf(payments.map(({ reference }) => reference))
      const own = payments.filter(({ checkoutId }, place) => checkoutId === recorded[place])
      for (const one of payments) if (!own.includes(one)) this.#noteUnrecorded(one)
      this.#listed = new Map(own.map(({ checkoutId, payment }) => [checkoutId, payment]))
      if (own.length > 0) yield own.map(({ reference }) => reference)
    }
    this.#listed.clear()
  }

  /**
   * `recorded`: the checkout in the purchase's record. After a restore there may be none, although
   * the buyer has paid. That payment then counts as its own. Undefined: Stripe has failed.
   */
  paymentOf(reference: string, recorded: string | undefined): Promise<Paid | undefined> {
    return this.#ask(async () => {
      const own = recorded ? await this.#read(reference, recorded) : undefined
      const others = await this.#readUnrecorded(reference, recorded)
      const [paid] = others.filter(isPaid).sort((a, b) => weightOf(b) - weightOf(a))
      const { checkoutId = recorded, payment = null } = own ?? paid ?? {}
      const otherCheckouts = others.filter((one) => one.checkoutId !== checkoutId)
      return { payment, checkoutId, otherCheckouts }
    })
  }

  /** For a purchase with a card. It may have had a checkout in a time that a restore has lost. */
  async othersOf(reference: string): Promise<StripeCheckout[]> {
    return (await this.#ask(() => this.#readUnrecorded(reference, undefined))) ?? []
  }

  /** Their ids. It reads them once. */
  async wonDisputes(): Promise<ReadonlySet<string>> {
    if (this.#won !== undefined) return this.#won
    const all = (await this.#ask(() => this.#records.listDisputes())) ?? []
    this.#won = new Set(all.flatMap(({ id, state }) => (state === 'won' ? id : [])))
    return this.#won
  }

  /** Refunds and disputes that the operator has not dismissed. */
  async problems(): Promise<Difference[]> {
    const found = (await this.#ask(() => this.#records.problems())) ?? []
    return found.map(({ kind, id, purchaseId, refundId = null, amount, status, sentence }) => ({
      kind: `stripe-${kind}`,
      subject: purchaseId,
      part: id,
      facts: { amount: amount.amount, status, refund: refundId },
      sentence,
    }))
  }

  #noteUnrecorded({ reference, checkoutId, payment, isInDoubt }: ListedPayment): void {
    if (isInDoubt || payment?.status === 'VOIDED') return
    this.#unrecorded.set(reference, [...(this.#unrecorded.get(reference) ?? []), checkoutId])
  }

  async #readUnrecorded(
    reference: string,
    recorded: string | undefined,
  ): Promise<StripeCheckout[]> {
    const found: StripeCheckout[] = []
    for (const checkoutId of this.#unrecorded.get(reference) ?? []) {
      // A server may have recorded it since it was listed.
      if (checkoutId !== recorded) found.push(await this.#read(reference, checkoutId))
    }
    return found
  }

  async #read(reference: string, checkoutId: string): Promise<StripeCheckout> {
    const listed = this.#listed.get(checkoutId)
    if (this.#listed.delete(checkoutId)) return { checkoutId, payment: listed ?? null }
    return { checkoutId, payment: await this.#records.payment({ reference, checkoutId }) }
  }

  async #ask<Answer>(call: () => Promise<Answer>): Promise<Answer | undefined> {
    try {
      return this.failure === undefined ? await call() : undefined
    } catch (error) {
      if (!(error instanceof AppError)) throw error
      this.failure = error
      return undefined
    }
  }
}

const isPaid = ({ payment }: StripeCheckout): boolean =>
  payment?.status === 'APPROVED' || payment?.status === 'AUTHORIZED'

/** Money that is still kept comes first, and money that is only held last. */
const weightOf = ({ payment }: StripeCheckout): number =>
  payment?.status === 'APPROVED' ? 1 + leftOf(payment) : 0
