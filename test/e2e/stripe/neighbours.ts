/** The usual rules, for a buyer who shares an IP address with somebody who tests cards. */
import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { usualRules } from '../../../buyer/config.ts'
import { usd } from '../../../operations/demo/people.ts'
import { until } from '../../../platform/until.ts'
import { newSession } from '../../rest/caller.ts'
import { checkoutIdOf } from '../../stripe/stand-in.ts'
import { callerOf } from '../checkout/card-testing.ts'
import { cardNumber, offer } from '../checkout/market.ts'
import { command } from '../commands.ts'
import { newSeller } from '../people.ts'
import type { StripeMarket } from './market.ts'

const from = '127.1.9.1'

export function neighbourRules(market: () => StripeMarket): void {
  it('refuse the account with six declined cards, and review its neighbour [G7]', async () => {
    await market().useRules(readFileSync(usualRules, 'utf8'))
    const { account } = market().stripe
    const call = await callerOf(market())
    const item = await offer(await newSeller(market().report), { price: usd(2_000) })

    async function begin(token: string) {
      const { id } = (await call('buyCart', { token, from, body: {} })).body
      const look = async () => (await call('showPurchase', { token, params: { id } })).body
      const reach = (state: string) => until(async () => (await look()).state === state, state)
      await reach('unpaid')
      return { id, reach, page: checkoutIdOf((await look()).payment.url) }
    }

    const [{ token: thief }, { token: buyer }] = [await newSession(call), await newSession(call)]
    for (const token of [thief, buyer]) {
      await call('addToCart', { token, body: { itemId: item.id, quantity: 1 } })
    }
    const tested = await begin(thief)
    for (const n of [1, 2, 3, 4, 5, 6]) account.decline(tested.page, cardNumber(n))
    await call('cancelPurchase', { token: thief, params: { id: tested.id } })
    await tested.reach('failed')
    const pages = account.books().length
    const again = await call('buyCart', { token: thief, from, body: {} })
    expect([again.body.code, account.books().length]).toEqual(['PURCHASE_REFUSED', pages])

    const hers = await begin(buyer)
    account.pay(hers.page, cardNumber(7))
    await hers.reach('review')
    await command(market(), 'screening', 'approve', hers.id)
    await hers.reach('completed')
  })
}
