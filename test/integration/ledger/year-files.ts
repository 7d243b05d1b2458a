/** Writes the yearly files from real groups, and compares them with the ledgers and the receipts. */
import { text } from 'node:stream/consumers'
import { parse } from 'csv-parse/sync'
import { expect } from 'vitest'
import { AppError } from '../../../common/errors.ts'
import { addAmounts, allOf, owedIn, type SomeAmounts } from '../../../common/ledger/entries.ts'
import { sumOf } from '../../../common/ledger/shares.ts'
import { routeProducts } from '../../../db-products/groups/router.ts'
import { yearlyReport, yearlySales } from '../../../office/work/money/years.ts'
import { commandLineCall, type Office } from '../../../office/work/office.ts'
import type { Group } from './group.ts'

export type Row = Readonly<Record<string, string>>

/** In further groups, sellers have ids from 100 on. */
const homeOf = (sellerId: number): number => 1 + Math.floor(sellerId / 100)

export function filesOf(groups: readonly Group[], { isPublic = false } = {}) {
  const productGroups = groups.map(({ calls }) => calls)
  const products = routeProducts(productGroups as never, async (sellerId) => homeOf(sellerId))
  const customers = {
    getAccount: async ({ id }: { id: number }) => ({
      account: { role: 'SELLER', id, username: `seller${id}` },
    }),
  }
  const config = { currency: 'USD', currencyDecimals: 2, isPublic }
  const call = commandLineCall({ config, customers, products, productGroups } as unknown as Office)
  async function rowsIn(pieces: AsyncIterable<string>): Promise<Row[]> {
    const rows: Row[] = parse(await text(pieces), { bom: true, columns: true })
    expect(Object.values(rows.pop() ?? {})[1]).toBe('closing')
    return rows
  }
  return {
    report: (year: number) => rowsIn(yearlyReport(call, { year: String(year) })),
    sales: (id: number, year: number) => rowsIn(yearlySales(call, { id, year: String(year) })),
  }
}

/** In minor units. */
export const sumIn = (rows: readonly Row[], column: string): number =>
  sumOf(rows.map((row) => Number((row[column] ?? 'missing').replace('.', ''))))

const ofKind = (rows: readonly Row[], kind: string) => rows.filter((row) => row.kind === kind)

/** What all groups' ledgers of a seller had before a moment, by their own running totals. */
async function totalsAt(groups: readonly Group[], sellerId: number, atMs: number) {
  let sum: SomeAmounts = {}
  for (const { calls } of groups) {
    const { totals } = await calls.getPastTotals({ sellerId, beforeMs: [atMs] })
    sum = addAmounts(sum, totals[0] ?? {})
  }
  return allOf(sum)
}

/** `hasTestMoney`: it is in the ledger's totals but in no other column, so only balances agree. */
export async function expectFilesAddUp(
  groups: readonly Group[],
  year: number,
  { isPublic = false, hasTestMoney = false } = {},
): Promise<void> {
  const files = filesOf(groups, { isPublic })
  const report = await files.report(year)
  const sellerIds = new Set<number>()
  for (const { client } of groups) {
    const { rows } = await client.query('SELECT seller_id::int AS id FROM state.balances')
    for (const { id } of rows) sellerIds.add(id)
  }
  for (const sellerId of sellerIds) {
    const own = report.filter(({ seller }) => seller === String(sellerId))
    for (const quarter of [1, 2, 3, 4]) {
      const rows = own.filter((row) => row.quarter === String(quarter))
      const before = await totalsAt(groups, sellerId, Date.UTC(year, 3 * quarter - 3))
      const after = await totalsAt(groups, sellerId, Date.UTC(year, 3 * quarter))
      const about = `seller ${sellerId}, quarter ${quarter}`
      expectBalances(rows, [owedIn(before), owedIn(after)], about)
      if (!hasTestMoney) expectAmounts(rows, addAmounts(after, before, -1), about)
    }
    const lines = await files.sales(sellerId, year)
    expectSameAsReport(lines, own, `seller ${sellerId}`)
    await expectSameAsReceipts(lines, groups[homeOf(sellerId) - 1] as Group, sellerId)
  }
  if (hasTestMoney) return
  const [before, after] = [Date.UTC(year), Date.UTC(year + 1)]
  const fees = (await totalsAt(groups, 0, after)).fees - (await totalsAt(groups, 0, before)).fees
  expect([sumIn(report, 'fees'), sumIn(await files.sales(0, year), 'fees')]).toEqual([fees, fees])
}

