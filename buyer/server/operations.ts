/** All REST operations of the buyer server, except those for accounts and sessions. */
import type { Account__Output } from '../../db-customers/api.ts'
import type { Api } from '../../platform/http/api.ts'
import { addCategories } from '../../roles/server/categories.ts'
import type { ShopConfig } from '../../roles/config.ts'
import type { Groups } from '../../roles/server/groups.ts'
import type { Sessions } from '../../roles/server/sessions.ts'
import { accountBody } from '../../roles/server/wire.ts'
import type { BuyerBody } from '../api/bodies.ts'
import { addCartOperations } from './cart.ts'
import { addCatalogOperations } from './catalog.ts'
import { tierOf } from '../purchase/services.ts'
import { addPurchaseOperations, type PurchaseOptions } from './purchases.ts'
import { addVoteOperations } from './votes.ts'

export type BuyerOptions = {
  readonly groups: Groups
  readonly sessions: Sessions
  readonly config: Pick<ShopConfig, 'clusterSecret' | 'currency' | 'categoryNames'>
}

export function addBuyerOperations(api: Api, options: PurchaseOptions): void {
  addCatalogOperations(api, options)
  addCategories(api, options.config)
  addVoteOperations(api, options)
  addCartOperations(api, options)
  addPurchaseOperations(api, options)
}

export function buyerBody(account: Account__Output): BuyerBody {
  return { ...accountBody(account), itemsPurchased: account.itemsPurchased, tier: tierOf(account) }
}
