/** The receipt of a partner's order. Only its owner has it, so it is fetched whenever it is shown. */
import type { z } from 'zod'
import type { Deadline } from '../../../common/deadline.ts'
import { AppError } from '../../../common/errors.ts'
import { groupOfItem } from '../../../common/product-groups.ts'
import type { IssuedReceipt__Output } from '../../../db-products/api.ts'
import type { ReceiptQuestion } from '../../../roles/server/receipts.ts'
import type { Link, Shop } from '../link.ts'
import { PAGE_MAX_BYTES, receiptAnswer, type receiptRequest, releaseAdvice } from '../messages.ts'

/** `link` is undefined if it is no longer a partner. */
export async function receiptAt(
  link: Link | undefined,
  { partner, purchaseId, itemId, skipNotes }: ReceiptQuestion,
): Promise<IssuedReceipt__Output> {
  const none = (message: string): AppError => new AppError('RECEIPT_NOT_FOUND', { message })
  if (link === undefined) throw none(`${partner} has the receipt, and is no longer a partner.`)
  const { reply } = await link
    .call({
      method: 'POST',
      path: `/receipts/${purchaseId}`,
      body: { itemId, skipNotes },
      reply: receiptAnswer,
      patienceMs: 3_000,
      answerMaxBytes: PAGE_MAX_BYTES,
    })
    .catch((cause: unknown) => {
      if (!(cause instanceof AppError)) throw cause
      const message = `${partner} has the receipt, and cannot be reached at the moment.`
      throw new AppError('PARTNER_UNAVAILABLE', { message, cause })
    })
  if (reply === undefined) {
    const message = `${partner} has the receipt, but its answer is not valid. ${releaseAdvice}.`
    throw new AppError('PARTNER_UNAVAILABLE', { message })
  }
  if (reply.issued === null) throw none(`${partner} has no receipt for this order.`)
  // An order that partners share refunds no amounts, and its disputes are the buying side's.
  const { receipt, creditNotes, ...issued } = reply.issued
  return {
    ...issued,
    receipt: { ...receipt, adjustments: [] },
    creditNotes: creditNotes.map((note) => ({ ...note, adjustments: [] })),
    reversals: [],
  }
}

type PartnerCall = {
  readonly shop: Shop
  readonly partner: string
  readonly purchaseId: string
  readonly deadline: Deadline
}

export async function answerReceipt(
  { shop, partner, purchaseId, deadline }: PartnerCall,
  { itemId, skipNotes }: z.output<typeof receiptRequest>,
): Promise<{ readonly issued: IssuedReceipt__Output | null }> {
  const group = shop.groups[groupOfItem(itemId) - 1]
  // Another of our servers may know that group.
  if (group === undefined) throw new AppError('UNAVAILABLE')
  const request = { context: {}, order: { partner, purchaseId, itemId }, skipNotes }
  try {
    return { issued: await group.getTradedReceipt(request, { deadline }) }
  } catch (error) {
    if (error instanceof AppError && error.code === 'RECEIPT_NOT_FOUND') return { issued: null }
    throw error
  }
}
