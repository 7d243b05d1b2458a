/** All REST operations for buyers, in the order of the documentation. */
import type { Account__Output } from '../../db-customers/api.ts'
import type { Api } from '../../platform/http/api.ts'
import { addCodeOperations } from '../../roles/server/accounts/code-operations.ts'
import { addAccountOperations } from '../../roles/server/accounts/operations.ts'
import { addCategories } from '../../roles/server/categories.ts'
import { addMarketplace } from '../../roles/server/marketplace.ts'
import { withRestrictions } from '../../roles/server/restriction.ts'
import { accountBody } from '../../roles/server/wire.ts'
import { type BuyerBody, buyer } from '../api/bodies.ts'
import { tierOf } from '../../purchases/groups/records.ts'
import { addAddresses } from './addresses.ts'
import { addBookstoreCheckout } from './bookstore/checkout.ts'
import { catalogueApi } from './browsing/catalogue-api.ts'
import { addCartOperations } from './cart/operations.ts'
import { addCatalogOperations } from './catalog.ts'
import { addMyData } from './my-data.ts'
import type { BuyerOptions } from './options.ts'
import { addBuyerOrders } from './orders.ts'
import { addPurchaseOperations } from './purchases.ts'
import { addReports } from './reports.ts'
import { addNewArrivals } from './new-arrivals.ts'
import { addSearch } from './search.ts'
import { sellerNames } from './seller-names.ts'
import { addShops } from './shops.ts'
import { addVoteOperations } from './votes.ts'

export function addBuyerOperations(bare: Api, given: Omit<BuyerOptions, 'sellerName'>): void {
  const api = withRestrictions(bare, given.sessions, { giveFeedback: {} })
  const options = { ...given, sellerName: sellerNames(given.groups.customers) }
  const catalogue = catalogueApi(api, options)
  // Routes are tried in this order, and these get most requests.
  addSearch(catalogue, options)
  addNewArrivals(catalogue, options)
  addCatalogOperations(catalogue, options)
  addShops(catalogue, options)
  addCategories(catalogue, options.settings)
  const view = { body: buyerBody, schema: buyer }
  addAccountOperations(api, options, view)
  addCodeOperations(api, options, view)
  addMyData(api, options, buyerBody)
  addVoteOperations(api, options)
  addReports(api, options)
  addCartOperations(api, options)
  addPurchaseOperations(api, options)
  addBuyerOrders(api, options)
  addAddresses(api, options)
  addMarketplace(catalogue, options)
  if (options.config.hasBookstoreDoor) addBookstoreCheckout(api, options)
}

function buyerBody(account: Account__Output): BuyerBody {
  return { ...accountBody(account), itemsPurchased: account.itemsPurchased, tier: tierOf(account) }
}
