/**
 * How a portal answers a call: who may make it, how long it may take, and how errors are told. A
 * write has its error in the Reply. Other calls have no place for one, and end with a gRPC status.
 * For programs, both have the error's fields in their trailer.
 */
import { createHash, randomUUID } from 'node:crypto'
import { once } from 'node:events'
import {
  type handleServerStreamingCall,
  type handleUnaryCall,
  Metadata,
  type ServerUnaryCall,
  type ServerWritableStream,
} from '@grpc/grpc-js'
import { Counter } from 'prom-client'
import { type RequestDeadline, unlessOutage } from '../common/deadline.ts'
import { AppError, type ErrorCode, errorTable, isOutage } from '../common/errors.ts'
import { publicMessage } from '../platform/http/problem.ts'
import type { Metrics } from '../platform/observability/metrics.ts'
import type { RequestLog } from '../platform/observability/request-log.ts'
import { statusOf } from '../platform/rpc/errors.ts'
import { requestIdIn, shortName } from '../platform/rpc/unary.ts'
import { type Admit, callerOf } from './access.ts'
import type { Reply } from './gen/index.ts'
import { DECIMALS_METADATA, IDEMPOTENCY_METADATA } from './protos.ts'

type Call = Pick<ServerUnaryCall<unknown, unknown>, 'metadata' | 'getPeer' | 'getPath' | 'request'>

export type CallOptions = { readonly deadline: RequestDeadline }
/** `business`: the name of the caller's key, or empty. It comes from the key alone. */
type OfBusiness<Request> = Request & { readonly business: string }
export type WriteContext = ReturnType<typeof contextOf>

export type StreamOptions = {
  /** For one call to a group. */
  readonly options: () => CallOptions
  /** Aborted when the caller leaves, or the portal stops. */
  readonly signal: AbortSignal
}

/** Long enough for a group to elect a leader several times. */
const timeoutMs = 8_000
/** For each method, so that businesses cannot use up the streams of the operator. */
const streamsMax = 200

export class Calls {
  readonly #requestLog: RequestLog
  readonly #stopping: AbortSignal
  readonly #trailer = new Metadata()
  readonly #answered: Counter<'method' | 'code'>
  /** How many are open, by method. */
  readonly #streams = new Map<string, number>()

