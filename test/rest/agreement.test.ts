/** For every operation that a server registers, /openapi.json says what the validator does. */
import { expect, it, vi } from 'vitest'
import { z } from 'zod'
import { buyerConfig } from '../../buyer/config.ts'
import { addBuyerOperations } from '../../buyer/server/operations.ts'
import { addLogin } from '../../office/server/operators.ts'
import { addRoutes } from '../../office/server/routes.ts'
import type { ServerParts } from '../../office/server/visit.ts'
import type { Office } from '../../office/work/office.ts'
import { clusterConfig } from '../../operations/cluster/config.ts'
import type { Api } from '../../platform/http/api.ts'
import { documentOf } from '../../platform/http/openapi.ts'
import type { Operation } from '../../platform/http/operation.ts'
import { goneGroups } from '../../roles/testing/fake-groups.ts'
import { roleOptions, testConfig } from '../../roles/testing/role.ts'
import { sellerConfig } from '../../seller/config.ts'
import { addSellerOperations } from '../../seller/server/operations.ts'
import { credentials } from '../stripe/account.ts'
import { disagreements } from './agreement.ts'
import type { ApiDocument } from './document.ts'

function documented(operations: readonly Operation[]): ApiDocument {
  const info = { title: 'Test', version: '1', description: '' }
  return JSON.parse(JSON.stringify(documentOf(operations, info)))
}

function addForSellers(api: Api): void {
  const options = roleOptions('SELLER', goneGroups(), testConfig(sellerConfig))
  addSellerOperations(api, { ...options, feed: { read: vi.fn() } })
}

const buyerWith = (variables: Record<string, string>) => (api: Api) => {
  const config = testConfig(buyerConfig, { BOOKSTORE_CHECKOUT: 'yes', ...variables })
  const purchases = { buy: vi.fn(), cancel: vi.fn(), awaitOutcome: vi.fn() }
  addBuyerOperations(api, { ...roleOptions('BUYER', goneGroups(), config), ...purchases })
}

/** No handler runs, so the office connects to nothing. */
function addForOperators(api: Api): void {
  const office = { config: testConfig(clusterConfig) } as Partial<Office> as Office
  addLogin(api, office, vi.fn())
  addRoutes(api, office, {} as ServerParts)
}

const servers = {
  seller: addForSellers,
  buyer: buyerWith({}),
  'buyer, with Stripe': buyerWith({
    PAYMENT_PROVIDER: 'stripe',
    STRIPE_SECRET_KEY: credentials.secretKey,
    STRIPE_MARKETPLACE: credentials.marketplace,
  }),
  'buyer, without cards': buyerWith({ PAYMENT_PROVIDER: 'pickup' }),
  office: addForOperators,
}

it.each(Object.entries(servers))('the document and the validator agree: %s', (_, add) => {
  const operations: Operation[] = []
  add({ operation: (one) => void operations.push(one), addShortcut() {}, serveDocs() {} })
  expect(operations.length).toBeGreaterThan(50)
  expect(disagreements(operations, documented(operations))).toEqual([])
})

const part = z.strictObject({ size: z.int().max(9), kind: z.enum(['a', 'b']).optional() })
const nested = z.strictObject({ parts: z.array(part).max(3), note: z.string().exactOptional() })
const example: Operation = {
  method: 'post',
  path: '/things',
  id: 'add',
  tag: 'Tests',
  summary: 'Add',
  query: z.strictObject({ mode: z.enum(['fast']).exactOptional() }),
  body: nested,
  replies: { 200: { description: 'It', schema: z.object({ nested }) } },
}

it('a field with exactOptional is optional in queries, bodies and answers', () => {
  expect(disagreements([example], documented([example]))).toEqual([])
})

it.each([
  ['"required":["size"]', '"required":["size","kind"]', 'kind: only the document needs it'],
  ['"required":["size"]', '"required":[]', 'size: only the validator needs it'],
  ['"maximum":9', '"maximum":8', 'size: only the document refuses 9'],
  ['"maximum":9', '"maximum":10', 'size: only the validator refuses 10'],
  ['["a","b"]', '["a"]', 'kind: only the document refuses "b"'],
  ['"type":"integer"', '"type":["integer","null"]', 'size: only the validator refuses null'],
])('it notices %s written as %s', (right, wrong, message) => {
  const document = JSON.parse(JSON.stringify(documented([example])).replaceAll(right, wrong))
  expect(disagreements([example], document)).toContain(`add body.parts[].${message}`)
})