function expectBalances(rows: readonly Row[], [opening, closing]: number[], about: string): void {
  const sum = (column: string) => sumIn(rows, column)
  const net = sum('sales') - sum('refunds') - sum('commission')
  const added = net + sum('adjustments') + sum('paid in') + sum('test money')
  const reached = sum('opening balance') + added - sum('at pickup') - sum('payouts')
  const found = [sum('net'), sum('opening balance'), sum('closing balance'), reached]
  expect(found, about).toEqual([net, opening, closing, closing])
}

function expectAmounts(rows: readonly Row[], change: SomeAmounts, about: string): void {
  const { goods, postage, pending: _, available: __, inTransit: ___, ...ledger } = allOf(change)
  const sum = (column: string) => sumIn(rows, column)
  expect(sum('sales') - sum('refunds'), about).toBe(goods + postage)
  expect(ledger, about).toMatchObject({
    commission: sum('commission'),
    adjusted: sum('adjustments'),
    atPickup: sum('at pickup'),
    paidIn: sum('paid in'),
    paidOut: sum('payouts'),
    atCounter: sum('at counter'),
    onAccount: sum('on account'),
    earlierRefunds: 0 - sum('earlier refunds'),
  })
}

function expectSameAsReport(lines: readonly Row[], report: readonly Row[], about: string): void {
  const same = ['commission', 'adjustments', 'at pickup', 'paid in', 'payouts', 'test money']
  const totalOf = (kind: string) => sumIn(ofKind(lines, kind), 'total')
  const found = {
    ...Object.fromEntries(same.map((column) => [column, sumIn(lines, column)])),
    'number of sales': new Set(ofKind(lines, 'sale').map(({ order }) => order)).size,
    sales: totalOf('sale'),
    refunds: 0 - totalOf('refund'),
    'at counter': totalOf('counter'),
    'on account': totalOf('on_account'),
    'earlier refunds': 0 - totalOf('earlier_refund'),
  }
  const reported = Object.keys(found).map((column) => [column, sumIn(report, column)])
  expect(found, about).toEqual(Object.fromEntries(reported))
}

async function expectSameAsReceipts(all: readonly Row[], { calls }: Group, sellerId: number) {
  const lines = [...ofKind(all, 'sale'), ...ofKind(all, 'refund')]
  for (const [reference, rows] of Map.groupBy(lines, (row) => row.reference?.replace("'", ''))) {
    const [{ order, kind } = {}] = rows
    const { issued } = await calls.getReceipt({ orderId: Number(order), sellerId })
    const documents = [
      issued?.receipt,
      ...(issued?.creditNotes ?? []),
      ...(issued?.reversals ?? []),
    ]
    const document = documents.find((one) => one?.number === reference)
    if (!document) throw new AppError('RECEIPT_NOT_FOUND', { message: reference ?? '' })
    const sum = (some: readonly Row[], column: string) =>
      kind === 'sale' ? sumIn(some, column) : 0 - sumIn(some, column)
    const partOf = (name: string) => rows.filter(({ part }) => part === name)
    const { total, tax, postage, adjustment = 0, taxes } = document
    expect(
      {
        ...{ total: sum(rows, 'total'), tax: sum(rows, 'tax') },
        postage: sum(partOf('shipping'), 'total'),
        adjustment: sum(partOf('amount'), 'total'),
        units: sum(partOf('item'), 'units'),
        taxes: taxes.map(({ taxPpm }) => {
          const rated = rows.filter((row) => row['tax rate (%)'] === String(taxPpm / 10_000))
          return { taxPpm, total: sum(rated, 'total'), tax: sum(rated, 'tax') }
        }),
      },
      reference,
    ).toEqual({
      ...{ total, tax, postage, adjustment, taxes },
      units: sumOf(document.lines.map(({ quantity }) => quantity)),
    })
  }
}
