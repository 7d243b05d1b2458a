/** The office. A new page needs a line in `pages`, and one in common/site-paths.ts. */
import {
  Banknote,
  Gauge,
  Handshake,
  Mail,
  Package,
  ReceiptText,
  ScrollText,
  Settings,
  Users,
} from 'lucide-preact'
import { pagesOf, type SitePage, startSite } from '../kit/frame.tsx'
import { PaymentModeNotice } from '../kit/payment-mode.tsx'
import { AccountsPage } from './accounts/list.tsx'
import { BuyerPage, SellerPage } from './accounts/page.tsx'
import { ItemsPage } from './items/list.tsx'
import { ItemPage } from './items/page.tsx'
import { NeedsOperator, OperatorMenu } from './login.tsx'
import { MailPage } from './mail/page.tsx'
import { OverviewPage } from './overview/page.tsx'
import { countOf, WatchWaiting } from './overview/waiting.tsx'
import { PartnersPage } from './partners/page.tsx'
import { StatementPage } from './partners/statement.tsx'
import { PayoutsPage } from './payouts/page.tsx'
import { RunPage } from './payouts/run-page.tsx'
import { AuditLogPage } from './audit-log.tsx'
import { SalesPage } from './sales/lists.tsx'
import { OrderPage, OrderReceiptPage } from './sales/order-page.tsx'
import { PurchasePage } from './sales/purchase-page.tsx'
import { SearchBox, SearchPage } from './search.tsx'
import { operator } from './session.ts'
import { SettingsPage } from './settings/page.tsx'
import { TotpBanner } from './settings/totp.tsx'
import './office.css'

const pages = pagesOf('office', [
  { path: '/', page: OverviewPage, link: { text: 'Overview', icon: Gauge } },
  { path: '/search', page: SearchPage },
  {
    path: '/sales',
    page: SalesPage,
    link: {
      text: 'Sales',
      icon: ReceiptText,
      count: () =>
        countOf(
          'reviews',
          'paymentProblems',
          'lostPayments',
          'claims',
          'lateOrders',
          'failedRefunds',
          'lostDisputes',
        ),
    },
  },
  { path: '/purchases/:id', page: PurchasePage },
  { path: '/orders/:id', page: OrderPage },
  { path: '/orders/:id/receipt', page: OrderReceiptPage },
  {
    path: '/payouts',
    page: PayoutsPage,
    link: {
      text: 'Payouts',
      icon: Banknote,
      count: () => countOf('payoutsLocked', 'interruptedRuns', 'openPayouts'),
    },
  },
  { path: '/payouts/:id', page: RunPage },
  {
    path: '/items',
    page: ItemsPage,
    link: { text: 'Products', icon: Package, count: () => countOf('reports') },
  },
  { path: '/items/:id', page: ItemPage },
  {
    path: '/accounts',
    page: AccountsPage,
    link: {
      text: 'Accounts',
      icon: Users,
      count: () => countOf('unapprovedSellers', 'lookAlikes'),
    },
  },
  { path: '/sellers/:id', page: SellerPage },
  { path: '/buyers/:id', page: BuyerPage },
  {
    path: '/mail',
    page: MailPage,
    link: { text: 'Email', icon: Mail, count: () => countOf('mailsStuck') },
  },
  { path: '/partners', page: PartnersPage, link: { text: 'Partners', icon: Handshake } },
  { path: '/partners/:id', page: StatementPage },
  { path: '/record', page: AuditLogPage, link: { text: 'Activity log', icon: ScrollText } },
  { path: '/settings', page: SettingsPage, link: { text: 'Settings', icon: Settings } },
])

/** With the key, a page never offers its buttons for the thing that it showed before. */
const forOperators = (Page: SitePage['page']) => (props: { readonly id: string }) => (
  <NeedsOperator>
    <Page key={props.id} {...props} />
  </NeedsOperator>
)

function HeaderMiddle() {
  if (operator.value === undefined) return null
  return (
    <>
      <SearchBox />
      <WatchWaiting />
    </>
  )
}

startSite({
  name: 'Office',
  pages: pages.map((one) => ({ ...one, page: forOperators(one.page) })),
  middle: <HeaderMiddle />,
  end: <OperatorMenu />,
  notice: <PaymentModeNotice reader="operator" />,
  banner: <TotpBanner />,
})
