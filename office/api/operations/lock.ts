/** The office's operations for the lock that a restore puts on payouts. */
import * as body from '../money/bodies.ts'
import * as requests from '../money/requests.ts'
import { operationsOf } from './define.ts'

const define = operationsOf('Payouts after a restore')

export const getPayoutLock = define({
  method: 'get',
  path: '/v1/payout-lock',
  id: 'getPayoutLock',
  summary: 'Show whether a restore has locked payouts, and which runs are in doubt',
  answer: body.lock,
})

export const enterPayout = define({
  method: 'post',
  path: '/v1/payout-lock/payouts',
  id: 'enterPayout',
  summary: 'Enter a payout that the bank has got after the backup, paid or not',
  description: 'It counts once for its id.',
  body: requests.lostPayout,
  answer: body.payoutMarked,
  problems: ['ACCOUNT_NOT_FOUND', 'PAYOUT_REFUSED'],
})

export const enterBankFile = define({
  method: 'post',
  path: '/v1/payout-lock/files',
  id: 'enterBankFile',
  summary: 'Enter all payouts of a file that went to the bank after the backup',
  description:
    'If a line cannot be read, or the total differs, nothing is entered. Each payout counts once.',
  body: requests.lostFile,
  answer: body.payoutsEntered,
  problems: ['PAYOUT_REFUSED'],
})

export const unlockPayouts = define({
  method: 'post',
  path: '/v1/payout-lock/unlock',
  id: 'unlockPayouts',
  summary: 'Confirm that no payout is missing, and unlock',
  body: requests.unlocking,
  answer: body.lock,
})
