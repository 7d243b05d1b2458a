import { expect, it } from 'vitest'
import type { CartBody } from '../../../buyer/api.ts'
import { ApiProblem } from '../../../roles/api/api-problem.ts'
import { linesIn } from './guest-line.ts'
import { type CartSession, dismiss, type Joiner, join, take } from './joining.ts'

type Units = Record<string, number>

const mug = { itemId: '1-1', name: 'Mug', quantity: 2, key: 'a' }
const jug = { itemId: '1-2', name: 'Jug', quantity: 3, key: 'b' }

/** A browser, and the carts of one buyer as servers keep them. Each call is two steps. */
function world(stock: Units, saved: Units = { '1-1': 1 }) {
  const state = { saved, ledger: undefined as unknown, steps: 0, failsAt: 0, isLocked: false }
  /** By item: what its next additions fail with. */
  const troubles = new Map<string, ApiProblem>()
  const ended = new Set<string>()
  const sessions = new Map<string, CartSession>()
  const step = async (): Promise<void> => {
    state.steps += 1
    if (state.steps === state.failsAt) throw new ApiProblem(503, { code: 'UNAVAILABLE' })
  }
  const inSteps = async <Value>(work: () => Value): Promise<Value> => {
    await step()
    const value = work()
    await step()
    return value
  }
  const begin = (token: string): CartSession => {
    let [own, base] = [state.saved, state.saved]
    const answers = new Map<string | undefined, ApiProblem | undefined>()
    const call = (work: () => void) =>
      inSteps(() => {
        if (ended.has(token)) throw new ApiProblem(401, { code: 'UNAUTHENTICATED' })
        work()
        const lines = Object.entries(own).map(([itemId, quantity]) => ({ itemId, quantity }))
        return { lines, saved: true, purchaseId: state.isLocked ? 'p' : null } as CartBody
      })
    const add = (itemId: string, units: number): ApiProblem | undefined => {
      const [available, inCart] = [stock[itemId], own[itemId] ?? 0]
      if (available === undefined) return new ApiProblem(404, { code: 'ITEM_NOT_FOUND' })
      if (inCart + units > available)
        return new ApiProblem(409, { code: 'OUT_OF_STOCK', available, inCart })
      own = { ...own, [itemId]: inCart + units }
      return undefined
    }
    return {
      cart: () => call(() => undefined),
      addToCart: (itemId, units, { idempotencyKey: key } = {}) =>
        call(() => {
          const trouble = troubles.get(itemId)
          if (trouble?.status === 503) throw trouble
          if (!answers.has(key)) answers.set(key, trouble ?? add(itemId, units))
          if (answers.get(key)) throw answers.get(key)
        }),
      mergeCart: () =>
        call(() => {
          const all = { ...state.saved }
          for (const id in own) all[id] = (all[id] ?? 0) + (own[id] ?? 0) - (base[id] ?? 0)
          state.saved = own = base = all
        }),
    }
  }
  const logIn = (token: string, buyerId = 1): Joiner => {
    sessions.set(token, begin(token))
    const update: Joiner['update'] = (change) =>
      inSteps(() => {
        const changed = change(state.ledger)
        state.ledger = structuredClone(changed)
        return changed
      })
    return { buyerId, token, update, sessionOf: (one) => sessions.get(one) as CartSession }
  }
  return { state, ended, troubles, logIn }
}

const arrive = (tab: Joiner, lines = [mug, jug]) => take(tab, lines).then(() => join(tab))
const plain = (notes: readonly string[]) => notes.map((note) => note.replace(/[\u2068\u2069]/g, ''))
const stock = { '1-1': 9, '1-2': 2 }
const joined = { '1-1': 3, '1-2': 2 }

