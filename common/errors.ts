/**
 * Every error code that can cross a process boundary, with its gRPC and HTTP status, and whether a
 * caller may retry.
 *
 * - *Business outcomes*, such as "out of stock", are values. They are decided when a command is
 *   applied, and are the same on all replicas.
 * - *Operational errors* are thrown as AppError. They are *definite* when nothing happened and
 *   nothing will. After an indefinite one the request may have taken effect, or still may.
 */

/**
 * gRPC status numbers (grpc.github.io/grpc/core/md_doc_statuscodes.html). They are repeated here,
 * because common/ does not depend on gRPC.
 */
const grpcStatus = {
  invalidArgument: 3,
  deadlineExceeded: 4,
  notFound: 5,
  alreadyExists: 6,
  permissionDenied: 7,
  resourceExhausted: 8,
  failedPrecondition: 9,
  aborted: 10,
  unimplemented: 12,
  internal: 13,
  unavailable: 14,
  unauthenticated: 16,
} as const

/**
 * When the same request may succeed: at once at another server or replica, or only after some
 * time, wherever it is sent. Undefined: not before something else changes.
 */
type Retry = 'elsewhere' | 'later' | undefined

export type ErrorEntry = {
  readonly grpc: number
  readonly http: number
  /** A short sentence for people, the `title` of a problem document. */
  readonly title: string
  readonly retry: Retry
}

function row(
  grpc: keyof typeof grpcStatus,
  http: number,
  title: string,
  retry?: Retry,
): ErrorEntry {
  return { grpc: grpcStatus[grpc], http, title, retry }
}