  constructor(
    requestLog: RequestLog,
    metrics: Metrics,
    stopping: AbortSignal,
    currencyDecimals: number,
  ) {
    this.#trailer.set(DECIMALS_METADATA, String(currencyDecimals))
    this.#requestLog = requestLog
    this.#stopping = stopping
    this.#answered = new Counter({
      name: 'agora_portal_calls_total',
      help: 'Calls that this portal has answered, by method and error code.',
      labelNames: ['method', 'code'],
      registers: [metrics],
    })
  }

  write<Request>(
    admit: Admit,
    work: (
      request: OfBusiness<Request>,
      context: WriteContext,
      options: CallOptions,
    ) => Promise<unknown>,
  ): handleUnaryCall<Request, Reply> {
    return (call, answer) =>
      void this.#run(admit, call, (options, business) =>
        work({ ...call.request, business }, contextOf(call), options()),
      ).then(
        () => answer(null, { error: 0 }),
        (error: AppError) => {
          const reply = { error: replyCode(error), description: error.message }
          answer(null, reply, statusOf(error).metadata)
        },
      )
  }

  read<Request, Found>(
    admit: Admit,
    work: (request: OfBusiness<Request>, options: CallOptions) => Promise<Found>,
  ): handleUnaryCall<Request, Found> {
    return (call, answer) =>
      void this.#run(admit, call, (options, business) =>
        work({ ...call.request, business }, options()),
      ).then(
        (found) => answer(null, found, this.#trailer.clone()),
        (error: AppError) => answer(statusOf(error)),
      )
  }

  /** Takes the next message from `work` only when the caller has room for it. */
  stream<Request, Message>(
    admit: Admit,
    work: (request: OfBusiness<Request>, options: StreamOptions) => AsyncIterable<Message>,
  ): handleServerStreamingCall<Request, Message> {
    return (call) =>
      void this.#run(admit, call, (options, business) =>
        this.#send(call, (signal) => work({ ...call.request, business }, { options, signal })),
      ).then(
        () => call.end(this.#trailer.clone()),
        (error: AppError) => call.emit('error', statusOf(error)),
      )
  }

  async #send<Message>(
    call: ServerWritableStream<unknown, Message>,
    messages: (signal: AbortSignal) => AsyncIterable<Message>,
  ): Promise<void> {
    const method = methodOf(call)
    const open = (): number => this.#streams.get(method) ?? 0
    if (open() >= streamsMax) throw new AppError('OVERLOADED')
    const ended = new AbortController()
    const end = (): void => ended.abort()
    call.once('cancelled', end)
    this.#stopping.addEventListener('abort', end)
    this.#streams.set(method, open() + 1)
    try {
      for await (const message of messages(ended.signal)) {
        if (!call.write(message)) await once(call, 'drain', ended).catch(end)
        if (ended.signal.aborted) break
      }
    } finally {
      this.#streams.set(method, open() - 1)
      this.#stopping.removeEventListener('abort', end)
    }
    if (!this.#stopping.aborted) return
    throw new AppError('UNAVAILABLE', { message: 'This portal is stopping. Use another one' })
  }

  /** Rejects only with an AppError whose message a business may read. */
  async #run<T>(
    admit: Admit,
    call: Call,
    work: (options: () => CallOptions, business: string) => Promise<T>,
  ) {
    const method = methodOf(call)
    const requestId = requestIdIn(call.metadata)
    try {
      const business = admit(callerOf(call))
      const options = (): CallOptions => ({
        deadline: unlessOutage({ atUnixMs: Date.now() + timeoutMs, requestId }),
      })
      const result = await work(options, business)
      this.#answered.inc({ method, code: 'OK' })
      return result
    } catch (thrown) {
      const error =
        thrown instanceof AppError ? thrown : new AppError('INTERNAL', { definite: false })
      const { code, definite } = error
      this.#answered.inc({ method, code })
      if (error !== thrown) {
        this.#requestLog.of(requestId).error({ err: thrown, method }, 'a call failed unexpectedly')
      } else if (code === 'UNAUTHENTICATED' || errorTable[code].http >= 500) {
        const { address } = callerOf(call)
        const line = { requestId, method, address, reason: error.message }
        this.#requestLog.warnings.warn(address, line, 'a call has failed')
      }
      const details = {
        outage: isOutage(error),
        awaitsUpgrade: error.details.awaitsUpgrade === true,
      }
      throw new AppError(code, { message: publicMessage(error), definite, details })
    }
  }
}

/** `CreateOrder`, under whichever path it was called. */
function methodOf(call: Call): string {
  return shortName(call.getPath()).split('/').at(-1) ?? ''
}

/** With an idempotency key, a repeat at any portal gets the first answer. */
function contextOf(call: Call) {
  const key = call.metadata.get(IDEMPOTENCY_METADATA)[0]
  if (key === undefined) return { requestId: randomUUID(), fingerprint: '', keepForADay: false }
  const hash = (value: unknown) => createHash('sha256').update(JSON.stringify(value)).digest('hex')
  const requestId = hash(['portal', callerOf(call).key, methodOf(call), key])
  return { requestId, fingerprint: hash(call.request), keepForADay: true }
}

/** The request is well-formed, but cannot be carried out. */
const unprocessable: readonly ErrorCode[] = ['OUT_OF_STOCK', 'QUANTITY_LIMIT']

function replyCode({ code }: AppError): number {
  if (unprocessable.includes(code)) return 422
  const { http } = errorTable[code]
  if ([400, 401, 404, 409, 422].includes(http)) return http
  return http > 500 ? 502 : 500
}
