/** Requests made from the OpenAPI documents. `npm run fuzz:rest` makes more of them. */
import { expect, it } from 'vitest'
import { needs, wholeLoopback } from '../../../platform/testing/needs.ts'
import { attackMarketplace } from '../../fuzz/rest/marketplace.ts'
import { firstPort } from '../../../platform/testing/ports.ts'

it(
  '1,500 odd requests get documented answers below 500, and no process dies',
  needs(wholeLoopback),
  async () => {
    const flags = ['--sellers', '1', '--buyers', '1', '--customers', '1', '--products', '1']
    const options = { count: 1_500, seed: 1, basePort: firstPort, flags }
    const { report, damage } = await attackMarketplace(options)
    expect(damage).toEqual([])
    const total = [...report.values()].reduce((sum, times) => sum + times, 0)
    expect(total).toBeGreaterThanOrEqual(1_500)
    // Some requests pass validation.
    const ofItems = ['createItem 201', 'addToCart 200', 'showItem 200', 'saveCart 200']
    for (const reached of [...ofItems, 'showOrder 200']) {
      expect([reached, report.has(reached)]).toEqual([reached, true])
    }
  },
)
