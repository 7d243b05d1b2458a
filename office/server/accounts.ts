/** The routes about the accounts of sellers and buyers. */
import { page } from '../../roles/api/bodies.ts'
import { account, accountDetail } from '../api/bodies.ts'
import * as requests from '../api/requests.ts'
import { listAccounts } from '../work/accounts.ts'
import { getAccount } from '../work/find.ts'
import * as work from '../work/standing.ts'
import type { Routes } from './routes.ts'

const path = '/v1/accounts/{role}/{id}'
const problems = ['ACCOUNT_NOT_FOUND'] as const
const decision = { method: 'post', params: requests.accountKey, answer: account, problems } as const

export function addAccountRoutes(route: Routes): void {
  route(
    {
      method: 'get',
      path: '/v1/accounts',
      id: 'listAccounts',
      summary: 'List sellers or buyers, newest first',
      query: requests.accounts,
      answer: page(account),
    },
    (call, { query }) => listAccounts(call, query),
  )
  route(
    {
      method: 'get',
      path,
      id: 'getAccount',
      summary: 'Show an account, with its latest purchases or items, orders and record',
      params: requests.accountKey,
      answer: accountDetail,
      problems,
    },
    (call, { params }) => getAccount(call, params),
  )
  route(
    {
      ...decision,
      path: `${path}/suspend`,
      id: 'suspendAccount',
      summary: 'Suspend an account. Its holder sees the reason',
      description: "It succeeds once a seller's items are off sale. Open orders go on.",
      body: requests.withReason,
    },
    (call, { params, body }) => work.suspendAccount(call, params, body),
  )
  route(
    {
      ...decision,
      path: `${path}/reinstate`,
      id: 'reinstateAccount',
      summary: 'End a suspension',
      body: requests.withNote,
      problems: [...problems, 'ILLEGAL_TRANSITION'],
    },
    (call, { params, body }) => work.reinstateAccount(call, params, body),
  )
  route(
    {
      ...decision,
      path: `${path}/approve`,
      id: 'approveAccount',
      summary: 'Approve a new seller',
      body: requests.withNote,
      problems: [...problems, 'ILLEGAL_TRANSITION'],
    },
    (call, { params, body }) => work.approveAccount(call, params, body),
  )
  route(
    {
      ...decision,
      path: `${path}/delete`,
      id: 'deleteAccount',
      summary: "Delete an account at its holder's request",
      description:
        'It is final. It is erased when its open orders have ended, and its balance is 0.',
      body: requests.withNote,
    },
    (call, { params, body }) => work.deleteAccount(call, params, body),
  )
  route(
    {
      method: 'put',
      path: '/v1/buyers/{id}/tier',
      id: 'setTier',
      summary: "Set a buyer's tier",
      params: requests.numbered,
      body: requests.tier,
      answer: account,
      problems,
    },
    (call, { params, body }) => work.setTier(call, params.id, body),
  )
}
