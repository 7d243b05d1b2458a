import { expect, it } from 'vitest'
import { ConfigReader, type Environment } from '../../platform/config-reader.ts'
import { stripeConfig } from './config.ts'

const good = {
  PAYMENT_PROVIDER: 'stripe',
  STRIPE_SECRET_KEY: 'rk_test_0123456789',
  STRIPE_MARKETPLACE: 'shop.example',
  STRIPE_API_URL: 'http://127.0.0.1:4242',
}

function read(environment: Environment) {
  const reader = new ConfigReader(environment)
  return { ...stripeConfig(reader), problems: reader.problems() }
}

it('needs nothing for the mock, in any currency', () => {
  const expected = { paymentProvider: 'mock', stripe: undefined, problems: [] }
  expect(read({ CURRENCY: 'IQD' })).toEqual(expected)
})

it('needs nothing without a provider', () => {
  const expected = { paymentProvider: 'none', stripe: undefined, problems: [] }
  expect(read({ PAYMENT_PROVIDER: 'none' })).toEqual(expected)
})

it('keeps Stripe for earlier purchases after a switch to the mock', () => {
  expect(read({ ...good, PAYMENT_PROVIDER: 'mock' })).toMatchObject({
    paymentProvider: 'mock',
    stripe: { marketplace: 'shop.example', webhookSecret: undefined },
    problems: [],
  })
})

it.each([
  ['PAYMENT_PROVIDER', 'paypal'],
  ['STRIPE_SECRET_KEY', ''],
  ['STRIPE_SECRET_KEY', 'pk_test_0123456789'],
  ['STRIPE_WEBHOOK_SECRET', 'sk_test_0123456789'],
  ['STRIPE_MARKETPLACE', ''],
  ['STRIPE_MARKETPLACE', 'my shop'],
  ['STRIPE_API_URL', 'http://stripe.example'],
  ['STRIPE_API_URL', 'http://127.0.0.1:4242/v1'],
  ['CURRENCY', 'IQD'],
  ['CURRENCY', 'CLF'],
  ['CURRENCY', 'KPW'],
  ['CURRENCY', 'ABC'],
])('refuses %s=%s', (variable, value) => {
  const { problems } = read({ ...good, [variable]: value })
  expect(problems.map((problem) => problem.variable)).toEqual([variable])
  expect(JSON.stringify(problems)).not.toContain('0123456789')
})
