/** Calls Stripe through its SDK, within deadlines. Errors are AppErrors, and never have the key. */
import { setTimeout as pause } from 'node:timers/promises'
import type Stripe from 'stripe'
import { type Deadline, remainingMs } from '../../common/deadline.ts'
import { AppError, messageOf } from '../../common/errors.ts'
import { pagesFrom } from '../../common/pages.ts'
import { inSpan } from '../../platform/observability/traces.ts'
import type { StripeSettings } from './config.ts'
import { openTransport, sdkClientOf, type Transport } from './transport.ts'

/** Tells a marketplace from others with the same settings. See lineage.ts. */
export type Lineage = {
  /** When its first account was made. A restore keeps it. */
  readonly foundedAtMs: number
  /** It grows with each restore. Zero: there was none, or only under 0.5.0 or earlier. */
  readonly restoredAtMs: number
  /** Under any release. */
  readonly wasRestored: boolean
}

export type ReadLineage = (deadline?: Deadline) => Promise<Lineage | undefined>

export type StripeOptions = StripeSettings & {
  /** Missing if no marketplace runs, as for `./agora stripe check`. */
  readonly readLineage?: ReadLineage
  /** For one request. */
  readonly timeoutMs: number
  /** Default: HTTP to `apiUrl`. */
  readonly transport?: Transport
  /** Told of each request that was sent. `error` is undefined after a success. */
  readonly onOutcome?: (name: string, error?: AppError) => void
  readonly nowUnixMs?: () => number
  readonly sleep?: (ms: number) => Promise<unknown>
}

/** Stripe, for the time of one operation. */
export type Api = {
  readonly settings: StripeSettings
  /** Only from `withLineage`. */
  readonly lineage?: Lineage | undefined
  nowUnixMs(): number
  /** `send` makes one request, and must pass `limits` on. Rejects with an AppError. */
  call<Answer>(name: string, send: Send<Answer>): Promise<Answer>
}

type Send<Answer> = (stripe: Stripe, limits: Stripe.RequestOptions) => Promise<Answer>

/** Stripe has answered with an error. It is definite if Stripe has refused the request itself. */
export class StripeFailure extends AppError {
  readonly status: number
  /** See docs.stripe.com/error-codes. */
  readonly reason: string | undefined
  /** The request's idempotency key will give nothing but this error. */
  readonly isKept: boolean

  constructor(error: Stripe.errors.StripeError, status: number) {
    const said = withoutKeys(error.message)
    const isMismatch = status === 400 && error.rawType === 'idempotency_error'
    const definite = [400, 402, 404].includes(status) && !isMismatch && error.code !== 'rate_limit'
    const isKeyRefused = status === 401 || status === 403
    let message = `Stripe is not available: it answered with HTTP status ${status}: ${said}`
    if (definite) message = `Stripe refuses the request: ${said}`
    if (isKeyRefused) message = `Stripe refuses the key. Check STRIPE_SECRET_KEY: ${said}`
    const details = isKeyRefused ? { isKeyRefused } : {}
    super(definite ? 'INVALID_ARGUMENT' : 'PAYMENT_UNAVAILABLE', { definite, message, details })
    this.status = status
    this.reason = error.code
    this.isKept = isMismatch || error.headers?.['idempotent-replayed'] === 'true'
  }
}

export const isRefusal = (error: unknown): error is StripeFailure =>
  error instanceof StripeFailure && error.definite

/** For `catch`: undefined if Stripe does not have the object. */
export function unlessMissing(error: unknown): undefined {
  if (isRefusal(error) && error.reason === 'resource_missing') return undefined
  throw error
}

export function unavailable(reason: string, details: AppError['details'] = {}): AppError {
  const message = `Stripe is not available: ${reason}`
  return new AppError('PAYMENT_UNAVAILABLE', { definite: false, message, details })
}

/** Stripe's messages repeat a part of the key. */
const withoutKeys = (text: string): string => text.replace(/\b[sr]k_(test|live)_[\w*.]+/g, '***')

let loading: Promise<typeof Stripe> | undefined

