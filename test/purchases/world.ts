/**
 * The marketplace of one run: both groups with their real services and apply code, a model of the
 * payment service, and the ports of purchases over a network with faults.
 */
import type { Ports } from '../../buyer/purchase/ports.ts'
import { reservations } from '../../buyer/purchase/owners.ts'
import { purchaseRecords } from '../../buyer/purchase/services.ts'
import type { Deadline } from '../../common/deadline.ts'
import { seededRandom } from '../../common/random.ts'
import type { CustomersCommand } from '../../db-customers/calls.ts'
import { customersService } from '../../db-customers/service.ts'
import type { ProductsCommand } from '../../db-products/calls.ts'
import { productsService } from '../../db-products/service.ts'
import type { Customers, ProductGroup } from '../../roles/server/groups.ts'
import { customersAnswers, productsAnswers } from './answers.ts'
import { auditAfter } from './audit.ts'
import type { PlantedBug } from './bugs.ts'
import { applyToCustomers, applyToProducts, Group } from './group.ts'
import { call, type Faults, type ModelServer, type Network, type Service } from './network.ts'
import { createPaymentsModel, type PaymentsModel } from './payments.ts'
import { cartOf, reviewSeconds, type Scenario } from './scenario.ts'
import { Stores } from './stores/stores.ts'
import { VirtualTime } from './virtual-time.ts'
import { Watch } from './watch.ts'

/** Group time is Unix time; any moment will do. */
const epochMs = 1_700_000_000_000
/** Afterwards no call fails. Delayed messages may still arrive. */
export const faultsUntilMs = 25_000

export type World = {
  readonly scenario: Scenario
  readonly network: Network
  readonly customers: Group<CustomersCommand>
  readonly products: Group<ProductsCommand>
  readonly payments: PaymentsModel
  readonly watch: Watch
  readonly stores: Stores
  groupTimeMs(): number
  /** The customers group, as `server` reaches it. */
  customersFrom(server: ModelServer): Customers
  /** What purchases need, as `server` reaches it. */
  portsFrom(server: ModelServer): Ports
}

export function createWorld(scenario: Scenario, bug: PlantedBug | undefined): World {
  const random = seededRandom(scenario.seed)
  const time = new VirtualTime(random)
  const { mishapRate, outages, forgets } = scenario
  const faults: Faults = { mishapRate, outages, untilMs: faultsUntilMs }
  const network = { time, random, faults }
  const { stepMs, firstStepAtMs } = scenario.groupTime
  const groupTimeMs = () => epochMs + Math.floor((time.nowMs() - firstStepAtMs) / stepMs) * stepMs
  const watch: Watch = new Watch(
    () => ({ customers: customers.tables, products: products.tables }),
    scenario.queueMax,
  )
  const stores: Stores = new Stores(() => world)
  const complain = (problem: string): void => watch.complain(problem)
  const audit = (body: CustomersCommand | ProductsCommand): void =>
    auditAfter(body, { customers, groups: [products], payments }).forEach(complain)

  const customers = new Group<CustomersCommand>({
    apply: bug?.customers?.(applyToCustomers) ?? applyToCustomers,
    answers: customersAnswers,
    groupTimeMs,
    forgets,
    service: customersService,
    applied(body, outcome) {
      watch.customersApplied(body, outcome)
      audit(body)
    },
    complain,
  })
  const products = new Group<ProductsCommand>({
    apply: bug?.products?.(applyToProducts) ?? applyToProducts,
    answers: productsAnswers,
    groupTimeMs,
    forgets,
    service: (parts) => productsService(parts, 'USD'),
    applied(body, outcome) {
      watch.productsApplied(body, outcome)
      stores.check(body)
      audit(body)
    },
    complain,
  })
  const payments = createPaymentsModel({
    isCardGood: (id) => cartOf(scenario, id).isCardGood,
    isRefundGood: (id) =>
      id.startsWith('store-order') ||
      cartOf(scenario, id).refunds[Number(id.split('-')[2])]?.isGood === true,
    onApproved: (reference, { amount }) => watch.charged(reference, amount),
    bug: bug?.payments,
  })

  const carrier =
    (from: ModelServer, to: Service) =>
    <T>(deadline: Deadline, effect: () => T | Promise<T>): Promise<T> =>
      call(network, { from, to, deadline, effect })
  const customersFrom = (server: ModelServer) =>
    customers.clientOver<Customers>(carrier(server, 'customers'))

  const world: World = {
    scenario,
    stores,
    groupTimeMs,
    network,
    customers,
    products,
    payments,
    watch,
    customersFrom,
    portsFrom: (server) => {
      const pay = carrier(server, 'payments')
      const client = payments.clientOver((by, effect) => pay(by ?? { atUnixMs: Infinity }, effect))
      const ports: Ports = {
        records: purchaseRecords(customersFrom(server)),
        reservations: reservations([
          products.clientOver<ProductGroup>(carrier(server, 'products')),
        ]),
        payments: {
          ...client,
          processPayment: (request, deadline) => {
            watch.asked(server.name, request.reference)
            return client.processPayment(request, deadline)
          },
        },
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
