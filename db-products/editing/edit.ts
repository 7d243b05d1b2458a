/** The commands with which sellers change and remove their items. */
import { z } from 'zod'
import { type Outcome, refuse, succeed } from '../../common/errors.ts'
import { itemId } from '../../common/ids.ts'
import { QUANTITY_MAX } from '../../common/money.ts'
import { unitsOn } from '../../common/stores.ts'
import { rowBytes } from '../../platform/postgres/tables/row-bytes.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { integer } from '../../replication/replica/requests.ts'
import type { RowKeys } from '../../replication/state-machine/prefetch.ts'
import { command, type Context } from '../declare.ts'
import * as field from '../fields.ts'
import { LISTED_MAX, serialsOfListings } from '../items/listings.ts'
import { itemReply } from '../items/messages.ts'
import { type Refused, refusedAt } from '../items/outcomes.ts'
import { belongsTo, edited, findItem, prefetchItem } from '../items/rows.ts'
import { items, listings, skus } from '../items/tables.ts'
import { estimateChanges, estimateItems, type ItemChange } from '../items/weights.ts'
import { collectLastUses, endLastUses } from '../pictures/leftovers.ts'
import { clearShelves, notifyTills, shelvesOf } from '../stores/shelves.ts'
import { afterChangeByHand } from './counts.ts'
import {
  concernsListing,
  type Edit,
  editingSeller,
  itemEdit,
  removeItem,
  revise,
} from './revise.ts'

const edits = ({ currency }: Context) =>
  editingSeller.extend({ edits: z.array(itemEdit(currency)).min(1) })

const removal = z
  .object({ sellerId: field.accountId, itemIds: z.array(field.itemReference).min(1) })
  .transform(({ sellerId, itemIds }) => ({ sellerId, items: itemIds }))

type Edits = z.output<ReturnType<typeof edits>>

const changeToWeigh = (edit: Edit): ItemChange => ({
  item: edit.item,
  handle: edit.handle,
  isShared: concernsListing(edit),
  bytes: rowBytes(edit),
})

export const editCalls = {
  changePrice: command('changePrice', {
    callers: ['sellers', 'buyers'],
    route: 'item',
    refusals: ['ITEM_NOT_FOUND', 'VERSION_MISMATCH'],
    shape: ({ currency }) =>
      z.object({ ...field.ownItem, price: field.price(currency) }).transform(field.withItem),
    prefetch: prefetchItem,
    apply: (command, tables) =>
      edited(command, tables, async (item) => {
        await notifyTills(item, tables)
        return succeed({ ...item, price: command.price })
      }),
    reply: itemReply,
  }),

  changeUnits: command('changeUnits', {
    callers: ['sellers', 'buyers'],
    route: 'item',
    refusals: ['ITEM_NOT_FOUND', 'VERSION_MISMATCH', 'TOO_FEW_UNITS', 'QUANTITY_LIMIT'],
    shape: z
      .object({
        ...field.ownItem,
        /** Units to add, or to take away when negative. */
        change: integer(-QUANTITY_MAX, QUANTITY_MAX).refine((change) => change !== 0, {
          error: 'must not be 0',
        }),
      })
      .transform(field.withItem),
    prefetch: prefetchItem,
    apply: (command, tables) =>
      edited(command, tables, (item) => afterChangeByHand(item, command.change)),
    reply: itemReply,
  }),

  editItem: command('editItem', {
    callers: ['sellers'],
    route: 'seller',
    refusals: [
      'ITEM_NOT_FOUND',
      'VERSION_MISMATCH',
      'ID_TAKEN',
      'TOO_FEW_UNITS',
      'QUANTITY_LIMIT',
      'ACCOUNT_RESTRICTED',
    ],
    shape: ({ currency }) =>
      editingSeller.extend({ edit: itemEdit(currency), ifVersion: field.ifVersion }),
    costlyFor: ({ edit, sellerId }) => (concernsListing(edit) ? sellerId : undefined),
    weigh: ({ edit, sellerId }, source) => estimateChanges([changeToWeigh(edit)], source, sellerId),
    apply: (command, tables) =>
      edited({ ...command, item: command.edit.item }, tables, async (item) => {
        const revised = await revise(item, command.edit, command, tables)
        return revised.ok ? succeed(revised.value.item) : revised
      }),
    reply: itemReply,
  }),

  editItems: command('editItems', {
    callers: ['sellers'],
    route: 'seller',
    refusals: ['QUANTITY_LIMIT'],
    shape: edits,
    costlyFor: ({ sellerId }) => sellerId,
    weigh: ({ edits, sellerId }, source) =>
      estimateChanges(edits.map(changeToWeigh), source, sellerId),
    prefetch(command, keys) {
      for (const edit of command.edits) prefetchItem(edit, keys)
    },
    prefetchFound: prefetchListingsAndSkus,
    apply: editItems,
    reply: ({ refused }, replayed) => ({ refused, replayed }),
  }),

  removeItems: command('removeItems', {
    callers: ['sellers', 'buyers'],
    route: 'seller',
    refusals: ['STILL_IN_STORES'],
    shape: removal,
    costlyFor: ({ sellerId }) => sellerId,
    weigh: (command, source) => estimateItems(command.items, source),
    prefetch: (command, keys) =>
      keys.add(items, ...command.items.map(({ serial }) => ({ serial }))),
    apply: removeItems,
    reply: ({ removed }, replayed) => ({ removed, replayed }),
  }),
}

