/**
 * The marketplace of one run: both groups with their real services and apply code, a model of the
 * payment service, and the ports of purchases over a network with faults.
 */
import type { Ports } from '../../../purchases/ports.ts'
import { reservations } from '../../../purchases/groups/owners.ts'
import { purchaseRecords } from '../../../purchases/groups/records.ts'
import type { Deadline } from '../../../common/deadline.ts'
import type { Currency } from '../../../common/money.ts'
import { groupNumbers } from '../../../common/product-groups.ts'
import { seededRandom } from '../../../common/random.ts'
import type { CustomersCommand } from '../../../db-customers/calls.ts'
import { customersService } from '../../../db-customers/service.ts'
import type { ProductsCommand } from '../../../db-products/calls.ts'
import { productsService } from '../../../db-products/service.ts'
import type { Customers, ProductGroup } from '../../../roles/server/groups.ts'
import { customersAnswers, productsAnswers } from './answers.ts'
import { auditAfter } from './audit.ts'
import type { PlantedBug } from './bugs.ts'
import { applyInGroup, applyToCustomers, Group, upgrade } from './group.ts'
import { Payers } from './hosted/payers.ts'
import { ModelStripe } from './hosted/stripe.ts'
import { checkCapture, checkWaiting } from './hosted/verdict.ts'
import { Accountant } from './money/accountant.ts'
import { Operators } from './money/operators.ts'
import { type MoneyPlan, moneyPlanOf } from './money/plan.ts'
import { call, type Faults, type ModelServer, type Network, type Service } from './network.ts'
import { Ledger } from './orders/ledger.ts'
import { createPaymentsModel, type Takings } from './payments.ts'
import { checkPickups } from './pickups/verdict.ts'
import { cartOf, groupOfSeller, reviewSeconds, type Scenario } from './scenario.ts'
import { Stores } from './stores/stores.ts'
import { VirtualTime } from './virtual-time.ts'
import { type Owners, Watch } from './watch.ts'

/** Group time is Unix time; any moment will do. */
const epochMs = 1_700_000_000_000
/** Afterwards no call fails. Delayed messages may still arrive. */
export const faultsUntilMs = 25_000

export type World = {
  readonly scenario: Scenario
  readonly network: Network
  readonly customers: Group<CustomersCommand>
  readonly groups: readonly Group<ProductsCommand>[]
  /** The first of them. It has the stores. */
  readonly products: Group<ProductsCommand>
  readonly owners: Owners
  /** Of the provider that the scenario uses. */
  readonly payments: Takings
  /** Only with Stripe. */
  readonly payers: Payers | undefined
  readonly watch: Watch
  readonly stores: Stores
  readonly ledger: Ledger
  readonly money: MoneyPlan
  readonly currency: Currency
  readonly accountant: Accountant
  readonly operators: Operators
  groupTimeMs(): number
  /** The customers group, as `server` reaches it. */
  customersFrom(server: ModelServer): Customers
  groupsFrom(server: ModelServer): ProductGroup[]
  /** What purchases need, as `server` reaches it. */
  portsFrom(server: ModelServer): Ports
}

type WorldOptions = { readonly bug: PlantedBug | undefined; readonly onSold: () => void }

