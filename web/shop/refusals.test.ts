import { expect, it } from 'vitest'
import { ApiProblem } from '../../roles/api/api-problem.ts'
import { explain, isMended } from './refusals.ts'

const postage = { itemId: '2-1', code: 'PRICE_ROSE', message: '', delivery: true } as const
const risen = { version: 'a', problems: [postage] }
const clear = { version: 'a', problems: [] }

it('names the postage if only that has risen', () => {
  expect(explain(new ApiProblem(409, { code: 'PRICE_CHANGED', detail: '' }), risen)).toMatch(
    /^A seller has just raised the shipping cost\. .* You were not charged\.$/,
  )
})

it('names the item that has sold out', () => {
  const refusal = new ApiProblem(409, { code: 'OUT_OF_STOCK', detail: 'Mug has sold out.' })
  expect(explain(refusal, clear)).toBe('Mug has sold out. You were not charged.')
})

it('ends a refusal when the cart has changed, and nothing is in its way', () => {
  expect(isMended(risen, clear)).toBe(true)
  expect(isMended(risen, { ...risen, version: 'b' })).toBe(false)
  // Units that another purchase holds are not a problem of the cart.
  expect(isMended(clear, clear)).toBe(false)
})
