import { expect, it } from 'vitest'
import { AMOUNT_MAX } from '../money.ts'
import { postageIn, zoneOf } from './shipping.ts'

const zone = { countries: ['US'], first: 500, further: 100 }

it.each([
  [{}, 1, 500],
  [{}, 4, 800],
  [{ freeFrom: 5_001 }, 4, 800],
  [{ freeFrom: 5_000 }, 4, 0],
  [{ freeFrom: 0 }, 4, 0],
  [{ first: AMOUNT_MAX - 100 }, 2, AMOUNT_MAX],
  [{ first: AMOUNT_MAX - 99 }, 2, undefined],
  [{ further: AMOUNT_MAX }, 1_000_000, undefined],
])('with %o, the postage of %i units for 50.00 is %s [J2]', (terms, units, postage) => {
  expect(postageIn({ ...zone, ...terms }, { units, total: 5_000 })).toBe(postage)
})

it('a zone that names a country comes before that of all others, wherever it stands', () => {
  const others = { ...zone, countries: ['*'] }
  expect(zoneOf([others, zone], 'US')).toBe(zone)
  expect(zoneOf([others, zone], 'DE')).toBe(others)
  expect(zoneOf([zone], 'DE')).toBeUndefined()
})
