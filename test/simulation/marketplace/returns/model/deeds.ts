/** What the model is told: the sale, and who does what. Lists have one number for each line. */

export type Line = Record<'quantity' | 'price' | 'taxPpm', number>

/** `first` and `further` are the postage for the first unit, and for each further one. */
export type Sale = Record<'first' | 'further' | 'commissionPpm', number> & {
  readonly lines: readonly Line[]
}

export const returnVerbs = [
  ...['buyer withdraws', 'buyer appeals', 'seller accepts', 'seller declines', 'operator declines'],
  ...['seller grants', 'operator grants', 'seller offers', 'operator offers'],
] as const

export const bankVerbs = ['bank disputes', 'bank takes back', 'bank gives back'] as const

export const verbs = [
  ...['seller ships', 'buyer cancels', 'seller cancels', 'buyer claims'],
  ...['seller refunds a sale', 'operator refunds a sale', 'operator refunds all'],
  ...['seller refunds an amount', 'operator refunds an amount', 'operator refunds postage'],
  ...['seller refunds lines', 'operator refunds lines', 'seller refunds a mix'],
  ...['seller retries', 'operator retries', 'operator records'],
  ...['operator charges the seller', 'operator bears the loss'],
  ...returnVerbs,
  ...bankVerbs,
] as const

export type Verb = (typeof verbs)[number]

/**
 * To grant a return is to take its units back, and to offer is to answer it with an amount. A mix
 * has units, amounts for lines, and an amount for the whole order.
 */
export type Deed = {
  readonly verb: Verb
  readonly units: readonly number[]
  /** Of an amount, a part of the postage, or a dispute. */
  readonly money: number
  readonly amounts: readonly number[]
  /** The number of a return. */
  readonly returnNumber: number
  readonly from: 'shipped' | 'open' | undefined
  readonly restock: boolean
  readonly withPostage: boolean
  /** When the bank has said this. */
  readonly seenAtMs: number
}

/** What a refund takes from the lines and from the postage. */
export type Refund = {
  readonly units: readonly number[]
  readonly money: readonly number[]
  readonly postage: number
}
