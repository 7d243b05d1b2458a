/**
 * Three marketplaces in one process: the real groups, purchases and consortium, with real
 * signatures, over the network of ../network.ts. Only the payment service and the feed are models.
 */
import { reservations } from '../../../../purchases/groups/owners.ts'
import type { Ports } from '../../../../purchases/ports.ts'
import { purchaseRecords } from '../../../../purchases/groups/records.ts'
import type { Deadline } from '../../../../common/deadline.ts'
import { AppError } from '../../../../common/errors.ts'
import { groupNumbers, groupOfItem, productGroupName } from '../../../../common/product-groups.ts'
import { seededRandom } from '../../../../common/random.ts'
import type { CustomersCommand } from '../../../../db-customers/calls.ts'
import { customersService } from '../../../../db-customers/service.ts'
import type { Page } from '../../../../db-products/api.ts'
import type { ProductsCommand } from '../../../../db-products/calls.ts'
import { booksOver } from '../../../../db-products/groups/books.ts'
import { showItem } from '../../../../db-products/items/feed.ts'
import { items } from '../../../../db-products/items/tables.ts'
import { productsService } from '../../../../db-products/service.ts'
import { oldCommand } from '../../../integration/upgrade/old-commands.ts'
import { answerPartner } from '../../../../integrations/consortium/answer.ts'
import { joinConsortium } from '../../../../integrations/consortium/consortium.ts'
import type { Home, Send } from '../../../../integrations/consortium/link.ts'
import {
  type Answer,
  identityOf,
  type Request,
} from '../../../../integrations/consortium/signatures.ts'
import type { Customers, ProductGroup } from '../../../../roles/server/groups.ts'
import { customersAnswers, productsAnswers } from '../answers.ts'
import { auditAfter } from '../audit.ts'
import { type Apply, applyInGroup, applyToCustomers, type Carry, Group, upgrade } from '../group.ts'
import { Payers, type Surroundings } from '../hosted/payers.ts'
import { ModelStripe } from '../hosted/stripe.ts'
import { checkCapture } from '../hosted/verdict.ts'
import { Accountant } from '../money/accountant.ts'
import { Operators } from '../money/operators.ts'
import { moneyPlanOf } from '../money/plan.ts'
import { call, type Faults, ModelServer, type Service } from '../network.ts'
import { createPaymentsModel, type Takings } from '../payments.ts'
import { VirtualTime } from '../virtual-time.ts'
import type { PlantedBug } from './bugs.ts'
import { Killer, MortalServer } from './killer.ts'
import { withLie } from './lies.ts'
import { groupCounts, type Name, names, owners, type Scenario } from './scenario.ts'

/** All catalogues are copied by then, and the story begins. */
export const beginMs = 11_000

const identities = new Map(names.map((name) => [name, identityOf(name, `the secret of ${name}`)]))

type BooksClient = Parameters<typeof booksOver>[0]

export type Market = ReturnType<World['open']>

/** What is checked while the run goes on (verdict.ts). */
type Checks = {
  checkCharge(world: World, name: Name, id: string, amount: number): void
  checkLimit(world: World, name: Name): void
}

export class World {
  readonly scenario: Scenario
  readonly problems = new Set<string>()
  /** All that was sent about purchases, whether it has arrived or not. */
  readonly sent: { readonly to: Name; readonly request: Request }[] = []
  readonly network
  readonly killer = new Killer()
  readonly markets: Readonly<Record<Name, Market>>
  readonly #bug: PlantedBug | undefined
  readonly #checks: Checks
  #numbers = 0

  constructor(scenario: Scenario, bug: PlantedBug | undefined, checks: Checks) {
    this.scenario = scenario
    this.#bug = bug
    this.#checks = checks
    const random = seededRandom(scenario.seed)
    const faults: Faults = { mishapRate: 0, outages: [], untilMs: 0 }
    this.network = { time: new VirtualTime(random), random, faults }
    this.markets = { sud: this.open('sud'), nord: this.open('nord'), est: this.open('est') }
  }

  newNumber(): number {
    this.#numbers += 1
    return this.#numbers
  }

  readonly complain = (problem: unknown): void => void this.problems.add(String(problem))

  /** Operational errors are part of the game. */
  readonly report = (error: unknown): void => {
    if (error !== undefined && !(error instanceof AppError)) this.complain(error)
  }

