/**
 * How the products group declares its calls: with the parts in replication/replica/declarations.ts,
 * and with a route. votes/calls.ts is a short example.
 */
import { declarersFor } from '../replication/replica/declarations.ts'
import type { Route } from './route.ts'
import type { SellerIndexes } from './browsing/finding/seller-indexes.ts'
import type { SaleTerms } from './ledger/worth.ts'
import type { PictureStore } from './pictures/store.ts'
import type { IndexFollower } from './search/follower.ts'

/** What shapes, replies and answers know besides the rows. Effects must do without it. */
export type Context = {
  /** Of all prices. The rows hold only amounts. */
  readonly currency: string
  readonly terms: SaleTerms
  /** Group time at this replica, Unix ms. */
  groupTimeMs(): number
  /** The data version in which the group writes commands. */
  groupVersion(): number
  readonly follower: IndexFollower
  readonly sellerIndexes: SellerIndexes
  readonly pictures: PictureStore
}

export const { command, query } = declarersFor<Context, Route>()
