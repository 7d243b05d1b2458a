/** The routes about runs, their files and their payouts. */
import { page } from '../../../roles/api/bodies.ts'
import * as body from '../../api/money/bodies.ts'
import * as requests from '../../api/money/requests.ts'
import { fetchBankFile, getRun } from '../../work/money/bank-file.ts'
import * as payouts from '../../work/money/payouts.ts'
import { finishRun, listRuns, makeRun } from '../../work/money/runs.ts'
import type { Routes } from '../routes.ts'

const refusals = ['PAYOUT_NOT_FOUND', 'PAYOUT_REFUSED'] as const

export function addPayoutRoutes(route: Routes): void {
  addRuns(route)
  addRunActions(route)
  addPayouts(route)
}

function addRuns(route: Routes): void {
  route(
    {
      method: 'post',
      path: '/v1/payout-runs',
      id: 'makeRun',
      summary: 'Move what sellers have available into payouts',
      description:
        'The Idempotency-Key decides the id of the run, so a repeat finishes the same one.',
      body: requests.newRun,
      answer: body.runMade,
      problems: ['PAYOUTS_LOCKED', 'PAYOUT_REFUSED'],
    },
    (call, input) => makeRun(call, input.body),
  )
  route(
    {
      method: 'get',
      path: '/v1/payout-runs',
      id: 'listRuns',
      summary: 'List the newest runs',
      query: requests.runs,
      answer: body.runList,
    },
    (call, { query }) => listRuns(call, query),
  )
  route(
    {
      method: 'get',
      path: '/v1/payout-runs/{id}',
      id: 'getRun',
      summary: 'Show a run, who has fetched its file, and which payouts need a second look',
      params: requests.runKey,
      answer: body.runDetail,
      problems: ['PAYOUT_NOT_FOUND'],
    },
    (call, { params }) => getRun(call, params.id),
  )
}

function addRunActions(route: Routes): void {
  const one = { method: 'post', params: requests.runKey } as const
  route(
    {
      ...one,
      path: '/v1/payout-runs/{id}/finish',
      id: 'finishRun',
      summary: 'Finish a run that was interrupted',
      answer: body.runMade,
      problems: [...refusals, 'PAYOUTS_LOCKED'],
    },
    (call, { params }) => finishRun(call, params.id),
  )
  route(
    {
      ...one,
      path: '/v1/payout-runs/{id}/file',
      id: 'fetchBankFile',
      summary: "Fetch the file for the bank, with a complete run's open payouts",
      description: 'If somebody has fetched it before, this is refused without `lastFetch`.',
      body: requests.fetching,
      answer: body.bankFile,
      problems: [...refusals, 'PAYOUTS_LOCKED'],
    },
    (call, input) => fetchBankFile(call, input.params.id, input.body),
  )
  route(
    {
      ...one,
      path: '/v1/payout-runs/{id}/paid',
      id: 'markRunPaid',
      summary: 'Mark all open payouts of a run as paid',
      body: requests.paying,
      answer: body.runPaid,
      problems: refusals,
    },
    (call, input) => payouts.markRunPaid(call, input.params.id, input.body),
  )
}

function addPayouts(route: Routes): void {
  route(
    {
      method: 'get',
      path: '/v1/payouts',
      id: 'listPayouts',
      summary: 'List payouts, newest first',
      query: requests.payouts,
      answer: page(body.payout),
    },
    (call, { query }) => payouts.listPayouts(call, query),
  )
  const one = {
    method: 'post',
    params: requests.payoutKey,
    answer: body.payoutMarked,
    problems: refusals,
  } as const
  route(
    {
      ...one,
      path: '/v1/payouts/{id}/paid',
      id: 'markPayoutPaid',
      summary: 'Mark a payout as paid',
      body: requests.paying,
    },
    (call, input) => payouts.markPaid(call, input.params.id, input.body),
  )
  route(
    {
      ...one,
      path: '/v1/payouts/{id}/bounced',
      id: 'markPayoutBounced',
      summary: 'Mark a payout as bounced, also after it was paid',
      description: 'Its money is available again. Runs leave out its bank account.',
      body: requests.bouncing,
    },
    (call, input) => payouts.markBounced(call, input.params.id, input.body),
  )
  route(
    {
      ...one,
      path: '/v1/payouts/{id}/cancelled',
      id: 'cancelPayout',
      summary: 'Cancel a payout that was never sent',
      description: 'Its money is available again, so the next run pays it.',
      body: requests.cancelling,
    },
    (call, input) => payouts.cancelPayout(call, input.params.id, input.body),
  )
}
