/** Somebody sets the clocks of all machines while people trade. */
import { expect, it } from 'vitest'
import type { WrongClock } from '../../../lab/torture/cluster/settings.ts'
import { until } from '../../../platform/until.ts'
import type { TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { goodCard, lamp, password } from '../../../operations/demo/people.ts'
import { newBuyer, newSeller, uniqueName } from '../../e2e/people.ts'

const hourMs = 3_600_000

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
}
