/** Rules of answers that may be older (docs/reference/rules.md), on a cluster with groups of three. */
import { expect, it, onTestFinished } from 'vitest'
import { createBuyerClient, type ReadOptions } from '../../buyer/api.ts'
import { operatorCluster } from '../../operations/cluster/cluster.ts'
import { connectToProductGroups } from '../../db-products/api.ts'
import { usd } from '../../operations/demo/people.ts'
import { newWrite, withDeadline } from '../../operations/cluster/office/calls.ts'
import { silent } from '../../platform/testing/log.ts'
import { eventually, until } from '../../platform/until.ts'
import { differences } from '../../lab/torture/cluster/databases.ts'
import type { TestCluster } from '../../lab/torture/cluster/temporary-cluster.ts'
import { command } from './commands.ts'
import { inSitemaps, openPage } from './crawler.ts'
import { kill, startAgain } from './outages.ts'
import { buyCart, newBuyer, newSeller, png, uniqueName } from './people.ts'
import { codeOf, putUp } from './rules/asking.ts'

export function browsingRules(cluster: () => TestCluster): void {
  const report = () => cluster().report
  const visitor = () => createBuyerClient({ servers: report().buyers.slice(0, 1) })

  /** `read` with a large max-stale, and the Age of its answer. */
  async function withAge<T>(read: (options: ReadOptions) => Promise<T>) {
    let ageMs = 0
    const onAge = (seconds: number): void => {
      ageMs = seconds * 1_000
    }
    return { body: await read({ maxStaleSeconds: 3_600, onAge }), ageMs }
  }

  it('an answer has every write that is older than its Age, and soon the latest [V5, V6]', async () => {
    const [seller, reader] = [await newSeller(report()), visitor()]
    const { id } = await putUp(seller, { price: usd(1) })
    const acknowledgedAtMs = [0, 0]
    const read = async () => {
      const { body, ageMs } = await withAge((options) => reader.getItem(id, options))
      const nextAtMs = acknowledgedAtMs[body.price.amount + 1] ?? Infinity
      return { amount: body.price.amount, ageMs, nextAtMs }
    }
    for (let amount = 2; amount <= 3; amount += 1) {
      await read()
      await seller.changePrice(id, usd(amount))
      acknowledgedAtMs.push(performance.now())
      expect((await reader.getItem(id)).price.amount).toBe(amount)
      await until(async () => {
        const askedAtMs = performance.now()
        const seen = await read()
        expect(seen.ageMs).toBeGreaterThanOrEqual(Math.max(1, askedAtMs - seen.nextAtMs))
        return seen.amount === amount
      })
    }
  })

  it('a kept item is renewed only while nothing that it shows has changed [V6]', async () => {
    const { config } = operatorCluster(cluster().directory.path)
    const shared = { secret: config.clusterSecret, logger: silent }
    const { all, close } = connectToProductGroups({ groups: config.productGroups, ...shared })
    onTestFinished(close)
    const [seller, buyer] = [await newSeller(report()), await newBuyer(report())]
    const variant = (value: string) =>
      putUp(seller, { name: 'Lamp', handle: 'lamp', options: [{ name: 'Size', value }] })
    const [{ id, sellerId }, other] = [await variant('S'), await variant('M')]
    const isRenewedAfter = async (change: () => Promise<unknown>): Promise<boolean> => {
      const { basis } = await all.getItems(
        { ids: [id], inFull: true, withBasis: true },
        withDeadline(),
      )
      await change()
      const { upTo, subjects } = await all.listChangedSubjects(
        { after: basis?.position ?? null },
        withDeadline(),
      )
      expect(upTo).not.toBeNull()
      return !subjects.some((subject) => basis?.subjects.includes(subject))
    }
    const hide = (isHidden: boolean) => () =>
      all.setItemHidden(
        { context: newWrite(), itemId: other.id, isHidden, reason: isHidden ? 'No.' : '' },
        withDeadline(),
      )
    const changes = {
      sale: () => buyer.addToCart(id, 1).then(() => buyCart(buyer)),
      vote: () => buyer.giveFeedback(id, 'up'),
      'new variant': () => variant('L'),
      'price of a variant': () => seller.changePrice(other.id, usd(7)),
      'hidden variant': hide(true),
      'variant that is shown again': hide(false),
      'variant that leaves': () => seller.editItem(other.id, { handle: 'other' }),
      suspension: () =>
        all.setSellerStanding(
          { context: newWrite(), sellerId, isSuspended: true, revision: 1 },
          withDeadline(),
        ),
    }
    expect(await isRenewedAfter(() => putUp(seller))).toBe(true)
    for (const [name, change] of Object.entries(changes)) {
      expect(await isRenewedAfter(change), name).toBe(false)
    }
  })

  it('without a majority in either group, even an item that nobody has read is served [V7]', async () => {
    const [seller, reader] = [await newSeller(report()), visitor()]
    const { id, name, sellerId } = await putUp(seller, {
      name: uniqueName('rare').replace('-', ''),
    })
    const { item } = await seller.setPicture(id, png(name))
    await untilFirstReplicasHaveAll()
    const majorities = ['products-1', 'products-2', 'customers-1', 'customers-2']
    kill(cluster(), ...majorities)
    const killedAtMs = performance.now()
    try {
      const old = { maxStaleSeconds: 3_600 }
      expect((await reader.getItem(id, old)).name).toBe(name)
      expect((await reader.search({ keywords: [name] }, old)).items).toMatchObject([{ id }])
      expect(await reader.sellerRating(sellerId, old)).toMatchObject({ sellerId })
      await Promise.all([
        reader.sellerShipping(sellerId, old),
        reader.bestsellers({}, old),
        reader.boughtTogether([id], old),
        reader.categories(old),
        reader.marketplace(old),
      ])
      expect(await codeOf(reader.getItem('1-999999', old))).toBe('ITEM_NOT_FOUND')
      expect((await fetch(reader.server + item.picture)).status).toBe(200)
      await eventually(async () => {
        for (const path of ['/', '/search', `/shops/${sellerId}`, `/items/${id}`]) {
          const page = await openPage(reader.server, path)
          expect(page, path).toMatchObject({ status: 200, text: expect.stringContaining(name) })
        }
        expect(await inSitemaps(reader.server)).toContain(`/items/${id}`)
        // This replica cannot know whether the others have it.
        expect((await openPage(reader.server, '/items/1-999999')).status).toBe(503)
        const { stdout, stderr } = await command(
          cluster(),
          'buyer',
          'item',
          id,
          '--max-stale',
          '600',
        )
        expect(stdout).toContain(name)
        expect(stderr).toMatch(/This answer is up to \d+ s old/)
      })
      const downMs = performance.now() - killedAtMs
      expect((await withAge((options) => reader.getItem(id, options))).ageMs).toBeGreaterThan(
        downMs,
      )
      const headers = { 'cache-control': 'max-stale=1' }
      expect((await fetch(`${reader.server}/v1/items/${id}`, { headers })).status).toBeGreaterThan(
        500,
      )
    } finally {
      await startAgain(cluster(), ...majorities)
    }
    await seller.changePrice(id, usd(5))
    await until(
      async () => (await reader.getItem(id, { maxStaleSeconds: 3_600 })).price.amount === 5,
    )
  })

  /** The survivors may not have applied what the others have acknowledged. */
  async function untilFirstReplicasHaveAll(): Promise<void> {
    expect(await differences(cluster(), 'products')).toEqual([])
    expect(await differences(cluster(), 'customers')).toEqual([])
  }
}
