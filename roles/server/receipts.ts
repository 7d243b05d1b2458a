/** Reads the receipt of an order, for its seller, its buyer or the office. */
import type { Deadline } from '../../common/deadline.ts'
import { AppError } from '../../common/errors.ts'
import { percentOf } from '../../common/ledger/rates.ts'
import type {
  Document__Output,
  GetReceiptRequest,
  IssuedReceipt__Output,
  PartnersOrder__Output,
} from '../../db-products/api.ts'
import type { DocumentBody, OrderReceiptBody } from '../api/receipts.ts'
import type { Products } from './groups.ts'
import { timeOf } from './wire.ts'

export type ReceiptQuestion = PartnersOrder__Output & { readonly skipNotes: number }

/** Rejects with RECEIPT_NOT_FOUND or PARTNER_UNAVAILABLE. */
export type ReceiptAtPartner = (request: ReceiptQuestion) => Promise<IssuedReceipt__Output>

export type ReceiptSources = {
  readonly products: Pick<Products, 'getReceipt'>
  readonly currency: string
  sellerName(seller: { readonly sellerId: number; readonly soldBy?: string }): Promise<string>
  /** The seller of a partner's item issues the receipt there. */
  readonly receiptAt?: ReceiptAtPartner | undefined
}

/** `named`: the order, and its seller or its buyer. Rejects with ORDER_NOT_FOUND, too. */
export async function readReceipt(
  { products, currency, sellerName, receiptAt }: ReceiptSources,
  named: Omit<GetReceiptRequest, 'context'> & { readonly skipNotes: number },
  deadline: Deadline,
): Promise<OrderReceiptBody> {
  const found = await products.getReceipt({ context: {}, ...named }, { deadline })
  const { orderId, purchaseId, sellerId, atPartner } = found
  const { skipNotes } = named
  const issued = atPartner ? await receiptAt?.({ ...atPartner, skipNotes }) : found.issued
  if (!issued?.receipt) throw new AppError('RECEIPT_NOT_FOUND')
  const { issuer, receipt, creditNotes } = issued
  const partner = atPartner && { soldBy: atPartner.partner }
  return {
    orderId,
    purchaseId,
    ...partner,
    sellerName: await sellerName({ sellerId, ...partner }),
    issuer: issuer && {
      name: issuer.name,
      addressLines: issuer.addressLines,
      taxId: issuer.taxId || null,
      taxPercent: percentOf(issuer.taxPpm),
    },
    ...documentBody(receipt, currency),
    creditNotes: creditNotes.map((note) => documentBody(note, currency)),
    ...(issued.hasMoreNotes && { hasMoreNotes: true }),
  }
}

function documentBody(document: Document__Output, currency: string): DocumentBody {
  const money = (amount: number) => ({ amount, currency })
  return {
    number: document.number,
    issuedAt: timeOf(document.issuedAtMs),
    lines: document.lines.map((line) => ({ ...line, price: money(line.price) })),
    postage: money(document.postage),
    ...(document.adjustment && { adjustment: money(document.adjustment) }),
    total: money(document.total),
    tax: money(document.tax),
  }
}
