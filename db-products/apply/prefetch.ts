/** Which rows the commands of a batch need, so that they are loaded together. */
import { parseItemId } from '../../common/ids.ts'
import { reservationIdOf } from '../../common/trades.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { counters } from '../../replication/state-machine/counters.ts'
import { prefetchWith, type RowKeys } from '../../replication/state-machine/prefetch.ts'
import type { CreateItems, ProductsCommand } from '../calls.ts'
import type { ConsortiumCommand } from '../consortium/fields.ts'
import { copyKeyOf } from '../consortium/copies.ts'
import { offers, trades } from '../consortium/tables.ts'
import { skuOf } from '../portals/products.ts'
import { clients, orders } from '../portals/tables.ts'
import { shelves, stores } from '../stores/tables.ts'
import { bought, items, listings, reservations, sellers, skus } from '../items/tables.ts'
import { serialsOfListings } from '../items/listings.ts'

export const prefetch = prefetchWith<ProductsCommand>({ addNamed, addFound })

function addNamed(command: ProductsCommand, keys: RowKeys): void {
  if ('partner' in command) addOfPartner(command, keys)
  else if ('purchaseId' in command) keys.add(reservations, { purchase_id: command.purchaseId })
  if ('item' in command) keys.add(items, { serial: command.item.serial })
  switch (command.type) {
    case 'createItem':
      keys.add(counters, { name: 'item_serial' })
      keys.add(sellers, { seller_id: command.sellerId })
      break
    case 'createItems':
      keys.add(counters, { name: 'item_serial' })
      keys.add(sellers, { seller_id: command.sellerId })
      keys.add(skus, ...command.items.map(({ sku }) => ({ seller_id: command.sellerId, sku })))
      keys.add(listings, ...listingKeysOf(command))
      break
    case 'editItems':
      keys.add(items, ...command.edits.map(({ item: { serial } }) => ({ serial })))
      break
    case 'removeItems':
      keys.add(items, ...command.items.map(({ serial }) => ({ serial })))
      break
    case 'vote':
      keys.add(bought, { buyer_id: command.buyerId, serial: command.item.serial })
      break
    case 'reserve':
      keys.add(items, ...command.lines.map(({ item: { serial } }) => ({ serial })))
      break
    case 'confirm':
      keys.add(counters, { name: 'sale_serial' })
      break
    case 'putOrder':
      keys.add(orders, { id: command.id })
      keys.add(clients, { id: command.clientId })
      keys.add(skus, ...command.lines.map(({ productId }) => skuOf(productId)))
      break
    case 'takeReports':
      keys.add(stores, { id: command.storeId })
      for (const { itemId } of command.reports.flatMap(({ lines }) => lines)) {
        keys.add(items, { serial: itemId.serial })
        keys.add(shelves, { store_id: command.storeId, serial: itemId.serial })
      }
      break
    default:
  }
}

function listingKeysOf({ sellerId: seller_id, items: given }: CreateItems) {
  const handles = new Set(given.flatMap(({ handle }) => handle ?? []))
  return [...handles].map((handle) => ({ seller_id, handle }))
}

function addOfPartner(command: ConsortiumCommand, keys: RowKeys): void {
  const { partner } = command
  if (command.type === 'takeOffers') {
    keys.add(offers, ...command.changes.map(({ itemId }) => ({ partner, item_id: itemId })))
  }
  if (command.type !== 'holdUnits') return
  keys.add(trades, { partner, side: 'selling', purchase_id: command.purchaseId })
  keys.add(reservations, { purchase_id: reservationIdOf(partner, command.purchaseId) })
  keys.add(
    items,
    ...command.lines.map(({ itemId }) => ({ serial: parseItemId(itemId)?.serial ?? 0 })),
  )
}

async function addFound(
  command: ProductsCommand,
  keys: RowKeys,
  tables: TableSession,
): Promise<void> {
  if (command.type === 'createItems') {
    for (const { sku } of command.items) {
      const known = await tables.get(skus, { seller_id: command.sellerId, sku })
      const reference = parseItemId(known?.item_id ?? '')
      if (reference !== undefined) keys.add(items, { serial: reference.serial })
    }
    const handles = command.items.map(({ handle }) => handle)
    const listed = await serialsOfListings(command.sellerId, handles, tables)
    if (listed.ok) keys.add(items, ...listed.value.map((serial) => ({ serial })))
  }
  if (command.type === 'editItems') {
    for (const { item: reference, handle, sku } of command.edits) {
      const { sellerId: seller_id } = command
      const { listing } = (await tables.get(items, { serial: reference.serial })) ?? {}
      if (listing) keys.add(listings, { seller_id, handle: listing.handle })
      if (handle) keys.add(listings, { seller_id, handle })
      if (sku) keys.add(skus, { seller_id, sku })
    }
  }
  if (command.type === 'takeOffers') {
    for (const { itemId } of command.changes) {
      const link = await tables.get(offers, { partner: command.partner, item_id: itemId })
      if (link !== undefined) keys.add(items, copyKeyOf(link))
    }
  }
  if (command.type === 'vote') {
    const item = await tables.get(items, { serial: command.item.serial })
    if (item !== undefined) keys.add(sellers, { seller_id: item.seller_id })
  }
  if (command.type !== 'confirm' && command.type !== 'release') return
  const reservation = await tables.get(reservations, { purchase_id: command.purchaseId })
  if (reservation?.state !== 'held') return
  for (const { serial, sellerId } of reservation.lines) {
    keys.add(items, { serial })
    if (command.type === 'release' || reservation.buyer_id === null) continue
    keys.add(sellers, { seller_id: sellerId })
    keys.add(bought, { buyer_id: reservation.buyer_id, serial })
  }
}
