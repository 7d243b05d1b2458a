import { expect, it, vi } from 'vitest'
import { AppError } from '../../../common/errors.ts'
import { silent } from '../../../platform/testing/log.ts'
import type { Office } from '../office.ts'
import { countProblems } from './problems.ts'

it.each([
  ['fails', () => Promise.reject(new AppError('PAYMENT_UNAVAILABLE'))],
  ['never answers', () => new Promise(() => undefined)],
])('the overview does without Stripe if it %s, and asks only once', async (_, answer) => {
  const problems = vi.fn(answer)
  const office = { stripe: { problems }, logger: silent } as unknown as Office
  expect([await countProblems(office), await countProblems(office)]).toEqual([null, null])
  expect(problems).toHaveBeenCalledTimes(1)
})
