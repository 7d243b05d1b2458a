/** A marketplace goes on with what test/integration/upgrade/store/trader.ts has left open. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import type { TestCluster } from '../../../../lab/torture/cluster/temporary-cluster.ts'
import { usd } from '../../../../operations/demo/people.ts'
import { eventually } from '../../../../platform/until.ts'
import type { OrderBody } from '../../../../roles/api/orders.ts'
import { createSellerClient, type SellerClient } from '../../../../seller/api.ts'
import { expectNoDifferences } from '../../../e2e/audit.ts'
import { paymentOf } from '../../../e2e/checkout/market.ts'
import { oldPeople, oldStockList } from '../../../integration/upgrade/old-data.ts'
import { enterWithCode } from '../../../integration/upgrade/store/people.ts'

const { password, trader, customer } = oldPeople

export function storedTraderTests(cluster: () => TestCluster): void {
  let seller: SellerClient
  beforeAll(async () => {
    seller = createSellerClient({ servers: cluster().report.sellers, giveUpAfterMs: 60_000 })
    await seller.login({ username: trader, password })
  })
  afterAll(() => seller?.close())

  it('leads a code into the account that has no password', async () => {
    const buyer = await enterWithCode(cluster(), customer)
    const contact = await buyer.send('get', '/v1/me/email')
    expect(contact).toMatchObject({ address: customer, lacksPassword: true })
    expect(await buyer.list<OrderBody>('/v1/orders')).toHaveLength(3)
  })

  it('knows the file that was imported, so a repeat brings no sold unit back', async () => {
    const file = join(cluster().report.dataDir, 'stock.csv')
    writeFileSync(file, oldStockList)
    cluster().agora(['seller', 'login', trader, '--password-file', '-'], { input: password })
    const { status, stderr } = cluster().agora(['seller', 'import', file, '--update'])
    expect(status, stderr).toBe(0)
    expect((await seller.listItems()).items).toMatchObject([{ quantity: 6, content: '500 ml' }])
  })

  it('takes the payment at the open pickup, and repays the withdrawal', async () => {
    const [unpaid, withdrawn] = (await seller.listOrders()).items
    await seller.shipOrder(unpaid?.id ?? 0)
    expect(withdrawn?.returns).toMatchObject([{ isWithdrawal: true }])
    await seller.decideReturn({ orderId: withdrawn?.id ?? 0, number: 1 }, { state: 'refunded' })
    await eventually(async () => {
      const payment = await paymentOf(cluster(), withdrawn?.purchaseId ?? '')
      expect(payment).toMatchObject({ refunded: 1_200 })
      // She owes 10 % of three bottles, and has paid 0.50 of that.
      expect(await seller.balance()).toMatchObject({
        atPickup: usd(2_700),
        paidIn: usd(50),
        available: usd(-220),
        payTo: { holder: 'Hillside' },
      })
    })
    await expectNoDifferences(cluster())
  })
}
