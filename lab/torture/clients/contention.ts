/**
 * Several clients read and change the same item, and the same cart, each call at a random server.
 * When a key is used up, they go on with a new one. Some writes are repeated minutes later.
 */
import { isDeepStrictEqual } from 'node:util'
import { createBuyerClient } from '../../../buyer/api.ts'
import type { CartBody } from '../../../buyer/api/bodies.ts'
import { pick } from '../../../common/random.ts'
import { createSellerClient, type ItemVersion } from '../../../seller/api.ts'
import { lamp, signUp } from '../../../operations/demo/people.ts'
import type { Finding } from '../checks/check.ts'
import {
  type Cart,
  type CartInput,
  type CartOutput,
  cartModel,
  type Item,
  type ItemInput,
  type ItemOutput,
  itemModel,
} from '../linearizability/models.ts'
import type { Attempt } from './history.ts'
import { type AnyKey, Key, lineOf } from './key.ts'
import { AnyServer, withOwnRandom, type Round, type Stage } from './people.ts'

export type Contention = {
  readonly rounds: readonly Round[]
  readonly keys: readonly AnyKey[]
  readonly repeats: { count: number; readonly findings: Finding[] }
  /** Makes the repeats that are left, and reads each key once more. */
  finish(): Promise<void>
}

/** `send` makes one attempt at an operation on this key. */
type Target<State, In extends { readonly do: string }, Out> = {
  readonly key: Key<State, In, Out>
  send(input: In, via: AnyServer): Attempt<Out>
}

type Kind<State, In extends { readonly do: string }, Out> = {
  readonly clients: number
  readonly read: In
  create(): Promise<Target<State, In, Out>>
  choose(person: Stage, key: Key<State, In, Out>): In
  /** Undefined: the refusal does not show whether the write has happened. */
  refused(code: string, input: In, idleMs: number): Out | undefined
}

const repeatAfterMaxMs = 120_000

function contend<State, In extends { readonly do: string }, Out>(
  stage: Stage,
  { clients, read, create, choose, ...kind }: Kind<State, In, Out>,
): Contention {
  const { history } = stage
  const [keys, targets]: [AnyKey[], Target<State, In, Out>[]] = [[], []]
  const repeats: Contention['repeats'] = { count: 0, findings: [] }
  const due: { readonly atMs: number; repeat(via: AnyServer): Promise<void> }[] = []
  let next: Promise<unknown> | undefined

  const refusedAt = (key: Key<State, In, Out>, input: In) => (code: string) =>
    kind.refused(code, input, performance.now() - key.usedAtMs)

  async function current(): Promise<Target<State, In, Out>> {
    if (targets.at(-1)?.key.isUsedUp ?? true) {
      next ??= create().then((target) => {
        targets.push(target)
        keys.push(target.key)
        next = undefined
      })
      await next
    }
    return targets.at(-1) as Target<State, In, Out>
  }

  async function round(client: string, person: Stage, via: AnyServer): Promise<void> {
    const ripe = due.findIndex(({ atMs }) => atMs <= performance.now())
    if (ripe >= 0) await due.splice(ripe, 1)[0]?.repeat(via)
    const { random } = person
    const { key, send } = await current()
    const input = random.next() < 0.5 ? read : choose(person, key)
    const givesUp = input === read || random.next() < 0.3
    const refused = refusedAt(key, input)
    const request = { client, input, attempt: send(input, via), refused, givesUp }
    const { operation, ...options } = await key.perform(history, request)
    const { answer } = operation
    // Once the cart has changed, a second "clear" is refused (rule K2).
    if (!answer || ['read', 'clear'].includes(input.do) || random.next() >= 0.1) return
    const repeat = async (later: AnyServer): Promise<void> => {
      const { outcome, ...span } = await history.call('repeat a write', send(input, later), options)
      const output = outcome.ok ? outcome.value : refused(outcome.code)
      if (output === undefined) return
      repeats.count += 1
      if (isDeepStrictEqual(output, answer.output)) return
      const again = { fromMs: span.invokedAtMs, answer: { output, atMs: span.returnedAtMs } }
      repeats.findings.push({
        text: `A write to ${key.kind} ${key.id} was repeated with its key, and got another answer.`,
        history: [operation, { ...operation, ...again }].map(lineOf),
      })
    }
    due.push({ atMs: performance.now() + random.integer(0, repeatAfterMaxMs), repeat })
  }

  const rounds = Array.from({ length: clients }, (_, n) => {
    const person = withOwnRandom(stage)
    const via = new AnyServer(person)
    return () => round(`client ${n}`, person, via)
  })
  const finish = async (): Promise<void> => {
    const via = new AnyServer(stage)
    for (const { repeat } of due.splice(0)) await repeat(via)
    for (const { key, send } of targets) {
      const refused = refusedAt(key, read)
      const request = { input: read, attempt: send(read, via), refused, givesUp: false }
      await key.perform(history, { client: 'the audit', ...request })
    }
  }
  return { rounds, keys, repeats, finish }
}

