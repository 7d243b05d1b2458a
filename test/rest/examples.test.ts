/** The documents have the operations of the record in test/surface, with valid examples. */
import { describe, expect, it } from 'vitest'
import { buyerServer } from '../../buyer/testing/serve.ts'
import { goneGroups } from '../../roles/testing/fake-groups.ts'
import { sellerServer } from '../../seller/testing/serve.ts'
import { recorded } from '../surface/record.ts'
import { type ApiDocument, operationsOf } from './document.ts'
import { exampleCall } from './examples.ts'

const servers = {
  seller: () => sellerServer(goneGroups()),
  buyer: () => buyerServer(goneGroups(), { variables: { BOOKSTORE_CHECKOUT: 'yes' } }),
}

describe.each(['seller', 'buyer'] as const)('the documentation for the %s', (role) => {
  async function open() {
    const { http } = await servers[role]()
    const { data: document } = await http.get<ApiDocument>('/openapi.json')
    return { http, document, operations: operationsOf(document) }
  }

  it('lists every path', async () => {
    const listed = (await open()).operations.map(
      ({ id, method, path }) => `${id} ${method} ${path}`,
    )
    const routes = recorded(`openapi-${role}`).filter((fact) => /^\w+ [A-Z]+ \//.test(fact))
    expect(routes.length).toBeGreaterThan(10)
    expect(listed).toEqual(expect.arrayContaining(routes))
  })

  it('has valid examples of all bodies', async () => {
    const { http, document, operations } = await open()
    const withBody = operations.filter(({ operation }) => operation.requestBody !== undefined)
    const ids = recorded(`openapi-${role}`).flatMap((fact) => /^\w+(?= body)/.exec(fact) ?? [])
    expect(ids).not.toEqual([])
    expect(withBody.map(({ id }) => id)).toEqual(expect.arrayContaining(ids))
    for (const placed of withBody) {
      const { method, path: url, body: data } = exampleCall(placed, document)
      // With groups that do not answer, a valid request ends as 503.
      const { status } = await http.request({ method, url, data })
      expect([placed.id, status]).toEqual([placed.id, 503])
    }
  })
})
