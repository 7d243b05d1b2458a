import { expect, it } from 'vitest'
import type { BankAccount } from '../../../common/ledger/payouts.ts'
import type { Payout__Output } from '../../../db-products/api.ts'
import { commandLineCall, type Office } from '../office.ts'
import { bankFilesOf, debtorOf } from './bank-formats.ts'
import { readBankFile } from './read-bank-file.ts'
import { sepaName } from './sepa.ts'

const euros = { currency: 'EUR', currencyDecimals: 2 }
const call = commandLineCall({ config: euros } as Office)
const run = { id: 'R7K2M9XQ4T', madeAtMs: Date.UTC(2026, 2, 2, 12) }
const own = { holder: 'Müller & Söhne', iban: 'DE89370400440532013000', bic: 'COBADEFFXXX' }

function payout(sellerId: number, amount: number, fields: Partial<BankAccount> = {}) {
  const bank = { holder: 'Ada', number: 'NL91ABNA0417164300', bankCode: '', ...fields }
  return { id: `${run.id}-${sellerId}`, amount, bank } as Payout__Output
}

const filesOf = (payouts: readonly Payout__Output[]) =>
  bankFilesOf(call, run, payouts, debtorOf(call, own))

const textsOf = (xml: string, name: string): string[] =>
  [...xml.matchAll(new RegExp(`<${name}\\b[^>]*>([^<]*)`, 'g'))].map(([, text = '']) => text)

async function readBack(text: string, total: number) {
  const found = await readBankFile(Buffer.from(text), { ...euros, total })
  return found.payouts.map(({ id, amount }) => [id, amount])
}

it('a SEPA file names both accounts, and only the BICs that fit them', () => {
  const { text } = filesOf([
    payout(1, 1, { holder: '<Zoë>', bankCode: 'ABNANL2A' }),
    payout(2, 1_005, { number: 'IE29AIBK93115212345678', bankCode: '931152' }),
    payout(3, 123_450, { bankCode: 'COBADEFF' }),
    payout(4, 29, { number: 'NO9386011117947', bankCode: 'XX' }),
  ])
  expect(text).toContain('xmlns="urn:iso:std:iso:20022:tech:xsd:pain.001.001.09"')
  expect(textsOf(text, 'Nm').slice(1, 3)).toEqual(['Muller + Sohne', 'Zoe'])
  expect(textsOf(text, 'IBAN').slice(0, 2)).toEqual([own.iban, 'NL91ABNA0417164300'])
  expect(textsOf(text, 'BICFI')).toEqual(['COBADEFFXXX', 'ABNANL2A'])
  expect(textsOf(text, 'InstdAmt')).toEqual(['0.01', '10.05', '1234.50', '0.29'])
  expect(textsOf(text, 'CtrlSum')).toEqual(['1244.85', '1244.85'])
})

it('a plain CSV file has account numbers as they are, and still no formula', async () => {
  const payouts = [payout(1, 250, { holder: '=Ada', number: '000123456', bankCode: '021000021' })]
  const textOf = (plain: boolean) => bankFilesOf(call, run, payouts, undefined, { plain }).text
  expect(textOf(true)).toBe(
    `id,holder,account,bank code,amount,currency\r\n${run.id}-1,'=Ada,000123456,021000021,2.50,EUR\r\n`,
  )
  expect(textOf(false)).toContain(",'000123456,'021000021,")
  expect(await readBack(textOf(true), 250)).toEqual([[`${run.id}-1`, 250]])
})

it('its ids stay when a payout has left the run, so the bank sees a duplicate [M11]', () => {
  const names = ['MsgId', 'CreDtTm', 'PmtInfId', 'InstrId', 'EndToEndId']
  const [first, second] = [[payout(1, 5), payout(2, 5)], [payout(2, 5)]].map((payouts) =>
    names.map((name) => textsOf(filesOf(payouts).text, name).at(-1)),
  )
  expect(second).toEqual(first)
  expect(first).toMatchObject({ 0: run.id, 4: `${run.id}-2` })
})

it('its control sum is exact where a sum of fractions is not', () => {
  const payouts = Array.from({ length: 2_000 }, (_, at) => payout(at + 1, 99_999_999_999))
  expect(textsOf(filesOf(payouts).text, 'CtrlSum')).toEqual(Array(2).fill('1999999999980.00'))
})

