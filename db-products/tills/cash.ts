/**
 * Books all that a till has taken at a hand-over (T26). Usually its order does that. But an offline
 * till does not hear that the order was ended or paid elsewhere, and a restore may have lost the
 * order. What is left of the money then becomes a sale at the counter, which bears the commission.
 */
import { isTestMoney } from '../../common/ledger/modes.ts'
import { shareOf, WHOLE_PPM } from '../../common/ledger/rates.ts'
import { sumOf } from '../../common/ledger/shares.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { itemAt } from '../items/tables.ts'
import { book, findPayee } from '../ledger/book.ts'
import { isLive } from '../ledger/live.ts'
import { amountAtPickup, isUnpaid } from '../orders/at-pickup.ts'
import { orderAt } from '../orders/access.ts'
import type { SellerOrderRow } from '../orders/tables.ts'
import { storeAt } from '../stores/shelves.ts'
import { type ItemLine, type ReceiptLine, storeOrders } from '../stores/tables.ts'

/** `order`: as it was before the hand-over. Undefined: this group does not have it. */
export type Cash = {
  readonly paid: number
  readonly number: number
  readonly order: SellerOrderRow | undefined
}

/** Call it before the hand-over counts. Undefined: its order has this hand-over already. */
export async function cashOf(
  { paid, partId, store_id }: Readonly<Record<'paid' | 'partId' | 'store_id', number>>,
  tables: TableSession,
): Promise<Cash | undefined> {
  const part = await tables.get(storeOrders, { id: partId })
  const isOurs = part?.seller_id === (await storeAt(store_id, tables)).seller_id
  if (!isOurs || part.order_id === null) return { paid, number: partId, order: undefined }
  if (part.state === 'delivered') return undefined
  return { paid, number: part.order_id, order: await orderAt(part.order_id, tables) }
}

type Handed = {
  /** The units that no order has taken. */
  readonly loose: readonly ItemLine[]
  /** Any line of the report, because each line of a receipt names an item. */
  readonly first: ItemLine
}

/**
 * Call it after the hand-over has counted. Returns the lines of a receipt, which add up to the money
 * that the order has not booked: loose units as far as it pays for them, and one line for the rest.
 */
export async function receiptFor(
  { paid, number, order }: Cash,
  { loose, first }: Handed,
  tables: TableSession,
): Promise<ReceiptLine[]> {
  const now = order && isUnpaid(order) ? await orderAt(order.id, tables) : undefined
  let left = paid - (now && !isUnpaid(now) ? amountAtPickup(now) : 0)
  const lines: ReceiptLine[] = []
  for (const line of loose) {
    const ordered = order?.lines.find(({ serial }) => serial === line.serial)
    const { price } = ordered ?? (await itemAt(line.serial, tables))
    const quantity = Math.min(line.quantity, Math.floor(left / price))
    if (!(quantity > 0)) continue
    lines.push({ ...line, quantity, price })
    left -= quantity * price
  }
  if (left <= 0) return lines
  const name = `Also paid for order ${number}`
  return [...lines, { ...first, name, quantity: 1, price: left, isUnbooked: true }]
}

type Receipt = {
  readonly store_id: number
  readonly lines: readonly ReceiptLine[]
  /** The marketplace's rate. It counts if a restore has lost the order, and with it its own. */
  readonly usualPpm: number
}

/**
 * Charges the commission on the receipt that receiptFor() has made. The order has no books for this
 * money, so it is an adjustment, as for a lost payment.
 */
export async function takeCommission(
  { number, order }: Cash,
  { store_id, lines, usualPpm }: Receipt,
  tables: TableSession,
): Promise<void> {
  if (lines.length === 0) return
  if (isTestMoney(order?.mode) && (await isLive(tables))) return
  const { seller_id } = await storeAt(store_id, tables)
  const ppm =
    order?.at_pickup?.commissionPpm ??
    (await findPayee(seller_id, tables)).commission_ppm ??
    usualPpm
  // A buyer who has also paid at the desk gets that back, and the order has borne its commission.
  const paidTwice = order && !isUnpaid(order) ? amountAtPickup(order) : 0
  const goods = lines.map(({ price, quantity, isUnbooked }) =>
    isUnbooked ? Math.max(0, price - paidTwice) : price * quantity,
  )
  const commission = sumOf(goods.map((amount) => shareOf(amount, ppm, WHOLE_PPM)))
  if (commission === 0) return
  const note = `Commission on what a till has taken for order ${number}`
  const change = { commission, available: -commission }
  await book({ seller_id, kind: 'adjustment', note, change }, tables)
}
