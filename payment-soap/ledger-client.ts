/** Asks the payment service about its ledger. */
import type { Binding } from '../common/binding.ts'
import { type Deadline, remainingMs } from '../common/deadline.ts'
import { AppError, messageOf } from '../common/errors.ts'
import type { ProcessConfig } from '../platform/config.ts'
import { createHttpClient } from '../platform/http/client.ts'
import { API_KEY_HEADER } from './client.ts'
import { type paymentConfig, paymentTls } from './config.ts'
import type { LedgerBind } from './payments.ts'

export const ledgerPath = '/ledger'

export type LedgerConfig = Pick<ProcessConfig, 'tls'> &
  Pick<ReturnType<typeof paymentConfig>, 'paymentUrl' | 'payment'>

type BindRequest = Pick<Binding, 'marketplace' | 'reached'> &
  Partial<Pick<LedgerBind, 'settles' | 'skipTo'>>

/** Each method rejects with PAYMENT_UNAVAILABLE. */
export type LedgerClient = {
  /** Posts to one of the paths below the ledger's. */
  ask<Answer>(path: string, body: object, timeoutMs: number): Promise<Answer>
  read(deadline: Deadline): Promise<Binding>
  bind(request: BindRequest, deadline: Deadline): Promise<Binding>
  close(): void
}

export function connectToLedger({ payment, paymentUrl, tls }: LedgerConfig): LedgerClient {
  const client = createHttpClient(paymentTls(paymentUrl, tls, payment.clusterSecret)?.trusted)
  async function ask<Answer>(path: string, body: object, timeout: number): Promise<Answer> {
    const { href } = new URL(`${ledgerPath}/${path}`, paymentUrl)
    try {
      // On a machine whose part of the secret lacks the key, this throws.
      const headers = { [API_KEY_HEADER]: payment.apiKey }
      return (await client.http.post<Answer>(href, body, { headers, timeout })).data
    } catch (error) {
      // The request, with its key, must not get into a log.
      const message = `The payment service at ${href} cannot be read: ${messageOf(error)}`
      throw new AppError('PAYMENT_UNAVAILABLE', { message })
    }
  }
  // Zero would mean no limit.
  const leftMs = (deadline: Deadline): number => Math.max(1, remainingMs(deadline, Date.now()))
  return {
    ask,
    read: (deadline) => ask('binding', {}, leftMs(deadline)),
    bind: (request, deadline) => ask('bind', request, leftMs(deadline)),
    close: () => client.close(),
  }
}
