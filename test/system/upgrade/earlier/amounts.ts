/** 0.4.0 has granted amounts for a whole order, and any amount has ended a return. */
import { expect } from 'vitest'
import type { TestCluster } from '../../../../lab/torture/cluster/temporary-cluster.ts'
import { audit } from '../../../../operations/audit/audit.ts'
import { existingCluster } from '../../../../operations/cluster/cluster.ts'
import { mugAndBook } from '../../../e2e/checkout/lines.ts'

/**
 * Three mugs are claimed under 0.4.0: one has got 15.00, one has been overpaid, and a cent has ended
 * the appeal of the third. Call the result after the upgrade.
 */
export async function beginAmounts(cluster: TestCluster): Promise<() => Promise<void>> {
  const [settled, overpaid, cheated] = await Promise.all([
    mugAndBook(cluster),
    mugAndBook(cluster),
    mugAndBook(cluster),
  ])
  for (const order of [settled, overpaid]) {
    await order.pay(1_500)
    await order.ask()
  }
  await overpaid.pay(undefined, 2)
  await overpaid.untilRepaid(3_500)
  await cheated.shop.client.decideReturn({ orderId: cheated.id, number: 1 }, { state: 'declined' })
  await cheated.appeal()
  await cheated.pay(1)
  await cheated.untilRepaid(1)

  return async () => {
    expect((await cheated.appeal()).status).toBe(200)
    expect(await cheated.decide()).toMatchObject({ status: 0 })
    await settled.pay(undefined, 2)
    for (const order of [settled, cheated]) await order.untilRepaid(2_000)
    const { differences, notes } = await audit(existingCluster(cluster.directory.path))
    expect(differences).toEqual([])
    expect(notes).toMatchObject([
      {
        kind: 'line-overpaid',
        subject: overpaid.purchaseId,
        facts: { cost: 2_000, repaid: 3_500 },
      },
    ])
  }
}
