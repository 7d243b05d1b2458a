/** Serves all REST operations for buyers. */
import type { Account__Output } from '../../db-customers/api.ts'
import type { Api } from '../../platform/http/api.ts'
import { tierOf } from '../../purchases/groups/records.ts'
import * as marketplace from '../../roles/operations/marketplace.ts'
import * as outages from '../../roles/operations/outages.ts'
import { addOperations, roleServer } from '../../roles/server/add-operations.ts'
import { accountBody } from '../../roles/server/wire.ts'
import { type BuyerBody, buyer } from '../api/bodies.ts'
import { catalogueFiles, otherFiles } from '../operations/all.ts'
import { addBookstoreCheckout } from './bookstore/checkout.ts'
import { catalogueApi } from './browsing/catalogue-api.ts'
import { dataParts } from './my-data.ts'
import type { BuyerOptions, BuyerServer } from './options.ts'
import { sellerNames } from './seller-names.ts'

export function addBuyerOperations(api: Api, given: Omit<BuyerOptions, 'sellerName'>): void {
  const options = { ...given, sellerName: sellerNames(given.groups.customers) }
  const adapt: BuyerServer['adapt'] = async (order, deadline) => ({
    ...order,
    sellerName: await options.sellerName(order, deadline),
    lines: order.lines.map(({ sku: _, ...line }) => line),
  })
  const server: BuyerServer = {
    ...roleServer({ ...options, adapt }, { body: buyerBody, schema: buyer }),
    dataParts: dataParts(options),
  }
  const catalogue = catalogueApi(api, options)
  // Routes are tried in this order, and these get most requests.
  addOperations(catalogue, server, catalogueFiles)
  addOperations(api, server, otherFiles)
  addOperations(catalogue, server, [marketplace])
  if (options.config.hasBookstoreDoor) addBookstoreCheckout(api, options)
  addOperations(api, server, [outages])
}

function buyerBody(account: Account__Output): BuyerBody {
  return { ...accountBody(account), itemsPurchased: account.itemsPurchased, tier: tierOf(account) }
}
