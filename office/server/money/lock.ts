/** The routes about the lock that a restore puts on payouts. */
import * as body from '../../api/money/bodies.ts'
import * as requests from '../../api/money/requests.ts'
import * as work from '../../work/money/lock.ts'
import type { Routes } from '../routes.ts'

export const BANK_FILES_PATH = '/v1/payout-lock/files'

export function addLockRoutes(route: Routes): void {
  route(
    {
      method: 'get',
      path: '/v1/payout-lock',
      id: 'getPayoutLock',
      summary: 'Show whether a restore has locked payouts, and which runs are in doubt',
      answer: body.lock,
    },
    work.getLock,
  )
  route(
    {
      method: 'post',
      path: '/v1/payout-lock/payouts',
      id: 'enterPayout',
      summary: 'Enter a payout that the bank has got after the backup, paid or not',
      description: 'It counts once for its id.',
      body: requests.lostPayout,
      answer: body.payoutMarked,
      problems: ['ACCOUNT_NOT_FOUND', 'PAYOUT_REFUSED'],
    },
    (call, input) => work.enterPayout(call, input.body),
  )
  route(
    {
      method: 'post',
      path: BANK_FILES_PATH,
      id: 'enterBankFile',
      summary: 'Enter all payouts of a file that went to the bank after the backup',
      description:
        'If a line cannot be read, or the total differs, nothing is entered. Each payout counts once.',
      body: requests.lostFile,
      answer: body.payoutsEntered,
      problems: ['PAYOUT_REFUSED'],
    },
    (call, input) => work.enterBankFile(call, input.body),
  )
  route(
    {
      method: 'post',
      path: '/v1/payout-lock/unlock',
      id: 'unlockPayouts',
      summary: 'Confirm that no payout is missing, and unlock',
      body: requests.unlocking,
      answer: body.lock,
    },
    work.unlockPayouts,
  )
}
