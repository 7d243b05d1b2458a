/** Moves money behind a marketplace's back, as it has moved in the time that a restore has lost. */
import { randomUUID } from 'node:crypto'
import { connectProviders } from '../../purchases/payments/connect.ts'
import { lineageIn } from '../../purchases/payments/lineage.ts'
import { costOf } from '../../common/lost-payments.ts'
import { createStripeClient } from '../../integrations/stripe/client.ts'
import type { NamedGoods } from '../../integrations/stripe/goods.ts'
import { openCustomers } from '../../operations/audit/sources.ts'
import { existingCluster } from '../../operations/cluster/cluster.ts'
import { goodCard, usd } from '../../operations/demo/people.ts'
import { settingsOf, type StripeAccount } from '../stripe/account.ts'

const timeoutMs = 60_000
const settings = settingsOf({ currency: 'USD', currencyDecimals: 2 })
const newId = (): string => `p${randomUUID().slice(0, 8)}`

type Sold = { readonly id: string; readonly sellerId: number; readonly name: string }

export function lineOf({ id, sellerId, name }: Sold, quantity: number, price: number) {
  return { itemId: id, sender: String(sellerId), name, quantity, price }
}

export type LostAtStripe = { readonly id: string; readonly checkoutId: string }

/** No webhook may reach a server meanwhile, which would cancel the payment before its capture. */
export async function loseAtStripe(
  { dataDir, account }: { readonly dataDir: string; readonly account: StripeAccount },
  bought: NamedGoods | number,
  reference = newId(),
): Promise<LostAtStripe> {
  const customers = openCustomers(existingCluster(dataDir))
  const { transport } = account
  const readLineage = lineageIn(customers)
  const client = createStripeClient({ ...settings, transport, timeoutMs, readLineage })
  const about = typeof bought === 'number' ? {} : { goods: bought }
  const amount = usd(typeof bought === 'number' ? bought : costOf(bought))
  const [successUrl, cancelUrl] = ['https://shop.example/paid', 'https://shop.example/']
  const page = { description: '3 items', successUrl, cancelUrl, limitSeconds: 1_800 }
  try {
    const { checkoutId } = await client.openCheckout({ reference, amount, ...about, ...page })
    account.pay(checkoutId)
    await client.capturePayment({ reference, checkoutId, amount })
    return { id: reference, checkoutId }
  } finally {
    customers.close()
  }
}

/** Resolves with the refund's id. */
export async function refundAtStripe(
  { transport }: StripeAccount,
  { id: paymentReference, checkoutId }: LostAtStripe,
  amount: number,
): Promise<string> {
  const client = createStripeClient({ ...settings, transport, timeoutMs })
  const reference = newId()
  await client.refundPayment({ reference, paymentReference, checkoutId, amount: usd(amount) })
  return reference
}

/** The caller closes it. */
export function mockOf(dataDir: string) {
  const { config } = existingCluster(dataDir)
  const readLineage = async () => undefined
  const { payments, close } = connectProviders(config, { timeoutMs, readLineage })
  return {
    /** Resolves with the id of the purchase. */
    async charge(amount: number, reference = newId()): Promise<string> {
      await payments.processPayment({ reference, card: goodCard, amount: usd(amount) })
      return reference
    },
    refund: (paymentReference: string, amount: number) =>
      payments.refundPayment({ reference: newId(), paymentReference, amount: usd(amount) }),
    close,
  }
}
