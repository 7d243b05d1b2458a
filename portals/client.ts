/**
 * A client of the portals. When a portal fails, it repeats the call at the next one, with
 * the same idempotency key.
 */
import { randomInt, randomUUID } from 'node:crypto'
import { isIP } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import { checkServerIdentity } from 'node:tls'
import {
  ChannelCredentials,
  Client,
  Metadata,
  type ServiceError,
  type StatusObject,
  status,
} from '@grpc/grpc-js'
import type { ErrorDetails } from '../common/errors.ts'
import { parseHostPort } from '../common/host-port.ts'
import { unlessAborted } from '../platform/abort.ts'
import { clientOptions, stayingClosed } from '../platform/rpc/channel.ts'
import { errorInTrailer, lastErrorIn } from '../platform/rpc/errors.ts'
import type { Changes__Output } from './feed/gen/index.ts'
import type {
  AdminPortalDefinition,
  Order__Output,
  OrderPortalDefinition,
  Reply__Output,
} from './gen/index.ts'
import {
  adminPortal,
  DECIMALS_METADATA,
  feedService,
  IDEMPOTENCY_METADATA,
  KEY_METADATA,
  orderPortal,
} from './protos.ts'

export type PortalClientOptions = {
  /** As `host:port`. */
  readonly portals: readonly string[]
  readonly key?: string | undefined
  /** The authority of the portals' certificate (PEM). Undefined: they do not encrypt. */
  readonly ca?: string | undefined
  /** For one call, over all portals. Default: 20,000, or until each has reported an outage. */
  readonly giveUpAfterMs?: number
  /** Aborts a call, which may still take effect. Called once for each call. */
  readonly signal?: () => AbortSignal
}

/** `code` is that of a Reply. After 502, nobody knows whether a write has taken effect. */
export class PortalError extends Error {
  override readonly name = 'PortalError'
  readonly code: number
  /** A group that the call needs is known to have no majority. */
  readonly outage: boolean
  /** The call is refused until an upgrade of the marketplace has ended. */
  readonly awaitsUpgrade: boolean

  constructor(code: number, description: string, details: ErrorDetails = {}) {
    super(description)
    this.code = code
    this.outage = details.outage === true
    this.awaitsUpgrade = details.awaitsUpgrade === true
  }
}

type Methods = AdminPortalDefinition & OrderPortalDefinition
type Thing = 'Client' | 'Product' | 'Order'
type UnaryName = `${'Create' | 'Retrieve' | 'Update' | 'Delete'}${Thing}`
type RequestOf<Name extends UnaryName> = Parameters<Methods[Name]['requestSerialize']>[0]
type AnswerOf<Name extends UnaryName> = ReturnType<Methods[Name]['responseDeserialize']>
type Attempt<T> = (client: Client, metadata: Metadata, options: { deadline: number }) => Promise<T>

/** Longer than a portal takes to report a failure. */
const attemptTimeoutMs = 10_000
const pauseMs = 200

function connect(portal: string, ca: string | undefined): Client {
  if (!ca) return new Client(portal, ChannelCredentials.createInsecure(), clientOptions)
  const host = parseHostPort(portal)?.host ?? portal
  const credentials = ChannelCredentials.createSsl(Buffer.from(ca), null, null, {
    checkServerIdentity: (_, certificate) => checkServerIdentity(host, certificate),
  })
  // grpc-js would send an IP address as the server's name, which TLS forbids and Node.js refuses.
  const name = isIP(host) ? 'portal.invalid' : host
  return new Client(portal, credentials, {
    ...clientOptions,
    'grpc.ssl_target_name_override': name,
  })
}

/** Its methods reject with a PortalError. */
export class PortalClient {
  readonly #options: PortalClientOptions
  readonly #clients: readonly Client[]
  readonly #methods = { ...adminPortal(), ...orderPortal() }
  #current: number
  /** Known once something was retrieved. */
  currencyDecimals: number | undefined

  constructor(options: PortalClientOptions) {
    const { portals, ca } = options
    this.#options = options
    this.#clients = portals.map((portal) => stayingClosed(connect(portal, ca)))
    this.#current = randomInt(portals.length)
  }

  /** The one in use. */
  get portal(): string {
    return this.#options.portals[this.#current] ?? ''
  }

