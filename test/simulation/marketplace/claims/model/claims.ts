/** The returns of the order: who may do what to them, and what they are worth (J15, R9). */
import type { Deed, Refund } from './deeds.ts'
import type { Goods } from './goods.ts'
import { beyond, fits, least, minus, type PerLine, plus, spread, sum, together } from './sums.ts'

/** `answered`: declined, or answered with an amount. `ruled`: the same by the operator. */
type Stage = 'requested' | 'accepted' | 'appealed' | 'answered' | 'ruled' | 'closed'
type Claim = {
  units: PerLine
  got: PerLine
  stage: Stage
  endsWithAmount?: boolean
  isRefunded?: boolean
}

const isOpen = ({ stage }: Claim): boolean => ['requested', 'accepted', 'appealed'].includes(stage)
const isAnswered = ({ stage }: Claim): boolean => stage === 'answered' || stage === 'ruled'
const isDeclined = (claim: Claim): boolean => isAnswered(claim) && sum(claim.got) === 0

export class Claims {
  readonly #all: Claim[] = []
  readonly #goods: Goods

  constructor(goods: Goods) {
    this.#goods = goods
  }

  get count(): number {
    return this.#all.length
  }

  get openNumbers(): number[] {
    return this.#all.flatMap((claim, place) => (isOpen(claim) ? place + 1 : []))
  }

  get claimed(): PerLine {
    return this.#unitsOf(isOpen)
  }

  get returnable(): PerLine {
    const ruled = this.#unitsOf((claim) => claim.stage === 'ruled' && this.#isShort(claim))
    return beyond(this.#goods.kept, plus(this.claimed, ruled))
  }

  /** What the open claims can still get. */
  get held(): PerLine {
    const worths = this.#all.filter(isOpen).map((claim) => this.#worth(claim, claim.units))
    return worths.reduce(plus, this.#goods.none)
  }

  worthOf(number: number): number {
    const claim = this.#all[number - 1]
    return claim ? sum(this.#worth(claim, this.#payableUnits(claim))) : 0
  }

  /** Returns a function that goes back to this moment. */
  snapshot(): () => void {
    const before = this.#all.map((claim) => ({ ...claim }))
    return () => void this.#all.splice(0, Infinity, ...before)
  }

  #unitsOf(isMeant: (claim: Claim) => boolean): PerLine {
    return this.#all.filter(isMeant).reduce((all, { units }) => plus(all, units), this.#goods.none)
  }

  #worth({ got }: Claim, units: PerLine): PerLine {
    const goods = this.#goods
    return least(this.#leftOfKept, beyond(goods.priceOf(units), least(got, goods.reductions)))
  }

  /** R9: what returns have got stays with the units that are shipped. */
  get #leftOfKept(): PerLine {
    const goods = this.#goods
    const holding = this.#all.filter(({ isRefunded }) => !isRefunded)
    const got = holding.reduce((all, claim) => plus(all, claim.got), goods.none)
    return least(goods.left, beyond(goods.priceOf(goods.kept), least(got, goods.reductions)))
  }

  /** An amount counts as a full refund for as long as the claim can get nothing more. */
  #isShort(claim: Claim): boolean {
    const isPaid = claim.endsWithAmount && sum(this.#worth(claim, this.#payableUnits(claim))) === 0
    return isAnswered(claim) && !isPaid
  }

  /** A claim that has ended may have lost units to other claims and refunds. */
  #payableUnits(claim: Claim): PerLine {
    return isOpen(claim) ? claim.units : least(claim.units, minus(this.#goods.kept, this.claimed))
  }

  /** The oldest claims lose their units first. */
  #takeOver(units: PerLine, isMeant: (claim: Claim) => boolean): void {
    let rest = units
    for (const claim of this.#all.filter(isMeant)) {
      const taken = least(rest, claim.units)
      rest = minus(rest, taken)
      claim.units = minus(claim.units, taken)
    }
  }

  open(units: PerLine): boolean {
    if (!fits(units, this.returnable)) return false
    this.#takeOver(units, (claim) => isDeclined(claim) && claim.stage === 'answered')
    this.#all.push({ units, got: this.#goods.none, stage: 'requested' })
    return true
  }

  /** A refund of shipped units answers the open claims, oldest first, and then declined ones. */
  takeBack(units: PerLine, restock: boolean): Refund {
    const goods = this.#goods
    const most = this.#leftOfKept
    let [rest, refund] = [units, goods.nothing]
    for (const claim of this.#all.filter(isOpen)) {
      const taken = least(rest, claim.units)
      const atMost = least(
        least(goods.priceOf(taken), minus(most, refund.money)),
        this.#worth(claim, claim.units),
      )
      refund = together(refund, goods.takeBack(taken, atMost, restock))
      rest = minus(rest, taken)
      claim.units = minus(claim.units, taken)
      if (sum(claim.units) === 0) Object.assign(claim, { stage: 'closed', isRefunded: true })
    }
    this.#takeOver(rest, isDeclined)
    const atMost = least(goods.priceOf(rest), minus(most, refund.money))
    return together(refund, goods.takeBack(rest, atMost, restock))
  }

  /** Returns the refund that the deed causes, or undefined if it must be refused. */
  hear(deed: Deed): Refund | undefined {
    const claim = this.#all[deed.claim - 1]
    if (claim === undefined) return undefined
    const to = (stage: Stage, isAllowed: boolean, units = claim.units): Refund | undefined => {
      if (isAllowed) Object.assign(claim, { stage, units, endsWithAmount: false })
      return isAllowed ? this.#goods.nothing : undefined
    }
    switch (deed.verb) {
      case 'buyer withdraws':
        return to('closed', isOpen(claim))
      case 'seller accepts':
        return to('accepted', claim.stage === 'requested')
      case 'seller declines':
        return to('answered', isOpen(claim) && claim.stage !== 'appealed')
      case 'operator declines':
        return to('ruled', isOpen(claim))
      case 'buyer appeals': {
        const units = least(claim.units, this.returnable)
        const mayAppeal = claim.stage === 'answered' && this.#isShort(claim)
        return to('appealed', mayAppeal && sum(units) > 0, units)
      }
      default:
        return this.#pay(claim, deed)
    }
  }

  #pay(claim: Claim, { verb, money, restock, withPostage }: Deed): Refund | undefined {
    const goods = this.#goods
    const isOperator = verb.startsWith('operator')
    if (!isOpen(claim) && !(isOperator && this.#isShort(claim))) return undefined
    const units = this.#payableUnits(claim)
    const worth = this.#worth(claim, units)
    const postage = withPostage ? goods.postage : 0
    if (verb.endsWith('grants')) {
      if (sum(units) + postage === 0) return undefined
      Object.assign(claim, { stage: 'closed', isRefunded: true })
      return together(goods.takeBack(units, worth, restock), goods.take({ postage }))
    }
    if (money > sum(worth) || restock) return undefined
    const refund = goods.take({ money: spread(money, worth), postage })
    claim.got = plus(claim.got, refund.money)
    claim.endsWithAmount = true
    if (isOperator) claim.stage = 'ruled'
    else if (claim.stage !== 'appealed' || money === sum(worth)) claim.stage = 'answered'
    return refund
  }
}
