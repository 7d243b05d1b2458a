/**
 * Takes in the reports of a till, each of them once. A report tells what has happened already, so
 * none is ever refused: if it does not fit the books, the books give way.
 */
import { z } from 'zod'
import { type Outcome, succeed } from '../../common/errors.ts'
import { AMOUNT_MAX, QUANTITY_MAX } from '../../common/money.ts'
import { reportIdPattern, reportKinds, storeLimits, takesBack } from '../../common/stores.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import { integer, unlessEmpty } from '../../replication/replica/requests.ts'
import { lastNumber } from '../../replication/state-machine/counters.ts'
import { isGroupAt } from '../../replication/state-machine/state-tables.ts'
import { command, type Context as GroupContext } from '../declare.ts'
import * as field from '../fields.ts'
import { dropUnaccepted, grantDecided } from '../fulfilment/ask-stores.ts'
import { grantRequest } from '../fulfilment/cancel.ts'
import { notePartMoved } from '../fulfilment/changes.ts'
import { deliver, routeSome } from '../fulfilment/parts.ts'
import { notePickupMoved } from '../fulfilment/pickups.ts'
import { acceptAgain, deliverAgain, orderFromBefore } from '../fulfilment/restored.ts'
import { findItem } from '../items/rows.ts'
import { items } from '../items/tables.ts'
import { showInLedger } from '../ledger/book.ts'
import { Step } from '../step.ts'
import { serialNumber, storeOfTill, tillsStore } from '../stores/access.ts'
import { jsonReply } from '../stores/messages.ts'
import { ordersSql, selectOrders, split, unitsOf, withdraw } from '../stores/orders.ts'
import { giveBack, isOnline, storeAt, updateStore } from '../stores/shelves.ts'
import {
  beforeRestore,
  isOpen,
  type ReportRow,
  reports,
  type ShelfKey,
  shelves,
  type StoreOrderRow,
  storeOrders,
  stores,
} from '../stores/tables.ts'
import { cashOf, receiptFor, takeCommission } from './cash.ts'
import { count, takeOff } from './counting.ts'
import { takeReturn } from './returns.ts'

const tillReport = z.object({
  number: serialNumber,
  id: z.string().regex(reportIdPattern),
  atMs: integer(0, Number.MAX_SAFE_INTEGER),
  kind: z.enum(reportKinds),
  lines: z
    .array(
      z.object({
        itemId: field.itemReference,
        quantity: integer(0, QUANTITY_MAX),
        price: integer(0, AMOUNT_MAX),
        isCounted: z.boolean().optional(),
      }),
    )
    .max(storeLimits.linesEach),
  position: integer(0, Number.MAX_SAFE_INTEGER),
  receipt: z
    .object({ number: serialNumber, id: z.string().regex(reportIdPattern) })
    .nullish()
    .transform((named) => named ?? undefined)
    .optional(),
  order: z.object({ id: serialNumber, offer: serialNumber }).nullable(),
  paid: integer(0, AMOUNT_MAX).optional(),
})

const reportsOfTill = tillsStore.extend({
  reports: z
    .array(tillReport)
    .max(storeLimits.reports)
    .refine((all) => all.flatMap(({ lines }) => lines).length <= storeLimits.lines, {
      error: `must have at most ${storeLimits.lines} lines together`,
    }),
  /** Since version 12, a receipt says where its units came from. */
  notesPlaces: z.boolean().default(true).optional(),
  /** The caller sends the reports again that are `left`. Missing before version 15. */
  inSteps: unlessEmpty(z.literal(true)),
})

/** `commissionPpm`: the marketplace's rate. Missing before version 30. */
type Reports = z.output<typeof reportsOfTill> & { readonly commissionPpm?: number }

const reportsWithRate = ({ terms }: GroupContext) =>
  reportsOfTill.transform((fields): Reports => ({ ...fields, commissionPpm: terms.commissionPpm }))

