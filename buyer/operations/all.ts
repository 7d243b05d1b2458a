/** All files with operations for buyers, in the order of the documentation. */
import { accountFiles } from '../../roles/operations/all.ts'
import * as download from '../../roles/operations/download.ts'
import * as emailCodes from '../../roles/operations/email-codes.ts'
import * as anyOrders from '../../roles/operations/orders.ts'
import * as addresses from './addresses.ts'
import * as buy from './buy.ts'
import * as cart from './cart.ts'
import * as catalog from './catalog.ts'
import * as delivery from './delivery.ts'
import * as orders from './orders.ts'
import * as purchases from './purchases.ts'
import * as reports from './reports.ts'
import * as search from './search.ts'
import * as shops from './shops.ts'
import * as votes from './votes.ts'

/** The catalogue's cache answers these, so their bodies must depend only on the URL. */
export const catalogueFiles = [search, catalog, shops] as const

export const otherFiles = [
  ...accountFiles,
  emailCodes,
  download,
  votes,
  reports,
  cart,
  delivery,
  buy,
  purchases,
  anyOrders,
  orders,
  addresses,
] as const

export type BuyerOperations = (typeof catalogueFiles | typeof otherFiles)[number]