it.each(['the same session', 'another session', 'a session after the first has ended'])(
  'adds each line once, wherever it is interrupted and goes on in %s',
  async (where) => {
    for (let failsAt = 1; ; failsAt += 1) {
      const { state, ended, logIn } = world(stock)
      const first = logIn('first')
      state.failsAt = failsAt
      const hasFailed = await arrive(first).then(
        () => false,
        () => true,
      )
      if (!hasFailed) return expect(failsAt).toBeGreaterThan(15)
      if (where.endsWith('ended')) ended.add('first')
      const { notes } = await arrive(where.includes('same') ? first : logIn('second'))
      expect([state.saved, notes.length], `step ${failsAt}`).toEqual([joined, 1])
    }
  },
)

it('adds each line once if two tabs log in at once, however far one is ahead', async () => {
  for (let ahead = 0; ahead < 150; ahead += 1) {
    const { state, logIn } = world(stock)
    const [first, second] = [logIn('first'), logIn('second')]
    const late = async () => {
      for (let tick = 0; tick < ahead; tick += 1) await undefined
      return await arrive(second)
    }
    const both = await Promise.all([arrive(first), late()])
    expect([state.saved, ...both.map(({ notes }) => notes.length)]).toEqual([joined, 1, 1])
  }
})

it('says what did not fit until it is dismissed, and only to that buyer', async () => {
  const { logIn } = world({ '1-1': 1, '1-2': 2, '1-3': 0 })
  const others = ['1-3', '1-4'].map((itemId) => ({ ...mug, itemId, name: 'Cup', key: itemId }))
  const tab = logIn('first')
  await arrive(tab, [mug, jug, ...others])
  expect(plain((await join(tab)).notes)).toEqual([
    'Mug was not added to your cart. Only 1 left, and your cart has 1 already.',
    'Jug: only 2 left, so 2 of your 3 could be added.',
    'Cup was not added to your cart. It is sold out, or not for sale at the moment.',
    'Cup was not added to your cart. It is no longer for sale.',
  ])
  expect(await arrive(logIn('next', 2))).toEqual({ notes: [], waiting: [] })
  await dismiss(tab)
  expect((await join(tab)).notes).toEqual([])
})

it('waits while a purchase locks the cart, also with two lines of one item', async () => {
  const { state, logIn } = world(stock)
  const tab = logIn('first')
  state.isLocked = true
  await arrive(tab, [mug])
  expect((await arrive(tab, [{ ...mug, key: 'c' }])).waiting).toHaveLength(2)
  state.isLocked = false
  expect(await join(tab)).toEqual({ notes: [], waiting: [] })
  expect(state.saved).toEqual({ '1-1': 5 })
})

it.each([
  ['its products group is away', new ApiProblem(503, { code: 'UNAVAILABLE', outage: true })],
  ['a purchase has just locked the cart', new ApiProblem(409, { code: 'PURCHASE_IN_PROGRESS' })],
])('a line waits if %s, and the others join', async (_, trouble) => {
  const { state, troubles, logIn } = world({ '1-1': 9, '1-2': 9 })
  const tab = logIn('first')
  troubles.set(mug.itemId, trouble)
  expect(await arrive(tab)).toMatchObject({ notes: [], waiting: [{ name: 'Mug' }] })
  expect(state.saved).toEqual({ '1-1': 1, '1-2': 3 })
  troubles.clear()
  expect(await join(tab)).toEqual({ notes: [], waiting: [] })
  expect(state.saved).toEqual({ '1-1': 3, '1-2': 3 })
})

it.each([7, 'text', [null], { taken: 1, buyers: { 1: { lines: [{}], token: 3, notes: {} } } }])(
  'takes %j in the storage for nothing',
  async (corrupt) => {
    const { state, logIn } = world(stock)
    state.ledger = corrupt
    await arrive(logIn('first'))
    expect([state.saved, linesIn(corrupt)]).toEqual([joined, []])
  },
)

it('keeps the sound lines of a damaged cart', () => {
  const damaged = [{ quantity: -1 }, { quantity: 1.5 }, { itemId: '../x' }, { key: '\n' }]
  expect(linesIn([...damaged.map((one) => ({ ...jug, ...one })), mug, mug])).toEqual([mug])
})
