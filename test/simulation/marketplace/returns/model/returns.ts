/** The returns of the order: who may do what to them, and what they are worth (J15, R9). */
import type { Deed, Refund } from './deeds.ts'
import type { Goods } from './goods.ts'
import { beyond, fits, least, minus, type PerLine, plus, spread, sum, together } from './sums.ts'

/** `answered`: declined, or answered with an amount. `ruled`: the same by the operator. */
type Stage = 'requested' | 'accepted' | 'appealed' | 'answered' | 'ruled' | 'closed'
type Return = {
  units: PerLine
  got: PerLine
  stage: Stage
  endsWithAmount?: boolean
  isRefunded?: boolean
}

const isOpen = ({ stage }: Return): boolean => ['requested', 'accepted', 'appealed'].includes(stage)
const isAnswered = ({ stage }: Return): boolean => stage === 'answered' || stage === 'ruled'
const isDeclined = (orderReturn: Return): boolean =>
  isAnswered(orderReturn) && sum(orderReturn.got) === 0

export class Returns {
  readonly #all: Return[] = []
  readonly #goods: Goods

  constructor(goods: Goods) {
    this.#goods = goods
  }

  get count(): number {
    return this.#all.length
  }

  get openNumbers(): number[] {
    return this.#all.flatMap((orderReturn, place) => (isOpen(orderReturn) ? place + 1 : []))
  }

  get requested(): PerLine {
    return this.#unitsOf(isOpen)
  }

  get returnable(): PerLine {
    const ruled = this.#unitsOf(
      (orderReturn) => orderReturn.stage === 'ruled' && this.#isShort(orderReturn),
    )
    return beyond(this.#goods.kept, plus(this.requested, ruled))
  }

  /** What the open returns can still get. */
  get held(): PerLine {
    const worths = this.#all
      .filter(isOpen)
      .map((orderReturn) => this.#worth(orderReturn, orderReturn.units))
    return worths.reduce(plus, this.#goods.none)
  }

  worthOf(number: number): number {
    const orderReturn = this.#all[number - 1]
    return orderReturn ? sum(this.#worth(orderReturn, this.#payableUnits(orderReturn))) : 0
  }

  /** Returns a function that goes back to this moment. */
  snapshot(): () => void {
    const before = this.#all.map((orderReturn) => ({ ...orderReturn }))
    return () => void this.#all.splice(0, Infinity, ...before)
  }

  #unitsOf(isMeant: (orderReturn: Return) => boolean): PerLine {
    return this.#all.filter(isMeant).reduce((all, { units }) => plus(all, units), this.#goods.none)
  }

  #worth({ got }: Return, units: PerLine): PerLine {
    const goods = this.#goods
    return least(this.#leftOfKept, beyond(goods.priceOf(units), least(got, goods.reductions)))
  }

  /** R9: what returns have got stays with the units that are shipped. */
  get #leftOfKept(): PerLine {
    const goods = this.#goods
    const holding = this.#all.filter(({ isRefunded }) => !isRefunded)
    const got = holding.reduce((all, orderReturn) => plus(all, orderReturn.got), goods.none)
    return least(goods.left, beyond(goods.priceOf(goods.kept), least(got, goods.reductions)))
  }

  /** An amount counts as a full refund for as long as the return can get nothing more. */
  #isShort(orderReturn: Return): boolean {
    const isPaid =
      orderReturn.endsWithAmount &&
      sum(this.#worth(orderReturn, this.#payableUnits(orderReturn))) === 0
    return isAnswered(orderReturn) && !isPaid
  }

  /** A return that has ended may have lost units to other returns and refunds. */
  #payableUnits(orderReturn: Return): PerLine {
    return isOpen(orderReturn)
      ? orderReturn.units
      : least(orderReturn.units, minus(this.#goods.kept, this.requested))
  }

  /** The oldest returns lose their units first. */
  #takeOver(units: PerLine, isMeant: (orderReturn: Return) => boolean): void {
    let rest = units
    for (const orderReturn of this.#all.filter(isMeant)) {
      const taken = least(rest, orderReturn.units)
      rest = minus(rest, taken)
      orderReturn.units = minus(orderReturn.units, taken)
    }
  }

  open(units: PerLine): boolean {
    if (!fits(units, this.returnable)) return false
    this.#takeOver(
      units,
      (orderReturn) => isDeclined(orderReturn) && orderReturn.stage === 'answered',
    )
    this.#all.push({ units, got: this.#goods.none, stage: 'requested' })
    return true
  }