export const reportCalls = {
  /** Without reports, it only says that the till is there. */
  takeReports: command('takeReports', {
    mustApply: true,
    callers: ['sellers', 'buyers'],
    route: 'store',
    refusals: ['UNAUTHENTICATED'],
    shape: reportsWithRate,
    costlyFor({ storeId, reports: received }) {
      // An answer has no lines, but moves those of its order.
      const hasAnswer = received.some(({ order }) => order !== null)
      const isCostly = hasAnswer || field.areManyLines(received.flatMap(({ lines }) => lines))
      return isCostly ? `store ${storeId}` : undefined
    },
    prefetch({ storeId, reports: received }, keys) {
      keys.add(stores, { id: storeId })
      for (const { itemId } of received
        .flatMap(({ lines }) => lines)
        .slice(0, storeLimits.linesEach)) {
        keys.add(items, { serial: itemId.serial })
        keys.add(shelves, { store_id: storeId, serial: itemId.serial })
      }
    },
    apply: takeReports,
    reply: jsonReply,
  }),
}

type Report = z.output<typeof tillReport>
type Lines = ReportRow['sold']

type Context = {
  readonly store_id: number
  readonly tables: TableSession
  readonly groupTimeMs: number
  readonly notesPlaces: boolean
  readonly usualPpm: number
  /** The orders that these reports have taken away from the store. */
  readonly withdrawn: Set<number>
}

/** `left`: so many reports at the end are not taken. One void alone can move a hundred items. */
async function takeReports(
  command: Reports,
  tables: TableSession,
  groupTimeMs: number,
): Promise<Outcome<{ readonly left?: number }>> {
  const { storeId: id, tillId, reports: received, notesPlaces = false, inSteps } = command
  const found = storeOfTill(await tables.get(stores, { id }), command)
  if (!found.ok) return found
  const store = found.value
  // Before 0.6.0, any number of tills can use one key.
  const isNamed = tillId && (await isGroupAt('0.6.0', tables))
  tables.put(stores, { ...store, heard_at_ms: groupTimeMs, ...(isNamed && { till_id: tillId }) })
  await tables.prefetch(
    reports,
    received.map((one) => ({ store_id: id, number: one.number, id: one.id })),
  )
  const step = await Step.begin(tables)
  const withdrawn = new Set<number>()
  const rules = { notesPlaces, usualPpm: command.commissionPpm ?? 0 }
  const context: Context = { store_id: id, tables: step, groupTimeMs, withdrawn, ...rules }
  let left = received.length
  for (const report of received) {
    if (inSteps && step.isFull) break
    await takeOnce(report, context)
    left -= 1
  }
  // Only now, so that no order comes back to this store and is withdrawn again and again.
  const waiting = isOnline(store, groupTimeMs)
    ? await stillWaiting(context)
    : await selectOrders(ordersSql.waiting, store.seller_id, tables)
  await routeSome(waiting, tables, groupTimeMs)
  return succeed(left > 0 ? { left } : {})
}

/** After a restore, a later report may have brought an order back. */
async function stillWaiting({ withdrawn, tables }: Context): Promise<StoreOrderRow[]> {
  const waiting: StoreOrderRow[] = []
  for (const id of withdrawn) {
    const order = await tables.get(storeOrders, { id })
    if (order?.state === 'waiting') waiting.push(order)
  }
  return waiting
}

