import { expect, it } from 'vitest'
import { refundDecision } from './refund-decision.ts'

const negative = { postage: -1, adjustment: 0 }

it.each([
  [{ kind: 'amount', rebate: null }, undefined],
  [{ kind: 'amount', rebate: negative }, ['rebate.postage must not be negative']],
  [{ kind: 'reversal', rebate: negative }, ['isPaidElsewhere is required for a reversal']],
  [{ kind: 'reversal', rebate: negative, isPaidElsewhere: true }, undefined],
])('the decision %j has the problems %j', (decision, problems) => {
  const { error } = refundDecision.safeParse({ orderId: 1, ...decision })
  expect(error?.issues.map(({ path, message }) => `${path.join('.')} ${message}`)).toEqual(problems)
})
