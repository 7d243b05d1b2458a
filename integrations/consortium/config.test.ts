/** CONSORTIUM and MARKETPLACE_NAME, as people write them. */
import { expect, it } from 'vitest'
import { loadConfig } from '../../platform/config.ts'
import { consortiumConfig, formatPartner } from './config.ts'

const key = 'k'.repeat(43)
const load = (CONSORTIUM: string, MARKETPLACE_NAME = 'sud') =>
  loadConfig(consortiumConfig, { CONSORTIUM, MARKETPLACE_NAME })

it('reads several partners, each with several servers', () => {
  const { partners } = load(
    `nord https://a.example/ http://b:5020  ${key} 10,\n est http://c ${key} 0`,
  )
  expect(partners.map(formatPartner)).toEqual([
    `nord https://a.example http://b:5020 ${key} 10`,
    `est http://c ${key} 0`,
  ])
})

it.each([
  [`nord ${key} 10`, 'a part is missing'],
  [`Nord http://a ${key} 10`, 'small letters'],
  [`nord a:5020 ${key} 10`, 'a URL is like'],
  ['nord http://a short 10', '43 characters'],
  [`nord http://a ${key} many`, 'whole number'],
  [`sud http://a ${key} 10`, 'not your own name'],
])('says what is wrong with "%s"', (entry, message) => {
  expect(() => load(entry)).toThrow(message)
})

it('a marketplace with partners needs a name', () => {
  expect(() => load(`nord http://a ${key} 10`, '')).toThrow('MARKETPLACE_NAME is not set')
})
