/** Reads the payment service in small parts (payment-soap/ledger-pages.ts). */
import type { Cluster } from '../cluster/cluster.ts'
import { AppError, messageOf } from '../../common/errors.ts'
import { API_KEY_HEADER } from '../../payment-soap/client.ts'
import { paymentTls } from '../../payment-soap/config.ts'
import { ledgerPath } from '../../payment-soap/ledger-copy.ts'
import type { AuditedPayment } from '../../payment-soap/ledger-pages.ts'
import { createHttpClient } from '../../platform/http/client.ts'
import { pageKeysMax, pageTimeoutMs } from '../../replication/audit/service.ts'

/** Each method rejects with an AppError. */
export type AuditedLedger = {
  /** A page of them, from that place on. */
  references(from: number): Promise<string[]>
  payments(references: readonly string[]): Promise<(AuditedPayment | null)[]>
  file(): Promise<{ readonly path: string; readonly isIntact: boolean }>
  close(): void
}

export function openLedger({ config }: Pick<Cluster, 'config'>): AuditedLedger {
  const { payment, paymentUrl, tls } = config
  const client = createHttpClient(paymentTls(paymentUrl, tls, payment.clusterSecret)?.trusted)
  const options = { headers: { [API_KEY_HEADER]: payment.apiKey }, timeout: pageTimeoutMs }
  const ask = async <Answer>(part: string, body: object): Promise<Answer> => {
    const { href } = new URL(`${ledgerPath}/${part}`, paymentUrl)
    try {
      return (await client.http.post<Answer>(href, body, options)).data
    } catch (error) {
      // The request, with its key, must not get into a log.
      const message = `The payment service at ${href} cannot be read: ${messageOf(error)}`
      throw new AppError('PAYMENT_UNAVAILABLE', { message })
    }
  }
  return {
    references: (from) => ask('references', { from, limit: pageKeysMax }),
    payments: (references) => ask('payments', { references }),
    file: () => ask('file', {}),
    close: () => client.close(),
  }
}
