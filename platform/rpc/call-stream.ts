/**
 * Sends all calls to one replica over one stream. The first call opens the stream, and the next
 * call opens it again if it breaks. docs/internals/decisions/0016 explains why there is only one.
 */
import {
  type Client,
  type ClientDuplexStream,
  Metadata,
  type MethodDefinition,
  type ServiceError,
  status,
} from '@grpc/grpc-js'
import type { Deadline, OlderData } from '../../common/deadline.ts'
import { AppError } from '../../common/errors.ts'
import { MESSAGE_MAX_BYTES } from './channel.ts'
import { hearOfCut, latestCut } from './cut-number.ts'
import { decodeError, errorFromStatus } from './errors.ts'
import type { Answer__Output, Call } from './gen/index.ts'
import { metadataFor } from './group-identity.ts'
import { Packer } from './packing.ts'
import { callsDefinition } from './proto.ts'
import { pathFor } from './since.ts'
import { REQUEST_ID_HEADER } from './unary.ts'

/** A replica could not answer more calls in time. */
const OPEN_CALLS_MAX = 4_000

/** A call opens its stream at most this long after it has begun. */
const OPENING_MS = 50

/** A replica that works answers some call within this time. */
const SILENT_MS = 300

/** The fields of a Call other than the request. */
const ENVELOPE_BYTES = 512

export type CallOutcome =
  | { readonly kind: 'reply'; readonly reply: unknown }
  /** The replica answered with this error. */
  | { readonly kind: 'refused'; readonly error: AppError }
  /** The call was not sent, or its reply cannot be read. */
  | { readonly kind: 'failed'; readonly error: AppError }
  /** The stream could not be opened, or broke. */
  | { readonly kind: 'disconnected'; readonly error: AppError }
  | { readonly kind: 'timeout' }

type Method = MethodDefinition<unknown, unknown>

type OpenCall = {
  readonly method: Method
  readonly older: OlderData | undefined
  readonly timer: NodeJS.Timeout
  readonly resolve: (outcome: CallOutcome) => void
}

type OpenStream = {
  readonly stream: ClientDuplexStream<Call, Answer__Output>
  readonly packer: Packer<Call>
  readonly calls: Map<number, OpenCall>
  readonly openedAtMs: number
  lastAnswerAtMs: number
}

export type StreamOptions = {
  /** The pinned identity. Only a replica that has it runs the calls. */
  readonly identity?: string | undefined
  /** Silence is normal for this much longer. */
  readonly longPollMs?: number
  /** An answer has named the member that leads the group. */
  readonly onLeader?: (id: number) => void
  /** Calls wait, and nothing has arrived since `sinceMs` (of performance.now()). */
  readonly onSilent?: (sinceMs: number) => void
}

export class CallStream {
  readonly #options: StreamOptions
  readonly #client: Client
  #open: OpenStream | undefined
  #lastId = 0
  #isWatching = false

  constructor(client: Client, options: StreamOptions = {}) {
    this.#options = options
    this.#client = client
  }

  /** Never rejects. */
  async call(method: Method, request: unknown, deadline: Deadline): Promise<CallOutcome> {
    const encoded = method.requestSerialize(request)
    if (encoded.length + ENVELOPE_BYTES > MESSAGE_MAX_BYTES) {
      // Sending it would end the stream, and with it all open calls.
      const message = `The request of ${method.path} is too large: ${encoded.length} bytes`
      return { kind: 'failed', error: new AppError('BODY_TOO_LARGE', { message }) }
    }
    const { requestId = '', traceparent = '', expects = '', older } = deadline
    this.#open ??= this.#openStream(requestId)
    const { packer, calls } = this.#open
    if (calls.size >= OPEN_CALLS_MAX) {
      const message = `This process already waits for ${calls.size} answers from this replica`
      return { kind: 'failed', error: new AppError('OVERLOADED', { message }) }
    }
    const timeoutMs = Math.max(1, deadline.atUnixMs - Date.now())
    // 1 to 2^32 − 1, then from 1 again. By then the first calls have long ended.
    this.#lastId = this.#lastId >= 0xffff_ffff ? 1 : this.#lastId + 1
    const id = this.#lastId
    this.#watchSilence()
    return await new Promise((resolve) => {
      const expire = (): void => {
        calls.delete(id)
        resolve({ kind: 'timeout' })
      }
      calls.set(id, { method, older, resolve, timer: setTimeout(expire, timeoutMs) })
      packer.add(
        {
          id,
          method: pathFor(method, request),
          timeoutMs,
          requestId,
          traceparent,
          request: encoded,
          expects,
          maxAgeMs: older?.maxAgeMs ?? 0,
          cut: latestCut(),
        },
        encoded.length + ENVELOPE_BYTES,
      )
    })
  }

