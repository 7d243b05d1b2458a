/** Payments and refunds at the mock whose records are lost, as after a salvage. */
import { afterAll, beforeAll, expect, it } from 'vitest'
import { slow } from '../../../office/api/client.ts'
import { newWrite, withDeadline } from '../../../operations/cluster/office/calls.ts'
import { usd } from '../../../operations/demo/people.ts'
import { findLost } from '../../../office/work/money/lost/list.ts'
import { advanceLost } from '../../../office/work/money/lost/records.ts'
import { commandLineCall } from '../../../office/work/office.ts'
import { watchWaiting } from '../../../office/work/waiting.ts'
import { auditOf } from '../audit.ts'
import { offer, paymentOf } from '../checkout/market.ts'
import { ordered } from '../checkout/shopping.ts'
import { mockOf } from '../lost-payments.ts'
import { newSeller } from '../people.ts'
import { codeOf } from '../rules/asking.ts'
import { commandsOf, refused } from './commands.ts'
import type { OfficeMarket } from './fixture.ts'

export function lostPaymentRules(market: () => OfficeMarket): void {
  const { run, said, latest } = commandsOf(market)
  let mock: ReturnType<typeof mockOf>
  beforeAll(() => {
    mock = mockOf(market().report.dataDir)
  })
  afterAll(() => mock?.close())

  const listed = async () =>
    (await market().first.call('GET /v1/lost-payments', undefined, slow)).items
  const newCall = () => commandLineCall(market().office)

  it('the overview, the audit and the email name them with their sum [Y23]', async () => {
    const { first } = market()
    const ids = [await mock.charge(5_980), await mock.charge(1_020)].sort()
    expect(await run('settle')).toMatchObject({ status: 5 })
    const total = '2 lost payments of 70.00 USD wait for your decision'
    expect((await run('audit')).stdout).toContain(`${total}: ./agora lost-payments`)
    const { waiting } = await first.call('GET /v1/overview')
    expect(waiting).toMatchObject({ lostPayments: 2, lostAmount: usd(7_000) })
    const { things } = await watchWaiting(newCall)()
    expect(things.filter(({ kind }) => kind === 'lost')).toMatchObject(
      ids.map((key) => ({ key, summary: `${total}.` })),
    )
    const known = { cardLast4: expect.any(String), paidAt: expect.any(String), shares: null }
    expect(await listed()).toMatchObject(ids.map((id) => ({ id, isTest: true, ...known })))
    for (const id of ids) expect(await said('refund', id)).toContain(' back')
    expect(await latest(1)).toMatchObject([{ action: 'refund lost payment', isDone: true }])
  })

  it('of two operators who decide in opposite ways, only one succeeds [Y24]', async () => {
    const { first, second, report } = market()
    const seller = await newSeller(report)
    const shares = [{ sellerId: (await seller.me()).id, amount: 1_000 }]
    const ids = await Promise.all(Array.from({ length: 6 }, () => mock.charge(1_000)))
    await run('settle')
    let kept = 0
    for (const id of ids) {
      const [keeping, refunding] = await Promise.allSettled([
        first.call('POST /v1/lost-payments/{id}/keep', id, { shares }),
        second.call('POST /v1/lost-payments/{id}/refund', id),
      ])
      const isKept = keeping.status === 'fulfilled'
      expect(isKept ? refunding : keeping).toMatchObject({ reason: { code: 'ILLEGAL_TRANSITION' } })
      expect((await paymentOf(market(), id))?.refunded ?? 0).toBe(isKept ? 0 : 1_000)
      kept += Number(isKept)
    }
    expect((await first.call('GET /v1/balances/{id}', shares[0]?.sellerId ?? 0)).adjusted).toEqual(
      usd(kept * 1_000),
    )
  })

  it('a decision that was interrupted still waits, and only the same one ends it [Y24]', async () => {
    const { first, report } = market()
    const sellerId = (await (await newSeller(report)).me()).id
    const id = await mock.charge(800)
    await run('settle')
    const credits = [{ sellerId, goods: 800, postage: 0, lines: [] }]
    await advanceLost(newCall(), await findLost(newCall(), id), 'keeping', { credits })
    expect(await listed()).toMatchObject([{ id, state: 'keeping' }])
    expect((await auditOf(market())).differences).toMatchObject([{ subject: id }])
    expect(await codeOf(first.call('POST /v1/lost-payments/{id}/refund', id))).toBe(
      'ILLEGAL_TRANSITION',
    )
    const others = { shares: [{ sellerId: 0, amount: 800 }] }
    expect(await codeOf(first.call('POST /v1/lost-payments/{id}/keep', id, others))).toBe(
      'ILLEGAL_TRANSITION',
    )
    await first.call('POST /v1/lost-payments/{id}/keep', id)
    expect(await said('lost-payments', 'keep', id)).toContain('was kept already')
    expect((await first.call('GET /v1/balances/{id}', sellerId)).adjusted).toEqual(usd(800))
  })

  it('a seller who still has the order is not credited again, and loses it to a refund [Y24]', async () => {
    const { first, office, report } = market()
    const seller = await newSeller(report)
    const item = await offer(seller, { price: usd(1_500), quantity: 5 })
    const [kept, refunded] = [await mock.charge(3_000), await mock.charge(3_000)]
    for (const purchaseId of [kept, refunded]) {
      const lines = [{ itemId: item.id, quantity: 2, ceiling: item.price }]
      const sale = { context: newWrite(), purchaseId, buyerId: 999_999, lines }
      await office.productGroups[0]?.bookSale(sale, withDeadline())
    }
    await run('settle')
    const { owed } = await first.call('GET /v1/balances/{id}', item.sellerId)
    expect(await listed()).toMatchObject(
      [1, 2].map(() => ({ toCredit: usd(0), shares: [], lines: [{ hasOrder: true }] })),
    )
    await first.call('POST /v1/lost-payments/{id}/keep', kept)
    await first.call('POST /v1/lost-payments/{id}/refund', refunded, { restock: true })
    expect((await first.call('GET /v1/balances/{id}', item.sellerId)).owed).toEqual(
      usd(owed.amount / 2),
    )
    expect((await first.call('GET /v1/items/{id}', item.id)).item).toMatchObject({ quantity: 3 })
    expect((await auditOf(market())).differences).toEqual([])
    expect(await said('refund', kept)).toContain('counted 2 ×')
  })

  it('a refund that nothing explains is written off [Y24]', async () => {
    const { purchaseId } = await ordered(market(), { units: 1 })
    await mock.refund(purchaseId, 333)
    await run('settle')
    const [{ id = '', ...lost } = {}] = await listed()
    expect(lost).toMatchObject({ kind: 'refund', purchaseId, amount: usd(333) })
    expect(await run('lost-payments', 'refund', id)).toMatchObject(refused(5, 'written off'))
    expect(await said('lost-payments', 'write-off', id)).toContain('wrote 3.33 USD off')
    expect(await run('settle')).toMatchObject({ status: 0 })
    const { differences, money } = await auditOf(market())
    expect([differences, await listed()]).toEqual([[], []])
    expect(money).toMatchObject({ lostInRestores: -333, unexplained: 0 })
  })
}
