/** A replica of the release does not know drafts. It must not put one on sale. */
import { expect } from 'vitest'
import { lamp } from '../../../../operations/demo/people.ts'
import { createSellerClient } from '../../../../seller/api.ts'
import type { TestCluster } from '../../../../lab/torture/cluster/temporary-cluster.ts'
import { newSeller } from '../../../e2e/people.ts'

/** Call it while the first seller server is new, and the products group has old replicas. */
export async function expectDraftsToWait({ report }: TestCluster): Promise<void> {
  const seller = await newSeller(report)
  const { item } = await seller.createItem(lamp)
  const newer = createSellerClient({ servers: report.sellers.slice(0, 1), giveUpAfterMs: 2_000 })
  newer.token = seller.token
  const draft = { ...lamp, isDraft: true }
  const attempts = await Promise.allSettled([
    newer.createItem(draft),
    newer.createItems([draft]),
    newer.editItem(item.id, { isDraft: true }),
    newer.editItems([{ id: item.id, isDraft: true }]),
    newer.editItems([{ id: item.id, ifPrice: item.price, pricePercent: 5 }]),
    newer.startHoliday(''),
    newer.changeShop({ name: 'Renamed' }),
  ])
  expect(attempts).toMatchObject(Array(7).fill({ reason: { code: 'UNAVAILABLE' } }))
  expect(await newer.shop()).toEqual({ sellerId: item.sellerId, name: (await seller.me()).name })
  newer.close()
  expect((await seller.listCatalogue()).items).toMatchObject([{ id: item.id, version: 1 }])
}
