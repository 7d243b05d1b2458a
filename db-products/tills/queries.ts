/** What a till asks for. An update is one statement, so that its numbers are of one moment. */
import { z } from 'zod'
import { AppError } from '../../common/errors.ts'
import type { TillUpdate } from '../../common/stores.ts'
import {
  findRows,
  type ReadSource,
  selectRows,
} from '../../platform/postgres/tables/committed-rows.ts'
import { extent, theOne } from '../../replication/feed/feed.ts'
import { integer } from '../../replication/replica/requests.ts'
import { groupVersionTable } from '../../replication/state-machine/state-tables.ts'
import { versionOf } from '../../replication/state-machine/versions.ts'
import { query } from '../declare.ts'
import { storeOfTill, tillsStore } from '../stores/access.ts'
import { timeOf } from '../stores/messages.ts'
import { type StoreOrderRow, type StoreRow, stores } from '../stores/tables.ts'
import {
  type Marketplace,
  type ShelfWithItem,
  showOffer,
  showShelf,
  updateJson,
  type Whole,
} from './messages.ts'

/** Recording that a till is there is an ordered write, so it is not done at each of its calls. */
const TOUCH_AFTER_MS = 8_000
/** A shelf may take 2 kB. The last part also has the orders, in up to 3 MB. */
const PART_SHELVES = 500

const counted = integer(0, Number.MAX_SAFE_INTEGER)

export const tillQueries = {
  getTillNews: query({
    callers: ['sellers', 'buyers'],
    route: 'store',
    refusals: ['UNAUTHENTICATED'],
    shape: tillsStore.extend({
      epoch: counted,
      position: counted,
      inParts: z.boolean().optional(),
    }),
    async answer(request, source, { currency, isPublic, groupTimeMs }) {
      const store = await findTill(source, request)
      const wanted = { ...request, marketplace: { currency, isPublic } }
      const { news: update, hasMore } = await readUpdate(source, store, wanted)
      const needsTouch =
        groupTimeMs() - (store.heard_at_ms ?? 0) >= TOUCH_AFTER_MS ||
        (!!request.tillId && (await awaitsTill(store, source)))
      return { json: updateJson(update), needsTouch, hasMore }
    },
  }),

  listTillAddresses: query({
    callers: ['sellers'],
    route: 'store',
    refusals: ['UNAUTHENTICATED'],
    shape: tillsStore,
    async answer(request, source) {
      const { id: storeId, position, seller_id: sellerId } = await findTill(source, request)
      const values = [storeId, position, PART_SHELVES]
      const [now] = await selectRows<UpdateRow>(source.pool, 'news', updateSql, values)
      const open = now?.open.filter(({ state }) => state === 'accepted') ?? []
      const parts = open.flatMap((part) => {
        const addressId = now && wholeOf(part, now)?.address_id
        return addressId ? { id: part.id, offer: part.offer, addressId } : []
      })
      const accepted = open.map((part) => {
        const isPickup = !!now && !!wholeOf(part, now)?.pickup
        return { id: part.id, offer: part.offer, purchaseId: part.purchase_id, isPickup }
      })
      return { parts, accepted, sellerId }
    },
  }),
}

/** Throws UNAUTHENTICATED, also if there is no such store. */
async function findTill(source: ReadSource, till: z.output<typeof tillsStore>): Promise<StoreRow> {
  const [store] = await findRows(source, stores, [{ id: till.storeId }])
  const found = storeOfTill(store, till)
  if (found.ok) return found.value
  throw new AppError(found.code, { message: found.message ?? '' })
}

/** Then a till must take the key before it sees any stock, or two could see the same. */
async function awaitsTill({ till_id }: StoreRow, source: ReadSource): Promise<boolean> {
  if (till_id) return false
  const [group] = await findRows(source, groupVersionTable, [{ one: true }])
  return (group?.version ?? 1) >= versionOf['0.6.0']
}

type UpdateRow = StoreRow & {
  changed: ShelfWithItem[]
  open: StoreOrderRow[]
  wholes: Whole[]
  /** The position of the first shelf that is left for the next part. */
  rest_at: number | null
}

const wholeOf = ({ order_id }: StoreOrderRow, { wholes }: UpdateRow): Whole | undefined =>
  wholes.find(({ id }) => id === order_id)

const updateSql = `
  SELECT store.*, rest.position AS rest_at,
    (SELECT coalesce(jsonb_agg(to_jsonb(shelf) || to_jsonb(item) ORDER BY shelf.serial), '[]')
     FROM state.shelves AS shelf
     CROSS JOIN LATERAL (
       SELECT category, name, price, is_removed, sku, details ->> 'barcode' AS barcode
       FROM state.items WHERE serial = shelf.serial OFFSET 0
     ) AS item
     WHERE shelf.store_id = store.id AND shelf.position > $2
       AND (rest.position IS NULL OR shelf.position < rest.position)
       AND ($2 > 0 OR NOT item.is_removed OR own + online + promised > 0)) AS changed,
    parts.open,
    (SELECT coalesce(json_agg(whole), '[]') FROM (
       SELECT id, address_id, pickup, at_pickup, cancel_request, is_restored, mode,
         CASE WHEN pickup IS NULL THEN '[]' ELSE lines END AS lines
       FROM state.seller_orders WHERE id = ANY (parts.order_ids)
     ) AS whole) AS wholes
  FROM state.stores AS store
  CROSS JOIN LATERAL (
    SELECT coalesce(jsonb_agg(one ORDER BY one.id), '[]') AS open, array_agg(order_id) AS order_ids
    FROM state.store_orders AS one
    WHERE one.id = ANY (ARRAY(SELECT (jsonb_array_elements(store.orders) ->> 'id')::bigint))
  ) AS parts
  LEFT JOIN LATERAL (
    SELECT position FROM state.shelves WHERE store_id = store.id AND position > $2
    ORDER BY position OFFSET $3 LIMIT 1
  ) AS rest ON true
  WHERE store.id = $1`

type Wanted = Pick<TillUpdate, 'epoch' | 'position'> & {
  readonly marketplace: Marketplace
  readonly inParts?: boolean | undefined
}

/** What has changed since the till's `position`. Null: nothing. For parts, see whole-update.ts. */
async function readUpdate(
  source: ReadSource,
  store: StoreRow,
  { marketplace, inParts, ...known }: Wanted,
): Promise<{ readonly news: TillUpdate | null; readonly hasMore: boolean }> {
  const [{ epoch = 0 } = {}] = await findRows(source, extent, [theOne])
  const since = known.epoch === epoch && known.position <= store.position ? known.position : 0
  const none = { news: null, hasMore: false }
  if (since === store.position) return none
  const values = [store.id, since, inParts ? PART_SHELVES : Number.MAX_SAFE_INTEGER]
  const [now] = await selectRows<UpdateRow>(source.pool, 'news', updateSql, values)
  if (now === undefined) return none
  const hasMore = now.rest_at !== null
  const update = {
    name: now.name,
    openedAt: timeOf(now.opened_at_ms),
    epoch,
    position: now.rest_at === null ? now.position : now.rest_at - 1,
    lastReport: now.last_report,
    countRound: now.count_round,
    isWhole: since === 0,
    shelves: now.changed.map((shelf) => showShelf(shelf, marketplace.currency)),
    orders: hasMore
      ? []
      : now.open.map((part) => showOffer(part, wholeOf(part, now), now.open, marketplace)),
  }
  return { news: update, hasMore }
}
