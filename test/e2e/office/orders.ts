/** What the operator decides about an order, and the commands of its buyer and its seller. */
import { expect, it } from 'vitest'
import type { OrderTrouble } from '../../../common/orders/orders.ts'
import { goodCard, password, usd } from '../../../operations/demo/people.ts'
import { orderWithReturn } from '../checkout/returns.ts'
import { newShop, newShopper, ordered, termsOf, untilRepaid } from '../checkout/shopping.ts'
import { codeOf } from '../rules/asking.ts'
import { commandsOf, fileWith, refused } from './commands.ts'
import type { OfficeMarket } from './fixture.ts'

export function orderDecisionRules(market: () => OfficeMarket): void {
  const waiting = async (trouble: OrderTrouble): Promise<number[]> =>
    (await market().first.call('GET /v1/orders', { waiting: trouble })).items.map(({ id }) => id)

  it('an appeal waits for the operator, whose decision counts once [J15, J17, X9]', async () => {
    const { first, second } = market()
    const { shop, id, repaid, answer, change } = await orderWithReturn(market())
    await answer({ state: 'declined', answer: 'It left whole.' })
    expect(await waiting('claim')).not.toContain(id)
    await change({ stage: 'appealed', appeal: 'It came so.' })
    expect(await waiting('claim')).toContain(id)
    expect((await first.call('GET /v1/overview')).waiting.claims).toBeGreaterThan(0)

    const verdict = {
      state: 'refunded',
      verdict: 'The photo shows it.',
      withPostage: true,
    } as const
    const key = { idempotencyKey: `verdict-${id}` }
    await Promise.all(
      [first, second].map((at) =>
        at.call('PATCH /v1/orders/{id}/returns/{number}', id, 1, verdict, key),
      ),
    )
    expect(await codeOf(first.call('PATCH /v1/orders/{id}/returns/{number}', id, 1, verdict))).toBe(
      'NOT_RETURNABLE',
    )
    await untilRepaid(repaid, 2_500)
    expect((await shop.client.getOrder(id)).returns).toMatchObject([
      { state: 'refunded', byOperator: true, appeal: 'It came so.', verdict: verdict.verdict },
    ])
    expect([(await waiting('claim')).includes(id), await shop.forSale()]).toEqual([false, 8])
    const { items } = await first.call('GET /v1/actions', { limit: 100 })
    expect(
      items.filter(({ subject, isDone }) => isDone && subject === `order ${id}`),
    ).toMatchObject([{ operator: 'olga', action: 'accept return', note: 'return 1' }])
  })

  it("the operator's refusal cannot be appealed [J15]", async () => {
    const { id, repaid, change } = await orderWithReturn(market())
    await market().first.call('PATCH /v1/orders/{id}/returns/{number}', id, 1, {
      state: 'declined',
    })
    expect((await change({ stage: 'appealed' })).code).toBe('NOT_RETURNABLE')
    expect(await repaid()).toEqual([0, 0])
  })

  it('the operator refunds an amount, and then all that is left of the purchase [J14, R5]', async () => {
    const { first } = market()
    const terms = termsOf(500, 400)
    const { shop, purchaseId, id, repaid } = await ordered(market(), { units: 3, terms })
    await first.call('POST /v1/orders/{id}/refunds', id, { amount: 300, remark: 'For the wait.' })
    await first.call('POST /v1/orders/{id}/refunds', id, {
      open: shop.units(1).lines,
      restock: true,
    })
    await untilRepaid(repaid, 2_700)
    expect((await first.call('GET /v1/purchases/{id}', purchaseId)).purchase.refundable).toEqual(
      usd(4_600),
    )
    expect((await first.call('POST /v1/purchases/{id}/refunds', purchaseId, {})).total).toEqual(
      usd(4_600),
    )
    await untilRepaid(repaid, 7_300)
    expect(await shop.forSale()).toBe(8)
  })
}

type Scene = Pick<Awaited<ReturnType<typeof ordered>>, 'shop' | 'shopper'>

