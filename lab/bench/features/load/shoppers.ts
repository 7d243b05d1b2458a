/**
 * The calls of the mix `shop`, for an open loop: each is drawn by itself, in the proportions of that
 * mix, and waits for no other. It comes from any of the clients, which honour Retry-After.
 */
import { randomUUID } from 'node:crypto'
import { createBuyerClient } from '../../../../buyer/api.ts'
import { pick, seededRandom } from '../../../../common/random.ts'
import { goodCard, signUp } from '../../../../operations/demo/people.ts'
import { closing } from '../../../../platform/closing.ts'
import type { ItemBody } from '../../../../roles/api/bodies.ts'
import { pathWithQuery } from '../../../../roles/api/http-client.ts'
import { searches } from '../../marketplace/mixes.ts'
import { Connections, HELD_BACK, type OnAnswer } from './connections.ts'

/** More than can have a write under way at once. */
const shopperCount = 400
const preparedAtOnce = 20
/** Of 106 calls, 100 read. Five add to a cart, and one buys it. */
const writeShare = 6 / 106
const linesPerPurchase = 5
const looksPerBrowse = 6

type Shopper = { readonly token: string; lines: number }

export class Shoppers {
  readonly #servers: readonly Connections[]
  /** After a refusal, a client sends nothing until then. */
  readonly #clients = Array.from({ length: shopperCount }, () => ({ waitsUntilMs: 0 }))
  readonly #random = seededRandom(1)
  readonly #reads: Uint8Array[] = []
  readonly #itemIds: string[] = []
  /** Those without a write under way. */
  readonly #free: Shopper[] = []

  constructor(servers: readonly string[]) {
    this.#servers = servers.map((server) => new Connections(server))
  }

  /** Logs them in, and lets each find its items. This is not measured. */
  async gather(servers: readonly string[], signal: AbortSignal): Promise<void> {
    while (this.#free.length < shopperCount) {
      signal.throwIfAborted()
      await Promise.all(Array.from({ length: preparedAtOnce }, () => this.#prepare(servers)))
    }
  }

  call(onAnswer: OnAnswer): void {
    const client = pick(this.#clients, this.#random)
    if (performance.now() < client.waitsUntilMs) {
      setImmediate(onAnswer, HELD_BACK)
      return
    }
    this.#send((status, retryAfterSeconds) => {
      if (retryAfterSeconds) client.waitsUntilMs = performance.now() + retryAfterSeconds * 1_000
      onAnswer(status)
    })
  }

  #send(onAnswer: OnAnswer): void {
    const server = pick(this.#servers, this.#random)
    const shopper = this.#random.next() < writeShare ? this.#free.pop() : undefined
    if (shopper === undefined) {
      server.send(pick(this.#reads, this.#random), onAnswer)
      return
    }
    const isBuying = shopper.lines >= linesPerPurchase
    const itemId = pick(this.#itemIds, this.#random)
    const request = isBuying
      ? post('/v1/purchases', shopper.token, { card: goodCard })
      : post('/v1/cart/items', shopper.token, { itemId, quantity: 1 })
    server.send(request, (status, retryAfterSeconds) => {
      if (isBuying && status !== 503) shopper.lines = 0
      if (!isBuying && isSuccess(status)) shopper.lines += 1
      this.#free.push(shopper)
      onAnswer(status, retryAfterSeconds)
    })
  }

  /** To each server. */
  async openConnections(count: number): Promise<void> {
    await Promise.all(this.#servers.map((server) => server.open(count)))
  }

  giveUpAfter(timeoutMs: number): void {
    for (const server of this.#servers) server.giveUpAfter(timeoutMs)
  }

  close(): void {
    for (const server of this.#servers) server.close()
  }

  async #prepare(servers: readonly string[]): Promise<void> {
    using client = closing(createBuyerClient({ servers }))
    await signUp(client, `bench-${randomUUID().slice(0, 12)}`)
    const paths = ['/v1/cart', '/v1/purchases']
    let items: readonly ItemBody[] = []
    while (items.length === 0) {
      items = (await client.search(this.#query())).items.filter(({ quantity }) => quantity >= 20)
    }
    for (let looks = 0; looks < looksPerBrowse; looks += 1) {
      const { keywords: keyword, ...query } = this.#query()
      const { id, sellerId } = pick(items, this.#random)
      paths.push(pathWithQuery('/v1/items', { ...query, keyword }))
      paths.push(`/v1/items/${id}`, `/v1/sellers/${sellerId}/rating`)
      this.#itemIds.push(id)
    }
    const { token = '' } = client
    this.#reads.push(...paths.map((path) => Buffer.from(`${head('GET', path, token)}\r\n`)))
    this.#free.push({ token, lines: 0 })
  }

  #query() {
    const [, draw] = pick(searches, this.#random)
    return draw(this.#random)
  }
}

export const isSuccess = (status: number): boolean => status >= 200 && status < 300

function head(method: string, path: string, token: string): string {
  return `${method} ${path} HTTP/1.1\r\nHost: agora\r\nAuthorization: Bearer ${token}\r\n`
}

/** `body` is in ASCII. */
function post(path: string, token: string, body: object): string {
  const json = JSON.stringify(body)
  const about = `Content-Type: application/json\r\nContent-Length: ${json.length}\r\n`
  return `${head('POST', path, token)}Idempotency-Key: ${randomUUID()}\r\n${about}\r\n${json}`
}
