/**
 * Makes several products groups look like one. A call about an item goes to the group that its id
 * names. A call about a seller goes to the seller's *home*, the group that has all their items and
 * stores. Searches and lists of the whole marketplace go to all groups, and are merged.
 */
import type { Deadline } from '../../common/deadline.ts'
import { HOUSE_SELLER } from '../../common/ids.ts'
import { LruMap } from '../../common/lru-map.ts'
import { groupOfItem, groupOfNumber } from '../../common/product-groups.ts'
import type { ProductGroup, Products } from '../api.ts'
import { mergedSearch, mostCounted, orNothing, thoseThatAnswer } from './search.ts'

type CallOptions = { readonly deadline: Deadline }

type Part = { readonly group: ProductGroup; readonly ids: string[] }

/** Resolves with the number of the group. */
export type HomeOf = (sellerId: number, deadline: Deadline) => Promise<number>

const HOMES_MAX = 100_000

/**
 * A seller's home is the group that knows them. A new seller's id decides it. So a
 * group that is added gets its share of those who come later, and nobody moves.
 */
export function findingHomes(groups: readonly ProductGroup[]): HomeOf {
  const homes = new LruMap<number, number>(HOMES_MAX)
  return async (sellerId, deadline) => {
    if (groups.length === 1 || sellerId === HOUSE_SELLER) return 1
    const known =
      homes.get(sellerId) ??
      (await firstFound(groups, async (group, number) =>
        (await group.knowsSeller({ sellerId }, { deadline })).isKnown ? number : undefined,
      ))
    if (known !== undefined) homes.set(sellerId, known)
    return known ?? ((sellerId - 1) % groups.length) + 1
  }
}

/**
 * Resolves as soon as one group has found it. That none has it is known only when all have
 * answered.
 */
function firstFound<Found>(
  groups: readonly ProductGroup[],
  find: (group: ProductGroup, number: number) => Promise<Found | undefined>,
): Promise<Found | undefined> {
  return new Promise((resolve, reject) => {
    const asked = groups.map(async (group, place) => {
      const found = await find(group, place + 1)
      if (found !== undefined) resolve(found)
    })
    void Promise.allSettled(asked)
      .then(() => Promise.all(asked))
      .then(() => resolve(undefined), reject)
  })
}

export function routeProducts(groups: readonly ProductGroup[], homeOf: HomeOf): Products {
  const first = groups[0] as ProductGroup
  if (groups.length === 1) return first
  // If an id names no group, the first one says that there is no such thing.
  const at = (number: number): ProductGroup => groups[number - 1] ?? first

  type Named = { readonly sellerId?: number; readonly itemId?: string; readonly storeId?: number }
  const routed =
    (choose: (request: Named, deadline: Deadline) => number | Promise<number>) =>
    <Name extends keyof Products>(name: Name) =>
      (async (request: never, options: CallOptions) =>
        at(await choose(request, options.deadline))[name](request, options)) as Products[Name]
  const atHome = routed(({ sellerId = 0 }, deadline) => homeOf(sellerId, deadline))
  const atItem = routed(({ itemId = '' }) => groupOfItem(itemId))
  const atStore = routed(({ storeId = 0 }) => groupOfNumber(storeId))

  /** Each group that has some of these items, with their ids. */
  const split = (ids: readonly string[]): Part[] =>
    groups
      .map((group) => ({ group, ids: ids.filter((id) => at(groupOfItem(id)) === group) }))
      .filter((part) => part.ids.length > 0)

  return {
    createItem: atHome('createItem'),
    createItems: atHome('createItems'),
    createDetailedItem: atHome('createDetailedItem'),
    createDetailedItems: atHome('createDetailedItems'),
    editItem: atHome('editItem'),
    editItems: atHome('editItems'),
    listCatalogue: atHome('listCatalogue'),
    removeItems: atHome('removeItems'),
    listSellerItems: atHome('listSellerItems'),
    listSales: atHome('listSales'),
    getSale: atHome('getSale'),
    getSellerRating: atHome('getSellerRating'),
    openStore: atHome('openStore'),
    changeStore: atHome('changeStore'),
    setStock: atHome('setStock'),
    endOrder: atHome('endOrder'),
    listStores: atHome('listStores'),
    listStock: atHome('listStock'),
    listStoreOrders: atHome('listStoreOrders'),
    listReceipts: atHome('listReceipts'),

    changePrice: atItem('changePrice'),
    changeUnits: atItem('changeUnits'),
    setPicture: atItem('setPicture'),
    addPicture: atItem('addPicture'),
    removePicture: atItem('removePicture'),
    vote: atItem('vote'),
    getVote: atItem('getVote'),

    takeReports: atStore('takeReports'),
    getTillNews: atStore('getTillNews'),

    async getItems(request, options) {
      const wanted = [...new Set(request.ids)]
      const ask = ({ group, ids }: Part, by: CallOptions) => group.getItems({ ...request, ids }, by)
      const lists = await Promise.all(
        split(wanted).map((part) =>
          request.mayLack ? orNothing(options.deadline, (by) => ask(part, by)) : ask(part, options),
        ),
      )
      const items = lists.flatMap((list) => list?.items ?? [])
      const found = new Map(items.map((item) => [item.id, item]))
      return { items: wanted.flatMap((id) => found.get(id) ?? []), nextCursor: '', counts: [] }
    },
    async getPicture(request, options) {
      const find = async (group: ProductGroup) =>
        (await group.getPicture(request, options)).picture ?? undefined
      return { picture: (await firstFound(groups, find)) ?? null }
    },
    search: (request, { deadline }) => mergedSearch(groups, request, deadline),
    async listBestsellers(request, { deadline }) {
      const lists = await thoseThatAnswer(groups, deadline, (group, options) =>
        group.listBestsellers(request, options),
      )
      return mostCounted(lists, request.limit ?? 0)
    },
    async listBoughtTogether(request, { deadline }) {
      const lists = await thoseThatAnswer(split(request.ids ?? []), deadline, (part, options) =>
        part.group.listBoughtTogether({ ...request, ids: part.ids }, options),
      )
      return mostCounted(lists, 3)
    },
  }
}
