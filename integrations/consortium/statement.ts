/** What two marketplaces owe each other for a month, as each of them has recorded it. */
import type { Deadline } from '../../common/deadline.ts'
import { AppError } from '../../common/errors.ts'
import { type Currency, formatMoney, unitsIn } from '../../common/money.ts'
import { pagesFrom } from '../../common/pages.ts'
import type { Side } from '../../common/trades.ts'
import { deliveredOf, postageOwed, type TradeKey } from '../../db-products/api.ts'
import { deadlineOf, type Home, type Link } from './link.ts'
import {
  PAGE_MAX_BYTES,
  type StatementEntry,
  type StatementPage,
  statementPage,
} from './messages.ts'
import type { Difference, Statement } from './views.ts'

/** A partner's list may have so many lines more than ours. It must not fill our memory. */
const EXTRA_LINES_MAX = 50_000
/** A page counts as so many lines, so that empty ones come to an end, too. */
const LINES_PER_PAGE = 50

/** Our own list, group by group. The cursor names the group, and the last trade that was read. */
export async function readStatementPage(
  { books }: Home,
  { partner, month, cursor }: { partner: string; month: string; cursor: string },
  deadline: Deadline,
): Promise<StatementPage> {
  const [group = '0', side, purchase_id] = cursor === '' ? [] : cursor.split('.')
  const after = side === undefined ? undefined : ({ side, purchase_id } as TradeKey)
  const trades = await books[Number(group)]?.read('listMonth', { partner, month, after }, deadline)
  if (trades === undefined)
    throw new AppError('INVALID_ARGUMENT', { message: 'The cursor is not valid' })
  const entries = trades.map(({ purchase_id, side, state, lines, ...trade }) => ({
    purchaseId: purchase_id,
    side,
    isOpen: state === 'held',
    lines: lines
      .map((line) => ({ itemId: line.itemId, quantity: deliveredOf(line), price: line.price }))
      .filter(({ quantity }) => quantity > 0),
    postage: postageOwed(trade).reduce((sum, { postage }) => sum + postage, 0) || undefined,
    test: trade.test ?? undefined,
  }))
  const last = entries.at(-1)
  const nextGroup = Number(group) + 1 < books.length ? String(Number(group) + 1) : null
  return { entries, next: last ? `${group}.${last.side}.${last.purchaseId}` : nextGroup }
}

/** By side and purchase. */
type List = Map<string, StatementEntry>

/** Resolves with the list, and with its size in lines. */
async function readList(readPage: (cursor: string) => Promise<StatementPage>, sizeMax = Infinity) {
  const list: List = new Map()
  let size = 0
  for await (const page of pagesFrom('', readPage, ({ next }) => next)) {
    size += page.entries.reduce((sum, { lines }) => sum + lines.length, LINES_PER_PAGE)
    if (size > sizeMax)
      throw new AppError('UNAVAILABLE', { message: 'its list is far longer than ours' })
    for (const entry of page.entries.filter(({ lines, postage }) => lines.length > 0 || postage)) {
      const key = `${entry.side} ${entry.purchaseId}`
      const { lines = [], postage: before = 0, isOpen = false, test } = list.get(key) ?? {}
      lines.push(...entry.lines)
      const postage = before + (entry.postage ?? 0)
      const known = { isOpen: isOpen || entry.isOpen, test: entry.test ?? test }
      list.set(key, { ...entry, lines, postage, ...known })
    }
  }
  return { list, size }
}

const otherSide = { buying: 'selling', selling: 'buying' } as const

type Wanted = { readonly partner: string; readonly month: string }

/** Both have the sides as we see them. `theirs` is an error if the partner does not answer. */
async function readLists(
  home: Home,
  link: Link | undefined,
  { partner, month }: Wanted,
): Promise<{ readonly ours: List; readonly theirs: List | AppError }> {
  const theirPage = async (cursor: string): Promise<StatementPage> => {
    if (link === undefined)
      throw new AppError('UNAVAILABLE', { message: 'it is no longer a partner' })
    const path = `/statements/${month}?${new URLSearchParams({ cursor })}`
    const limits = { patienceMs: 3_000, attemptMs: 6_000, answerMaxBytes: PAGE_MAX_BYTES }
    const { reply } = await link.ask({ method: 'GET', path, reply: statementPage, ...limits })
    return {
      ...reply,
      entries: reply.entries.map((one) => ({ ...one, side: otherSide[one.side] })),
    }
  }
  const { list: ours, size } = await readList((cursor) =>
    readStatementPage(home, { partner, month, cursor }, deadlineOf(home)),
  )
  const theirs = await readList(theirPage, size + EXTRA_LINES_MAX).then(
    ({ list }) => list,
    (error) => (error instanceof AppError ? error : Promise.reject(error)),
  )
  return { ours, theirs }
}

