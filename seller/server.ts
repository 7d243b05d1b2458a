/** The process of a server for sellers: `node dist/seller/server.js --index 0`. */
import { loadConfigOrExit } from '../platform/config.ts'
import { addAccountOperations } from '../roles/server/accounts/operations.ts'
import { account } from '../roles/api/bodies.ts'
import { createPasswords } from '../roles/server/accounts/passwords.ts'
import { createShopApp, openShopProcess, serveShop } from '../roles/server/process.ts'
import { createSessions } from '../roles/server/sessions.ts'
import { accountBody } from '../roles/server/wire.ts'
import { addChanges } from './server/changes/operations.ts'
import { sellerConfig } from './config.ts'
import { addSellerOperations } from './server/operations.ts'

const config = loadConfigOrExit(sellerConfig)
const shop = await openShopProcess('seller', config.sellerServers, config)
const { groups } = shop
const sessions = createSessions(groups.customers, 'SELLER')
const passwords = await createPasswords(config.argon2)

const app = createShopApp(shop, (api) => {
  const accounts = { customers: groups.customers, sessions, passwords, config }
  addAccountOperations(api, { ...accounts, role: 'SELLER', body: accountBody, schema: account })
  addSellerOperations(api, { groups, sessions, config })
  addChanges(api, { feed: shop.feed, sessions })
})

await serveShop(shop, app)
