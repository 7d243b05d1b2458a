/** The receipt of an order, as its buyer gets it. */
import { ReceiptPage } from '../../kit/receipt/page.tsx'
import { seller, session } from '../seller.ts'

export function OrderReceiptPage({ id }: { readonly id: string }) {
  return (
    <ReceiptPage
      id={id}
      load={(orderId) => session.call(() => seller.receipt(orderId))}
      back={{ href: `/orders/${id}`, text: 'Back to order' }}
      withoutIssuer={<a href="/balance/details">See what your next receipts will say.</a>}
    />
  )
}
