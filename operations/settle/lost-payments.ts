/** Records the money that settling leaves to the operator, so that it waits in the office. */
import {
  type Goods,
  goodsMessage,
  type LostKind,
  noGoods,
  type UndonePurchase,
} from '../../common/lost-payments.ts'
import { isLateWinId } from '../../common/orders/refunds.ts'
import { senderOf } from '../../common/orders/shipping.ts'
import { ifUpgraded, type RecordsCall } from '../../office/work/money/lost/records.ts'
import type { AuditedPayment } from '../../payment-soap/ledger-pages.ts'
import { leftOf, type PurchaseBooks, withItemId } from '../audit/checks/books.ts'
import { isLostRefund } from '../audit/checks/lost.ts'
import { reservedPostage } from '../audit/checks/postage.ts'
import type { Difference } from '../audit/difference.ts'
import { newWrite } from '../cluster/office/calls.ts'

type Finding = {
  readonly id: string
  readonly kind: LostKind
  readonly checkoutId: string
  readonly refundId: string
  readonly amount: number
  readonly amountLeft: number
  readonly chargedAtMs: number
  readonly booked: Goods
}

const isKept = (payment: AuditedPayment | null): payment is AuditedPayment =>
  payment?.status === 'APPROVED' && leftOf(payment) > 0

/** `differences`: those that the books have once all else is settled. */
export function lostIn(books: PurchaseBooks, differences: readonly Difference[]): Finding[] {
  const { id: purchaseId, purchase, payment, checkoutId: own = '', lost = [] } = books
  const ofPayment = (kind: LostKind, checkoutId: string, paid: AuditedPayment): Finding => {
    // Which of two checkouts counts as the purchase's own can change. Their ids here must not.
    const earlier = lost.find((one) => one.kind !== 'refund' && one.checkoutId === checkoutId)
    const isFirst = kind === 'payment' && !lost.some(({ id }) => id === purchaseId)
    const { amount, chargedAtMs = 0 } = paid
    return {
      id: earlier?.id ?? (isFirst ? purchaseId : checkoutId || `${purchaseId}.card`),
      ...{ kind, checkoutId, refundId: '', amount, amountLeft: leftOf(paid), chargedAtMs },
      booked: kind === 'payment' ? bookedIn(books) : noGoods,
    }
  }
  const isWithoutPurchase = (purchase === null || purchase.state === 'failed') && isKept(payment)
  const others = (books.otherCheckouts ?? []).flatMap(({ checkoutId, payment }) =>
    isKept(payment) ? ofPayment('second_payment', checkoutId, payment) : [],
  )
  const refunds = differences
    .filter(isLostRefund)
    .flatMap(({ part: refundId = '', facts }): Finding | [] => {
      // A buyer server records the refund of a late win by itself.
      if (isLateWinId(refundId) || purchase?.state !== 'completed') return []
      const amount = Number(facts.amount)
      const about = { id: `${purchaseId}.${refundId}`, checkoutId: own, refundId, chargedAtMs: 0 }
      return { ...about, kind: 'refund', amount, amountLeft: amount, booked: noGoods }
    })
  return [...(isWithoutPurchase ? [ofPayment('payment', own, payment)] : []), ...others, ...refunds]
}

/** The sales that have not been taken back. */
function bookedIn({ groups }: PurchaseBooks): Goods {
  const sold = groups.filter(({ reservation }) => reservation?.state === 'confirmed')
  const lines = sold.flatMap(({ reservation, sales }) =>
    (reservation?.lines ?? []).map(withItemId).flatMap((line) => {
      const { itemId, serial, sellerId, origin, price } = line
      const quantity = line.quantity - (sales.find((one) => one.serial === serial)?.refunded ?? 0)
      return quantity > 0
        ? { itemId, sender: senderOf(sellerId, origin?.partner), quantity, price }
        : []
    }),
  )
  const postage = sold
    .flatMap(reservedPostage)
    .filter(({ sender, amount }) => amount > 0 && lines.some((line) => line.sender === sender))
  return { lines, postage }
}

export async function recordLost(
  call: RecordsCall,
  books: PurchaseBooks,
  differences: readonly Difference[],
  undone?: UndonePurchase,
): Promise<void> {
  for (const { booked, ...finding } of lostIn(books, differences)) {
    const request = {
      ...{ context: newWrite(), ...finding, purchaseId: books.id, booked: goodsMessage(booked) },
      undone: undone && finding.kind === 'payment' ? goodsMessage(undone) : null,
    }
    await ifUpgraded(call, (group, to) => group.recordLostPayment(request, to), undefined)
  }
}
