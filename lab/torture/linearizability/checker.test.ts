/** The checker on histories that are known to be good or bad, and against trying every order. */
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { check, type Operation } from './checker.ts'
import { cartModel, type Item, type ItemInput, type ItemOutput } from './models.ts'
import { itemModel, sessionModel } from './models.ts'
import { shrink } from './shrink.ts'

type ItemOperation = Operation<ItemInput, ItemOutput>

const model = itemModel({ price: 0, units: 1, version: 1 })
let clients = 0

function operation<Input, Output>(input: Input, fromMs: number, atMs?: number, output?: Output) {
  const answer = atMs === undefined || output === undefined ? undefined : { atMs, output }
  clients += 1
  return { client: String(clients), input, fromMs, answer }
}
const read = (price: number, fromMs: number, atMs: number): ItemOperation =>
  operation({ do: 'read' } as const, fromMs, atMs, { price, units: 1 })
const write = (price: number, fromMs: number, atMs?: number): ItemOperation =>
  operation({ do: 'set price', price } as const, fromMs, atMs, { price, units: 1 })
const take = (output: ItemOutput, fromMs: number, atMs: number): ItemOperation =>
  operation({ do: 'change units', by: -1 } as const, fromMs, atMs, output)
const none = { price: 0, units: 0 }

describe('an item', () => {
  it.each([
    ['nothing', []],
    ['old and then new during a write', [write(1, 0, 9), read(0, 1, 2), read(1, 3, 4)]],
    ['writes that overlap, in either order', [write(1, 0, 5), write(2, 1, 6), read(1, 7, 8)]],
    ['a read that begins as the write ends', [write(1, 0, 5), read(0, 5, 6)]],
    ['an unknown write that never happens', [write(1, 0), read(0, 5, 6)]],
    ['an unknown write that happens late', [write(1, 0), write(2, 1, 2), read(1, 90, 91)]],
    ['one of two gets the last unit', [take('TOO_FEW_UNITS', 0, 5), take(none, 1, 6)]],
  ])('is linearizable: %s', (_, history) => {
    expect(check(model, history)).toBe('linearizable')
  })

  it.each([
    ['a stale read', [write(1, 0, 1), read(0, 2, 3)]],
    ['new and then old during a write', [write(1, 0, 9), read(1, 1, 2), read(0, 3, 4)]],
    ['a read from the future', [read(1, 0, 1), write(1, 2)]],
    ['an unknown write that is taken back', [write(1, 0), read(1, 1, 2), read(0, 3, 4)]],
    ['an unknown write, twice', [write(1, 0), read(1, 1, 2), write(2, 3, 4), read(1, 5, 6)]],
    ['both get the last unit', [take(none, 0, 5), take(none, 1, 6)]],
    ['a refusal without a reason', [take('TOO_FEW_UNITS', 0, 1)]],
  ])('is not linearizable: %s', (_, history) => {
    expect(check(model, history)).toBe('not linearizable')
  })
})

it('a cart must neither lose nor double a line', () => {
  const add = operation({ do: 'add', item: 'a', units: 2 } as const, 0)
  const seen = (a: number) => check(cartModel, [add, operation({ do: 'read' }, 1, 2, { a })])
  expect([seen(2), seen(4)]).toEqual(['linearizable', 'not linearizable'])
})

it('a session must end neither early nor late', () => {
  const expiry = operation({ do: 'expire' } as const, 300, 330, 'ended' as const)
  const use = (atMs: number, output: 'live' | 'ended') =>
    check(sessionModel, [expiry, operation({ do: 'use' }, atMs, atMs + 1, output)])
  for (const verdict of [use(10, 'live'), use(310, 'live'), use(310, 'ended'), use(331, 'ended')]) {
    expect(verdict).toBe('linearizable')
  }
  expect([use(290, 'ended'), use(331, 'live')]).toEqual(['not linearizable', 'not linearizable'])
})

it('says so when it gives up', () => {
  const history = [...Array.from({ length: 12 }, (_, n) => write(n + 1, n)), read(99, 20, 21)]
  expect(check(model, history, { visitedMax: 100 })).toBe('undecided')
  expect(check(model, history)).toBe('not linearizable')
})

/** The definition: any operation may be next unless another one has ended before its call. */
function byEveryOrder(state: Item, left: readonly ItemOperation[]): boolean {
  if (left.every(({ answer }) => answer === undefined)) return true
  return left.some((one) => {
    if (left.some(({ answer }) => answer !== undefined && answer.atMs < one.fromMs)) return false
    const next = model.step(state, one.input, one.answer?.output)
    const others = left.filter((other) => other !== one)
    return next !== undefined && byEveryOrder(next, others)
  })
}

const anyHistory = fc.array(
  fc
    .tuple(fc.nat(3), fc.nat(2), fc.nat(12), fc.nat(6), fc.nat(4))
    .map(([kind, price, fromMs, tookMs, version]): ItemOperation => {
      if (kind === 0) return write(price, fromMs)
      const one = (kind === 1 ? write : read)(price, fromMs, fromMs + tookMs)
      const output = { price, units: 1, ...(version > 2 && { version: version - 1 }) }
      return { ...one, answer: { atMs: fromMs + tookMs, output } }
    }),
  { maxLength: 7 },
)

it('agrees with trying every order, and shrinks only to what is still wrong', async () => {
  const counts = { linearizable: 0, 'not linearizable': 0, undecided: 0 }
  const property = fc.property(anyHistory, (history) => {
    const verdict = check(model, history)
    counts[verdict] += 1
    expect(verdict === 'linearizable').toBe(byEveryOrder(model.initial, history))
    if (verdict === 'linearizable') return
    const small = shrink(model, history)
    expect(small).not.toEqual([])
    expect(byEveryOrder(model.initial, small)).toBe(false)
  })
  await fc.assert(property, { numRuns: 20_000, seed: 1 })
  expect(Math.min(counts.linearizable, counts['not linearizable'])).toBeGreaterThan(4_000)
})

it('shrinks a stale read among 400 operations to two', () => {
  const history = Array.from({ length: 200 }, (_, n): ItemOperation[] => {
    const output = { price: n + 1, units: 1, version: n + 2 }
    const written = { ...write(n + 1, 10 * n), answer: { atMs: 10 * n + 1, output } }
    return [written, read(n === 120 ? n : n + 1, 10 * n + 2, 10 * n + 3)]
  }).flat()
  expect(shrink(model, history)).toEqual(history.slice(240, 242))
})
