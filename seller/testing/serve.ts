/** Test support: a server with all operations for sellers, until the test ends. */
import type { Groups } from '../../roles/server/groups.ts'
import { roleOptions, serveInTest, testConfig } from '../../roles/testing/role.ts'
import type { Served } from '../../roles/testing/serve.ts'
import { sellerConfig } from '../config.ts'
import { addSellerOperations } from '../server/operations.ts'

const lowestLimits = { ITEM_NAME_MAX: '32', KEYWORDS_MAX: '5', KEYWORD_LENGTH_MAX: '8' }

export function sellerServer(
  groups: Groups,
  variables: Readonly<Record<string, string>> = {},
): Promise<Served> {
  const config = testConfig(sellerConfig, { ...lowestLimits, ...variables })
  const feed = { read: () => Promise.reject(new Error('the test has no feed')) }
  return serveInTest('seller', config, (api) =>
    addSellerOperations(api, { ...roleOptions('SELLER', groups, config), feed }),
  )
}
