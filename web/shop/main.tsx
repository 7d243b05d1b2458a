/** The shop. A new page needs a line in `pages`, and one in common/site-paths.ts. */
import { computed } from '@preact/signals'
import { Package, ShoppingBag } from 'lucide-preact'
import { DEFAULT_SHOP_NAME } from '../../common/office/settings.ts'
import { brand } from '../kit/brand/brand.tsx'
import { settings } from '../kit/market.ts'
import { AccountMenu } from '../kit/account.tsx'
import { accountPages } from '../kit/account/pages.tsx'
import { pagesOf, startSite } from '../kit/frame.tsx'
import { LegalFooter, legalPage } from '../kit/legal/pages.tsx'
import { PaymentModeNotice } from '../kit/payment-mode.tsx'
import { Banner } from './banner.tsx'
import { buyer, cart, session, unitsInCart } from './buyer.ts'
import { CartPage } from './cart/page.tsx'
import { browse } from './catalog.ts'
import { CheckoutPage } from './checkout.tsx'
import { AddressesPage, AddressesSection } from './delivery/addresses.tsx'
import { CategoryPage } from './finding/category.tsx'
import { FrontPage } from './front.tsx'
import { ItemPage } from './item/page.tsx'
import { OrderReceiptPage, OrdersPage, PurchasePage } from './orders/pages.tsx'
import { keepWayBack } from './paying/way-back.ts'
import { SearchBox, SearchPage } from './search.tsx'
import { DirectoryPage, ShopPage } from './shops/page.tsx'

import './shop.css'
import './shops/shops.css'
import './delivery/delivery.css'
import './item/item.css'
import './orders/orders.css'
import './scriptless.css'

const pages = pagesOf('shop', [
  { path: '/', page: FrontPage },
  { path: '/search', page: SearchPage },
  { path: '/categories/:id', page: CategoryPage },
  { path: '/shops', page: DirectoryPage },
  { path: '/shops/:id', page: ShopPage },
  { path: '/items/:id', page: ItemPage },
  { path: '/orders', page: OrdersPage, link: { text: 'Orders', icon: Package } },
  { path: '/orders/:id/receipt', page: OrderReceiptPage },
  { path: '/addresses', page: AddressesPage },
  { path: '/purchases', page: OrdersPage },
  { path: '/purchases/:id', page: PurchasePage },
  { path: '/cart', page: CartPage, link: { text: 'Cart', icon: ShoppingBag, count: unitsInCart } },
  { path: '/checkout', page: CheckoutPage },
  ...accountPages({
    session,
    orders: {
      listOrders: buyer.listOrders,
      pathOf: ({ purchaseId }) => `/purchases/${purchaseId}`,
    },
    sections: <AddressesSection />,
  }),
  legalPage({ legalPage: (slug) => browse((options) => buyer.legalPage(slug, options)) }),
])

// Long before the buyer leaves, while the server of this page is still there.
computed(() => cart.value?.paymentProvider).subscribe(
  (provider) => provider === 'stripe' && void keepWayBack(),
)

startSite({
  // The name by which partners know it tells it from them, until it has one of its own.
  name: brand.value.name === DEFAULT_SHOP_NAME ? (settings.marketplaceName ?? '') : '',
  pages,
  middle: <SearchBox />,
  end: <AccountMenu session={session} />,
  notice: <PaymentModeNotice reader="buyer" ask={() => buyer.marketplace()} />,
  banner: <Banner />,
  footer: <LegalFooter />,
})