  call<Name extends UnaryName>(name: Name, request: RequestOf<Name>): Promise<AnswerOf<Name>> {
    // All methods take and give objects. The signature above says which.
    const method = this.#methods[name] as Methods['DeleteOrder']
    return this.#atAnyPortal(async (client, metadata, options) => {
      const { path, requestSerialize: encode, responseDeserialize: decode } = method
      let trailer: Metadata | undefined
      const answer = await new Promise<Reply__Output | undefined>((resolve, reject) =>
        client
          .makeUnaryRequest(
            path,
            encode,
            decode,
            request as object,
            metadata,
            options,
            (error, got) => (error ? reject(error) : resolve(got)),
          )
          .on('status', (ended: StatusObject) => {
            trailer = ended.metadata
            this.#noteDecimals(ended)
          }),
      )
      if (answer?.error) {
        const details = errorInTrailer(trailer)?.details
        throw new PortalError(answer.error, answer.description ?? '', details)
      }
      return answer as AnswerOf<Name>
    })
  }

  ordersOf(clientId: string): Promise<Order__Output[]> {
    const { path, requestSerialize, responseDeserialize } = this.#methods.RetrieveClientOrders
    return this.#atAnyPortal((client, ...rest) =>
      client
        .makeServerStreamRequest(
          path,
          requestSerialize,
          responseDeserialize,
          { ID: clientId },
          ...rest,
        )
        .on('status', this.#noteDecimals)
        .toArray(),
    )
  }

  /**
   * The stream of all changes at the portal in use, until `signal` is aborted. If it breaks, the
   * next call goes to the next portal.
   */
  async *watch(cursor: string, signal: AbortSignal): AsyncGenerator<Changes__Output> {
    const { path, requestSerialize: encode, responseDeserialize: decode } = feedService().Watch
    const client = this.#clients[this.#current] as Client
    const stream = client.makeServerStreamRequest(
      path,
      encode,
      decode,
      { cursor },
      this.#metadata(),
    )
    // Cancelling is an error of the stream, also when nobody reads it any more.
    stream.on('error', () => undefined)
    const cancel = (): void => stream.cancel()
    signal.addEventListener('abort', cancel)
    try {
      yield* stream
    } catch (thrown) {
      if (signal.aborted) return
      const error = this.#errorOf(thrown as ServiceError)
      this.#current = (this.#current + 1) % this.#clients.length
      throw error
    } finally {
      signal.removeEventListener('abort', cancel)
      cancel()
    }
  }

  close(): void {
    for (const client of this.#clients) client.close()
  }

  async #atAnyPortal<T>(attempt: Attempt<T>): Promise<T> {
    const giveUpAtMs = Date.now() + (this.#options.giveUpAfterMs ?? 20_000)
    const signal = this.#options.signal?.() ?? new AbortController().signal
    const metadata = this.#metadata()
    metadata.set(IDEMPOTENCY_METADATA, randomUUID())
    const mayGiveUp = this.#options.giveUpAfterMs === undefined
    let paused: PortalError | undefined
    for (let attempts = 1; ; attempts += 1) {
      const index = this.#current
      const deadline = Math.min(giveUpAtMs, Date.now() + attemptTimeoutMs)
      try {
        return await unlessAborted(
          attempt(this.#clients[index] as Client, metadata, { deadline }),
          signal,
        )
      } catch (thrown) {
        signal.throwIfAborted()
        const error = thrown instanceof PortalError ? thrown : this.#errorOf(thrown as ServiceError)
        if (error.code !== 502 || Date.now() + pauseMs >= giveUpAtMs) throw error
        // Only writes give up early. They have their error in the Reply.
        if (error === thrown) paused = error.outage && mayGiveUp ? error : undefined
      }
      if (paused !== undefined && attempts % this.#clients.length === 0) throw paused
      this.#current = (index + 1) % this.#clients.length
      if (attempts >= this.#clients.length) await unlessAborted(sleep(pauseMs), signal)
    }
  }

  readonly #noteDecimals = ({ metadata }: StatusObject): void => {
    const [reported] = metadata.get(DECIMALS_METADATA)
    if (/^\d$/.test(String(reported))) this.currencyDecimals = Number(reported)
  }

  #metadata(): Metadata {
    const metadata = new Metadata()
    if (this.#options.key !== undefined) metadata.set(KEY_METADATA, this.#options.key)
    return metadata
  }

  #errorOf({ code, details, metadata }: ServiceError): PortalError {
    if (code === status.UNAUTHENTICATED) return new PortalError(401, details)
    if (code === status.INVALID_ARGUMENT) return new PortalError(400, details)
    if (code === status.FAILED_PRECONDITION) return new PortalError(409, details)
    if (/larger than max/.test(details)) return new PortalError(400, 'The request is too large')
    const description = `${this.portal} cannot answer: ${lastErrorIn(details)}`
    return new PortalError(502, description, errorInTrailer(metadata)?.details)
  }
}
