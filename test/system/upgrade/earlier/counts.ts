/** The importer of 0.5.0 has kept what it knew of an item in the id of its count. */
import { expect } from 'vitest'
import type { TestCluster } from '../../../../lab/torture/cluster/temporary-cluster.ts'
import { lamp } from '../../../../operations/demo/people.ts'
import { plan } from '../../../../seller/import/plan/testing.ts'
import { ImportRun, listOwnItems } from '../../../../seller/import/run.ts'
import { newSeller } from '../../../e2e/people.ts'

/** Leaves a draft with such an id. Call the result after the upgrade. */
export async function beginCounts(cluster: TestCluster): Promise<() => Promise<void>> {
  const seller = await newSeller(cluster.report)
  const draft = { ...lamp, sku: 'L', quantity: 7, isDraft: true }
  await seller.createItem({ ...draft, countId: '0010 v3>5 price?' })

  return async () => {
    const imported = { quantities: [5, 10], exportVersion: 3, needed: 2, doubts: ['price'] }
    expect(await listOwnItems(seller)).toMatchObject([{ quantity: 7, imported }])
    const planned = await plan('sku,quantity\nL,4', await listOwnItems(seller))
    await new ImportRun(planned.file, planned).send(seller)
    expect(await listOwnItems(seller)).toMatchObject([{ quantity: 4, doubts: ['price'] }])
  }
}
