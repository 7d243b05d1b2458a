/**
 * Converts between AppError and gRPC status. Any client understands the status. The trailing
 * metadata `agora-error-bin` carries the whole AppError as JSON.
 */
import { Metadata, type ServiceError, type StatusObject, status } from '@grpc/grpc-js'
import { AppError, awaitsUpgrade, errorTable, isErrorCode } from '../../common/errors.ts'

const ERROR_TRAILER = 'agora-error-bin'

/** Most servers and proxies accept 8 KiB of metadata for a call. */
const TRAILER_MAX_BYTES = 6_000

export function statusOf(error: AppError): StatusObject {
  const metadata = new Metadata()
  metadata.set(ERROR_TRAILER, encodeError(error))
  return { code: errorTable[error.code].grpc, details: error.message, metadata }
}

/** As JSON. Leaves out the details when they are too large. */
export function encodeError(error: AppError): Buffer {
  const { code, message, definite, fields, details } = error
  const whole = Buffer.from(JSON.stringify({ code, message, definite, fields, details }))
  if (whole.length <= TRAILER_MAX_BYTES) return whole
  return Buffer.from(JSON.stringify({ code, message: message.slice(0, 500), definite }))
}

/**
 * The AppError for a failed call: the service's own one, or one for a failure of the connection.
 */
export function errorFromStatus(error: ServiceError): AppError {
  return errorInTrailer(error.metadata) ?? errorFromTransport(error)
}

/** Undefined if the service has sent none. */
export function errorInTrailer(metadata: Metadata | undefined): AppError | undefined {
  const encoded = metadata?.get(ERROR_TRAILER)[0]
  return Buffer.isBuffer(encoded) ? decodeError(encoded) : undefined
}

/** Undefined when `encoded` was not written by encodeError. */
export function decodeError(encoded: Buffer): AppError | undefined {
  try {
    const { code, message, definite, fields, details } = JSON.parse(encoded.toString('utf8'))
    if (typeof code !== 'string' || !isErrorCode(code)) return undefined
    return new AppError(code, { message, definite: definite === true, fields, details })
  } catch (cause) {
    if (!(cause instanceof SyntaxError)) throw cause
    return undefined
  }
}

function errorFromTransport(error: ServiceError): AppError {
  const options = { message: reasonIn(error.details), cause: error }
  switch (error.code) {
    case status.UNAVAILABLE:
      return new AppError('UNAVAILABLE', { ...options, definite: wasNeverSent(error) })
    case status.DEADLINE_EXCEEDED:
    case status.CANCELLED:
      return new AppError('DEADLINE_EXCEEDED', { ...options, definite: false })
    case status.PERMISSION_DENIED:
      return new AppError('UNAVAILABLE', {
        message: `a replica does not accept this process: ${error.details}`,
        definite: true,
        cause: error,
      })
    case status.RESOURCE_EXHAUSTED:
      return new AppError('BODY_TOO_LARGE', { ...options, definite: false })
    case status.UNIMPLEMENTED:
      return awaitsUpgrade(error)
    default:
      return new AppError('INTERNAL', { ...options, definite: false })
  }
}

function reasonIn(details: string): string {
  const last = lastErrorIn(details)
  return handshakeProblem(last) ?? last
}

/** grpc-js describes the whole attempt to connect; the last error is enough. */
export function lastErrorIn(details: string): string {
  const last = /Last error: (?:Error: )?(.+?)\. Resolution note/s.exec(details)?.[1] ?? details
  return last === 'null' ? 'no connection yet' : last
}

/** Why a process cannot be the replica that was called. Undefined if `details` say nothing else. */
export function handshakeProblem(details: string): string | undefined {
  return handshakeFailures.find(([pattern]) => pattern.test(details))?.[1]
}

/** Errors of OpenSSL, and what they mean here. */
const handshakeFailures: readonly (readonly [RegExp, string])[] = [
  [/does not match certificate/, 'its address belongs to another process of the cluster'],
  [
    /certificate signature failure|self-signed|unable to verify/,
    'it is no replica of this cluster, or has another CLUSTER_SECRET',
  ],
  [/wrong version number|packet length too long/, 'it does not encrypt, so it is no replica'],
]

/** Nothing is sent without a connection. grpc-js shows that only in the text of the error. */
function wasNeverSent(error: ServiceError): boolean {
  return /^No connection established|^Name resolution failed/.test(error.details)
}
