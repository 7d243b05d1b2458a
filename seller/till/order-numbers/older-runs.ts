/**
 * Finds the rows of a file that the till has sold before its journal had order numbers. Of such a
 * file it knows only the hash of the goods, in their order.
 */
import type { FileRun } from '../booked.ts'
import type { Books } from '../books.ts'
import { changedFile, hashesOf, lastRunOf } from '../file-runs.ts'
import type { FileOrder } from '../order-file.ts'

/** Each run costs one pass over a file, so only so many of the latest are looked at closely. */
const RECENT_RUNS = 10

export type OlderRun = {
  readonly run: FileRun
  /** The positions of the first row that is sold, and of the first one after them. */
  readonly from: number
  readonly to: number
  /** It is the same file. Otherwise only the goods agree, which may be chance. */
  readonly isSameFile: boolean
}

/** The runs whose order numbers the till has not learned yet, oldest first. */
function olderRunsOf({ facts, soldOrders }: Books): FileRun[] {
  const learned = new Set(soldOrders.all.map(({ atMs, receipt }) => atMs === undefined && receipt))
  return facts.files.filter(({ counts, receipt = 0 }) => !counts && !learned.has(receipt))
}

/** Those that are later than every order whose number the till knows. */
export function recentOlderRuns(books: Books): FileRun[] {
  const known = books.soldOrders.all.at(-1)?.receipt ?? 0
  return olderRunsOf(books)
    .filter(({ receipt = 0 }) => receipt > known)
    .slice(-RECENT_RUNS)
}

/** The lines of the orders that have no receipt, because `--keep-going` has skipped them. */
export function linesSkippedIn(orders: readonly FileOrder[], books: Books): Set<number> {
  const hashes = hashesOf(orders)
  const places = books.keptReports().map(({ notes }) => {
    const { sold = 0, soldHash } = notes?.file ?? {}
    return hashes[sold] === soldHash ? sold : 0
  })
  const sold = new Set(places)
  // The receipts before the oldest one that is kept are unknown.
  const [from, to] = [places[0] ?? 0, places.findLast((place) => place > 0) ?? 0]
  return new Set(
    orders.slice(from, to).flatMap(({ line }, at) => (sold.has(from + at + 1) ? [] : line)),
  )
}

type Options = { readonly path: string; readonly again: boolean }

/** INVALID_ARGUMENT if such a file had this path, and is no part of the present one. */
export function olderRunIn(
  orders: readonly FileOrder[],
  books: Books,
  { path, again }: Options,
): OlderRun | undefined {
  const older = olderRunsOf(books)
  if (older.length === 0) return undefined
  const found = (run: FileRun, start: number, isSameFile: boolean): OlderRun => {
    const [from = 0, to = 0] = [start, start + run.sold].map(
      (count) => orders.slice(0, count).flatMap(({ rows }) => rows).length,
    )
    return { run, from, to, isSameFile }
  }
  const hashes = hashesOf(orders)
  const fits = (run: FileRun): boolean => hashes[run.sold] === run.soldHash
  const own = older.find((run) => run.path === path)
  const last = lastRunOf(older, { path, hash: hashes.at(-1) ?? '' })
  if (last !== undefined && fits(last)) {
    const isUnfinished = last.sold < last.orders
    if (isUnfinished || (!again && own !== undefined && fits(own))) return found(last, 0, true)
  }
  if (again) return undefined
  const atStart = older.filter(fits).map((run) => found(run, 0, false))
  // A download with the newest order first has grown at its start.
  const atEnd = older
    .filter((run, at) => run === own || at >= older.length - RECENT_RUNS)
    .flatMap((run) => {
      const start = orders.length - run.orders
      const part = start > 0 ? orders.slice(start, start + run.sold) : []
      return hashesOf(part).at(-1) === run.soldHash ? found(run, start, false) : []
    })
  const all = [...atStart, ...atEnd]
  if (own !== undefined && !all.some(({ run }) => run.sold >= own.sold)) {
    throw changedFile(path, own)
  }
  return all.sort((a, b) => a.run.sold - b.run.sold).at(-1)
}
