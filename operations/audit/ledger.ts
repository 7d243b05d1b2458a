/** Reads the payment service in small parts (payment-soap/ledger-pages.ts). */
import type { Cluster } from '../cluster/cluster.ts'
import { connectToLedger } from '../../payment-soap/ledger-client.ts'
import type { AuditedPayment } from '../../payment-soap/ledger-pages.ts'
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
  const { ask, close } = connectToLedger(config)
  return {
    references: (from) => ask('references', { from, limit: pageKeysMax }, pageTimeoutMs),
    payments: (references) => ask('payments', { references }, pageTimeoutMs),
    file: () => ask('file', {}, pageTimeoutMs),
    close,
  }
}
