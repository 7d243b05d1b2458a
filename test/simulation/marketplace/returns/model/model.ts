/**
 * What the buyer of one order should get back, by line, from docs/reference/rules.md. It shares no
 * code with the groups and reads none of their rows. It only hears who did what, in which order,
 * and which refunds the payment service has declined.
 */
import { Returns } from './returns.ts'
import type { Deed, Refund, Sale } from './deeds.ts'
import { Goods } from './goods.ts'
import { Repayments } from './repayments.ts'
import { beyond, fits, least, minus, type PerLine, share, sum, together, totalOf } from './sums.ts'

export class Model {
  readonly goods: Goods
  readonly returns: Returns
  readonly repayments: Repayments

  constructor(sale: Sale) {
    this.goods = new Goods(sale)
    this.returns = new Returns(this.goods)
    this.repayments = new Repayments(this.goods)
  }

  get owed(): number {
    return totalOf(this.repayments.owed)
  }

  /** What the buyer has yet to get back, if all were refunded. */
  get unpaid(): number {
    return this.goods.totalLeft + this.owed + sum(this.repayments.due.map(totalOf))
  }

  /** M6, M8: the commission that remains if the lines keep so much money. */
  commissionOn(money: PerLine): number {
    const { cost, sale } = this.goods
    const ofLines = cost.map((whole, line) => {
      const atSale = share(whole, sale.commissionPpm, 1_000_000)
      return atSale - share(atSale, whole - (money[line] ?? 0), whole)
    })
    return sum(ofLines)
  }

  /** J16: the most that a run may pay the seller now. */
  get payable(): number {
    const { goods, returns } = this
    if (this.repayments.isHeld) return 0
    const unrequested = goods.priceOf(minus(goods.kept, returns.requested))
    const free = least(unrequested, beyond(goods.left, returns.held))
    return sum(free) - this.commissionOn(free) + (sum(returns.requested) > 0 ? 0 : goods.postage)
  }

  /** False: it must be refused. */
  hear(deed: Deed): boolean {
    const { goods, returns, repayments } = this
    switch (deed.verb) {
      case 'seller ships':
        if (!fits(deed.units, goods.open)) return false
        goods.ship(deed.units)
        return true
      case 'buyer claims':
        return returns.open(deed.units)
      case 'seller retries':
      case 'operator retries':
      case 'operator records':
        return repayments.repeat(deed.verb === 'operator records')
      case 'operator charges the seller':
      case 'operator bears the loss':
        return repayments.decide(deed.verb === 'operator charges the seller')
      case 'bank disputes':
      case 'bank takes back':
      case 'bank gives back':
        return repayments.hearBank(deed)
      default: {
        const refund = this.#refundFor(deed)
        if (refund === undefined) return false
        repayments.pay(refund)
        // Unless it is a cancellation, the lower postage is a refund of its own.
        repayments.pay(goods.lowerPostage())
        return true
      }
    }
  }

  #refundFor(deed: Deed): Refund | undefined {
    const { goods, returns, repayments } = this
    const { verb, units, money, amounts, from, restock } = deed
    const { none } = goods
    switch (verb) {
      case 'buyer cancels':
      case 'seller cancels': {
        const refund = this.#units(none, units, restock || verb === 'buyer cancels')
        return refund && together(refund, goods.lowerPostage())
      }
      case 'seller refunds a sale':
      case 'operator refunds a sale': {
        const owed = repayments.owedOf(units)
        if (restock) goods.restockOwed(owed.units)
        const rest = minus(units, owed.units)
        const shipped = { shipped: rest, open: none, any: least(rest, goods.kept) }[from ?? 'any']
        const refund = this.#units(shipped, minus(rest, shipped), restock)
        return refund && together(refund, repayments.cover(owed))
      }
      case 'operator refunds all': {
        if (restock) goods.restockOwed(repayments.owed.units)
        const refund = this.#units(goods.kept, goods.open, restock) as Refund
        return [refund, goods.take({ postage: goods.postage }), repayments.cover()].reduce(together)
      }
      case 'seller refunds an amount':
      case 'operator refunds an amount':
        return money <= goods.totalLeft ? goods.takeAmount(money) : undefined
      case 'seller refunds lines':
      case 'operator refunds lines':
        return fits(amounts, goods.left) ? goods.take({ money: amounts }) : undefined
      case 'operator refunds postage':
        return money <= goods.postage ? goods.take({ postage: money }) : undefined
      case 'seller refunds a mix':
        return this.#mix(deed)
      default:
        return returns.hear(deed)
    }
  }

  #units(shipped: PerLine, open: PerLine, restock: boolean): Refund | undefined {
    const { goods, returns } = this
    if (!fits(shipped, goods.kept) || !fits(open, goods.open)) return undefined
    return together(returns.takeBack(shipped, restock), goods.cancel(open, restock))
  }

  /** The units come first, then the amounts for lines, and then the amount for the whole order. */
  #mix({ units, from, restock, amounts, money }: Deed): Refund | undefined {
    const { goods, returns } = this
    const undo = [goods.snapshot(), returns.snapshot()]
    const [shipped, open] = from === 'open' ? [goods.none, units] : [units, goods.none]
    const ofUnits = this.#units(shipped, open, restock)
    if (ofUnits && fits(amounts, goods.left) && sum(amounts) + money <= goods.totalLeft)
      return [ofUnits, goods.take({ money: amounts }), goods.takeAmount(money)].reduce(together)
    for (const restore of undo) restore()
    return undefined
  }
}
