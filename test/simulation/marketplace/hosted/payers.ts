/** The buyers on Stripe's page, and the servers that get their cancellations and Stripe's webhooks. */
import { createCancel } from '../../../../purchases/hosted/cancel.ts'
import { createPaymentWatch } from '../../../../purchases/hosted/watch.ts'
import type { Ports } from '../../../../purchases/ports.ts'
import { ANSWER_WITHIN_MS } from '../../../../purchases/timing.ts'
import { AppError, isRetryable } from '../../../../common/errors.ts'
import type { Currency } from '../../../../common/money.ts'
import type { CustomersCommand } from '../../../../db-customers/calls.ts'
import { type PurchaseRow, purchases } from '../../../../db-customers/purchases/tables.ts'
import { readWebhook } from '../../../../integrations/stripe/webhook.ts'
import { type SignedWebhook, settingsOf } from '../../../stripe/account.ts'
import type { Group } from '../group.ts'
import { ModelServer, type Network } from '../network.ts'
import { type HostedPlan, page, type Payer } from './plan.ts'
import type { ModelStripe } from './stripe.ts'

export type Surroundings = {
  readonly network: Network
  readonly customers: Group<CustomersCommand>
  readonly currency: Currency
  readonly watch: { complain(problem: string): void }
  groupTimeMs(): number
  portsFrom(server: ModelServer): Ports
}

export class Payers {
  /** By purchase: whether it still waited then, and its time limit had not come. */
  readonly paidInTime = new Map<string, boolean>()
  /** Those whose buyers were told that they are cancelled. */
  readonly cancelled = new Set<string>()
  readonly plan: HostedPlan
  readonly stripe: ModelStripe
  readonly #world: () => Surroundings
  /** `PURCHASE STATE` */
  readonly #seen = new Set<string>()
  #webhooks = 0

  constructor(plan: HostedPlan, stripe: ModelStripe, world: () => Surroundings) {
    this.plan = plan
    this.stripe = stripe
    this.#world = world
  }

  /** After each command of the customers group. */
  look(): void {
    const { customers, network } = this.#world()
    for (const purchase of customers.tables.all(purchases)) {
      const { id, state, checkout } = purchase
      if (checkout?.provider !== page.provider || checkout.id === '') continue
      if (this.#seen.has(`${id} ${state}`)) continue
      this.#seen.add(`${id} ${state}`)
      const { payers } = this.plan
      const { pays, triesBadCard, cancels } = payers[
        Number(id.split('-')[1]) % payers.length
      ] as Payer
      if (pays?.on === state) network.time.after(pays.afterMs, () => this.#pay(id, checkout.id))
      if (state !== 'unpaid') continue
      if (triesBadCard) this.stripe.act((account) => account.decline(checkout.id))
      if (cancels) this.#after(cancels.afterMs, () => this.#cancel(purchase, cancels.diesAfter))
    }
  }

  deliver(webhook: SignedWebhook): void {
    const { deliveries } = this.plan
    this.#webhooks += 1
    for (const delayMs of deliveries[this.#webhooks % deliveries.length] ?? []) {
      // Stripe signs each delivery anew, so one that comes a day later is as good.
      const signedAtMs = this.stripe.nowUnixMs()
      this.#after(delayMs, () => this.#hint(webhook, signedAtMs))
    }
  }

  #after(delayMs: number, work: () => Promise<void>): void {
    const { network, watch } = this.#world()
    network.time.after(delayMs, () => void work().catch((error) => watch.complain(String(error))))
  }

  #pay(id: string, checkoutId: string): void {
    const { customers, groupTimeMs } = this.#world()
    const row = customers.tables.all(purchases).find((one) => one.id === id) as PurchaseRow
    const isWaiting = row.state === 'unpaid' && row.claimed_by === ''
    const isInTime = isWaiting && groupTimeMs() < row.claim_expires_at_ms
    if (this.stripe.act((account) => account.pay(checkoutId))) this.paidInTime.set(id, isInTime)
  }

  /** Does what a buyer server does for POST /v1/purchases/{id}/cancellation. */
  async #cancel({ id: purchaseId, buyer_id: buyerId }: PurchaseRow, diesAfter: number) {
    const { network, portsFrom } = this.#world()
    const server = new ModelServer('cancelling', network.time, diesAfter)
    const cancel = createCancel({ ports: portsFrom(server), serverName: server.name, report() {} })
    const key = { requestId: `cancel-${purchaseId}`, formerRequestId: '' }
    const context = { ...key, fingerprint: '', keepForADay: true }
    const deadline = { atUnixMs: server.nowMs() + ANSWER_WITHIN_MS, requestId: server.name }
    try {
      await cancel({ context, purchaseId, buyerId }, deadline)
      this.cancelled.add(purchaseId)
    } catch (error) {
      const isFair =
        error instanceof AppError && (isRetryable(error) || error.code === 'ILLEGAL_TRANSITION')
      if (!isFair) throw error
    }
  }

  /** Does what a buyer server does for POST /webhooks/stripe. */
  async #hint(webhook: SignedWebhook, nowUnixMs: number): Promise<void> {
    const { network, portsFrom, currency, watch } = this.#world()
    const hint = await readWebhook(webhook, settingsOf(currency), nowUnixMs)
    if (hint === undefined) return
    const server = new ModelServer(hinted, network.time, this.plan.hintedDieAfter)
    await createPaymentWatch({
      ports: portsFrom(server),
      claimedBy: server.name,
      turn: { index: 0, count: 1 },
      report: (id, error) => watch.complain(`a webhook about ${id}: ${error}`),
    }).hint({ purchaseId: hint.reference, checkoutId: hint.checkoutId })
  }
}

/** The name of the servers that get webhooks. They have the rules of those that recover. */
export const hinted = 'recovery-hinted'
