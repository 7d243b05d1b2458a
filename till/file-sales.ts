/** Sells the orders of a file, each once. The journal knows how far each file is sold. */
import { createHash } from 'node:crypto'
import { AppError } from '../common/errors.ts'
import type { Units } from '../common/stores.ts'
import type { FileRun } from './booked.ts'
import type { Coded } from './codes.ts'
import type { FileOrder, FileRow } from './order-file.ts'
import type { Till } from './till.ts'
import { itemNamed, unitsInWords } from './typed-units.ts'
import type { Receipt } from './view.ts'

const PROBLEMS_SHOWN = 10

export type FilePlan = {
  /** How far the file was sold before. */
  readonly before: FileRun
  /** The line of the last order that was sold before. */
  readonly afterLine: number | undefined
  /** The last receipt under this very path. If it changes, another process is selling the file. */
  readonly after: number | undefined
  readonly left: readonly { line: number; lines: readonly Units[]; run: FileRun }[]
}

/**
 * Checks all orders that are left, and sells nothing. `again`: begin anew, unless these orders are
 * sold in part; so a command with it can be repeated after a crash. INVALID_ARGUMENT.
 */
export function planSales(
  till: Till,
  { path, orders, again }: { path: string; orders: readonly FileOrder[]; again: boolean },
): FilePlan {
  const { facts, floor } = till.books
  const hashes = hashesOf(orders)
  const whole = { path, orders: orders.length, hash: hashes.at(-1) ?? '' }
  const own = facts.files.find((one) => one.path === path)
  // A copy, or the file under a new name, is no new file.
  const copy = facts.files.findLast(({ hash }) => hash === whole.hash)
  const known = copy ?? facts.files.findLast(({ hash }) => hash === own?.hash)
  const fits = known !== undefined && hashes[known.sold] === known.soldHash
  if (known !== undefined && !fits && !again) {
    const message =
      `${path} has changed within the ${known.sold} orders that are sold, up to receipt ` +
      `${known.receipt}. Nothing more was sold. If all its orders are new, add --again.`
    throw new AppError('INVALID_ARGUMENT', { message })
  }
  const goesOn = fits && !(again && known.sold === known.orders)
  const before = goesOn ? known : { ...whole, sold: 0, soldHash: '' }
  const items = [...floor.shelves.values()]
  const problems: string[] = []
  const left = orders.slice(before.sold).map(({ line, rows }, at) => {
    const sold = before.sold + at + 1
    const lines = rows.flatMap((row) => unitsOrProblem(row, items, problems))
    return { line, lines, run: { ...whole, sold, soldHash: hashes[sold] ?? '' } }
  })
  if (problems.length === 0) {
    return { before, afterLine: orders[before.sold - 1]?.line, after: own?.receipt, left }
  }
  const more = problems.length > PROBLEMS_SHOWN ? ['There are more.'] : []
  const first = `Nothing was sold. Correct ${path}, and run this again.`
  const message = [first, ...problems.slice(0, PROBLEMS_SHOWN), ...more].join('\n')
  throw new AppError('INVALID_ARGUMENT', { message })
}

/** Each receipt is on the disk when it is yielded. Stops at an order that cannot be sold. */
export function* sellPlanned(
  till: Till,
  plan: FilePlan,
  anyway: boolean,
): Generator<Receipt & { readonly line: number }> {
  let { after } = plan
  for (const { line, lines, run } of plan.left) {
    try {
      const receipt = till.sell(lines, { anyway, file: { run, after } })
      after = receipt.number
      yield { ...receipt, line }
    } catch (error) {
      if (!(error instanceof AppError)) throw error
      const isShort = error.code === 'OUT_OF_STOCK'
      const advice = isShort ? ' If the units are really there, add --anyway.' : ''
      const message = `Line ${line}: ${error.message}\nThe same command goes on at this line.${advice}`
      throw new AppError(isShort ? 'TOO_FEW_UNITS' : error.code, { message, details: { line } })
    }
  }
}

/** The hash of the first n orders, at n. Blank lines, comments and the encoding do not count. */
function hashesOf(orders: readonly FileOrder[]): string[] {
  const hashes = ['']
  for (const { rows } of orders) {
    const text = JSON.stringify([hashes.at(-1), rows.map(({ line: _, ...row }) => row)])
    hashes.push(createHash('sha256').update(text).digest('hex').slice(0, 24))
  }
  return hashes
}

function unitsOrProblem(row: FileRow, items: readonly Coded[], problems: string[]): Units[] {
  if (problems.length > PROBLEMS_SHOWN) return []
  try {
    return 'words' in row ? unitsInWords(row.words, items, 1) : [unitsInCells(row, items)]
  } catch (error) {
    if (!(error instanceof AppError)) throw error
    problems.push(`Line ${row.line}: ${error.message.slice(0, 300)}`)
    return []
  }
}

function unitsInCells(
  { code, quantity }: { readonly code: string; readonly quantity: string },
  items: readonly Coded[],
): Units {
  // Spreadsheets write 3.0 and 3,00. But 3.000 may be three thousand.
  const units = Number(/^\+?(\d{1,7})([.,]00?)?$/.exec(quantity)?.[1] ?? 0)
  if (code !== '' && units > 0) return { itemId: itemNamed(code, items), quantity: units }
  const message =
    code === '' ? 'It names no item.' : `Units are a whole number from 1 on, not "${quantity}".`
  throw new AppError('INVALID_ARGUMENT', { message })
}
