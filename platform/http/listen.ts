/** Starts and stops HTTP and HTTPS servers. */
import { once } from 'node:events'
import {
  createServer,
  IncomingMessage,
  type RequestListener,
  type Server,
  type ServerOptions,
  ServerResponse,
} from 'node:http'
import { createServer as createTlsServer } from 'node:https'
import { type AddressInfo, isIPv6, Server as NetServer } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import { formatHostPort, type HostPort } from '../../common/host-port.ts'
import type { Credentials } from '../secrets/cluster-key.ts'
import type { Logger } from '../observability/log.ts'
import { watchArrival } from './connections/arrival.ts'
import { type ConnectionLimits, Connections } from './connections/connections.ts'

export type ListenOptions = {
  readonly host: string
  /** 0: any free port. */
  readonly port: number
  /** It listens at this IP address, too, with the same port. */
  readonly alsoAt?: string | undefined
  /** Undefined: connections are not encrypted. */
  readonly tls?: Pick<Credentials, 'certificate' | 'key'> | undefined
  /** How long to wait if the port is in use. Default: 0. */
  readonly portWaitMs?: number
  /**
   * A request is answered 408 if its head takes longer, or if its body falls so far behind the
   * lowest rate.
   */
  readonly requestTimeoutMs?: number
  /** The connection closes when a client has not read the whole response after this time. */
  readonly responseTimeoutMs?: number
  readonly connections?: Partial<ConnectionLimits>
  /** Gets a warning, now and then, while connections are refused. */
  readonly logger?: Pick<Logger, 'warn'>
}

/** A client that sends nothing, or next to nothing, would keep a connection busy. */
const REQUEST_TIMEOUT_MS = 10_000
/** Whatever the rate is: a body that is too large is still read, and may have no end. */
const ARRIVAL_MAX_MS = 20 * 60_000
/** From the arrival of the request. The longest work is a purchase in a line, with 70 s. */
export const RESPONSE_TIMEOUT_MS = 90_000
/**
 * Longer than clients keep idle connections, so that the client closes them. Otherwise a proxy may
 * send a request just when the server closes, and answer 502. Google's load balancer keeps them for
 * 600 s, most others for 60 to 120 s.
 */
const KEEP_ALIVE_MS = 620_000
/** How often the server looks for slow requests. */
const CHECK_INTERVAL_MS = 1_000
const PORT_CHECK_MS = 10
const connectionDefaults = { max: 10_000, perAddressMax: 1_000, isProxy: () => false }
const silent = { warn: () => undefined }
/** How long a closing server keeps connections without a request. One may be on its way. */
const IDLE_GRACE_MS = 500

export type HttpServer = {
  readonly port: number
  /** `http://127.0.0.1:5000` */
  readonly url: string
  /**
   * Tells the clients of all open requests to use a new connection for the next one. Call it some
   * time before `close`. Clients of later requests are not told: they would connect again and
   * again, and those that connect just as the port changes hands would be cut off.
   */
  endOpenRequests(): void
  /**
   * Stops listening at once, so that another process can take the port. Resolves when all requests
   * are answered, also those that still arrive on open connections, or after `graceMs` (default:
   * 2 s).
   */
  close(graceMs?: number): Promise<void>
}

/** Where a server listens: the options that name its sockets. */
export type ListenAddress = Pick<ListenOptions, 'host' | 'port' | 'alsoAt'>

/** The hosts that need a socket each. `0.0.0.0` includes all of IPv4, and `::` includes both kinds. */
export function hostsToBind({ host, alsoAt = host }: Omit<ListenAddress, 'port'>): string[] {
  const includes = (wide: string, other: string): boolean =>
    wide === other || wide === '::' || (wide === '0.0.0.0' && !isIPv6(other))
  if (includes(alsoAt, host)) return [alsoAt]
  return includes(host, alsoAt) ? [host] : [host, alsoAt]
}

