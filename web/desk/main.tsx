/** The seller's desk. A new page needs a line in `pages`, and one in common/site-paths.ts. */
import { FileUp, Globe, Package, ReceiptText, Signpost, Store, Truck, Wallet } from 'lucide-preact'
import { AccountMenu, NeedsAccount } from '../kit/account.tsx'
import { accountPages } from '../kit/account/pages.tsx'
import { StandingBanner } from '../kit/account/standing.tsx'
import { pagesOf, type SitePage, startSite } from '../kit/frame.tsx'
import { LegalFooter, legalPage } from '../kit/legal/pages.tsx'
import { PaymentModeNotice } from '../kit/payment-mode.tsx'
import { HolidayBanner } from './holiday.tsx'
import { ImportPage, useDroppedFiles } from './import/entry.tsx'
import { ItemsPage } from './items/page.tsx'
import { laterPage } from './later.tsx'
import { waitingCount } from './orders/inbox.ts'
import { OrdersPage } from './orders/list-page.tsx'
import { OrderOfPurchasePage, OrderPage } from './orders/order-page.tsx'
import { AllSlipsPage, SlipPage } from './orders/slip-pages.tsx'
import { SalesPage } from './sales.tsx'
import { seller, session } from './seller.ts'
import { ShippingPage } from './shipping/page.tsx'
import { NameBanner } from './shop/name-warning.tsx'
import { StoresPage } from './stores/stores.tsx'
import './desk.css'
import './item/item.css'
import './orders/orders.css'

const reason = 'Log in to add products and ship your orders. Sellers have accounts of their own.'

const forSellers = (Page: SitePage['page']) => (props: { readonly id: string }) => (
  <NeedsAccount session={session} title="Seller’s desk" reason={reason}>
    <Page {...props} />
  </NeedsAccount>
)

const pages = pagesOf('desk', [
  {
    path: '/',
    page: forSellers(OrdersPage),
    link: { text: 'Orders', icon: Truck, count: waitingCount },
  },
  { path: '/orders', page: forSellers(OrdersPage) },
  { path: '/orders/:id', page: forSellers(OrderPage) },
  { path: '/orders/:id/slip', page: forSellers(SlipPage) },
  { path: '/orders/:id/receipt', page: forSellers(laterPage('OrderReceiptPage')) },
  { path: '/slips', page: forSellers(AllSlipsPage) },
  { path: '/items', page: forSellers(ItemsPage), link: { text: 'Products', icon: Package } },
  { path: '/items/new', page: forSellers(laterPage('NewItemPage')) },
  { path: '/items/:id', page: forSellers(laterPage('EditItemPage')) },
  { path: '/sales', page: forSellers(SalesPage), link: { text: 'Sales', icon: ReceiptText } },
  { path: '/sales/order', page: forSellers(OrderOfPurchasePage) },
  {
    path: '/balance',
    page: forSellers(laterPage('BalancePage')),
    link: { text: 'Finances', icon: Wallet },
  },
  { path: '/balance/details', page: forSellers(laterPage('DetailsPage')) },
  { path: '/shipping', page: forSellers(ShippingPage), link: { text: 'Shipping', icon: Globe } },
  {
    path: '/shop',
    page: forSellers(laterPage('ShopPage')),
    link: { text: 'Your shop', icon: Signpost },
  },
  { path: '/stores', page: forSellers(StoresPage), link: { text: 'Stores', icon: Store } },
  { path: '/import', page: forSellers(ImportPage), link: { text: 'Import', icon: FileUp } },
  ...accountPages({
    session,
    orders: { listOrders: seller.listOrders, pathOf: ({ id }) => `/orders/${id}` },
  }),
  legalPage(seller),
])

function HeaderEnd() {
  useDroppedFiles()
  return <AccountMenu session={session} />
}

startSite({
  name: 'Seller’s desk',
  pages,
  end: <HeaderEnd />,
  notice: <PaymentModeNotice reader="seller" ask={() => seller.marketplace()} />,
  banner: (
    <>
      <StandingBanner session={session} />
      <NameBanner />
      <HolidayBanner />
    </>
  ),
  footer: <LegalFooter />,
})
