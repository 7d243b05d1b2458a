import { setTimeout as sleep } from 'node:timers/promises'
import { describe, expect, it } from 'vitest'
import type { Deadline } from '../../common/deadline.ts'
import { AppError } from '../../common/errors.ts'
import { item } from '../../roles/testing/fake-groups.ts'
import type { Purchase } from '../../purchases/ports.ts'
import type { Lookups } from './facts.ts'
import { parseRules } from './rules.ts'
import { createScreen } from './screen.ts'

const usd = (amount: number) => ({ amount, currency: 'USD' })
const dollars = { currency: 'USD', currencyDecimals: 2 }
const recent = { purchases: 3, declines: 0, declinedCards: 0, cardTotals: [100, 900] }
const purchase = {
  buyerId: 7,
  total: usd(900),
  lines: [
    { itemId: '3-2', quantity: 3, ceiling: usd(100) },
    { itemId: '3-1', quantity: 1, ceiling: usd(700), reserved: { sellerId: 4, price: usd(600) } },
  ],
  transitions: [{ atMs: 61_000 }],
  facts: { tier: 'guest', accountAgeSeconds: 5, ofAccount: recent, address: '', ofAddress: null },
} as unknown as Purchase

type Rule = readonly [when: string, then: string, ifUnknown?: string]

const fileOf = (...rules: readonly Rule[]): string =>
  `rules:\n${rules.map(([when, then, ifUnknown = 'skip'], n) => `  - {name: r${n}, when: '${when}', then: ${then}, ifUnknown: ${ifUnknown}}`).join('\n')}`

const answering = {
  getItems: async () => ({ items: [item({ category: 3, createdAtMs: 1_000 })] }),
  getSellerRating: async () => ({ itemsSold: 12, up: 1, down: 2 }),
}

async function screened(text: string, products: object = answering) {
  const clock = { nowMs: () => 1_000, steadyMs: () => 0, sleep }
  const screen = createScreen(() => parseRules(text, dollars), {
    products: products as Lookups,
    clock,
  })
  return (await screen(purchase, { atUnixMs: Infinity }))?.screening
}

describe('screening', () => {
  it.each([
    'purchase.total == 900 && purchase.units == 4 && purchase.lines == 2',
    'purchase.highestPrice == 600',
    'account.id == 7 && account.tier == "guest" && account.ageSeconds == 5',
    'account.purchases == 3 && account.cards == 2 && account.cardTotals == [100, 900]',
    'item.category == 3 && item.ageSeconds == 60',
    'seller.id == 4 && seller.unitsSold == 12 && seller.votesDown > seller.votesUp',
  ])('knows that %s', async (when) => {
    expect(await screened(fileOf([when, 'decline']))).toMatchObject({ lackedFacts: false })
  })

  it('follows the first rule that fires, and allows if none does', async () => {
    const text = fileOf(['false', 'decline'], ['true', 'allow'], ['true', 'review'])
    expect(await screened(text)).toMatchObject({ verdict: 'allow', rule: 'r1' })
    expect(await screened('rules: []')).toBeUndefined()
  })

  it('does what a rule says for unknown facts, unless the known ones decide [G3]', async () => {
    const unknown = { verdict: 'review', lackedFacts: true }
    const noSuchZone = 'timestamp(account.ageSeconds).getHours(account.tier) < 6'
    for (const when of ['address.cards > 1', 'purchase.total / account.declines > 1', noSuchZone]) {
      expect(await screened(fileOf([when, 'decline', 'review']))).toMatchObject(unknown)
      expect(await screened(fileOf([when, 'decline', 'skip']))).toBeUndefined()
    }
    const decided = 'address.cards > 1 && purchase.total > 1000'
    expect(await screened(fileOf([decided, 'decline', 'review']))).toBeUndefined()
  })

  it('looks facts up side by side under one deadline, and only if a rule names them', async () => {
    const deadlines: number[] = []
    const silent = async (_: unknown, { deadline }: { deadline: Deadline }) => {
      deadlines.push(deadline.atUnixMs)
      await sleep(0)
      expect(deadlines, 'both are asked before either answers').toEqual([1_500, 1_500])
      throw new AppError('DEADLINE_EXCEEDED')
    }
    const products = { getItems: silent, getSellerRating: silent }
    await screened(fileOf(['account.cards > 9', 'review']), products)
    expect(deadlines).toEqual([])
    const text = fileOf(['item.category == 3', 'decline'], ['seller.id == 4', 'decline', 'review'])
    expect(await screened(text, products)).toMatchObject({ rule: 'r1', verdict: 'review' })
  })
})

it.each([
  ['', 'rules: must be a list'],
  ['rules: [', 'line 1'],
  [fileOf(['true', 'deny']), 'rule 1: then: must be allow, decline or review'],
  ['rules: [{name: a, when: "true", then: allow}]', 'rule 1: ifUnknown: must be'],
  [fileOf(['account.crads > 1', 'review']), /rule "r0".*crads/],
  [fileOf(['purchase.total', 'review']), 'must be true or false, not int'],
  [fileOf(['purchase.total > 100.00', 'review']), 'Write 10000 for 100.00'],
  [fileOf(['purchase.total >', 'review']), 'rule "r0"'],
  ['rules: []\nreview: {limitMinutes: 0}', 'review: limitMinutes: must be'],
  ['rules: []\nrevue: {}', 'revue'],
])('a file that is wrong is refused with the place: %j', (text, message) => {
  expect(() => parseRules(text, dollars)).toThrow(message)
})