/** Rejects, naming the address, when it is in use or not an address of this machine. */
export async function listenHttp(
  app: RequestListener,
  options: ListenOptions,
): Promise<HttpServer> {
  const { host, tls, portWaitMs = 0, requestTimeoutMs = REQUEST_TIMEOUT_MS } = options
  const { responseTimeoutMs = RESPONSE_TIMEOUT_MS, logger = silent } = options
  const checkIntervalMs = Math.min(CHECK_INTERVAL_MS, requestTimeoutMs / 10)
  const rules = {
    requestTimeout: ARRIVAL_MAX_MS,
    headersTimeout: requestTimeoutMs,
    handshakeTimeout: requestTimeoutMs,
    keepAliveTimeout: KEEP_ALIVE_MS,
    connectionsCheckingInterval: Math.min(CHECK_INTERVAL_MS, requestTimeoutMs),
    // `answer` does it. Node would not tell us of requests without a host, however many they are.
    requireHostHeader: false,
    ...messageClassesOf(app),
  }
  const connections = new Connections({ ...connectionDefaults, ...options.connections }, logger)
  const answering = new Set<ServerResponse>()
  let isClosing = false
  const answer: RequestListener = (request, response) => {
    answering.add(response)
    const giveUp = setTimeout(() => mayTakeLong(response) || response.destroy(), responseTimeoutMs)
    giveUp.unref()
    const onArriving = (): void => void (response.closed || giveUp.refresh())
    watchArrival(request, response, { behindMaxMs: requestTimeoutMs, checkIntervalMs, onArriving })
    response.once('close', () => {
      clearTimeout(giveUp)
      answering.delete(response)
    })
    if (isClosing) closeAfter(response)
    // RFC 9112, section 3.2
    if (request.httpVersion === '1.1' && request.headers.host === undefined) {
      response.writeHead(400, { Connection: 'close' }).end()
    } else app(request, response)
  }
  const listener = connections.oneByOne(answer)
  const servers: Server[] = []
  const endOpenRequests = (): void => answering.forEach(closeAfter)
  const closeAll = async (graceMs = 2_000): Promise<void> => {
    isClosing = true
    endOpenRequests()
    await Promise.all(servers.map((server) => close(server, graceMs)))
  }
  const giveUpAtMs = performance.now() + portWaitMs
  let { port } = options
  for (const bound of hostsToBind(options)) {
    const server: Server =
      tls === undefined
        ? createServer(rules, listener)
        : createTlsServer({ cert: tls.certificate, key: tls.key, ...rules }, listener)
    // Expectations that nobody knows may be ignored. Node would answer without telling us.
    server.on('checkExpectation', listener)
    connections.limit(server)
    await listen(server, { host: bound, port }, giveUpAtMs).catch(async (error: unknown) => {
      await closeAll(0)
      throw error
    })
    servers.push(server)
    port = (server.address() as AddressInfo).port
  }
  const url = `${tls === undefined ? 'http' : 'https'}://${formatHostPort({ host, port })}`
  return { port, url, endOpenRequests, close: closeAll }
}

async function listen(server: Server, address: HostPort, giveUpAtMs: number): Promise<void> {
  for (;;) {
    server.listen(address)
    try {
      await once(server, 'listening')
      return
    } catch (error) {
      const { code, message } = error as NodeJS.ErrnoException
      if (code !== 'EADDRINUSE' || performance.now() >= giveUpAtMs) {
        const text = `cannot listen on ${formatHostPort(address)}: ${message}`
        throw new Error(text, { cause: error })
      }
      await sleep(PORT_CHECK_MS)
    }
  }
}

async function close(server: Server, graceMs: number): Promise<void> {
  // Not server.close(): it also closes the idle connections, while requests may be on their way.
  const closed = new Promise((resolve) => NetServer.prototype.close.call(server, resolve))
  // Browsers open connections that they may never use.
  server.headersTimeout = IDLE_GRACE_MS
  const closeIdle = setInterval(() => server.closeIdleConnections(), IDLE_GRACE_MS)
  const cutOff = setTimeout(() => server.closeAllConnections(), graceMs)
  await closed
  clearInterval(closeIdle)
  clearTimeout(cutOff)
}

/** Tells the client to send its next request over a new connection. */
function closeAfter(response: ServerResponse): void {
  if (!response.headersSent) response.setHeader('Connection', 'close')
  else if (isEndless(response)) response.end(() => response.req.socket.end())
}

/** Server-sent events. Whoever sends them must deal with a client that does not read. */
function isEndless(response: ServerResponse): boolean {
  return response.getHeader('Content-Type') === 'text/event-stream'
}

/** Whoever sends a download must deal with a client that does not read, too. */
function mayTakeLong(response: ServerResponse): boolean {
  return isEndless(response) || response.hasHeader('Content-Disposition')
}

/**
 * Express gives each request and response another prototype, after which V8 finds their properties
 * slowly. Objects of these classes have that prototype from the beginning.
 */
function messageClassesOf(
  app: RequestListener & { request?: object; response?: object },
): ServerOptions {
  if (app.request === undefined || app.response === undefined) return {}
  class Request extends IncomingMessage {}
  class Response<From extends IncomingMessage> extends ServerResponse<From> {}
  app.request = Object.setPrototypeOf(Request.prototype, app.request)
  app.response = Object.setPrototypeOf(Response.prototype, app.response)
  return { IncomingMessage: Request, ServerResponse: Response }
}
