/** Where the audit reads, and what a subject tells it. */
import type { Mode } from '../../common/ledger/modes.ts'
import { pagesFrom } from '../../common/pages.ts'
import { createCustomersClient, type CustomersClient } from '../../db-customers/api.ts'
import { openStripeRecords, type StripeRecords } from '../../integrations/stripe/records.ts'
import type { LostPayment } from '../../office/work/money/lost/records.ts'
import { connectToLedger } from '../../payment-soap/ledger-client.ts'
import type { AuditedPayment } from '../../payment-soap/ledger-pages.ts'
import { lineageIn } from '../../purchases/payments/lineage.ts'
import { pageKeysMax, pageTimeoutMs } from '../../replication/audit/service.ts'
import type { Cluster } from '../cluster/cluster.ts'
import { asOperator } from '../cluster/operator.ts'
import type { PurchaseBooks } from './checks/books.ts'
import type { Difference } from './difference.ts'
import type { Terms } from './equation.ts'
import type { GroupViews } from './group.ts'
import type { AuditedStripe } from './stripe.ts'

export type Sources = {
  readonly customers: GroupViews
  readonly products: readonly GroupViews[]
  readonly ledger: Pick<AuditedLedger, 'references' | 'payments'>
  readonly lostOf: (purchaseId: string) => Promise<readonly LostPayment[]>
  /** Undefined without its key. */
  readonly stripe?: AuditedStripe | undefined
  /** That of the key, which sees only the payments of its own mode. */
  readonly stripeMode?: Mode | undefined
  readonly currency: string
  readonly decimals: number | undefined
}

/** What one look at a key has shown. `counts` go into the report of what was covered. */
export type Look = {
  readonly key: string
  readonly differences: readonly Difference[]
  /** What was wrong once, and needs nothing now. */
  readonly notes?: readonly Difference[]
  readonly counts: Readonly<Record<string, number>>
  /** Each as the name of the partner and the month, with a space between them. */
  readonly statements?: readonly string[]
  /** Its piece of the money equation. */
  readonly terms?: Terms | undefined
  /** Of a purchase, as most replicas have them. */
  readonly books?: PurchaseBooks
}

export type Subject = {
  /** All keys, page by page. */
  pages(): AsyncGenerator<string[]>
  /** Reads and checks at most a page of keys. */
  look(keys: readonly string[]): Promise<Look[]>
}

export const isMalformed = (differences: readonly Difference[]): boolean =>
  differences.some(({ kind }) => kind === 'malformed')

export const asNumbers = (a: string, b: string): number => Number(a) - Number(b)
export const asTexts = (a: string, b: string): number => (a < b ? -1 : 1)

export type Listed = readonly (readonly [group: GroupViews, view: string])[]

/** Every key that any replica has in any of these views. */
export async function* keysOf(views: Listed, order: (a: string, b: string) => number) {
  const read = async (after: string): Promise<string[]> => {
    const lists = await Promise.all(views.map(([group, view]) => group.keys(view, after)))
    return [...new Set(lists.flat())].sort(order).slice(0, pageKeysMax)
  }
  // Only a full page has one after it.
  for await (const keys of pagesFrom('', read, (page) => page[pageKeysMax - 1]))
    if (keys.length > 0) yield keys
}

export function openCustomers({ config }: Pick<Cluster, 'config'>): CustomersClient {
  return createCustomersClient({ members: config.customerDbs, ...asOperator(config) })
}

const stripeTimeoutMs = 30_000

/**
 * Opens what Stripe has on record about this marketplace, without others that have its name.
 * Undefined without a key.
 */
export function openOwnRecords({ config }: Pick<Cluster, 'config'>): StripeRecords | undefined {
  const { stripe } = config
  if (stripe === undefined) return undefined
  const customers = openCustomers({ config })
  const records = openStripeRecords({
    ...stripe,
    timeoutMs: stripeTimeoutMs,
    readLineage: lineageIn(customers),
  })
  return {
    ...records,
    close() {
      records.close()
      customers.close()
    },
  }
}

/** Each method rejects with an AppError. */
export type AuditedLedger = {
  /** A page of them, from that place on. */
  references(from: number): Promise<string[]>
  payments(references: readonly string[]): Promise<(AuditedPayment | null)[]>
  file(): Promise<{ readonly path: string; readonly isIntact: boolean }>
  close(): void
}

/** Reads the payment service in small parts (payment-soap/ledger-pages.ts). */
export function openLedger({ config }: Pick<Cluster, 'config'>): AuditedLedger {
  const { ask, close } = connectToLedger(config)
  return {
    references: (from) => ask('references', { from, limit: pageKeysMax }, pageTimeoutMs),
    payments: (references) => ask('payments', { references }, pageTimeoutMs),
    file: () => ask('file', {}, pageTimeoutMs),
    close,
  }
}
