/** The office's operations for runs, their files and their payouts. */
import { page } from '../../../roles/api/bodies.ts'
import * as body from '../money/bodies.ts'
import * as requests from '../money/requests.ts'
import { operationsOf } from './define.ts'

const define = operationsOf('Payouts')

export const makeRun = define({
  method: 'post',
  path: '/v1/payout-runs',
  id: 'makeRun',
  summary: 'Move what sellers have available into payouts',
  description: 'The Idempotency-Key decides the id of the run, so a repeat finishes the same one.',
  body: requests.newRun,
  answer: body.runMade,
  problems: ['PAYOUTS_LOCKED', 'PAYOUT_REFUSED'],
})

export const listRuns = define({
  method: 'get',
  path: '/v1/payout-runs',
  id: 'listRuns',
  summary: 'List the newest runs',
  query: requests.runs,
  answer: body.runList,
})

export const getRun = define({
  method: 'get',
  path: '/v1/payout-runs/{id}',
  id: 'getRun',
  summary: 'Show a run, its files, who has fetched them, and which payouts need a second look',
  params: requests.runKey,
  answer: body.runDetail,
  problems: ['PAYOUT_NOT_FOUND'],
})

const ofRun = { method: 'post', params: requests.runKey } as const

const refusals = ['PAYOUT_NOT_FOUND', 'PAYOUT_REFUSED'] as const

export const finishRun = define({
  ...ofRun,
  path: '/v1/payout-runs/{id}/finish',
  id: 'finishRun',
  summary: 'Finish a run that was interrupted',
  answer: body.runMade,
  problems: [...refusals, 'PAYOUTS_LOCKED'],
})

export const fetchBankFile = define({
  ...ofRun,
  path: '/v1/payout-runs/{id}/file',
  id: 'fetchBankFile',
  summary: 'Fetch a file for the bank, with the open payouts of a run that are in no file yet',
  description:
    'If there are none, `lastFetch` fetches a file again. Only `replaces` puts a payout into a ' +
    'second file.',
  body: requests.fetching,
  answer: body.bankFile,
  problems: [...refusals, 'PAYOUTS_LOCKED'],
})

export const markRunPaid = define({
  ...ofRun,
  path: '/v1/payout-runs/{id}/paid',
  id: 'markRunPaid',
  summary: 'Mark the open payouts of the files that the bank has paid',
  description: 'Payouts that are in another file, or in none, stay open.',
  body: requests.runPaying,
  answer: body.runPaid,
  problems: refusals,
})

export const listPayouts = define({
  method: 'get',
  path: '/v1/payouts',
  id: 'listPayouts',
  summary: 'List payouts, newest first',
  query: requests.payouts,
  answer: page(body.payout),
})

const ofPayout = {
  method: 'post',
  params: requests.payoutKey,
  answer: body.payoutMarked,
  problems: refusals,
} as const

export const markPayoutPaid = define({
  ...ofPayout,
  path: '/v1/payouts/{id}/paid',
  id: 'markPayoutPaid',
  summary: 'Mark a payout as paid',
  body: requests.paying,
})

export const markPayoutBounced = define({
  ...ofPayout,
  path: '/v1/payouts/{id}/bounced',
  id: 'markPayoutBounced',
  summary: 'Mark a payout as bounced, also after it was paid',
  description: 'Its money is available again. Runs leave out its bank account.',
  body: requests.bouncing,
})

export const cancelPayout = define({
  ...ofPayout,
  path: '/v1/payouts/{id}/cancelled',
  id: 'cancelPayout',
  summary: 'Cancel a payout that was never sent',
  description: 'Its money is available again, so the next run pays it.',
  body: requests.cancelling,
})
