/** Writes the files of one fetch. Each payout is in exactly one of them. */
import { asPlainText, asText, csvHeader, csvOf } from '../../../common/csv.ts'
import { AppError } from '../../../common/errors.ts'
import type { BankAccount } from '../../../common/ledger/payouts.ts'
import { formatAmount, formatMoney } from '../../../common/money.ts'
import type { Payout__Output, PayoutRun__Output } from '../../../db-products/api.ts'
import { invalid } from '../../../platform/http/route.ts'
import type { BankFileBody, RunBody } from '../../api/money/bodies.ts'
import type { OwnAccount } from '../../api/money/requests.ts'
import { SEPA_CURRENCY, sepaObstacleTexts } from '../../api/money/words.ts'
import type { OfficeCall } from '../office.ts'
import { accountObstacle, sepaObstacle, sepaText, type Transfer } from './sepa.ts'
import { moneyAt } from './sums.ts'

const header = ['id', 'holder', 'account', 'bank code', 'amount', 'currency']

const refusal = (message: string): AppError => new AppError('PAYOUT_REFUSED', { message })

/** The account that a SEPA file pays from. Undefined: CSV. INVALID_ARGUMENT, PAYOUT_REFUSED. */
export function debtorOf(call: OfficeCall, own: OwnAccount | undefined): BankAccount | undefined {
  if (own === undefined) return undefined
  const { currency } = call.office.config
  if (currency !== SEPA_CURRENCY) {
    throw refusal(`SEPA pays only in ${SEPA_CURRENCY}, not in ${currency}. Fetch the CSV file.`)
  }
  const debtor = { holder: own.holder, number: own.iban, bankCode: own.bic }
  const obstacle = accountObstacle(debtor)
  if (obstacle === undefined) return debtor
  if (obstacle === 'outside_eea') {
    throw refusal(
      'The account that pays is outside the EEA, so each transfer needs your postal address, ' +
        'which the SEPA file lacks. Fetch the CSV file, or pay from an account in the EEA.',
    )
  }
  throw invalid([
    obstacle === 'name_not_latin'
      ? { path: 'sepa.holder', message: 'must be in Latin letters' }
      : { path: 'sepa.iban', message: 'must be an account that can make SEPA transfers' },
  ])
}

type Written = { readonly name?: string | undefined; readonly plain?: boolean }

/**
 * With a `debtor`, a SEPA file, and CSV for the payouts that it cannot have. `name` has no
 * extension. A `plain` CSV file is for a program, and not for a spreadsheet. PAYOUT_REFUSED.
 */
export function bankFilesOf(
  call: OfficeCall,
  run: Pick<PayoutRun__Output, 'id' | 'madeAtMs'>,
  payouts: readonly Payout__Output[],
  debtor: BankAccount | undefined,
  { name = `payouts-${run.id}`, plain = false }: Written = {},
): Omit<BankFileBody, 'warnings'> {
  const all = payouts.map((payout) => transferOf(call, payout))
  if (debtor === undefined) return { ...csvFile(call, `${name}.csv`, all, plain), rest: null }
  const transfers = all.filter((one) => sepaObstacle(one) === undefined)
  const others = all.flatMap((one) => {
    const why = sepaObstacle(one)
    return why === undefined ? [] : [{ ...one, why }]
  })
  if (transfers.length === 0) {
    const causes = [...new Set(others.map(({ why }) => sepaObstacleTexts[why]))].join(' ')
    throw refusal(
      `SEPA can pay none of these payouts of run ${run.id}. ${causes} Fetch the CSV file.`,
    )
  }
  const reasons = others.map(({ id, why }) => ({ payoutId: id, why }))
  return {
    name: `${name}.xml`,
    text: sepaText({
      id: name.slice('payouts-'.length),
      madeAtMs: run.madeAtMs,
      debtor,
      transfers,
    }),
    ...countOf(call, transfers),
    rest:
      others.length === 0 ? null : { ...csvFile(call, `${name}-rest.csv`, others, plain), reasons },
  }
}

function transferOf(call: OfficeCall, { id, bank, amount }: Payout__Output): Transfer {
  if (bank !== null) return { id, bank, amount }
  const sum = formatMoney(moneyAt(call)(amount), call.office.config.currencyDecimals)
  throw refusal(`The bank account of payout ${id} of ${sum} is erased. Cancel it first.`)
}

export const countOf = (
  call: OfficeCall,
  transfers: readonly Pick<Transfer, 'amount'>[],
): RunBody['total'] => ({
  payouts: transfers.length,
  amount: moneyAt(call)(transfers.reduce((sum, { amount }) => sum + amount, 0)),
})

function csvFile(call: OfficeCall, name: string, transfers: readonly Transfer[], plain: boolean) {
  const { currency, currencyDecimals } = call.office.config
  const rows = transfers.map(({ id, bank, amount }) => [
    ...[id, bank.holder, bank.number, bank.bankCode].map(plain ? asPlainText : asText),
    formatAmount(amount, currencyDecimals),
    currency,
  ])
  const text = (plain ? csvOf([header]) : csvHeader(header)) + csvOf(rows)
  return { name, text, ...countOf(call, transfers) }
}
