/** The real payment service in this process, for tests that need its own answers over SOAP. */
import { join } from 'node:path'
import { afterAll } from 'vitest'
import { createPaymentApp } from '../../../payment-soap/app.ts'
import { createPaymentClient, type PaymentClient } from '../../../payment-soap/client.ts'
import { Payments } from '../../../payment-soap/payments.ts'
import { listenHttp } from '../../../platform/http/listen.ts'
import { createLogger } from '../../../platform/observability/log.ts'
import { createMetrics } from '../../../platform/observability/metrics.ts'
import { folderForAll } from '../../../platform/testing/temporary-folder.ts'

const rightKey = 'a key for tests only'

type Wanted = { readonly ledger?: string; readonly currency?: string; readonly apiKey?: string }

/** Returns a function that connects to the service with this ledger. It starts at the first call. */
export function usePaymentService(): (wanted?: Wanted) => Promise<PaymentClient> {
  const folder = folderForAll()
  const urls = new Map<string, string>()
  const closing: (() => unknown)[] = []
  afterAll(async () => {
    for (const close of closing.reverse()) await close()
  })

  async function start(ledger: string, currency: string): Promise<string> {
    const failed = (error: Error): never => {
      throw error
    }
    const rules = { currency, approvalRate: 1, seed: 1, nowUnixMs: Date.now }
    const payments = await Payments.open({ ...rules, path: join(folder, ledger), failed })
    const app = createPaymentApp({
      payments,
      url: 'http://127.0.0.1/payment',
      apiKey: rightKey,
      logger: createLogger({ name: 'payment', level: 'silent' }),
      metrics: createMetrics({ process: 'payment', defaults: false }),
    })
    const server = await listenHttp(app, { host: '127.0.0.1', port: 0 })
    closing.push(
      () => payments.close(),
      () => server.close(0),
    )
    return `${server.url}/payment`
  }

  return async ({ ledger = 'usual', currency = 'USD', apiKey = rightKey } = {}) => {
    const url = urls.get(ledger) ?? (await start(ledger, currency))
    urls.set(ledger, url)
    const client = createPaymentClient({ url, apiKey, timeoutMs: 20_000 })
    closing.push(client.close)
    return client
  }
}
