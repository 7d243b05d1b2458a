/** The process of a server for sellers: `node dist/seller/server.js --index 0`. */
import { loadConfigOrExit } from '../platform/config.ts'
import { createShopApp, openShopProcess, serveShop } from '../roles/server/process.ts'
import { sellerConfig } from './config.ts'
import { addSellerOperations } from './server/operations.ts'

const config = loadConfigOrExit(sellerConfig)
const shop = await openShopProcess('seller', config.sellerServers, config)
const app = createShopApp(shop, (api) => addSellerOperations(api, { ...shop, config }))

await serveShop(shop, app)
