/** The tax of a credit note as 0.4.0 works it out. See orders/money/older/rules.ts. */
import { allOf } from '../../common/ledger/entries.ts'
import { taxIn } from '../../common/ledger/rates.ts'
import { divide, sumOf } from '../../common/ledger/shares.ts'
import type { TaxPart } from './tables.ts'
import { type Credit, type CreditedTaxes, taxesBetween, taxOfParts, totalsByRate } from './taxes.ts'

/** The tax is the difference between that of what was left before, and what is left now. */
export function creditTaxesOf040(credit: Credit): CreditedTaxes {
  const { before, after } = credit
  if (before.taxes_left === null) {
    const taxOf = ({ booked: { goods = 0, postage = 0 } }: typeof before): number =>
      taxIn(goods + postage, before.issuer?.taxPpm ?? 0)
    return { left: null, parts: null, tax: taxOf(before) - taxOf(after) }
  }
  const left = taxesLeft(credit)
  const parts = taxesBetween(before.taxes_left, left)
  return { left, parts, tax: taxOfParts(parts) }
}

/** An amount is spread over all that the buyer keeps, so no rate gets back more than it had. */
function taxesLeft({ order: { lines }, after }: Credit): TaxPart[] {
  const { goods, postage } = allOf(after.booked)
  const rates = after.tax_rates ?? []
  const cost = lines.map(({ price, quantity }) => price * quantity)
  const paid = lines.map(
    ({ price, quantity, refunded }) => price * Math.max(0, quantity - refunded),
  )
  const sold = totalsByRate(rates, cost)
  const ofPostage = divide(postage, sold)
  const kept = totalsByRate(rates, paid).map((price, place) => price + (ofPostage[place] ?? 0))
  // After a dispute, the last units may be refunded before the last of their money.
  const totals = divide(goods + postage, sumOf(kept) > 0 ? kept : sold)
  return (after.taxes_left ?? []).map(({ taxPpm }, place) => {
    const total = totals[place] ?? 0
    return { taxPpm, total, tax: taxIn(total, taxPpm) }
  })
}
