/** Both groups and the payment service, with one order that is paid. */
import { reservations } from '../../../../buyer/purchase/owners.ts'
import type { Ports } from '../../../../buyer/purchase/ports.ts'
import { purchaseIn, purchaseRecords } from '../../../../buyer/purchase/services.ts'
import { settle } from '../../../../buyer/purchase/settle.ts'
import { CLAIM_SECONDS } from '../../../../buyer/purchase/timing.ts'
import type { Deadline } from '../../../../common/deadline.ts'
import type { Outcome } from '../../../../common/errors.ts'
import type { ItemId } from '../../../../common/ids.ts'
import type { CustomersCommand } from '../../../../db-customers/calls.ts'
import { customersService } from '../../../../db-customers/service.ts'
import type { ProductsCommand } from '../../../../db-products/calls.ts'
import { releaseDue } from '../../../../db-products/ledger/releases.ts'
import { sellerOrders } from '../../../../db-products/orders/tables.ts'
import { productsService } from '../../../../db-products/service.ts'
import { groupTimeTable } from '../../../../replication/state-machine/state-tables.ts'
import type { Customers, ProductGroup } from '../../../../roles/server/groups.ts'
import { customersAnswers, productsAnswers } from '../answers.ts'
import { auditAfter } from '../audit.ts'
import type { PlantedBug } from '../bugs.ts'
import { type Answers, applyToCustomers, applyToProducts, Group, upgrade } from '../group.ts'
import { call, type ModelServer, type Network, type Service } from '../network.ts'
import { recipientOf } from '../orders/ledger.ts'
import { createPaymentsModel } from '../payments.ts'
import { tokenOf } from '../scenario.ts'
import { category } from '../watch.ts'
import { ids } from './doors.ts'
import type { Sale } from './model.ts'

const nowMs = 1_700_000_000_000
const currency = { currency: 'USD', currencyDecimals: 2 }

const theOrder: Answers[string] = (tables) =>
  tables.all(sellerOrders).map((order) => ({ ...order, parts: [], found: 1 }))

const answers: Answers = {
  ...productsAnswers,
  'orders seller_id undefined  000100': theOrder,
  'orders undefined undefined  000100': theOrder,
}

type Hooks = {
  readonly bug: PlantedBug | undefined
  readonly complain: (problem: string) => void
  /** After each command of the products group. */
  readonly applied: (outcome: Outcome<unknown>, body: ProductsCommand) => void
}

export type Market = ReturnType<typeof createMarket>

/** Without commission and holding time, so the seller may be paid whatever is not held. */
export function createMarket(network: Network, { bug, complain, applied }: Hooks) {
  const payments = createPaymentsModel({ isCardGood: () => true })
  const common = { groupTimeMs: () => nowMs, complain }
  const audit = (body: { type: string }): void =>
    auditAfter(body, { customers, groups: [products], payments, currency }).forEach(complain)
  const customers: Group<CustomersCommand> = new Group<CustomersCommand>({
    ...common,
    apply: applyToCustomers,
    answers: customersAnswers,
    service: customersService,
    applied: audit,
  })
  const apply = bug?.products?.(applyToProducts) ?? applyToProducts
  const terms = { commissionPpm: 0, holdMs: 0 }
  const products: Group<ProductsCommand> = new Group<ProductsCommand>({
    ...common,
    async apply(body, tables) {
      const outcome = await apply(body, tables, nowMs)
      await releaseDue(tables, nowMs)
      return outcome
    },
    answers,
    service: (parts) => productsService(parts, { currency: 'USD', terms }, 1),
    applied(body, outcome) {
      applied(outcome, body)
      audit(body)
    },
  })
  for (const { tables } of [customers, products]) upgrade(tables)
  const unused = { gap_from_ms: 0, gap_to_ms: 0, forgotten_ms: 0, corrected_ms: 0 }
  products.tables.put(groupTimeTable, { one: true, unix_ms: nowMs, ...unused })

  /** `arrives`: a message of this server is about to take effect. */
  function reachedFrom(from: ModelServer, arrives = (): void => undefined) {
    const carrier =
      (to: Service) =>
      <T>(deadline: Deadline | undefined, act: () => T | Promise<T>): Promise<T> => {
        const effect = () => {
          arrives()
          return act()
        }
        return call(network, { from, to, deadline: deadline ?? { atUnixMs: Infinity }, effect })
      }
    return {
      customers: customers.clientOver<Customers>(carrier('customers')),
      products: products.clientOver<ProductGroup>(carrier('products')),
      payments: payments.clientOver(carrier('payments')),
    }
  }

  function portsFrom(server: ModelServer): Ports {
    const reached = reachedFrom(server)
    return {
      records: purchaseRecords(reached.customers),
      reservations: reservations([reached.products]),
      payments: reached.payments,
      hosted: undefined,
      screen: async () => undefined,
      boughtTogether: () => [],
      tellOperator: (_, details) => complain(details),
      clock: server,
      random: network.random,
    }
  }

  return { customers, products, payments, reachedFrom, portsFrom }
}

const card = { name: 'A', number: '4242424242424242', expiration: '12/99', securityCode: '123' }

export async function buy(market: Market, sale: Sale, server: ModelServer): Promise<void> {
  const { customers, products } = market
  const { quantity, price, first, further } = sale
  const { sellerId, purchaseId, buyerId: accountId } = ids
  const [itemId, token] = [ids.itemId as ItemId, tokenOf(0)]
  const tokenHash = token.toString('hex')
  const mug = { sellerId, name: 'Mug', category, keywords: [], price, quantity }
  await products.apply({ type: 'createItem', ...mug, condition: 'new' })
  const zones = [{ countries: ['US'], first, further, freeFrom: undefined }]
  await products.apply({ type: 'setShipping', sellerId, zones, pickup: [] })
  const names = { username: 'ann', usernameKey: 'ann', name: 'Ann', passwordHash: '$argon2id$' }
  const limits = { address: '', limit: 0, windowSeconds: 60, tier: undefined }
  await customers.apply({ type: 'createAccount', role: 'buyer', ...names, ...limits })
  const session = { accountId, tokenHash, idleTimeoutSeconds: 300, hasBase: true } as const
  await customers.apply({ type: 'createSession', role: 'buyer', ...session })
  const line = { itemId, quantity, price: { amount: price, currency: 'USD' } }
  await customers.apply({ type: 'addToCart', tokenHash, ...line, available: quantity })
  const address = { addressId: 'a', recipient: recipientOf(0, 'US') }
  await customers.apply({ type: 'setDelivery', tokenHash, pickup: [], ...address })
  const deadline = { atUnixMs: Infinity }
  const client = market.reachedFrom(server).customers
  const write = (requestId: string) => {
    return { context: { requestId, fingerprint: '', keepForADay: true }, tokenHash: token }
  }
  const amount = first + further * (quantity - 1)
  const postage = [{ sender: '1', amount, lines: [{ itemId, quantity }] }]
  await client.acceptCartPrices({ ...write('accept'), prices: [], postage }, { deadline })
  const claim = { purchaseId, claimedBy: server.name, claimSeconds: CLAIM_SECONDS }
  const opening = { ...write('open'), ...claim, cardLast4: '4242', cardTag: '4242aa' }
  await settle({
    purchase: purchaseIn(await client.openPurchase(opening, { deadline })),
    claimedBy: server.name,
    card,
    permit: { queue: undefined, end: () => undefined },
    ports: market.portsFrom(server),
    report: () => undefined,
    deadline: { ...deadline, requestId: 'buy' },
  })
}
