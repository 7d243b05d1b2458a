/** The people of the stored data. They send plain requests, which any version understands. */
import type { CartBody, PurchaseBody } from '../../../../buyer/api.ts'
import type { Card } from '../../../../common/card.ts'
import { goodCard, usd } from '../../../../operations/demo/people.ts'
import { until } from '../../../../platform/until.ts'
import type { PageBody } from '../../../../roles/api/bodies.ts'
import { type ApiRequest, createApiClient } from '../../../../roles/api/http-client.ts'
import type { TestCluster } from '../../../../lab/torture/cluster/temporary-cluster.ts'
import { type OldAnswer, oldPeople, type Role } from '../old-data.ts'

export type Scene = {
  readonly own: TestCluster
  readonly partner: TestCluster
  /** Runs ./agora of that version. Returns its output, and throws if it fails. */
  agora(cluster: TestCluster, args: readonly string[], input?: string): string
}

export type Person = Awaited<ReturnType<typeof signUp>>

export async function signUp({ report }: TestCluster, role: Role, username: string) {
  const api = createApiClient({ servers: report[`${role}s`], giveUpAfterMs: 60_000 })
  const answers: OldAnswer[] = []
  const send = async <Body>(method: ApiRequest['method'], path: string, body?: unknown) =>
    (await api.request<Body>({ method, path, body })).body
  const account = { username, password: oldPeople.password }
  await send('post', '/v1/accounts', account)
  api.token = (await send<{ token: string }>('post', '/v1/sessions', account)).token
  /** Like `send`, and keeps the answer. Later versions must give it again. */
  const keep = async <Body>(method: ApiRequest['method'], path: string, body?: unknown) => {
    const key = method === 'get' ? {} : { idempotencyKey: `kept-${answers.length}` }
    const request = { method, path, body, ...key }
    const answer = await api.request<Body>(request)
    answers.push({ role, username, request, body: answer.body })
    return answer.body
  }
  const list = async <Entry>(path: string) => (await send<PageBody<Entry>>('get', path)).items
  return { send, keep, list, answers }
}

export function item(
  name: string,
  category: number,
  amount: number,
  keywords: readonly string[] = [],
) {
  return { name, category, keywords, condition: 'new', price: usd(amount), quantity: 10 }
}

export async function buy(buyer: Person, units: Record<string, number>, card: Card = goodCard) {
  for (const [itemId, quantity] of Object.entries(units)) {
    await buyer.send('post', '/v1/cart/items', { itemId, quantity })
  }
  const { version } = await buyer.send<CartBody>('get', '/v1/cart')
  const { id } = await buyer.send<PurchaseBody>('post', '/v1/purchases', {
    card,
    cartVersion: version,
  })
  const state = async () => (await buyer.send<PurchaseBody>('get', `/v1/purchases/${id}`)).state
  await until(async () => (await state()) === 'completed', 'the purchase is completed')
  return id
}
