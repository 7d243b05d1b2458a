/** Calls the products groups of a test cluster with the operator's key, as the office does. */
import { randomUUID } from 'node:crypto'
import { onTestFinished } from 'vitest'
import { parseHostPort } from '../../../common/host-port.ts'
import { connectToProductGroups } from '../../../db-products/api.ts'
import { silent } from '../../../platform/testing/log.ts'
import type { TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'

/** For one test. */
export function operatorOf({ directory, report }: Pick<TestCluster, 'directory' | 'report'>) {
  const groups = report.productGroups.map((all) => all.flatMap((one) => parseHostPort(one) ?? []))
  const secret = directory.readSecret() ?? ''
  const { all: products, close } = connectToProductGroups({ groups, secret, logger: silent })
  onTestFinished(close)
  const withDeadline = () => ({ deadline: { atUnixMs: Date.now() + 60_000 } })
  const write = () => ({ requestId: randomUUID() })
  return {
    products,
    withDeadline,
    write,
    hide: (itemId: string, reason: string) =>
      products.setItemHidden({ context: write(), itemId, isHidden: true, reason }, withDeadline()),
    unhide: (itemId: string) =>
      products.setItemHidden({ context: write(), itemId }, withDeadline()),
    setStanding: (sellerId: number, standing: { isSuspended: boolean; revision: number }) =>
      products.setSellerStanding({ context: write(), sellerId, ...standing }, withDeadline()),
  }
}
