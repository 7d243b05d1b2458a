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
  expect(termsText({ zones, pickup: [] }, country ? { country } : null, text)).toBe(said)
})

it('says where and when to collect from a seller who does not ship [J20]', () => {
  const pickup = [{ storeId: 3, name: '12 Main Street', where: '7 to 12' }]
  expect(termsText({ zones: [], pickup }, undefined, text)).toBe(
    'Pickup only, at \u206812 Main Street\u2069 (\u20687 to 12\u2069).',
  )
})

const inTown = 'to 10115 and 102* in Germany: $2.'

it.each([
  [[], undefined, `Shipping ${inTown}`],
  [[zone('DE', 5)], undefined, `Shipping to Germany: $5. Shipping ${inTown}`],
  [[zone('DE', 5)], { country: 'DE', postalCode: '10245' }, 'Shipping to your postcode: $2.'],
  [[zone('DE', 5)], { country: 'DE', postalCode: '80331' }, 'Shipping to Germany: $5.'],
  [[], { country: 'DE', postalCode: '80331' }, `No delivery to your postcode. Shipping ${inTown}`],
  [[], { country: 'FR', postalCode: '10115' }, 'No shipping to France.'],
])('says terms %# with a local zone [J22]', (zones, home, said) => {
  const localZones = [
    { country: 'DE', postcodes: ['10115', '102*'], first: usd(2), further: usd(0) },
  ]
  expect(termsText({ zones, localZones, pickup: [] }, home, text)).toBe(said)
})
