/** Everything that happens in one run with three marketplaces, of which two have two groups. */
import * as fc from 'fast-check'
import { type HostedPlan, hostedPlans } from '../hosted/plan.ts'
import type { Stall } from '../network.ts'
import { alive } from '../scenario.ts'

export const names = ['sud', 'nord', 'est'] as const
export type Name = (typeof names)[number]
export const groupCounts: Readonly<Record<Name, number>> = { sud: 2, nord: 2, est: 1 }

/** Each group has one item. Its seller's id is its place here, from 1. */
export const owners = [
  { market: 'sud', itemId: '3-1' },
  { market: 'sud', itemId: '3-2000000001' },
  { market: 'nord', itemId: '3-1' },
  { market: 'nord', itemId: '3-2000000001' },
  { market: 'est', itemId: '3-1' },
] as const

/** Times count from the moment when all catalogues are copied. */
export type Cart = {
  readonly market: Name
  /** `item`: a place in `owners`. */
  readonly lines: readonly { readonly item: number; readonly quantity: number }[]
  readonly atMs: number
  readonly isCardGood: boolean
  /** For each request with the same key: the point at which its server dies. */
  readonly diesAfter: readonly number[]
  /** Of the first request's server. */
  readonly stall?: Stall
}

/** `link`: nobody reaches its servers. `all`: the whole marketplace is down. */
export const parts = ['link', 'products', 'products2', 'customers', 'all'] as const

export type Outage = {
  readonly market: Name
  readonly part: (typeof parts)[number]
  readonly fromMs: number
  readonly forMs: number
}

export const lies = ['price', 'units', 'stock', 'signature', 'delivery'] as const

/** About orders. They matter only in a scenario that has some. */
export const orderLies = ['postage', 'sender', 'counts', 'text'] as const

export const actionKinds = [
  'seller ships',
  'seller cancels',
  'seller refunds',
  'seller accepts',
  'seller declines',
  'buyer cancels',
  'buyer returns',
  'operator refunds',
] as const

/** Only for an item that lies in a store. */
export const tillActions = {
  'till accepts': 'accept',
  'till gives up': 'give-up',
  'till hands over': 'hand-over',
} as const

/** Only in stories. The first goes through the copy of the order. */
type Decision = 'operator decides' | `dispute is ${'open' | 'won' | 'lost'}`

/** It waits until its order is there, and for a while until it is possible. */
export type Action = {
  readonly kind: (typeof actionKinds)[number] | keyof typeof tillActions | Decision
  /** A place in the lines of its cart. */
  readonly line: number
  /** 0: all that are possible. */
  readonly units: number
  readonly afterMs: number
}

export type Orders = {
  /** By cart, one after the other. */
  readonly actions: readonly (readonly Action[])[]
  /** At every write after a hold, one server dies before it, and the next one after it. */
  readonly isKilledAtEveryStep?: boolean
  /** The place in `owners` of an item whose units all lie in a store. */
  readonly inStore?: number
  /** One of its replicas still runs version 11. */
  readonly upgrading?: Name
}

export type Scenario = {
  /** With it, sellers have shipping terms, and carts an address. */
  readonly orders?: Orders
  /** With it, the buyers of all marketplaces pay on Stripe's page. */
  readonly hosted?: HostedPlan
  readonly seed: number
  readonly mishapRate: number
  readonly forgets: boolean
  readonly unitsMax: number
  /** One for each of `owners`. */
  readonly items: readonly { readonly quantity: number; readonly price: number }[]
  readonly priceChanges: readonly {
    readonly item: number
    readonly atMs: number
    readonly to: number
  }[]
  readonly carts: readonly Cart[]
  readonly outages: readonly Outage[]
  /** When the servers die that follow, settle and recover. New ones start a second later. */
  readonly backgroundDiesAfter: number
  /** What nord lies about. */
  readonly lie: (typeof lies | typeof orderLies)[number] | undefined
  /** When the operator of nord revokes what sud holds. */
  readonly revokeAtMs: number | undefined
}

