import { expect, it } from 'vitest'
import { countryCodes } from '../../../common/orders/countries.ts'
import { addressTable } from '../../address-table.ts'
import { type FieldRule, missingIn, rulesFor } from './address-rules.ts'

const table = addressTable()
const shown = ({ label, isRequired }: FieldRule): string => (isRequired ? `${label}*` : label)

it.each([
  ['US', 'State*', 'ZIP code*'],
  ['CA', 'Province*', 'Postal code*'],
  ['AU', 'State*', 'Postcode*'],
  ['JP', 'Prefecture*', 'Postal code*'],
  ['KR', 'Province or city*', 'Postal code*'],
  ['IN', 'State*', 'PIN code*'],
  ['GB', undefined, 'Postcode*'],
  ['DE', undefined, 'Postal code*'],
  ['IE', 'County', 'Eircode'],
  ['AE', 'Emirate*', 'Postal code'],
  ['AO', undefined, 'Postal code'],
  ['', 'State or region', 'Postal code'],
])('an address in "%s" has the fields %s and %s [J6]', (country, ...expected) => {
  const { region, postalCode } = rulesFor(country, table)
  expect([region.isUsual ? shown(region) : undefined, shown(postalCode)]).toEqual(expected)
})

it.each([
  ['US', '80302'],
  ['US', ' 80302-1234 '],
  ['GB', 'sw1a1aa'],
  ['CA', 't1l 1a1'],
  ['CH', 'CH-8001'],
  ['LV', 'LV-1073'],
  ['JP', '１５４－００２３'],
  ['AE', '00000'],
  ['IE', ''],
])('in %s, the postal code "%s" raises no doubt', (country, code) =>
  expect(rulesFor(country, table).postalCode.doubt(code)).toBeUndefined(),
)

it.each([
  ['US', '8030', 'ZIP codes there look like 95014.'],
  ['DE', '101155', 'Postal codes there look like 26133.'],
  ['GB', 'GIR 0AA, London', 'Postcodes there look like EC1Y 8SY.'],
])('in %s, the postal code "%s" gets an example [J6]', (country, code, hint) =>
  expect(rulesFor(country, table).postalCode.doubt(code)).toContain(hint),
)

it('each country shows the fields that it needs, and takes its own example', () => {
  expect(Object.values(table).filter(({ pattern }) => pattern).length).toBeGreaterThan(170)
  for (const country of countryCodes) {
    const { region, postalCode } = rulesFor(country, table)
    const { pattern, example = '' } = table[country] ?? {}
    expect(region.label, country).toMatch(/^[A-Z][a-z ]+$/)
    expect(region.isUsual || !region.isRequired, country).toBe(true)
    expect(example !== '', country).toBe(pattern !== undefined)
    expect(postalCode.doubt(example), country).toBeUndefined()
  }
})

it('an address lacks only what its country needs [J6]', () => {
  const address = { name: 'Ada', line1: '12 Main Street', city: 'Boulder', country: 'US' }
  expect(missingIn(address, table)).toEqual(['State', 'ZIP code'])
  expect(missingIn({ ...address, region: 'CO', postalCode: ' ' }, table)).toEqual(['ZIP code'])
  expect(missingIn({ ...address, region: 'CO', postalCode: '?' }, table)).toEqual([])
  for (const country of ['IE', 'ZZ']) expect(missingIn({ ...address, country }, table)).toEqual([])
})
