/** Turns the row of a mail into its words. A new kind of mail needs a line in `writers`. */
import type { Deadline } from '../../../common/deadline.ts'
import { HOUSE_SELLER } from '../../../common/ids.ts'
import { isAboutOrder, isEmail, type MailKind } from '../../../common/office/mail.ts'
import type { Address } from '../../../common/orders/address.ts'
import { readRecipients } from '../../../roles/server/order-bodies.ts'
import { SETTINGS_READ_MS } from '../../../roles/server/settings.ts'
import type { Addressed, Letter } from '../sender/ports.ts'
import { confirmMail, hiddenMail, resetMail, standingMail } from './accounts.ts'
import { cancelRequestMail } from './cancel-requests.ts'
import {
  type Content,
  isolated,
  type Occasion,
  oneLine,
  says,
  type Sources,
  type Writer,
} from './content.ts'
import { disputeMail, reminderMail, repaymentMail, unrefundedMail } from './decisions.ts'
import { asHtml, asText, type Page, USUAL_COLOUR } from './layout.ts'
import { noticeMail } from './notices.ts'
import { cancellationMail, orderMail, orderOf, shipmentMail, trackingMail } from './orders.ts'
import { bankMail, bounceMail, payoutMail } from './payouts.ts'
import { pickupMail, readyMail } from './pickups.ts'
import { failureMail, purchaseMail, refundMail } from './purchases.ts'
import { returnStageMail, returnMail } from './returns.ts'
import { markedIfTest } from './test-mode.ts'
import { withdrawalMail } from './withdrawal.ts'

const writers: Readonly<Record<MailKind, Writer>> = {
  confirm: confirmMail,
  reset: resetMail,
  notice: noticeMail,
  standing: standingMail,
  hidden: hiddenMail,
  purchase: purchaseMail,
  failure: failureMail,
  refund: refundMail,
  order: orderMail,
  shipment: shipmentMail,
  cancellation: cancellationMail,
  cancelRequest: cancelRequestMail,
  return: returnMail,
  withdrawal: withdrawalMail,
  claim: returnStageMail,
  reminder: reminderMail,
  repayment: repaymentMail,
  unrefunded: unrefundedMail,
  dispute: disputeMail,
  tracking: trackingMail,
  ready: readyMail,
  pickup: pickupMail,
  bank: bankMail,
  payout: payoutMail,
  bounce: bounceMail,
}

/** Its words lack the address that it is about. `withAddress` puts that in. */
export type WrittenLetter = Letter & { readonly address?: Address | undefined }

/** Rejects if a group does not answer, or lacks what the mail is about. */
export async function writeLetter(
  addressed: Addressed,
  sources: Sources,
  deadline: Deadline,
): Promise<WrittenLetter | undefined> {
  const { mail, to, isUnconfirmed, isHidden } = addressed
  if (!Object.hasOwn(writers, mail.kind)) throw new Error('This version does not know its kind')
  const settings = await sources.settings.current(SETTINGS_READ_MS)
  const { name, colour = USUAL_COLOUR, paymentMode } = settings
  const market = isolated(name)
  const write = writers[mail.kind as MailKind]
  const occasion = { ...addressed, ...sources, market, deadline }
  const written = await write(occasion)
  if (written === undefined) return undefined
  const isWithheld = isAboutOrder(mail.kind) && (isUnconfirmed || isHidden)
  const told = isWithheld ? newsMail(occasion) : written
  const content = await markedIfTest(told, occasion, paymentMode)
  const replyTo = isWithheld ? undefined : await replyToFor(occasion)
  const replies = replyTo
    ? [says(`Questions? Reply to this email to reach ${isolated(replyTo.name)}.`)]
    : []
  const origin = sources.origins[mail.role === 'seller' ? 'seller' : 'buyer']
  const page: Page = {
    footer: `You get this email because your ${mail.role} account at ${market} has this address.`,
    ...content,
    blocks: [...content.blocks, ...replies],
    market,
    colour,
    link: { label: content.link.label, url: origin + content.link.path },
  }
  const subject = oneLine(content.subject)
  const letter = { to, fromName: market, replyTo, subject, text: asText(page), html: asHtml(page) }
  const addressId = content.blocks.find((block) => block.kind === 'address')?.addressId
  if (addressId === undefined) return letter
  const recipients = await readRecipients(occasion.groups.customers, [addressId], deadline)
  return { ...letter, addressId, address: recipients.get(addressId) }
}

/**
 * Replaces each mail about an order whose reader may not be its buyer. That happens only with
 * accounts of 0.5.0: the address is not proven, or a reset through it has hidden the order's details.
 */
function newsMail({ market, isUnconfirmed }: Occasion): Content {
  const news = {
    subject: `News about your order at ${market}`,
    heading: 'There is news about your order',
    link: { label: 'View your orders', path: '/orders' },
  }
  if (!isUnconfirmed) return { ...news, blocks: [says('Your order page has the details.')] }
  return {
    ...news,
    blocks: [
      says('Log in with this address and your password to read it.'),
      says(
        'Then confirm this address on your account page. Until you do, our emails have no details, and you may not get one for each change.',
      ),
    ],
    footer:
      `Someone entered this address for an order at ${market}. If it was not you, ignore this ` +
      'email. They have probably mistyped their own address, and you owe nothing.',
  }
}

// Decides which shop gets the buyer's answer to a mail.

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
async function replyToFor(occasion: Occasion): Promise<Letter['replyTo']> {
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
