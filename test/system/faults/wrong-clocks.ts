/** Somebody sets the clocks of all machines while people trade. */
import { expect, it } from 'vitest'
import type { WrongClock } from '../../../lab/torture/cluster/settings.ts'
import { withDatabase } from '../../../lab/torture/cluster/databases.ts'
import { eventually, until } from '../../../platform/until.ts'
import type { TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { goodCard, lamp, password } from '../../../operations/demo/people.ts'
import { datesAfter } from '../../integration/postgres/future-dates.ts'
import { newBuyer, newSeller, uniqueName } from '../../e2e/people.ts'

const hourMs = 3_600_000
export const yearMs = 365 * 24 * hourMs

/** Returns how to sell and ship a unit. That resolves with how far each of its dates is ahead. */
export async function openShop({ report }: TestCluster): Promise<() => Promise<number[]>> {
  const [seller, buyer] = [await newSeller(report), await newBuyer(report)]
  const { item } = await seller.createItem({ ...lamp, quantity: 1_000 })
  return async () => {
    const purchase = await buyer.buy(await buyer.addToCart(item.id, 1), goodCard)
    const [order = expect.unreachable()] = (await seller.listOrders({ limit: 1 })).items
    expect(order.purchaseId).toBe(purchase.id)
    const { shipments } = await seller.shipOrder(order.id)
    const [entry] = (await seller.listLedger()).items
    const dates = [purchase.transitions[0]?.at, order.placedAt, shipments[0]?.shippedAt, entry?.at]
    return dates.map((date) => Date.parse(date ?? '') - Date.now())
  }
}

export function untilDatesAreAhead(sell: () => Promise<number[]>, aheadMs: number): Promise<void> {
  const isNear = (ms: number): boolean => Math.abs(ms - aheadMs) < 60_000
  const areNear = (): Promise<boolean> =>
    sell().then(
      (dates) => dates.every(isNear),
      // A purchase is overdue if the group's time leaps while it is under way.
      (error) => (error.code === 'PURCHASE_ABANDONED' ? false : Promise.reject(error)),
    )
  return until(areNear, `dates are ${aheadMs} ms ahead`, { pollMs: 1_000 })
}

/** The longest deadline is 30 days away. */
export async function expectNoFutureDates({ report }: TestCluster): Promise<void> {
  for (const name of ['customers-0', 'products-0']) {
    const look = withDatabase(report.dataDir, name, (one) =>
      datesAfter(one, Date.now() + yearMs / 2),
    )
    expect(await look).toEqual([])
  }
}

export function wrongClockTests(here: () => { cluster: TestCluster; clock: WrongClock }): void {
  it('back by an hour: purchases are settled and lockouts end; forward: nobody is logged out [S5, P12, L3]', async () => {
    const { cluster, clock } = here()
    const setClocks = (aheadMs: number): void => clock.set({ aheadMs })
    const { report } = cluster
    const seller = await newSeller(report)
    const { item } = await seller.createItem(lamp)
    const name = uniqueName('b')
    const buyer = await newBuyer(report, name)
    const cart = await buyer.addToCart(item.id, 1)

    cluster.signal('payment', 'SIGSTOP')
    const stateOf = async () => (await buyer.listPurchases()).items[0]?.state
    const buying = buyer.startPurchase(cart, goodCard).catch(() => undefined)
    await until(async () => (await stateOf()) === 'reserved', 'the purchase waits for payment')
    setClocks(-hourMs)
    for (const one of ['buyer-0', 'buyer-1', 'payment']) cluster.signal(one, 'SIGKILL')
    await until(async () => /completed|failed/.test((await stateOf()) ?? ''), 'it is settled')
    await buying
    expect((await buyer.cart()).purchaseId).toBeNull()

    const logIn = async (typed: string) =>
      buyer.login({ username: name, password: typed }).then(
        () => 'logged in',
        ({ code }: { code: string }) => code,
      )
    for (const code of ['BAD_CREDENTIALS', 'BAD_CREDENTIALS', 'RATE_LIMITED']) {
      expect(await logIn('wrong password')).toBe(code)
    }
    await until(async () => (await logIn(password)) === 'logged in', 'the lockout ends')

    const startedAt = new Date((await seller.createItem(lamp)).item.createdAt).getTime()
    setClocks(hourMs)
    await until(async () => {
      const { createdAt } = (await seller.createItem(lamp)).item
      return new Date(createdAt).getTime() - startedAt >= hourMs / 2
    }, 'group time follows the clocks')
    expect((await buyer.me()).username).toBe(name)
  })

  it('ahead, and right again: all dates are real, nobody is logged out, and doctor tells', async () => {
    const { cluster, clock } = here()
    const sell = await openShop(cluster)
    clock.set({ aheadMs: yearMs })
    await untilDatesAreAhead(sell, yearMs)
    clock.set({})
    await untilDatesAreAhead(sell, 0)
    await expectNoFutureDates(cluster)
    await eventually(async () => {
      const { stdout } = await cluster.agoraMeanwhile(['doctor'])
      expect(stdout).toMatch(/warning +clock +the group time of products is 36[45] days ahead/)
    })
  })
}
