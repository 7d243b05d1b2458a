/**
 * Makes the HTTP clients with which the parts of Agora call each other. They ignore the proxy that
 * `http_proxy` and similar variables name: it does not reach this machine or a private network.
 */
import {
  Agent as HttpAgent,
  request as httpRequest,
  type IncomingMessage,
  type RequestOptions,
} from 'node:http'
import { Agent as HttpsAgent, request as httpsRequest } from 'node:https'
import axios, { type AxiosInstance, type AxiosRequestConfig, isAxiosError } from 'axios'

export type HttpClientOptions = {
  /** Certificates (PEM) to trust, if the servers have their own certificate authority. */
  readonly ca?: string | Uint8Array | undefined
  /** The name in the server's certificate. Default: its address. */
  readonly serverName?: string | undefined
  /** To one server. Default: no limit. */
  readonly socketsMax?: number
  /** Resolve whatever the status is. Default: reject unless it is 2xx. */
  readonly anyStatus?: boolean
}

export type HttpClient = {
  readonly http: AxiosInstance
  /** Closes idle connections. */
  close(): void
}

export function createHttpClient(options: HttpClientOptions = {}): HttpClient {
  const { ca, serverName, socketsMax = Infinity, anyStatus = false } = options
  // Agents of our own: with NODE_USE_ENV_PROXY, the global ones use the proxy.
  const pool = { keepAlive: true, maxSockets: socketsMax }
  const httpAgent = new HttpAgent(pool)
  const httpsAgent = new HttpsAgent({
    ...pool,
    ...(ca === undefined ? {} : { ca: Buffer.from(ca) }),
    ...(serverName === undefined ? {} : { servername: serverName }),
  })
  const http = axios.create({
    httpAgent,
    httpsAgent,
    proxy: false,
    maxRedirects: 0,
    ...(anyStatus && { validateStatus: () => true }),
  })
  http.interceptors.response.use(undefined, withoutRequest)
  return {
    http,
    close() {
      httpAgent.destroy()
      httpsAgent.destroy()
    },
  }
}

/**
 * Options for a request that follows no redirects. `onBytes` gets the size of the response so far.
 * Axios's own `onDownloadProgress` adds a stream to each response, which slows down every call.
 */
export function countingReceived(onBytes: (bytes: number) => void): AxiosRequestConfig {
  const request = (options: RequestOptions, onResponse: (response: IncomingMessage) => void) =>
    (options.protocol === 'https:' ? httpsRequest : httpRequest)(options, (response) => {
      onResponse(response)
      let bytes = 0
      response.on('data', (piece: Buffer) => {
        bytes += piece.length
        onBytes(bytes)
      })
    })
  return { transport: { request } }
}

/** An error of axios has the URL and the headers with their keys. Printing it must not show them. */
function withoutRequest(error: unknown): never {
  if (isAxiosError(error)) {
    for (const name of ['config', 'request', 'response', 'toJSON'] as const) {
      const value = name === 'toJSON' ? undefined : error[name]
      Object.defineProperty(error, name, { value, enumerable: false, writable: true })
    }
  }
  throw error
}
