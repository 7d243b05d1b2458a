import { describe, expect, it } from 'vitest'
import type { CatalogueItem as OwnItem } from '../../api.ts'
import { own, plan, usd } from './testing.ts'

const etsy = (...rows: string[]): string =>
  ['TITLE,PRICE,VARIATION 1 NAME,VARIATION 1 VALUES', ...rows].join('\n')
const shirts = 'Linen Shirt,30,Size,"S,M"'
const soaps = (price: number): string => `Soap,${price},Choice,"1 bar,3 bars"`

/** The seller's items after a confirmed import of the file. */
async function onSale(text: string): Promise<OwnItem[]> {
  const { added } = await plan(text, [], { confirmed: ['one price'] })
  return added.map(({ name, handle, options, price }, at) =>
    own(at, `${name}, ${options?.[0]?.value}`, {
      handle,
      options: [...(options ?? [])],
      price,
      listing: { id: name, name },
    }),
  )
}

describe('a script', () => {
  it.each([
    ['Walnut Desk Top', 'Size', 'S,M,L'],
    ['Hat Stand', 'Size', 'Small,Large'],
    ['Shoe Cabinet', 'Size', 'S,M,L,XL'],
    ['Rack for a Dog Coat', 'Size', 'S,M'],
    ['Bottle Cap', 'Size', '26,29'],
    ['Key Ring', 'Size', 'Small,Large'],
    ['T-Shirt Quilt', 'Size', 'Lap,Queen'],
    ['Dog Bed', 'Size', 'M,L,XL'],
    ['Pine Table Top', 'Size', 'XS,S,XXL'],
    ['Coat Rack Wall Mounted', 'Size', '3,5'],
    ['Napkin Ring', 'Size', '4,5'],
    ['Shoe Horn', 'Size', 'S,M,L'],
    ['Dresser', 'Size', 'S,M,L'],
    ['Wool Socks', 'Size', '1 pair,3 pairs'],
    ['Yarn', 'Colour', 'Red 50g,Red 200g'],
    ['Poster', 'Design', 'Small fox,Large fox'],
    ['Soap', 'Choice', 'Single,Set of three'],
    ['Print', 'Size', '8x10,16x20'],
    ['Card', 'Quantity', '10,20'],
    ['Kerze', 'Auswahl', '1,4,8'],
    ['Ring', 'Material', 'Brass,Gold'],
  ])('makes drafts of %s in %s %s', async (title, option, values) => {
    const { added, doubts } = await plan(etsy(`${title},8,${option},"${values}"`))
    expect(new Set(added.map(({ isDraft }) => isDraft))).toEqual(new Set([true]))
    expect(doubts).toMatchObject(added.map(() => ({ confirms: 'one price' })))
  })
})

describe('a person', () => {
  const text = etsy(shirts, soaps(8))

  it('gets one question for the file, whatever the goods are', async () => {
    const { added, doubts } = await plan(text, [])
    expect(added.map(({ isDraft }) => isDraft)).toEqual([true, true, true, true])
    expect(new Set(doubts.map(({ confirms, message }) => confirms + message)).size).toBe(1)
    expect(doubts[0]).toMatchObject({ confirms: 'one price', values: '30.00 USD' })
  })

  it('sells all after one confirmation', async () => {
    const { added, doubts } = await plan(text, [], { confirmed: ['one price'] })
    expect([added.length, added.some(({ isDraft }) => isDraft), doubts]).toEqual([4, false, []])
  })

  it('is not asked about the same prices again', async () => {
    const { added, doubts, notes } = await plan(text, await onSale(text))
    expect([added, doubts, notes.filter(({ kind }) => kind === 'decide')]).toEqual([[], [], []])
  })

  it('keeps prices that were set by hand, also when confirming a new listing', async () => {
    const items = (await onSale(etsy(soaps(8)))).map((item, at) => ({
      ...item,
      price: usd(800 + 1_300 * at),
    }))
    expect((await plan(etsy(soaps(8)), items)).doubts).toEqual([])
    const { added, changes } = await plan(text, items, { confirmed: ['one price'] })
    expect([added.length, changes]).toEqual([2, []])
  })

  it('is asked about a new price, and about its jump apart', async () => {
    const [items, next] = [await onSale(text), etsy(shirts, soaps(80))]
    const asked = await plan(next, items)
    expect(asked.doubts.map(({ confirms }) => confirms).join()).toBe(
      'one price,jump,one price,jump',
    )
    const half = await plan(next, items, { confirmed: ['one price'] })
    expect(half.changes).toEqual([])
    const all = await plan(next, items, { confirmed: ['one price', 'jump'] })
    expect(all.changes).toMatchObject([{ price: usd(8_000) }, { price: usd(8_000) }])
  })
})
