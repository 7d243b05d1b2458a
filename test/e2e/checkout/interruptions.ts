/** The rules of docs/reference/rules.md about purchases whose payment hangs, or whose server dies. */
import { expect, it } from 'vitest'
import type { BuyerClient } from '../../../buyer/api.ts'
import type { TestCluster } from '../../../lab/torture/cluster/temporary-cluster.ts'
import { kill, startAgain } from '../outages.ts'
import { decliningCard, goodCard } from '../../../operations/demo/people.ts'
import { buyCart, newBuyer, newSeller, uniqueName } from '../people.ts'
import { seldom, until } from '../../../platform/until.ts'
import { ask, codeOf, putUp } from '../rules/asking.ts'
import { paymentOf } from './market.ts'

export function interruptionRules(cluster: () => TestCluster): void {
  const report = () => cluster().report
  const statusOf = async (id: string) => (await paymentOf(cluster(), id))?.status

  it('an open purchase blocks another one and changes of the cart; 202 says where to look [P5, P11]', async () => {
    const seller = await newSeller(report())
    const buyer = await newBuyer(report())
    const item = await putUp(seller)
    await buyer.addToCart(item.id, 1)
    const [server = '', other = ''] = report().buyers
    const body = { card: goodCard }
    cluster().signal('payment', 'SIGSTOP')
    let open: Awaited<ReturnType<typeof ask>>
    try {
      const buying = ask(server, buyer.token, {
        method: 'post',
        path: '/v1/purchases',
        body,
        attemptTimeoutMs: 12_000,
      })
      await until(async () => (await buyer.cart()).purchaseId !== null, 'the cart is locked')
      for (const change of [
        { method: 'post', path: '/v1/cart/items', body: { itemId: item.id, quantity: 1 } },
        { method: 'delete', path: `/v1/cart/items/${item.id}` },
        { method: 'delete', path: '/v1/cart' },
        { method: 'post', path: '/v1/cart/save' },
        { method: 'post', path: '/v1/cart/prices' },
        { method: 'post', path: '/v1/purchases', body },
      ] as const) {
        const refused = await ask(other, buyer.token, change)
        expect(refused, change.path).toMatchObject({ status: 409, code: 'PURCHASE_IN_PROGRESS' })
      }
      open = await buying
    } finally {
      cluster().signal('payment', 'SIGCONT')
    }
    expect(open.status).toBe(202)
    const path = open.headers.location ?? ''
    const state = async () =>
      ((await ask(other, buyer.token, { method: 'get', path })).body as { state: string }).state
    await until(async () => (await state()) === 'completed', 'the purchase is completed')
    expect((await buyer.cart()).purchaseId).toBeNull()
    await buyer.addToCart(item.id, 1)
    expect(await codeOf(buyCart(buyer, decliningCard))).toBe('PAYMENT_DECLINED')
    expect((await buyer.removeFromCart(item.id)).lines).toEqual([])
  })

  it('what dying servers leave open is completed if it was charged, and voided otherwise [P12, P13, Y5]', async () => {
    const seller = await newSeller(report())
    const [charged, uncharged] = [await newBuyer(report()), await newBuyer(report())]
    const [a, b] = [await putUp(seller), await putUp(seller)]
    await charged.addToCart(a.id, 2)
    await uncharged.addToCart(b.id, 2)
    const [server = '', other = ''] = report().buyers
    const clients = new AbortController()
    const idempotencyKey = uniqueName('given-up')
    const buy = (at: string, buyer: BuyerClient, card: object): Promise<unknown> =>
      fetch(`${at}/v1/purchases`, {
        method: 'POST',
        headers: {
          'content-type': 'application/json',
          authorization: `Bearer ${buyer.token}`,
          'idempotency-key': idempotencyKey,
        },
        body: JSON.stringify({ card }),
        signal: clients.signal,
      })
    const buying = [buy(other, charged, { ...goodCard, number: '4000000000002008' })]
    const latest = async (buyer: BuyerClient) => (await buyer.listPurchases()).items[0]
    const isCharged = async () => (await statusOf((await latest(charged))?.id ?? '')) === 'APPROVED'
    await until(isCharged, 'it is charged')
    cluster().signal('payment', 'SIGSTOP')
    buying.push(buy(server, uncharged, goodCard))
    const stateOf = async (buyer: BuyerClient) => (await latest(buyer))?.state
    await until(async () => (await stateOf(uncharged)) === 'reserved', 'it waits for payment')
    // From now on, no server has the card, so none can charge it to settle these purchases.
    clients.abort()
    await Promise.allSettled(buying)
    kill(cluster(), 'buyer-0', 'buyer-1', 'payment')
    await startAgain(cluster(), 'buyer-0', 'buyer-1', 'payment')
    const settled = async (buyer: BuyerClient) =>
      ['completed', 'failed'].includes((await stateOf(buyer)) ?? '')
    await until(() => settled(charged), 'what was charged is settled', seldom)
    await until(() => settled(uncharged), 'what was not charged is settled')
    const [done, given] = [await latest(charged), await latest(uncharged)]
    expect([done?.state, await statusOf(done?.id ?? '')]).toEqual(['completed', 'APPROVED'])
    expect([given?.state, await statusOf(given?.id ?? '')]).toEqual(['failed', 'VOIDED'])
    expect(given?.failure?.code).toBe('PURCHASE_ABANDONED')
    const repeat = { method: 'post', path: '/v1/purchases', body: { card: goodCard } } as const
    const told = await ask(server, uncharged.token, { ...repeat, idempotencyKey })
    expect([told.status, told.code]).toEqual([409, 'PURCHASE_ABANDONED'])
    const left = async (id: string) => (await seller.getItem(id)).item.quantity
    expect([await left(a.id), await left(b.id)]).toEqual([3, 5])
  })
}
