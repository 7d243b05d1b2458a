/** Shared by the tests of the rules: calls to one chosen server, with status and headers. */
import { type BuyerClient, createBuyerClient } from '../../../buyer/api.ts'
import type { ReadyReport } from '../../../operations/cluster/start/up.ts'
import type { ItemRequest, SellerClient } from '../../../seller/api.ts'
import { ApiProblem } from '../../../roles/api/api-problem.ts'
import type { ItemBody } from '../../../roles/api/bodies.ts'
import { type ApiAnswer, type ApiRequest, createApiClient } from '../../../roles/api/http-client.ts'
import { lamp, password } from '../../../operations/demo/people.ts'
import { uniqueName } from '../people.ts'

export type RawRequest = {
  readonly status: number
  readonly code: string | undefined
  readonly body: unknown
  readonly headers: ApiAnswer<unknown>['headers']
  readonly isReplayed: boolean
  readonly retryAfterSeconds?: number | undefined
}

/** One request at one server. A refusal is returned, not thrown. */
export async function ask(
  server: string,
  token: string | undefined,
  request: ApiRequest,
): Promise<RawRequest> {
  const client = createApiClient({ servers: [server], token, giveUpAfterMs: 60_000 })
  try {
    const { status, body, headers, isReplayed } = await client.request<unknown>(request)
    return { status, code: undefined, body, headers, isReplayed }
  } catch (error) {
    if (!(error instanceof ApiProblem)) throw error
    const { status, code, body, retryAfterSeconds } = error
    return { status, code, body, headers: {}, isReplayed: false, retryAfterSeconds }
  } finally {
    client.close()
  }
}

/** The code of the refusal. Throws when the call is not refused. */
export async function codeOf(call: Promise<unknown>): Promise<string> {
  const error = await call.then(
    () => undefined,
    (reason: unknown) => reason,
  )
  if (!(error instanceof ApiProblem)) throw error ?? new Error('the call was not refused')
  return error.code
}

export async function buyerAgain(report: ReadyReport, username: string): Promise<BuyerClient> {
  const client = createBuyerClient({ servers: report.buyers })
  await client.login({ username, password })
  return client
}

/** Puts up an item like `lamp` with a unique name. */
export async function putUp(
  seller: SellerClient,
  change: Partial<ItemRequest> = {},
): Promise<ItemBody> {
  return (await seller.createItem({ ...lamp, name: uniqueName('lamp'), ...change })).item
}
