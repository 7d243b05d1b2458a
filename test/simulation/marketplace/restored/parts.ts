/**
 * The parts of a marketplace with one purchase: customers, two products groups and the payments.
 * Each remembers all its moments, and can be put back to any of them by itself.
 */
import { drive } from '../../../../purchases/drive.ts'
import { reservations as owners } from '../../../../purchases/groups/owners.ts'
import type { Ports, Verdict } from '../../../../purchases/ports.ts'
import { driveRefund, payDueRefund } from '../../../../purchases/drive-refund.ts'
import { purchaseRecords } from '../../../../purchases/groups/records.ts'
import type { PurchaseId } from '../../../../common/ids.ts'
import { isOpen } from '../../../../common/purchase-states.ts'
import { seededRandom } from '../../../../common/random.ts'
import { addresses } from '../../../../db-customers/addresses/tables.ts'
import type { CustomersCommand } from '../../../../db-customers/calls.ts'
import { purchases } from '../../../../db-customers/purchases/tables.ts'
import { refunds } from '../../../../db-customers/refunds/tables.ts'
import { customersService } from '../../../../db-customers/service.ts'
import type { ProductsCommand } from '../../../../db-products/calls.ts'
import { restoreLedger } from '../../../../db-products/ledger/restored.ts'
import { orderBooks } from '../../../../db-products/ledger/tables.ts'
import { restoreOrders } from '../../../../db-products/fulfilment/restored.ts'
import { sellerOrders } from '../../../../db-products/orders/tables.ts'
import { reservations } from '../../../../db-products/reservations/tables.ts'
import { sales } from '../../../../db-products/sales/tables.ts'
import { productsService } from '../../../../db-products/service.ts'
import { beforeRestore } from '../../../../db-products/stores/tables.ts'
import type { PurchaseBooks } from '../../../../operations/audit/checks/books.ts'
import type { Steps } from '../../../../operations/settle/steps.ts'
import { counters, nextNumber } from '../../../../replication/state-machine/counters.ts'
import { MemoryTables } from '../../../../replication/state-machine/memory-tables.fixture.ts'
import type { Customers, ProductGroup } from '../../../../roles/server/groups.ts'
import { customersAnswers, productsAnswers } from '../answers.ts'
import { applyInGroup, applyToCustomers, type Carry, Group, saleTerms, upgrade } from '../group.ts'
import { createPaymentsModel, type PaymentsModel } from '../payments.ts'

export const id = 'p1' as PurchaseId
export const addressId = 'home'
export const deadline = { atUnixMs: Number.POSITIVE_INFINITY }

/** Calling one puts its part back to that moment. */
export type Moment = () => void