  /** A refund of shipped units answers the open returns, oldest first, and then declined ones. */
  takeBack(units: PerLine, restock: boolean): Refund {
    const goods = this.#goods
    const most = this.#leftOfKept
    let [rest, refund] = [units, goods.nothing]
    for (const orderReturn of this.#all.filter(isOpen)) {
      const taken = least(rest, orderReturn.units)
      const atMost = least(
        least(goods.priceOf(taken), minus(most, refund.money)),
        this.#worth(orderReturn, orderReturn.units),
      )
      refund = together(refund, goods.takeBack(taken, atMost, restock))
      rest = minus(rest, taken)
      orderReturn.units = minus(orderReturn.units, taken)
      if (sum(orderReturn.units) === 0)
        Object.assign(orderReturn, { stage: 'closed', isRefunded: true })
    }
    this.#takeOver(rest, isDeclined)
    const atMost = least(goods.priceOf(rest), minus(most, refund.money))
    return together(refund, goods.takeBack(rest, atMost, restock))
  }

  /** Returns the refund that the deed causes, or undefined if it must be refused. */
  hear(deed: Deed): Refund | undefined {
    const orderReturn = this.#all[deed.returnNumber - 1]
    if (orderReturn === undefined) return undefined
    const to = (
      stage: Stage,
      isAllowed: boolean,
      units = orderReturn.units,
    ): Refund | undefined => {
      if (isAllowed) Object.assign(orderReturn, { stage, units, endsWithAmount: false })
      return isAllowed ? this.#goods.nothing : undefined
    }
    switch (deed.verb) {
      case 'buyer withdraws':
        return to('closed', isOpen(orderReturn))
      case 'seller accepts':
        return to('accepted', orderReturn.stage === 'requested')
      case 'seller declines':
        return to('answered', isOpen(orderReturn) && orderReturn.stage !== 'appealed')
      case 'operator declines':
        return to('ruled', isOpen(orderReturn))
      case 'buyer appeals': {
        const units = least(orderReturn.units, this.returnable)
        const mayAppeal = orderReturn.stage === 'answered' && this.#isShort(orderReturn)
        return to('appealed', mayAppeal && sum(units) > 0, units)
      }
      default:
        return this.#pay(orderReturn, deed)
    }
  }

  #pay(orderReturn: Return, { verb, money, restock, withPostage }: Deed): Refund | undefined {
    const goods = this.#goods
    const isOperator = verb.startsWith('operator')
    if (!isOpen(orderReturn) && !(isOperator && this.#isShort(orderReturn))) return undefined
    const units = this.#payableUnits(orderReturn)
    const worth = this.#worth(orderReturn, units)
    const postage = withPostage ? goods.postage : 0
    if (verb.endsWith('grants')) {
      if (sum(units) + postage === 0) return undefined
      Object.assign(orderReturn, { stage: 'closed', isRefunded: true })
      return together(goods.takeBack(units, worth, restock), goods.take({ postage }))
    }
    if (money > sum(worth) || restock) return undefined
    const refund = goods.take({ money: spread(money, worth), postage })
    orderReturn.got = plus(orderReturn.got, refund.money)
    orderReturn.endsWithAmount = true
    if (isOperator) orderReturn.stage = 'ruled'
    else if (orderReturn.stage !== 'appealed' || money === sum(worth))
      orderReturn.stage = 'answered'
    return refund
  }
}
