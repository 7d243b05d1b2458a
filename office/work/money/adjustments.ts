/** What operators decide about a seller's balance and commission. */
import { z } from 'zod'
import { accountNumberPattern } from '../../../common/ledger/payouts.ts'
import { parsePercent } from '../../../common/ledger/rates.ts'
import { formatMoney } from '../../../common/money.ts'
import { UsageError } from '../../../roles/cli/failures.ts'
import { printResult } from '../../../roles/cli/output.ts'
import type { WriteContext } from '../../../roles/server/groups.ts'
import { given } from '../../../roles/server/wire.ts'
import { percent } from '../../../seller/api/money-fields.ts'
import { percent as typedPercent } from '../../../seller/cli/money/details.ts'
import * as body from '../../api/money/bodies.ts'
import { adjustment, capitals } from '../../api/money/requests.ts'
import * as requests from '../../api/requests.ts'
import type { Connection } from '../../cli/connection.ts'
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
import { sellerOf } from '../names.ts'
import type { OfficeCall } from '../office.ts'
import { getBalance } from './balances.ts'
import { moneyAt } from './sums.ts'

const define = operationsOf('Balances')

type Change = {
  readonly action: string
  readonly note: string
  write(request: { readonly context: WriteContext; readonly sellerId: number }): Promise<unknown>
}

export async function changeBalance(
  call: OfficeCall,
  id: number,
  { action, note, write }: Change,
): Promise<body.ManagedBalanceBody> {
  const { sellerId } = await getBalance.perform(call, { id })
  const entry = { action, subject: `seller ${sellerId}`, note, account: sellerOf({ sellerId }) }
  await withAuditLog(call, entry, ({ context }) => write({ context: context('change'), sellerId }))
  return await finishing('It is done.', () => getBalance.perform(call, { id: sellerId }))
}

/** For later sales. Without a percentage: that of the marketplace. ACCOUNT_NOT_FOUND. */
async function changeCommission(
  call: OfficeCall,
  sellerId: number,
  own: number | undefined,
): Promise<body.ManagedBalanceBody> {
  const rate = given({ commissionPpm: own === undefined ? own : parsePercent(String(own)) })
  return await changeBalance(call, sellerId, {
    action: own === undefined ? 'reset commission' : 'set commission',
    note: own === undefined ? '' : `${own} %`,
    write: (request) =>
      call.office.products.setCommission({ ...request, ...rate }, call.withDeadline()),
  })
}

export function printRate(balance: body.ManagedBalanceBody, connection: Connection): void {
  const whose = balance.hasOwnCommission ? 'a rate of their own' : "the marketplace's rate"
  const text = `From now on, ${payeeText(balance)} pays ${balance.commissionPercent} %, ${whose}.`
  printResult(connection, balance, text)
}

export const setCommission = define({
  route: 'PUT /v1/balances/{id}/commission',
  summary: 'Give a seller a commission of its own, for later sales',
  params: requests.numbered,
  body: z.strictObject({ percent }),
  answer: body.balance,
  problems: ['ACCOUNT_NOT_FOUND'],
  run: (call, { id, percent: own }) => changeCommission(call, id, own),
  command: {
    name: 'set',
    description: 'give a seller another rate, for later sales',
    arguments: { seller: '', percent: { help: 'as in 7.5', parse: typedPercent } },
    flags: { byId },
    input: bySeller,
    print: printRate,
  },
})

export const resetCommission = define({
  route: 'DELETE /v1/balances/{id}/commission',
  summary: "Give a seller the marketplace's commission again",
  params: requests.numbered,
  answer: body.balance,
  problems: ['ACCOUNT_NOT_FOUND'],
  run: (call, { id }) => changeCommission(call, id, undefined),
  command: {
    name: 'reset',
    description: 'give a seller the rate of COMMISSION_PERCENT again',
    arguments: { seller: '' },
    flags: { byId },
    input: bySeller,
    print: printRate,
  },
})

/** At the cost of the marketplace. */
export const adjustBalance = define({
  route: 'POST /v1/balances/{id}/adjustments',
  summary: 'Add to what a seller has available, or take from it',
  params: requests.numbered,
  body: adjustment,
  answer: body.balance,
  problems: ['ACCOUNT_NOT_FOUND'],
  async run(call, { id: sellerId, amount, reason }) {
    const { products, config } = call.office
    return await changeBalance(call, sellerId, {
      action: 'adjust balance',
      note: `${formatMoney(moneyAt(call)(amount), config.currencyDecimals)}: ${reason}`,
      write: (write) =>
        products.adjustBalance({ ...write, amount, note: reason }, call.withDeadline()),
    })
  },
  command: {
    name: 'adjust',
    description: 'change what a seller has available',
    arguments: { seller: '' },
    flags: {
      add: {
        as: '--add <amount>',
        help: 'give the seller so much, as in 12.50',
        conflicts: 'take',
      },
      take: { as: '--take <amount>', help: 'take so much from the seller' },
      reason: 'why; the seller sees it',
      byId,
    },
    async input(
      typed: TypedSeller & { readonly add?: string; readonly take?: string },
      connection: Connection,
    ) {
      const { add, take } = typed
      if (add === undefined && take === undefined) throw new UsageError('Give --add or --take.')
      const amount =
        take === undefined
          ? amountIn(add ?? '', '--add', connection)
          : -amountIn(take, '--take', connection)
      return { ...(await bySeller(typed, connection)), amount }
    },
    print: (balance, connection) =>
      `Now ${payeeText(balance)} has ${moneyText(connection, balance.available)} available.`,
  },
})

export const releaseBankAccount = define({
  route: 'POST /v1/balances/{id}/release',
  summary: "End the wait after a change of a seller's bank account",
  params: requests.numbered,
  body: z.strictObject({
    number: capitals
      .overwrite((text) => text.replace(/[\s-]/g, ''))
      .regex(accountNumberPattern, { error: 'must be an IBAN or an account number' })
      .meta({ description: 'Of the account that the seller has confirmed to you.' }),
  }),
  answer: body.balance,
  problems: ['ACCOUNT_NOT_FOUND', 'PAYOUT_REFUSED'],
  async run(call, { id: sellerId, number }) {
    return await changeBalance(call, sellerId, {
      action: 'release bank account',
      note: `ending in ${number.slice(-4)}`,
      write: (write) =>
        call.office.products.releaseBankAccount({ ...write, number }, call.withDeadline()),
    })
  },
  command: {
    name: 'release',
    description: 'end the wait after a change of the bank account',
    arguments: { seller: '', number: 'of the account, as the seller has confirmed it to you' },
    flags: { byId },
    input: bySeller,
    print: (balance) => `Payouts to this account of ${payeeText(balance)} do not wait.`,
  },
})