export function createWorld(scenario: Scenario, { bug, onSold }: WorldOptions): World {
  const random = seededRandom(scenario.seed)
  const time = new VirtualTime(random)
  const { mishapRate, outages, forgets } = scenario
  const faults: Faults = { mishapRate, outages, untilMs: faultsUntilMs }
  const network = { time, random, faults }
  const { stepMs, firstStepAtMs } = scenario.groupTime
  const groupTimeMs = () => epochMs + Math.floor((time.nowMs() - firstStepAtMs) / stepMs) * stepMs
  const owners: Owners = { all: (table) => groups.flatMap(({ tables }) => tables.all(table)) }
  const watch: Watch = new Watch(
    () => ({ customers: customers.tables, products: owners }),
    scenario.queueMax,
  )
  const stores: Stores = new Stores(() => world)
  const complain = (problem: string): void => watch.complain(problem)
  const ledger = new Ledger(complain)
  const money = { ...moneyPlanOf(scenario.seed), ...scenario.money }
  const { currency, terms } = money
  const accountant = new Accountant(money, complain)
  const audit = (body: CustomersCommand | ProductsCommand): void =>
    auditAfter(body, { customers, groups, payments, currency }).forEach(complain)

  const customers: Group<CustomersCommand> = new Group<CustomersCommand>({
    apply: bug?.customers?.(applyToCustomers) ?? applyToCustomers,
    answers: customersAnswers,
    groupTimeMs,
    forgets,
    service: customersService,
    applied(body, outcome) {
      watch.customersApplied(body, outcome)
      ledger.customersApplied(body, outcome, customers.tables)
      audit(body)
      payers?.look()
      for (const problem of payers ? checkWaiting(world, payers) : []) complain(problem)
    },
    complain,
  })
  if (!scenario.hasOldCustomers) upgrade(customers.tables)
  const groups = groupNumbers(scenario.orders?.groups ?? 1).map((number) => {
    const apply = accountant.watching(
      bug?.products?.(applyInGroup(number)) ?? applyInGroup(number),
      () => time.nowMs() >= money.ledgerFromMs,
    )
    const group: Group<ProductsCommand> = new Group<ProductsCommand>({
      apply(newest, tables, atMs) {
        const isOld = newest.type === 'confirm' && time.nowMs() < (scenario.ordersFromMs ?? 0)
        const body = isOld ? { ...newest, makesOrders: undefined } : newest
        return ledger.watch(body, group.tables, () => apply(body, tables, atMs))
      },
      answers: productsAnswers,
      groupTimeMs,
      forgets,
      service: (parts) => productsService(parts, { currency: currency.currency, terms }, number),
      applied(body, outcome) {
        watch.productsApplied(body, outcome)
        stores.check(body)
        for (const problem of checkPickups(world, group.tables, { body, outcome }))
          complain(problem)
        audit(body)
        if (body.type === 'confirm') onSold()
      },
      complain,
    })
    return group
  })
  const sellers = [1, 2].map((id) => {
    return { id, group: groups[groupOfSeller(scenario, id) - 1] as Group<ProductsCommand> }
  })
  const operators = new Operators(money, { groups, sellers, complain })
  const charged = (id: string, amount: number): void =>
    watch.charged(id, { amount, postage: ledger.postageOf(id) })
  const mock = createPaymentsModel({
    isCardGood: (id) => cartOf(scenario, id).isCardGood,
    isRefundGood(id) {
      const number = Number(
        id
          .replace(/-p\d+$/, '')
          .split('-')
          .at(-1),
      )
      if (!id.startsWith('r-')) return number !== scenario.orders?.declined
      return cartOf(scenario, id).refunds[number]?.isGood === true
    },
    onApproved: (id, { amount }) => charged(id, amount),
    bug: bug?.payments,
  })
  const { hosted } = scenario
  const stripe: ModelStripe | undefined =
    hosted &&
    new ModelStripe({
      network,
      currency,
      seed: scenario.seed,
      faultRate: hosted.faultRate,
      bug: bug?.stripe,
      onCaptured(id, amount) {
        charged(id, amount)
        for (const problem of checkCapture(world, id)) complain(problem)
      },
      onWebhook: (webhook) => payers?.deliver(webhook),
    })
  const payers: Payers | undefined = hosted && stripe && new Payers(hosted, stripe, () => world)
  const payments: Takings = stripe ?? mock

  const carrier =
    (from: ModelServer, to: Service) =>
    <T>(deadline: Deadline, effect: () => T | Promise<T>): Promise<T> =>
      call(network, { from, to, deadline, effect })
  const customersFrom = (server: ModelServer) =>
    customers.clientOver<Customers>(carrier(server, 'customers'))
  const groupsFrom = (server: ModelServer) =>
    groups.map((group, place) =>
      group.clientOver<ProductGroup>(carrier(server, place === 0 ? 'products' : 'second products')),
    )

  const world: World = {
    scenario,
    stores,
    groupTimeMs,
    network,
    customers,
    groups,
    products: groups[0] as Group<ProductsCommand>,
    owners,
    ledger,
    money,
    currency,
    accountant,
    operators,
    groupsFrom,
    payments,
    payers,
    watch,
    customersFrom,
    portsFrom: (server) => {
      const pay = carrier(server, 'payments')
      const client = mock.clientOver((by, effect) => pay(by ?? { atUnixMs: Infinity }, effect))
      const ports: Ports = {
        records: purchaseRecords(customersFrom(server)),
        reservations: reservations(
          groupsFrom(server),
          undefined,
          undefined,
          undefined,
          scenario.pickups?.rules,
        ),
        payments: {
          ...client,
          processPayment: (request, deadline) => {
            watch.asked(server.name, request.reference)
            return client.processPayment(request, deadline)
          },
        },
        hosted: stripe?.clientOf(server),
        screen: async ({ id }) => {
          const { rules, approvesAtLimit } = cartOf(scenario, id)
          const verdict = rules[server.name.startsWith('recovery') ? 1 : 0]
          if (verdict === 'none') return undefined
          const rule = { verdict, rule: 'a rule', lackedFacts: false, approvesAtLimit }
          return { screening: { ...rule, decidedBy: '', note: '' }, reviewSeconds }
        },
        boughtTogether: () => [],
        tellOperator: (id, details) => {
          // The network brings faults, but nobody meddles with the payment of a purchase.
          if (details.includes('but the payment service has'))
            watch.complain(`P20: ${id} is a false alarm: ${details}`)
        },
        clock: server,
        random,
      }
      return bug?.ports?.(ports, server) ?? ports
    },
  }
  return world
}
