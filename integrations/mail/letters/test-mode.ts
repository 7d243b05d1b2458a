/**
 * Marks the mails about test orders. The sale decides, because a mail may leave after the marketplace
 * has gone live. A demo's mails have no mark.
 */
import { AppError } from '../../../common/errors.ts'
import { modeOfPayment } from '../../../common/ledger/modes.ts'
import type { MailKind } from '../../../common/office/mail.ts'
import type { PaymentMode } from '../../../common/payment-state.ts'
import { type Content, type Occasion, says } from './content.ts'
import { readOrder } from './orders.ts'

type Topic = 'account' | 'bank' | 'payout' | 'purchase' | 'refund' | 'order'

const topics: Readonly<Record<MailKind, Topic>> = {
  confirm: 'account',
  reset: 'account',
  notice: 'account',
  standing: 'account',
  hidden: 'account',
  bank: 'bank',
  payout: 'payout',
  bounce: 'payout',
  purchase: 'purchase',
  failure: 'purchase',
  refund: 'refund',
  order: 'order',
  shipment: 'order',
  cancellation: 'order',
  cancelRequest: 'order',
  return: 'order',
  withdrawal: 'order',
  claim: 'order',
  reminder: 'order',
  repayment: 'order',
  unrefunded: 'order',
  dispute: 'order',
  tracking: 'order',
  ready: 'order',
  pickup: 'order',
}

const warnings = {
  buyer: 'This is a test order. No real money is charged or refunded, and nothing is shipped.',
  seller: 'This is a test order. Do not ship it: nobody has paid, and it earns nothing.',
  payout: 'The marketplace is in test mode, so this is not real money.',
  bank: 'The marketplace is in test mode for now. Later, real payouts will go to this account.',
}

export async function markedIfTest(
  content: Content,
  occasion: Occasion,
  mode: PaymentMode | undefined,
): Promise<Content> {
  const { kind, role } = occasion.mail
  const topic = topics[kind as MailKind]
  if (mode === undefined || topic === 'account') return content
  const isAboutSale = topic !== 'bank' && topic !== 'payout'
  if (!(isAboutSale ? await isTestSale(topic, occasion) : mode === 'test')) return content
  // The change of a bank account is real, so its subject must not look like something to ignore.
  if (topic === 'bank') return { ...content, blocks: [...content.blocks, says(warnings.bank)] }
  const warning = warnings[topic === 'payout' ? topic : role === 'seller' ? role : 'buyer']
  return {
    ...content,
    subject: `[Test] ${content.subject}`,
    heading: `Test: ${content.heading}`,
    blocks: [says(warning), ...content.blocks],
  }
}

async function isTestSale(topic: Topic, occasion: Occasion): Promise<boolean> {
  const { mail, groups, deadline } = occasion
  if (topic === 'purchase') return await isTestPurchase(mail.about, occasion)
  if (topic === 'refund') {
    const wanted = { context: {}, refundId: mail.about }
    const { refund } = await groups.customers.getRefund(wanted, { deadline })
    return refund !== null && (await isTestPurchase(refund.purchaseId, occasion))
  }
  const order = await readOrder(occasion)
  // An order of an earlier release has no mode until the marketplace goes live.
  return order.isTest === true || (await isTestPurchase(order.purchaseId, occasion))
}

/** False for the purchase of a partner or a portal, of which there is no record here. */
async function isTestPurchase(purchaseId: string, occasion: Occasion): Promise<boolean> {
  const { groups, deadline } = occasion
  try {
    const wanted = { context: {}, purchaseId, buyerId: 0 }
    const { purchase } = await groups.customers.getPurchase(wanted, { deadline })
    return purchase !== null && modeOfPayment(purchase.checkout) === 'test'
  } catch (error) {
    const codes = ['PURCHASE_NOT_FOUND', 'INVALID_ARGUMENT']
    if (error instanceof AppError && codes.includes(error.code)) return false
    throw error
  }
}
