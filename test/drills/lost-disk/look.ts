/** Asks a restored marketplace what it has of a journal, as its people would: they log in and look. */
import { type BuyerClient, createBuyerClient, type PurchaseBody } from '../../../buyer/api.ts'
import { allPages } from '../../../common/pages.ts'
import { connectAsOperator } from '../../../lab/torture/clients/payouts.ts'
import { withDeadline } from '../../../operations/cluster/office/calls.ts'
import type { ReadyReport } from '../../../operations/cluster/start/up.ts'
import { password } from '../../../operations/demo/people.ts'
import { ApiProblem } from '../../../roles/api/api-problem.ts'
import type { OrderBody } from '../../../roles/api/orders.ts'
import { createSellerClient, type SellerClient } from '../../../seller/api.ts'
import { newBuyer } from '../../e2e/people.ts'
import { buy, type Fact, type Journal, type Market } from './trade.ts'

export type Seen = {
  readonly facts: ReadonlySet<Fact>
  /** In any state. */
  readonly purchases: readonly PurchaseBody[]
}

const giveUpAfterMs = 60_000

export async function lookFor(journal: Journal, report: ReadyReport): Promise<Seen> {
  const purchases: PurchaseBody[] = []
  const ofBuyer = async (buyer: BuyerClient): Promise<Fact[]> => {
    const own = await allPages(await buyer.listPurchases(), buyer.nextPage<PurchaseBody>)
    purchases.push(...own)
    return own.flatMap(factsOfPurchase)
  }
  const found = await Promise.all([
    ...journal.buyers.map((name) =>
      asPerson(name, createBuyerClient({ servers: report.buyers, giveUpAfterMs }), ofBuyer),
    ),
    ...journal.sellers.map((name) =>
      asPerson(name, createSellerClient({ servers: report.sellers, giveUpAfterMs }), shipmentsOf),
    ),
    payoutsOf(journal.runIds, report),
  ])
  return { facts: new Set(found.flat()), purchases }
}

/** Nothing if the account is lost. */
async function asPerson<Client extends BuyerClient | SellerClient>(
  username: string,
  client: Client,
  read: (client: Client) => Promise<Fact[]>,
): Promise<Fact[]> {
  try {
    await client.login({ username, password })
    return [`account ${username}`, ...(await read(client))]
  } catch (error) {
    if (error instanceof ApiProblem && error.code === 'BAD_CREDENTIALS') return []
    throw error
  } finally {
    client.close()
  }
}

function factsOfPurchase({ id, state, total, refunds }: PurchaseBody): Fact[] {
  if (state !== 'completed') return []
  const good = refunds.filter((refund) => refund.state !== 'failed')
  return [`purchase ${id} for ${total.amount}`, ...good.map((one): Fact => `refund ${one.id}`)]
}

async function shipmentsOf(seller: SellerClient): Promise<Fact[]> {
  const orders = await allPages(await seller.listOrders(), seller.nextPage<OrderBody>)
  return orders.flatMap(({ shipments }) =>
    shipments.map(({ trackingNumber }): Fact => `shipment ${trackingNumber}`),
  )
}

async function payoutsOf(runIds: readonly string[], report: ReadyReport): Promise<Fact[]> {
  const { all, close } = connectAsOperator(report)
  const list = (runId: string) =>
    all.listPayouts({ context: {}, runId, limit: 100 }, withDeadline())
  const runs = await Promise.all(runIds.map(list)).finally(close)
  return runs
    .flatMap(({ payouts }) => payouts)
    .flatMap(({ id, amount, state }): Fact[] => [
      `payout ${id} of ${amount}`,
      ...(state === 'paid' ? [`payout ${id} is paid` as const] : []),
    ])
}

/** Somebody else tries to buy the unit of each purchase. Resolves with a sentence for each sale. */
export async function buyAgain(
  purchases: readonly PurchaseBody[],
  market: Market,
): Promise<string[]> {
  const buyer = await newBuyer(market.report)
  const wrong: string[] = []
  for (const { id, lines } of purchases) {
    for (const { itemId } of lines) {
      try {
        const again = await buy(buyer, itemId, market)
        wrong.push(`The only unit of ${itemId} was sold in ${id}, and again in ${again.id}.`)
      } catch (error) {
        if (!(error instanceof ApiProblem && error.code === 'OUT_OF_STOCK')) throw error
        await buyer.clearCart()
      }
    }
  }
  buyer.close()
  return wrong
}
