/** Decides a void or a return from the books. The products group checks it again. */
import { AppError } from '../../common/errors.ts'
import { backTo, type Units } from '../../common/stores.ts'
import type { Booked, Draft } from './booked.ts'
import type { Books } from './books.ts'
import { type Receipt, receiptOf } from './view.ts'

type Sale = { readonly sale: Booked; readonly later: readonly Booked[]; readonly receipt: Receipt }

/** SALE_NOT_FOUND. */
export function findSale(number: number, books: Books): Sale {
  const later = books.reportsFrom(number)
  const sale = later.findLast((one) => one.number === number && one.kind === 'sale')
  if (sale !== undefined) return { sale, later, receipt: receiptOf(sale, books, later) }
  const message = `This till has no sale with receipt ${number}. It keeps receipts for 30 days.`
  throw new AppError('SALE_NOT_FOUND', { message })
}

/** Without `wanted`, it voids all that is left. SALE_NOT_FOUND, NOT_REFUNDABLE. */
export function returnOf(
  number: number,
  wanted: readonly Units[] | undefined,
  books: Books,
): Draft {
  const { sale, later, receipt } = findSale(number, books)
  const refusal = refusalOf(receipt, wanted, books)
  if (refusal !== undefined) throw new AppError('NOT_REFUNDABLE', { message: refusal })
  const isVoid = wanted === undefined
  const back = receipt.lines.flatMap((line, at) => {
    const { itemId, returned = 0 } = line
    const requested = wanted?.find((one) => one.itemId === itemId)?.quantity ?? 0
    const units = isVoid ? line.quantity - returned : requested
    if (units === 0) return []
    const isCounted = isVoid && later.some((one) => isCountOf(itemId, one) && one.number > number)
    const from = sale.notes?.places?.[at]
    const to = backTo({ ...line, ...(from && { from }) }, { units, isVoid })
    const reported = { itemId, quantity: units, price: line.price.amount }
    return isCounted
      ? { line: { ...reported, isCounted }, to: { own: 0, online: 0 } }
      : { line: reported, to }
  })
  return {
    kind: isVoid ? 'void' : 'return',
    lines: back.map(({ line }) => line),
    receipt: { number, id: sale.id },
    position: books.facts.position,
    notes: { places: back.map(({ to }) => to) },
  }
}

const isCountOf = (itemId: string, { kind, lines }: Booked): boolean =>
  kind === 'count' && lines.some((line) => line.itemId === itemId)

function refusalOf(
  { number, lines, isVoid }: Receipt,
  wanted: readonly Units[] | undefined,
  { facts, floor }: Books,
): string | undefined {
  if (isVoid) return `Receipt ${number} is void already.`
  if (lines.every(({ quantity, returned }) => returned === quantity)) {
    return `All units of receipt ${number} are returned already.`
  }
  if (number <= facts.unsureUpTo) {
    return (
      `This till has lost reports after receipt ${number}, so it may be taken back already. ` +
      'Ask the seller, and count the units that come back.'
    )
  }
  if (wanted?.length === 0) return 'Name the units that come back.'
  for (const { itemId, quantity } of wanted ?? []) {
    const line = lines.find((one) => one.itemId === itemId)
    const name = line?.name ?? floor.shelves.get(itemId)?.name ?? itemId
    if (line === undefined) return `Receipt ${number} has no ${name}.`
    const left = line.quantity - (line.returned ?? 0)
    if (Number.isInteger(quantity) && quantity >= 1 && quantity <= left) continue
    return `${quantity} × ${name}: receipt ${number} has ${left || 'none'} left to return.`
  }
  return undefined
}
