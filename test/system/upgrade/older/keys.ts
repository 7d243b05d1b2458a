/** Uses each operation of 0.1.0 that takes an idempotency key, and repeats all after an upgrade. */
import { expect } from 'vitest'
import type { ReadyReport } from '../../../../operations/cluster/start/up.ts'
import { decliningCard, goodCard, lamp, password, usd } from '../../../../operations/demo/people.ts'

/** `line`: as in `POST /v1/items`. */
type Request = { readonly line: string; readonly body?: object; readonly ifMatch?: string }
type Answer = {
  readonly status: number
  readonly body: Record<string, unknown>
  readonly isReplayed: boolean
}
type Person = Awaited<ReturnType<typeof signUp>>

export type Keyed = {
  readonly people: readonly Person[]
  readonly itemId: string
  /** Of repeats before the upgrade. Unlike first answers, those for carts show the stock of now. */
  readonly answers: readonly object[]
}

async function signUp(server: string | undefined, username: string) {
  let token = ''
  const send = async ({ line, body, ifMatch }: Request, key?: string): Promise<Answer> => {
    const [method = '', path] = line.split(' ')
    const headers = {
      ...(token !== '' && { authorization: `Bearer ${token}` }),
      ...(body && { 'content-type': 'application/json' }),
      ...(key && { 'idempotency-key': key }),
      ...(ifMatch && { 'if-match': ifMatch }),
    }
    const sent = { method, headers, body: body === undefined ? null : JSON.stringify(body) }
    const response = await fetch(`${server}${path}`, sent)
    const isReplayed = response.headers.get('idempotent-replayed') === 'true'
    return { status: response.status, body: Object(await response.json()), isReplayed }
  }
  const kept: { readonly request: Request; readonly key: string; readonly status: number }[] = []
  const keep = async (status: number, line: string, more: Omit<Request, 'line'> = {}) => {
    const [request, key] = [{ line, ...more }, `key-${kept.length}`]
    const first = await send(request, key)
    expect(first.status, line).toBe(status)
    kept.push({ request, key, status })
    return first.body
  }
  const body = { username, password }
  await keep(201, 'POST /v1/accounts', { body })
  token = String((await send({ line: 'POST /v1/sessions', body })).body.token)
  return { send, keep, kept }
}

/**
 * Leaves the seller ann, and the buyers bob, cat, dan and eve. A key that has cleared, saved or
 * bought a cart is refused once there is another cart, so each of these is a buyer's last change.
 */
export async function useEveryKey({ sellers, buyers }: ReadyReport): Promise<Keyed> {
  const ann = await signUp(sellers[0], 'ann')
  const itemId = String((await ann.keep(201, 'POST /v1/items', { body: lamp })).id)
  const [item, escaped] = [`/v1/items/${itemId}`, `/v1/items/${itemId.replace('-', '%2D')}`]
  await ann.keep(200, `PATCH ${item}`, { body: { price: usd(4_000) }, ifMatch: '"1"' })
  await ann.keep(200, `POST ${item}/units`, { body: { change: 20 }, ifMatch: '"2"' })
  await ann.keep(412, `POST ${item}/units`, { body: { change: 1 }, ifMatch: '"2"' })
  await ann.keep(200, `POST ${item}/units`, { body: { change: 2 }, ifMatch: '*' })
  await ann.keep(200, `POST ${item}/units`, { body: { change: 3 } })
  await ann.keep(200, `POST ${escaped}/units`, { body: { change: 4 } })
  await ann.keep(200, `PATCH ${escaped}`, { body: { price: usd(3_000) }, ifMatch: '"6"' })

  const withCart = async (name: string): Promise<Person> => {
    const buyer = await signUp(buyers[0], name)
    await buyer.keep(200, 'POST /v1/cart/items', { body: { itemId, quantity: 3 } })
    return buyer
  }
  const bob = await withCart('bob')
  await bob.keep(201, 'POST /v1/purchases', { body: { card: goodCard } })
  await bob.keep(201, `POST ${escaped}/feedback`, { body: { vote: 'up' } })
  const cat = await withCart('cat')
  await cat.keep(200, `DELETE /v1/cart/items/${itemId}?quantity=1`)
  await cat.keep(200, 'POST /v1/cart/prices')
  await cat.keep(200, 'POST /v1/cart/save')
  const dan = await withCart('dan')
  await dan.keep(200, 'DELETE /v1/cart')
  const eve = await withCart('eve')
  await eve.keep(402, 'POST /v1/purchases', { body: { card: decliningCard } })
  const people = [ann, bob, cat, dan, eve]
  return { people, itemId, answers: await repeatAll(people) }
}

/** With the line of each request. A problem's words may change, so only its code counts. */
async function repeatAll(people: readonly Person[]): Promise<object[]> {
  const answers: object[] = []
  for (const { send, kept } of people) {
    for (const { request, key, status } of kept) {
      const { body, ...answer } = await send(request, key)
      expect(answer, request.line).toEqual({ status, isReplayed: true })
      answers.push({ line: request.line, body: status < 400 ? body : body.code })
    }
  }
  return answers
}

/** What all people have: the seller's items, and each buyer's cart and purchases. */
async function belongings([seller, ...buyers]: readonly Person[]): Promise<unknown[]> {
  const asked = buyers.flatMap((buyer) =>
    ['GET /v1/cart', 'GET /v1/purchases'].map((line) => buyer.send({ line })),
  )
  return await Promise.all([seller?.send({ line: 'GET /v1/items' }), ...asked])
}

export async function expectOneEffect({ people, answers }: Keyed): Promise<void> {
  const before = await belongings(people)
  expect(before[0]).toMatchObject({ body: { items: [{ quantity: 31, feedback: { up: 1 } }] } })
  expect(answers).toHaveLength(24)
  expect(await repeatAll(people)).toMatchObject(answers)
  expect(await belongings(people)).toEqual(before)
}