export const errorTable = {
  // The request itself is wrong.
  INVALID_ARGUMENT: row('invalidArgument', 400, 'The request is not valid'),
  MALFORMED_BODY: row('invalidArgument', 400, 'The body cannot be read'),
  CURRENCY_MISMATCH: row('invalidArgument', 400, 'The marketplace uses another currency'),
  BODY_TOO_LARGE: row('resourceExhausted', 413, 'The body is too large'),
  UNSUPPORTED_MEDIA_TYPE: row('invalidArgument', 415, 'The body must be JSON'),
  METHOD_NOT_ALLOWED: row('unimplemented', 405, 'This method is not allowed here'),
  ROUTE_NOT_FOUND: row('unimplemented', 404, 'There is nothing at this address'),

  // Authentication, permissions and rate limits.
  UNAUTHENTICATED: row('unauthenticated', 401, 'Log in first'),
  SESSION_EXPIRED: row('unauthenticated', 401, 'The session has ended'),
  BAD_CREDENTIALS: row('unauthenticated', 401, 'Wrong username or password'),
  WRONG_PASSWORD: row('permissionDenied', 403, 'The current password is wrong'),
  TOTP_REQUIRED: row('permissionDenied', 403, 'This needs the code from your authenticator app'),
  TOTP_NOT_SET_UP: row('permissionDenied', 403, 'This needs two-step authentication'),
  WRONG_TOTP_CODE: row('permissionDenied', 403, 'This code is wrong, or was used already'),
  FORBIDDEN: row('permissionDenied', 403, 'This is not allowed'),
  ACCOUNT_RESTRICTED: row('permissionDenied', 403, 'This account cannot trade now'),
  LINK_INVALID: row('failedPrecondition', 410, 'This link has expired, or was used already'),
  WRONG_CODE: row('permissionDenied', 403, 'This is not the code that we have sent'),
  CODE_EXPIRED: row('failedPrecondition', 410, 'This code has expired, or was used already'),
  CARD_DIGITS_REQUIRED: row(
    'permissionDenied',
    403,
    'This needs the last four digits of a card that has paid for an order of the account',
  ),
  MAIL_UNAVAILABLE: row('failedPrecondition', 409, 'No email can be sent at the moment'),
  RATE_LIMITED: row('resourceExhausted', 429, 'Too many attempts', 'later'),

  // Something does not exist, or is not in the state that the request needs.
  ACCOUNT_NOT_FOUND: row('notFound', 404, 'There is no such account'),
  SESSION_NOT_FOUND: row('notFound', 404, 'You have no such session'),
  ITEM_NOT_FOUND: row('notFound', 404, 'There is no such item'),
  PURCHASE_NOT_FOUND: row('notFound', 404, 'There is no such purchase'),
  SALE_NOT_FOUND: row('notFound', 404, 'You have no such sale'),
  REFUND_NOT_FOUND: row('notFound', 404, 'There is no such refund'),
  STORE_NOT_FOUND: row('notFound', 404, 'There is no such store'),
  CLIENT_NOT_FOUND: row('notFound', 404, 'There is no such client'),
  ORDER_NOT_FOUND: row('notFound', 404, 'There is no such order'),
  ADDRESS_NOT_FOUND: row('notFound', 404, 'You have no such address'),
  PAGE_NOT_FOUND: row('notFound', 404, 'There is no such page'),
  RECEIPT_NOT_FOUND: row('notFound', 404, 'This order has no receipt'),
  PAYOUT_NOT_FOUND: row('notFound', 404, 'There is no such payout'),
  MAIL_NOT_FOUND: row('notFound', 404, 'The outbox has no such mail that was given up'),
  ID_TAKEN: row('alreadyExists', 409, 'This id is taken'),
  MEMBERSHIP_REFUSED: row('failedPrecondition', 409, 'The group cannot make this change now'),
  NOT_IN_CART: row('notFound', 404, 'This item is not in the cart'),
  USERNAME_TAKEN: row('alreadyExists', 409, 'This username is taken'),
  TOO_FEW_UNITS: row('failedPrecondition', 409, 'There are not enough units'),
  STILL_IN_STORES: row('failedPrecondition', 409, 'Units of this item lie in stores'),
  QUANTITY_LIMIT: row('failedPrecondition', 409, 'The quantity would be too large'),
  OUT_OF_STOCK: row('failedPrecondition', 409, 'Not enough units are left'),
  PRICE_CHANGED: row('failedPrecondition', 409, 'A price has risen'),
  PARTNER_UNAVAILABLE: row('failedPrecondition', 409, 'The partner cannot sell this now'),
  CART_EMPTY: row('failedPrecondition', 409, 'The cart is empty'),
  CART_CHANGED: row('failedPrecondition', 409, 'The cart has changed'),
  ALREADY_BOUGHT: row('failedPrecondition', 409, 'This was already bought'),
  PURCHASE_IN_PROGRESS: row('failedPrecondition', 409, 'A purchase is in progress'),
  CHECKOUT_CLOSED: row('failedPrecondition', 409, 'This marketplace takes no orders at the moment'),
  PAYMENT_DECLINED: row('failedPrecondition', 402, 'The payment was declined'),
  PURCHASE_REFUSED: row('failedPrecondition', 402, 'We cannot accept this purchase'),
  PURCHASE_ABANDONED: row('failedPrecondition', 409, 'The purchase was given up'),
  PURCHASE_CANCELLED: row('failedPrecondition', 409, 'The purchase was cancelled'),
  PURCHASE_EXPIRED: row('failedPrecondition', 409, 'The purchase was not paid in time'),
  NOT_REFUNDABLE: row('failedPrecondition', 409, 'This cannot be refunded'),
  ALREADY_REFUNDED: row('failedPrecondition', 409, 'The same was refunded recently'),
  UNDELIVERABLE: row('failedPrecondition', 409, 'A seller does not deliver there'),
  ORDER_NOT_OPEN: row('failedPrecondition', 409, 'These units of the order are not open'),
  NOT_RETURNABLE: row('failedPrecondition', 409, 'This cannot be returned'),
  ADDRESS_IN_USE: row('failedPrecondition', 409, 'Something is on its way to this address'),
  BALANCE_OPEN: row('failedPrecondition', 409, 'The account still has a balance'),
  PAYOUT_REFUSED: row('failedPrecondition', 409, 'This cannot be done with this payout'),
  PAYOUTS_LOCKED: row('failedPrecondition', 409, 'Payouts are locked after a restore'),
  NOT_PURCHASED: row('permissionDenied', 403, 'Only buyers of an item can vote'),
  ALREADY_VOTED: row('alreadyExists', 409, 'You have already voted on this item'),
  VERSION_MISMATCH: row('failedPrecondition', 412, 'The item has changed in the meantime'),
  STALE_CLAIM: row('aborted', 409, 'Another server handles this purchase'),
  ILLEGAL_TRANSITION: row('failedPrecondition', 409, 'The purchase is in another state'),
  IDEMPOTENCY_MISMATCH: row(
    'invalidArgument',
    422,
    'This idempotency key was used with another request',
  ),
  CURSOR_EXPIRED: row('failedPrecondition', 410, 'The feed cannot go on from this cursor'),
  TOO_BROAD: row('failedPrecondition', 422, 'Finding this takes too long'),
  REQUEST_TOO_OLD: row('failedPrecondition', 503, 'The request arrived too late', 'elsewhere'),

  // The system cannot answer.
  OVERLOADED: row('resourceExhausted', 503, 'The server is busy; try again shortly', 'elsewhere'),
  UNAVAILABLE: row('unavailable', 503, 'The service is not available at the moment', 'elsewhere'),
  DEADLINE_EXCEEDED: row('deadlineExceeded', 504, 'The request took too long', 'elsewhere'),
  PAYMENT_UNAVAILABLE: row('unavailable', 503, 'Payments do not work at the moment', 'later'),
  REQUEST_REFUSED: row(
    'internal',
    500,
    'A fault on our side has stopped this; nothing was changed',
  ),
  INTERNAL: row('internal', 500, 'Something went wrong on our side', 'later'),
} satisfies Record<string, ErrorEntry>