it('each payout is in exactly one of the two files, and both are read back [M11]', async () => {
  const { rest, ...sepa } = filesOf([
    payout(1, 100, { number: '000123456789' }),
    payout(2, 123_450),
    payout(3, 200, { number: 'DF89370400440532013000' }),
    payout(4, 300, { number: 'TR330006100519786457841326' }),
    payout(5, 400, { holder: 'Νίκος Ltd' }),
    payout(6, 100_000_000_000),
  ])
  expect(await readBack(sepa.text, sepa.amount.amount)).toEqual([[`${run.id}-2`, 123_450]])
  const others = await readBack(rest?.text ?? '', 100_000_001_000)
  expect(others.map(([id]) => id)).toEqual([1, 3, 4, 5, 6].map((one) => `${run.id}-${one}`))
  expect(rest).toMatchObject({ name: `payouts-${run.id}-rest.csv`, payouts: 5 })
  expect(rest?.reasons.map(({ why }) => why).join(' ')).toBe(
    'no_iban no_iban outside_sepa name_not_latin too_large',
  )
})

const french = 'FR1420041010050500013M02606'

it.each([
  ['CH9300762011623852957', 'UBSWCHZH', 'outside_eea'],
  ['GB29NWBK60161331926819', '601613', 'outside_eea'],
  ['GB29NWBK60161331926819', 'RBOSJESH', 'outside_eea'],
  ['GI75NWBK000000007099453', '', 'outside_eea'],
  ['MC5811222000010123456789030', '', 'outside_eea'],
  ['SM86U0322509800000000270100', '', 'outside_eea'],
  ['VA59001123000012345678', '', 'outside_eea'],
  ['AD1200012030200359100100', '', 'outside_eea'],
  ['AL47212110090000000235698741', '', 'outside_eea'],
  ['MD24AG000225100013104168', '', 'outside_eea'],
  ['ME25505000012345678951', '', 'outside_eea'],
  ['MK07250120000058984', '', 'outside_eea'],
  ['RS35260005601001611379', '', 'outside_eea'],
  [french, 'BDSPPMPM', 'outside_eea'],
  [french, 'BPOLPFTP', 'outside_sepa'],
])('a payout to %s with the code "%s" is only in the CSV [M11]', async (number, bankCode, why) => {
  const { text, rest } = filesOf([payout(1, 100), payout(2, 200, { number, bankCode })])
  expect(await readBack(text, 100)).toEqual([[`${run.id}-1`, 100]])
  expect(await readBack(rest?.text ?? '', 200)).toEqual([[`${run.id}-2`, 200]])
  expect(rest?.reasons).toEqual([{ payoutId: `${run.id}-2`, why }])
})

it.each([
  ['IS140159260076545510730339', ''],
  ['LI21088100002324013AA', ''],
  ['NO9386011117947', ''],
  [french, ''],
  [french, 'AGRIMQMX'],
])('a payout to %s with the code "%s" stays in the EEA, and in the file', (number, bankCode) => {
  expect(filesOf([payout(1, 100, { number, bankCode })])).toMatchObject({ payouts: 1, rest: null })
})

it('a run without a payout for SEPA is refused with the reasons', () => {
  const swiss = payout(1, 100, { number: 'CH9300762011623852957' })
  expect(() => filesOf([swiss])).toThrow(/outside the EEA.*Fetch the CSV file/)
})

it.each([
  ['CH9300762011623852957', ''],
  [french, 'BDSPPMPM'],
])('the account %s %s cannot pay, because each transfer would need an address', (iban, bic) => {
  expect(() => debtorOf(call, { ...own, iban, bic })).toThrow(/outside the EEA.*Fetch the CSV file/)
})

it('a SEPA file is read back after an editor has saved it, but not if it is damaged', async () => {
  const { text } = filesOf([payout(1, 150), payout(2, 250)])
  expect(await readBack(`\ufeff${text.replaceAll('><', '>\r\n  <')}`, 400)).toHaveLength(2)
  await expect(readBack(text.slice(0, -200), 400)).rejects.toThrow('not well-formed XML')
  await expect(readBack(text.replace('"EUR"', '"CHF"'), 400)).rejects.toThrow('must be EUR')
  await expect(readBack('<html></html>', 400)).rejects.toThrow('has no SEPA transfers')
})

it.each([
  ['Łukasz Größe-Ørsted', 'Lukasz Grosse-Orsted'],
  ['=O’Neil "Tea" – Café ☕', "O'Neil Tea - Cafe"],
  ['İpek Işık', 'Ipek Isik'],
  ['ß'.repeat(70), 's'.repeat(70)],
  ['Иван', undefined],
  ['☕', undefined],
])('the name %s is %s in SEPA', (name, written) => {
  expect(sepaName(name)).toBe(written)
})

it('the account that pays must be one of SEPA', () => {
  expect(() => debtorOf(call, { ...own, iban: 'TR330006100519786457841326' })).toThrow('sepa.iban')
  expect(() => debtorOf(call, { ...own, holder: 'Иван' })).toThrow('Latin letters')
})
