import { expect, it } from 'vitest'
import { pagePath } from './lists.ts'

it('only lists have further pages', () => {
  const context = { nextPage: undefined, inPrompt: false }
  for (const path of ['/v1/items?limit=2&cursor=W10', '/v1/purchases', '/v1/sales?limit=1']) {
    expect(pagePath(context, path)).toBe(path)
  }
  for (const path of ['/v1/cart', '/v1/items/2-1', 'v1/items', '/v1/../metrics']) {
    expect(() => pagePath(context, path)).toThrow('is not the path of a page')
  }
})
