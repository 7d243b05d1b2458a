/** What the operator sees while Stripe refuses every checkout. */
import { expect, it } from 'vitest'
import { createBuyerClient } from '../../../buyer/api.ts'
import { signUp } from '../../../operations/demo/people.ts'
import { eventually } from '../../../platform/until.ts'
import { send } from '../../rest/http.ts'
import { invalid } from '../../stripe/objects.ts'
import { newShop } from '../checkout/shopping.ts'
import { uniqueName } from '../people.ts'
import { beginUnpaid, buyAndPay, type StripeMarket } from './market.ts'

export function refusalRules(market: () => StripeMarket): void {
  it('shows in the status and the metrics, until a checkout opens again', async () => {
    const [server = ''] = market().report.buyers
    const buyer = createBuyerClient({ servers: [server], giveUpAfterMs: 60_000 })
    const [shop] = await Promise.all([newShop(market()), signUp(buyer, uniqueName('b'))])
    await buyer.addToCart(shop.itemId, 1)
    const failing = async (): Promise<string | undefined> => {
      const { text } = await send({ method: 'GET', url: `${server}/metrics` })
      return /^agora_stripe_requests_failing\S* (\d+)$/m.exec(text)?.[1]
    }
    const said = 'Your account cannot currently make live charges.'
    const allow = market().stripe.account.refuse('POST /v1/checkout/sessions$', invalid(said))
    try {
      for (const _ of [1, 2]) await expect(beginUnpaid(buyer)).rejects.toThrow()
    } finally {
      allow()
    }
    const { stdout } = await market().agoraMeanwhile(['status'])
    expect(stdout).toMatch(/buyer-0 .*checkout\.sessions\.create has failed 2 times/)
    expect(stdout).toContain(said)
    await eventually(async () => expect(await failing()).toBe('1'))

    expect((await buyAndPay(market(), buyer)).state).toBe('completed')
    await eventually(async () => expect(await failing()).toBe('0'))
  })
}
