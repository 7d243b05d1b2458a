/** Compares the orders of a file with those that the till has sold under the same numbers. */
import { originalsFinder, signOfDamage } from '../../../common/spreadsheet.ts'
import type { OrderNote, SoldOrder } from '../booked.ts'
import { isOfOtherDay, isOfSameDay } from './days.ts'
import { keyOf, type SoldOrders } from './memory.ts'

/**
 * - `same`: the latest sale of this number had these goods.
 * - `repeated`: an older sale had them, or one that other rows of this file account for.
 * - `changed`: no sale of this number had them.
 * - `spoilt`: the number may be that of the sale, but one of the two has lost digits.
 */
export type Evidence =
  | { readonly kind: 'new' | 'no number' | 'forgotten'; readonly sale?: undefined }
  | { readonly kind: 'same' | 'repeated' | 'changed' | 'spoilt'; readonly sale: SoldOrder }

/** `sale`: see Group. `isDone`: an earlier run of this file has dealt with it. */
type Compared = {
  readonly note: OrderNote
  readonly sale: SoldOrder | undefined
  readonly isDone: boolean
}

export const hasGoodsOf = ({ goods, text }: OrderNote, sale: SoldOrder): boolean =>
  goods === sale.goods || text === sale.text

const shapeOf = (number: string): string => number.replace(/\d+/g, '0')

/** `2031-3-4` and `2031-4-3` are two orders, although both may stand for one date. */
const areOfOneSeries = (a: string, b: string): boolean =>
  a.includes('-') && shapeOf(a) === shapeOf(b)

/** Returns a function that gives the sales whose numbers a spreadsheet has, or had, changed. */
function relativesFinder(notes: readonly OrderNote[], memory: SoldOrders) {
  const sales = Map.groupBy(memory.all, ({ number }) => number)
  const soldOriginalsOf = originalsFinder(sales.keys())
  const originalsOf = originalsFinder(notes.map(({ number }) => number))
  const mayBeCopy = ({ number, isSpoilt }: OrderNote): boolean =>
    isSpoilt ?? (!/^\d*$/.test(number) && !signOfDamage(number))
  const copies = Map.groupBy(
    [...sales]
      .filter(([, same]) => same.some(mayBeCopy))
      .flatMap(([copy]) => originalsOf(copy).map((original) => ({ original, copy }))),
    ({ original }) => original,
  )
  const found = new Map<string, SoldOrder[]>()
  return (note: OrderNote): SoldOrder[] => {
    const { number } = note
    const relatives =
      found.get(number) ??
      [
        ...(mayBeCopy(note) ? soldOriginalsOf(number) : []),
        ...(copies.get(number) ?? []).map(({ copy }) => copy),
      ].flatMap((other) => (areOfOneSeries(number, other) ? [] : (sales.get(other) ?? [])))
    found.set(number, relatives)
    return relatives
  }
}

/** Sales before the receipt `since` do not count. Each sale accounts for one order at most. */
export function evidenceAbout(
  orders: readonly Compared[],
  memory: SoldOrders,
  since: number,
): Evidence[] {
  const relativesOf = relativesFinder(
    orders.flatMap(({ note, isDone }) => (isDone ? [] : note)),
    memory,
  )
  const isSure = ({ note, isDone }: Compared) => isDone || (note.number !== '' && !note.isSpoilt)
  const matched = new Set(orders.flatMap((order) => (isSure(order) && order.sale) || []))
  const counts = (note: OrderNote) => (sale: SoldOrder) =>
    sale.receipt >= since && !isOfOtherDay(note, sale)
  // All rows of a large file may have the same spoilt number, so it is looked up once.
  const found = new Map<string, SoldOrder[]>()
  const lastOpen = (
    { number, days }: OrderNote,
    find: () => SoldOrder | undefined,
  ): SoldOrder[] => {
    const sales = found.get(`${number} ${days}`) ?? [find() ?? []].flat()
    found.set(`${number} ${days}`, sales)
    return sales
  }
  return orders.map((order): Evidence => {
    const { note } = order
    if (order.sale !== undefined && isSure(order)) return { kind: 'same', sale: order.sale }
    if (order.isDone) return { kind: 'new' }
    if (note.number === '') return { kind: 'no number' }
    const [exact, relatives] = [memory.withNumberOf(note), relativesOf(note)]
    const isOpen = (sale: SoldOrder): boolean => !matched.has(sale) && counts(note)(sale)
    const own = note.isSpoilt ? [] : exact.filter(counts(note))
    const near = note.isSpoilt
      ? lastOpen(note, () => exact.findLast(isOpen) ?? relatives.findLast(isOpen))
      : relatives.filter(isOpen)
    const sales = own.length > 0 ? own : near
    const latest = sales.at(-1)
    if (latest === undefined) {
      const mayBeOld = note.isSpoilt ? memory.hasForgotten : memory.mayHaveForgotten(note)
      return { kind: mayBeOld && since === 0 ? 'forgotten' : 'new' }
    }
    if (note.isSpoilt || latest.isSpoilt || sales.some((one) => keyOf(one) !== keyOf(latest))) {
      return { kind: 'spoilt', sale: latest }
    }
    const alike = sales.filter((sale) => hasGoodsOf(note, sale))
    const same = alike.findLast(
      (sale) => !matched.has(sale) && (sale === latest || isOfSameDay(note, sale)),
    )
    if (same !== undefined) matched.add(same)
    const kind = same ? 'same' : alike.length > 0 ? 'repeated' : 'changed'
    return { kind, sale: same ?? alike.at(-1) ?? latest }
  })
}

export type Judged = { readonly note: OrderNote; readonly evidence: Evidence }

export const countOf = (orders: readonly Judged[], kind: Evidence['kind']): number =>
  orders.filter(({ evidence }) => evidence.kind === kind).length
