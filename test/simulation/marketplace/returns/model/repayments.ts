/**
 * Who pays each refund: the payment service, the bank with a lost dispute, or the operator in
 * another way (R3, R6, R10, J16).
 */
import { isDeepStrictEqual } from 'node:util'
import type { Deed, Refund, Verb } from './deeds.ts'
import type { Goods } from './goods.ts'
import { beyond, isEmpty, least, spread, sum, together, totalOf, without } from './sums.ts'

type Payer = 'service' | 'bank' | 'operator' | 'reversal'

/** It learns its `id` when a server opens it. */
type Due = { readonly refund: Refund; readonly payer: Payer; id?: string }

const newsAfter: Readonly<Record<Repayments['dispute'], readonly Verb[]>> = {
  none: ['bank disputes', 'bank takes back'],
  won: ['bank disputes', 'bank takes back'],
  open: ['bank takes back', 'bank gives back'],
  lost: ['bank gives back'],
  settled: ['bank gives back'],
}

export class Repayments {
  /** The sum of the refunds that have failed. */
  owed: Refund
  dispute: 'none' | 'open' | 'won' | 'lost' | 'settled' = 'none'
  /** What each has paid, once nothing is due. */
  readonly paidBy = { service: 0, bank: 0, operator: 0 }
  readonly events = new Set<string>()
  readonly #goods: Goods
  #due: Due[] = []
  #seenAtMs = 0
  #unused = 0
  /** What the lost dispute has paid for, and the part of it that is charged to the seller. */
  #setOff: Refund
  #charge: Refund

  constructor(goods: Goods) {
    this.#goods = goods
    this.owed = this.#setOff = this.#charge = goods.nothing
  }

  get isHeld(): boolean {
    return this.dispute === 'open' || this.dispute === 'lost'
  }

  get isOwing(): boolean {
    return !isEmpty(this.owed)
  }

  get isReversing(): boolean {
    return this.#due.some(({ payer }) => payer === 'reversal')
  }

  get due(): readonly Refund[] {
    return this.#due.map(({ refund }) => refund)
  }

  #list(refund: Refund, payer: Payer): void {
    if (isEmpty(refund)) return
    this.#due.push({ refund, payer })
    if (payer === 'reversal') this.paidBy.bank += totalOf(refund)
    else this.paidBy[payer] += totalOf(refund)
  }

  /** A lost dispute pays first. What it cannot pay comes from the lines first. */
  pay(refund: Refund): void {
    const covered = Math.min(this.#unused, totalOf(refund))
    if (covered === 0) {
      this.#list(refund, 'service')
      return
    }
    const rest = totalOf(refund) - covered
    const ofLines = Math.min(rest, sum(refund.money))
    const money = spread(ofLines, refund.money)
    const real = { ...this.#goods.nothing, money, postage: rest - ofLines }
    this.#unused -= covered
    this.#setOff = together(this.#setOff, without(refund, real))
    this.#list(without(refund, real), 'bank')
    this.#list(real, 'service')
    this.events.add(rest > 0 ? 'a dispute pays a part of a refund' : 'a dispute pays a refund')
  }

  /** Takes that out of what is owed, for a refund that pays it anew. */
  cover(some: Refund = this.owed): Refund {
    this.owed = without(this.owed, some)
    return some
  }

  /** J13: those of these units whose refund has failed. They bear any reduction of that refund. */
  owedOf(wanted: Refund['units']): Refund {
    const units = least(wanted, this.owed.units)
    const lacking = beyond(this.#goods.priceOf(this.owed.units), this.owed.money)
    return { units, money: beyond(this.#goods.priceOf(units), lacking), postage: 0 }
  }

  repeat(isRecorded: boolean): boolean {
    if (isEmpty(this.owed)) return false
    if (isRecorded) this.#list(this.cover(), 'operator')
    else this.pay(this.cover())
    return true
  }

  /** R7: false unless the model has decided just such a refund. */
  opened(id: string, refund: Refund, isPaidElsewhere: boolean): boolean {
    const due = this.#due.find(
      (one) =>
        one.id === undefined &&
        (one.payer !== 'service') === isPaidElsewhere &&
        isDeepStrictEqual(one.refund, refund),
    )
    if (due) due.id = id
    return due !== undefined
  }

  ended(id: string, isDeclined: boolean): void {
    const due = this.#due.find((one) => one.id === id)
    this.#due = this.#due.filter((one) => one !== due)
    if (due === undefined || !isDeclined) return
    this.owed = together(this.owed, due.refund)
    this.paidBy.service -= totalOf(due.refund)
    this.events.add('a refund fails')
    if (this.#unused > 0) this.pay(this.cover())
  }

  /** False: the bank's news must be refused for now. News that is out of date changes nothing. */
  hearBank({ verb, money, seenAtMs }: Deed): boolean {
    const { dispute } = this
    const isOutOfDate = dispute === 'open' ? seenAtMs < this.#seenAtMs : seenAtMs <= this.#seenAtMs
    if (isOutOfDate || !newsAfter[dispute].includes(verb)) return true
    if (verb === 'bank takes back') this.#lose(money)
    else if (verb === 'bank disputes') this.dispute = 'open'
    else if (isEmpty(this.#setOff) || this.#due.length === 0) this.#win()
    else return false
    this.#seenAtMs = seenAtMs
    return true
  }

  #lose(amount: number): void {
    const goods = this.#goods
    if (this.events.has('a late win')) this.events.add('a dispute is lost again')
    if (!isEmpty(this.owed)) this.events.add('a dispute pays a failed refund')
    this.#unused = amount
    this.pay(this.cover())
    this.pay(together(goods.cancel(goods.open, true), goods.lowerPostage()))
    this.dispute = goods.totalLeft === 0 ? 'settled' : 'lost'
  }

  #win(): void {
    const { nothing } = this.#goods
    if (!isEmpty(this.#setOff)) this.events.add('a late win')
    if (!isEmpty(this.#charge)) this.events.add('a late win after a charge')
    const money = { ...this.#setOff, units: nothing.units }
    this.#list(without(nothing, money), 'reversal')
    this.#list(without(money, this.#goods.giveBack(this.#charge)), 'service')
    this.#setOff = this.#charge = nothing
    this.#unused = 0
    this.dispute = 'won'
  }

  decide(isSellers: boolean): boolean {
    if (this.dispute !== 'lost') return false
    this.dispute = 'settled'
    this.pay(this.cover())
    if (!isSellers) return true
    this.#charge = this.#goods.takeAmount(Math.min(this.#unused, this.#goods.totalLeft))
    this.pay(this.#charge)
    return true
  }
}
