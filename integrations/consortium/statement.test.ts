/** Comparing statements with a partner whose list is wrong. */
import { expect, it } from 'vitest'
import type { Home, Link } from './link.ts'
import type { StatementEntry, StatementPage } from './messages.ts'
import { compareStatements } from './statement.ts'
import { balanceText, postageText } from './views.ts'

const line = { itemId: '3-1', quantity: 2, price: 500 }
const entry = (purchaseId: string, more: Partial<StatementEntry> = {}): StatementEntry => ({
  purchaseId,
  side: 'selling',
  isOpen: false,
  lines: [line],
  ...more,
})

/** We have bought p1, p2 and p3. */
function compareWith(page: () => StatementPage, postage = 0, tests: string[] = []) {
  const ours = ['p1', 'p2', 'p3'].map((purchase_id, place) => {
    const lines = [{ ...line, cancelled: 0 }]
    return {
      purchase_id,
      side: 'buying',
      state: 'sold',
      lines,
      parcels: [{ postage }],
      test: tests[place],
    }
  })
  const books = { read: async (_: string, { after }: { after?: object }) => (after ? [] : ours) }
  const home = { currency: 'USD', books: [books], clock: { nowMs: () => 0 } }
  const link = { ask: async () => ({ reply: page() }) }
  return compareStatements(home as unknown as Home, link as unknown as Link, {
    partner: 'nord',
    month: '2026-12',
  })
}

it('names each purchase that is missing, invented, or has other terms', async () => {
  const entries = [entry('p1'), entry('p2', { lines: [{ ...line, price: 501 }] }), entry('p4')]
  const { differences } = await compareWith(() => ({ entries, next: null }))
  expect(differences.map(({ purchaseId, ours, theirs }) => [purchaseId, ours, theirs])).toEqual([
    ['p2', '2 of 3-1 at 5.00 USD', '2 of 3-1 at 5.01 USD'],
    ['p3', '2 of 3-1 at 5.00 USD', 'nothing'],
    ['p4', 'nothing', '2 of 3-1 at 5.00 USD'],
  ])
})

it('names other postage, however large, and says how much of ours is postage [U13]', async () => {
  const postages = [300, 301, Number.MAX_SAFE_INTEGER]
  const entries = postages.map((postage, place) => entry(`p${place + 1}`, { postage }))
  const statement = await compareWith(() => ({ entries, next: null }), 300)
  expect(statement.differences).toMatchObject([
    {
      ours: '2 of 3-1 at 5.00 USD, 3.00 USD postage',
      theirs: '2 of 3-1 at 5.00 USD, 3.01 USD postage',
    },
    { purchaseId: 'p3' },
  ])
  expect(statement.ours.buying).toMatchObject({ amount: 3_900, postage: 900 })
  expect(postageText(statement, (amount) => `${amount} cents`)).toBe(
    'Our list includes postage: 900 cents for the sellers of nord.',
  )
})

it('counts no test that we have set aside, and names those that only one side knows as tests', async () => {
  const entries = [entry('p1', { test: 'test' }), entry('p2'), entry('p3', { test: 'set_aside' })]
  const statement = await compareWith(() => ({ entries, next: null }), 0, [
    'set_aside',
    'set_aside',
  ])
  expect([statement.ours.buying.amount, statement.theirs?.buying.amount]).toEqual([1_000, 2_000])
  expect(statement.differences).toMatchObject([
    { purchaseId: 'p2', ours: 'a test: 2 of 3-1 at 5.00 USD', theirs: '2 of 3-1 at 5.00 USD' },
    { purchaseId: 'p3', ours: '2 of 3-1 at 5.00 USD', theirs: 'a test: 2 of 3-1 at 5.00 USD' },
  ])
  expect(balanceText(statement, (amount) => `${amount} cents`)).toBe(
    'By our list, we owe nord 1000 cents. That leaves out 2 test purchases.',
  )
})

it.each([0, 20_000])(
  'gives up on a list without end, with %i entries on each page',
  async (length) => {
    const entries = Array.from({ length }, () => entry('p1'))
    expect(await compareWith(() => ({ entries, next: 'more' }))).toMatchObject({
      theirs: null,
      problem: 'its list is far longer than ours',
    })
  },
)
