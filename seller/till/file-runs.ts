/** The plan for one run of a file of orders, and how the till recognises a file that it has run. */
import { createHash } from 'node:crypto'
import { AppError } from '../../common/errors.ts'
import type { FileRun, LearnedOrders, OrderNote } from './booked.ts'
import type { OrderUnits } from './file-units.ts'
import type { FileOrder, FileRow } from './order-file.ts'

export type PlanOptions = {
  readonly path: string
  readonly orders: readonly FileOrder[]
  readonly again: boolean
  /** Orders that cannot be read stay in the plan, with their refusals. */
  readonly keepGoing?: boolean
  /** What to do with orders that may have been sold before. */
  readonly ifUnclear?: 'sell' | 'skip' | undefined
  readonly nowMs?: number
}

/** `isCaution`: a person who reads it may want to stop. */
export type Remark = { readonly text: string; readonly isCaution?: true }

export const caution = (text: string): Remark => ({ text, isCaution: true })

/** An order that may have been sold before. `order` is its number. */
export type Unclear = { readonly line: number; readonly order: string; readonly reason: string }

type PlannedOrder = OrderUnits & {
  readonly line: number
  readonly run: FileRun
  readonly order?: OrderNote
}

export type FilePlan = {
  /** How far the file was sold before. */
  readonly before: FileRun
  /** The line of the last order that was sold before. */
  readonly afterLine: number | undefined
  /** The last receipt under this very path. If it changes, another process is selling the file. */
  readonly after: number | undefined
  /** The plan knows nothing of later receipts. */
  readonly lastReceipt: number
  readonly left: readonly PlannedOrder[]
  /** While there are any, the plan sells nothing. */
  readonly unclear: readonly Unclear[]
  readonly remarks: readonly Remark[]
  readonly learned?: LearnedOrders
}

/** A copy, or the file under a new name, is no new file. */
export function lastRunOf(
  files: readonly FileRun[],
  file: Pick<FileRun, 'path' | 'hash'>,
): FileRun | undefined {
  const own = files.find(({ path }) => path === file.path)
  const copy = files.findLast(({ hash }) => hash === file.hash)
  return copy ?? files.findLast(({ hash }) => hash === own?.hash)
}

export function changedFile(path: string, { sold, receipt, counts }: FileRun): AppError {
  const message =
    `${path} has changed within the ${sold} ${counts ?? 'orders'} that are sold, up to receipt ` +
    `${receipt}. Nothing more was sold. If all its orders are new, add --again. ` +
    'Orders that --keep-going has skipped belong in a new file.'
  return new AppError('INVALID_ARGUMENT', { message })
}

/** Journals have hashes of exactly these fields. */
const hashed = (row: FileRow): object =>
  'words' in row ? { words: row.words } : { code: row.code, quantity: row.quantity }

/** The hash of the first n orders, at n. Blank lines, comments and the encoding do not count. */
export function hashesOf(orders: readonly FileOrder[]): string[] {
  const hashes = ['']
  for (const { rows } of orders) {
    const text = JSON.stringify([hashes.at(-1), rows.map(hashed)])
    hashes.push(createHash('sha256').update(text).digest('hex').slice(0, 24))
  }
  return hashes
}
