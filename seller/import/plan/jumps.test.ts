import { describe, expect, it } from 'vitest'
import type { DoubtField } from '../../../common/listings.ts'
import { exported, own, plan, usd } from './testing.ts'

const items = [
  own(1, 'Whisk', { sku: 'W', price: usd(800) }),
  own(2, 'Ladle', { sku: 'L', price: usd(1_150) }),
  own(3, 'Sieve', { sku: 'S', price: usd(2_000) }),
]
const pricesIn = ({ changes }: Awaited<ReturnType<typeof plan>>) =>
  changes.flatMap(({ price }) => price?.amount ?? [])
const warningsIn = ({ notes }: Awaited<ReturnType<typeof plan>>) =>
  notes.filter(({ kind }) => kind === 'decide').map(({ value }) => value)

describe.each([
  ['a list', 'SKU,Price\nW,850\nL,1.15\nS,21'],
  ['a catalogue', 'Name,Price\nWhisk,850\nLadle,1.15\nSieve,21'],
  [
    'an export',
    exported(items).replace('8.00', '850').replace('11.50', '1.15').replace('20.00', '21'),
  ],
])('a price that jumps in %s', (_, text) => {
  it('waits for an answer, while the other prices apply', async () => {
    const planned = await plan(text, items)
    expect(pricesIn(planned)).toEqual([2_100])
    expect(planned.doubts).toMatchObject([
      { name: 'Whisk', confirms: 'jump', effect: 'kept', values: '8.00 USD → 850.00 USD' },
      { name: 'Ladle', confirms: 'jump', effect: 'kept', values: '11.50 USD → 1.15 USD' },
    ])
    expect(planned.doubts[0]?.message).toBe(planned.doubts[1]?.message)
  })

  it('applies once it is confirmed', async () => {
    const planned = await plan(text, items, { confirmed: ['jump'] })
    expect(pricesIn(planned)).toEqual([85_000, 115, 2_100])
    expect([planned.doubts, warningsIn(planned)]).toEqual([[], []])
  })

  it('is only a difference without an update', async () => {
    const planned = await plan(text, items, { update: false })
    expect([planned.doubts, warningsIn(planned), planned.differences.length]).toEqual([[], [], 3])
  })
})

it.each([
  ['10', 0],
  ['4.01', 0],
  ['4', 1],
  ['99.99', 0],
  ['100', 1],
])('from 20.00 to %s raises %i questions', async (price, count) => {
  expect((await plan(`sku,price\nS,${price}`, items)).doubts).toHaveLength(count)
})

it('a jump does not hold back the count of its row', async () => {
  const { changes } = await plan('sku,price,quantity\nW,800,4', items)
  expect(changes).toMatchObject([{ count: { change: -6 } }])
  expect(changes[0]?.price).toBeUndefined()
})

it('only a draft that waits for its price may jump unasked', async () => {
  const published = (...doubts: DoubtField[]) => {
    const draft = { sku: 'W', isDraft: true as const, imported: { quantities: [10], doubts } }
    return plan('sku,price,quantity\nW,64,10', [own(1, 'Whisk', draft)], { publish: true })
  }
  expect((await published('price')).changes).toMatchObject([{ price: usd(6_400), isDraft: false }])
  for (const planned of [await published('quantity'), await published()]) {
    expect([pricesIn(planned), planned.differences]).toEqual([[], []])
    expect(planned.doubts).toMatchObject([{ confirms: 'jump' }])
  }
})

it('a price in doubt is not called a jump, too', async () => {
  const planned = await plan('SKU,Price,Selling price\nW,800,9', items)
  expect(planned.doubts.map(({ confirms }) => confirms)).toEqual([undefined])
  expect([pricesIn(planned), warningsIn(planned)]).toEqual([[], []])
})
