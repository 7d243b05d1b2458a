/**
 * What the buyer of one order should end up paying, from docs/reference/rules.md alone. It shares no code
 * with the groups and reads none of their rows: it only hears who did what, and in which order.
 */

export type Sale = Record<'quantity' | 'price' | 'first' | 'further', number>

export const verbs = [
  ...['seller ships', 'buyer cancels', 'seller cancels', 'buyer claims', 'buyer withdraws'],
  ...['buyer appeals', 'seller accepts', 'seller declines', 'operator declines'],
  ...['seller grants', 'operator grants', 'seller refunds a sale', 'operator refunds a sale'],
  ...['operator refunds all', 'seller refunds an amount', 'operator refunds postage'],
] as const

export type Deed = {
  readonly verb: (typeof verbs)[number]
  readonly units: number
  /** Of an amount or a part of the postage. */
  readonly money: number
  /** The number of a return. */
  readonly claim: number
  readonly from: 'shipped' | 'open' | undefined
  readonly restock: boolean
  readonly withPostage: boolean
}

type Stage = 'requested' | 'accepted' | 'appealed' | 'declined' | 'closed'
type Claim = { units: number; stage: Stage; isFinal?: boolean }

const isOpen = ({ stage }: Claim): boolean => stage !== 'declined' && stage !== 'closed'

export class Model {
  pays: number
  /** Units that are for sale again. */
  stock = 0
  open: number
  kept = 0
  readonly claims: Claim[] = []
  readonly #sale: Sale
  #postage: number
  #cancelled = 0

  constructor(sale: Sale) {
    this.#sale = sale
    this.open = sale.quantity
    this.#postage = this.#postageFor(sale.quantity)
    this.pays = sale.quantity * sale.price + this.#postage
  }

  get #claimed(): number {
    return this.claims.filter(isOpen).reduce((sum, { units }) => sum + units, 0)
  }

  get #returnable(): number {
    const final = this.claims.filter(({ stage, isFinal }) => isFinal && stage === 'declined')
    return final.reduce((left, { units }) => left - units, this.kept - this.#claimed)
  }

  /** From the oldest of these claims. Returns the units that none of them has. */
  #take(units: number, isMeant: (claim: Claim) => boolean): number {
    let left = units
    for (const claim of this.claims.filter(isMeant)) {
      const taken = Math.min(left, claim.units)
      left -= taken
      claim.units -= taken
      if (claim.units === 0 && isOpen(claim)) claim.stage = 'closed'
    }
    return left
  }

  get openClaims(): number[] {
    return this.claims.flatMap((claim, place) => (isOpen(claim) ? place + 1 : []))
  }

  /** J16: the most that a run may pay the seller now. */
  get payable(): number {
    const postage = this.#claimed > 0 ? 0 : this.#postage
    return Math.min(this.pays, (this.kept - this.#claimed) * this.#sale.price + postage)
  }

  /** False: it must be refused. */
  hear(deed: Deed): boolean {
    const { verb, units, money, from, restock } = deed
    switch (verb) {
      case 'seller ships':
        if (units > this.open) return false
        this.open -= units
        this.kept += units
        return true
      case 'buyer cancels':
      case 'seller cancels':
        return this.#refund(0, units, restock || verb === 'buyer cancels')
      case 'seller refunds a sale':
      case 'operator refunds a sale': {
        const shipped = from ? (from === 'shipped' ? units : 0) : Math.min(units, this.kept)
        return this.#refund(shipped, units - shipped, restock)
      }
      case 'operator refunds all':
        return this.#refund(this.kept, this.open, restock) && this.#refundPostage(this.#postage)
      case 'seller refunds an amount':
        return money <= this.pays && this.#repay(money)
      case 'operator refunds postage':
        return this.#refundPostage(money)
      case 'buyer claims':
        if (units > this.#returnable) return false
        this.#take(units, (claim) => claim.stage === 'declined' && !claim.isFinal)
        this.claims.push({ units, stage: 'requested' })
        return true
      default: {
        const claim = this.claims[deed.claim - 1]
        return claim !== undefined && this.#move(claim, deed)
      }
    }
  }

  /** J15. */
  #move(claim: Claim, { verb, restock, withPostage }: Deed): boolean {
    const to = (stage: Stage, isAllowed: boolean, more: Partial<Claim> = {}): boolean => {
      if (isAllowed) Object.assign(claim, { stage, ...more })
      return isAllowed
    }
    const units = isOpen(claim) ? claim.units : Math.min(claim.units, this.kept - this.#claimed)
    const isDeclined = claim.stage === 'declined'
    if (verb === 'buyer withdraws') return to('closed', isOpen(claim))
    if (verb === 'seller accepts') return to('accepted', claim.stage === 'requested')
    if (verb === 'operator declines') return to('declined', isOpen(claim), { isFinal: true })
    if (verb === 'seller declines')
      return to('declined', isOpen(claim) && claim.stage !== 'appealed')
    if (verb === 'buyer appeals') {
      const left = Math.min(units, this.#returnable)
      return to('appealed', isDeclined && !claim.isFinal && left > 0, { units: left })
    }
    const postage = withPostage ? this.#postage : 0
    const isOverruled = isDeclined && verb === 'operator grants' && units + postage > 0
    if (!to('closed', isOpen(claim) || isOverruled)) return false
    this.kept -= units
    if (restock) this.stock += units
    return this.#repay(units * this.#sale.price) && this.#refundPostage(postage)
  }

  /** J10, J13: it answers the oldest claims, and the postage is that of what is left to send. */
  #refund(shipped: number, open: number, restock: boolean): boolean {
    if (shipped > this.kept || open > this.open) return false
    this.kept -= shipped
    this.open -= open
    this.#cancelled += open
    if (restock) this.stock += shipped + open
    this.#take(this.#take(shipped, isOpen), ({ stage }) => stage === 'declined')
    const due = this.#postageFor(this.#sale.quantity - this.#cancelled)
    this.#refundPostage(Math.max(0, this.#postage - due))
    return this.#repay((shipped + open) * this.#sale.price)
  }

  #refundPostage(amount: number): boolean {
    if (amount > this.#postage) return false
    this.#postage -= amount
    return this.#repay(amount)
  }

  /** J14: never more than is left. */
  #repay(amount: number): true {
    this.pays = Math.max(0, this.pays - amount)
    return true
  }

  #postageFor(units: number): number {
    return units === 0 ? 0 : this.#sale.first + this.#sale.further * (units - 1)
  }
}
