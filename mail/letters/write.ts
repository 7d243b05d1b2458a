/** Turns the row of a mail into its words. A new kind of mail needs a line in `writers`. */
import type { Deadline } from '../../common/deadline.ts'
import type { MailKind } from '../../common/office/mail.ts'
import { SETTINGS_READ_MS } from '../../roles/server/settings.ts'
import type { Addressed, Letter } from '../sender/ports.ts'
import { confirmMail, hiddenMail, resetMail, standingMail } from './accounts.ts'
import { isolated, oneLine, says, type Sources, type Writer } from './content.ts'
import { claimMail, disputeMail, reminderMail, repaymentMail, unrefundedMail } from './decisions.ts'
import { asHtml, asText, type Page, USUAL_COLOUR } from './layout.ts'
import { noticeMail } from './notices.ts'
import {
  cancellationMail,
  orderMail,
  readyMail,
  returnMail,
  shipmentMail,
  trackingMail,
} from './orders.ts'
import { bankMail, bounceMail, payoutMail } from './payouts.ts'
import { purchaseMail, refundMail } from './purchases.ts'
import { replyToFor } from './reply-to.ts'

const writers: Readonly<Record<MailKind, Writer>> = {
  confirm: confirmMail,
  reset: resetMail,
  notice: noticeMail,
  standing: standingMail,
  hidden: hiddenMail,
  purchase: purchaseMail,
  refund: refundMail,
  order: orderMail,
  shipment: shipmentMail,
  cancellation: cancellationMail,
  return: returnMail,
  claim: claimMail,
  reminder: reminderMail,
  repayment: repaymentMail,
  unrefunded: unrefundedMail,
  dispute: disputeMail,
  tracking: trackingMail,
  ready: readyMail,
  bank: bankMail,
  payout: payoutMail,
  bounce: bounceMail,
}

/** Rejects if a group does not answer, or lacks what the mail is about. */
export async function writeLetter(
  addressed: Addressed,
  sources: Sources,
  deadline: Deadline,
): Promise<Letter | undefined> {
  const { mail, to } = addressed
  if (!Object.hasOwn(writers, mail.kind)) throw new Error('This version does not know its kind')
  const { name, colour = USUAL_COLOUR } = await sources.settings.current(SETTINGS_READ_MS)
  const market = isolated(name)
  const write = writers[mail.kind as MailKind]
  const occasion = { ...addressed, ...sources, market, deadline }
  const content = await write(occasion)
  if (content === undefined) return undefined
  const replyTo = await replyToFor(occasion)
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
  return { to, fromName: market, replyTo, subject, text: asText(page), html: asHtml(page) }
}
