/**
 * The messages of payment.wsdl in code, and how requests, answers and faults are written as SOAP
 * 1.1 envelopes.
 */
import type { FieldProblem } from '../common/errors.ts'
import { appErrorFrom } from '../platform/http/problem.ts'

export const PAYMENT_NAMESPACE = 'urn:agora:payment:v1'
export const SOAP_1_1 = 'http://schemas.xmlsoap.org/soap/envelope/'

const cardFields = ['name', 'number', 'expiration', 'securityCode'] as const

/**
 * The elements of each request, in order. Each occurs once and holds text. A test compares this
 * with the WSDL.
 */
export const requestFields = {
  ProcessPayment: ['reference', ...cardFields, 'amount', 'currency'],
  AuthorizePayment: ['reference', ...cardFields, 'amount', 'currency'],
  CapturePayment: ['reference', 'amount', 'currency'],
  RefundPayment: ['reference', 'paymentReference', 'amount', 'currency'],
  GetPayment: ['reference'],
  VoidPayment: ['reference'],
} as const satisfies Record<string, readonly string[]>

export type OperationName = keyof typeof requestFields

export type RequestFields<Name extends OperationName> = Readonly<
  Record<(typeof requestFields)[Name][number], string>
>

/** The same before they are written. Other properties are ignored. */
export type RequestValues<Name extends OperationName> = Readonly<
  Record<(typeof requestFields)[Name][number], string | number>
>

/** A request that has all its elements. Their values are not validated yet. */
export type PaymentMessage = {
  [Name in OperationName]: { readonly operation: Name; readonly fields: RequestFields<Name> }
}[OperationName]

export type Fault = {
  /** SOAP 1.1, section 4.4.1. */
  readonly code:
    | 'Client'
    | 'Client.Authentication'
    | 'Server'
    | 'VersionMismatch'
    | 'MustUnderstand'
  /** What is wrong and what to do. It never repeats a value of the request. */
  readonly text: string
  /** One for each bad field: the WSDL's InvalidRequest. */
  readonly problems?: readonly FieldProblem[]
  /**
   * Faults are sent with status 500 (SOAP 1.1, section 6.2), except where HTTP itself refuses the
   * request.
   */
  readonly httpStatus?: 403 | 413 | 415
}

/** For refusals for which SOAP has its own fault codes. All others are AppErrors. */
export class SoapFault extends Error {
  readonly code: 'VersionMismatch' | 'MustUnderstand'

  constructor(code: SoapFault['code'], text: string) {
    super(text)
    this.code = code
  }
}

/**
 * Errors that are neither a SoapFault nor an AppError tell the caller nothing about the service.
 */
export function faultOf(error: unknown): Fault {
  if (error instanceof SoapFault) return { code: error.code, text: error.message }
  const known = appErrorFrom(error)
  const text = known?.message ?? ''
  switch (known?.code) {
    case 'INVALID_ARGUMENT':
      return { code: 'Client', text, problems: known.fields }
    case 'MALFORMED_BODY':
      return { code: 'Client', text }
    case 'FORBIDDEN':
      return { code: 'Client.Authentication', text, httpStatus: 403 }
    case 'BODY_TOO_LARGE':
      return { code: 'Client', text, httpStatus: 413 }
    case 'UNSUPPORTED_MEDIA_TYPE':
      return { code: 'Client', text, httpStatus: 415 }
    default:
      return {
        code: 'Server',
        text: 'The payment service has a problem. Try again with the same reference.',
      }
  }
}

/** Elements in order. Undefined ones are left out. */
type Content = Readonly<Record<string, string | number | undefined>>

/** The content of a request's body. */
export function requestXml<Name extends OperationName>(
  operation: Name,
  fields: RequestValues<Name>,
): string {
  const names: readonly (keyof RequestValues<Name>)[] = requestFields[operation]
  const content = Object.fromEntries(names.map((name) => [name, fields[name]]))
  return `<p:${operation} ${declared}>${elementsXml(content)}</p:${operation}>`
}

export function answerXml(operation: OperationName, answer: Content): string {
  const name = operation === 'RefundPayment' ? 'refund' : 'payment'
  const inner = `<p:${name}>${elementsXml(answer)}</p:${name}>`
  return envelopeXml(`<p:${operation}Response ${declared}>${inner}</p:${operation}Response>`)
}

export function faultXml({ code, text, problems = [] }: Fault): string {
  const list = problems.map((problem) => `<p:problem>${elementsXml(problem)}</p:problem>`).join('')
  const detail = list && `<detail><p:InvalidRequest ${declared}>${list}</p:InvalidRequest></detail>`
  const reason = `<faultcode>soap:${code}</faultcode><faultstring>${escapeXml(text)}</faultstring>`
  return envelopeXml(`<soap:Fault>${reason}${detail}</soap:Fault>`)
}

const declared = `xmlns:p="${PAYMENT_NAMESPACE}"`

function envelopeXml(body: string): string {
  const head = '<?xml version="1.0" encoding="utf-8"?>'
  return `${head}<soap:Envelope xmlns:soap="${SOAP_1_1}"><soap:Body>${body}</soap:Body></soap:Envelope>`
}

function elementsXml(content: Content): string {
  return Object.entries(content)
    .filter(([, value]) => value !== undefined)
    .map(([name, value]) => `<p:${name}>${escapeXml(String(value))}</p:${name}>`)
    .join('')
}

/**
 * For text, and for attributes in double quotes. A parser gets exactly this text back, except for
 * characters that XML 1.0 does not allow: they are replaced.
 */
export function escapeXml(text: string): string {
  return (
    text
      .replace(/[^\t\n\r\u0020-\uD7FF\uE000-\uFFFD\u{10000}-\u{10FFFF}]/gu, '\uFFFD')
      .replaceAll('&', '&amp;')
      .replaceAll('<', '&lt;')
      .replaceAll('>', '&gt;')
      .replaceAll('"', '&quot;')
      // Parsers turn a plain \r into \n, and in attributes all three into spaces.
      .replace(/[\t\n\r]/g, (blank) => `&#${blank.charCodeAt(0)};`)
  )
}
