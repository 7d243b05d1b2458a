/** Turns the response of a server into what the HTTP client returns, or into an ApiProblem. */
import type { AxiosResponse } from 'axios'
import { ApiProblem, type ProblemBody } from './api-problem.ts'

export type ApiAnswer<Body> = {
  readonly status: number
  readonly body: Body
  readonly headers: Readonly<Record<string, string | undefined>>
  /** Whether this is the stored response to an earlier request with the same key. */
  readonly isReplayed: boolean
  /** How often the request was sent. */
  readonly attempts: number
}

export function finalAnswer<Body>(response: AxiosResponse, attempts: number): ApiAnswer<Body> {
  const { status, data } = response
  if (status < 200 || status > 299) throw problemOf(response)
  if (typeof data === 'string' && data !== '') {
    // A wrong address, or the login page of a hotel's network.
    const detail = 'This is not a server of Agora: its answer is not JSON'
    throw new ApiProblem(502, { title: 'No server answers', code: 'UNAVAILABLE', detail })
  }
  const headers = response.headers as ApiAnswer<Body>['headers']
  const isReplayed = headers['idempotent-replayed'] === 'true'
  return { status, body: data as Body, headers, isReplayed, attempts }
}

export function problemOf(response: AxiosResponse): ApiProblem {
  const { status, data } = response
  const isProblem = typeof data === 'object' && data !== null
  const { location } = response.headers
  // Not followed: the token and the password belong to the server that was named.
  const isMoved = status >= 300 && status < 400 && typeof location === 'string'
  const otherwise = isMoved ? `The server is elsewhere: ${location}. Use that address` : undefined
  const body: ProblemBody = isProblem
    ? (data as ProblemBody)
    : { detail: otherwise ?? `answered ${status}` }
  const retryAfter = Number(response.headers['retry-after'])
  return new ApiProblem(status, body, Number.isFinite(retryAfter) ? retryAfter : undefined)
}

export function decimalsIn({ headers }: AxiosResponse): number | undefined {
  const reported = String(headers['currency-decimals'])
  return /^\d$/.test(reported) ? Number(reported) : undefined
}