/** What the partner has bought from us by its list, and ours does not have so. Throws AppError. */
export async function unlistedSales(
  home: Home,
  link: Link,
  month: string,
): Promise<StatementEntry[]> {
  const { ours, theirs } = await readLists(home, link, { partner: link.partner.name, month })
  if (theirs instanceof AppError) throw theirs
  return [...theirs].flatMap(([key, entry]) => {
    const isSold = entry.side === 'selling' && !entry.isOpen
    return isSold && termsOf(entry, home) !== termsOf(ours.get(key), home) ? entry : []
  })
}

/** If the partner does not answer, the statement has only our side. */
export async function compareStatements(
  home: Home,
  link: Link | undefined,
  { partner, month }: Wanted,
): Promise<Statement> {
  const { currency, currencyDecimals } = home
  const { ours, theirs } = await readLists(home, link, { partner, month })
  const purchases = [...ours.values()].map((entry) => {
    return { purchaseId: entry.purchaseId, side: entry.side, ours: textOf(entry, home) }
  })
  // Our own record decides our totals, or a partner could call its debts a test.
  const isCounted = (key: string): boolean => ours.get(key)?.test !== 'set_aside'
  const own = {
    ...{ partner, month, currency, currencyDecimals, purchases },
    ours: totalsOf(ours, isCounted),
    testPurchases: [...ours.keys()].filter((key) => !isCounted(key)).length,
  }
  if (theirs instanceof AppError)
    return { ...own, theirs: null, problem: theirs.message, differences: [] }
  const differences = [...new Map([...ours, ...theirs])].flatMap(
    ([key, { side, purchaseId }]): Difference[] => {
      const [here, there] = [ours.get(key), theirs.get(key)]
      // Nobody owes anything yet.
      if (here?.isOpen !== false && there?.isOpen !== false) return []
      const isDisputed = isOnlyTestFor(here, there) || isOnlyTestFor(there, here)
      if (!isDisputed && termsOf(here, home) === termsOf(there, home)) return []
      return [{ purchaseId, side, ours: textOf(here, home), theirs: textOf(there, home) }]
    },
  )
  const theirTotals = totalsOf(theirs, (key) => isCounted(key) || !theirs.get(key)?.test)
  return { ...own, theirs: theirTotals, problem: null, differences }
}

/** One side has set it aside, but the other may have shipped goods, or taken real money. */
function isOnlyTestFor(
  one: StatementEntry | undefined,
  other: StatementEntry | undefined,
): boolean {
  return one?.test === 'set_aside' && other?.test === undefined
}

function totalsOf(list: List, isCounted: (key: string) => boolean): Statement['ours'] {
  const counted = [...list].flatMap(([key, entry]) => (isCounted(key) ? [entry] : []))
  const of = (side: Side) => {
    const sold = counted.filter((entry) => entry.side === side && !entry.isOpen)
    const lines = sold.flatMap((entry) => entry.lines)
    const postage = sold.reduce((sum, entry) => sum + (entry.postage ?? 0), 0)
    return {
      purchases: sold.length,
      units: unitsIn(lines),
      amount: lines.reduce((sum, { quantity, price }) => sum + quantity * price, postage),
      ...(postage > 0 && { postage }),
    }
  }
  return { buying: of('buying'), selling: of('selling') }
}

function textOf(entry: StatementEntry | undefined, currency: Currency): string {
  return `${entry?.test === 'set_aside' ? 'a test: ' : ''}${termsOf(entry, currency)}`
}

function termsOf(
  entry: StatementEntry | undefined,
  { currency, currencyDecimals }: Currency,
): string {
  if (entry === undefined) return 'nothing'
  if (entry.isOpen) return 'still held'
  const money = (amount: number): string => formatMoney({ amount, currency }, currencyDecimals)
  const goods = entry.lines.map((one) => `${one.quantity} of ${one.itemId} at ${money(one.price)}`)
  return [...goods.sort(), ...(entry.postage ? [`${money(entry.postage)} postage`] : [])].join(', ')
}
