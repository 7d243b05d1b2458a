/**
 * Decides for each order of a file with order numbers whether it is new, sold, or unclear.
 * docs/internals/decisions/0074-a-till-remembers-order-numbers.md gives the reasons.
 */
import type { FileRun, OrderNote, SoldOrder } from '../booked.ts'
import type { Books } from '../books.ts'
import { type FilePlan, lastRunOf, type PlanOptions, type Remark } from '../file-runs.ts'
import { type OrderUnits, unitsReader } from '../file-units.ts'
import type { TableRow } from '../order-file.ts'
import { countOf, type Evidence, evidenceAbout, hasGoodsOf, type Judged } from './evidence.ts'
import { type Group, goodsHash, groupRows, rowHashes } from './grouping.ts'
import { keyOf } from './memory.ts'
import { recentOlderRuns, type OlderRun, linesSkippedIn, olderRunIn } from './older-runs.ts'
import { Restarts } from './restarts.ts'
import { cautions, reasonOfDoubt, reusedText, skippedText } from './texts.ts'

/** `isDone`: an earlier run of this file has dealt with it. `isOlder`: see older-runs.ts. */
type Order = Group &
  OrderUnits & {
    readonly note: OrderNote
    readonly isDone: boolean
    readonly isOlder: boolean
    readonly evidence: Evidence
  }

type Verdict = 'sell' | 'skip' | 'unclear'

/** What is known of the file as a whole. */
type Past = {
  readonly hashes: readonly string[]
  /** The run that this one continues. */
  readonly run: FileRun | undefined
  /** That run has come to its end, and the file has since grown or got another path. */
  readonly mayBeNextFile: boolean
  readonly older: OlderRun | undefined
  /** See FileRun. */
  readonly since: number
}

function pastOf(rows: readonly TableRow[], books: Books, options: PlanOptions): Past {
  const { facts } = books
  const { path, orders, again } = options
  const hashes = rowHashes(rows)
  const fits = (run: FileRun): boolean => hashes[run.sold] === run.soldHash
  const last = lastRunOf(facts.files, { path, hash: hashes.at(-1) ?? '' })
  const isUnfinished = last !== undefined && last.sold < last.orders
  const run = last && fits(last) && (isUnfinished || !again) ? last : undefined
  const isUnchanged = facts.files.some((one) => one.path === path && one.hash === hashes.at(-1))
  return {
    hashes,
    run,
    mayBeNextFile: run !== undefined && !isUnfinished && !isUnchanged,
    older: run === undefined ? olderRunIn(orders, books, options) : undefined,
    since: run?.since ?? (again ? facts.lastNumber + 1 : 0),
  }
}

function ordersIn(rows: readonly TableRow[], books: Books, past: Past): Order[] {
  const { hashes, run, older, since } = past
  const { sold = 0, orders: rowsThen = 0 } = run ?? {}
  const { from = 0, to = 0 } = older ?? {}
  const byPlace = new Map(books.soldOrders.all.map((sale) => [sale.place, sale]))
  const saleAt = (first: number): SoldOrder | undefined => {
    const sale = byPlace.get(hashes[first + 1] ?? '')
    return sale && (first < sold || sale.receipt >= since) ? sale : undefined
  }
  const hasOnlyGrown = hashes[rowsThen] === run?.hash
  const endFor = (first: number): number => {
    if (first < sold && hasOnlyGrown && !saleAt(first)) return rowsThen
    return [from, to].find((end) => first < end) ?? rows.length
  }
  const unitsIn = unitsReader(rows, [...books.floor.shelves.values()])
  const compared = groupRows(rows, { hashes, saleAt, endFor }).map((group) => {
    const { first, last, sale } = group
    const units = unitsIn(group.rows)
    const goods = units.refusals.length === 0 ? goodsHash(units.lines) : ''
    const wasSkipped = !saleAt(first) && (last < sold || hasOnlyGrown)
    const isDone = first < sold && (sale !== undefined || wasSkipped)
    const isOlder = first >= from && first < to
    return { ...group, ...units, note: { ...group.note, goods }, isDone, isOlder }
  })
  const evidence = evidenceAbout(compared, books.soldOrders, since)
  return compared.map((order, at) => ({ ...order, evidence: evidence[at] ?? { kind: 'new' } }))
}

/** `isOfNewDay`: it may be a new order, although its number and its goods are known. */
function judge(
  orders: readonly Order[],
  past: Past,
  { restarts, isOfNewDay }: { restarts: Restarts; isOfNewDay: (order: Judged) => boolean },
): (order: Order) => Verdict {
  const done = orders.filter(({ isDone, note }) => isDone && note.number !== '')
  const doneNumbers = new Set(done.map(({ note }) => keyOf(note)))
  // Where each count has had a file of its own, the next one may begin with the same orders.
  const doubtsDone =
    past.mayBeNextFile && doneNumbers.size === done.length && restarts.hasSeenOne(done)
  // An order that has only got another row begins among the sold rows, and is no appended one.
  const isAppended = ({ note, first }: Order): boolean =>
    first >= (past.run?.sold ?? 0) && doneNumbers.has(keyOf(note))
  const appended = orders.filter(isAppended)
  // Appended rows that mostly repeat earlier ones may be a second download below the first.
  const isLog = countOf(appended, 'changed') >= countOf(appended, 'repeated')
  const overlaps = orders.some(({ evidence, isDone }) => evidence.sale !== undefined && !isDone)
  return (order: Order): Verdict => {
    const { kind } = order.evidence
    if (order.isOlder && past.older?.isSameFile) return 'skip'
    if (order.isDone && !(doubtsDone && kind === 'same')) return 'skip'
    switch (kind) {
      case 'new':
        return order.isOlder ? 'unclear' : 'sell'
      case 'no number':
        return order.isOlder || overlaps ? 'unclear' : 'sell'
      case 'same':
        return isOfNewDay(order) ? 'unclear' : 'skip'
      case 'changed':
        return isAppended(order) ? 'sell' : 'unclear'
      case 'repeated':
        return isAppended(order) && isLog ? 'sell' : 'unclear'
      case 'spoilt':
      case 'forgotten':
        return 'unclear'
    }
  }
}

