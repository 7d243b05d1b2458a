/** `GET /v1/new-arrivals`: what is new, such that no shop's import crowds out the others. */
import type { Item__Output } from '../../db-products/api.ts'
import type { Api } from '../../platform/http/api.ts'
import { clientAddressOf } from '../../platform/http/rate-limit.ts'
import * as operations from '../operations/catalog.ts'
import { browse } from './catalog.ts'
import type { BuyerOptions } from './options.ts'
import { foundItemBody } from './search.ts'

/** The newest listings, without those of these sellers. */
type FindNewest = (withoutSellers: number[]) => Promise<readonly Item__Output[]>

/** Each search finds at least one more shop. So this many shops are shown, if there are as many. */
const SHOPS_WANTED = 6

export function addNewArrivals(api: Api, { groups, sessions }: BuyerOptions): void {
  api.operation(operations.listNewArrivals, async ({ request, query: { limit }, deadline }) => {
    const address = clientAddressOf(request)
    const items = await browse(sessions, { request, deadline }, (accountId) =>
      newArrivals(limit, async (withoutSellers) => {
        const search = { context: { address, accountId }, grouped: true, limit, withoutSellers }
        return (await groups.products.search(search, { deadline })).items
      }),
    )
    return { body: { items: items.map(foundItemBody) } }
  })
}

export async function newArrivals(limit: number, find: FindNewest): Promise<Item__Output[]> {
  const shops = await newestByShop(find)
  const share = shops.length === 1 ? limit : Math.ceil(limit / 3)
  const turns = Array.from({ length: share }, (_, turn) => shops.flatMap((own) => own[turn] ?? []))
  return turns.flat().slice(0, limit)
}

/** The shop with the newest listing comes first. */
async function newestByShop(find: FindNewest): Promise<Item__Output[][]> {
  const shops = new Map<number, Item__Output[]>()
  while (shops.size < SHOPS_WANTED) {
    const seen = [...shops.keys()]
    // Only new shops count, so the loop ends whatever a replica answers.
    const found = (await find(seen)).filter(({ sellerId }) => !seen.includes(sellerId))
    if (found.length === 0) break
    for (const item of found) shops.set(item.sellerId, [...(shops.get(item.sellerId) ?? []), item])
  }
  return [...shops.values()]
}
