/** Purchases that span products groups and marketplaces, over the real code: see world.ts. */
import { describe, expect, it } from 'vitest'
import { expectRulesKept, fixedUnlessAsked } from '../property.ts'
import { cartOf, endingsOf } from './moments.ts'
import { run } from './run.ts'
import { scenarios } from './scenario.ts'

// test/system/seeds/ runs many more scenarios.
describe('purchases with several owners', () => {
  it('keep the rules, whatever dies, lies or arrives late [H4, H5, U3, U4, U5, U6, U8, U9, U10, U11]', async () => {
    await expectRulesKept(scenarios, run, { ...fixedUnlessAsked(2), endOnFailure: true })
  })

  it.each([
    ['price', 'PARTNER_UNAVAILABLE'],
    ['units', 'PARTNER_UNAVAILABLE'],
    ['signature', 'PARTNER_UNAVAILABLE'],
    ['delivery', 'refunded'],
    ['stock', 'OUT_OF_STOCK'],
  ] as const)(
    'cost the buyer nothing if a partner lies about its %s [U7, U8, U10]',
    async (lie, ending) => {
      const carts = [cartOf([0], { lines: [{ item: 2, quantity: lie === 'stock' ? 6 : 1 }] })]
      expect(await endingsOf([{ lie, carts }])).toEqual([ending])
    },
  )
})
