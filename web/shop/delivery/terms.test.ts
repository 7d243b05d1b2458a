import { expect, it } from 'vitest'
import type { Money } from '../../../common/money.ts'
import { termsText } from './terms.ts'

const usd = (amount: number): Money => ({ amount, currency: 'USD' })
const zone = (countries: string, first: number, further = 0) => ({
  countries: countries.split(' '),
  first: usd(first),
  further: usd(further),
})
const text = ({ amount }: Money): string => `$${amount}`
const home = { ...zone('DE AT', 5, 1), freeFrom: usd(50) }
const atHome = '$5, plus $1 for each additional item; free shipping over $50.'

it.each([
  [[zone('*', 0)], undefined, 'Free shipping worldwide.'],
  [[home], undefined, `Shipping to Germany and Austria: ${atHome}`],
  [[zone('*', 15), zone('FR', 4)], undefined, 'Shipping to France: $4. Elsewhere from $15.'],
  [
    [zone('DE AT CH LI', 0), zone('FR', 9), zone('IT', 7)],
    undefined,
    'Free shipping to 4 countries. Some other countries from $7.',
  ],
  [[zone('*', 15), home], 'AT', `Shipping to Austria: ${atHome}`],
  [[zone('*', 15), home], 'JP', 'Shipping to Japan: $15.'],
  [[home], 'JP', 'No shipping to Japan.'],
])('says terms %# in a line', (zones, country, said) => {
  expect(termsText({ zones, pickup: [] }, country, text)).toBe(said)
})

it('names the store of a seller who does not ship', () => {
  const pickup = [{ storeId: 3, name: 'Harbour', where: '' }]
  expect(termsText({ zones: [], pickup }, undefined, text)).toBe(
    'No shipping. Free pickup at \u2068Harbour\u2069.',
  )
})