const stateOf = ({ item, etag }: ItemVersion): Item => ({
  price: item.price.amount,
  units: item.quantity,
  version: Number(JSON.parse(etag)),
})

/** Not for sale under any word that the buyers of the market search for. */
function pebbleIn({ money }: Stage) {
  return { ...lamp, name: 'Pebble', keywords: [], quantity: 3, price: money(lamp.price.amount) }
}

export async function contendForItems(stage: Stage): Promise<Contention> {
  const seller = createSellerClient({ servers: stage.report.sellers })
  await signUp(seller, 'pebbles')
  let prices = 0
  return contend<Item, ItemInput, ItemOutput>(stage, {
    clients: 5,
    read: { do: 'read' },
    refused: (code) => code,
    async create() {
      const made = await stage.history.require('put an item up', (key) =>
        seller.createItem(pebbleIn(stage), key),
      )
      const { id } = made.item
      const send = (input: ItemInput, via: AnyServer): Attempt<ItemOutput> => {
        const isBuyer = input.do === 'read' && stage.random.next() < 0.5
        return async (key) => {
          if (isBuyer) {
            const { price, quantity } = await via.buyer(undefined).getItem(id)
            return { price: price.amount, units: quantity }
          }
          const at = via.seller(seller.token)
          if (input.do === 'read') return stateOf(await at.getItem(id))
          if (input.do === 'change units') return stateOf(await at.changeUnits(id, input.by, key))
          const ifMatch = input.ifVersion === undefined ? undefined : `"${input.ifVersion}"`
          return stateOf(await at.changePrice(id, stage.money(input.price), { ...key, ifMatch }))
        }
      }
      return { key: new Key('item', id, itemModel(stateOf(made))), send }
    },
    choose({ random }, { operations }) {
      if (random.next() < 0.4) return { do: 'change units', by: pick([-3, -2, -1, 1, 2], random) }
      // Each price is set once, so that a read names the write that it has seen.
      prices += 1
      if (random.next() < 0.5) return { do: 'set price', price: prices }
      const versions = operations.map(({ answer }) => Object(answer?.output).version ?? 1)
      return { do: 'set price', price: prices, ifVersion: Math.max(1, ...versions) }
    },
  })
}

const linesOf = ({ lines }: CartBody): Cart =>
  Object.fromEntries(lines.map(({ itemId, quantity }) => [itemId, quantity]))

/** Well under the five minutes of a session. */
const cartLastsMinMs = 200_000

export async function contendForCarts(stage: Stage): Promise<Contention> {
  const { report, history } = stage
  const seller = createSellerClient({ servers: report.sellers })
  await signUp(seller, 'plenty')
  const plenty = async () =>
    (await seller.createItem({ ...pebbleIn(stage), quantity: 1_000_000 })).item.id
  const items = [await plenty(), await plenty()]
  const buyer = createBuyerClient({ servers: report.buyers })
  const login = await signUp(buyer, 'carts')
  let carts = 0
  return contend<Cart, CartInput, CartOutput>(stage, {
    clients: 4,
    read: { do: 'read' },
    refused(code, input, idleMs) {
      // A "clear" that has taken effect is refused if it is repeated after another change (K2).
      if (code === 'IDEMPOTENCY_MISMATCH' && input.do === 'clear') return undefined
      // A cart that is used up expires with its session. sessions.ts checks the exact time.
      const hasExpired = /^(UNAUTHENTICATED|SESSION_EXPIRED)$/.test(code) && idleMs > cartLastsMinMs
      return hasExpired ? undefined : code
    },
    async create() {
      const { token } = await history.require('log in', () => buyer.login(login))
      const send = (input: CartInput, via: AnyServer): Attempt<CartOutput> => {
        return async (key) => {
          const at = via.buyer(token)
          if (!('item' in input)) {
            return linesOf(await (input.do === 'read' ? at.cart() : at.clearCart(key)))
          }
          const change = input.do === 'add' ? at.addToCart : at.removeFromCart
          return linesOf(await change(input.item, input.units, key))
        }
      }
      carts += 1
      return { key: new Key('cart', `number ${carts}`, cartModel), send }
    },
    choose({ random }) {
      if (random.next() < 0.1) return { do: 'clear' }
      const line = { item: pick(items, random), units: random.integer(1, 9) }
      return { do: random.next() < 0.6 ? 'add' : 'remove', ...line }
    },
  })
}
