/** A marketplace goes on with what test/integration/upgrade/store/orders.ts has left open. */
import { beforeAll, expect, it, onTestFinished } from 'vitest'
import { usd } from '../../../../operations/demo/people.ts'
import { createOfficeClient } from '../../../../office/api/client.ts'
import { eventually } from '../../../../platform/until.ts'
import { createSellerClient, type SellerClient } from '../../../../seller/api.ts'
import { readLedger } from '../../../e2e/payment-ledger.ts'
import type { TestCluster } from '../../../../lab/torture/cluster/temporary-cluster.ts'
import { expectNoDifferences } from '../../../e2e/audit.ts'
import { command } from '../../../e2e/commands.ts'
import { readOutbox } from '../../../e2e/mail/mailbox.ts'
import { png } from '../../../e2e/people.ts'
import { oldPeople } from '../../../integration/upgrade/old-data.ts'

const { password, shipper, operator } = oldPeople

export function storedOrderTests(
  cluster: () => TestCluster,
  version: number,
  isRestored: boolean,
): void {
  // From version 16 on, a cancelled unit takes its postage with it. Two orders have such a unit.
  const postage = version >= 16 ? 100 : 0
  let seller: SellerClient
  beforeAll(async () => {
    seller = createSellerClient({ servers: cluster().report.sellers, giveUpAfterMs: 60_000 })
    await seller.login({ username: shipper, password })
  })
  const orders = async () => (await seller.listOrders()).items.toReversed()

  /** For each order, as it says itself and as the payment service says. */
  const expectRepaid = (amounts: readonly number[]) =>
    eventually(async () => {
      const [all, payments] = [await orders(), await readLedger(cluster().report)]
      const repaid = (id: string) => payments.find((one) => one.reference === id)?.refunded ?? 0
      expect(all.map(({ refunded }) => refunded.amount)).toEqual(amounts)
      expect(all.map(({ purchaseId }) => repaid(purchaseId))).toEqual(amounts)
    })

  it('pays each refund that was under way once', () =>
    expectRepaid([4_000 + postage, 0, 2_000 + postage, 2_000]))

  it('keeps the outbox and sends the mails that were due, unless it was restored [Z4]', async () => {
    await eventually(async () => {
      const { stdout } = await command(cluster(), 'mail', 'due', '--json')
      expect(JSON.parse(stdout).items).toEqual([])
    })
    const mails = await readOutbox(cluster())
    const countOf = (words: string) => mails.filter(({ text }) => text.includes(words)).length
    expect([countOf('USPS'), countOf('Broken')]).toEqual(isRestored ? [0, 0] : [1, 1])
  })

  it('lets the seller answer the open return, and ship the open unit', async () => {
    const [, returned, open] = await orders()
    await seller.decideReturn({ orderId: returned?.id ?? 0, number: 1 }, { state: 'refunded' })
    expect(await seller.shipOrder(open?.id ?? 0)).toMatchObject({
      address: { line1: '12 Main Street' },
      lines: [{ shipped: 1, cancelled: 1 }],
    })
    await expectRepaid([4_000 + postage, 2_000, 2_000 + postage, 2_000])
  })

  it('lets the operator log in and mark the open payout, and the money adds up [E6]', async () => {
    const office = createOfficeClient({ servers: [cluster().report.office], giveUpAfterMs: 60_000 })
    onTestFinished(() => office.close())
    await office.login({ username: operator, password })
    const [open, paid] = (await seller.listPayouts()).items
    const { fetches } = await office.call(
      'GET /v1/payout-runs/{id}',
      paid?.id.replace(/-.*/, '') ?? '',
    )
    expect(fetches).toMatchObject([{ operator: null }])
    await office.call('POST /v1/payouts/{id}/paid', open?.id ?? '', {
      reference: 'Transfer 2',
      withoutFile: true,
    })
    // Three units stay sold, with the postage of four orders.
    expect(await seller.balance()).toMatchObject({
      goods: usd(6_000),
      postage: usd(2_400 - 2 * postage),
      commission: usd(600),
      adjusted: usd(1_200),
      inTransit: usd(0),
      paidOut: usd(4_400 - postage + 1_200),
    })
    await expectNoDifferences(cluster())
  })

  it('serves the pictures of an item, and the logo', async () => {
    const { item } = await seller.getItem((await orders())[0]?.lines[0]?.itemId ?? '')
    await expect.poll(() => seller.marketplace()).toMatchObject({ name: 'Hillside' })
    const served = [...(item.pictures ?? []), (await seller.marketplace()).logo].map(
      async (path) => {
        const answer = await fetch(`${cluster().report.sellers[0]}${path}`)
        return Buffer.from(await answer.arrayBuffer()).toString('base64')
      },
    )
    expect(await Promise.all(served)).toEqual(['front', 'back', 'logo'].map((one) => png(one, 40)))
  })
}
