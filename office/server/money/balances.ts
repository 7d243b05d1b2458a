/** The routes about balances, commission, and the marketplace's own legal details. */
import { page } from '../../../roles/api/bodies.ts'
import { inPieces, sendPiece } from '../../../roles/server/accounts/file-sender.ts'
import { ledgerEntry } from '../../../seller/api/money-bodies.ts'
import { newLegalDetails } from '../../../seller/server/money/fields.ts'
import * as body from '../../api/money/bodies.ts'
import * as requests from '../../api/money/requests.ts'
import { page as cursorQuery, numbered } from '../../api/requests.ts'
import * as work from '../../work/money/balances.ts'
import { getSums } from '../../work/money/sums.ts'
import type { Routes } from '../routes.ts'

export function addBalanceRoutes(route: Routes): void {
  addViews(route)
  addChanges(route)
  const legal = { path: '/v1/legal-details', answer: body.houseDetails } as const
  route(
    {
      ...legal,
      method: 'get',
      id: 'getLegalDetails',
      summary: "Show who issues the receipts of the marketplace's own items",
    },
    work.getLegalDetails,
  )
  route(
    {
      ...legal,
      method: 'put',
      id: 'setLegalDetails',
      summary: 'Replace these details, for later sales',
      body: newLegalDetails,
    },
    (call, input) => work.setLegalDetails(call, input.body),
  )
}

function addViews(route: Routes): void {
  route(
    {
      method: 'get',
      path: '/v1/sums',
      id: 'getSums',
      summary: 'Show what is owed to sellers, what a run would pay, and the commission',
      answer: body.sums,
    },
    getSums,
  )
  route(
    {
      method: 'get',
      path: '/v1/balances',
      id: 'listBalances',
      summary: 'List the balances of the sellers whose ledger has an entry',
      query: cursorQuery,
      answer: page(body.balance),
    },
    (call, { query }) => work.listBalances(call, query),
  )
  const one = {
    method: 'get',
    params: requests.balanceKey,
    problems: ['ACCOUNT_NOT_FOUND'],
  } as const
  route(
    {
      ...one,
      path: '/v1/balances/{id}',
      id: 'getBalance',
      summary: "Show a seller's balance, bank account and legal details",
      description: 'Seller 0 is the marketplace itself.',
      answer: body.balance,
    },
    (call, { params }) => work.getBalance(call, params.id),
  )
  route(
    {
      ...one,
      path: '/v1/balances/{id}/entries',
      id: 'listEntries',
      summary: "List the entries of a seller's ledger, newest first",
      query: cursorQuery,
      answer: page(ledgerEntry),
    },
    (call, { params, query }) => work.listEntries(call, params.id, query),
  )
  route(
    {
      ...one,
      path: '/v1/balances/{id}/statements/{month}',
      id: 'getSellerStatement',
      summary: "Download a seller's statement of a month, as the seller gets it",
      description: 'If reading fails midway, the connection is closed before the row `closing`.',
      params: requests.statementKey,
      fileType: 'text/csv',
    },
    async (call, { params, response }) => {
      for await (const piece of inPieces(work.sellerStatement(call, params))) {
        await sendPiece(response, piece, `statement-${params.id}-${params.month}.csv`)
        if (response.destroyed) return
      }
      response.end()
    },
  )
}

function addChanges(route: Routes): void {
  const one = { params: numbered, answer: body.balance, problems: ['ACCOUNT_NOT_FOUND'] } as const
  const commission = { ...one, path: '/v1/balances/{id}/commission' } as const
  route(
    {
      ...commission,
      method: 'put',
      id: 'setCommission',
      summary: 'Give a seller a commission of its own, for later sales',
      body: requests.commission,
    },
    (call, input) => work.setCommission(call, input.params.id, input.body.percent),
  )
  route(
    {
      ...commission,
      method: 'delete',
      id: 'resetCommission',
      summary: "Give a seller the marketplace's commission again",
    },
    (call, { params }) => work.setCommission(call, params.id, undefined),
  )
  route(
    {
      ...one,
      method: 'post',
      path: '/v1/balances/{id}/adjustments',
      id: 'adjustBalance',
      summary: 'Add to what a seller has available, or take from it',
      body: requests.adjustment,
    },
    (call, input) => work.adjustBalance(call, input.params.id, input.body),
  )
}
