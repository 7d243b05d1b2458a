/**
 * The error codes that each rpc of the groups can return, besides those of any request.
 * refusals.test.ts compares them with the OpenAPI documents.
 */
import type { ErrorCode } from '../../common/errors.ts'

type Refusals = Readonly<Record<string, readonly ErrorCode[]>>

const ofSession = ['UNAUTHENTICATED', 'SESSION_EXPIRED'] as const
/** Commands for a cart check its session, its lock, and whether the key was used for another one. */
const ofCart = [...ofSession, 'PURCHASE_IN_PROGRESS', 'IDEMPOTENCY_MISMATCH'] as const

export const customersRefusals: Refusals = {
  createAccount: ['USERNAME_TAKEN', 'RATE_LIMITED', 'IDEMPOTENCY_MISMATCH'],
  getCreationLimit: [],
  getCredentials: [],
  recordFailedLogin: [],
  changePassword: [...ofSession, 'WRONG_PASSWORD'],
  // The account was found just before, and accounts are never deleted. But the password may have
  // changed.
  createSession: ['BAD_CREDENTIALS'],
  // Only touchSession decides whether a session has expired.
  checkSession: ['UNAUTHENTICATED'],
  touchSession: ofSession,
  endSession: ['UNAUTHENTICATED'],
  endSessionById: [...ofSession, 'SESSION_NOT_FOUND'],
  endOtherSessions: ofSession,
  listSessions: [],
  getAccount: ['ACCOUNT_NOT_FOUND'],
  getCart: ['UNAUTHENTICATED'],
  addToCart: [...ofCart, 'OUT_OF_STOCK', 'QUANTITY_LIMIT', 'CURRENCY_MISMATCH'],
  removeFromCart: [...ofCart, 'NOT_IN_CART'],
  clearCart: ofCart,
  saveCart: ofCart,
  acceptCartPrices: [...ofCart, 'CART_CHANGED', 'QUANTITY_LIMIT'],
  openPurchase: [...ofCart, 'CART_EMPTY', 'CART_CHANGED'],
  getPurchase: ['PURCHASE_NOT_FOUND'],
  listPurchases: [],
  openRefund: ['NOT_REFUNDABLE', 'IDEMPOTENCY_MISMATCH'],
  getRefund: ['REFUND_NOT_FOUND'],
}

export const productsRefusals: Refusals = {
  createItem: ['QUANTITY_LIMIT', 'IDEMPOTENCY_MISMATCH'],
  changePrice: ['ITEM_NOT_FOUND', 'VERSION_MISMATCH', 'IDEMPOTENCY_MISMATCH'],
  createItems: ['QUANTITY_LIMIT', 'IDEMPOTENCY_MISMATCH'],
  createDetailedItem: ['ID_TAKEN', 'QUANTITY_LIMIT', 'IDEMPOTENCY_MISMATCH'],
  editItem: [
    'ITEM_NOT_FOUND',
    'VERSION_MISMATCH',
    'IDEMPOTENCY_MISMATCH',
    'ID_TAKEN',
    'TOO_FEW_UNITS',
    'QUANTITY_LIMIT',
  ],
  editItems: ['QUANTITY_LIMIT', 'IDEMPOTENCY_MISMATCH'],
  addPicture: ['ITEM_NOT_FOUND', 'VERSION_MISMATCH', 'IDEMPOTENCY_MISMATCH', 'QUANTITY_LIMIT'],
  listCatalogue: ['TOO_BROAD'],
  changeUnits: [
    'ITEM_NOT_FOUND',
    'VERSION_MISMATCH',
    'IDEMPOTENCY_MISMATCH',
    'TOO_FEW_UNITS',
    'QUANTITY_LIMIT',
  ],
  setPicture: ['ITEM_NOT_FOUND', 'VERSION_MISMATCH', 'IDEMPOTENCY_MISMATCH', 'QUANTITY_LIMIT'],
  removePicture: ['ITEM_NOT_FOUND', 'VERSION_MISMATCH', 'IDEMPOTENCY_MISMATCH'],
  removeItems: ['STILL_IN_STORES', 'IDEMPOTENCY_MISMATCH'],
  getItems: [],
  listBestsellers: ['OVERLOADED'],
  getVote: ['NOT_PURCHASED'],
  search: ['OVERLOADED'],
  listSellerItems: ['TOO_BROAD'],
  listSales: [],
  getSale: ['SALE_NOT_FOUND'],
  listBoughtTogether: ['OVERLOADED'],
  readFeed: ['CURSOR_EXPIRED'],
  getSellerRating: [],
  vote: ['ITEM_NOT_FOUND', 'NOT_PURCHASED', 'ALREADY_VOTED', 'IDEMPOTENCY_MISMATCH'],
  openStore: ['QUANTITY_LIMIT', 'IDEMPOTENCY_MISMATCH'],
  changeStore: ['STORE_NOT_FOUND', 'IDEMPOTENCY_MISMATCH'],
  setStock: [
    'STORE_NOT_FOUND',
    'ITEM_NOT_FOUND',
    'TOO_FEW_UNITS',
    'QUANTITY_LIMIT',
    'IDEMPOTENCY_MISMATCH',
  ],
  endOrder: ['ORDER_NOT_FOUND', 'IDEMPOTENCY_MISMATCH'],
  listStores: [],
  listStock: [],
  listStoreOrders: [],
  listReceipts: ['STORE_NOT_FOUND'],
  getTillNews: ['UNAUTHENTICATED'],
  takeReports: ['UNAUTHENTICATED'],
}

/** Why an open purchase can fail: the reservation, screening or the payment. */
export const purchaseFailures: readonly ErrorCode[] = [
  'OUT_OF_STOCK',
  'PRICE_CHANGED',
  'CURRENCY_MISMATCH',
  'PARTNER_UNAVAILABLE',
  'PAYMENT_DECLINED',
  'PURCHASE_REFUSED',
  'PURCHASE_ABANDONED',
]

/** Codes that only the servers see while they process a purchase or a refund. */
export const amongDrivers: readonly ErrorCode[] = [
  'STALE_CLAIM',
  'ILLEGAL_TRANSITION',
  'NOT_REFUNDABLE',
]

/** Codes that only the portals get. */
export const forPortals: readonly ErrorCode[] = ['CLIENT_NOT_FOUND']

/** Codes that no REST operation returns, and why. */
export const neverToClients: Readonly<Partial<Record<ErrorCode, string>>> = {
  STALE_CLAIM: 'only between the servers that process a purchase',
  ILLEGAL_TRANSITION: 'only between the servers that process a purchase',
  REQUEST_TOO_OLD: 'the client of a group retries, or reports UNAVAILABLE',
  MEMBERSHIP_REFUSED: 'only for operators, over gRPC',
  ...Object.fromEntries(forPortals.map((code) => [code, 'only for partners, over gRPC'])),
  FORBIDDEN: 'only from the payment service',
  PAYMENT_UNAVAILABLE: 'the purchase continues in the background: 202',
  INTERNAL: 'a bug',
  ROUTE_NOT_FOUND: 'not from an operation',
  METHOD_NOT_ALLOWED: 'not from an operation',
}
