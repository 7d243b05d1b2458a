/** The clients of the payment providers, for buyer servers and for the operator's commands. */
import { createPaymentClient, type PaymentClientOptions } from '../../payment-soap/client.ts'
import { type paymentConfig, paymentTls } from '../../payment-soap/config.ts'
import { loadSdk, type ReadLineage, type StripeOptions } from '../../integrations/stripe/api.ts'
import {
  createStripeClient,
  type Findings,
  type StripeClient,
} from '../../integrations/stripe/client.ts'
import type { StripeConfig } from '../../integrations/stripe/config.ts'
import { Failures } from '../../integrations/stripe/failures.ts'
import type { ProcessConfig } from '../../platform/config.ts'
import { forKeyOf, modeOfKey } from './other-mode.ts'
import type { Providers } from '../ports.ts'

export type ProvidersConfig = Pick<ProcessConfig, 'tls'> &
  Pick<ReturnType<typeof paymentConfig>, 'paymentUrl' | 'payment'> &
  Pick<StripeConfig, 'stripe'>

export type ConnectedProviders = Providers & {
  /** `hosted`, with what the books need. */
  readonly stripe: StripeClient | undefined
  readonly stripeFailures: Failures
  /** When this process has last captured a payment at Stripe. Zero: never. */
  capturedAtUnixMs(): number
  prepare(): Promise<unknown>
  close(): void
}

type ProvidersOptions = {
  /** For one request. */
  readonly timeoutMs: number
  readonly readLineage: ReadLineage
  readonly expects?: PaymentClientOptions['expects']
  readonly findings?: Findings
}

/** Neither connects before its first call. */
export function connectProviders(
  { paymentUrl: url, payment, tls, stripe }: ProvidersConfig,
  { timeoutMs, readLineage, expects, findings }: ProvidersOptions,
): ConnectedProviders {
  const trusted = paymentTls(url, tls, payment.clusterSecret)?.trusted
  const payments = createPaymentClient({ url, apiKey: payment.apiKey, timeoutMs, trusted, expects })
  const stripeFailures = new Failures()
  let capturedAtUnixMs = 0
  const onOutcome: StripeOptions['onOutcome'] = (request, error) => {
    stripeFailures.note(request, error)
    if (request === 'paymentIntents.capture' && !error) capturedAtUnixMs = Date.now()
  }
  const client =
    stripe && createStripeClient({ ...stripe, timeoutMs, readLineage, onOutcome }, findings)
  const hosted = stripe && client && forKeyOf(modeOfKey(stripe), client)
  return {
    payments,
    hosted,
    stripe: client,
    stripeFailures,
    capturedAtUnixMs: () => capturedAtUnixMs,
    prepare: () => Promise.all([payments.prepare(), hosted && loadSdk()]),
    close() {
      payments.close()
      hosted?.close()
    },
  }
}