/** An edit that is refused is left out. QUANTITY_LIMIT when they change too many items together. */
async function editItems(
  command: Edits,
  tables: TableSession,
): Promise<Outcome<{ refused: Refused[] }>> {
  const listed = await serialsOfListings(command.sellerId, await handlesIn(command, tables), tables)
  if (!listed.ok) return listed
  const refused: Refused[] = []
  const editor = { ...command, lastUses: await collectLastUses(tables) }
  let rewritten = 0
  for (const [place, edit] of command.edits.entries()) {
    const result = await edited(
      { ...command, item: edit.item, ifVersion: 0 },
      tables,
      async (item) => {
        const revised = await revise(item, edit, editor, tables)
        if (revised.ok) rewritten += 1 + revised.value.othersChanged
        return revised.ok ? succeed(revised.value.item) : revised
      },
    )
    if (!result.ok) refused.push(refusedAt(place, result))
    if (rewritten <= LISTED_MAX) continue
    const message = `These edits change more than ${LISTED_MAX} items. Send fewer at once`
    return refuse('QUANTITY_LIMIT', { message })
  }
  await endLastUses(editor.lastUses, tables)
  return succeed({ refused })
}

/** Of the listings whose items these edits have to read. */
async function handlesIn(command: Edits, tables: TableSession): Promise<(string | undefined)[]> {
  const handles: (string | undefined)[] = []
  for (const { item, handle } of command.edits.filter(concernsListing)) {
    handles.push(handle, (await findItem(item, tables))?.listing?.handle)
  }
  return handles
}

async function prefetchListingsAndSkus(
  command: Edits,
  keys: RowKeys,
  tables: TableSession,
): Promise<void> {
  const { sellerId: seller_id } = command
  for (const { item, handle, sku } of command.edits) {
    const { listing } = (await tables.get(items, { serial: item.serial })) ?? {}
    if (listing) keys.add(listings, { seller_id, handle: listing.handle })
    if (handle) keys.add(listings, { seller_id, handle })
    if (sku) keys.add(skus, { seller_id, sku })
  }
}

/** Leaves out items that the seller does not have, or has removed before. */
async function removeItems(
  command: z.output<typeof removal>,
  tables: TableSession,
): Promise<Outcome<{ removed: number }>> {
  const lastUses = await collectLastUses(tables)
  let removed = 0
  for (const reference of command.items) {
    const item = await findItem(reference, tables)
    if (!belongsTo(item, command.sellerId)) continue
    if ((await shelvesOf(item, tables)).some((shelf) => unitsOn(shelf) > 0)) {
      const id = itemId(item.category, item.serial)
      const message = `Units of item ${id} lie in stores. Take them back first`
      return refuse('STILL_IN_STORES', { message })
    }
    await clearShelves(item, tables)
    await removeItem(item, tables, lastUses)
    removed += 1
  }
  await endLastUses(lastUses, tables)
  return succeed({ removed })
}
