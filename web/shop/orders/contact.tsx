/** How the buyer of an order reaches its shop: by the shop's public contact. */
import { Mail, Store } from 'lucide-preact'
import type { OrderBody } from '../../../roles/api/orders.ts'
import { OrderEmail } from '../../kit/order-email.tsx'
import { shopPath, useShop } from '../shops/shops.ts'

export function ContactShop({ order }: { readonly order: OrderBody }) {
  const shop = useShop(order.sellerId).value
  if (!shop) return null
  return shop.email ? (
    <OrderEmail class="button quiet" to={shop.email} orderId={order.id}>
      <Mail size={18} /> Email the shop
    </OrderEmail>
  ) : (
    <a class="button quiet" href={shopPath(shop.sellerId)}>
      <Store size={18} /> Visit the shop
    </a>
  )
}
