/** Any scenarios, with buyers who pay on Stripe's page. */
import * as fc from 'fast-check'
import type { Scenario } from '../scenario.ts'
import { type HostedPlan, hostedPlans } from './plan.ts'

/** Stripe has a minimum, and takes only multiples of 10 in KWD. A change of price may break that. */
function withHosted(scenario: Scenario, hosted: HostedPlan): Scenario {
  const { items, orders, seed } = scenario
  const terms = orders?.terms.map((one) => ({
    ...one,
    zones: one.zones.map(({ countries, first, further, freeFrom }) => {
      return {
        countries,
        first: 10 * first,
        further: 10 * further,
        freeFrom: freeFrom && 170 * freeFrom,
      }
    }),
  }))
  return {
    ...scenario,
    // Many runs have no faults, because only these must honour every payment in time.
    ...(hosted.faultRate === 0 && seed % 4 > 0 && { mishapRate: 0, outages: [] }),
    items: items.map((item) => ({ ...item, price: 170 * item.price })),
    ...(orders && terms && { orders: { ...orders, terms } }),
    hosted,
  }
}

export const atStripe = (scenarios: fc.Arbitrary<Scenario>): fc.Arbitrary<Scenario> =>
  fc.tuple(scenarios, hostedPlans).map(([scenario, plan]) => withHosted(scenario, plan))
