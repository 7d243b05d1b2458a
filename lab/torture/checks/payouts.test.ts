import { expect, it } from 'vitest'
import { allOf, type SomeAmounts } from '../../../common/ledger/entries.ts'
import type { Transfer } from '../clients/payouts.ts'
import { nobodyIsPaidTwice } from './payouts.ts'

const entry = (kind: string, reference: string, totals: SomeAmounts) => ({
  kind,
  reference,
  totals: allOf(totals),
})

const paidOnce = [
  entry('release', '', { available: 500 }),
  entry('payout', 'A-7', { inTransit: 500 }),
  entry('paid', 'A-7', { paidOut: 500 }),
]
const transfer: Transfer = { sellerId: 7, amount: 500, marks: ['paid'] }

const findings = (entries: typeof paidOnce, transfers: Record<string, Transfer>): string[] =>
  nobodyIsPaidTwice([{ sellerId: 7, entries }], new Map(Object.entries(transfers)))

it('accepts a ledger that agrees with the bank', () => {
  expect(findings(paidOnce, { 'A-7': transfer })).toEqual([])
})

it('finds two runs that have paid the same money, although both are booked', () => {
  const entries = [
    ...paidOnce,
    entry('payout', 'B-7', { available: -500, inTransit: 500, paidOut: 500 }),
    entry('paid', 'B-7', { available: -500, paidOut: 1_000 }),
  ]
  expect(findings(entries, { 'A-7': transfer, 'B-7': transfer })).toEqual([
    expect.stringContaining('after payout B-7'),
  ])
})

it('finds a transfer that the ledger has lost, and a bounce that stays paid', () => {
  expect(findings(paidOnce, { 'A-7': transfer, 'B-7': transfer })).toHaveLength(2)
  expect(findings(paidOnce, { 'A-7': { ...transfer, marks: ['paid', 'bounced'] } })).toEqual([
    expect.stringContaining('what seller 7 was paid'),
  ])
})
