/**
 * The client of the office. It also runs in a browser, so it takes only the types of the
 * declarations: `call('POST /v1/items/{id}/hide', item.id, { reason })`.
 */
import type { BodyOf } from '../../platform/http/operation.ts'
import { DOWNLOAD_MAX_MS } from '../../roles/api/request.ts'
import { ApiProblem } from '../../roles/api/api-problem.ts'
import type { PageBody } from '../../roles/api/bodies.ts'
import { type ClientOptions, createApiClient } from '../../roles/api/http-client.ts'
import { type TypedCalls, typedCalls } from '../../roles/api/typed-calls.ts'
import { wholeStatement } from '../../seller/api/statement.ts'
import type { Operations } from '../operations.ts'
import type { OperatorSessionBody } from './marketplace-bodies.ts'

/** The options of a read that takes many steps, or waits for a partner or Stripe. */
export const slow = { attemptTimeoutMs: 20_000 } as const

/**
 * Each write has as long, because many hash a password or take many steps. None waits for an
 * upgrade: the operator is told instead.
 */
const ofWrites = { ...slow, waitsForUpgrade: false } as const

/** The options of a call that answers with a CSV file. Give its answer to `wholeCsv`. */
export const csv = {
  file: { type: 'text/csv', as: 'arraybuffer' },
  lineMs: DOWNLOAD_MAX_MS,
} as const

/** Throws if the file was cut off. */
export const wholeCsv = (bytes: unknown): string => wholeStatement(bytes as ArrayBuffer)

export type OfficeClient = Pick<TypedCalls<Operations>, 'call'> & {
  /** login() sets it and logout() removes it. Set it to continue an earlier session. */
  token: string | undefined
  /** The office in use. */
  readonly server: string
  /** BAD_CREDENTIALS, RATE_LIMITED, WRONG_TOTP_CODE. After TOTP_REQUIRED, add `totpCode`. */
  login(body: BodyOf<Operations['post /v1/sessions']>): Promise<OperatorSessionBody>
  /** Also succeeds when the session has ended already. */
  logout(): Promise<void>
  /** `next` comes from the page before. */
  nextPage<Entry>(next: string): Promise<PageBody<Entry>>
  /** Closes idle connections. */
  close(): void
}

export function createOfficeClient(options: ClientOptions): OfficeClient {
  const api = createApiClient(options)
  const { call } = typedCalls<Operations>({
    request: (request) =>
      api.request(request.method === 'get' ? request : { ...ofWrites, ...request }),
  })
  return {
    call,
    get token() {
      return api.token
    },
    set token(token) {
      api.token = token
    },
    get server() {
      return api.server
    },
    async login(body) {
      const session = await call('POST /v1/sessions', body)
      api.token = session.token
      return session
    },
    async logout() {
      const { token } = api
      await call('DELETE /v1/sessions/current').catch((error) => {
        if (!(error instanceof ApiProblem && error.status === 401)) throw error
      })
      // A login may have overtaken the answer.
      if (api.token === token) api.token = undefined
    },
    nextPage: (next) => api.get(next),
    close: () => api.close(),
  }
}