async function takeOnce(report: Report, context: Context): Promise<void> {
  const { store_id, tables, groupTimeMs } = context
  const { number, id, kind, atMs } = report
  const { last_report, count_round } = await storeAt(store_id, tables)
  const known = await tables.get(reports, { store_id, number, id })
  // Before the upgrade, the till has sent a count in its place.
  if (known?.kind === 'count' && takesBack(report)) {
    return await putReport({ ...known, kind, sold: await takeBack(report, true, context) }, tables)
  }
  if (known) return

  const named = await namedLines(report, context)
  const lines = named.filter(({ isUnbooked }) => !isUnbooked)
  // The same number with other content: the till has lost what it knew, and maybe sales with it.
  // A gap, or an unknown item: this group was restored from a backup.
  const isInDoubt = number !== last_report + 1 || lines.length < report.lines.length
  const now = {
    last_report: Math.max(last_report, Math.min(number, last_report + GAP_MAX)),
    count_round: count_round + Number(isInDoubt),
  }
  await updateStore(store_id, () => now, tables)
  const at_ms = Math.min(atMs, groupTimeMs + CLOCK_LEAD_MS)
  // Log entries of version 10 keep no other lines, and their group was never restored.
  const kept = named.length > lines.length && (await wasRestored(tables)) ? named : lines
  let sold: Lines = []
  if (kind === 'sale') sold = await sell(kept, context)
  else if (takesBack(report)) sold = await takeBack(report, false, context)
  else if (kind === 'hand-over') sold = await handOver(report, named, context)
  else await carryOut(report, lines, context)
  const isSale = kind === 'hand-over' && sold.length > 0
  await putReport({ store_id, number, id, kind: isSale ? 'sale' : kind, at_ms, sold }, tables)
}

async function putReport(report: ReportRow, tables: TableSession): Promise<void> {
  const { store_id, number, kind, sold: lines } = report
  tables.put(reports, report)
  const { seller_id } = await storeAt(store_id, tables)
  const entry = { seller_id, kind: 'counter', reference: `${store_id}/${number}`, lines } as const
  await showInLedger({ ...entry, sign: kind === 'sale' ? 1 : -1 }, tables)
}

/** Returns the lines of the receipt. */
async function sell(lines: Lines, context: Context): Promise<Lines> {
  const sold: Lines[number][] = []
  for (const line of lines) {
    const key = { store_id: context.store_id, serial: line.serial }
    const taking = { units: line.quantity, by: 'sale' } as const
    const from = line.isUnbooked ? undefined : await takeOff(key, taking, context)
    sold.push(from && context.notesPlaces ? { ...line, from } : line)
  }
  return sold
}

/** A till that takes back more than was sold has lost what it knew, so its store must count. */
async function takeBack(report: Report, isAllCounted: boolean, context: Context): Promise<Lines> {
  const { lines, isTooMuch } = await takeReturn(report, { ...context, isAllCounted })
  if (!isTooMuch) return lines
  const { store_id, tables } = context
  await updateStore(store_id, ({ count_round }) => ({ count_round: count_round + 1 }), tables)
  return lines
}

/** Tills go on after the last number. Somebody with a stolen key must not use them all up. */
const GAP_MAX = 1_000_000

/** Group time is up to 5 s behind a good clock. A till that is further ahead has a wrong one. */
const CLOCK_LEAD_MS = 10_000

const wasRestored = async (tables: TableSession): Promise<boolean> =>
  (await lastNumber(beforeRestore.offers, tables)) > 0

async function namedLines({ lines }: Report, { store_id, tables }: Context): Promise<Lines> {
  const { seller_id } = await storeAt(store_id, tables)
  const found: Lines[number][] = []
  for (const { itemId, quantity, price } of lines) {
    const item = await findItem(itemId, tables)
    const name = item?.seller_id === seller_id ? item.name : 'Unknown item'
    const line = { ...itemId, name, quantity, price }
    found.push(item?.stores?.ids.includes(store_id) ? line : { ...line, isUnbooked: true })
  }
  return found
}

async function carryOut(report: Report, lines: Lines, context: Context): Promise<void> {
  const { store_id, tables } = context
  const each = async (act: (key: ShelfKey, units: number) => Promise<void>): Promise<void> => {
    for (const { serial, quantity } of lines) await act({ store_id, serial }, quantity)
  }
  switch (report.kind) {
    case 'count':
      return await each((key, units) => count(key, { units, ...report }, context))
    case 'give-back':
      return await each((key, units) => giveBack(key, units, tables))
    case 'accept':
    case 'refuse':
    case 'give-up':
      return await answer(report, context)
  }
}

