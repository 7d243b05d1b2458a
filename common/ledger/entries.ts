/** What a seller's ledger records (docs/internals/decisions/0054). All amounts are minor units. */

/**
 * | kind           | when                                             | its reference          |
 * | -------------- | ------------------------------------------------ | ---------------------- |
 * | sale           | an order is paid                                 | the receipt            |
 * | release        | a holding time has passed, or a claim has ended  | the receipt            |
 * | hold           | released money is claimed, or due for a refund   | the receipt            |
 * | refund         | the buyer has got money back                     | the credit note        |
 * | payout         | a run takes what is available                    | the payout             |
 * | paid           | the bank has paid it                             | the payout             |
 * | bounced        | it has come back                                 | the payout             |
 * | cancelled      | it was never sent                                | the payout             |
 * | adjustment     | by the operator, or for a till's late cash       |                        |
 * | counter        | a till sells, or takes back                      | store/number of report |
 * | on_account     | a business gets an order through a portal        | the reservation        |
 * | earlier_refund | a sale from before the ledger is refunded        | the purchase           |
 * | set_aside      | test money leaves a live marketplace's balances  | the receipt, if any    |
 * | payment        | the seller has paid what it owes the marketplace |                        |
 * | fee            | the payment provider has charged the marketplace | the payment            |
 */
export const entryKinds = [
  'sale',
  'release',
  'hold',
  'refund',
  'payout',
  'paid',
  'bounced',
  'cancelled',
  'adjustment',
  'counter',
  'on_account',
  'earlier_refund',
  'set_aside',
  'payment',
  'fee',
] as const

export type EntryKind = (typeof entryKinds)[number]

export const noAmounts = {
  // What the seller has earned: goods + postage + adjusted − commission.
  goods: 0,
  postage: 0,
  adjusted: 0,
  commission: 0,
  // Where that is. `inTransit`: in a payout that is neither paid nor back.
  pending: 0,
  available: 0,
  inTransit: 0,
  paidOut: 0,
  // What buyers have paid to the seller at pickups, less what the seller has handed back.
  atPickup: 0,
  // What the seller has paid to the marketplace. It counts against the places above.
  paidIn: 0,
  // Only shown. The marketplace owes nothing for these.
  atCounter: 0,
  onAccount: 0,
  earlierRefunds: 0,
  // Only in the marketplace's own ledger: what its payment provider has kept.
  fees: 0,
}

/** What an entry changes, or the totals of all entries. */
export type Amounts = Readonly<typeof noAmounts>

export const amountNames = Object.keys(noAmounts) as readonly (keyof Amounts)[]

/** As they are stored: without those that are 0. */
export type SomeAmounts = Partial<Amounts>

export const allOf = (some: SomeAmounts | undefined): Amounts => ({ ...noAmounts, ...some })

/** With `sign` −1, it subtracts. */
export function addAmounts(to: SomeAmounts, added: SomeAmounts, sign: 1 | -1 = 1): SomeAmounts {
  const sums = amountNames.map((name) => [name, (to[name] ?? 0) + sign * (added[name] ?? 0)])
  return Object.fromEntries(sums.filter(([, sum]) => sum !== 0))
}

export const earnedIn = ({ goods, postage, adjusted, commission }: Amounts): number =>
  goods + postage + adjusted - commission

/** What the marketplace still owes the seller. It may be negative. */
export const owedIn = ({ pending, available, inTransit }: Amounts): number =>
  pending + available + inTransit

/** Where the money is. */
export const placedIn = (amounts: Amounts): number =>
  owedIn(amounts) + amounts.paidOut + amounts.atPickup - amounts.paidIn

/** The rule of double entry. It holds for each entry, and so for the totals. */
export function isBalanced(amounts: Amounts): boolean {
  return earnedIn(amounts) === placedIn(amounts)
}

/** Of an entry's note, and of the reference that a bank has given a payout. */
export const NOTE_LENGTH_MAX = 200
