/** Reads the cells of a file of shipments, and refuses those that a spreadsheet has spoilt. */
import type { z } from 'zod'
import { orderUnits } from '../../../roles/api/order-fields.ts'
import type { OrderUnits } from '../../../roles/api/orders.ts'
import { tracking } from '../../api/shipping-fields.ts'
import { excerpt, RefusedRow } from '../../import/read/report.ts'
import { isDoubtful, isScientific, mayBeRounded, shapeProblem } from './tracking-numbers.ts'

/** `isNumber`: a workbook has stored it as one. */
export type Cell = { readonly text: string; readonly isNumber: boolean }

/** Without what marks it as text: `'0034` or `="0034"`. */
export const bare = ({ text }: Cell): string =>
  text
    .normalize('NFKC')
    .trim()
    .replace(/^'|^="(.*)"$/s, '$1')
    .trim()

const refusal = (column: string, cell: Cell, what: string): RefusedRow =>
  new RefusedRow(`${column} "${excerpt(cell.text)}" ${what}.`)

/** `12`, `#12`, `12.00`, `1,234`. But `1.000` may be 1. */
export function readNumber(column: string, cell: Cell): number {
  const text = bare(cell).replace(/^(order\s*)?#?\s*/i, '')
  const whole = text.replace(/[.,]0{1,2}$/, '')
  const isGrouped = /^[1-9]\d{0,2}([.,'’\s]\d{3})+$/.test(whole) && !/^\d+[.,]000$/.test(whole)
  const digits = isGrouped ? whole.replace(/\D/g, '') : whole
  if (/^0*[1-9]\d{0,14}$/.test(digits)) return Number(digits)
  if (text === '') throw new RefusedRow(`The column "${column}" is empty.`)
  throw refusal(column, cell, 'is no plain number, such as 12')
}

/** `2 x 3-1, 1 x 3-7` */
export function readUnits(cell: Cell): OrderUnits | undefined {
  if (bare(cell) === '') return undefined
  const lines = bare(cell)
    .split(/[,;]/)
    .map((part) => {
      const [, quantity, itemId] = /^(\d+)\s*[x×]\s*(\S+)$/i.exec(part.trim()) ?? []
      return { itemId, quantity: Number(quantity) }
    })
  const { data } = orderUnits.safeParse(lines)
  if (data !== undefined) return data
  throw refusal('Units', cell, 'must be as in the download, such as "2 x 3-1", or empty')
}

function readText(column: string, cell: Cell, shape: z.ZodType<string>): string {
  if (/^(=|#[A-Z]|Err:\d)/.test(bare(cell)))
    throw refusal(column, cell, 'is a formula, or its error')
  const { data, error } = shape.safeParse(bare(cell))
  if (data !== undefined) return data
  throw refusal(column, cell, error?.issues[0]?.message ?? 'is not valid')
}

export const readCarrier = (cell: Cell): string => readText('Carrier', cell, tracking.carrier)

const pasteAgain = 'Format the column as text, and paste the numbers again'
const hasLostDigits = `has lost digits in a spreadsheet. ${pasteAgain}`

/** For a number that does not come from a file, but may have been copied from a spreadsheet. */
export function pastedProblem(text: string): string | undefined {
  return isScientific(text) ? `Tracking number "${text}" ${hasLostDigits}.` : undefined
}

/** In a text file, fewer than three zeros after the 15th digit are too often right. */
const isSurelyRounded = ({ text, isNumber }: Cell): boolean =>
  (isNumber ? /^0*[1-9]\d{15,}$/ : /^[1-9]\d{14}0{3,}$/).test(text.trim())

export function readTrackingNumber(cell: Cell): string {
  const text = readText('Tracking number', cell, tracking.trackingNumber)
  const refuse = (what: string): RefusedRow => refusal('Tracking number', cell, what)
  if (text === '') return text
  if (isScientific(text) || isSurelyRounded(cell)) throw refuse(hasLostDigits)
  const problem = shapeProblem(text)
  if (problem === undefined) return text
  throw refuse(`${problem}. Correct or empty the cell. If it is right, enter it at the order`)
}

/** What the seller should check about a tracking number that is taken. */
export function doubtsAbout({ text, isNumber }: Cell): string[] {
  if (text === '') return []
  const compare = 'Compare it with the label.'
  // Only a typed number gets here with a problem, and the seller may mean it.
  const problem = shapeProblem(text)
  if (problem !== undefined) return [`Its tracking number ${problem}. ${compare}`]
  // A spreadsheet takes digits in groups, as labels print them, for text, and leaves them whole.
  if (!/[\s-]/.test(text) && mayBeRounded(text)) {
    const lost = /^\d{16}/.test(text) ? 'the digits after the 15th' : 'its last digits'
    return [`A spreadsheet may have turned ${lost} into zeros. ${compare}`]
  }
  if (isDoubtful(text)) {
    return [`Its tracking number is very short or unusual, or has lost zeros. ${compare}`]
  }
  return isNumber ? ['Its cell is a number, so zeros in front may be lost.'] : []
}
