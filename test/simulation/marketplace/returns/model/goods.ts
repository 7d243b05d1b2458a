/** Where the units of the order are, and what is left to refund of its lines and its postage. */
import type { Refund, Sale } from './deeds.ts'
import { beyond, least, minus, type PerLine, plus, spread, sum, times } from './sums.ts'

export class Goods {
  readonly sale: Sale
  readonly prices: PerLine
  readonly cost: PerLine
  readonly none: PerLine
  readonly nothing: Refund
  readonly postagePaid: number
  open: PerLine
  /** Shipped, and not returned. */
  kept: PerLine
  /** Units that are for sale again. */
  stock: PerLine
  /** The money that no refund has yet. */
  left: PerLine
  postage: number
  uncancelled: number

  constructor(sale: Sale) {
    this.sale = sale
    this.prices = sale.lines.map(({ price }) => price)
    this.open = sale.lines.map(({ quantity }) => quantity)
    this.none = this.kept = this.stock = sale.lines.map(() => 0)
    this.nothing = { units: this.none, money: this.none, postage: 0 }
    this.cost = this.left = this.priceOf(this.open)
    this.uncancelled = sum(this.open)
    this.postagePaid = this.postage = this.#postageDue
  }

  get #postageDue(): number {
    const { first, further } = this.sale
    return this.uncancelled === 0 ? 0 : first + further * (this.uncancelled - 1)
  }

  /** What amounts have taken from the units that are neither cancelled nor returned. */
  get reductions(): PerLine {
    return minus(this.priceOf(plus(this.open, this.kept)), this.left)
  }

  get totalLeft(): number {
    return sum(this.left) + this.postage
  }

  /** Returns a function that goes back to this moment. */
  snapshot(): () => void {
    const before = { ...this }
    return () => void Object.assign(this, before)
  }

  priceOf(units: PerLine): PerLine {
    return times(this.prices, units)
  }

  ship(units: PerLine): void {
    this.open = minus(this.open, units)
    this.kept = plus(this.kept, units)
  }

  cancel(units: PerLine, restock: boolean): Refund {
    this.open = minus(this.open, units)
    this.uncancelled -= sum(units)
    if (restock) this.stock = plus(this.stock, units)
    return this.take({ units, money: least(this.priceOf(units), this.left) })
  }

  /** J13: units whose refund has failed are for sale again, unless as many are back already. */
  restockOwed(units: PerLine): void {
    this.stock = plus(this.stock, beyond(units, this.stock))
  }

  /** J10: after a cancellation, the postage falls to that of the rest. */
  lowerPostage(): Refund {
    return this.take({ postage: Math.max(0, this.postage - this.#postageDue) })
  }

  /** R7: they get `atMost`, unless less is left. */
  takeBack(units: PerLine, atMost: PerLine, restock: boolean): Refund {
    this.kept = minus(this.kept, units)
    if (restock) this.stock = plus(this.stock, units)
    return this.take({ units, money: least(atMost, this.left) })
  }

  /** R8: only what the lines cannot give is postage. */
  takeAmount(amount: number): Refund {
    const ofLines = Math.min(amount, sum(this.left))
    return this.take({ money: spread(ofLines, this.left), postage: amount - ofLines })
  }

  take(some: Partial<Refund>): Refund {
    const refund = { ...this.nothing, ...some }
    this.left = minus(this.left, refund.money)
    this.postage -= refund.postage
    return refund
  }

  /** R10: returns the part of a charge that the seller gets back. */
  giveBack(charge: Refund): Refund {
    const money = least(charge.money, this.reductions)
    this.left = plus(this.left, money)
    this.postage += charge.postage
    return { ...charge, money }
  }
}
