/** The shop. A new page needs a line in `pages`; with `link`, it is in the header, too. */
import { ReceiptText, ShoppingBag } from 'lucide-preact'
import { settings } from '../kit/market.ts'
import { AccountMenu } from '../kit/account.tsx'
import { type SitePage, startSite } from '../kit/frame.tsx'
import { session, unitsInCart } from './buyer.ts'
import { CartPage } from './cart.tsx'
import { CheckoutPage } from './checkout.tsx'
import { FrontPage } from './front.tsx'
import { ItemPage } from './item/page.tsx'
import { PurchasePage, PurchasesPage } from './purchases.tsx'
import { SearchBox, SearchPage } from './search.tsx'
import './shop.css'
import './item/item.css'

const pages: readonly SitePage[] = [
  { path: '/', page: FrontPage },
  { path: '/search', page: SearchPage },
  { path: '/items/:id', page: ItemPage },
  { path: '/purchases', page: PurchasesPage, link: { text: 'Purchases', icon: ReceiptText } },
  { path: '/purchases/:id', page: PurchasePage },
  { path: '/cart', page: CartPage, link: { text: 'Cart', icon: ShoppingBag, count: unitsInCart } },
  { path: '/checkout', page: CheckoutPage },
]

startSite({
  name: settings.marketplaceName ?? '',
  pages,
  middle: <SearchBox />,
  end: <AccountMenu session={session} />,
})
