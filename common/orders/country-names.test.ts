import { expect, it } from 'vitest'
import { countryCodes, countryName } from './countries.ts'
import { countryIn } from './country-names.ts'

it.each([
  ['US', ['us', 'USA', 'U.S.A.', ' the United States of America ', 'Estados Unidos']],
  ['EE', ['EST', 'Estonia', 'eesti', 'Estland', 'Эстония']],
  ['GB', ['UK', 'GBR', 'England']],
  ['CI', ["Cote d'Ivoire", 'Ivory Coast']],
  ['LC', ['Saint Lucia']],
  ['FI', ['Suomi']],
  ['JP', ['日本']],
  ['ZW', ['ZWE']],
  [undefined, ['', 'Select a country', 'Narnia', 'ZZ', '12']],
])('%s is what people mean by %j', (code, texts) => {
  expect(texts.map(countryIn)).toEqual(texts.map(() => code))
})

it('knows each country by its code, and by the name that Agora shows', () => {
  expect(countryCodes.map(countryIn)).toEqual(countryCodes)
  expect(countryCodes.map(countryName).map(countryIn)).toEqual(countryCodes)
})
