/** The documents have the operations of the record in test/surface, with valid examples. */
import { describe, expect, it } from 'vitest'
import { buyerServer } from '../../buyer/testing/serve.ts'
import { goneGroups } from '../../roles/testing/fake-groups.ts'
import { sellerServer } from '../../seller/testing/serve.ts'
import { credentials } from '../stripe/account.ts'
import { recorded, unannounced } from '../surface/record.ts'
import { type ApiDocument, operationsOf } from './document.ts'
import { exampleCall } from './examples.ts'

const withStripe = {
  PAYMENT_PROVIDER: 'stripe',
  STRIPE_SECRET_KEY: credentials.secretKey,
  STRIPE_MARKETPLACE: credentials.marketplace,
}

const servers = {
  seller: (variables: object) => sellerServer(goneGroups(), { ...variables }),
  buyer: (variables: object) =>
    buyerServer(goneGroups(), { variables: { BOOKSTORE_CHECKOUT: 'yes', ...variables } }),
}

describe.each(['seller', 'buyer'] as const)('the documentation for the %s', (role) => {
  async function open(variables = {}) {
    const { http } = await servers[role](variables)
    const { data: document } = await http.get<ApiDocument>('/openapi.json')
    return { http, document, operations: operationsOf(document) }
  }

  it.each([
    ['the mock', {}],
    ['Stripe', withStripe],
  ])('lists every path with %s', async (_, variables) => {
    const listed = (await open(variables)).operations.map(
      ({ id, method, path }) => `${id} ${method} ${path}`,
    )
    const routes = recorded(`openapi-${role}`).filter((fact) => /^\w+ [A-Z]+ \//.test(fact))
    expect(routes.length).toBeGreaterThan(10)
    expect(unannounced(routes, listed)).toEqual([])
  })

  it('has valid examples of all bodies', async () => {
    const { http, document, operations } = await open()
    const withBody = operations.filter(({ operation }) => operation.requestBody !== undefined)
    const ids = recorded(`openapi-${role}`).flatMap((fact) => /^\w+(?= body)/.exec(fact) ?? [])
    expect(ids).not.toEqual([])
    expect(
      unannounced(
        ids,
        withBody.map(({ id }) => id),
      ),
    ).toEqual([])
    for (const placed of withBody) {
      const { method, path: url, body: data } = exampleCall(placed, document)
      // With groups that do not answer, a valid request ends as 503.
      const { status } = await http.request({ method, url, data })
      expect([placed.id, status]).toEqual([placed.id, 503])
    }
  })
})

it('with Stripe, the documentation offers no card, and a card is refused', async () => {
  const { http } = await servers.buyer(withStripe)
  const { data: document } = await http.get<ApiDocument>('/openapi.json')
  const { operation } = operationsOf(document).find(({ id }) => id === 'buyCart') ?? {}
  const schema = operation?.requestBody?.content['application/json'].schema
  expect(schema?.properties?.card).toMatchObject({ not: {}, readOnly: true })
  const { status, data } = await http.post('/v1/purchases', { card: { number: '4242' } })
  expect([status, JSON.stringify(data)]).toEqual([400, expect.stringContaining('no card numbers')])
})
