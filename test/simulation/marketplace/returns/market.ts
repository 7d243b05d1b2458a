/** Both groups and the payment service, with one order that is paid. */
import { reservations } from '../../../../purchases/groups/owners.ts'
import type { Ports } from '../../../../purchases/ports.ts'
import { purchaseIn, purchaseRecords } from '../../../../purchases/groups/records.ts'
import { finishPurchase } from '../../../../purchases/request/finish.ts'
import { CLAIM_SECONDS } from '../../../../purchases/timing.ts'
import type { Deadline } from '../../../../common/deadline.ts'
import type { Outcome } from '../../../../common/errors.ts'
import type { ItemId } from '../../../../common/ids.ts'
import { allOf } from '../../../../common/ledger/entries.ts'
import { isRefundOpen } from '../../../../common/purchase-states.ts'
import type { CustomersCommand } from '../../../../db-customers/calls.ts'
import { refunds } from '../../../../db-customers/refunds/tables.ts'
import type { Order__Output } from '../../../../db-products/api.ts'
import { customersService } from '../../../../db-customers/service.ts'
import type { ProductsCommand } from '../../../../db-products/calls.ts'
import { releaseDue } from '../../../../db-products/ledger/releases.ts'
import { balances, creditNotes } from '../../../../db-products/ledger/tables.ts'
import { orderMessage } from '../../../../db-products/orders/messages.ts'
import { asDecided } from '../../../../db-products/orders/queries.ts'
import { groupVersionTable } from '../../../../replication/state-machine/state-tables.ts'
import { sellerOrders } from '../../../../db-products/orders/tables.ts'
import { productsService } from '../../../../db-products/service.ts'
import { groupTimeTable } from '../../../../replication/state-machine/state-tables.ts'
import type { Customers, ProductGroup } from '../../../../roles/server/groups.ts'
import { customersAnswers, productsAnswers } from '../answers.ts'
import { auditAfter } from '../audit.ts'
import type { PlantedBug } from '../bugs.ts'
import { type Answers, applyToCustomers, applyToProducts, Group, upgrade } from '../group.ts'
import { sumOf } from '../money/expected.ts'
import { call, type ModelServer, type Network, type Service } from '../network.ts'
import { recipientOf } from '../orders/ledger.ts'
import { createPaymentsModel } from '../payments.ts'
import { tokenOf } from '../scenario.ts'
import { category } from '../watch.ts'
import { ids, itemOf } from './doors.ts'
import type { Sale } from './model/deeds.ts'

const nowMs = 1_700_000_000_000
const currency = { currency: 'USD', currencyDecimals: 2 }

const theOrder: Answers[string] = (tables) =>
  tables.all(sellerOrders).map((order) => ({ ...order, parts: [], found: 1 }))

const answers: Answers = {
  ...productsAnswers,
  'orders seller_id undefined  000100': theOrder,
  'orders undefined undefined  000100': theOrder,
  'credit notes': (tables) => tables.all(creditNotes).filter((note) => !note.is_reversal),
  reversals: (tables) => tables.all(creditNotes).filter((note) => note.is_reversal),
}

type MarketOptions = {
  readonly commissionPpm: number
  readonly isRefundGood: (reference: string) => boolean
  readonly bug: PlantedBug | undefined
  readonly complain: (problem: string) => void
  /** After each command of the products group. */
  readonly applied: (outcome: Outcome<unknown>, body: ProductsCommand) => void
  /** After each command of the customers group. */
  readonly recorded: () => void
}

export type Market = ReturnType<typeof createMarket>

/** Without holding time, so the seller may be paid whatever is not held. */
export function createMarket(network: Network, options: MarketOptions) {
  const { commissionPpm, isRefundGood, bug, complain, applied, recorded } = options
  const payments = createPaymentsModel({ isCardGood: () => true, isRefundGood })
  const common = { groupTimeMs: () => nowMs, complain }
  const audit = (body: { type: string }): void =>
    auditAfter(body, { customers, groups: [products], payments, currency }).forEach(complain)
  const customers: Group<CustomersCommand> = new Group<CustomersCommand>({
    ...common,
    apply: applyToCustomers,
    answers: customersAnswers,
    service: customersService,
    applied(body) {
      recorded()
      audit(body)
    },
  })
  const apply = bug?.products?.(applyToProducts) ?? applyToProducts
  const terms = { commissionPpm, holdMs: 0 }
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
      tellOperator(_, details) {
        const [, declined] = /^Refund (\S+) of .* has failed \(DECLINED\)/.exec(details) ?? []
        if (declined === undefined || isRefundGood(declined)) complain(details)
      },
      clock: server,
      random: network.random,
    }
  }

  /** The products group without the network, for looking at the result. */
  const reader = products.clientOver<ProductGroup>((_, effect) => effect())

  return { customers, products, payments, reader, reachedFrom, portsFrom }
}

