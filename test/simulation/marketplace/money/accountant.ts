/**
 * Keeps books of its own for one marketplace, from the commands and the rates of the story. After
 * each command it compares them with the sellers' ledgers. Each violation is a sentence.
 */
import type { Outcome } from '../../../../common/errors.ts'
import { HOUSE_SELLER } from '../../../../common/ids.ts'
import { allOf } from '../../../../common/ledger/entries.ts'
import type { PayoutState } from '../../../../common/ledger/payouts.ts'
import type { CommandNamed, ProductsCommand } from '../../../../db-products/calls.ts'
import { releaseDue } from '../../../../db-products/ledger/releases.ts'
import {
  balances,
  entries,
  type EntryRow,
  type PayoutRow,
  payouts,
} from '../../../../db-products/ledger/tables.ts'
import { type SellerOrderRow, sellerOrders } from '../../../../db-products/orders/tables.ts'
import {
  type ReportRow,
  reports,
  storeOrders,
  stores,
} from '../../../../db-products/stores/tables.ts'
import type { MemoryTables } from '../../../../replication/state-machine/memory-tables.fixture.ts'
import { groupTimeTable } from '../../../../replication/state-machine/state-tables.ts'
import { areSame } from '../audit.ts'
import { type Apply, upgrade } from '../group.ts'
import { Cashbook, type Cause } from '../pickups/cashbook.ts'
import { expectedWorth, type Facts, portion, sumOf, type Worth } from './expected.ts'
import type { MoneyPlan } from './plan.ts'

type Payout = { readonly amount: number; state: PayoutState }

class Seller {
  commissionPpm: number | undefined
  taxPpm = 0
  adjusted = 0
  paidIn = 0
  /** On cash that a till has reported too late for its order. */
  lateCommission = 0
  /** As it must be since the last comparison. */
  available = 0
  /** One was entered, and no payout has bounced since. The story always enters the same. */
  hasAccount = false
  /** By run. */
  readonly payouts = new Map<string, Payout>()

  inPayouts(wanted: PayoutState): number {
    return sumOf([...this.payouts.values()], ({ state, amount }) => (state === wanted ? amount : 0))
  }
}

/** What the accountant has seen last of a products group. */
type Seen = { atMs: number; rows: readonly unknown[]; entries: readonly EntryRow[] }

export class Accountant {
  /** By order. Those from before the ledger have none. */
  readonly facts = new Map<number, Facts>()
  /** By order, for those that are paid at pickup. */
  readonly cashbooks = new Map<number, Cashbook>()
  readonly reached = new Set<string>()
  paidToPartners = 0
  readonly #plan: MoneyPlan
  readonly #complain: (problem: string) => void
  readonly #sellers = new Map<number, Seller>()
  readonly #orders = new Set<number>()
  readonly #seen = new Map<MemoryTables, Seen>()
  readonly #locked = new Set<MemoryTables>()

  constructor(plan: MoneyPlan, complain: (problem: string) => void) {
    this.#plan = plan
    this.#complain = complain
  }

  seller(id: number): Seller {
    const seller = this.#sellers.get(id) ?? new Seller()
    this.#sellers.set(id, seller)
    return seller
  }

  /** `hasLedger`: false while sales are to be from before the ledger. */
  watching(apply: Apply<ProductsCommand>, hasLedger: () => boolean): Apply<ProductsCommand> {
    return async (newest, session, atMs) => {
      const tables = session as MemoryTables
      const isEarlier = (newest.type === 'confirm' || newest.type === 'settleHold') && !hasLedger()
      const body = isEarlier ? { ...newest, terms: undefined } : newest
      await this.moveTime(tables, atMs)
      // Time has cancelled what no store could deliver.
      for (const order of tables.all(sellerOrders)) this.#noteCash({ type: 'time' }, order)
      const known = body.type === 'takeReports' ? tables.all(reports) : []
      const outcome = await apply(body, tables, atMs)
      if (body.type === 'takeReports') this.#noteLateCash(body, known, tables)
      this.#note(body, outcome, tables)
      for (const order of tables.all(sellerOrders)) {
        this.#noteOrder(order, { isEarlier, atMs })
        this.#noteCash(body, order)
      }
      this.#check(tables, `after ${body.type}`)
      return outcome
    }
  }

  /** Does to the ledger what a replica does when group time moves. */
  async moveTime(tables: MemoryTables, atMs: number): Promise<void> {
    const seen = this.#seen.get(tables) ?? { atMs: -1, rows: [], entries: [] }
    if (atMs <= seen.atMs) return
    this.#seen.set(tables, { ...seen, atMs, rows: [] })
    upgrade(tables)
    const unused = { gap_from_ms: 0, gap_to_ms: 0, forgotten_ms: 0, corrected_ms: 0 }
    tables.put(groupTimeTable, { one: true, unix_ms: atMs, ...unused })
    while ((await releaseDue(tables, atMs)) === 'more');
    this.#check(tables, 'when time has passed')
  }

