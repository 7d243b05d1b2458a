import * as fc from 'fast-check'
import { expect, it } from 'vitest'
import { sumOf } from '../../common/ledger/shares.ts'
import { creditTaxesOf040 } from './older-taxes.ts'
import type { TaxPart } from './tables.ts'
import { type Credit, creditTaxes, taxesAtSale, taxesBetween } from './taxes.ts'

type Sold = { price: number; quantity: number; rate: number }

/** An order whose `refund` returns the parts of its credit note. */
function orderOf(sold: readonly Sold[], postage: number) {
  const lines = sold.map((one, serial) => ({ ...one, serial, refunded: 0 }))
  const rates = sold.map(({ rate }) => rate)
  const receipt = taxesAtSale({ lines, rates }, postage)
  let before: Credit['before'] = {
    issuer: null,
    tax_rates: rates,
    taxes_left: receipt,
    credited: lines.map(() => 0),
    credited_amounts: null,
    booked: { goods: sumOf(lines.map(({ price, quantity }) => price * quantity)), postage },
  }
  function refund(serial: number, amount: number, ofPostage = 0, rules = creditTaxes): TaxPart[] {
    const { goods = 0, postage: left = 0 } = before.booked
    const named = rules === creditTaxes ? [{ serial, amount }] : []
    const after = {
      ...before,
      credited_amounts: [...(before.credited_amounts ?? []), ...named],
      booked: { goods: goods - amount, postage: left - ofPostage },
    }
    const taxes = rules({ order: { lines, postage }, before, after })
    const parts = taxesBetween(before.taxes_left ?? [], taxes.left ?? [])
    before = { ...after, taxes_left: taxes.left }
    return parts
  }
  return { receipt, refund }
}

const mugAndBook = [190_000, 70_000].map((rate) => ({ price: 2_000, quantity: 1, rate }))

it('an amount has the rate of its line, and a reversal gives the same tax back [M17]', () => {
  const { refund } = orderOf(mugAndBook, 500)
  expect(refund(0, 1_000)).toEqual([{ taxPpm: 190_000, total: 1_000, tax: 160 }])
  expect(refund(0, -1_000)).toEqual([{ taxPpm: 190_000, total: -1_000, tax: -160 }])
})

it('after a note of 0.4.0, no rate gives back more than it had [M17]', () => {
  const { refund } = orderOf(mugAndBook, 0)
  expect(refund(0, 1_000, 0, creditTaxesOf040).map(({ tax }) => tax)).toEqual([33, 80])
  expect(refund(0, 1_000)).toEqual([{ taxPpm: 190_000, total: 1_000, tax: 159 }])
  expect(refund(1, 2_000)).toEqual([
    { taxPpm: 70_000, total: 1_500, tax: 98 },
    { taxPpm: 190_000, total: 500, tax: 80 },
  ])
})

it('any refunds are divided without a rest, and add up to the receipt for each rate [M17]', async () => {
  const line = fc.record({
    price: fc.oneof(fc.integer({ min: 1, max: 2_000 }), fc.constant(1e12)),
    quantity: fc.integer({ min: 1, max: 3 }),
    rate: fc.constantFrom(0, 55_000, 88_750, 190_000),
  })
  const orders = fc.array(line, { minLength: 1, maxLength: 5 })
  const steps = fc.array(fc.record({ line: fc.nat(), postage: fc.nat(300), amount: fc.nat(900) }))
  await fc.assert(
    fc.property(orders, fc.nat(999), steps, (sold, charged, refunds) => {
      const { receipt, refund } = orderOf(sold, charged)
      const left = sold.map(({ price, quantity }) => price * quantity)
      let postage = charged
      const rest = sold.map((_, line) => ({ line, postage: charged, amount: Infinity }))
      const notes = [...refunds, ...rest].flatMap((wanted) => {
        const serial = wanted.line % sold.length
        const amount = Math.min(wanted.amount, left[serial] ?? 0)
        const ofPostage = Math.min(postage, wanted.postage)
        left[serial] = (left[serial] ?? 0) - amount
        postage -= ofPostage
        const note = refund(serial, amount, ofPostage)
        const own = note.find(({ taxPpm }) => taxPpm === sold[serial]?.rate)
        expect(own?.total ?? 0).toBeGreaterThanOrEqual(amount)
        expect(sumOf(note.map(({ total }) => total))).toBe(amount + ofPostage)
        expect(note.filter(({ total, tax }) => total < 0 || tax < 0)).toEqual([])
        return note
      })
      for (const { taxPpm, total, tax } of receipt) {
        const own = notes.filter((part) => part.taxPpm === taxPpm)
        expect(sumOf(own.map((part) => part.total))).toBe(total)
        expect(sumOf(own.map((part) => part.tax))).toBe(tax)
      }
    }),
  )
})
