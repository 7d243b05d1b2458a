/** The calls with which purchases are settled. They are those of the servers, and can be repeated. */
import { AppError, isRetryable } from '../../common/errors.ts'
import { isAtPickup } from '../../common/ledger/modes.ts'
import { groupOfItem } from '../../common/product-groups.ts'
import { createCustomersClient } from '../../db-customers/api.ts'
import {
  connectToProductGroups,
  createPortalsGroupClient,
  eachGroup,
  PortalOrders,
} from '../../db-products/api.ts'
import { connectProviders } from '../../purchases/payments/connect.ts'
import { lineageIn } from '../../purchases/payments/lineage.ts'
import type { Providers, PurchasePayments } from '../../purchases/ports.ts'
import { paymentsOf } from '../../purchases/payments/providers.ts'
import type { Customers, ProductGroup } from '../../roles/server/groups.ts'
import {
  type GroupBooks,
  type Line,
  type PurchaseBooks,
  withItemId,
} from '../audit/checks/books.ts'
import type { Cluster } from '../cluster/cluster.ts'
import { newWrite, withDeadline } from '../cluster/office/calls.ts'
import { asOperator } from '../cluster/operator.ts'

export type Steps = Providers & {
  readonly customers: Customers
  /** From the first group on. */
  readonly products: readonly ProductGroup[]
}

/** With the provider that has the payment of these books. */
export function paymentsIn(
  { checkoutId: id, purchase }: PurchaseBooks,
  steps: Steps,
): PurchasePayments {
  if (isAtPickup(purchase?.checkout)) return paymentsOf(steps, purchase?.checkout)
  return paymentsOf(steps, id === undefined ? undefined : { id })
}

/** Yields what it has done, each in a few words. */
export type Settling = AsyncGenerator<string, void>

const paymentTimeoutMs = 10_000

export type AllSteps = Steps & { readonly portalOrders: PortalOrders }

export function connectSteps({ config }: Cluster): AllSteps & { close(): void } {
  const shared = asOperator(config)
  const customers = createCustomersClient({ members: config.customerDbs, ...shared })
  const products = connectToProductGroups({ groups: config.productGroups, ...shared })
  const forPortals = eachGroup({ groups: config.productGroups, ...shared }).map(
    createPortalsGroupClient,
  )
  const providers = connectProviders(config, {
    timeoutMs: paymentTimeoutMs,
    readLineage: lineageIn(customers),
  })
  return {
    ...providers,
    customers,
    products: products.each,
    portalOrders: new PortalOrders(forPortals),
    close() {
      for (const one of [customers, products, providers, ...forPortals]) one.close()
    },
  }
}

/** Undefined if the call is refused for good. What it should have settled is named afterwards. */
export async function unlessRefused<Reply>(call: Promise<Reply>): Promise<Reply | undefined> {
  try {
    return await call
  } catch (error) {
    if (error instanceof AppError && !isRetryable(error)) return undefined
    throw error
  }
}

/** A products group, and what it has under the id of a purchase. */
export type Owner = GroupBooks & {
  readonly group: ProductGroup
  own<Given extends Pick<Line, 'itemId'>>(lines: readonly Given[]): Given[]
}

export function ownersIn({ groups }: PurchaseBooks, { products }: Steps): Owner[] {
  return groups.map((books, place) => ({
    ...books,
    group: products[place] as ProductGroup,
    own: (lines) => lines.filter(({ itemId }) => groupOfItem(itemId) === place + 1),
  }))
}

export function isAnywhere({ groups }: PurchaseBooks, state: 'confirmed' | 'released'): boolean {
  return groups.some(({ reservation }) => reservation?.state === state)
}

/** Confirms or releases the units that are held. */
export async function* endHolds(
  books: PurchaseBooks,
  end: 'confirm' | 'release',
  steps: Steps,
): Settling {
  for (const { group, reservation } of ownersIn(books, steps)) {
    if (reservation?.state !== 'held') continue
    await group[end]({ context: newWrite(), purchaseId: books.id }, withDeadline())
    const goods = goodsText(reservation.lines.map(withItemId))
    yield end === 'confirm' ? `booked the sale of ${goods}` : `released ${goods}`
  }
}

/** `2 × 7-2, 1 × 3-1` */
export function goodsText(lines: readonly Pick<Line, 'itemId' | 'quantity'>[]): string {
  return lines.map(({ itemId, quantity }) => `${quantity} × ${itemId}`).join(', ')
}