  noteRestore(tables: MemoryTables): void {
    this.#locked.add(tables)
  }

  /** Of the orders among these that are in the ledger. */
  worthOf(orders: readonly SellerOrderRow[], atMs = Infinity): Worth {
    const all = orders.flatMap((order) => {
      const facts = this.facts.get(order.id)
      if (facts === undefined) return []
      const cash = this.cashbooks.get(order.id)
      return cash ? cash.worthAt(facts.commissionPpm) : expectedWorth(order, facts, atMs)
    })
    const of = (name: keyof Worth): number => sumOf(all, (one) => one[name])
    return {
      goods: of('goods'),
      postage: of('postage'),
      commission: of('commission'),
      released: of('released'),
      atPickup: of('atPickup'),
    }
  }

  #note(body: ProductsCommand, outcome: Outcome<unknown>, tables: MemoryTables): void {
    if (body.type === 'recordSellerPayment') this.#notePayment(body, outcome.ok)
    if (!outcome.ok) return
    if (body.type === 'setCommission') this.seller(body.sellerId).commissionPpm = body.commissionPpm
    if (body.type === 'setLegalDetails') this.seller(body.sellerId).taxPpm = body.legal.taxPpm
    if (body.type === 'setBankAccount') this.seller(body.sellerId).hasAccount = true
    if (body.type === 'adjustBalance') this.seller(body.sellerId).adjusted += body.amount
    if (body.type === 'recordPartnerPayment') this.paidToPartners += body.payment.amount
    if (body.type === 'unlockPayouts') this.#locked.delete(tables)
    if (body.type !== 'markPayout') return
    const seller = this.seller(body.sellerId)
    const payout = seller.payouts.get(body.runId)
    if (payout === undefined || payout.state === body.state) return
    this.reached.add(`payout ${payout.state}, then ${body.state}`)
    payout.state = body.state
    if (body.state === 'bounced') seller.hasAccount = false
  }

  /** T26. Call it before the cashbooks follow the command. `known`: the reports before it. */
  #noteLateCash(
    { storeId: store_id, reports: sent }: CommandNamed<'takeReports'>,
    known: readonly ReportRow[],
    tables: MemoryTables,
  ): void {
    for (const { number, id, paid, order: part } of sent) {
      const isKnown = known.some((one) => one.store_id === store_id && one.id === id)
      if (!paid || !part || isKnown) continue
      const sellerId = tables.find(stores, { id: store_id })?.seller_id ?? HOUSE_SELLER
      const seller = this.seller(sellerId)
      const orderId = tables.find(storeOrders, { id: part.id })?.order_id ?? 0
      const { commissionPpm = this.#rateOf(sellerId) } = this.facts.get(orderId) ?? {}
      const paidTwice = this.cashbooks.get(orderId)?.paid ?? 0
      for (const line of tables.find(reports, { store_id, number, id })?.sold ?? []) {
        const goods = line.price * line.quantity - (line.isUnbooked ? paidTwice : 0)
        seller.lateCommission += portion(Math.max(0, goods), commissionPpm, 1_000_000)
      }
      if (seller.lateCommission > 0) this.reached.add('commission on late cash')
    }
  }

  #rateOf(sellerId: number): number {
    const { commissionPpm = this.#plan.terms.commissionPpm } = this.seller(sellerId)
    return sellerId === HOUSE_SELLER ? 0 : commissionPpm
  }

  /** J34. */
  #notePayment({ sellerId, amount }: CommandNamed<'recordSellerPayment'>, isTaken: boolean): void {
    const seller = this.seller(sellerId)
    const fits = amount > 0 ? amount <= -seller.available : -amount <= seller.paidIn
    const what = isTaken ? 'taken' : 'refused'
    this.#expect(fits === isTaken, `J34: a payment of ${amount} by seller ${sellerId} is ${what}`)
    this.reached.add(`${amount > 0 ? 'payment' : 'correction'} ${what}`)
    if (isTaken) seller.paidIn += amount
  }

  /** J31: the receipt has the tax rate of the hand-over. */
  #noteCash(body: Cause, order: SellerOrderRow): void {
    const [cash, facts] = [this.cashbooks.get(order.id), this.facts.get(order.id)]
    if (cash === undefined || facts === undefined) return
    const { taxPpm } = this.seller(order.seller_id ?? HOUSE_SELLER)
    if (!cash.isPaid) this.facts.set(order.id, { ...facts, taxPpm })
    cash.follow(body, order).forEach(this.#complain)
  }

  #noteOrder(order: SellerOrderRow, { isEarlier, atMs }: { isEarlier: boolean; atMs: number }) {
    const { id, seller_id, shipments } = order
    const { terms } = this.#plan
    if (!this.#orders.has(id) && seller_id !== null && !isEarlier) {
      const { taxPpm } = this.seller(seller_id)
      this.facts.set(id, { commissionPpm: this.#rateOf(seller_id), taxPpm, heldUntilMs: [] })
      if (order.at_pickup) this.cashbooks.set(id, new Cashbook(order, this.reached))
    }
    this.#orders.add(id)
    const ends = this.facts.get(id)?.heldUntilMs
    while (ends && ends.length < shipments.length) ends.push(atMs + terms.holdMs)
  }

  #check(tables: MemoryTables, when: string): void {
    const seen = this.#seen.get(tables) as Seen
    const [booked, orders] = [tables.all(entries), tables.all(sellerOrders)]
    const rows = [...booked, ...orders, ...tables.all(payouts), ...tables.all(balances)]
    if (areSame(rows, seen.rows)) return
    const isKept = seen.entries.every((entry) => booked.includes(entry))
    this.#expect(isKept, `M5: an entry has changed ${when}`)
    Object.assign(seen, { rows, entries: booked })
    for (const { kind } of booked) this.reached.add(`entry ${kind}`)
    const paid = tables.all(payouts).filter((payout) => this.#isNew(payout, tables))
    for (const id of new Set([...booked, ...orders].flatMap(({ seller_id }) => seller_id ?? []))) {
      const own = orders.filter(({ seller_id }) => seller_id === id)
      const isPaid = paid.some(({ seller_id }) => seller_id === id)
      this.#compare(id, { tables, worth: this.worthOf(own, seen.atMs), isPaid, when })
    }
  }

  /** M11, M12, M13. */
  #isNew({ run_id, seller_id, amount }: PayoutRow, tables: MemoryTables): boolean {
    const { payouts, hasAccount } = this.seller(seller_id)
    const [known, id] = [payouts.get(run_id), `${run_id}-${seller_id}`]
    this.#expect(amount === (known?.amount ?? amount), `M11: payout ${id} has another amount now`)
    if (known) return false
    payouts.set(run_id, { amount, state: 'open' })
    this.#expect(amount > 0 && seller_id !== HOUSE_SELLER, `M11: ${id} is a payout of ${amount}`)
    this.#expect(hasAccount, `M12: payout ${id} has no account that works`)
    this.#expect(!this.#locked.has(tables), `M13: payout ${id} is made after a restore`)
    return true
  }

  #compare(seller_id: number, { tables, worth, isPaid, when }: Comparison): void {
    const seller = this.seller(seller_id)
    const totals = allOf(tables.find(balances, { seller_id })?.totals)
    const { released, goods, postage, commission, atPickup } = worth
    const { adjusted, paidIn, lateCommission } = seller
    const [inTransit, paidOut] = [seller.inPayouts('open'), seller.inPayouts('paid')]
    const available = released + adjusted + paidIn - lateCommission - inTransit - paidOut
    const pending = goods + postage - commission - released - atPickup
    seller.available = available
    const earned = { goods, postage, commission: commission + lateCommission, adjusted }
    const wanted = { ...earned, inTransit, paidOut, pending, available, atPickup, paidIn }
    const has = (name: keyof typeof totals): string =>
      `${when}, seller ${seller_id} has ${totals[name]} as ${name}`
    for (const name of Object.keys(wanted) as (keyof typeof wanted)[]) {
      this.#expect(
        totals[name] === wanted[name],
        `${rules[name]}: ${has(name)}, not ${wanted[name]}`,
      )
    }
    this.#expect(!isPaid || available >= 0, `M11: seller ${seller_id} is paid too much`)
    if (isPaid && atPickup > 0) this.reached.add('payout beside pickups')
    if (totals.available < 0) this.reached.add('negative balance')
  }

  #expect(holds: boolean, problem: string): void {
    if (!holds) this.#complain(problem)
  }
}

type Comparison = {
  readonly tables: MemoryTables
  readonly worth: Worth
  /** This command has made a payout for the seller. */
  readonly isPaid: boolean
  readonly when: string
}

const rules = {
  goods: 'M8',
  postage: 'M8',
  commission: 'M6, M8',
  adjusted: 'M19',
  inTransit: 'M11',
  paidOut: 'M11, M12',
  pending: 'M7',
  available: 'M7',
  atPickup: 'J32',
  paidIn: 'J34',
}
