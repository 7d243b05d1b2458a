/**
 * All REST operations for sellers, in the order of the documentation. They validate requests, call
 * the groups and build responses. The groups decide everything that depends on stored data.
 */
import type { Api } from '../../platform/http/api.ts'
import { account } from '../../roles/api/bodies.ts'
import { addAccountOperations } from '../../roles/server/accounts/operations.ts'
import { addCategories } from '../../roles/server/categories.ts'
import { addMarketplace } from '../../roles/server/marketplace.ts'
import { withRestrictions } from '../../roles/server/restriction.ts'
import { accountBody } from '../../roles/server/wire.ts'
import { addChanges } from './changes/operations.ts'
import { addHoliday } from './holiday.ts'
import { addBatches } from './items/batch.ts'
import { addCatalogue } from './items/catalogue.ts'
import { addEdits } from './items/edits.ts'
import { addItems } from './items/operations.ts'
import { addMoneyDetails } from './money/details.ts'
import { addLedger } from './money/ledger.ts'
import { addMyData } from './my-data.ts'
import { offering } from './offering.ts'
import type { SellerOptions } from './options.ts'
import { addSellerOrders } from './orders.ts'
import { addRefunds, addSales } from './sales.ts'
import { addShipments } from './shipments/operations.ts'
import { addShipping } from './shipping.ts'
import { addShop } from './shop.ts'
import { addStores } from './stores/operations.ts'

export function addSellerOperations(bare: Api, options: SellerOptions): void {
  const api = withRestrictions(bare, options.sessions, offering)
  const { checkPassword } = addAccountOperations(api, options, {
    body: accountBody,
    schema: account,
  })
  addMyData(api, options)
  addShop(api, options)
  addItems(api, options)
  addBatches(api, options)
  addEdits(api, options)
  addHoliday(api, options)
  addSales(api, options)
  addCatalogue(api, options)
  addCategories(api, options.settings)
  addRefunds(api, options)
  addSellerOrders(api, options)
  addShipments(api, options)
  addShipping(api, options)
  addLedger(api, options)
  addMoneyDetails(api, { ...options, checkPassword })
  addStores(api, options)
  addChanges(api, options)
  addMarketplace(api, options)
}
