/** All files with operations for sellers, in the order of the documentation. */
import { accountFiles } from '../../roles/operations/all.ts'
import * as download from '../../roles/operations/download.ts'
import * as marketplace from '../../roles/operations/marketplace.ts'
import * as anyOrders from '../../roles/operations/orders.ts'
import * as outages from '../../roles/operations/outages.ts'
import * as batches from './batches.ts'
import * as catalogue from './catalogue.ts'
import * as changes from './changes.ts'
import * as edits from './edits.ts'
import * as holiday from './holiday.ts'
import * as items from './items.ts'
import * as ledger from './ledger.ts'
import * as moneyDetails from './money-details.ts'
import * as orderList from './order-list.ts'
import * as orders from './orders.ts'
import * as pickups from './pickups.ts'
import * as refunds from './refunds.ts'
import * as sales from './sales.ts'
import * as shipments from './shipments.ts'
import * as shipping from './shipping.ts'
import * as shop from './shop.ts'
import * as stores from './stores.ts'
import * as tills from './tills.ts'

// Sellers have a list of their own.
const { listOrders: _, ...oneOrder } = anyOrders

export const sellerFiles = [
  ...accountFiles,
  download,
  shop,
  items,
  batches,
  edits,
  holiday,
  sales,
  catalogue,
  orderList,
  oneOrder,
  orders,
  pickups,
  refunds,
  shipments,
  shipping,
  ledger,
  moneyDetails,
  stores,
  tills,
  changes,
  marketplace,
  outages,
] as const

export type SellerOperations = (typeof sellerFiles)[number]