export class Parts {
  readonly #shared = {
    groupTimeMs: () => 1_700_000_000_000,
    complain: (problem: string) => {
      throw new Error(problem)
    },
  }
  readonly customers = new Group<CustomersCommand>({
    ...this.#shared,
    apply: applyToCustomers,
    answers: customersAnswers,
    service: customersService,
    applied: () => this.remember(0),
  })
  readonly products = [1, 2].map(
    (number) =>
      new Group<ProductsCommand>({
        ...this.#shared,
        apply: applyInGroup(number),
        answers: productsAnswers,
        service: (context) => productsService(context, { currency: 'USD', terms: saleTerms }),
        applied: () => this.remember(number),
      }),
  )
  readonly payments: PaymentsModel = createPaymentsModel({
    isCardGood: () => this.isCardGood,
    isRefundGood: (): boolean => this.books().payment?.status === 'APPROVED',
  })
  /** Of customers, each products group, and the payments. */
  readonly moments: Moment[][] = [[], [], [], []]
  isRemembering = false
  isCardGood = true
  verdict: Verdict | undefined
  /** The call after these is not made, as if its process had died. */
  callsLeft = Number.POSITIVE_INFINITY
  readonly steps: Steps
  readonly ports: Ports

  constructor() {
    for (const { tables } of this.products) upgrade(tables)
    const carry = async <T>(_deadline: unknown, effect: () => T | Promise<T>): Promise<T> => {
      this.callsLeft -= 1
      if (this.callsLeft < 0) throw new Error('interrupted')
      return await effect()
    }
    // A refusal of one group does not wait for the others, whose next command must not overtake.
    let last: Promise<unknown> = Promise.resolve()
    const inTurn: Carry = (by, effect) => {
      const reply = last.then(() => carry(by, effect))
      last = reply.catch(() => undefined)
      return reply
    }
    this.steps = {
      customers: this.customers.clientOver<Customers>(carry),
      products: this.products.map((group) => group.clientOver<ProductGroup>(inTurn)),
      payments: this.payments.clientOver((by, effect) =>
        carry(by, effect).finally(() => this.remember(3)),
      ),
    }
    this.ports = {
      records: purchaseRecords(this.steps.customers),
      reservations: owners(this.steps.products),
      payments: this.steps.payments,
      screen: async () => this.verdict,
      boughtTogether: () => [],
      tellOperator: () => undefined,
      clock: { nowMs: () => 0, steadyMs: () => 0, sleep: () => new Promise(() => undefined) },
      random: seededRandom(1),
    }
  }

  remember(part: number): void {
    if (!this.isRemembering) return
    const group = [this.customers, ...this.products][part]
    const [tables, { ledger, repaid }] = [new MemoryTables(), this.payments]
    const [payment, given] = [ledger.get(id), [...repaid]]
    if (group !== undefined) tables.copyFrom(group.tables)
    this.moments[part]?.push(() => {
      if (group !== undefined) return group.restore(tables)
      ledger.clear()
      if (payment !== undefined) ledger.set(id, payment)
      repaid.splice(0, repaid.length, ...given)
    })
  }

  /** Makes each moment of the products groups what a restore would make of it. */
  async markAsRestored(): Promise<void> {
    for (const [place, { tables }] of this.products.entries()) {
      for (const moment of this.moments[place + 1]?.splice(0) ?? []) {
        moment()
        if (tables.all(counters).length > 0) await nextNumber('store_order', tables, 1_000)
        tables.put(counters, { name: beforeRestore.holds, value: this.#shared.groupTimeMs() })
        await restoreOrders(tables)
        await restoreLedger({ gap: 1_000, atMs: this.#shared.groupTimeMs() }, tables)
        this.remember(place + 1)
      }
    }
  }

  /** Puts a part back to the first of its moments that fits, and returns the books. */
  goBack(part: number, fits: (books: PurchaseBooks) => boolean): PurchaseBooks {
    for (const moment of this.moments[part] ?? []) {
      moment()
      if (fits(this.books())) return this.books()
    }
    throw new Error(`Part ${part} has no such moment`)
  }

  /** As the views of the audit have them. */
  books(): PurchaseBooks {
    const { amount = 0, payment } = this.payments.ledger.get(id) ?? {}
    const repaid = this.payments.repaid.map((one) => ({ ...one, amount: one.amount.amount }))
    const status = payment?.status ?? 'UNKNOWN'
    return {
      id,
      purchase: this.customers.tables.all(purchases)[0] ?? null,
      refunds: this.customers.tables.all(refunds),
      payment: status === 'UNKNOWN' ? null : { status, amount, currency: 'USD', refunds: repaid },
      groups: this.products.map(({ tables }) => ({
        reservation: tables.all(reservations)[0] ?? null,
        sales: tables.all(sales),
        trades: [],
        storeOrders: [],
        sellerOrders: tables.all(sellerOrders),
        orderBooks: tables.all(orderBooks),
        order: null,
        revision: null,
      })),
      lostAddresses: this.customers.tables.all(addresses).length === 0 ? [addressId] : [],
      nowMs: this.#shared.groupTimeMs(),
      currency: 'USD',
      decimals: 2,
    }
  }

  /** What the buyer servers do without a card. Rejects where they would try for ever. */
  async recover(): Promise<void> {
    const { ports } = this
    for (let round = 0; isOpen(this.books().purchase?.state ?? 'failed'); round += 1) {
      if (round === 3) throw new Error('The purchase never ends')
      await ports.records.admit({ id: 'next', count: 1, claimedBy: 'recovery' }, deadline)
      // One that needs no card goes on, under a claim that tells it that others were there before.
      for (const row of this.customers.tables.all(purchases).filter(({ checkout }) => checkout)) {
        this.customers.tables.put(purchases, { ...row, claim: row.claim + 1 })
      }
      await drive(await ports.records.get(id, deadline), { ports, deadline })
    }
    const open = await ports.records.listStalled({ idleMs: 0, limit: 10 }, deadline)
    for (const refund of open.refunds) await driveRefund(refund, ports, deadline)
    for (const due of await ports.reservations.listDueRefunds(10, deadline)) {
      await payDueRefund(due, ports, deadline)
    }
  }
}