  open(name: Name) {
    const { scenario, complain } = this
    const groupTimeMs = () => Math.floor(this.network.time.nowMs() / 5_000) * 5_000
    const shared = { groupTimeMs, complain, forgets: scenario.forgets }
    // Partners share the currency, and nothing else.
    const { currency } = moneyPlanOf(scenario.seed)
    const money = { ...moneyPlanOf(scenario.seed + names.indexOf(name)), currency }
    const context = { currency: currency.currency, terms: money.terms }
    const accountant = new Accountant(money, complain)
    const hasLedger = (): boolean => this.network.time.nowMs() >= beginMs + money.ledgerFromMs
    const audit = (body: CustomersCommand | ProductsCommand): void =>
      auditAfter(body, { customers, groups, payments, currency }).forEach(complain)
    const customers: Group<CustomersCommand> = new Group<CustomersCommand>({
      ...shared,
      apply: this.#bug?.customers?.(applyToCustomers) ?? applyToCustomers,
      answers: customersAnswers,
      service: customersService,
      applied(body): void {
        audit(body)
        payers?.look()
      },
    })
    upgrade(customers.tables)
    const groups = groupNumbers(groupCounts[name]).map(
      (number): Group<ProductsCommand> =>
        new Group<ProductsCommand>({
          ...shared,
          apply: accountant.watching(this.#applyIn(name, number), hasLedger),
          answers: productsAnswers,
          service: (parts) => productsService(parts, context, number),
          applied: (body): void => {
            if (body.type === 'holdUnits') this.#checks.checkLimit(this, name)
            audit(body)
          },
        }),
    )
    const mock = createPaymentsModel({
      isCardGood: (id) => scenario.carts[Number(id.slice(2))]?.isCardGood === true,
      onApproved: (id, { amount }): void => this.#checks.checkCharge(this, name, id, amount),
    })
    const payers: Payers | undefined = this.#payersAt(name, { customers, currency, groupTimeMs })
    const payments: Takings = payers?.stripe ?? mock
    const partners = names
      .filter((other) => other !== name)
      .map((other) => {
        const publicKey = identities.get(other)?.publicKey ?? ''
        return { name: other, urls: [other], publicKey, unitsMax: scenario.unitsMax }
      })
    const sellers = owners.flatMap(({ market, itemId }, place) => {
      const group = groups[groupOfItem(itemId) - 1]
      return market === name && group ? { id: place + 1, group } : []
    })
    const operators = new Operators(money, {
      groups,
      sellers,
      partner: partners[0]?.name,
      complain,
    })
    const business = { money, currency, accountant, operators, groupTimeMs }
    return { name, customers, groups, payments, mock, payers, partners, ...business }
  }

  #payersAt(
    name: Name,
    market: Pick<Surroundings, 'customers' | 'currency' | 'groupTimeMs'>,
  ): Payers | undefined {
    const { network, scenario, complain } = this
    const { hosted, seed } = scenario
    if (hosted === undefined) return undefined
    const stripe = new ModelStripe({
      network,
      seed,
      currency: market.currency,
      faultRate: hosted.faultRate,
      onCaptured: (id, amount): void => {
        this.#checks.checkCharge(this, name, id, amount)
        for (const problem of checkCapture(market, id)) complain(problem)
      },
      onWebhook: (webhook) => payers.deliver(webhook),
    })
    const portsFrom = (server: ModelServer): Ports => this.serverOf(name, server).ports
    const payers: Payers = new Payers(hosted, stripe, () => ({
      ...market,
      network,
      portsFrom,
      watch: { complain },
    }))
    return payers
  }