export const calm: Scenario = {
  seed: 1,
  mishapRate: 0,
  forgets: true,
  unitsMax: 100,
  items: owners.map(() => ({ quantity: 5, price: 10 })),
  priceChanges: [],
  carts: [],
  outages: [],
  backgroundDiesAfter: alive,
  lie: undefined,
  revokeAtMs: undefined,
}

const market = fc.constantFrom(...names)
const item = fc.nat({ max: owners.length - 1 })
const price = fc.integer({ min: 1, max: 20 })
const soonMs = fc.integer({ min: 0, max: 3_000 })
const sometimes = <T>(value: fc.Arbitrary<T>) =>
  fc.oneof({ weight: 3, arbitrary: fc.constant(undefined) }, value)

const cart: fc.Arbitrary<Cart> = fc.record({
  market,
  lines: fc.array(fc.record({ item, quantity: fc.integer({ min: 1, max: 3 }) }), {
    minLength: 1,
    maxLength: 4,
  }),
  atMs: soonMs,
  isCardGood: fc.constantFrom(true, true, true, false),
  diesAfter: fc.array(fc.oneof(fc.integer({ min: 1, max: 36 }), fc.constant(alive)), {
    minLength: 1,
    maxLength: 2,
  }),
})

export const scenarios: fc.Arbitrary<Scenario> = fc.record({
  seed: fc.nat(),
  mishapRate: fc.constantFrom(0, 0.05, 0.15, 0.3),
  forgets: fc.boolean(),
  unitsMax: fc.constantFrom(4, 100, 100),
  items: fc.tuple(
    ...owners.map(() => fc.record({ quantity: fc.integer({ min: 2, max: 8 }), price })),
  ),
  priceChanges: fc.array(fc.record({ item, atMs: soonMs, to: price }), { maxLength: 2 }),
  carts: fc.array(cart, { minLength: 2, maxLength: 6 }),
  outages: fc.array(
    fc.record({
      market,
      part: fc.constantFrom(...parts),
      fromMs: soonMs,
      forMs: fc.integer({ min: 500, max: 15_000 }),
    }),
    { maxLength: 2 },
  ),
  backgroundDiesAfter: fc.oneof(fc.integer({ min: 30, max: 300 }), fc.constant(alive)),
  lie: sometimes(fc.constantFrom(...lies)),
  revokeAtMs: sometimes(fc.integer({ min: 0, max: 8_000 })),
})

const action: fc.Arbitrary<Action> = fc.record({
  kind: fc.constantFrom(...actionKinds, 'seller ships', 'buyer cancels'),
  line: fc.nat({ max: 3 }),
  units: fc.nat({ max: 2 }),
  afterMs: fc.nat({ max: 2_500 }),
})

export const orderScenarios: fc.Arbitrary<Scenario> = fc
  .tuple(scenarios, fc.array(fc.array(action, { minLength: 3, maxLength: 6 }), { minLength: 3 }))
  .map(([scenario, actions]) => ({
    ...scenario,
    lie: undefined,
    unitsMax: 100,
    orders: { actions },
    mishapRate: Math.min(scenario.mishapRate, 0.15),
    carts: scenario.carts
      .slice(0, 3)
      .map((one) => ({ ...one, isCardGood: true, diesAfter: [...one.diesAfter, alive] })),
  }))

/** Its prices suit Stripe in all three currencies. ../hosted/ has Stripe's own faults. */
export const hostedScenarios: fc.Arbitrary<Scenario> = fc
  .tuple(orderScenarios, hostedPlans)
  .map(([scenario, plan]) => ({
    ...scenario,
    items: scenario.items.map((one) => ({ ...one, price: 170 * one.price })),
    priceChanges: scenario.priceChanges.map((one) => ({ ...one, to: 170 * one.to })),
    hosted: { ...plan, faultRate: 0, unitsMax: 0 },
  }))
