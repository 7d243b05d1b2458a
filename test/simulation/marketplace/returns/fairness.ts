/**
 * What the seller and the buyer must not achieve, whatever they try (J15, J16, R7, R9). This needs
 * no model: it watches the order as its pages show it, and only adds and compares.
 */
import type { Order__Output as Order } from '../../../../db-products/api.ts'
import { returnVerbs, type Deed } from './model/deeds.ts'
import { beyond, fits, least, minus, type PerLine, plus, sum, times } from './model/sums.ts'

type Watched = {
  /** What its lines have got since it was opened, in any way. */
  since: PerLine
  /** What answers to it have paid. */
  answered: PerLine
  /** The price of its units at its opening, and at its appeal. */
  readonly price: PerLine
  appealed: PerLine
  /** The seller has ended it, and the operator has not decided it since. */
  isEndedBySeller: boolean
}

type Seen = Record<'before' | 'after', Order> & {
  readonly deed: Deed
  readonly place: number
  /** The deed is about this return. */
  readonly isNamed: boolean
}

/** The money at the end of a story. `byLine` is from the credit notes. */
export type Received = Record<'service' | 'operator', number> & { readonly byLine: PerLine }

const leftIn = ({ lines }: Order): PerLine => lines.map(({ refundable = 0 }) => refundable)
const pricesIn = ({ lines }: Order): PerLine => lines.map(({ price }) => price?.amount ?? 0)
const costOf = (order: Order): PerLine =>
  times(
    pricesIn(order),
    order.lines.map(({ quantity }) => quantity),
  )

/** Of the units that this return still has. */
function priceOfReturn(order: Order, place: number): PerLine {
  const unitsOf = (some: Order['returns'][number]['lines'] = []): PerLine =>
    order.lines.map(({ itemId }) => some.find((one) => one.itemId === itemId)?.quantity ?? 0)
  const orderReturn = order.returns[place]
  return times(pricesIn(order), minus(unitsOf(orderReturn?.lines), unitsOf(orderReturn?.answered)))
}

function totalLeftIn(order: Order): number {
  const { postage, isPostageOwed, isPostageRefunded, granted } = order
  const postageLeft = (postage?.amount ?? 0) - (granted?.postage ?? 0)
  return sum(leftIn(order)) + (isPostageOwed || isPostageRefunded ? 0 : postageLeft)
}

const bankHas = ({ disputes }: Order): number => sum(disputes.map(({ amount }) => amount))

export class Fairness {
  readonly reached = new Set<string>()
  readonly #returns: Watched[] = []
  readonly #complain: (problem: string) => void
  /** While this is true, the bank's money does not count against the order's total. */
  #isOverpaidOutside = false

  constructor(complain: (problem: string) => void) {
    this.#complain = complain
  }

  /** After each deed that has reached the order, also a refused one. */
  saw(deed: Deed, before: Order, after: Order): void {
    const paid = beyond(leftIn(before), leftIn(after))
    for (const [place, orderReturn] of this.#returns.entries()) {
      orderReturn.since = plus(orderReturn.since, paid)
      const isNamed =
        deed.returnNumber === place + 1 && returnVerbs.some((verb) => verb === deed.verb)
      if (isNamed) orderReturn.answered = plus(orderReturn.answered, paid)
      if (!fits(orderReturn.answered, orderReturn.price))
        this.#complain(
          `R9: the buyer gets [${orderReturn.answered}] for a claim of [${orderReturn.price}]`,
        )
      this.#watchSeller({ deed, isNamed, place, before, after }, orderReturn)
    }
    if (after.returns.length > this.#returns.length) this.#opened(after)
    if (sum(paid) > 0 && bankHas(before) > 0) this.reached.add('the buyer has asked the bank, too')
    this.#watchBank(before, after)
  }

