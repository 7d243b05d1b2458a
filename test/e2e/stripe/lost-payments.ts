/** Payments at Stripe whose purchases are lost. test/system/faults loses them in a real restore. */
import { beforeAll, expect, it } from 'vitest'
import type { LostPaymentBody } from '../../../office/api/money/lost-payments.ts'
import type { AuditReport } from '../../../operations/audit/audit.ts'
import { usd } from '../../../operations/demo/people.ts'
import { cardholder } from '../../stripe/payments.ts'
import { offer } from '../checkout/market.ts'
import { lineOf, type LostAtStripe, loseAtStripe } from '../lost-payments.ts'
import { figuresOf } from '../money/books.ts'
import { newBuyer, newSeller } from '../people.ts'
import { buyAndPay, type StripeMarket } from './market.ts'

export function lostPaymentRules(market: () => StripeMarket): void {
  const agora = (...words: string[]) => market().agoraMeanwhile(words)
  const json = async (...words: string[]) => JSON.parse((await agora(...words, '--json')).stdout)
  const listed = async (): Promise<LostPaymentBody[]> => (await json('lost-payments')).items
  const refundedOf = ({ checkoutId }: LostAtStripe) =>
    market().stripe.account.payment(checkoutId).charge?.amount_refunded

  async function open() {
    const { report, stripe, webhookUrl } = market()
    const [ada, bea] = [await newSeller(report), await newSeller(report)]
    const vase = await offer(ada, { price: usd(5_000), quantity: 1 })
    const mug = await offer(bea, { price: usd(1_000), quantity: 9 })
    const buyer = await newBuyer(report)
    await buyer.addToCart(mug.id, 1)
    const bought = await buyAndPay(market(), buyer)
    const where = { dataDir: report.dataDir, account: stripe.account }
    const mugs = { lines: [lineOf(mug, 2, 1_000)], postage: [] }
    const postage = [{ sender: String(vase.sellerId), amount: 450 }]
    stripe.sendWebhooksTo(undefined)
    const lost = {
      kept: await loseAtStripe(where, { lines: [lineOf(vase, 1, 5_000), ...mugs.lines], postage }),
      second: await loseAtStripe(where, mugs, bought.id),
      partly: await loseAtStripe(where, mugs),
      older: await loseAtStripe(where, 700),
      inDashboard: await loseAtStripe(where, mugs),
      disputed: await loseAtStripe(where, mugs),
    }
    stripe.account.takeWebhooks()
    stripe.sendWebhooksTo(webhookUrl)
    return { ada, bea, vase, mug, bought, ...lost }
  }
  let shop: Awaited<ReturnType<typeof open>>
  beforeAll(async () => {
    shop = await open()
  })

  it('a checkout tells Stripe who has sold what, and nothing about the buyer [Y23]', () => {
    const { bought, mug } = shop
    const { metadata } = market().stripe.account.payment(bought.checkoutId).session
    const line = [mug.id, String(mug.sellerId), 1, 1_000, mug.name]
    expect(JSON.parse(metadata?.agora_goods_0 ?? '')).toEqual([[line], []])
  })

  it('each waits with what Stripe knows, its units are off sale, and status has their sum [Y23]', async () => {
    const { kept, second, older, vase, mug } = shop
    const total = '6 lost payments of 161.50 USD wait for your decision'
    const { status, stdout } = await agora('settle')
    expect(status).toBe(5)
    expect(stdout).toContain(`${total}: ./agora lost-payments`)
    expect(stdout).toContain(`took 1 × ${vase.id} off sale`)
    expect((await agora('status')).stdout.replace(/\s+/g, ' ')).toContain(total)
    const all = new Map((await listed()).map((one) => [one.id, one]))
    expect(all.get(kept.id)).toMatchObject({
      amount: usd(7_450),
      cardLast4: '4242',
      buyer: cardholder,
      paidAt: expect.any(String),
      url: expect.stringContaining('dashboard.stripe.com/test/search?query=pi_'),
      lines: [
        { itemId: vase.id, name: vase.name, quantity: 1, onSale: 0 },
        { itemId: mug.id, sellerId: mug.sellerId, quantity: 2, onSale: 0 },
      ],
      shares: [
        { sellerId: vase.sellerId, amount: usd(5_450), shipping: usd(450) },
        { sellerId: mug.sellerId, amount: usd(2_000) },
      ],
    })
    expect(all.get(second.checkoutId)).toMatchObject({ kind: 'second_payment' })
    expect(all.get(older.id)).toMatchObject({ description: '3 items', lines: [], shares: null })
  })

  it('keeping credits each seller once, less commission, and the units stay off sale [Y24]', async () => {
    const { kept, ada, bea, vase, mug } = shop
    const both = await Promise.all([1, 2].map(() => json('lost-payments', 'keep', kept.id)))
    expect(both).toMatchObject([{ outcome: 'kept' }, { outcome: 'kept' }])
    expect((await ada.balance()).available).toEqual(usd(4_950))
    expect(await figuresOf(bea)).toMatchObject({ pending: 900, available: 1_800 })
    const buyer = await newBuyer(market().report)
    expect([await buyer.getItem(vase.id), await buyer.getItem(mug.id)]).toMatchObject([
      { quantity: 0 },
      { quantity: 0 },
    ])
    for (const words of [['lost-payments', 'refund'], ['refund']]) {
      const refused = { status: 5, stderr: expect.stringContaining('was kept') }
      expect(await agora(...words, kept.id)).toMatchObject(refused)
    }
    expect(refundedOf(kept)).toBe(0)
  })

  it('a refund or a dispute at Stripe ends the wait, and a part lowers it [Y24]', async () => {
    const { partly, inDashboard, disputed } = shop
    const { account } = market().stripe
    account.refundInDashboard(inDashboard.checkoutId)
    account.refundInDashboard(partly.checkoutId, 500)
    const dispute = account.dispute(disputed.checkoutId)
    const find = async ({ id }: LostAtStripe) => (await listed()).find((one) => one.id === id)
    expect(await find(partly)).toMatchObject({ amount: usd(1_500), shares: null })
    expect([await find(inDashboard), await find(disputed)]).toEqual([undefined, undefined])
    expect(await agora('lost-payments', 'keep', inDashboard.id)).toMatchObject({ status: 5 })
    account.closeDispute(dispute, 'won')
    expect(await find(disputed)).toMatchObject({ amount: usd(2_000) })
  })

  it('once all are decided, the audit is clean, and settling lists none again [Y24]', async () => {
    const { second, partly, older, disputed, mug } = shop
    const keep = (...flags: string[]) => agora('lost-payments', 'keep', older.id, '--id', ...flags)
    expect(await keep()).toMatchObject({ status: 2, stderr: expect.stringContaining('--seller') })
    expect(await keep('--seller', `${mug.sellerId}=6`)).toMatchObject({ status: 2 })
    expect(await keep('--seller', '999999')).toMatchObject({ status: 4 })
    expect(await keep('--seller', `${mug.sellerId}=5+1`, '--seller', '0=1')).toMatchObject({
      stdout: expect.stringContaining('credited 5.50 USD to seller'),
    })
    await agora('lost-payments', 'keep', second.checkoutId)
    await agora('lost-payments', 'refund', partly.id)
    await agora('lost-payments', 'refund', disputed.id, '--restock')
    expect([partly, disputed, second].map(refundedOf)).toEqual([2_000, 2_000, 0])

    expect(await agora('settle')).toMatchObject({ status: 0 })
    expect((await shop.bea.getItem(mug.id)).item.quantity).toBe(2)
    const { differences, money, lostPayments }: AuditReport = await json('audit')
    expect([differences, lostPayments.count, await listed()]).toEqual([[], 0, []])
    expect(money).toMatchObject({ adjustments: 0, lostInRestores: 0, unexplained: 0 })
    expect(money).toMatchObject({ charged: 17_150, refunded: 6_000, commission: 1_050 })
  })
}
