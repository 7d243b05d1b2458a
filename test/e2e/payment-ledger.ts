/** Reads the ledger of the payment service of a running cluster. */
import { ClusterDirectory } from '../../operations/cluster/directory.ts'
import type { ReadyReport } from '../../operations/cluster/start/up.ts'
import { API_KEY_HEADER } from '../../payment-soap/client.ts'
import { paymentConfig, paymentTls } from '../../payment-soap/config.ts'
import { loadConfig } from '../../platform/config.ts'
import { createHttpClient } from '../../platform/http/client.ts'

export type LedgerEntry = {
  readonly reference: string
  readonly status: string
  readonly amount: number
  readonly refunded?: number
}

/** All payments of the payment service. */
export async function readLedger(report: ReadyReport): Promise<LedgerEntry[]> {
  const secret = new ClusterDirectory(report.dataDir).readSecret() ?? ''
  const { apiKey } = loadConfig(paymentConfig, { CLUSTER_SECRET: secret }).payment
  const headers = { [API_KEY_HEADER]: apiKey }
  const { http, close } = createHttpClient(paymentTls(report.payment, undefined, secret)?.trusted)
  try {
    const { href } = new URL('/ledger', report.payment)
    return (await http.get<{ payments: LedgerEntry[] }>(href, { headers })).data.payments
  } finally {
    close()
  }
}
