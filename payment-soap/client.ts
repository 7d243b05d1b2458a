/**
 * The operations of payment.wsdl as functions, for other processes. Errors never contain card
 * data.
 */
import type { Client, IOptions } from 'soap'
import type { Card } from '../common/card.ts'
import { type Deadline, remainingMs } from '../common/deadline.ts'
import { AppError, type FieldProblem, messageOf } from '../common/errors.ts'
import type { Money } from '../common/money.ts'
import { assetPath } from '../platform/assets.ts'
import { createHttpClient } from '../platform/http/client.ts'
import { REQUEST_ID_HEADER } from '../platform/http/request-id.ts'
import { inSpan } from '../platform/observability/traces.ts'
import { hearOfCut, latestCut } from '../platform/rpc/cut-number.ts'
import type { DeclineReason } from './card.ts'
import type { Trusted } from './config.ts'
import { type OperationName, type RequestValues, requestXml } from './envelope.ts'

/** The HTTP header with the API key. */
export const API_KEY_HEADER = 'X-Api-Key'

/** What a server expects of the ledger (common/binding.ts). Any other ledger refuses the call. */
export const EXPECTS_HEADER = 'Agora-Expects'

/** On requests and answers: platform/rpc/cut-number.ts. */
export const CUT_HEADER = 'agora-cut'

export type PaymentRequest = {
  /** The purchase's id. */
  readonly reference: string
  readonly card: Card
  readonly amount: Money
}

export type CaptureRequest = Omit<PaymentRequest, 'card'>

export type RefundRequest = {
  /** The refund's id. */
  readonly reference: string
  readonly paymentReference: string
  readonly amount: Money
}

/** The state of a payment. `charged`: what was captured, or else what was first asked for. */
export type PaymentResult =
  /** The amount is held on the card. */
  | { readonly status: 'AUTHORIZED'; readonly authorizationId: string; readonly charged: Charged }
  | { readonly status: 'APPROVED'; readonly authorizationId: string; readonly charged: Charged }
  | { readonly status: 'DECLINED'; readonly reason: DeclineReason; readonly charged: Charged }
  /** Reversed, or refused before anybody charged it. Only getPayment() tells which, by `charged`. */
  | { readonly status: 'VOIDED'; readonly charged?: Charged }
  | { readonly status: 'UNKNOWN' }

/** `refunded`: in minor units. Missing if nothing was. */
export type Charged = { readonly amount: Money; readonly last4: string; readonly refunded?: number }

/** OTHER_AMOUNT: an earlier refund with this reference has given another amount back. */
export type RefundResult = 'REFUNDED' | 'DECLINED' | 'OTHER_AMOUNT'

/**
 * All methods reject with an AppError. INVALID_ARGUMENT (definite, with fields) means that the
 * service has refused the request. PAYMENT_UNAVAILABLE (indefinite) means that there was no
 * answer, so repeat the call with the same reference; with `details.isKeyRefused`, that helps only
 * once the key is right. Each call waits for `timeoutMs`, but never past `deadline`.
 */
export type PaymentClient = {
  /** Charges once per reference. A repeat gets the first answer; after a void it gets VOIDED. */
  processPayment(request: PaymentRequest, deadline?: Deadline): Promise<PaymentResult>
  /** The same, but the amount is only held. */
  authorizePayment(request: PaymentRequest, deadline?: Deadline): Promise<PaymentResult>
  /** Takes up to the amount that is held, once. It needs no card. */
  capturePayment(request: CaptureRequest, deadline?: Deadline): Promise<PaymentResult>
  /** Once per reference. DECLINED, for good, unless the payment has that much left. */
  refundPayment(request: RefundRequest, deadline?: Deadline): Promise<RefundResult>
  getPayment(reference: string, deadline?: Deadline): Promise<PaymentResult>
  /** Reverses a payment. An unknown reference is refused from then on. A decline stays. */
  voidPayment(reference: string, deadline?: Deadline): Promise<PaymentResult>
  /** Loads the library and the WSDL, which the first call does otherwise. It sends nothing. */
  prepare(): Promise<void>
  close(): void
}

