/** A marketplace whose payment service cannot read its ledger. The tests go on in order. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { startCluster, type TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { lamp } from '../../../operations/demo/people.ts'
import { buyCart, newBuyer, newSeller } from '../../e2e/people.ts'

const flags = '--customers 1 --products 1 --sellers 1 --buyers 1'.split(' ')

let cluster: TestCluster
let itemId: string
let whole: Buffer

const ledger = (): string => join(cluster.directory.path, 'payment', 'ledger.jsonl')

beforeAll(async () => {
  cluster = await startCluster({ flags })
  const [seller, buyer] = [await newSeller(cluster.report), await newBuyer(cluster.report)]
  itemId = (await seller.createItem({ ...lamp, quantity: 3 })).item.id
  for (let count = 0; count < 2; count += 1) {
    await buyer.addToCart(itemId, 1)
    await buyCart(buyer)
  }
  await cluster.stop()
  whole = readFileSync(ledger())
  // One bit of the first brace of the second line.
  const damaged = Buffer.from(whole)
  damaged[whole.indexOf('\n{') + 1] = '{'.charCodeAt(0) ^ 1
  writeFileSync(ledger(), damaged)
  await cluster.start()
})
afterAll(() => cluster?.remove())

it('opens for browsing, and status names the ledger', async () => {
  expect(cluster.said()).toContain('The shop opens without it')
  expect((await fetch(`${cluster.report.buyers[0]}/readyz`)).status).toBe(200)
  expect((await fetch(`${cluster.report.buyers[0]}/v1/items/${itemId}`)).status).toBe(200)
  const named = { status: 8, stdout: expect.stringMatching(/payment .*ledger\.jsonl/) }
  expect(await cluster.agoraMeanwhile(['status'])).toMatchObject(named)
})

it('restarts all others, and says that the payment service has not stayed up', async () => {
  const { status, stderr } = await cluster.agoraMeanwhile(['restart', '--rolling'])
  expect(stderr).toMatch(/payment has not stayed up.*buyer-0 is running again/s)
  expect(status).toBe(1)
})

it('tells a buyer so and holds nothing, and sells once the service is back', async () => {
  const [first, second] = [await newBuyer(cluster.report), await newBuyer(cluster.report)]
  for (const buyer of [first, second]) {
    // It is the last unit, so the first must not have kept it.
    await buyer.addToCart(itemId, 1)
    await expect(buyCart(buyer)).rejects.toThrow('Payments do not work at the moment')
  }
  writeFileSync(ledger(), whole)
  expect(await cluster.agoraMeanwhile(['restart', 'payment'])).toMatchObject({ status: 0 })
  expect(await buyCart(first)).toMatchObject({ state: 'completed' })
})
