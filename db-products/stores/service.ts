/** The calls of products.proto that are about stores: the command or query for each. */
import { z } from 'zod'
import { readCall, writeCall } from '../../replication/replica/calls.ts'
import type { ServiceContext } from '../../replication/replica/plan.ts'
import { integer, pageLimit } from '../../replication/replica/requests.ts'
import type { ProductsCommand } from '../calls.ts'
import * as field from '../fields.ts'
import * as commands from './commands.ts'
import * as queries from './queries.ts'
import { showOrder, showReceipt, showStock, showStore } from './messages.ts'

/** Recording that a till is there is an ordered write, so it is not done at each of its calls. */
const TOUCH_AFTER_MS = 8_000

const ofSeller = z.object({ sellerId: field.accountId })
const paged = ofSeller.extend({ cursor: z.string(), limit: pageLimit })
const ofTill = z.object({
  storeId: commands.serialNumber,
  keyHash: commands.keyHash,
  epoch: integer(0, Number.MAX_SAFE_INTEGER),
  position: integer(0, Number.MAX_SAFE_INTEGER),
})

function listOf<Row>(
  { rows, nextCursor = '' }: { readonly rows: readonly Row[]; readonly nextCursor?: string },
  show: (row: Row) => object,
) {
  return { json: rows.map((row) => JSON.stringify(show(row))), nextCursor }
}

export function storeCalls(context: ServiceContext<ProductsCommand>, currency: string) {
  const write = (shape: z.ZodType<ProductsCommand>) =>
    writeCall(context, shape, (value: object, replayed) => ({
      json: JSON.stringify(value),
      replayed,
    }))
  return {
    OpenStore: write(commands.openStore),
    ChangeStore: write(commands.changeStore),
    SetStock: write(commands.setStock),
    EndOrder: write(commands.endOrder),
    ListStores: readCall(context, ofSeller, async ({ pool }, { sellerId }) =>
      listOf({ rows: await queries.listStores(pool, sellerId) }, (store) =>
        showStore(store, context.groupTimeMs()),
      ),
    ),
    ListStock: readCall(
      context,
      paged.extend({ item: field.itemReference.optional() }),
      async ({ pool }, asked) =>
        listOf(await queries.listStock(pool, asked), (item) => showStock(item, item.shelves)),
    ),
    ListStoreOrders: readCall(
      context,
      paged.extend({ onlyOpen: z.boolean() }),
      async ({ pool }, asked) => listOf(await queries.listOrders(pool, asked), showOrder),
    ),
    ListReceipts: readCall(
      context,
      paged.extend({ storeId: commands.serialNumber }),
      async (source, asked) =>
        listOf(await queries.listReceipts(source, asked), (row) => showReceipt(row, currency)),
    ),

    TakeReports: write(commands.takeReports),
    GetTillNews: readCall(context, ofTill, async (source, asked) => {
      const store = await queries.findTill(source, asked)
      const news = await queries.readNews(source, store, { ...asked, currency })
      const needsTouch = context.groupTimeMs() - (store.heard_at_ms ?? 0) >= TOUCH_AFTER_MS
      return { json: JSON.stringify(news), needsTouch }
    }),

    ListOrdersToRefund: readCall(context, z.object({ limit: pageLimit }), async ({ pool }, asked) =>
      listOf({ rows: await queries.listOrdersToRefund(pool, asked.limit) }, showOrder),
    ),
    CloseStoreOrder: write(commands.closeStoreOrder),
  }
}
