/**
 * The error codes that a REST operation can get from an rpc, besides those of any request. They
 * follow from the declarations of the groups. refusals.test.ts compares them with the documents.
 */
import { assert } from '../../common/assert.ts'
import type { ErrorCode } from '../../common/errors.ts'
import { customersCalls } from '../../db-customers/calls.ts'
import { productsCalls } from '../../db-products/calls.ts'
import type { Calls } from '../../replication/replica/declarations.ts'
import type { CalledRpc } from './stage.ts'

const calls: Calls = { ...customersCalls, ...productsCalls }

/** Codes that an rpc has, but that no REST operation can get from it. */
const outOfReach: Readonly<Record<string, ErrorCode>> = {
  // The account or the sale was found just before, and the rows of accounts and purchases stay.
  createSession: 'ACCOUNT_NOT_FOUND',
  openRefund: 'PURCHASE_NOT_FOUND',
  // The server passes on the prices of the items in the cart. The marketplace has one currency.
  acceptCartPrices: 'CURRENCY_MISMATCH',
  mergeCart: 'CURRENCY_MISMATCH',
  // These requests have only their path, which is part of the request id, and passwords and
  // tokens, which the fingerprint leaves out.
  changePassword: 'IDEMPOTENCY_MISMATCH',
  askForDeletion: 'IDEMPOTENCY_MISMATCH',
  confirmEmail: 'IDEMPOTENCY_MISMATCH',
  resetPassword: 'IDEMPOTENCY_MISMATCH',
  endSessionById: 'IDEMPOTENCY_MISMATCH',
  endOtherSessions: 'IDEMPOTENCY_MISMATCH',
}

export function refusalsOf({ rpc, isKeyed, request }: CalledRpc): readonly ErrorCode[] {
  // The feed is a service of its own, without declarations.
  if (rpc === 'readFeed') return ['CURSOR_EXPIRED']
  const call = calls[rpc]
  assert(call !== undefined, `a group declares ${rpc}`)
  const codes = [...(call.refusals ?? [])]
  // Removing an address takes only the password, too.
  const removesEmail = rpc === 'setEmail' && 'email' in request && request.email === ''
  if (isKeyed && !removesEmail) codes.push('IDEMPOTENCY_MISMATCH')
  if ('isCostly' in call) codes.push('OVERLOADED')
  if (rpc === 'setDelivery' && !('addressId' in request))
    codes.splice(codes.indexOf('ADDRESS_NOT_FOUND'), 1)
  // These are about a password, and a code or a session has taken its place.
  const { checkedHash, isHolder } = request as { checkedHash?: string; isHolder?: boolean }
  if (rpc === 'createSession' && checkedHash === '')
    codes.splice(codes.indexOf('BAD_CREDENTIALS'), 1)
  if (rpc === 'confirmEmail' && isHolder) codes.splice(codes.indexOf('WRONG_PASSWORD'), 1)
  return codes.filter((code) => code !== outOfReach[rpc])
}

/** Why an open purchase can fail: the reservation, screening or the payment. */
export const purchaseFailures: readonly ErrorCode[] = [
  'OUT_OF_STOCK',
  'PRICE_CHANGED',
  'CURRENCY_MISMATCH',
  'PARTNER_UNAVAILABLE',
  'UNDELIVERABLE',
  'QUANTITY_LIMIT',
  'PAYMENT_DECLINED',
  'PURCHASE_REFUSED',
  'PURCHASE_ABANDONED',
]

/** Codes that no REST operation returns, and why. */
export const neverToClients: Readonly<Partial<Record<ErrorCode, string>>> = {
  STALE_CLAIM: 'only between the servers that process a purchase',
  PURCHASE_CANCELLED: 'only with a hosted page, which these servers do not have',
  PURCHASE_EXPIRED: 'only with a hosted page, which these servers do not have',
  CHECKOUT_CLOSED: 'only without a payment provider, which these servers have',
  REQUEST_TOO_OLD: 'the client of a group retries, or reports UNAVAILABLE',
  MEMBERSHIP_REFUSED: 'only for operators, over gRPC',
  TOTP_REQUIRED: 'only for operators',
  TOTP_NOT_SET_UP: 'only for operators',
  WRONG_TOTP_CODE: 'only for operators',
  PAYOUT_NOT_FOUND: 'only for operators',
  MAIL_NOT_FOUND: 'only for operators',
  PAYOUT_REFUSED: 'only for operators',
  ALREADY_REFUNDED: 'only for operators',
  PAYOUTS_LOCKED: 'only for operators',
  CLIENT_NOT_FOUND: 'only for the portals, over gRPC',
  FORBIDDEN: 'only from the payment service',
  PAYMENT_UNAVAILABLE: 'the purchase continues in the background: 202',
  INTERNAL: 'a bug',
  REQUEST_REFUSED: 'a bug, whose entry the operator has refused',
  ROUTE_NOT_FOUND: 'not from an operation',
  METHOD_NOT_ALLOWED: 'not from an operation',
}
