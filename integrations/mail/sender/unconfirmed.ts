/**
 * Writes the mails about orders whose reader may not be the buyer: because no link has confirmed the
 * address, or because the account has changed hands through such an address since.
 */
import type { Deadline } from '../../../common/deadline.ts'
import { AppError } from '../../../common/errors.ts'
import { isAboutOrder } from '../../../common/office/mail.ts'
import type { Groups } from '../../../roles/server/groups.ts'
import { orderIn } from '../../../roles/server/order-bodies.ts'
import type { Addressed, Letter, Mail } from './ports.ts'

type Writing = {
  readonly groups: Groups
  readonly deadline: Deadline
  /** The same for each attempt with this mail, so that it counts once. */
  readonly digest: string
  write(addressed: Addressed): Promise<Letter | undefined>
}

/** Undefined also if the mailbox has had its share of mails that nobody there may have asked for. */
export async function writeWithCare(
  addressed: Addressed,
  { groups, deadline, digest, write }: Writing,
): Promise<Letter | undefined> {
  const { mail, to, isUnconfirmed, hidesEarlier } = addressed
  if (!isAboutOrder(mail.kind)) return await write(addressed)
  if (hidesEarlier) {
    const ids = [await purchaseOf(mail, groups, deadline)]
    const hidden = await groups.customers.listHiddenPurchases({ context: {}, ids }, { deadline })
    return await write({ ...addressed, ...(hidden.ids.length > 0 && { isHidden: true }) })
  }
  const letter = await write(addressed)
  if (!isUnconfirmed || letter === undefined) return letter
  const context = { requestId: `mail-${digest}`, keepForADay: true }
  try {
    await groups.customers.countUnconfirmedMail({ context, email: to }, { deadline })
    return letter
  } catch (error) {
    if (error instanceof AppError && error.code === 'RATE_LIMITED') return undefined
    throw error
  }
}

async function purchaseOf(
  { kind, about, accountId: buyerId }: Mail,
  { customers, products }: Groups,
  deadline: Deadline,
): Promise<string> {
  if (kind === 'purchase' || kind === 'failure') return about
  if (kind === 'refund') {
    const { refund } = await customers.getRefund({ context: {}, refundId: about }, { deadline })
    return refund?.purchaseId ?? ''
  }
  const wanted = { context: {}, orderId: Number(about), buyerId }
  return orderIn(await products.getOrder(wanted, { deadline })).purchaseId
}
