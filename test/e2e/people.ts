/** Sellers and buyers with an account, logged in. */
import { randomBytes } from 'node:crypto'
import { createBuyerClient, type BuyerClient, type PurchaseBody } from '../../buyer/api.ts'
import type { Card } from '../../common/card.ts'
import type { ReadyReport } from '../../operations/cluster/start/up.ts'
import { goodCard, signUp } from '../../operations/demo/people.ts'
import { createSellerClient, type SellerClient } from '../../seller/api.ts'

/** Longer than users would wait, so that a slow machine fails no test. */
const giveUpAfterMs = 60_000
export function uniqueName(prefix: string): string {
  return `${prefix}-${randomBytes(5).toString('hex')}`
}

export async function newSeller(
  report: ReadyReport,
  name = uniqueName('s'),
): Promise<SellerClient> {
  const client = createSellerClient({ servers: report.sellers, giveUpAfterMs })
  await signUp(client, name)
  return client
}

export async function newBuyer(report: ReadyReport, name = uniqueName('b')): Promise<BuyerClient> {
  const client = createBuyerClient({ servers: report.buyers, giveUpAfterMs })
  await signUp(client, name)
  return client
}

/** As our clients do: looks at the cart, and buys what it shows. */
export async function buyCart(buyer: BuyerClient, card: Card = goodCard): Promise<PurchaseBody> {
  return await buyer.buy(await buyer.cart(), card)
}

/** The header of a PNG, filled up to this size with its name. In base64. */
export function png(name: string, sizeBytes = 200): string {
  const bytes = Buffer.alloc(sizeBytes, name)
  bytes.write('89504e470d0a1a0a0000000d494844520000000900000009', 'hex')
  return bytes.toString('base64')
}