/** Undefined if the store no longer has the offer that the report is about. */
async function orderOf({ order: named }: Report, { store_id, tables }: Context) {
  const order = named ? await tables.get(storeOrders, { id: named.id }) : undefined
  return order?.store_id === store_id && order.offer === named?.offer ? order : undefined
}

/** An answer that comes too late has no effect. A store may still refuse what it has accepted. */
async function answer(report: Report, context: Context): Promise<void> {
  const { store_id, tables, withdrawn } = context
  const order = await orderOf(report, context)
  if (order === undefined && report.kind === 'accept' && report.order !== null) {
    const restored = await orderFromBefore(report.order, store_id, tables)
    if (restored) await acceptAgain(restored, { store_id, offer: report.order.offer }, tables)
  }
  if (order === undefined || order.state === 'delivered') return
  if (report.kind === 'accept') {
    tables.put(storeOrders, { ...order, state: 'accepted', due_at_ms: null })
    await notePickupMoved(order, tables, context.groupTimeMs)
    return await notePartMoved(order, tables)
  }
  // A store that gives up an order for lack of one item may still deliver the others.
  const asksAgain = report.kind === 'give-up'
  const rest = await grantDecided(order, tables, context.groupTimeMs)
  if (rest) await withdraw(rest, { why: asksAgain ? 'gone' : 'refused', asksAgain }, tables)
  withdrawn.add(order.id)
  if (order.order_id !== null) await grantRequest(order.order_id, tables)
}

/**
 * An offline till may hand over units that were cancelled meanwhile. They count as missing, unless
 * it has taken money for them. Returns the lines of the receipt for that money (cash.ts).
 */
async function handOver(report: Report, named: Lines, context: Context): Promise<Lines> {
  const { store_id, tables, usualPpm } = context
  const { paid, order: part } = report
  const hasCash = paid && part && (await isGroupAt('0.6.0', tables))
  const cash = hasCash && (await cashOf({ paid, partId: part.id, store_id }, tables))
  const loose = await deliverPart(
    report,
    named.filter(({ isUnbooked }) => !isUnbooked),
    context,
  )
  const [first] = named
  const sold = cash && first ? await receiptFor(cash, { loose, first }, tables) : []
  if (cash) await takeCommission(cash, { store_id, lines: sold, usualPpm }, tables)
  const paidFor = sold.filter(({ isUnbooked }) => !isUnbooked)
  for (const { serial, quantity } of paidFor) {
    await takeOff({ store_id, serial }, { units: quantity, by: 'paid hand-over' }, context)
  }
  const [, missing] = split(loose, unitsOf(paidFor))
  for (const { serial, quantity } of missing) {
    await takeOff({ store_id, serial }, { units: quantity, by: 'hand-over' }, context)
  }
  return sold
}

/** Returns those of these lines that no open part has. */
async function deliverPart(report: Report, lines: Lines, context: Context): Promise<Lines> {
  const { store_id, tables, groupTimeMs } = context
  const restored = await orderFromBefore(report.order, store_id, tables)
  const order = restored ?? (await orderOf(report, context))
  if (order?.state === 'delivered' && order.store_id === store_id) return []
  let delivered: StoreOrderRow['lines'] = []
  if (restored !== undefined && isOpen(restored)) {
    const handed = unitsOf(report.lines.map((line) => ({ ...line, ...line.itemId })))
    const from = { store_id, offer: report.order?.offer ?? 0 }
    delivered = await deliverAgain(restored, { ...from, handed }, tables, groupTimeMs)
  } else if (order !== undefined && restored === undefined) {
    await deliver(order, tables, groupTimeMs)
    delivered = order.lines
  }
  if (order?.order_id) await dropUnaccepted(order.order_id, tables)
  const [, cancelled] = split(lines, unitsOf(delivered))
  return cancelled
}
