/** Tells the model of each deed when it reaches the order, and of what becomes of each refund. */
import type { Outcome } from '../../../../common/errors.ts'
import { type RefundRow, refunds } from '../../../../db-customers/refunds/tables.ts'
import type { Order__Output } from '../../../../db-products/api.ts'
import type { ProductsCommand } from '../../../../db-products/calls.ts'
import { itemOf } from './doors.ts'
import { Fairness } from './fairness.ts'
import { type Market, shownOrder, totalsOf } from './market.ts'
import type { Deed, Refund, Sale } from './model/deeds.ts'
import { Model } from './model/model.ts'
import { sum } from './model/sums.ts'
import { differencesAtEnd, type Ending, endingOf } from './verdict.ts'

export class Referee {
  readonly model: Model
  readonly problems: string[] = []
  readonly done = new Set<Deed>()
  /** The refunds that the payment service has declined. */
  readonly declined = new Set<string>()
  readonly #fairness = new Fairness((problem) => this.problems.push(problem))
  readonly #reached = new Set<string>()
  readonly #opened = new Set<string>()
  #order: Order__Output | undefined
  #recorded = 0

  constructor(sale: Sale) {
    this.model = new Model(sale)
  }

  get reached(): string[] {
    return [...this.#reached, ...this.#fairness.reached, ...this.model.repayments.events]
  }

  reach(state: string): void {
    this.#reached.add(state)
  }

  expect(holds: boolean, problem: string): void {
    if (!holds) this.problems.push(problem)
  }

  /** After each command of the products group. `deed`: the last one whose message has arrived. */
  applied(market: Market, { body, outcome, deed }: Applied): void {
    const [before, order] = [this.#order, shownOrder(market)]
    this.#order = order
    if (order === undefined || before === undefined) return
    if (body.type === 'countRefund' || body.type === 'closeOrderRefund') {
      const isDeclined = this.declined.has(body.refundId)
      this.model.repayments.ended(body.refundId, isDeclined)
    } else if (deed) {
      this.#hear(deed, outcome)
      this.#fairness.saw(deed, before, order)
      if (outcome.ok && deed.verb === 'operator records') this.#recorded += before.owed
    }
    const { available } = totalsOf(market)
    const { payable, owed } = this.model
    this.expect(available <= payable, `J16: ${available} can be paid out after ${body.type}`)
    this.expect(order.owed === owed, `R3: the order owes ${order.owed}, not ${owed}`)
    this.#fairness.checkAvailable(order, available)
  }

  #hear(deed: Deed, outcome: Outcome<unknown>): void {
    const { verb } = deed
    const isWaiting = !outcome.ok && /Try again in a minute/.test(JSON.stringify(outcome))
    if (isWaiting && this.model.repayments.isReversing) {
      this.reach('a deed must wait for a reversal')
      return
    }
    this.expect(!this.done.has(deed), `"${verb}" is done twice`)
    const { ok } = outcome
    this.expect(this.model.hear(deed) === ok, `"${verb}" is ${ok ? 'done' : 'refused'}, wrongly`)
    if (ok) this.done.add(deed)
    if (ok) this.reach(verb)
    else if (verb === 'bank gives back') this.reach('a late win must wait for a refund')
  }

  /** After each command of the customers group. R7: each refund is one that the model expects. */
  recorded({ customers }: Market): void {
    for (const row of customers.tables.all(refunds).filter(({ id }) => !this.#opened.has(id))) {
      this.#opened.add(row.id)
      const refund = this.#contentOf(row)
      const { repayments } = this.model
      const [has, due] = [refund, repayments.due].map((value) => JSON.stringify(value))
      const problem = `R7: ${row.id} has ${has}, but the model expects one of ${due}`
      this.expect(
        repayments.opened(row.id, refund, row.decision?.isPaidElsewhere === true),
        problem,
      )
    }
  }

  #contentOf({ lines, total, decision }: RefundRow): Refund {
    const ofLines = <Part extends { itemId: string }>(parts: readonly Part[] = []) =>
      this.model.goods.none.map((_, line) => parts.find(({ itemId }) => itemId === itemOf(line)))
    const money = ofLines(decision?.amounts).map((part) => part?.amount ?? 0)
    const units = ofLines(lines).map((part) => part?.quantity ?? 0)
    return { units, money, postage: total.amount - sum(money) }
  }

  async judge(market: Market): Promise<Ending> {
    const ending = await endingOf(market, shownOrder(market) as Order__Output, this.#recorded)
    this.#fairness.checkEnd(ending.order, ending.received)
    this.problems.push(...differencesAtEnd(ending, market, this.model))
    if (this.model.goods.totalLeft === 0) this.reach('all is refunded')
    if (ending.notes.some(({ taxes }) => taxes.length > 1)) this.reach('a note has several rates')
    return ending
  }
}

type Applied = {
  readonly body: ProductsCommand
  readonly outcome: Outcome<unknown>
  readonly deed: Deed | undefined
}
