/** The office's operations for the accounts of sellers and buyers. */
import { page } from '../../../roles/api/bodies.ts'
import { account, accountDetail, lookAlike, nameAccepted } from '../bodies.ts'
import * as requests from '../requests.ts'
import { operationsOf } from './define.ts'

const define = operationsOf('Accounts')

export const listAccounts = define({
  method: 'get',
  path: '/v1/accounts',
  id: 'listAccounts',
  summary: 'List sellers or buyers, newest first',
  query: requests.accounts,
  answer: page(account),
})

const problems = ['ACCOUNT_NOT_FOUND'] as const

export const getAccount = define({
  method: 'get',
  path: '/v1/accounts/{role}/{id}',
  id: 'getAccount',
  summary: 'Show an account, with its latest purchases or items, orders and record',
  params: requests.accountKey,
  answer: accountDetail,
  problems,
})

const decision = { method: 'post', params: requests.accountKey, answer: account, problems } as const

export const suspendAccount = define({
  ...decision,
  path: '/v1/accounts/{role}/{id}/suspend',
  id: 'suspendAccount',
  summary: 'Suspend an account. Its holder sees the reason',
  description:
    "It succeeds once a seller's items are off sale. A buyer's purchases end unless they are " +
    'paid. Open orders go on.',
  body: requests.withReason,
})

export const reinstateAccount = define({
  ...decision,
  path: '/v1/accounts/{role}/{id}/reinstate',
  id: 'reinstateAccount',
  summary: 'End a suspension, or take a refusal back',
  body: requests.withNote,
  problems: [...problems, 'ILLEGAL_TRANSITION'],
})

export const approveAccount = define({
  ...decision,
  path: '/v1/accounts/{role}/{id}/approve',
  id: 'approveAccount',
  summary: 'Approve a new seller',
  body: requests.withNote,
  problems: [...problems, 'ILLEGAL_TRANSITION'],
})

export const refuseAccount = define({
  ...decision,
  path: '/v1/accounts/{role}/{id}/refuse',
  id: 'refuseAccount',
  summary: 'Refuse a new seller, who sees the reason',
  description: 'If you reinstate the account, it waits for approval again.',
  body: requests.withReason,
  problems: [...problems, 'ILLEGAL_TRANSITION'],
})

export const recoverAccount = define({
  ...decision,
  path: '/v1/accounts/{role}/{id}/recover',
  id: 'recoverAccount',
  summary: 'Give a stolen account back to one of its `formerEmails`',
  description:
    'Its sessions and its password end, and that address gets a link to set a new one. For a ' +
    'buyer who has never confirmed an address, give the pending one.',
  body: requests.recovery,
  problems: [...problems, 'ILLEGAL_TRANSITION'],
})

export const deleteAccount = define({
  ...decision,
  path: '/v1/accounts/{role}/{id}/delete',
  id: 'deleteAccount',
  summary: "Delete an account at its holder's request",
  description: 'It is final. It is erased when its open orders have ended, and its balance is 0.',
  body: requests.withNote,
})

export const setTier = define({
  method: 'put',
  path: '/v1/buyers/{id}/tier',
  id: 'setTier',
  summary: "Set a buyer's tier",
  params: requests.numbered,
  body: requests.tier,
  answer: account,
  problems,
})

export const listLookAlikes = define({
  method: 'get',
  path: '/v1/look-alikes',
  id: 'listLookAlikes',
  summary: "List the shops whose names look like another shop's, or the marketplace's",
  description:
    'Of two shops, it lists the one that took its present name later. Accepted names, and ' +
    'suspended, refused and deleted sellers, are left out. The newest sellers come first.',
  query: requests.page,
  answer: page(lookAlike),
})

export const acceptName = define({
  method: 'post',
  path: '/v1/look-alikes/{id}/accept',
  id: 'acceptName',
  summary: 'Take the seller with this id off that list, for as long as the name stays the same',
  params: requests.numbered,
  body: requests.nameAcceptance,
  answer: nameAccepted,
  problems: [...problems, 'ILLEGAL_TRANSITION'],
})
