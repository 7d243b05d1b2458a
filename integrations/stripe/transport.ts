/**
 * Carries the SDK's requests. Its own HTTP client limits only the time of silence, and not that of
 * a whole request.
 */
import type Stripe from 'stripe'
import { messageOf } from '../../common/errors.ts'
import { createHttpClient } from '../../platform/http/client.ts'

export type StripeRequest = {
  readonly method: string
  /** With the query. */
  readonly path: string
  /** Names in lower case, as in a response. */
  readonly headers: Readonly<Record<string, string>>
  readonly body: string
}

export type StripeResponse = {
  readonly status: number
  readonly headers: Readonly<Record<string, string>>
  readonly body: string
}

/** Rejects if there is no answer in time. */
export type Transport = (request: StripeRequest, timeoutMs: number) => Promise<StripeResponse>

export function openTransport(apiUrl: string): { transport: Transport; close(): void } {
  const { http, close } = createHttpClient({ anyStatus: true })
  const transport: Transport = async ({ method, path, headers, body }, timeoutMs) => {
    const signal = AbortSignal.timeout(timeoutMs)
    const request = { method, url: apiUrl + path, headers, data: body || undefined, signal }
    try {
      const answer = await http.request<string>({ ...request, responseType: 'text' })
      return { status: answer.status, headers: asText(answer.headers), body: answer.data }
    } catch (error) {
      throw signal.aborted ? new Error(`no answer within ${timeoutMs} ms`) : error
    }
  }
  return { transport, close }
}

export function sdkClientOf(transport: Transport): Stripe.HttpClient {
  return {
    getClientName: () => 'agora',
    async makeRequest(_host, _port, path, method, headers, body, _protocol, timeoutMs) {
      const request = { method, path, headers: asText(headers), body }
      const response = await transport(request, timeoutMs).catch((error: unknown) => {
        // Without its code: after ECONNRESET, the SDK would repeat the request past the deadline.
        throw new Error(messageOf(error))
      })
      return {
        getStatusCode: () => response.status,
        getHeaders: () => response.headers,
        getRawResponse: () => response,
        toStream: () => [response.body],
        toJSON: async () => parsed(response),
      }
    },
  }
}

/** The SDK takes all JSON without `error` for a success, whatever the status. */
function parsed({ status, body }: StripeResponse): unknown {
  const answer = JSON.parse(body)
  const isStripes = status === 200 ? answer?.object : answer?.error?.type
  if (!isStripes) throw new SyntaxError('This is no answer of Stripe')
  return answer
}

function asText(headers: object): Record<string, string> {
  const entries = Object.entries(headers)
  return Object.fromEntries(entries.map(([name, value]) => [name.toLowerCase(), String(value)]))
}
