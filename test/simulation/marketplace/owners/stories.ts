/** Scenarios with orders in which everything happens once, and the bugs that they must find. */
import { droppedAddresses } from '../../../../db-customers/addresses/tables.ts'
import type { CommandNamed, ProductsCommand } from '../../../../db-products/calls.ts'
import type { PlantedBug } from './bugs.ts'
import { cartOf } from './moments.ts'
import { calm, type Action, type Orders, type Scenario } from './scenario.ts'

export const action = (kind: Action['kind'], line: number, units = 0, afterMs = 0): Action => ({
  kind,
  line,
  units,
  afterMs,
})

/** sud buys three units of each of these items. */
export function story(
  items: readonly number[],
  orders: Orders,
  more?: Partial<Scenario>,
): Scenario {
  const lines = items.map((item) => ({ item, quantity: 3 }))
  return { ...calm, carts: [cartOf([], { lines })], orders, ...more }
}

/** At the two groups of nord. The first order is split and partly returned, the second never leaves. */
export const wholeLife = [
  action('seller ships', 0, 1, 3_000),
  action('buyer cancels', 0, 1),
  action('seller refunds', 1, 1),
  action('buyer returns', 0, 1),
  action('seller ships', 0),
  action('seller accepts', 0),
  action('seller cancels', 1, 1),
  action('operator refunds', 1, 1, 6_000),
]

/** Changes one type of command before it is applied. */
function inCommand<Type extends ProductsCommand['type']>(
  type: Type,
  change: (body: CommandNamed<Type>) => Partial<CommandNamed<Type>>,
): PlantedBug {
  return {
    products:
      (apply) =>
      (body, ...rest) =>
        apply(body.type === type ? { ...body, ...change(body as never) } : body, ...rest),
  }
}

export const orderBugs: Readonly<Record<string, PlantedBug>> = {
  "the operator's refund stays at home": inCommand('countRefund', () => ({
    tellsPartners: undefined,
  })),
  'the owner holds without postage': inCommand('holdUnits', () => ({ delivery: undefined })),
  "a sale to a partner's buyer is not in the ledger": inCommand('settleHold', () => ({
    terms: undefined,
  })),
  'the copy misses shipments': inCommand('takeNews', ({ news: update }) => ({
    news: update && {
      ...update,
      shipments: update.shipments.map((one) => ({ ...one, lines: [] })),
    },
  })),
  'a return is refunded twice': inCommand('takeNews', ({ news: update }) => ({
    news: update && {
      ...update,
      lines: update.lines.map((one) => ({ ...one, returned: 2 * one.returned })),
    },
  })),
  'a late message brings an address back': {
    customers: (apply) => (body, tables, nowMs) => {
      if (body.type === 'keepAddress') tables.remove(droppedAddresses, { id: body.addressId })
      return apply(body, tables, nowMs)
    },
  },
}
