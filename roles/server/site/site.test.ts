import { expect, it } from 'vitest'
import { othersThan } from './site.ts'

const named = ['https://one.shop.example', 'https://two.shop.example']
const inner = ['http://10.0.0.1:5020', 'http://10.0.0.2:5020']

it('a page gets the other servers by the kind of address that it has come by', () => {
  expect(othersThan('One.Shop.example', [named, inner])).toEqual(['https://two.shop.example'])
  expect(othersThan('10.0.0.2:5020', [named, inner])).toEqual(['http://10.0.0.1:5020'])
})

it('a page from behind a proxy learns no inner addresses', () => {
  expect(othersThan('shop.example', [named, inner])).toEqual([])
})
