/** Decides which shop gets the buyer's answer to a mail. */
import { isEmail } from '../../../common/office/mail.ts'
import { HOUSE_SELLER } from '../../../common/ids.ts'
import type { Letter } from '../sender/ports.ts'
import { type Occasion, oneLine } from './content.ts'
import { orderOf } from './orders.ts'

type Sold = { readonly sellerId: number; readonly soldBy?: string | undefined }

const aboutAnOrder = [
  'shipment',
  'tracking',
  'ready',
  'pickup',
  'cancellation',
  'cancelRequest',
  'return',
  'claim',
]

/**
 * The public contact of the one shop that the mail is about. A mail about several shops has none:
 * an answer would quote to each of them what was bought from the others.
 */
export async function replyToFor(occasion: Occasion): Promise<Letter['replyTo']> {
  if (occasion.mail.role !== 'buyer') return undefined
  const sold = await goodsOf(occasion)
  const sellerId = sold[0]?.sellerId ?? HOUSE_SELLER
  if (sellerId === HOUSE_SELLER || sold.some((one) => one.soldBy || one.sellerId !== sellerId)) {
    return undefined
  }
  const { groups, deadline } = occasion
  const request = { context: {}, sellerIds: [sellerId] }
  const [shop] = (await groups.customers.getShops(request, { deadline })).shops
  const address = shop?.page?.email ?? ''
  return shop && isEmail(address) ? { name: oneLine(shop.name), address } : undefined
}

async function goodsOf(occasion: Occasion): Promise<readonly Sold[]> {
  const { mail, groups, deadline } = occasion
  if (aboutAnOrder.includes(mail.kind)) return [await orderOf(occasion)]
  const linesOf = async (purchaseId: string) => {
    const wanted = { context: {}, purchaseId, buyerId: mail.accountId }
    return (await groups.customers.getPurchase(wanted, { deadline })).purchase?.lines ?? []
  }
  if (mail.kind === 'purchase') return await linesOf(mail.about)
  if (mail.kind !== 'refund') return []
  const wanted = { context: {}, refundId: mail.about }
  const { refund } = await groups.customers.getRefund(wanted, { deadline })
  if (refund === null) return []
  const lines = await linesOf(refund.purchaseId)
  const refunded = lines.filter(({ itemId }) => refund.lines.some((one) => one.itemId === itemId))
  // A refund without units names no item.
  return refunded.length > 0 ? refunded : lines
}
