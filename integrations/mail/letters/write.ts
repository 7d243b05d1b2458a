/** Turns the row of a mail into its words. A new kind of mail needs a line in `writers`. */
import type { Deadline } from '../../../common/deadline.ts'
import { isAboutOrder, type MailKind } from '../../../common/office/mail.ts'
import type { Address } from '../../../common/orders/address.ts'
import { readRecipients } from '../../../roles/server/order-bodies.ts'
import { SETTINGS_READ_MS } from '../../../roles/server/settings.ts'
import type { Addressed, Letter } from '../sender/ports.ts'
import { confirmMail, hiddenMail, resetMail, standingMail } from './accounts.ts'
import { cancelRequestMail } from './cancel-requests.ts'
import { isolated, oneLine, says, type Sources, type Writer } from './content.ts'
import { returnStageMail, returnMail } from './returns.ts'
import { disputeMail, reminderMail, repaymentMail, unrefundedMail } from './decisions.ts'
import { asHtml, asText, type Page, USUAL_COLOUR } from './layout.ts'
import { noticeMail } from './notices.ts'
import { cancellationMail, orderMail, shipmentMail, trackingMail } from './orders.ts'
import { bankMail, bounceMail, payoutMail } from './payouts.ts'
import { pickupMail, readyMail } from './pickups.ts'
import { failureMail, purchaseMail, refundMail } from './purchases.ts'
import { replyToFor } from './reply-to.ts'
import { markedIfTest } from './test-mode.ts'
import { newsMail } from './unconfirmed.ts'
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
