/** What sellers pay the marketplace: the commission of what buyers have paid them at pickups. */
import { HOUSE_SELLER } from '../../../common/ids.ts'
import { formatMoney } from '../../../common/money.ts'
import { printResult } from '../../../roles/cli/output.ts'
import { bankAccount } from '../../../seller/api/money-requests.ts'
import * as body from '../../api/money/bodies.ts'
import { sellerPayment } from '../../api/money/requests.ts'
import * as requests from '../../api/requests.ts'
import {
  amountIn,
  byId,
  bySeller,
  moneyText,
  payeeText,
  type TypedSeller,
} from '../../cli/terms.ts'
import { finishing, withAuditLog } from '../audit-log.ts'
import { operationsOf } from '../define.ts'
import { changeBalance } from './adjustments.ts'
import { getBalance } from './balances.ts'
import { moneyAt } from './sums.ts'

const define = operationsOf('Balances')

/** PAYOUT_REFUSED for more than the seller owes. */
export const recordSellerPayment = define({
  route: 'POST /v1/balances/{id}/payments',
  summary: 'Record that a seller has paid what it owes',
  params: requests.numbered,
  body: sellerPayment,
  answer: body.balance,
  problems: ['ACCOUNT_NOT_FOUND', 'PAYOUT_REFUSED'],
  async run(call, { id: sellerId, amount, reference = '' }) {
    const { products, config } = call.office
    const shown = formatMoney(moneyAt(call)(amount), config.currencyDecimals)
    return await changeBalance(call, sellerId, {
      action: "record seller's payment",
      note: reference ? `${shown}: ${reference}` : shown,
      write: (write) =>
        products.recordSellerPayment({ ...write, amount, reference }, call.withDeadline()),
    })
  },
  command: {
    name: 'received',
    description: 'record that a seller has paid what it owes',
    arguments: { seller: '', amount: { help: 'as in 12.50', parse: String } },
    flags: {
      reference: 'such as that of the transfer; the seller sees it',
      undo: 'take back so much of what was recorded by mistake',
      byId,
    },
    async input(
      typed: TypedSeller & { readonly amount: string; readonly undo?: true },
      connection,
    ) {
      const amount = (typed.undo ? -1 : 1) * amountIn(typed.amount, 'The amount', connection)
      return { ...(await bySeller(typed, connection)), amount }
    },
    print(balance, connection) {
      const { available } = balance
      const rest = moneyText(connection, { ...available, amount: Math.abs(available.amount) })
      const settled = available.amount === 0 ? 'owes nothing' : `is owed ${rest}`
      const owes = available.amount < 0 ? `still owes ${rest}` : settled
      printResult(connection, balance, `Recorded. Now ${payeeText(balance)} ${owes}.`)
    },
  },
})

export const setOwnBankAccount = define({
  route: 'PUT /v1/bank-account',
  summary: 'Name the account into which sellers pay what they owe',
  body: bankAccount,
  answer: body.balance,
  async run(call, bank) {
    const note = `ending in ${bank.number.slice(-4)}`
    await withAuditLog(
      call,
      { action: 'set bank account', subject: 'settings', note },
      ({ context }) => {
        const write = { context: context('bank'), sellerId: HOUSE_SELLER, bank }
        return call.office.products.setBankAccount(write, call.withDeadline())
      },
    )
    return await finishing('It is done.', () => getBalance.perform(call, { id: HOUSE_SELLER }))
  },
  command: {
    name: 'pay-to',
    description: 'name the bank account into which sellers pay',
    arguments: { number: '' },
    flags: {
      holder: { as: '--holder <name>', help: 'whose account it is' },
      bankCode: {
        as: '--bank-code <code>',
        help: 'a BIC, routing number or sort code',
        default: '',
      },
    },
    print: ({ bank }) => `Sellers who owe something are told to pay to ${bank?.number}.`,
  },
})
