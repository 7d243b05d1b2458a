/** Finds a seller's *home*: the products group that has all their items and stores. */
import type { Deadline } from '../../common/deadline.ts'
import { HOUSE_SELLER } from '../../common/ids.ts'
import { LruMap } from '../../common/lru-map.ts'
import { groupOfNewSeller } from '../../common/product-groups.ts'
import { firstFound } from '../ask-groups.ts'
import type { ProductGroup } from '../route.ts'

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
    return known ?? groupOfNewSeller(sellerId, groups.length)
  }
}
