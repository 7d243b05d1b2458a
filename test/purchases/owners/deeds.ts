/** What sellers, buyers and operators do with orders. Each deed is the command that a server sends. */
import { parseItemId } from '../../../common/ids.ts'
import { senderOf } from '../../../common/orders/shipping.ts'
import { groupOfItem } from '../../../common/product-groups.ts'
import { reservationIdOf } from '../../../common/trades.ts'
import type { CustomersCommand } from '../../../db-customers/calls.ts'
import { type SellerOrderRow, sellerOrders } from '../../../db-products/orders/tables.ts'
import { ModelServer } from '../network.ts'
import { type Cart, type Deed, owners } from './scenario.ts'
import type { Market, World } from './world.ts'

export const recipient = { name: 'Ada', line1: '12 Secret Street', city: 'Boulder', country: 'US' }

/** The terms of the seller of an item, by its place in `owners`. */
export const zoneAt = (item: number) => ({ countries: ['US'], first: 100 * (item + 1), further: 30 })

/** Gives the cart an address, and the postage that the sellers' terms say. */
export async function chooseDelivery(
  world: World,
  { cart, tokenHash }: { readonly cart: Cart; readonly tokenHash: string },
): Promise<void> {
  const { customers } = world.markets[cart.market]
  const chosen = { tokenHash, addressId: 'home', recipient, pickup: [] }
  await customers.apply({ type: 'setDelivery', ...chosen })
  const row = customers.tables.all(sessions).find((one) => one.token_hash === tokenHash)
  void row
}