export type ErrorCode = keyof typeof errorTable

export function isErrorCode(value: string): value is ErrorCode {
  return Object.hasOwn(errorTable, value)
}

/** One invalid field of a request: `path` as in `price.amount`, and a `message` for people. */
export type FieldProblem = { readonly path: string; readonly message: string }

/**
 * JSON that is sent along with an error or an outcome. Keep it small: it passes through
 * several processes.
 */
export type ErrorDetails = Readonly<Record<string, unknown>>

export type AppErrorOptions = {
  /** What happened, to what, and what to do next. */
  readonly message?: string
  /** False when the request may have taken effect. Default: true. */
  readonly definite?: boolean
  readonly fields?: readonly FieldProblem[]
  readonly details?: ErrorDetails
  readonly cause?: unknown
}

/** An operational error, or a business outcome on its way to a caller. */
export class AppError extends Error {
  override readonly name = 'AppError'
  readonly code: ErrorCode
  readonly definite: boolean
  readonly fields: readonly FieldProblem[]
  readonly details: ErrorDetails

  constructor(code: ErrorCode, options: AppErrorOptions = {}) {
    super(options.message ?? errorTable[code].title, { cause: options.cause })
    this.code = code
    this.definite = options.definite ?? true
    this.fields = options.fields ?? []
    this.details = options.details ?? {}
  }
}

/**
 * Whether to send the same request again, under the same request id. After an indefinite error
 * that is always right, whatever its code: only a repeat finds out what became of the request.
 * After a definite one the code decides.
 */
export function isRetryable({ code, definite }: AppError): boolean {
  return !definite || errorTable[code].retry !== undefined
}

/** The call has failed because its group is known to have no majority, or no primary. */
export function isOutage(error: unknown): error is AppError {
  return error instanceof AppError && error.details.outage === true
}

/** Refuses a request that needs a newer data version than its group has. It has had no effect. */
export function awaitsUpgrade(cause?: unknown): AppError {
  return new AppError('UNAVAILABLE', {
    message: 'This works as soon as all replicas run the new version. Try again later',
    details: { awaitsUpgrade: true },
    cause,
  })
}

/** The message of whatever was thrown. */
export function messageOf(thrown: unknown): string {
  return thrown instanceof Error ? thrown.message : String(thrown)
}

/** A business outcome, as JSON. */
export type Outcome<T> =
  | { readonly ok: true; readonly value: T }
  | {
      readonly ok: false
      readonly code: ErrorCode
      readonly message?: string
      readonly details?: ErrorDetails
    }

export function succeed<T>(value: T): Outcome<T> {
  return { ok: true, value }
}

export function refuse(
  code: ErrorCode,
  options: { readonly message?: string; readonly details?: ErrorDetails } = {},
): Outcome<never> {
  return { ok: false, code, ...options }
}

/** The `detail` of a problem that lasts until a group is upgraded. */
export const AWAITS_UPGRADE = 'This needs an upgrade that is under way'

/** Ends the `detail` of a problem that is not definite. */
export const MAY_TAKE_EFFECT = 'A change may still take effect.'

/** What strangers are told about an outage. */
export const PAUSED =
  "This is paused, because too many of the marketplace's machines are down or cut off. " +
  'Try again later.'
