import { expect, it } from 'vitest'
import { matcherFor, nameOf } from './names.ts'

const finds = (search: string, name: string, withTypo = false): boolean =>
  matcherFor(search, withTypo)(nameOf(name)) !== undefined

it.each([
  ['old town', 'Old Town Bakery'],
  ['BAK old', 'Old Town Bakery'],
  ['the old town bakery', 'Old Town Bakery'],
  ['oldtown', 'Old Town Bakery'],
  ['cafe muller', 'Café Müller'],
  ['mueller', 'Café Müller'],
  ['the café müller', 'Cafe Mueller'],
  ['muller', 'Cafe Mueller'],
  ['mueller', 'Cafe Muller'],
  ['øl', 'Oel og vin'],
  ['aarhus smoerre', 'Århus Smørrebrød'],
  ['joe’s', "Joe's Garage"],
  ['atelier', 'L’Atelier'],
  ['salt and pepper', 'Salt & Pepper'],
  ['書店', '山田書店'],
  ['!!', '!!!'],
  ['', 'Anything'],
])('"%s" finds %s', (search, name) => expect(finds(search, name)).toBe(true))

it.each([
  ['own', 'Old Town Bakery'],
  ['old town books', 'Old Town Bakery'],
  ['%', 'Old Town Bakery'],
  ['shoe', 'Old Town Shop'],
  ['lamp', 'Lamb Shop'],
  ['old twon bakrey', 'Old Town Bakery'],
  ['bkry', 'Bakery'],
])('"%s" does not find %s, even with a typo', (search, name) =>
  expect(finds(search, name, true)).toBe(false),
)

it.each(['bakry', 'bakkery', 'bakrey', 'bakary', 'old twon'])('"%s" has one typo', (search) => {
  expect([false, true].map((withTypo) => finds(search, 'Old Town Bakery', withTypo))).toEqual([
    false,
    true,
  ])
})
