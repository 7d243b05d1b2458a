/**
 * A marketplace as `npm start` makes it: 19 processes, first undisturbed, then killed under load.
 */
import { writeFileSync } from 'node:fs'
import { createServer } from 'node:net'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { createBuyerClient } from '../../../buyer/api.ts'
import type { ApiProblem } from '../../../roles/api/api-problem.ts'
import { firstPort } from '../../../platform/testing/ports.ts'
import { until } from '../../../platform/until.ts'
import { startCluster, type TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { differences } from '../../../lab/torture/cluster/databases.ts'
import { auditOf, expectNoDifferences } from '../audit.ts'
import { outageRules } from '../outage-rules.ts'
import { kill, memberWithRole, untilReady } from '../outages.ts'
import { patientWith } from '../patience.ts'
import { goodCard, lamp, password, usd } from '../../../operations/demo/people.ts'
import { readLedger } from '../payment-ledger.ts'
import { buyCart, newBuyer, newSeller, uniqueName } from '../people.ts'
import { startWorkload, type Workload, moreWork } from '../workload.ts'

let cluster: TestCluster
let workload: Workload | undefined

beforeAll(async () => {
  cluster = await startCluster({
    environment: { ARGON2_MEMORY_KIB: '1024', ...patientWith('recovery') },
  })
})
afterAll(async () => {
  await workload?.stop()
  await cluster?.remove()
})

/** With rests, so that the clients leave the processor to the processes that start. */
const traders = { sellers: 1, buyers: 3, restMs: 400 }

async function expectEqualReplicas(): Promise<void> {
  expect(await differences(cluster, 'customers')).toEqual([])
  expect(await differences(cluster, 'products')).toEqual([])
}

async function expectNothingLost(): Promise<void> {
  await workload?.stop()
  expect(workload?.failures).toEqual([])
  expect(await workload?.audit()).toEqual([])
  await expectEqualReplicas()
}

describe('without faults', () => {
  it('a purchase on the command line shows in sales, the ledger and all databases [P3, P15, I7]', async () => {
    const { dataDir } = cluster.report
    const passwordFile = join(dataDir, 'password.txt')
    const cardFile = join(dataDir, 'card.json')
    writeFileSync(passwordFile, `${password}\n`)
    writeFileSync(cardFile, JSON.stringify(goodCard))
    const run = (role: string, ...script: string[]): Record<string, unknown>[] => {
      const input = script.join('\n')
      const { status, stdout, stderr } = cluster.agora([role, '--json'], { input })
      const results = stdout.trim().split('\n')
      expect([status, results.length], stderr).toEqual([0, script.length])
      return results.map((line) => JSON.parse(line))
    }
    const createAccount = `create-account ${uniqueName('u')} --password-file '${passwordFile}'`
    const put = "put 'Desk Lamp' --category 4 --price 44.90 --quantity 5 --keyword lamp desk"
    const [, item = {}] = run('seller', createAccount, put)
    const [, found, , purchase = {}, buyer] = run(
      'buyer',
      createAccount,
      'search lamp --category 4',
      `add ${item.id} 2`,
      `buy --card-file '${cardFile}'`,
      'whoami',
    )
    expect(found).toMatchObject({ items: [{ id: item.id }] })
    expect(purchase).toMatchObject({
      state: 'completed',
      total: usd(8_980),
      card: { last4: '4242' },
      lines: [{ itemId: item.id, quantity: 2, price: usd(4_490) }],
    })

    const [sales, rating] = run('seller', 'sales', 'rating')
    expect(sales?.items).toEqual([
      expect.objectContaining({ purchaseId: purchase.id, itemId: item.id, quantity: 2 }),
    ])
    expect(rating).toMatchObject({ itemsSold: 2 })
    expect(buyer).toMatchObject({ itemsPurchased: 2 })
    const paid = (await readLedger(cluster.report)).filter(
      ({ reference }) => reference === purchase.id,
    )
    expect(paid).toEqual([expect.objectContaining({ status: 'APPROVED', amount: 8_980 })])
    await expectEqualReplicas()
  })

  it('12 buyers race for 5 units: 5 get one, and nobody else is charged [P2, P3, P9]', async () => {
    const seller = await newSeller(cluster.report)
    const { item } = await seller.createItem({ ...lamp, quantity: 5 })
    const buyers = await Promise.all(Array.from({ length: 12 }, () => newBuyer(cluster.report)))
    await Promise.all(buyers.map((buyer) => buyer.addToCart(item.id, 1)))
    const chargedBefore = (await readLedger(cluster.report)).length
    const outcomes = await Promise.allSettled(buyers.map((buyer) => buyCart(buyer)))

    const sold = outcomes.filter(({ status }) => status === 'fulfilled')
    const refused = outcomes.flatMap((outcome) =>
      outcome.status === 'rejected' ? [(outcome.reason as ApiProblem).code] : [],
    )
    expect(sold).toHaveLength(5)
    expect(refused).toEqual(Array.from({ length: 7 }, () => 'OUT_OF_STOCK'))
    const charges = (await readLedger(cluster.report)).slice(chargedBefore)
    expect(charges.map(({ status }) => status)).toEqual(Array.from({ length: 5 }, () => 'APPROVED'))
    expect((await seller.getItem(item.id)).item.quantity).toBe(0)
    expect((await seller.listSales()).items).toHaveLength(5)
  })

  it('another cluster whose port is taken does not start, and names the port', async () => {
    const otherPort = firstPort + 500
    const holder = createServer()
    await new Promise<void>((resolve) => holder.listen(otherPort + 5, '127.0.0.1', resolve))
    const dataDir = join(cluster.report.dataDir, 'second')
    const run = cluster.agora(['up', '--base-port', String(otherPort), '--data-dir', dataDir])
    await new Promise((resolve) => holder.close(resolve))
    expect(run.status).toBe(1)
    const port = otherPort + 5
    expect(run.stderr).toContain(`TCP port ${port} on 127.0.0.1, for seller-1, is used`)
  })
})

describe('while clients work', () => {
  async function crash(...names: readonly string[]): Promise<void> {
    for (const name of names) cluster.signal(name, 'SIGKILL')
    // The supervisor starts them again.
    await untilReady(cluster, ...names)
    await Promise.all([moreWork(workload), expectNoDifferences(cluster)])
  }

  it('kill -9 of one process of each kind only delays calls, and nothing is lost [E4, L12]', async () => {
    workload = await startWorkload(cluster.report, traders)
    await moreWork(workload)
    const follower = await memberWithRole(cluster, 'follower')
    await crash('customers-2', follower, 'seller-0', 'buyer-1', 'payment')
    await expectNothingLost()
  })
})

outageRules(() => cluster)

// test/system/faults/members-customers.test.ts brings a group back from this state.
it('the customers group works without 2 of 5 members; without 3 it refuses, and says why', async () => {
  const seller = await newSeller(cluster.report)
  const buyer = await newBuyer(cluster.report)
  const { item } = await seller.createItem({ ...lamp, quantity: 100 })
  for (const [quantity, name] of [
    [1, 'customers-4'],
    [2, 'customers-3'],
  ] as const) {
    kill(cluster, name)
    expect((await buyer.addToCart(item.id, 1)).lines[0]?.quantity).toBe(quantity)
    expect((await buyer.cart()).lines).toHaveLength(1)
  }
  expect(await auditOf(cluster)).toMatchObject({
    differences: [],
    replicas: { customers: 3, products: 5 },
    skipped: [expect.stringMatching(/^customers-3 /), expect.stringMatching(/^customers-4 /)],
  })

  kill(cluster, 'customers-2')
  const { token } = buyer
  const servers = cluster.report.buyers
  const impatient = createBuyerClient({ servers, token, giveUpAfterMs: 9_000 })
  const isExplained = async (): Promise<boolean> => {
    const { stdout } = await cluster.agoraMeanwhile(['status'])
    return /Only 2 of 5 members are available, 3 are needed/.test(stdout)
  }
  await until(isExplained, 'status says why')
  await expect(impatient.cart()).rejects.toMatchObject({
    status: 503,
    code: 'UNAVAILABLE',
    message: expect.not.stringMatching(/member|customers/),
  })
  await expect(impatient.addToCart(item.id, 1)).rejects.toMatchObject({ status: 503 })
})
