/** A marketplace goes on with what test/integration/upgrade/store/returns.ts has left open. */
import { beforeAll, expect, it } from 'vitest'
import { type BuyerClient, createBuyerClient } from '../../../../buyer/api.ts'
import { usd } from '../../../../operations/demo/people.ts'
import { eventually } from '../../../../platform/until.ts'
import type { OrderBody } from '../../../../roles/api/orders.ts'
import { createSellerClient, type SellerClient } from '../../../../seller/api.ts'
import type { TestCluster } from '../../../../lab/torture/cluster/temporary-cluster.ts'
import { expectNoDifferences } from '../../../e2e/audit.ts'
import { paymentOf } from '../../../e2e/checkout/market.ts'
import { command } from '../../../e2e/commands.ts'
import { codeOf } from '../../../e2e/rules/asking.ts'
import { oldPeople } from '../../../integration/upgrade/old-data.ts'

const { password, respondent, returner } = oldPeople

/** The stored orders, oldest first. */
const names = [
  'open',
  'accepted',
  'withdrawn',
  'appealed',
  'refused',
  'settled',
  'scratched',
] as const

export function storedReturnTests(cluster: () => TestCluster): void {
  let seller: SellerClient
  let buyer: BuyerClient
  let orders: readonly OrderBody[]
  beforeAll(async () => {
    seller = createSellerClient({ servers: cluster().report.sellers, giveUpAfterMs: 60_000 })
    buyer = createBuyerClient({ servers: cluster().report.buyers, giveUpAfterMs: 60_000 })
    await seller.login({ username: respondent, password })
    await buyer.login({ username: returner, password })
    orders = (await seller.listOrders()).items.toReversed()
  })
  const idOf = (name: (typeof names)[number]): number => orders[names.indexOf(name)]?.id ?? 0

  /** Compares what each order says, and what the payment service says, with the amounts. */
  async function expectRepaid(amounts: readonly number[]): Promise<void> {
    const repaid = orders.map(async ({ id, purchaseId }) => [
      (await buyer.getOrder(id)).refunded.amount,
      (await paymentOf(cluster(), purchaseId))?.refunded ?? 0,
    ])
    expect(await Promise.all(repaid)).toEqual(amounts.map((amount) => [amount, amount]))
  }

  it('has a return in each stage, and holds the money of the three that are open', async () => {
    expect(orders.flatMap(({ returns }) => returns)).toMatchObject([
      { state: 'requested', reason: 'It is slow.' },
      { state: 'requested', stage: 'accepted', instructions: 'Send it to 1 Quay.' },
      { stage: 'withdrawn' },
      { stage: 'appealed', answer: 'It was on time.', appeal: 'It came like that.' },
      { state: 'declined', byOperator: true, verdict: 'It only needs winding.' },
      { byOperator: true, amount: usd(1_000) },
    ])
    // An order has earned 34.00, less 3.00 of commission.
    expect(await seller.balance()).toMatchObject({ pending: usd(3 * 3_100) })
  })

  it('knows the amounts that were refunded', async () => {
    await expectRepaid([0, 0, 0, 0, 0, 1_000, 400])
    expect(orders.at(-1)).toMatchObject({
      refundable: { total: usd(3_000), postage: usd(300) },
      remarks: [{ by: 'seller', text: 'For the scratch.' }],
    })
    const tooMuch = seller.refundOrder(idOf('scratched'), { amount: usd(3_001) })
    expect(await codeOf(tooMuch)).toBe('NOT_REFUNDABLE')
  })

  it("keeps the operator's verdict final", async () => {
    const again = buyer.requestReturn(idOf('refused'), { reason: 'It is still slow.' })
    expect(await codeOf(again)).toBe('NOT_RETURNABLE')
  })

  it('lets each side end an open return, and the money adds up [E6]', async () => {
    await buyer.changeReturn({ orderId: idOf('open'), number: 1 }, { stage: 'withdrawn' })
    await seller.decideReturn({ orderId: idOf('accepted'), number: 1 }, { state: 'refunded' })
    const decided = await command(cluster(), 'decide', 'refund-return', `${idOf('appealed')}`, '1')
    expect(decided.status, decided.stderr).toBe(0)
    await eventually(() => expectRepaid([0, 3_000, 0, 3_000, 0, 1_000, 400]))
    expect(await seller.balance()).toMatchObject({
      goods: usd(5 * 3_000 - 1_000 - 300),
      postage: usd(7 * 400 - 100),
      pending: usd(0),
    })
    await expectNoDifferences(cluster())
  })
}
