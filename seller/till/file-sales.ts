/** Sells the orders of a file, each once. The journal knows how far each file is sold. */
import { statSync } from 'node:fs'
import { AppError, type ErrorCode } from '../../common/errors.ts'
import { counted } from '../../common/plural.ts'
import type { Books } from './books.ts'
import {
  caution,
  changedFile,
  type FilePlan,
  hashesOf,
  lastRunOf,
  type PlanOptions,
  type Unclear,
} from './file-runs.ts'
import { type AboutLine, attempt, type Refusal, unitsReader } from './file-units.ts'
import { type FileOrder, readOrders, type TableRow } from './order-file.ts'
import { keyOf } from './order-numbers/memory.ts'
import { recentOlderRuns } from './order-numbers/older-runs.ts'
import { planByNumbers } from './order-numbers/plan.ts'
import type { Till } from './till.ts'
import type { Receipt } from './view.ts'

const PROBLEMS_SHOWN = 10

/** Any other error would also hit the next order. */
const refusalsOfOrder: readonly ErrorCode[] = ['OUT_OF_STOCK', 'QUANTITY_LIMIT', 'ITEM_NOT_FOUND']

/**
 * Checks all orders that are left, and sells nothing. `again`: begin anew, unless these orders are
 * sold in part; so a command with it can be repeated after a crash. INVALID_ARGUMENT.
 */
export function planSales(till: Till, options: PlanOptions): FilePlan {
  const rows = numberedRows(options.orders)
  if (rows) learnFromOlderFiles(till, options.path)
  const plan = rows ? planByNumbers(rows, till.books, options) : planByPosition(till.books, options)
  const problems = plan.left.flatMap(({ refusals }) => refusals)
  if (problems.length === 0 || options.keepGoing) {
    const doubts = listed(plan.left.flatMap((order) => order.doubts))
    return { ...plan, remarks: [...plan.remarks, ...doubts.map(caution)] }
  }
  const first = `Nothing was sold. Correct ${options.path}, and run this again.`
  throw new AppError('INVALID_ARGUMENT', { message: [first, ...listed(problems)].join('\n') })
}

/** Undefined if the file has no order numbers. */
function numberedRows(orders: readonly FileOrder[]): TableRow[] | undefined {
  const rows = orders.flatMap((order) => order.rows).filter((row) => 'number' in row)
  return rows.some(({ number }) => number !== '') ? rows : undefined
}

/**
 * An older till has kept no order numbers, but the next download may overlap its files. So this
 * reads the numbers from those that are still in their place, other than the one at `except`.
 */
function learnFromOlderFiles(till: Till, except: string): void {
  for (const { path, hash } of recentOlderRuns(till.books)) {
    const orders = path === except ? [] : ordersStillAt(path)
    const rows = hashesOf(orders).at(-1) === hash ? numberedRows(orders) : undefined
    const plan = rows && planByNumbers(rows, till.books, { path, orders, again: false })
    if (plan?.learned && plan.unclear.length === 0) till.learnOrders(plan.learned, plan.after)
  }
}

function ordersStillAt(path: string): readonly FileOrder[] {
  try {
    return !/^\/dev\/(stdin|fd\/)/.test(path) && statSync(path).isFile()
      ? readOrders(path).orders
      : []
  } catch {
    // Nobody has asked for this file, so it may be gone or unreadable.
    return []
  }
}

/** Without order numbers, the till knows only how far it has come in the file. */
function planByPosition({ facts, floor }: Books, { path, orders, again }: PlanOptions): FilePlan {
  const hashes = hashesOf(orders)
  const hash = hashes.at(-1) ?? ''
  const whole = { path, orders: orders.length, hash, counts: 'orders' } as const
  const known = lastRunOf(facts.files, whole)
  const fits = known !== undefined && hashes[known.sold] === known.soldHash
  if (known !== undefined && !fits && !again) throw changedFile(path, known)
  const goesOn = fits && !(again && known.sold === known.orders)
  const before = goesOn ? known : { ...whole, sold: 0, soldHash: '' }
  const unitsIn = unitsReader(
    orders.flatMap(({ rows }) => rows),
    [...floor.shelves.values()],
  )
  const left = orders.slice(before.sold).map(({ line, rows }, at) => {
    const sold = before.sold + at + 1
    return { line, ...unitsIn(rows), run: { ...whole, sold, soldHash: hashes[sold] ?? '' } }
  })
  const after = facts.files.find((one) => one.path === path)?.receipt
  const afterLine = orders[before.sold - 1]?.line
  return { before, afterLine, after, lastReceipt: facts.lastNumber, left, unclear: [], remarks: [] }
}

function listed(problems: readonly AboutLine[]): string[] {
  const more = problems.length > PROBLEMS_SHOWN ? ['There are more.'] : []
  return [...problems.slice(0, PROBLEMS_SHOWN).map(refusalText), ...more]
}

export const unclearLines = (unclear: readonly Unclear[]): string[] => [
  `${counted(unclear.length, 'order')} may have been sold before:`,
  ...listed(unclear),
]

/** INVALID_ARGUMENT, which names the flags that answer the question. */
export function requireClear({ unclear }: FilePlan): void {
  if (unclear.length === 0) return
  const message = [
    `Nothing was sold. ${unclearLines(unclear).join('\n')}`,
    'If the numbers have begun anew, and all orders of the file are new, add --again.',
    'To sell these in full, but skip others that were sold before, add --if-unclear sell.',
    'To skip these as well, add --if-unclear skip.',
  ].join('\n')
  throw new AppError('INVALID_ARGUMENT', { message, details: { unclear } })
}

/**
 * Each receipt is on the disk when it is yielded. Stops at an order that cannot be sold, unless
 * there is an `onRefusal`. The next sale then takes the file past that order for good.
 */
export function* sellPlanned(
  till: Till,
  plan: FilePlan,
  anyway: boolean,
  onRefusal?: (refusal: Refusal) => void,
): Generator<Receipt & { readonly line: number }> {
  requireClear(plan)
  if (plan.learned) till.learnOrders(plan.learned, plan.after)
  let after = plan.learned?.file.receipt ?? plan.after
  const ownReceipts = new Map<string, number>()
  for (const { line, lines, run, refusals, order: note } of plan.left) {
    for (const refusal of refusals) onRefusal?.(refusal)
    if (refusals.length > 0) continue
    const order = note && { note, knownUpTo: ownReceipts.get(keyOf(note)) ?? plan.lastReceipt }
    const sold = attempt(() => till.sell(lines, { anyway, file: { run, after }, order }))
    if (!(sold instanceof AppError)) {
      after = sold.number
      if (note) ownReceipts.set(keyOf(note), sold.number)
      yield { ...sold, line }
      continue
    }
    const isShort = sold.code === 'OUT_OF_STOCK'
    const code = isShort ? 'TOO_FEW_UNITS' : sold.code
    if (onRefusal === undefined || !refusalsOfOrder.includes(sold.code)) {
      const advice = isShort
        ? ' If the units are really there, add --anyway. To skip such orders, add --keep-going.'
        : ''
      const message = `Line ${line}: ${sold.message}\nThe same command goes on at this line.${advice}`
      throw new AppError(code, { message, details: { line } })
    }
    onRefusal({ line, code, reason: sold.message })
  }
}

export const refusalText = ({ line, reason }: AboutLine): string => `Line ${line}: ${reason}`
