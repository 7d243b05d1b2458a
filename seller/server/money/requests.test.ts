import { expect, it } from 'vitest'
import { month } from '../../api/money-fields.ts'
import { legalMessage } from './messages.ts'
import { newBankAccount, newLegalDetails } from '../../api/money-requests.ts'

const numberIn = (number: string): string | undefined =>
  newBankAccount.safeParse({ holder: 'Ann', number, password: 'x' }).data?.number

it.each([
  ['IBAN: de89 3704 0044 0532 0130 00', 'DE89370400440532013000'],
  ['FR14\u202f2004\u00a01010 0505 0001 3M02 606\u200b', 'FR1420041010050500013M02606'],
  ['NO93 8601 1117 947', 'NO9386011117947'],
  ['12-3456-0123456-00', '123456012345600'],
  ['０００１２３４', '0001234'],
])('the account number %s is %s', (typed, stored) => {
  expect(numberIn(typed)).toBe(stored)
})

it.each(['DE89370400440532013001', 'DE98370400440532013000', 'DE89 3704', '123', '=1234', '12ß34'])(
  '%s is no account number',
  (typed) => expect(numberIn(typed)).toBeUndefined(),
)

it('a tax rate is read from its digits', () => {
  const ppmOf = (taxPercent: number): number | undefined => {
    const { data } = newLegalDetails.safeParse({ name: 'A', addressLines: ['B'], taxPercent })
    return data && legalMessage(data).taxPpm
  }
  expect([0, 8.2, 8.875, 0.0001, 100].map(ppmOf)).toEqual([0, 82_000, 88_750, 1, 1_000_000])
  expect([-1, 100.1, 0.1 + 0.2, 1e-7].filter((rate) => ppmOf(rate) !== undefined)).toEqual([])
})

it.each(['2026-3', '2026-13', '0000-01', '9999-12'])('%s has no statement', (text) => {
  expect(month.safeParse(text).success).toBe(false)
})

it("a holder's name cannot begin a cell in the file for the bank", () => {
  const named = (holder: string) =>
    newBankAccount.safeParse({ holder, number: '1234', password: 'x' })
  expect([named("O'Neil, Ann").success, named('x;=1+1').success]).toEqual([true, false])
})
