/** The scenarios of ../orders/, with awkward prices, and items that the marketplace sells itself. */
import * as fc from 'fast-check'
import { orderPlans } from '../orders/plan.ts'
import { withOrders } from '../orders/scenario.ts'
import { type Scenario, scenarios } from '../scenario.ts'

/** With the last, price × rate is far above 2^53. */
const price = fc.constantFrom(1, 7, 333, 1_005, 1_999, 33_333_333_337)

export const moneyScenarios: fc.Arbitrary<Scenario> = fc
  .tuple(scenarios, orderPlans, fc.array(price, { minLength: 3, maxLength: 3 }))
  .map(([scenario, plan, prices]) => {
    const items = scenario.items.map((item, place) => ({
      ...item,
      price: prices[place] ?? 1,
      ...(place === 2 && { sellerId: 0 as const }),
    }))
    return withOrders({ ...scenario, items }, plan)
  })
