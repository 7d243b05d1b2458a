/** The people of the stored data. They send plain requests, which any version understands. */
import { randomBytes } from 'node:crypto'
import type { CartBody, PurchaseBody } from '../../../../buyer/api.ts'
import type { Card } from '../../../../common/card.ts'
import { CODE_LASTS_MS } from '../../../../common/email-codes.ts'
import { goodCard, usd } from '../../../../operations/demo/people.ts'
import { until } from '../../../../platform/until.ts'
import type { PageBody } from '../../../../roles/api/bodies.ts'
import { type ApiRequest, createApiClient } from '../../../../roles/api/http-client.ts'
import type { OrderBody } from '../../../../roles/api/orders.ts'
import { codeFor } from '../../../../roles/server/accounts/codes.ts'
import type { TestCluster } from '../../../../lab/torture/cluster/temporary-cluster.ts'
import { type OldAnswer, oldPeople, oldSecret, type Role } from '../old-data.ts'

export type Scene = {
  readonly own: TestCluster
  readonly partner: TestCluster
  /** Runs ./agora of that version. Returns its output, and throws if it fails. */
  agora(cluster: TestCluster, args: readonly string[], input?: string): string
}

export type Person = {
  send<Body>(method: ApiRequest['method'], path: string, body?: unknown): Promise<Body>
  /** Like `send`, and keeps the answer. Later versions must give it again. */
  keep<Body>(method: ApiRequest['method'], path: string, body?: unknown): Promise<Body>
  list<Entry>(path: string): Promise<readonly Entry[]>
  readonly answers: readonly OldAnswer[]
}

type Login = { readonly path: string; readonly body: object }

async function sessionAfter(
  { report }: TestCluster,
  { role, username }: { readonly role: Role; readonly username: string },
  steps: readonly Login[],
): Promise<Person> {
  const api = createApiClient({ servers: report[`${role}s`], giveUpAfterMs: 60_000 })
  for (const step of steps) {
    api.token = (await api.call<{ token?: string }>({ method: 'post', ...step })).token
  }
  const answers: OldAnswer[] = []
  const send = async <Body>(method: ApiRequest['method'], path: string, body?: unknown) =>
    (await api.request<Body>({ method, path, body })).body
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

export function signUp(cluster: TestCluster, role: Role, username: string): Promise<Person> {
  const body = { username, password: oldPeople.password }
  const steps = ['/v1/accounts', '/v1/sessions'].map((path) => ({ path, body }))
  return sessionAfter(cluster, { role, username }, steps)
}

export function logIn(cluster: TestCluster, role: Role, username: string): Promise<Person> {
  const body = { username, password: oldPeople.password }
  return sessionAfter(cluster, { role, username }, [{ path: '/v1/sessions', body }])
}

/**
 * Signs a buyer up, or logs her in again. The marketplace has no mail server, so the code is derived
 * from its secret here, as a server would do it.
 */
export function enterWithCode(cluster: TestCluster, email: string): Promise<Person> {
  const id = randomBytes(16).toString('base64url')
  const code = codeFor({ email, id, expiresAtMs: Date.now() + CODE_LASTS_MS }, oldSecret)
  const step = { path: '/v1/sessions/by-code', body: { email, ...code } }
  return sessionAfter(cluster, { role: 'buyer', username: email }, [step])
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
  return await checkOut(buyer, { card })
}

/** Buys the cart. Resolves with the id of the purchase, once that is completed. */
export async function checkOut(buyer: Person, request: object): Promise<string> {
  const { version } = await buyer.send<CartBody>('get', '/v1/cart')
  const purchase = { ...request, cartVersion: version }
  const { id } = await buyer.send<PurchaseBody>('post', '/v1/purchases', purchase)
  const state = async () => (await buyer.send<PurchaseBody>('get', `/v1/purchases/${id}`)).state
  await until(async () => (await state()) === 'completed', 'the purchase is completed')
  return id
}

/** Resolves with the path of the order. `request` says how the buyer pays. */
export async function orderOf(
  buyer: Person,
  units: { readonly itemId: string; readonly quantity: number },
  delivery: object,
  request: object,
): Promise<string> {
  await buyer.send('post', '/v1/cart/items', units)
  await buyer.send('put', '/v1/cart/delivery', delivery)
  await checkOut(buyer, request)
  return `/v1/orders/${(await buyer.list<OrderBody>('/v1/orders'))[0]?.id}`
}
