import { expect, it } from 'vitest'
import { AMOUNT_MAX, formatAmount } from '../../../../common/money.ts'
import { lines, notes, problems, read } from '../testing.ts'
import { readTypedAmount } from './numbers.ts'

const table = (column: string, cells: readonly string[]): string =>
  lines(`name;${column}`, ...cells.map((cell, at) => `Item ${at};${cell}`))

async function prices(cells: readonly string[], options: Parameters<typeof read>[1] = {}) {
  return (await read(table('price', cells), options)).items.map(({ price }) => price)
}

const typed = (text: string, currency = 'USD', currencyDecimals = 2) =>
  readTypedAmount(text, { currency, currencyDecimals })

it.each([
  ['$12.00', 1200],
  ['12,5', 1250],
  ['30.00 USD', 3000],
  ['US$ 5', 500],
  ['1,299.50', 129950],
  ['1.299,50', 129950],
  ['1\u202f299,5', 129950],
  ["1'299.50", 129950],
  ['1,23,456.00', 12345600],
  ['1.000.000', 100000000],
  ['9.000000', 900],
  ['12,-', 1200],
  ['.5', 50],
  ['１２.５', 1250],
])('the price %s', async (cell, amount) => {
  expect(await prices([cell])).toEqual([amount])
  expect(typed(cell)).toEqual({ kind: 'amount', amount })
})

it.each(['12.5.0', '1,2,3', '10-12', 'about 12', '12%', '(5.00)', '#DIV/0!', '1 2', '1e99'])(
  '%s is no price',
  async (cell) => {
    expect(await prices([cell])).toEqual([])
    expect(typed(cell).kind).toBe('unreadable')
  },
)

it.each([
  ['1,299', 'USD', 2, 129_900, { amount: 130, isRounded: true }],
  ['$1.299', 'USD', 2, 129_900, { amount: 130, isRounded: true }],
  ['1.250', 'EUR', 2, 125_000, { amount: 125, isRounded: false }],
  ['1,250', 'KWD', 3, 1_250_000, { amount: 1_250, isRounded: false }],
  ['2.000', 'JPY', 0, 2_000, { amount: 2, isRounded: false }],
])('a typed %s in %s has two readings', (text, currency, decimals, amount, smaller) => {
  expect(typed(text, currency, decimals)).toMatchObject({
    kind: 'ambiguous',
    readings: [{ amount, isRounded: false }, smaller],
  })
})

it.each([
  ['€12', 'USD', 2, 'This is in EUR. Write the amount in USD.'],
  ['$12', 'EUR', 2, 'This is in $. Write the amount in EUR.'],
  ['16.6583', 'USD', 2, 'Amounts in USD have 2 decimals.'],
  ['0,125', 'USD', 2, 'Amounts in USD have 2 decimals.'],
  ['9.5', 'JPY', 0, 'Amounts in JPY have no decimals.'],
  ['99999999999', 'USD', 2, 'The most is 10000000000.00 USD.'],
])('a typed %s in %s is refused', (text, currency, decimals, message) => {
  expect(typed(text, currency, decimals)).toEqual({ kind: 'refused', message })
})

it.each([0, 2, 3, 4])('what a field shows with %i decimals reads as the same amount', (places) => {
  for (const amount of [0, 5, 1_000, 1_299, 12_990, 129_900, 1_299_000, AMOUNT_MAX]) {
    expect(typed(formatAmount(amount, places), 'XXX', places)).toEqual({ kind: 'amount', amount })
  }
})

it('the rest of the column decides 1.299, or the seller does', async () => {
  expect(await prices(['1.299', '12,50'])).toEqual([129900, 1250])
  expect(await prices(['1,299', '12.50'])).toEqual([129900, 1250])
  expect(await prices(['1.250', '12.50'])).toEqual([125, 1250])
  expect(await prices(['1.299', '12.50'])).toEqual([1250])
  expect(await prices(['1.299', '12,50', '12.50'])).toEqual([1250, 1250])
  expect(await prices(['1.299'], { decimalMark: ',' })).toEqual([129900])
  expect(problems(await read(table('price', ['1.299', '12'])))).toEqual([
    expect.stringMatching(/^2: price 1.299 may mean 1299 or 1.299. Write it/),
  ])
})

it('takes no cents for whole forints', async () => {
  const file = await read('name,price in cents\nPen,270000', {
    currency: 'HUF',
    currencyDecimals: 0,
  })
  expect(file.problems).toMatchObject([{ message: expect.stringContaining('counts whole HUF') }])
})

it('knows how many decimals a currency has', async () => {
  expect(await prices(['¥1,800', '900', '9.5'], { currency: 'JPY', currencyDecimals: 0 })).toEqual([
    1800, 900,
  ])
  expect(await prices(['1.250'], { currency: 'KWD', currencyDecimals: 3 })).toEqual([1250])
  expect(await prices(['2700 Ft'], { currency: 'HUF', currencyDecimals: 2 })).toEqual([270_000])
  expect(await prices(['2700 HUF'], { currency: 'HUF', currencyDecimals: 0 })).toEqual([2_700])
  const file = await read(table('price', ['16.658333']))
  expect([file.items[0]?.price, notes(file, 'changed')]).toEqual([
    1666,
    ['2: price rounded to 2 decimals'],
  ])
})

it.each([
  ['name,price,Currency\nBowl,1800,JPY', 'JPY'],
  ['name,price\nBowl,12 eur', 'EUR'],
  ['name,price\nBowl,£12', 'GBP'],
  ['name,price\nBowl,CA$12', 'CAD'],
  ['name,Price (EUR)\nBowl,12', 'EUR'],
  ['name,price_chf\nBowl,12', 'CHF'],
  ['name,Price in €\nBowl,12', 'EUR'],
  ['All prices in EUR\nname,price\nBowl,12', 'EUR'],
])('refuses another currency: %j', async (text, currency) => {
  const { items, problems } = await read(text)
  const message = `price is in ${currency}, but this marketplace sells in USD`
  expect([items, problems]).toMatchObject([[], [{ message }]])
})

it('takes our currency of several, the regular price, and cents where a column says so', async () => {
  const price = async (text: string) => (await read(text)).items[0]?.price
  expect(await price('name,Price EUR,Price USD\nBowl,10,12')).toBe(1200)
  expect(await price('name,Sale price,Regular price\nBowl,10,12')).toBe(1200)
  const onSale = await read('name,Sale,Regular price\nBowl,10,12', { map: { Sale: 'price' } })
  expect(onSale.items[0]?.price).toBe(1000)
  expect(await price('name,Price (cents)\nBowl,1250')).toBe(1250)
})

it('reads quantities', async () => {
  const cells = ['3.0', '1,200', '12 pcs', '-4', 'sold out', 'in stock', '5000000']
  const file = await read(
    table(
      'price;quantity',
      cells.map((cell) => `1.50;${cell}`),
    ),
  )
  expect(file.items.map(({ quantity }) => quantity)).toEqual([3, 1200, 12, 0, 0, undefined, 1e6])
  expect(notes(file, 'changed')).toEqual([
    '5: negative quantity taken as 0',
    '8: quantity cut to 1000000',
  ])
  expect(problems(await read('name;price;quantity\nBowl;5;1.200'))[0]).toContain(
    'may mean 1200 or 1.2',
  )
})