export function orderCommandRules(market: () => OfficeMarket): void {
  const { run, said, json } = commandsOf(market)

  async function logIn({ shop, shopper }: Scene): Promise<void> {
    const flags = ['--password-file', fileWith(password)]
    await said('seller', 'login', shop.name, ...flags)
    await said('buyer', 'login', (await shopper.client.me()).username, ...flags)
  }

  it('a seller writes a unit off, corrects a parcel, and refunds parts [J10, J14, J18]', async () => {
    const order = await ordered(market(), { units: 4, terms: termsOf(500, 100) })
    const { shop, repaid } = order
    const [id, one] = [String(order.id), `${shop.itemId}=1`]
    const sell = (name: string, ...words: string[]) => said('seller', 'orders', name, id, ...words)
    await logIn(order)
    await sell('cancel', one, '--no-restock')
    await sell('ship', `${shop.itemId}=2`, '--carrier', 'USPS', '--tracking', '94')
    expect(await sell('track', '--tracking', '49')).toContain('Corrected parcel 1')
    expect(await said('buyer', 'orders', 'show', id)).toMatch(/USPS.* 49/)
    const saleId = (await shop.client.listSales()).items[0]?.id ?? ''
    expect(await said('seller', 'refund', saleId, '1', '--from', 'open')).toContain('20.00 USD')
    await untilRepaid(repaid, 4_200)

    expect(await run('seller', 'orders', 'refund', id)).toMatchObject(refused(2, '--amount'))
    expect(
      await sell('refund', '--amount', '3', '--postage', '6', '--reason', 'A scratch.'),
    ).toContain('The refund of 9.00 USD follows. 37.00 USD is left')
    expect(await sell('refund', '--shipped', `${shop.itemId}=2`)).toContain('refund of 37.00 USD')
    await untilRepaid(repaid, 8_800)
    expect(await said('buyer', 'orders', 'show', id)).toContain('the seller: A scratch.')
    expect(await said('buyer', 'orders', 'receipt', id)).toMatch(/Price reduction: .+ 3\.00/)
    expect(await said('buyer', 'purchases')).toMatch(/88\.00 USD.* 88\.00 USD/)
    expect(await run('seller', 'orders', 'retry-refund', id)).toMatchObject(
      refused(5, 'has failed'),
    )
    expect(await shop.forSale()).toBe(6)
  })

  it('a return is accepted, withdrawn, declined, appealed and refunded [J15]', async () => {
    const order = await orderWithReturn(market())
    const id = String(order.id)
    const as = (role: 'seller' | 'buyer', name: string, ...words: string[]) =>
      said(role, 'orders', name, id, ...words)
    await logIn(order)
    await as('seller', 'accept-return', '--instructions', 'Send it to 1 Quay.')
    expect(await as('buyer', 'show')).toContain('instructions: Send it to 1 Quay.')
    await as('buyer', 'withdraw-return')
    await order.ask()
    await as('seller', 'decline-return')
    await as('buyer', 'appeal', '--reason', 'It came so.')
    expect(await as('seller', 'show')).toMatch(/withdrawn.*with the marketplace.*It came so/s)
    expect(await as('seller', 'refund-return', '--amount', '3', '--postage')).toMatch(
      /keeps.*refund of 8\.00 USD.*the appeal stays open/,
    )
    await untilRepaid(order.repaid, 800)
    expect(await as('seller', 'refund-return')).toContain('The refund of 17.00 USD follows.')
    await untilRepaid(order.repaid, 2_500)
  })

  it('a return that is paid in part says so, and is appealed without its number [J15, R9]', async () => {
    const order = await orderWithReturn(market())
    const id = String(order.id)
    await logIn(order)
    const part = ['seller', 'orders', 'refund-return', id, '--amount', '3'] as const
    expect(await run(...part, '--restock')).toMatchObject(refused(5, 'cannot be restocked'))
    expect(await said(...part)).toContain('the buyer can appeal')
    await order.ask()
    expect(await said('buyer', 'orders', 'show', id)).toMatch(
      /partly refunded.*back: 3\.00 USD\n +still refundable: 17\.00 USD\n.*orders appeal \d+ 1 /s,
    )
    const { returns } = await json('buyer', 'orders', 'appeal', id, '--reason', 'Too little.')
    expect(returns).toMatchObject([{ stage: 'appealed' }, { state: 'requested' }])
    await untilRepaid(order.repaid, 300)
  })

  it('a note reaches the packing slip, and a pickup is marked as ready [J18]', async () => {
    const [shop, shopper] = await Promise.all([newShop(market()), newShopper(market())])
    const { id: storeId } = await shop.client.openStore({ name: 'Quay' })
    await shop.client.setShipping({ ...termsOf(0, 0), pickup: [{ storeId }] })
    await logIn({ shop, shopper })
    const buy = async (...delivery: string[]): Promise<string> => {
      await said('buyer', 'add', shop.itemId)
      await said('buyer', 'deliver', ...delivery)
      const card = fileWith(JSON.stringify(goodCard))
      await said('buyer', 'buy', '--card-file', card, '--note', 'It is for Bo.')
      return String((await shop.orders())[0]?.id)
    }
    const shipped = await buy(
      '--name',
      'Bo',
      '--line1',
      '2 Elm',
      '--city',
      'Rye',
      '--country',
      'US',
    )
    expect(await said('seller', 'orders', 'slip', shipped)).toContain('Note: It is for Bo.')
    const unready = await run('seller', 'orders', 'ready', shipped)
    expect(unready).toMatchObject(refused(5, 'is not collected'))

    const collected = await buy('--pickup', String(storeId))
    expect(await said('buyer', 'orders', 'show', collected)).toContain('not ready yet at Quay')
    expect(await json('seller', 'orders', 'ready', collected)).toMatchObject({
      note: 'It is for Bo.',
      readyAt: expect.any(String),
    })
    expect(await said('buyer', 'orders', 'show', collected)).toContain('ready at Quay')
  })
}
