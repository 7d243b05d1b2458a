/** Finds what is new, such that no shop's import crowds out the others. */
import type { Item__Output } from '../../db-products/api.ts'

/** The newest listings, without those of these sellers. */
type FindNewest = (withoutSellers: number[]) => Promise<readonly Item__Output[]>

/** Each search finds at least one more shop. So this many shops are shown, if there are as many. */
const SHOPS_WANTED = 6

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
