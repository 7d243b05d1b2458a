import { expect, it } from 'vitest'
import { address } from './order-fields.ts'

it('tells a missing field of an address from one that is no text', () => {
  expect(
    address.safeParse({ name: 7, line1: '1 Quay', country: 'IE' }).error?.issues,
  ).toMatchObject([
    { path: ['name'], message: 'must be a string' },
    { path: ['city'], message: 'is missing' },
  ])
})
