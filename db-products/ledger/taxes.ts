/**
 * Divides the money of an order among its tax rates. Postage is a cost of the goods, so it has their
 * rates, in proportion to their prices (Article 78 of the EU's VAT Directive).
 */
import { allOf } from '../../common/ledger/entries.ts'
import { taxIn } from '../../common/ledger/rates.ts'
import { divide, fill, sumOf } from '../../common/ledger/shares.ts'
import type { OrderLine } from '../orders/tables.ts'
import { byLine } from '../orders/money/amounts.ts'
import type { OrderBooksRow, TaxPart } from './tables.ts'

type Lines = readonly Pick<OrderLine, 'serial' | 'price' | 'quantity' | 'refunded'>[]

/** `rates`: for each line. */
export type TaxedOrder = { readonly lines: Lines; readonly rates: readonly number[] }

export const taxOfParts = (parts: readonly TaxPart[]): number => sumOf(parts.map(({ tax }) => tax))

const distinctIn = (rates: readonly number[]): number[] => [...new Set(rates)].sort((a, b) => a - b)

/** Adds up an amount of each line by rate, lowest rate first. */
export function totalsByRate(rates: readonly number[], amounts: readonly number[]): number[] {
  return distinctIn(rates).map((ppm) => sumOf(amounts.filter((_, place) => rates[place] === ppm)))
}

/** The parts of the receipt, lowest rate first. */
export function taxesAtSale({ lines, rates }: TaxedOrder, postage: number): TaxPart[] {
  const cost = lines.map(({ price, quantity }) => price * quantity)
  const sold = totalsByRate(rates, cost)
  const ofPostage = divide(postage, sold)
  return distinctIn(rates).map((taxPpm, place) => {
    const total = (sold[place] ?? 0) + (ofPostage[place] ?? 0)
    return { taxPpm, total, tax: taxIn(total, taxPpm) }
  })
}

type Books = Pick<
  OrderBooksRow,
  'issuer' | 'tax_rates' | 'taxes_left' | 'credited' | 'credited_amounts' | 'booked'
>

/** The books of an order before and after one refund. */
export type Credit = {
  readonly order: { readonly lines: Lines; readonly postage: number }
  readonly before: Books
  readonly after: Books
}

/** `left`: the receipt less all credit notes. `parts`: those of this note, if the rates differ. */
export type CreditedTaxes = {
  readonly left: readonly TaxPart[] | null
  readonly parts: readonly TaxPart[] | null
  readonly tax: number
}

/**
 * What a refund takes from a line has the rate of that line. Tax is rounded on the sum of all notes
 * so far, so a first note has the tax of its own total, and all together have that of the receipt.
 */
export function creditTaxes(credit: Credit): CreditedTaxes {
  const { order, before } = credit
  const rates = before.tax_rates ?? order.lines.map(() => before.issuer?.taxPpm ?? 0)
  const receipt = taxesAtSale({ lines: order.lines, rates }, order.postage)
  const total = totalIn(before)
  const had =
    before.taxes_left ?? receipt.map(({ taxPpm }) => ({ taxPpm, total, tax: taxIn(total, taxPpm) }))
  const shares = sharesByRate(credit, { rates, receipt, had })
  const left = had.map((part, place): TaxPart => {
    const [share, sold = part] = [shares[place] ?? 0, receipt[place]]
    const total = part.total - share
    const tax = sold.tax - taxIn(Math.max(0, sold.total - total), part.taxPpm)
    // Notes of older releases were rounded in another way, which must not turn a tax's sign.
    const signed = share > 0 ? Math.min(tax, part.tax) : Math.max(tax, part.tax)
    return share === 0 ? part : { ...part, total, tax: signed }
  })
  const parts = taxesBetween(had, left)
  return { left, parts: before.tax_rates && parts, tax: taxOfParts(parts) }
}

const totalIn = ({ booked }: Books): number => allOf(booked).goods + allOf(booked).postage

type Rated = Readonly<Record<'receipt' | 'had', readonly TaxPart[]>> & Pick<TaxedOrder, 'rates'>

/**
 * The lines come first. The rest is postage, and comes from what a rate has besides its lines. No
 * rate gives more than it has, even if a note of an older release has taken from the wrong one.
 */
function sharesByRate({ order, before, after }: Credit, { rates, receipt, had }: Rated): number[] {
  const creditedIn = ({ credited, credited_amounts }: Books): number[] => {
    const amountOf = byLine(credited_amounts)
    const ofLines = order.lines.map((line, at) => line.price * (credited[at] ?? 0) + amountOf(line))
    return totalsByRate(rates, ofLines)
  }
  const cost = order.lines.map(({ price, quantity }) => price * quantity)
  const [sold, earlier, now] = [totalsByRate(rates, cost), creditedIn(before), creditedIn(after)]
  const amount = totalIn(before) - totalIn(after)
  const limits = had.map(({ total: left }, place) => {
    const [ofLines = 0, ofLinesBefore = 0] = [now[place], earlier[place]]
    // A reversal is the mirror image: it takes from what the credit notes have.
    const [has, wanted, stays] =
      amount > 0
        ? [left, ofLines - ofLinesBefore, (sold[place] ?? 0) - ofLines]
        : [(receipt[place]?.total ?? 0) - left, ofLinesBefore - ofLines, ofLines]
    return { first: Math.min(has, wanted), second: Math.min(has, has - stays), last: has }
  })
  const stages = (['first', 'second', 'last'] as const).map((name) =>
    limits.map((one) => one[name]),
  )
  // Only books that a restore has damaged get as far as this last list.
  const unlimited = had.map(() => Math.abs(amount))
  return fill(Math.abs(amount), ...stages, unlimited).map((share) => Math.sign(amount) * share)
}

/** The parts of a credit note. As a difference, so that all notes add up to the receipt. */
export function taxesBetween(before: readonly TaxPart[], after: readonly TaxPart[]): TaxPart[] {
  return before
    .map(({ taxPpm, total, tax }, place) => ({
      taxPpm,
      total: total - (after[place]?.total ?? 0),
      tax: tax - (after[place]?.tax ?? 0),
    }))
    .filter(({ total }) => total !== 0)
}