export const totalsOf = ({ products }: Market) => allOf(products.tables.all(balances)[0]?.totals)

/** The order as the servers get it. Undefined before the sale. */
export function shownOrder({ products }: Market): Order__Output | undefined {
  const [row] = products.tables.all(sellerOrders)
  const group_version = products.tables.all(groupVersionTable)[0]?.version ?? null
  return row && orderMessage(asDecided({ ...row, parts: [], group_version }), currency.currency)
}

export function isFinished({ customers, products }: Market): boolean {
  return (
    products.tables.all(sellerOrders).every(({ is_due }) => !is_due) &&
    customers.tables.all(refunds).every(({ state }) => !isRefundOpen(state))
  )
}

const card = { name: 'A', number: '4242424242424242', expiration: '12/99', securityCode: '123' }

export const itemNames = ['Mug', 'Lamp', 'Book']

/** The seller's own tax rate is that of the first line. Items name theirs only if it differs. */
async function putUp({ products }: Market, { lines }: Sale): Promise<void> {
  const { sellerId } = ids
  const usualPpm = lines[0]?.taxPpm ?? 0
  const legal = { name: 'Miller Ltd', addressLines: ['1 Quay'], taxId: '', taxPpm: usualPpm }
  await products.apply({ type: 'setLegalDetails', sellerId, legal })
  for (const [place, { price, quantity, taxPpm }] of lines.entries()) {
    const item = { sellerId, name: itemNames[place] ?? '', category, keywords: [], price, quantity }
    const own = taxPpm !== usualPpm && { details: { taxRate: `${taxPpm / 10_000}%` } }
    await products.apply({ type: 'createItem', ...item, ...own, condition: 'new' })
  }
}

export async function buy(market: Market, sale: Sale, server: ModelServer): Promise<void> {
  const { customers, products } = market
  const { first, further } = sale
  const { sellerId, purchaseId, buyerId: accountId } = ids
  const token = tokenOf(0)
  const tokenHash = token.toString('hex')
  await putUp(market, sale)
  const zones = [{ countries: ['US'], first, further, freeFrom: undefined }]
  await products.apply({ type: 'setShipping', sellerId, zones, pickup: [] })
  const names = { username: 'ann', usernameKey: 'ann', name: 'Ann', passwordHash: '$argon2id$' }
  const limits = { address: '', limit: 0, windowSeconds: 60, tier: undefined }
  await customers.apply({ type: 'createAccount', role: 'buyer', ...names, ...limits })
  const session = { accountId, tokenHash, idleTimeoutSeconds: 300, hasBase: true } as const
  await customers.apply({ type: 'createSession', role: 'buyer', ...session })
  for (const [place, { quantity, price }] of sale.lines.entries()) {
    const itemId = itemOf(place) as ItemId
    const line = { itemId, quantity, price: { amount: price, currency: 'USD' } }
    await customers.apply({ type: 'addToCart', tokenHash, ...line, available: quantity })
  }
  const address = { addressId: 'a', recipient: recipientOf(0, 'US') }
  await customers.apply({ type: 'setDelivery', tokenHash, pickup: [], ...address })
  const deadline = { atUnixMs: Infinity }
  const client = market.reachedFrom(server).customers
  const write = (requestId: string) => {
    return { context: { requestId, fingerprint: '', keepForADay: true }, tokenHash: token }
  }
  const lines = sale.lines.map(({ quantity }, place) => ({ itemId: itemOf(place), quantity }))
  const amount = first + further * (sumOf(lines, ({ quantity }) => quantity) - 1)
  const postage = [{ sender: '1', amount, lines }]
  await client.acceptCartPrices({ ...write('accept'), prices: [], postage }, { deadline })
  const claim = { purchaseId, claimedBy: server.name, claimSeconds: CLAIM_SECONDS }
  const opening = { ...write('open'), ...claim, cardLast4: '4242', cardTag: '4242aa' }
  await finishPurchase({
    purchase: purchaseIn(await client.openPurchase(opening, { deadline })),
    claimedBy: server.name,
    card,
    permit: { queue: undefined, end: () => undefined },
    ports: market.portsFrom(server),
    report: () => undefined,
    deadline: { ...deadline, requestId: 'buy' },
  })
}
