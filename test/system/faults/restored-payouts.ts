/** A seller with a receipt and an open payout, before a backup and after its restore. */
import { expect } from 'vitest'
import { inTime } from '../../e2e/money/operator-calls.ts'
import { existingCluster } from '../../../operations/cluster/cluster.ts'
import type { ProductGroup } from '../../../db-products/api.ts'
import { goodCard, lamp, password, usd } from '../../../operations/demo/people.ts'
import { newWrite } from '../../../operations/cluster/office/calls.ts'
import { connectSteps } from '../../../operations/settle/steps.ts'
import { createSellerClient, type SellerClient } from '../../../seller/api.ts'
import type { TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { newBuyer, newSeller } from '../../e2e/people.ts'

export type PaidSeller = {
  readonly token: string | undefined
  readonly sellerId: number
  readonly itemId: string
  readonly orderId: number
}

async function atProducts<T>(cluster: TestCluster, call: (group: ProductGroup) => Promise<T>) {
  const steps = connectSteps(existingCluster(cluster.directory.path))
  return await call(steps.products[0] as ProductGroup).finally(steps.close)
}

const run = (cluster: TestCluster, runId: string) =>
  atProducts(cluster, (group) =>
    group.advanceRun({ context: newWrite(), runId, groups: 1, minimum: 1 }, inTime()),
  )

export async function arePayoutsLocked(cluster: TestCluster): Promise<boolean> {
  return (await atProducts(cluster, (group) => group.getLedgerSums({ context: {} }, inTime())))
    .isLocked
}

/** Resolves with the id of the order. */
async function sellAndShip({ report }: TestCluster, seller: SellerClient, itemId: string) {
  const buyer = await newBuyer(report)
  const { id: purchaseId } = await buyer.buy(await buyer.addToCart(itemId, 1), goodCard)
  const [order] = (await seller.listOrders({ purchaseId })).items
  return (await seller.shipOrder(order?.id ?? 0)).id
}

/** For a commission of 10 %, without a holding time. */
export async function payOut(cluster: TestCluster): Promise<PaidSeller> {
  const seller = await newSeller(cluster.report)
  await seller.setBankAccount({ holder: 'Ada', number: 'DE89370400440532013000', password })
  const { id: itemId, sellerId } = (await seller.createItem({ ...lamp, price: usd(1_000) })).item
  const orderId = await sellAndShip(cluster, seller, itemId)
  await run(cluster, 'BEFORE0000')
  expect(await arePayoutsLocked(cluster)).toBe(false)
  return { token: seller.token, sellerId, itemId, orderId }
}

export async function expectLockedPayouts(cluster: TestCluster, paid: PaidSeller): Promise<void> {
  const { token, sellerId, itemId, orderId } = paid
  const seller = createSellerClient({
    servers: cluster.report.sellers,
    token,
    giveUpAfterMs: 60_000,
  })
  const numberOf = async (id: number) => (await seller.receipt(id)).number
  expect(await numberOf(orderId)).toBe(`${sellerId}-000001`)
  const later = await sellAndShip(cluster, seller, itemId)
  expect(await numberOf(later)).toMatch(new RegExp(`^${sellerId}-[0-9A-Z]{6}-000001$`))

  await expect(run(cluster, 'TOOEARLY00')).rejects.toMatchObject({ code: 'PAYOUTS_LOCKED' })
  await atProducts(cluster, async (group) => {
    const lost = { runId: 'LOST000000', sellerId, amount: 200, reference: 'Transfer 7' }
    await group.enterPayout({ context: newWrite(), ...lost }, inTime())
    await group.unlockPayouts({ context: newWrite() }, inTime())
  })
  await run(cluster, 'AFTER00000')
  expect(await seller.balance()).toMatchObject({
    available: usd(0),
    inTransit: usd(900 + 700),
    paidOut: usd(200),
  })
}
