/** Sellers and buyers with an account, logged in. */
import { randomBytes } from 'node:crypto'
import { createBuyerClient, type BuyerClient, type PurchaseBody } from '../../buyer/api.ts'
import type { Card } from '../../common/card.ts'
import { ClusterDirectory } from '../../cluster/directory.ts'
import type { ReadyReport } from '../../cluster/start/up.ts'
import { API_KEY_HEADER } from '../../payment-soap/client.ts'
import { paymentConfig, paymentTls } from '../../payment-soap/config.ts'
import { loadConfig } from '../../platform/config.ts'
import { createHttpClient } from '../../platform/http/client.ts'
import { createSellerClient, type SellerClient } from '../../seller/api.ts'
import type { PageBody } from '../../roles/bodies.ts'

export const password = 'correct horse battery'
/** Longer than users would wait, so that a slow machine fails no test. */
const giveUpAfterMs = 60_000
export const goodCard: Card = {
  name: 'Test Buyer',
  number: '4242424242424242',
  expiration: '12/39',
  securityCode: '123',
}
export const decliningCard: Card = { ...goodCard, number: '4000000000000002' }

export const usd = (amount: number) => ({ amount, currency: 'USD' }) as const

export function uniqueName(prefix: string): string {
  return `${prefix}-${randomBytes(5).toString('hex')}`
}

export async function newSeller(
  report: ReadyReport,
  name = uniqueName('s'),
): Promise<SellerClient> {
  const client = createSellerClient({ servers: report.sellers, giveUpAfterMs })
  await client.createAccount({ username: name, password })
  await client.login({ username: name, password })
  return client
}

export async function newBuyer(report: ReadyReport, name = uniqueName('b')): Promise<BuyerClient> {
  const client = createBuyerClient({ servers: report.buyers, giveUpAfterMs })
  await client.createAccount({ username: name, password })
  await client.login({ username: name, password })
  return client
}

/** As our clients do: looks at the cart, and buys what it shows. */
export async function buyCart(buyer: BuyerClient, card: Card = goodCard): Promise<PurchaseBody> {
  return await buyer.buy(await buyer.cart(), card)
}

export const lamp = {
  name: 'Desk Lamp',
  category: 4,
  keywords: ['lamp', 'desk'],
  condition: 'new',
  price: usd(4_490),
  quantity: 5,
} as const

/** The header of a PNG, filled up to this size with its name. In base64. */
export function png(name: string, sizeBytes = 200): string {
  const bytes = Buffer.alloc(sizeBytes, name)
  bytes.write('89504e470d0a1a0a0000000d494844520000000900000009', 'hex')
  return bytes.toString('base64')
}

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

/** The entries of all pages of a list. */
export async function allPages<Entry>(
  first: PageBody<Entry>,
  nextPage: (next: string) => Promise<PageBody<Entry>>,
): Promise<Entry[]> {
  const entries = [...first.items]
  for (let { next } = first; next !== null; ) {
    const page = await nextPage(next)
    entries.push(...page.items)
    next = page.next
  }
  return entries
}
