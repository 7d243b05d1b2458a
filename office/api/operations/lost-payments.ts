/** The office's operations for payments and refunds whose records a restore has lost. */
import { page } from '../../../roles/api/bodies.ts'
import {
  lostDecision,
  lostKeeping,
  lostKey,
  lostPayment,
  lostRefund,
} from '../money/lost-payments.ts'
import * as requests from '../requests.ts'
import { operationsOf } from './define.ts'

const define = operationsOf('Lost payments')

const repeats = 'A repeat changes nothing, or finishes one that was interrupted.'

export const listLostPayments = define({
  method: 'get',
  path: '/v1/lost-payments',
  id: 'listLostPayments',
  summary: 'List the lost payments that wait for a decision',
  description:
    'The provider is asked about each. One that is refunded or disputed there is left out.',
  query: requests.page,
  answer: page(lostPayment),
})

export const refundLostPayment = define({
  method: 'post',
  path: '/v1/lost-payments/{id}/refund',
  id: 'refundLostPayment',
  summary: 'Give a lost payment back',
  description: repeats,
  params: lostKey,
  body: lostRefund,
  answer: lostDecision,
  problems: ['PURCHASE_NOT_FOUND', 'ILLEGAL_TRANSITION', 'NOT_REFUNDABLE', 'PAYMENT_UNAVAILABLE'],
})

export const keepLostPayment = define({
  method: 'post',
  path: '/v1/lost-payments/{id}/keep',
  id: 'keepLostPayment',
  summary: 'Keep a lost payment, and credit its sellers',
  description: `The commission is that of today. ${repeats}`,
  params: lostKey,
  body: lostKeeping,
  answer: lostDecision,
  problems: [
    'PURCHASE_NOT_FOUND',
    'ILLEGAL_TRANSITION',
    'ACCOUNT_NOT_FOUND',
    'PAYMENT_UNAVAILABLE',
  ],
})

export const writeOffLostRefund = define({
  method: 'post',
  path: '/v1/lost-payments/{id}/write-off',
  id: 'writeOffLostRefund',
  summary: 'Let the marketplace bear a refund whose record is lost',
  description: 'No money moves. A repeat changes nothing.',
  params: lostKey,
  body: requests.withNote,
  answer: lostDecision,
  problems: ['PURCHASE_NOT_FOUND', 'ILLEGAL_TRANSITION'],
})
