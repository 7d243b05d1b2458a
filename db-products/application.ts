/** The products group as an Application: its schema, and how each command is applied. */
import { readFileSync } from 'node:fs'
import { slotStart } from '../common/product-groups.ts'
import { assetPath } from '../platform/assets.ts'
import {
  type Application,
  applyWith,
  type Handlers,
  type ValueFrom,
} from '../replication/state-machine/application.ts'
import { lastNumber, nextNumber } from '../replication/state-machine/counters.ts'
import {
  addPicture,
  changePrice,
  changeUnits,
  editItem,
  editItems,
  removePicture,
  setPicture,
} from './items/edit.ts'
import { removeItems } from './items/rows.ts'
import { createItem, createItems } from './items/new-item.ts'
import { prefetch } from './apply/prefetch.ts'
import { countRefund } from './sales/refunds.ts'
import { confirm, release, reserve } from './reservations/holds.ts'
import { vote } from './votes/calls.ts'
import type { ProductsCommand } from './calls.ts'
import { noteDelivery, noteHold, noteRefund } from './consortium/buying.ts'
import { takeOffers } from './consortium/catalogue.ts'
import { holdUnits, revoke, settleHold } from './consortium/selling.ts'
import { productsFeed } from './feed.ts'
import { putBookmark } from './portals/bookmarks.ts'
import { deleteClient, putClient } from './portals/clients.ts'
import { deleteOrder, putOrder } from './portals/orders.ts'
import { deleteProduct, putProduct } from './portals/products.ts'
import { keepCounterInMemory } from './search/follower.ts'
import { closeStoreOrder, endOrder } from './stores/endings.ts'
import { postpone, routeDueOrders } from './stores/orders.ts'
import { takeReports } from './stores/reports.ts'
import { changeStore, openStore, setStock } from './stores/stores.ts'
import { migrations, translations } from './upgrade.ts'

const handlers = {
  createItem,
  createItems,
  editItem,
  editItems,
  changePrice,
  changeUnits,
  setPicture,
  addPicture,
  removePicture,
  removeItems,
  vote,
  reserve,
  confirm,
  release,
  countRefund,
  putClient,
  deleteClient,
  putProduct,
  deleteProduct,
  putOrder,
  deleteOrder,
  putBookmark,
  openStore,
  changeStore,
  setStock,
  takeReports,
  endOrder,
  closeStoreOrder,
  takeOffers,
  noteHold,
  noteDelivery,
  noteRefund,
  holdUnits,
  settleHold,
  revoke,
} satisfies Handlers<ProductsCommand>

/** The value that a command returns when it succeeds. */
export type ValueOf<Command extends ProductsCommand> = ValueFrom<(typeof handlers)[Command['type']]>

export const apply = applyWith<ProductsCommand>(handlers)

/** Numbers that are seen outside their group, so no other group may give them out. */
const uniqueNumbers = ['item_serial', 'sale_serial', 'store', 'store_order']

/** The first command of a group moves its counters to its slot (common/product-groups.ts). */
export function applyInGroup(group: number): typeof apply {
  if (group === 1) return apply
  return async (command, tables, groupTimeMs) => {
    if ((await lastNumber('item_serial', tables)) === 0) {
      for (const name of uniqueNumbers) await nextNumber(name, tables, slotStart(group))
    }
    return await apply(command, tables, groupTimeMs)
  }
}

/** Reads schema.sql. `currency`: of the prices in the feed. */
export function productsApplication(currency: string, group = 1): Application<ProductsCommand> {
  return {
    schemaSql: readFileSync(assetPath('db-products/schema.sql'), 'utf8'),
    migrations,
    formerSchemaSql: (version) =>
      readFileSync(assetPath(`db-products/schemas/${version}.sql`), 'utf8'),
    translations,
    prefetch,
    apply: applyInGroup(group),
    // Only offers to stores expire. Reservations wait for a confirm or a release.
    async groupTimeMoved(tables, groupTimeMs) {
      await keepCounterInMemory(tables)
      return await routeDueOrders(tables, groupTimeMs)
    },
    groupTimeCorrected: postpone,
    feed: productsFeed(currency),
  }
}