  /** Connects ahead of the first call. False if the stream was open already. */
  open(): boolean {
    if (this.#open !== undefined) return false
    this.#open = this.#openStream('')
    return true
  }

  /**
   * Closes the stream if no answer has arrived since `sinceMs` (of performance.now()). The replica
   * hangs. If the stream stayed open, it would run all waiting calls when it continues.
   */
  closeIfSilent(sinceMs: number): void {
    const open = this.#open
    if (open === undefined || open.lastAnswerAtMs >= sinceMs) return
    // Another call has already closed the silent stream, and this is a newer one.
    if (open.openedAtMs > sinceMs + OPENING_MS) return
    this.#end(open, { kind: 'timeout' })
    open.stream.cancel()
  }

  /** Open calls fail. */
  close(): void {
    const open = this.#open
    if (open === undefined) return
    this.#disconnected(open, serviceError(status.CANCELLED, 'the client was closed'))
    open.stream.cancel()
  }

  /** One timer for all calls, as long as there are any. */
  #watchSilence(): void {
    if (this.#isWatching) return
    this.#isWatching = true
    const sinceMs = performance.now()
    const look = (): void => {
      this.#isWatching = false
      if (this.#open === undefined || this.#open.calls.size === 0) return
      if (this.#open.lastAnswerAtMs < sinceMs) this.#options.onSilent?.(sinceMs)
      this.#watchSilence()
    }
    setTimeout(look, SILENT_MS + (this.#options.longPollMs ?? 0)).unref()
  }

  /** `requestId` appears in the replica's log if it refuses the stream. */
  #openStream(requestId: string): OpenStream {
    const { path, requestSerialize, responseDeserialize } = callsDefinition().Open
    const metadata = metadataFor(this.#options.identity)
    if (requestId !== '') metadata.set(REQUEST_ID_HEADER, requestId)
    const stream = this.#client.makeBidiStreamRequest(
      path,
      requestSerialize,
      responseDeserialize,
      metadata,
    )
    const openedAtMs = performance.now()
    const packer = new Packer<Call>((call, onWritten) => {
      if (this.#open === open) stream.write(call, onWritten)
    })
    const open: OpenStream = { stream, packer, calls: new Map(), openedAtMs, lastAnswerAtMs: 0 }
    stream.on('data', (answer: Answer__Output) => {
      hearOfCut(answer.cut)
      if (answer.leader !== undefined) this.#options.onLeader?.(answer.leader)
      for (const one of [answer, ...answer.more]) settle(open, one)
    })
    stream.on('error', (error: ServiceError) => this.#disconnected(open, error))
    stream.on('end', () => {
      this.#disconnected(open, serviceError(status.UNAVAILABLE, 'the replica is stopping'))
    })
    return open
  }

  #disconnected(open: OpenStream, cause: ServiceError): void {
    const { message, definite } = errorFromStatus(cause)
    const error = new AppError('UNAVAILABLE', { message, definite, cause })
    this.#end(open, { kind: 'disconnected', error })
  }

  #end(open: OpenStream, outcome: CallOutcome): void {
    if (this.#open === open) this.#open = undefined
    const calls = [...open.calls.values()]
    open.calls.clear()
    for (const { timer, resolve } of calls) {
      clearTimeout(timer)
      resolve(outcome)
    }
  }
}

/** Ignores an answer that arrives after its call has timed out. */
function settle(open: OpenStream, { id, reply, error, ageMs }: Answer__Output): void {
  open.lastAnswerAtMs = performance.now()
  const call = open.calls.get(id)
  if (call === undefined) return
  open.calls.delete(id)
  clearTimeout(call.timer)
  call.older?.onAge(ageMs)
  call.resolve(outcomeOf(call.method, reply, error))
}

function outcomeOf(method: Method, reply?: Buffer, error?: Buffer): CallOutcome {
  const refusal = error === undefined ? undefined : decodeError(error)
  if (refusal !== undefined) return { kind: 'refused', error: refusal }
  try {
    if (reply !== undefined) return { kind: 'reply', reply: method.responseDeserialize(reply) }
  } catch {
    // The decoder's message only names offsets. The one below says what happened.
  }
  const message = `The answer to ${method.path} cannot be read`
  return { kind: 'failed', error: new AppError('INTERNAL', { message, definite: false }) }
}

function serviceError(code: status, details: string): ServiceError {
  return Object.assign(new Error(details), { code, details, metadata: new Metadata() })
}
