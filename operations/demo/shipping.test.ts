import { expect, it } from 'vitest'
import { ApiProblem } from '../../roles/api/api-problem.ts'
import type { SellerClient } from '../../seller/api.ts'
import { setTerms } from './shipping.ts'

function seedWhen(problem: ApiProblem): Promise<void> {
  const client = { shipping: () => Promise.reject(problem) } as unknown as SellerClient
  return setTerms(client, 'northlane', { currency: 'USD', currencyDecimals: 2 })
}

it('leaves the terms out only at a marketplace that is too old for them', async () => {
  await expect(seedWhen(new ApiProblem(404, { code: 'ROUTE_NOT_FOUND' }))).resolves.toBeUndefined()
  const down = new ApiProblem(503, { code: 'UNAVAILABLE' })
  await expect(seedWhen(down)).rejects.toBe(down)
})