export type PaymentClientOptions = {
  readonly url: string
  readonly apiKey: string
  readonly timeoutMs: number
  /** With https: the authority that signed the service's certificate. */
  readonly trusted?: Trusted | undefined
  /** Gives the value for EXPECTS_HEADER, or rejects if the ledger must not be used. Empty: none. */
  readonly expects?: ((deadline: Deadline) => Promise<string>) | undefined
}

/**
 * Far more than the calls of a busy server need. With few, buyers could hold up the payments of all
 * others: with one of the test cards, a call waits until it times out.
 */
const SOCKETS_MAX = 512

export function createPaymentClient(options: PaymentClientOptions): PaymentClient {
  const { url, apiKey, timeoutMs, trusted } = options
  const { http, close } = createHttpClient({ ...trusted, socketsMax: SOCKETS_MAX })
  http.interceptors.response.use((response) => {
    hearOfCut(Number(response.headers[CUT_HEADER]))
    return response
  })
  // The types of the library expect the CommonJS build of axios, which is the same at run time.
  const transport = { request: http } as unknown as Pick<IOptions, 'request'>
  let connecting: Promise<Client> | undefined

  /** Not sooner than needed: most commands of the operator make no call. */
  async function connect(): Promise<Client> {
    const { createClientAsync } = await import('soap')
    const wsdl = assetPath('payment-soap/payment.wsdl')
    const client = await createClientAsync(wsdl, { ...transport, endpoint: url })
    client.addHttpHeader(API_KEY_HEADER, apiKey)
    return client
  }

  const call = <Name extends OperationName>(
    operation: Name,
    fields: RequestValues<Name>,
    deadline: Deadline | undefined,
  ): Promise<unknown> =>
    inSpan({ name: `payment ${operation}`, kind: 'client' }, deadline, () =>
      send(operation, fields, deadline),
    )

  async function send<Name extends OperationName>(
    operation: Name,
    fields: RequestValues<Name>,
    deadline: Deadline | undefined,
  ): Promise<unknown> {
    connecting ??= connect()
    const client = await connecting
    const expected = await options
      .expects?.(deadline ?? { atUnixMs: Date.now() + timeoutMs })
      .catch((error: unknown) => Promise.reject(unavailable(messageOf(error))))
    const leftMs = deadline === undefined ? timeoutMs : remainingMs(deadline, Date.now())
    const timeout = Math.floor(Math.min(timeoutMs, leftMs))
    // Zero would mean no limit.
    if (timeout < 1) throw unavailable('there was no time left for the call')
    const requestId = deadline?.requestId
    const headers = {
      ...(requestId && { [REQUEST_ID_HEADER]: requestId }),
      ...(expected && { [EXPECTS_HEADER]: expected }),
      ...(latestCut() > 0 && { [CUT_HEADER]: latestCut() }),
    }
    try {
      // The library would send text that looks like XML as it is.
      const message = { _xml: requestXml(operation, fields) }
      const [answer] = await client[`${operation}Async`](message, { timeout }, headers)
      return answer
    } catch (error) {
      throw translate(error)
    } finally {
      // The library keeps its last request, with the card.
      Object.assign(client, { lastRequest: undefined, lastMessage: undefined })
    }
  }

  return {
    processPayment: ({ reference, card, amount }, deadline) =>
      call('ProcessPayment', { reference, ...card, ...amount }, deadline).then(readPayment),
    authorizePayment: ({ reference, card, amount }, deadline) =>
      call('AuthorizePayment', { reference, ...card, ...amount }, deadline).then(readPayment),
    capturePayment: ({ reference, amount }, deadline) =>
      call('CapturePayment', { reference, ...amount }, deadline).then(readPayment),
    refundPayment: ({ amount, ...references }, deadline) =>
      call('RefundPayment', { ...references, ...amount }, deadline).then((answer) =>
        readRefund(answer, amount),
      ),
    getPayment: (reference, deadline) =>
      call('GetPayment', { reference }, deadline).then(readLookUp),
    voidPayment: (reference, deadline) =>
      call('VoidPayment', { reference }, deadline).then(readPayment),
    async prepare() {
      connecting ??= connect()
      await connecting
    },
    close,
  }
}