  /** No order can prevent that the bank takes back money that is already on its way to the buyer. */
  #watchBank(before: Order, after: Order): void {
    const isLost = bankHas(after) > bankHas(before)
    const takesTooMuch = isLost && bankHas(after) > totalLeftIn(before) + before.owed
    if (takesTooMuch) this.#isOverpaidOutside = true
    if (bankHas(after) === 0) this.#isOverpaidOutside = false
  }

  #opened(order: Order): void {
    const price = priceOfReturn(order, this.#returns.length)
    const none = price.map(() => 0)
    if (this.#returns.some(({ answered }) => sum(least(answered, price)) > 0))
      this.reached.add('the buyer claims a line that has been paid for')
    this.#returns.push({
      since: none,
      answered: none,
      price,
      appealed: none,
      isEndedBySeller: false,
    })
  }

  /** A line that has been repaid wholly lacks nothing. */
  #lacks(order: Order, price: PerLine, { since }: Watched): PerLine {
    return least(beyond(price, since), leftIn(order))
  }

  #watchSeller({ deed, isNamed, place, before, after }: Seen, orderReturn: Watched): void {
    const [was, is] = [before.returns[place], after.returns[place]]
    const isSellers = deed.verb.startsWith('seller')
    if (was?.stage !== 'appealed' && is?.stage === 'appealed') {
      orderReturn.appealed = priceOfReturn(after, place)
      if (sum(orderReturn.answered) > 0) this.reached.add('the buyer appeals a partial answer')
    }
    if (was?.stage === 'appealed' && isSellers) {
      const lacking = sum(this.#lacks(after, orderReturn.appealed, orderReturn))
      if (is?.stage !== 'appealed' && lacking > 0)
        this.#complain(`J15: "${deed.verb}" ends an appeal that lacks ${lacking}`)
      if (is?.stage !== 'appealed') this.reached.add('the seller ends an appeal by paying all')
      else if (isNamed && deed.verb === 'seller declines')
        this.reached.add('the seller cannot decline an appeal')
      else if (isNamed && is.amount === was.amount + 1)
        this.reached.add('an appeal survives a cent')
      if (is?.stage === 'appealed' && lacking === 1) this.reached.add('an appeal lacks only a cent')
    }
    const isUnpaid = sum(this.#lacks(after, orderReturn.price, orderReturn)) > 0
    // Other returns may have taken its units, so only a single one is sure to have them.
    const mayAppeal = orderReturn.isEndedBySeller && isUnpaid && after.returns.length === 1
    if (isNamed && deed.verb === 'buyer appeals' && mayAppeal && is?.stage !== 'appealed')
      this.#complain('J15: the buyer cannot appeal an answer of the seller that pays less than all')
    const isOpen = is?.state === 'requested'
    if (was?.state === 'requested' && !isOpen) orderReturn.isEndedBySeller = isSellers
    else if (isOpen || is?.byOperator) orderReturn.isEndedBySeller = false
  }

  /** After each command: a run must not pay the seller what an appeal still lacks. */
  checkAvailable(order: Order, available: number): void {
    for (const [place, orderReturn] of this.#returns.entries()) {
      if (order.returns[place]?.stage !== 'appealed') continue
      const lacking = sum(this.#lacks(order, orderReturn.appealed, orderReturn))
      if (available > totalLeftIn(order) - lacking)
        this.#complain(`J16: the seller can be paid ${available} while an appeal lacks ${lacking}`)
    }
  }

  checkEnd(order: Order, { byLine, service, operator }: Received): void {
    const cost = costOf(order)
    const total = sum(cost) + (order.postage?.amount ?? 0)
    if (!fits(byLine, cost)) this.#complain(`R7: the buyer gets [${byLine}] for lines of [${cost}]`)
    const got = service + operator + (this.#isOverpaidOutside ? 0 : bankHas(order))
    if (got > total) this.#complain(`J16: the buyer gets ${got} for an order of ${total}`)
    if (got === total && service > 0 && bankHas(order) > 0 && !this.#isOverpaidOutside)
      this.reached.add('the bank and the payment service repay just the total')
  }
}
