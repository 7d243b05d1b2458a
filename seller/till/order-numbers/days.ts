/** Reads the day of an order. It tells apart orders whose numbers begin anew each day. */
import type { OrderNote, SoldOrder } from '../booked.ts'

const DAY_MS = 86_400_000
const months = 'jan feb mar apr may jun jul aug sep oct nov dec'.split(' ')

const twoDigits = (value: number): string => String(value).padStart(2, '0')

function dayOf(year: number, month: number, day: number): string[] {
  const isDay = month >= 1 && month <= 12 && day >= 1 && day <= 31
  return isDay ? [`${year < 100 ? 2000 + year : year}-${twoDigits(month)}-${twoDigits(day)}`] : []
}

/**
 * The days that a cell may mean, as `2027-01-04`. There are two for `1/4/2027`, because a
 * spreadsheet writes a date in the order of its own country. Undefined: the cell is no date.
 */
export function daysIn(cell: string): string[] | undefined {
  // A spreadsheet may write the number of days since the end of 1899.
  const serial = /^[4-6]\d{4}(?=[.,]\d+$|$)/.exec(cell)?.[0]
  if (serial) return [new Date(Date.UTC(1899, 11, 30 + Number(serial))).toISOString().slice(0, 10)]
  const text = cell.toLowerCase().replace(/[t ]\d\d?:\d\d.*/, '')
  const named = months.findIndex((month) => text.includes(month)) + 1
  const compact = /^(20\d\d)(\d\d)(\d\d)$/.exec(text)?.slice(1)
  const parts = (compact ?? text.match(/\d+/g) ?? []).map(Number)
  if (parts.length !== (named > 0 ? 2 : 3)) return undefined
  const [first = 0, second = 0, third = 0] = parts
  const days = new Set<string>()
  const add = (...day: Parameters<typeof dayOf>): void => {
    for (const one of dayOf(...day)) days.add(one)
  }
  if (named > 0) add(first > 31 ? first : second, named, first > 31 ? second : first)
  else if (first > 31) add(first, second, third)
  else {
    if (!text.includes('.')) add(third, first, second)
    add(third, second, first)
    if (third < 100 && first > 12) add(first, second, third)
  }
  return days.size === 0 ? undefined : [...days]
}

/** By the clock and the time zone of this machine. */
export function localDay(atMs: number): string {
  const date = new Date(atMs)
  return `${date.getFullYear()}-${twoDigits(date.getMonth() + 1)}-${twoDigits(date.getDate())}`
}

type Dated = Pick<OrderNote, 'days'>

export const isOfSameDay = ({ days }: Dated, sale: SoldOrder): boolean =>
  days !== undefined && days.join() === sale.days?.join()

/** No order is sold before it is placed. The file's time zone may be a day ahead of the till's. */
export function isOfOtherDay({ days }: Dated, sale: SoldOrder): boolean {
  if (days === undefined) return false
  if (sale.days !== undefined) return !sale.days.some((day) => days.includes(day))
  return sale.atMs !== undefined && days.every((day) => day > localDay((sale.atMs ?? 0) + DAY_MS))
}
