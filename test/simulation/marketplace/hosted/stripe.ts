/**
 * The second provider of a run: the real adapter and the real SDK, over the network of the run, with
 * the stand-in of test/stripe/ at the other end. What it says about money is from that account.
 */
import type { HostedPayments } from '../../../../purchases/ports.ts'
import type { Deadline } from '../../../../common/deadline.ts'
import type { Currency } from '../../../../common/money.ts'
import { pick } from '../../../../common/random.ts'
import type { RefundRequest } from '../../../../payment-soap/client.ts'
import { createStripeClient } from '../../../../integrations/stripe/client.ts'
import { REPAIR_MS } from '../../../../integrations/stripe/refunds.ts'
import type {
  StripeRequest,
  StripeResponse,
  Transport,
} from '../../../../integrations/stripe/transport.ts'
import {
  type Fault,
  type SignedWebhook,
  StripeAccount,
  settingsOf,
} from '../../../stripe/account.ts'
import { call, type ModelServer, type Network } from '../network.ts'
import type { LedgerEntry, Takings } from '../payments.ts'

const faults: readonly Fault[] = [
  ...(['rate-limit', 'lock-timeout', 'key-in-use'] as const),
  ...(['error-before', 'error-after', 'lost-answer'] as const),
]

const statuses = { authorized: 'AUTHORIZED', captured: 'APPROVED', canceled: 'VOIDED' } as const

export type StripeOptions = {
  readonly network: Network
  readonly currency: Currency
  readonly seed: number
  readonly faultRate: number
  readonly bug?: ((transport: Transport) => Transport) | undefined
  /** Called at the moment when money is taken. */
  readonly onCaptured: (reference: string, amount: number) => void
  readonly onWebhook: (webhook: SignedWebhook) => void
}

export class ModelStripe implements Takings {
  readonly account: StripeAccount
  /** The faults that requests have met. */
  readonly reached = new Set<string>()
  ledger = new Map<string, LedgerEntry>()
  repaid: RefundRequest[] = []
  readonly #options: StripeOptions
  /** Stripe and the adapter have a calendar of their own, in which days can be skipped. */
  #aheadMs = 1_700_000_000_000
  #lastSentAtMs = 0

  constructor(options: StripeOptions) {
    this.#options = options
    this.account = new StripeAccount({ nowUnixMs: this.nowUnixMs, seed: options.seed })
  }

  readonly nowUnixMs = (): number => this.#aheadMs + this.#options.network.time.nowMs()

  approvals(): number {
    return this.account.books().reduce((sum, { captures }) => sum + captures, 0)
  }

  /** Does something to the account, and takes note of what has changed. */
  act<T>(change: (account: StripeAccount) => T): T {
    const result = change(this.account)
    const webhooks = this.account.takeWebhooks()
    if (webhooks.length > 0) this.#readBooks()
    webhooks.forEach(this.#options.onWebhook)
    return result
  }

  /** Keys expire, and a refund that has met a 500 is due again. No request takes that long. */
  skipADay(): void {
    if (this.#options.network.time.nowMs() < this.#lastSentAtMs + 100) return
    this.#aheadMs += REPAIR_MS + 1_000
    this.reached.add('a day later')
  }

  clientOf(from: ModelServer): HostedPayments {
    const { network, currency, bug = (same) => same } = this.#options
    const transport: Transport = (request, timeoutMs) => {
      this.#lastSentAtMs = from.nowMs()
      const deadline = { atUnixMs: from.nowMs() + timeoutMs }
      return call(network, { from, to: 'payments', deadline, effect: () => this.#answer(request) })
    }
    const client = createStripeClient({
      ...settingsOf(currency),
      timeoutMs: 3_000,
      transport: bug(transport),
      nowUnixMs: this.nowUnixMs,
    })
    const ahead = (by?: Deadline) => by && { ...by, atUnixMs: by.atUnixMs + this.#aheadMs }
    return {
      amountProblem: client.amountProblem,
      listDisputes: (by) => client.listDisputes(ahead(by)),
      listBounces: (told, by) => client.listBounces(told, ahead(by)),
      openCheckout: (request, by) => client.openCheckout(request, ahead(by)),
      getPayment: (request, by) => client.getPayment(request, ahead(by)),
      capturePayment: (request, by) => client.capturePayment(request, ahead(by)),
      voidPayment: (request, by) => client.voidPayment(request, ahead(by)),
      refundPayment: (request, by) => client.refundPayment(request, ahead(by)),
    }
  }

  #answer(request: StripeRequest): StripeResponse {
    const { network, faultRate } = this.#options
    if (network.time.nowMs() < network.faults.untilMs && network.random.next() < faultRate) {
      const fault = pick(faults, network.random)
      this.reached.add(fault)
      this.account.failNext(fault)
    }
    const response = this.act((account) => account.answer(request))
    if (response === undefined) throw new Error('the connection was lost')
    return response
  }

  /** In the three currencies of a run, Stripe's units are ours. */
  #readBooks(): void {
    const [before, { currency }] = [this.ledger, this.#options.currency]
    this.ledger = new Map()
    this.repaid = []
    for (const { reference: id, status, held, captured, refunds } of this.account.books()) {
      if (id === null || status === 'open' || status === 'expired') continue
      const amount = held + captured
      const charged = { amount: { amount, currency }, last4: '' }
      const payment = { status: statuses[status], authorizationId: '', charged }
      this.ledger.set(id, { amount, payment })
      for (const { reference = '', amount } of refunds) {
        this.repaid.push({ reference, paymentReference: id, amount: { amount, currency } })
      }
      const isNew = status === 'captured' && before.get(id)?.payment.status !== 'APPROVED'
      if (isNew) this.#options.onCaptured(id, captured)
    }
  }
}