  #applyIn(name: Name, number: number): Apply<ProductsCommand> {
    const apply = this.#bug?.products?.(applyInGroup(number)) ?? applyInGroup(number)
    if (this.scenario.orders?.upgrading !== name) return apply
    return (body, ...rest) => apply(oldCommand(body, 11), ...rest)
  }

  /** One that the killer may get. */
  newServer(name: string, diesAfter?: number): ModelServer {
    const Server = this.scenario.orders?.isKilledAtEveryStep ? MortalServer : ModelServer
    return new Server(name, this.network.time, diesAfter)
  }

  #carrier(from: ModelServer, to: Service): Carry {
    return (deadline, effect) => call(this.network, { from, to, deadline, effect })
  }

  /** The marketplace, as one of its servers reaches it. */
  homeOf(name: Name, server: ModelServer): Home {
    const { groups, partners, currency } = this.markets[name]
    const send: Send = (url, request, { deadline }) => {
      const to = url as Name
      if (request.method !== 'GET') this.sent.push({ to, request })
      return this.#carrier(server, `${to} link`)(deadline, () => this.answer(to, request))
    }
    const home: Home = {
      self: identities.get(name) as Home['self'],
      ...currency,
      partners,
      partnerItemsMax: 100,
      books: groups.map((group, place) => {
        const carry = this.#carrier(server, `${name} ${productGroupName(place + 1)}`)
        const client = group.clientOver<BooksClient>(carry, group.service.others?.at(-1))
        return booksOver(this.killer.lyingInWait(client, server, `${name} ${place}`))
      }),
      feed: { read: ({ cursor }) => this.#readFeed(name, server, cursor) },
      send,
      clock: server,
      warn: (_partner, _message, error) => this.report(error),
    }
    return this.#bug?.home?.(home) ?? home
  }

  /** A server of its own answers each request. While there are mishaps, it may die meanwhile. */
  async answer(name: Name, request: Request, clockOffMs = 0): Promise<Answer> {
    const { time, random, faults } = this.network
    const dies = time.nowMs() < faults.untilMs && random.next() < faults.mishapRate
    const server = this.newServer(`${name} answers`, dies ? random.integer(1, 4) : undefined)
    const own = this.homeOf(name, server)
    const shop = this.shopOf(name, server)
    const home = {
      ...own,
      clock: {
        ...own.clock,
        steadyMs: () => server.steadyMs(),
        sleep: (ms: number) => server.sleep(ms),
        nowMs: () => time.nowMs() + clockOffMs,
      },
    }
    const honest = () =>
      answerPartner(home, request, { shop, deadline: { atUnixMs: time.nowMs() + 6_000 } })
    try {
      const { lie } = this.scenario
      return await (name === 'nord' && lie ? withLie(lie, { home, request, honest }) : honest())
    } catch (error) {
      this.report(error)
      return { status: 503, headers: {}, body: '' }
    }
  }

  /** Every page has all items, and comes when the owner's wait is over. */
  async #readFeed(name: Name, server: ModelServer, cursor: string): Promise<Page> {
    if (cursor !== '') await server.sleep(2_000)
    const { groups, currency } = this.markets[name]
    const shown = groups.flatMap(({ tables }) =>
      tables.all(items).flatMap((item) => showItem(item, currency.currency) ?? []),
    )
    const changes = shown.map((item) => {
      return {
        kind: 'item',
        op: 'UPDATE' as const,
        key: item.id,
        data: JSON.stringify(item),
        position: 0,
      }
    })
    return { changes, cursor: 'more', phase: 'CAUGHT_UP', position: 0 }
  }

  shopOf(name: Name, server: ModelServer) {
    const market = this.markets[name]
    const customers = market.customers.clientOver<Customers>(
      this.#carrier(server, `${name} customers`),
    )
    const groups = market.groups.map((group, place) =>
      group.clientOver<ProductGroup>(
        this.#carrier(server, `${name} ${productGroupName(place + 1)}`),
      ),
    )
    return {
      customers: this.killer.lyingInWait(customers, server, name),
      groups: groups.map((group) => this.killer.lyingInWait(group, server, name)),
    }
  }

  /** What a buyer server has. */
  serverOf(name: Name, server: ModelServer) {
    const market = this.markets[name]
    const consortium = joinConsortium(this.homeOf(name, server))
    const { customers, groups } = this.shopOf(name, server)
    const pay = this.#carrier(server, 'payments')
    const ports: Ports = {
      records: purchaseRecords(customers),
      reservations: reservations(groups, this.#bug?.partners?.(consortium) ?? consortium),
      payments: market.mock.clientOver((by: Deadline | undefined, effect) =>
        pay(by ?? { atUnixMs: Infinity }, async () => effect()),
      ),
      hosted: market.payers?.stripe.clientOf(server),
      screen: async () => undefined,
      boughtTogether: () => [],
      tellOperator: () => undefined,
      clock: server,
      random: this.network.random,
    }
    return { consortium, customers, ports: this.#bug?.ports?.(ports) ?? ports }
  }
}