/** Throws like olderRunIn. */
export function planByNumbers(
  rows: readonly TableRow[],
  books: Books,
  options: PlanOptions,
): FilePlan {
  const { path, ifUnclear, nowMs = Date.now() } = options
  const restarts = new Restarts(books, nowMs)
  const past = pastOf(rows, books, options)
  const compared = ordersIn(rows, books, past)
  const open = compared.filter(({ isDone }) => !isDone)
  const redated = restarts.redatedAmong(open, past.since)
  const isDateBelieved = restarts.believesDates(compared)
  const orders = compared.map((order): Order => {
    const sale = isDateBelieved ? undefined : redated.get(order)
    if (sale === undefined) return order
    const kind = hasGoodsOf(order.note, sale) ? 'repeated' : 'changed'
    return { ...order, evidence: { kind, sale } }
  })
  const after = books.facts.files.find((one) => one.path === path)?.receipt
  const isUnknown = !options.again && !past.run && !past.older
  if (isUnknown && restarts.isShownBy(orders, after !== undefined)) {
    const plan = planByNumbers(rows, books, { ...options, again: true })
    return { ...plan, remarks: [cautions.begunAnew, ...plan.remarks] }
  }
  const isOfNewDay = restarts.doubtAboutSame(orders)
  const verdictOf = judge(orders, past, { restarts, isOfNewDay })
  const having = (verdict: Verdict): Order[] =>
    orders.filter((order) => {
      const found = verdictOf(order)
      return (found === 'unclear' ? (ifUnclear ?? found) : found) === verdict
    })
  const [left, skipped] = [having('sell'), having('skip')]
  const runUpTo = (sold = rows.length): FileRun => ({
    path,
    counts: 'rows',
    sold,
    soldHash: past.hashes[sold] ?? '',
    orders: rows.length,
    hash: past.hashes.at(-1) ?? '',
    ...(past.since > 0 && { since: past.since }),
  })
  const { receipt = 0 } = past.older?.run ?? {}
  const unsold = past.older && linesSkippedIn(options.orders, books)
  const learned = skipped
    .filter(
      ({ isOlder, evidence, line }) => isOlder && evidence.kind !== 'same' && !unsold?.has(line),
    )
    .map(({ note }) => ({ ...note, receipt }))
  const before = past.run ?? past.older?.run
  const soldRows = past.run?.sold ?? (past.older?.isSameFile ? past.older.to : 0)
  return {
    before: before ?? runUpTo(0),
    afterLine: rows[soldRows - 1]?.line,
    after,
    lastReceipt: books.facts.lastNumber,
    left: left.map(({ line, lines, refusals, doubts, note }, at) => {
      return { line, lines, refusals, doubts, order: note, run: runUpTo(left[at + 1]?.first) }
    }),
    unclear: having('unclear').map(({ line, note, evidence, isOlder }) => {
      const reason = reasonOfDoubt(note, evidence, isOlder ? past.older?.run : undefined)
      return { line, order: note.number, reason }
    }),
    remarks: [
      ...remarksOn({ left, skipped }, past, isOfNewDay),
      ...(isDateBelieved && redated.size > 0 ? [cautions.redated] : []),
      ...(isUnknown && recentOlderRuns(books).length > 0 ? [cautions.noNumbersKept] : []),
    ],
    ...(learned.length > 0 && {
      learned: { file: { ...runUpTo(left[0]?.first), receipt }, orders: learned },
    }),
  }
}

function remarksOn(
  { left, skipped }: Readonly<Record<'left' | 'skipped', readonly Order[]>>,
  { run, older }: Past,
  isOfNewDay: (order: Judged) => boolean,
): Remark[] {
  const done = skipped.filter(({ isDone, evidence }) => isDone && evidence.sale !== undefined)
  const isFinished = run?.sold === run?.orders && done.length > 0
  const isOlderFinished = older?.isSameFile && older.run.sold === older.run.orders
  const reused = left.filter(({ evidence }) => evidence.sale !== undefined)
  return [
    ...skippedText(skipped),
    ...reusedText(reused),
    ...(isFinished && done.every(isOfNewDay) ? [cautions.earlierDay] : []),
    ...(isOlderFinished ? [cautions.olderRun] : []),
    ...([...left, ...skipped].some(({ note }) => note.isSpoilt) ? [cautions.spoilt] : []),
  ]
}
