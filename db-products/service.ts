/** The gRPC service of a replica: the command or query for each call, and its reply. */
import type { z } from 'zod'
import { slotStart } from '../common/product-groups.ts'
import type { ReadSource } from '../platform/postgres/tables/committed-rows.ts'
import { unary } from '../platform/rpc/unary.ts'
import {
  type ReadRequest,
  readCall,
  type WriteRequest,
  writeCall,
} from '../replication/replica/calls.ts'
import { CostlyReads } from '../replication/replica/costly-reads.ts'
import type { ReplicaService, ServiceContext } from '../replication/replica/plan.ts'
import { statusReply } from '../replication/replica/status.ts'
import { productsDefinition } from './api.ts'
import type { ValueOf } from './application.ts'
import type { ItemView, ReservationView } from './items/outcomes.ts'
import type { ProductsCommand } from './calls.ts'
import * as items from './commands/items.ts'
import * as purchases from './reservations/calls.ts'
import { findUnreachable } from './consortium/queries.ts'
import { consortiumService } from './consortium/service.ts'
import type { ProductsHandlers } from './gen/index.ts'
import { partnersService } from './portals/service.ts'
import * as queries from './items/queries.ts'
import * as reads from './read-requests.ts'
import { IndexFollower } from './search/follower.ts'
import { searchItems } from './search/calls.ts'
import { storeCalls } from './stores/service.ts'
import * as wire from './items/messages.ts'

export function productsService(
  context: ServiceContext<ProductsCommand>,
  currency: string,
  group = 1,
): ReplicaService {
  const write = <Request extends WriteRequest, Command extends ProductsCommand, Reply>(
    shape: z.ZodType<Command>,
    reply: (value: ValueOf<Command>, replayed: boolean) => Reply,
  ) => writeCall<ProductsCommand, Request, ValueOf<Command>, Reply>(context, shape, reply)
  const read = <Request extends ReadRequest, Query, Reply>(
    shape: z.ZodType<Query>,
    answer: (source: ReadSource, query: Query) => Promise<Reply>,
    costly?: CostlyReads,
  ) => readCall<Request, Query, Reply>(context, shape, answer, costly)
  const costlyReads = new CostlyReads()
  const follower = new IndexFollower(context.reads, slotStart(group))

  const itemReply = (item: ItemView, replayed: boolean) => wire.itemReply(item, currency, replayed)
  const reservationReply = (reservation: ReservationView, replayed: boolean) =>
    wire.reservationReply(reservation, currency, replayed)

  const offered = async (source: ReadSource, page: queries.ItemPage, isWhole = false) => {
    const unreachable = await findUnreachable(source, page.items, context.groupTimeMs())
    return wire.itemList(page, currency, { isWhole, unreachable })
  }
  const counted = (items: readonly queries.Counted[]) => ({
    ...wire.itemList({ items, nextCursor: '' }, currency),
    counts: items.map(({ count }) => count),
  })

  const createItem: ProductsHandlers['CreateItem'] = write(items.createItem(currency), itemReply)
  const createItems: ProductsHandlers['CreateItems'] = write(
    items.createItems(currency),
    ({ ids, existing, refused = [] }, replayed) => ({ ids, existing, refused, replayed }),
  )

  const implementation: ProductsHandlers = {
    CreateItem: createItem,
    CreateItems: createItems,
    CreateDetailedItem: createItem,
    CreateDetailedItems: createItems,
    EditItem: write(items.editItem(currency), itemReply),
    EditItems: write(items.editItems(currency), ({ refused }, replayed) => ({ refused, replayed })),
    ChangePrice: write(items.changePrice(currency), itemReply),
    ChangeUnits: write(items.changeUnits, itemReply),
    SetPicture: write(items.setPicture, itemReply),
    AddPicture: write(items.addPicture, itemReply),
    RemovePicture: write(items.removePicture, itemReply),
    RemoveItems: write(items.removeItems, ({ removed }, replayed) => ({ removed, replayed })),
    Vote: write(items.vote, itemReply),

    Reserve: write(purchases.reserve(currency), reservationReply),
    Confirm: write(purchases.confirm, reservationReply),
    Release: write(purchases.release, reservationReply),
    CountRefund: write(purchases.countRefund, () => ({})),

    GetItems: read(reads.getItems, async (source, asked) => {
      const found = await queries.findItems(source, asked)
      const list = await offered(source, { items: found, nextCursor: '' }, asked.inFull)
      if (!asked.inFull || found[0] === undefined) return list
      const rows = await queries.findVariants(source, found[0])
      const variants = rows.map((row) => wire.variantMessage(row, currency))
      return { ...list, items: list.items.map((item) => ({ ...item, variants })) }
    }),
    Search: read(
      reads.search,
      async (source, asked) => {
        const found = await searchItems(source, follower, asked)
        return wire.searchReply(found, await offered(source, found), currency)
      },
      costlyReads,
    ),
    // Those that are sold out may be few among many.
    ListSellerItems: read(
      reads.listSellerItems,
      async ({ pool }, asked) =>
        wire.itemList(await queries.listSellerItems(pool, asked), currency),
      costlyReads,
    ),
    ListCatalogue: read(
      reads.listCatalogue,
      async ({ pool }, asked) =>
        wire.catalogueList(await queries.listCatalogue(pool, asked), currency),
      costlyReads,
    ),
    ListSales: read(reads.listSales, async ({ pool }, asked) =>
      wire.saleList(await queries.listSales(pool, asked), currency),
    ),
    GetSale: read(reads.getSale, async (source, asked) =>
      wire.saleMessage(await queries.findSale(source, asked), currency),
    ),
    ListBoughtTogether: read(
      reads.listBoughtTogether,
      async ({ pool }, asked) => counted(await queries.listBoughtTogether(pool, asked)),
      costlyReads,
    ),
    ListBestsellers: read(
      reads.listBestsellers,
      async ({ pool }, { limit }) => counted(await queries.listBestsellers(pool, limit)),
      costlyReads,
    ),
    GetPicture: read(
      reads.getPicture,
      async (source, { hash }) => ({ picture: (await queries.findPicture(source, hash)) ?? null }),
      costlyReads,
    ),
    GetVote: read(reads.getVote, async (source, asked) => {
      const vote = await queries.findVote(source, asked)
      return { up: vote === 'up', down: vote === 'down' }
    }),
    GetSellerRating: read(reads.getSellerRating, async (source, { sellerId }) =>
      wire.sellerRating(await queries.findSeller(source, sellerId)),
    ),
    KnowsSeller: read(reads.getSellerRating, async (source, { sellerId }) => ({
      isKnown: await queries.knowsSeller(source, sellerId),
    })),

    ...storeCalls(context, currency),

    GetStatus: unary((request) => statusReply(context, request), context),
  }
  return {
    definition: productsDefinition(),
    implementation,
    callers: ['sellers', 'buyers'],
    callersOf: {
      CountRefund: ['buyers'],
      ListOrdersToRefund: ['buyers'],
      CloseStoreOrder: ['buyers'],
      EditItem: ['sellers'],
      EditItems: ['sellers'],
      OpenStore: ['sellers'],
      ChangeStore: ['sellers'],
      SetStock: ['sellers'],
      EndOrder: ['sellers'],
    },
    openMethods: ['GetStatus'],
    others: [partnersService(context, currency), consortiumService(context)],
    upkeep: { run: () => follower.catchUp(), isReady: () => follower.isBuilt },
  }
}
