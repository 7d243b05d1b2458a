/**
 * A marketplace without faults, in real time. It has one item, 3-1, and one buyer, who has put two
 * units of it into the cart at a price of 100.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import type { Ports } from '../../../purchases/ports.ts'
import { reservations } from '../../../purchases/groups/owners.ts'
import { purchaseRecords } from '../../../purchases/groups/records.ts'
import { Turns } from '../../../purchases/request/turns.ts'
import { assert } from '../../../common/assert.ts'
import type { Card } from '../../../common/card.ts'
import type { ItemId } from '../../../common/ids.ts'
import { seededRandom } from '../../../common/random.ts'
import type { CustomersCommand } from '../../../db-customers/calls.ts'
import { customersService } from '../../../db-customers/service.ts'
import type { ProductsCommand } from '../../../db-products/calls.ts'
import { productsService } from '../../../db-products/service.ts'
import { tokenHash } from '../../../roles/server/sessions.ts'
import type { Customers, ProductGroup } from '../../../roles/server/groups.ts'
import { TOKEN } from '../../../roles/testing/serve.ts'
import { customersAnswers, productsAnswers } from './answers.ts'
import { applyToCustomers, applyToProducts, type Carry, Group, saleTerms } from './group.ts'
import { createPaymentsModel } from './payments.ts'

export const card: Card = {
  name: 'Ada',
  number: '4242424242424242',
  expiration: '12/99',
  securityCode: '123',
}

export type MarketOptions = {
  /** Units for sale, and their price, once the cart is filled. */
  readonly stock?: number
  readonly price?: number
  readonly isCardGood?: boolean
  /** Before each call to a group. */
  readonly delayMs?: number
}

export async function openMarket(options: MarketOptions = {}) {
  const { stock = 5, price = 100, isCardGood = true, delayMs = 0 } = options
  const shared = {
    groupTimeMs: () => Date.now(),
    complain: (problem: string) => {
      throw new Error(problem)
    },
  }
  const customers = new Group<CustomersCommand>({
    ...shared,
    apply: applyToCustomers,
    answers: customersAnswers,
    service: customersService,
  })
  const products = new Group<ProductsCommand>({
    ...shared,
    apply: applyToProducts,
    answers: productsAnswers,
    service: (parts) => productsService(parts, { currency: 'USD', terms: saleTerms }),
  })
  const payments = createPaymentsModel({ isCardGood: () => isCardGood })
  await fillCart(customers, products)
  await offer(products, { stock, price })

  const carry: Carry = async (_deadline, effect) => {
    await sleep(delayMs)
    return effect()
  }
  const groups = {
    customers: customers.clientOver<Customers>(carry),
    products: products.clientOver<ProductGroup>(carry),
  }
  const toldOperator: string[] = []
  const ports: Ports = {
    records: purchaseRecords(groups.customers),
    reservations: reservations([groups.products]),
    payments: payments.clientOver(async (_deadline, effect) => effect()),
    screen: async () => undefined,
    boughtTogether: () => [],
    tellOperator: (_, details) => void toldOperator.push(details),
    clock: {
      nowMs: () => Date.now(),
      steadyMs: () => performance.now(),
      sleep: (durationMs) => sleep(durationMs),
    },
    random: seededRandom(1),
  }
  const changePrice = (to: number) => offer(products, { stock: 2, price: to })
  const tables = { customers: customers.tables, products: products.tables }
  return { groups, ports, payments, changePrice, toldOperator, ...tables }
}

export function turnsOf(ports: Ports, { atOnce = 64, queueMax = 100 } = {}): Turns {
  return new Turns({ ports, atOnce, queueMax, claimedBy: 'buyer-0/queue', report: () => undefined })
}

async function fillCart(
  customers: Group<CustomersCommand>,
  products: Group<ProductsCommand>,
): Promise<void> {
  const outcomes = [
    await products.apply({
      type: 'createItem',
      sellerId: 1,
      name: 'thing',
      category: 3,
      keywords: [],
      condition: 'new',
      price: 100,
      quantity: 2,
    }),
    await customers.apply({
      type: 'createAccount',
      role: 'buyer',
      username: 'ada',
      usernameKey: 'ada',
      name: 'Ada',
      passwordHash: '$argon2id$',
      address: '',
      limit: 0,
      windowSeconds: 60,
    }),
    await customers.apply({
      type: 'createSession',
      role: 'buyer',
      accountId: 1,
      tokenHash: tokenHash(TOKEN).toString('hex'),
      idleTimeoutSeconds: 300,
    }),
    await customers.apply({
      type: 'addToCart',
      tokenHash: tokenHash(TOKEN).toString('hex'),
      itemId: '3-1' as ItemId,
      quantity: 2,
      price: { amount: 100, currency: 'USD' },
      available: 2,
    }),
  ]
  assert(
    outcomes.every(({ ok }) => ok),
    'the cart is filled',
  )
}

async function offer(
  products: Group<ProductsCommand>,
  { stock, price }: { readonly stock: number; readonly price: number },
): Promise<void> {
  const edit = { sellerId: 1, item: { category: 3, serial: 1 }, ifVersion: 0 }
  await products.apply({ type: 'changeUnits', ...edit, change: stock - 2 })
  await products.apply({ type: 'changePrice', ...edit, price })
}
