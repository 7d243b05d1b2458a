/** The clients of the payment providers, for buyer servers and for the operator's commands. */
import { createPaymentClient } from '../../payment-soap/client.ts'
import { type paymentConfig, paymentTls } from '../../payment-soap/config.ts'
import { loadSdk } from '../../payment-stripe/api.ts'
import { createStripeClient } from '../../payment-stripe/client.ts'
import type { StripeConfig } from '../../payment-stripe/config.ts'
import type { ProcessConfig } from '../../platform/config.ts'
import type { Providers } from './ports.ts'

export type ProvidersConfig = Pick<ProcessConfig, 'tls'> &
  Pick<ReturnType<typeof paymentConfig>, 'paymentUrl' | 'payment'> &
  Pick<StripeConfig, 'stripe'>

/** Neither connects before its first call. `timeoutMs`: for one request. */
export function connectProviders(
  { paymentUrl: url, payment, tls, stripe }: ProvidersConfig,
  timeoutMs: number,
): Providers & { prepare(): Promise<unknown>; close(): void } {
  const trusted = paymentTls(url, tls, payment.clusterSecret)?.trusted
  const payments = createPaymentClient({ url, apiKey: payment.apiKey, timeoutMs, trusted })
  const hosted = stripe && createStripeClient({ ...stripe, timeoutMs })
  return {
    payments,
    hosted,
    prepare: () => Promise.all([payments.prepare(), hosted && loadSdk()]),
    close() {
      payments.close()
      hosted?.close()
    },
  }
}