function readRefund(answer: unknown, requested: Money): RefundResult {
  const refund = childOf(answer, 'refund')
  const status = childOf(refund, 'status')
  if (status === 'DECLINED') return status
  if (status !== 'REFUNDED') throw unavailable('the answer has an unknown status')
  return Number(childOf(refund, 'amount')) === requested.amount ? status : 'OTHER_AMOUNT'
}

function readLookUp(answer: unknown): PaymentResult {
  const [result, payment] = [readPayment(answer), childOf(answer, 'payment')]
  const wasCharged = result.status === 'VOIDED' && childOf(payment, 'amount') !== undefined
  return wasCharged ? { status: 'VOIDED', charged: chargedIn(payment) } : result
}

function chargedIn(payment: unknown): Charged {
  const text = (name: string): string => String(childOf(payment, name) ?? '')
  const refunded = Number(text('refunded'))
  return {
    amount: { amount: Number(text('amount')), currency: text('currency') },
    last4: text('last4'),
    ...(refunded > 0 && { refunded }),
  }
}

function readPayment(answer: unknown): PaymentResult {
  const payment = childOf(answer, 'payment')
  const text = (name: string): string => String(childOf(payment, name) ?? '')
  const status = text('status')
  switch (status) {
    case 'AUTHORIZED':
    case 'APPROVED':
      return { status, authorizationId: text('authorizationId'), charged: chargedIn(payment) }
    case 'DECLINED':
      return { status, reason: text('reason') as DeclineReason, charged: chargedIn(payment) }
    case 'VOIDED':
    case 'UNKNOWN':
      return { status }
    default:
      throw unavailable('the answer has an unknown status')
  }
}

/**
 * The errors of the library contain the whole request with the card, so they are never kept as a
 * cause.
 */
function translate(error: unknown): AppError {
  const envelope = childOf(childOf(error, 'root'), 'Envelope')
  const fault = childOf(childOf(envelope, 'Body'), 'Fault')
  const status = childOf(childOf(error, 'response'), 'status')
  if (fault === undefined) {
    const code = childOf(error, 'code')
    if (status !== undefined) return unavailable(`it answered with HTTP status ${status}`)
    return unavailable(typeof code === 'string' ? code : 'the answer cannot be read')
  }
  const message = String(childOf(fault, 'faultstring') ?? '')
  const faultCode = String(childOf(fault, 'faultcode'))
  if (/(^|:)Client\.Authentication$/.test(faultCode)) return keyRefused(message)
  // A refusal by HTTP says nothing about the fields of the request.
  const isRefusal = /(^|:)Client$/.test(faultCode)
  if (!isRefusal || status !== 500) return unavailable(message)
  return new AppError('INVALID_ARGUMENT', { definite: true, message, fields: fieldsOf(fault) })
}

function fieldsOf(fault: unknown): FieldProblem[] {
  const problem = childOf(childOf(childOf(fault, 'detail'), 'InvalidRequest'), 'problem')
  const problems = Array.isArray(problem) ? problem : [problem]
  return problems.flatMap((one) => {
    const [path, message] = [childOf(one, 'path'), childOf(one, 'message')]
    return typeof path === 'string' && typeof message === 'string' ? [{ path, message }] : []
  })
}

function childOf(value: unknown, name: string): unknown {
  if (typeof value !== 'object' || value === null) return undefined
  return (value as Record<string, unknown>)[name]
}

/** Indefinite, because it says nothing about an earlier call, which may have had the right key. */
function keyRefused(fault: string): AppError {
  const message =
    `The payment service refuses the key: ${fault}. ` +
    'Give it and the buyer servers the same PAYMENT_API_KEY'
  const details = { isKeyRefused: true }
  return new AppError('PAYMENT_UNAVAILABLE', { definite: false, message, details })
}

function unavailable(reason: string): AppError {
  const message = `The payment service is not available: ${reason}`
  return new AppError('PAYMENT_UNAVAILABLE', { definite: false, message })
}
