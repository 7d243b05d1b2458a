/** The scenarios of ../scenario.ts, with a second seller, deliveries, and actions about orders. */
import * as fc from 'fast-check'
import { alive, type Cart, type Scenario, scenarios, storeScenarios } from '../scenario.ts'
import { cashiers } from '../stores/plan.ts'
import { type OrderPlan, orderPlans } from './plan.ts'

/** Every other cart is pushed through, because only completed purchases have orders. */
function withSecondSeller(cart: Cart, index: number, item: number): Cart {
  const quantity = (cart.buyer + index) % 3
  const lines = quantity > 0 ? [...cart.lines, { item, quantity }] : cart.lines
  const [first] = cart.requests
  if (index % 2 === 1 || first === undefined) return { ...cart, lines }
  const again = { ...first, afterMs: first.afterMs + 500, diesAfter: alive }
  const requests = [...cart.requests, again]
  const rules = cart.rules.includes('decline') ? (['none', 'none'] as const) : cart.rules
  const good = { isCardGood: true, approvesAtLimit: true, decision: undefined }
  return { ...cart, ...good, lines, requests, rules }
}

export function withOrders(scenario: Scenario, orders: OrderPlan): Scenario {
  const { items, carts, outages, seed, stores } = scenario
  const plenty = items.map((item) => ({ ...item, quantity: item.quantity + (stores ? 0 : 6) }))
  return {
    ...scenario,
    items: [...plenty, { sellerId: 2, quantity: 5, price: 13 }],
    carts: carts.map((cart, index) => withSecondSeller(cart, index, items.length)),
    outages: outages.map((outage) =>
      outage.service === 'products' && seed % 2 === 0
        ? { ...outage, service: 'second products' }
        : outage,
    ),
    orders,
    ordersFromMs: 0,
  }
}

const inStores = fc.tuple(storeScenarios, cashiers).map(([scenario, cashier]) => ({
  ...scenario,
  stores: scenario.stores?.map((store) => ({ ...store, cashier })) ?? [],
}))

export const orderScenarios: fc.Arbitrary<Scenario> = fc
  .tuple(fc.oneof(scenarios, inStores), orderPlans)
  .map(([scenario, plan]) => withOrders(scenario, plan))
