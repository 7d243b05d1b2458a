import type { Request } from 'express'
import { expect, it } from 'vitest'
import { type ShopAddresses, shopOriginFor } from './buy.ts'

const buyerServers = [5020, 5021].map((port) => ({ host: '127.0.0.1', port }))
const shops = ['https://shop.example', 'https://www.shop.example']

it.each([
  [[], 'localhost:5021', undefined, 'http://localhost:5021'],
  [[], '127.0.0.1:5020', 'http://127.0.0.1:5021', 'http://127.0.0.1:5021'],
  [[], 'other.example', 'https://other.example', 'http://127.0.0.1:5020'],
  [shops, 'www.shop.example', undefined, 'https://www.shop.example'],
  [shops, '127.0.0.1:5021', undefined, 'https://shop.example'],
  [shops, 'other.example', 'https://other.example', 'https://shop.example'],
])('with SHOP_URLS %j, Host %s and Origin %s, a buyer returns to %s', (buyer, host, origin, to) => {
  const config = { siteUrls: { buyer }, buyerServers } as unknown as ShopAddresses
  const request = { host, protocol: 'http', get: () => origin } as unknown as Request
  expect(shopOriginFor(request, config)).toBe(to)
})