/** With the first call, because it would delay the start of every server. */
export function loadSdk(): Promise<typeof Stripe> {
  loading ??= import('stripe').then((sdk) => sdk.default)
  return loading
}

export type Connection = {
  until(deadline: Deadline | undefined): Api
  /** Like `until`, for what must know whose a payment is. */
  withLineage(deadline: Deadline | undefined): Promise<Api>
  close(): void
}

/** `pausesMs`: after an indefinite error, a request is repeated once for each. */
export function connect(options: StripeOptions, pausesMs: readonly number[] = []): Connection {
  const { secretKey, apiUrl, timeoutMs, onOutcome, nowUnixMs = Date.now, sleep = pause } = options
  const { transport, close } = options.transport
    ? { transport: options.transport, close: () => {} }
    : openTransport(apiUrl)
  const httpClient = sdkClientOf(transport)
  let stripe: Stripe | undefined
  let isClosed = false
  const leftMs = (deadline: Deadline | undefined): number =>
    deadline === undefined ? Infinity : remainingMs(deadline, nowUnixMs())

  async function attempt<Answer>(
    name: string,
    send: Send<Answer>,
    deadline?: Deadline,
  ): Promise<Answer> {
    const Sdk = await loadSdk()
    // The SDK's own retries know no deadline.
    stripe ??= new Sdk(secretKey, { httpClient, maxNetworkRetries: 0, telemetry: false })
    const timeout = Math.floor(Math.min(timeoutMs, leftMs(deadline)))
    // Zero would mean the SDK's default.
    if (timeout < 1) throw unavailable('there was no time left for the call')
    if (isClosed) throw unavailable('the connection is closed')
    try {
      const answer = await send(stripe, { timeout })
      onOutcome?.(name)
      return answer
    } catch (error) {
      if (!(error instanceof Sdk.errors.StripeError)) throw error
      const failure =
        error.statusCode === undefined
          ? unavailable(withoutKeys(messageOf(error.detail ?? error)))
          : new StripeFailure(error, error.statusCode)
      onOutcome?.(name, failure)
      throw failure
    }
  }

  async function repeated<Answer>(
    name: string,
    send: Send<Answer>,
    deadline?: Deadline,
  ): Promise<Answer> {
    for (const pauseMs of pausesMs) {
      try {
        return await attempt(name, send, deadline)
      } catch (error) {
        const mayPass = error instanceof AppError && !error.definite && !error.details.isKeyRefused
        if (!mayPass || isClosed || leftMs(deadline) <= pauseMs) throw error
        await sleep(pauseMs)
      }
    }
    return await attempt(name, send, deadline)
  }

  const until: Connection['until'] = (deadline) => ({
    settings: options,
    nowUnixMs,
    call: (name, send) =>
      inSpan({ name: `stripe ${name}`, kind: 'client' }, deadline, () =>
        repeated(name, send, deadline),
      ),
  })

  return {
    until,
    withLineage: async (deadline) => ({
      ...until(deadline),
      lineage: await options.readLineage?.(deadline),
    }),
    close() {
      isClosed = true
      close()
    },
  }
}

export type Paging = { readonly limit: number; readonly starting_after?: string }

/** The largest page that Stripe gives. */
export const pageAfter = (id: string | undefined): Paging => ({
  limit: 100,
  ...(id !== undefined && { starting_after: id }),
})

/** The filter of a list. Zero means all. */
export const createdSince = (unixMs: number): { created?: Stripe.RangeQueryParam } =>
  unixMs > 0 ? { created: { gte: Math.floor(unixMs / 1000) } } : {}

/** A whole list, newest first. Unlike the SDK's paging, each request keeps to the deadline. */
export async function* everyOf<Entry extends { readonly id: string }>(
  read: (paging: Paging) => Promise<Stripe.ApiList<Entry>>,
): AsyncGenerator<Entry> {
  const pages = pagesFrom(
    undefined,
    (after: string | undefined) => read(pageAfter(after)),
    ({ data, has_more }) => (has_more ? data.at(-1)?.id : undefined),
  )
  for await (const { data } of pages) yield* data
}
