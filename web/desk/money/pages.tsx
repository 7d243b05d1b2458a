/** The pages about money. With their chart, they are a script of their own: see later.tsx. */
import { ReceiptPage } from '../../kit/receipt/page.tsx'
import { seller, session } from '../seller.ts'
import './money.css'

export { BalancePage } from './balance-page.tsx'
export { DetailsPage } from './details-page.tsx'

export function OrderReceiptPage({ id }: { readonly id: string }) {
  return (
    <ReceiptPage
      id={id}
      load={(orderId) => session.call(() => seller.receipt(orderId))}
      back={{ href: `/orders/${id}`, text: 'Back to the order' }}
      withoutIssuer={<a href="/balance/details">See what your next receipts will say.</a>}
    />
  )
}
