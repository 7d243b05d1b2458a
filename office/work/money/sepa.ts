/** Writes payouts as a SEPA credit transfer (ISO 20022 pain.001.001.09). */
import { isSEPACountry, isValidBIC, isValidIBAN } from 'ibantools'
import { Document } from 'sepa'
import type { BankAccount } from '../../../common/ledger/payouts.ts'
import type { SepaObstacle } from '../../api/money/bodies.ts'

/** `amount`: in cents. */
export type Transfer = { readonly id: string; readonly bank: BankAccount; readonly amount: number }

const NAME_LENGTH_MAX = 70
const AMOUNT_MAX = 99_999_999_999

/** They have joined since 2024, and ibantools does not list them. */
const newerMembers = ['AL', 'MD', 'ME', 'MK', 'RS']

/**
 * The European Economic Area. If either bank is outside it, a transfer must have the payer's postal
 * address (attribute AT-P005 of the EPC's rulebook), and these files have no addresses.
 */
const eeaMembers: readonly string[] = [
  ...'AT BE BG CY CZ DE DK EE ES FI FR GR HR HU IE IT LT LU LV MT NL PL PT RO SE SI SK'.split(' '),
  ...'IS LI NO'.split(' '),
]

/** Banks in these territories have French IBANs, so only a BIC shows where they are. */
const frenchTerritories: Readonly<Record<string, SepaObstacle>> = {
  PM: 'outside_eea',
  NC: 'outside_sepa',
  PF: 'outside_sepa',
  WF: 'outside_sepa',
}

/** The letters that Unicode does not split into a plain one and an accent. */
const spellings: Readonly<Record<string, string>> = {
  ß: 'ss',
  æ: 'ae',
  œ: 'oe',
  þ: 'th',
  ð: 'd',
  đ: 'd',
  ħ: 'h',
  ı: 'i',
  ł: 'l',
  ø: 'o',
}

function spelled(letter: string): string {
  const small = letter.toLowerCase()
  const plain = spellings[small] ?? small
  return small === letter ? plain : plain.toUpperCase()
}

/**
 * In the basic Latin set, which is all that every bank must take. Undefined for a name in another
 * script: the bank compares it with the account's holder, so no letter may be lost.
 */
export function sepaName(name: string): string | undefined {
  const latin = name
    .replace(/[’‘ʼ´`]/g, "'")
    .normalize('NFKD')
    .replace(/[\p{M}\p{Cf}]/gu, '')
    .replace(/\p{L}/gu, spelled)
  if (/(?![A-Za-z0-9])[\p{L}\p{N}]/u.test(latin) || !/[A-Za-z0-9]/.test(latin)) return undefined
  return latin
    .replace(/&/g, '+')
    .replace(/\p{Pd}/gu, '-')
    .replace(/[^A-Za-z0-9/\-?:().,'+]+/g, ' ')
    .trim()
    .slice(0, NAME_LENGTH_MAX)
    .trimEnd()
}

/** Jersey, Guernsey and the Isle of Man have British IBANs, so they count as outside the EEA. */
function countryObstacle({ number, bankCode }: BankAccount): SepaObstacle | undefined {
  const country = number.slice(0, 2)
  if (country === 'FR' && isValidBIC(bankCode)) return frenchTerritories[bankCode.slice(4, 6)]
  if (eeaMembers.includes(country)) return undefined
  return isSEPACountry(country) || newerMembers.includes(country) ? 'outside_eea' : 'outside_sepa'
}

/** Why no SEPA file can name this account. Older releases have stored IBANs with typos. */
export function accountObstacle(account: BankAccount): SepaObstacle | undefined {
  // A Swiss QR-IBAN takes only payments with the reference of a bill.
  if (!isValidIBAN(account.number, { allowQRIBAN: false })) return 'no_iban'
  const isLatin = sepaName(account.holder) !== undefined
  return countryObstacle(account) ?? (isLatin ? undefined : 'name_not_latin')
}

export function sepaObstacle({ bank, amount }: Transfer): SepaObstacle | undefined {
  return accountObstacle(bank) ?? (amount > AMOUNT_MAX ? 'too_large' : undefined)
}

/** The IBAN is enough. A sort code, or the BIC of another country, would spoil the whole file. */
const bicOf = ({ number, bankCode }: BankAccount): string =>
  isValidBIC(bankCode) && bankCode.slice(4, 6) === number.slice(0, 2) ? bankCode : ''

type Batch = {
  readonly id: string
  readonly madeAtMs: number
  readonly debtor: BankAccount
  /** At least one. None of them has an obstacle, nor has the debtor. */
  readonly transfers: readonly Transfer[]
}

/** All copies of a file have the same ids, so a bank that checks for that refuses a second. */
export function sepaText({ id: messageId, madeAtMs, debtor, transfers }: Batch): string {
  const debtorName = sepaName(debtor.holder)
  const document = new Document('pain.001.001.09')
  Object.assign(document.grpHdr, {
    id: messageId,
    created: new Date(madeAtMs),
    initiatorName: debtorName,
  })
  const batch = Object.assign(document.createPaymentInfo(), {
    requestedExecutionDate: new Date(),
    debtorName,
    debtorIBAN: debtor.number,
    debtorBIC: bicOf(debtor),
  })
  document.addPaymentInfo(batch)
  for (const { id, bank, amount } of transfers) {
    const transaction = batch.createTransaction()
    batch.addTransaction(transaction)
    // Only now, because adding it has given it an id that depends on its position.
    Object.assign(transaction, {
      id,
      end2endId: id,
      remittanceInfo: id,
      amount: amount / 100,
      creditorName: sepaName(bank.holder),
      creditorIBAN: bank.number,
      creditorBIC: bicOf(bank),
    })
  }
  // The library would add fractions, and their rounding errors.
  batch.normalize = () => {
    batch.controlSum = transfers.reduce((sum, { amount }) => sum + amount, 0) / 100
  }
  return `${document.toString()}\n`
}
