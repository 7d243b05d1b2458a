/** Two marketplaces that sell each other's goods: U1 and U5. */
import { setTimeout as sleep } from 'node:timers/promises'
import type { Consortium } from '../clients/consortium.ts'
import { readRows, type TortureCluster } from '../cluster/cluster.ts'
import { withDatabase } from '../cluster/databases.ts'
import { expectEqual } from './agreement.ts'
import { putUpIsCounted, putUpSql } from './stock.ts'

/** The owner learns an outcome in the background. After a fault, that may take a while. */
const toldWithinMs = 120_000

const dueSql = 'SELECT purchase_id FROM state.trades WHERE is_due'

/** Waits until each has heard everything from the other. */
export async function auditConsortium(
  consortium: Consortium,
  cluster: TortureCluster,
): Promise<string[]> {
  for (const giveUpAtMs = performance.now() + toldWithinMs; ; await sleep(2_000)) {
    const wrong = await compare(consortium, cluster)
    if (wrong.length === 0 || performance.now() > giveUpAtMs) return wrong
  }
}

async function compare({ sides }: Consortium, cluster: TortureCluster): Promise<string[]> {
  const wrong: string[] = []
  const [ours, theirs] = sides
  const readOurs = (sql: string) => readRows(cluster, 'products', sql)
  const readTheirs = async (sql: string) =>
    (await withDatabase(theirs.report.dataDir, 'products-0', (client) => client.query(sql))).rows
  for (const [owner, other, read] of [
    [ours, theirs, readOurs],
    [theirs, ours, readTheirs],
  ] as const) {
    for (const row of await read(dueSql)) wrong.push(`the trade of ${row.purchase_id} is still due`)
    wrong.push(...putUpIsCounted([{ id: owner.itemId, putUp: owner.putUp }], await read(putUpSql)))
    const { name, quantity } = await owner.buyer.getItem(owner.itemId)
    const copy = await other.buyer.getItem(other.copyId)
    expectEqual(wrong, `units of ${name} that the other marketplace shows`, copy.quantity, quantity)
  }
  return wrong
}
