/** `./agora audit` on a whole cluster. test/integration/audit has a plant for each of its checks. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeAll, expect, it } from 'vitest'
import { ledgerVersion, recordLine } from '../../payment-soap/ledger-lines.ts'
import type { ClusterDirectory } from '../../operations/cluster/directory.ts'
import { goodCard, lamp, usd } from '../../operations/demo/people.ts'
import type { AuditReport } from '../../operations/audit/audit.ts'
import { withDatabase } from '../../lab/torture/cluster/databases.ts'
import type { TestCluster } from '../../lab/torture/cluster/temporary-cluster.ts'
import { command } from './commands.ts'
import { kill, startAgain } from './outages.ts'
import { newBuyer, newSeller } from './people.ts'

type Running = { readonly directory: ClusterDirectory }

export async function auditOf(cluster: Running): Promise<AuditReport> {
  const { status, stdout, stderr } = await command(cluster, 'audit', '--json')
  expect(stderr).toBe('')
  const report: AuditReport = JSON.parse(stdout)
  const isSkipping = report.skipped.length > 0
  expect(report.isComplete).toBe(!isSkipping)
  expect(status).toBe(report.differences.length > 0 ? 5 : isSkipping ? 7 : 0)
  return report
}

/** Resolves with what was covered. */
export async function expectNoDifferences(cluster: Running): Promise<AuditReport['covered']> {
  const { differences, covered } = await auditOf(cluster)
  expect(differences).toEqual([])
  return covered
}

/** For a cluster with three replicas of products. They leave its ledger wrong. */
export function auditRules(cluster: () => TestCluster): void {
  const replicas = ['products-0', 'products-1', 'products-2']
  let [itemId, purchaseId, sellerId] = ['', '', 0]
  beforeAll(async () => {
    const [seller, buyer] = [await newSeller(cluster().report), await newBuyer(cluster().report)]
    const { item } = await seller.createItem({ ...lamp, price: usd(7_351), quantity: 9 })
    itemId = item.id
    sellerId = item.sellerId
    purchaseId = (await buyer.buy(await buyer.addToCart(itemId, 1), goodCard)).id
    // Every replica has applied the purchase afterwards.
    await expectNoDifferences(cluster())
  })

  async function withMore<T>(column: string, names: readonly string[], work: () => Promise<T>) {
    const sql = `UPDATE state.items SET ${column} = ${column} + $1 WHERE serial = $2`
    const add = async (more: number): Promise<void> => {
      for (const name of names) {
        const values = [more, itemId.split('-')[1]]
        await withDatabase(cluster().report.dataDir, name, (client) => client.query(sql, values))
      }
    }
    await add(1)
    return await work().finally(() => add(-1))
  }
  const sentences = async () => (await auditOf(cluster())).differences.map((one) => one.sentence)

  it('names a unit too many, and says what it has covered [E2]', async () => {
    const { status, stdout } = await withMore('quantity', replicas, () =>
      cluster().agoraMeanwhile(['audit']),
    )
    expect(status).toBe(5)
    const [found, equation, summary = ''] = stdout.trim().split('\n\n')
    expect(found).toBe(
      `Item ${itemId} was put up with 9 units, but its books have 10: 9 for sale, 1 sold online.`,
    )
    expect(equation).toMatch(/^ {2}charged +[\d,.]+ USD\n- refunded .*\n= balances of sellers /)
    expect(equation).not.toContain('unexplained')
    expect(summary.split('\n')).toEqual([
      expect.stringMatching(/^Checked \d+ purchases?, \d+ payments?, .*\d+ portal orders/),
      'Read 1 replica of customers, 3 replicas of products.',
      '1 difference. See docs/operating/audit.md for what to do.',
    ])
  })

  it('names a unit or a cent that only one replica has [E3]', async () => {
    expect(await withMore('quantity', ['products-1'], sentences)).toEqual([
      `In products-1: Item ${itemId} was put up with 9 units, but its books have 10: 9 for sale, 1 sold online.`,
      `The replicas disagree about item ${itemId}: item.quantity is 8 in products-0, products-2, but 9 in products-1.`,
    ])
    expect(await withMore('price', ['products-0'], sentences)).toEqual([
      `The replicas disagree about item ${itemId}: item.price is 7352 in products-0, but 7351 in products-1, products-2.`,
    ])
  })

  it('adds up the money, and names a cent in the balance at one replica [E6]', async () => {
    const add = (cents: number) =>
      withDatabase(cluster().report.dataDir, 'products-2', (client) =>
        client.query(
          `UPDATE state.balances
           SET totals = totals || jsonb_build_object('pending', (totals ->> 'pending')::int + $1)
           WHERE seller_id = $2`,
          [cents, sellerId],
        ),
      )
    await add(1)
    const { differences, money } = await auditOf(cluster()).finally(() => add(-1))
    expect(differences.map(({ id }) => id)).toEqual([
      `balance ${sellerId} pending`,
      `replicas ${sellerId} ledger balance.pending`,
    ])
    expect(money).toMatchObject({ currency: 'USD', unexplained: 0 })
    expect(Math.min(money.charged, money.balances)).toBeGreaterThan(0)
  })

  it('names a cent in the file of the ledger, before and after a restart [E1]', async () => {
    const path = join(cluster().report.dataDir, 'payment', 'ledger.jsonl')
    // With a checksum that fits, because the service would not start otherwise.
    const forged = (line: string): string => {
      const { crc: _, ...record } = JSON.parse(line)
      return recordLine({ ...record, amount: 7350 }, ledgerVersion)
    }
    writeFileSync(path, readFileSync(path, 'utf8').replace(/^.*"amount":7351.*\n/m, forged))
    expect((await auditOf(cluster())).differences).toMatchObject([{ id: 'ledger-file ledger' }])
    kill(cluster(), 'payment')
    expect(await command(cluster(), 'audit')).toMatchObject({
      status: 7,
      stdout: '',
      stderr: expect.stringContaining('The audit is not complete'),
    })
    await startAgain(cluster(), 'payment')
    expect(await sentences()).toEqual([
      `Purchase ${purchaseId} has a total of 73.51 USD, but the payment service has charged 73.50 USD.`,
    ])
  })
}
