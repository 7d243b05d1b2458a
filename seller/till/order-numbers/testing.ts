/** Test support: a till with three items, which sells files on a day that the test chooses. */
import { statSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeEach, expect } from 'vitest'
import { folderForEach } from '../../../platform/testing/temporary-folder.ts'
import type { FilePlan, PlanOptions } from '../file-runs.ts'
import { planSales, sellPlanned } from '../file-sales.ts'
import { Journal } from '../journal.ts'
import { readOrders } from '../order-file.ts'
import { answerWith, lamp, stockedTill } from '../testing.ts'
import { Till } from '../till.ts'

export const shelves = ['Pen', 'Ink', 'Pad'].map((name, at) => {
  return { ...lamp, itemId: `5-${at + 1}`, name, sku: name, barcode: null, own: 100_000 }
})

type Options = Partial<PlanOptions> & { readonly header?: string; readonly crashAfter?: number }

export const said = ({ remarks }: FilePlan): string => remarks.map(({ text }) => text).join('\n')

export function tillForEach() {
  const folder = folderForEach()
  let nowMs = 0
  const nextDay = (): void => {
    nowMs += 86_400_000
  }
  const reopened = (): Till => new Till(new Journal(folder), { nowMs: () => nowMs })

  beforeEach(() => {
    nowMs = new Date(2031, 4, 20, 12).getTime()
    stockedTill(folder, { shelves })
  })

  /** `rows`: with a blank between two rows. */
  function plan(name: string, rows: string, options: Options = {}): FilePlan {
    const path = join(folder, name)
    writeFileSync(path, `${options.header ?? 'order,sku,qty'}\n${rows.replaceAll(' ', '\n')}\n`)
    const { orders } = readOrders(path)
    return planSales(reopened(), { path, orders, again: false, nowMs, ...options })
  }

  function carryOut(planned: FilePlan, { crashAfter, keepGoing }: Options = {}): string[] {
    const receipts: string[] = []
    const onRefusal = keepGoing ? () => undefined : undefined
    for (const { lines } of sellPlanned(reopened(), planned, false, onRefusal)) {
      receipts.push(lines.map(({ quantity, name }) => `${quantity} ${name}`).join(' + '))
      if (receipts.length === crashAfter) break
    }
    return receipts
  }

  const sell = (name: string, rows: string, options: Options = {}): string[] =>
    carryOut(plan(name, rows, options), options)
  const unclearIn = (name: string, rows: string, options?: Options): string[] =>
    plan(name, rows, options).unclear.map(({ order }) => order)

  function compact(): void {
    const till = reopened()
    while (till.books.pending.length > 0) answerWith(till, { shelves })
    const journal = new Journal(folder)
    const { ino } = statSync(join(folder, 'journal'))
    journal.write(() => [{ type: 'facts', facts: { lostNames: { a: 'x'.repeat(1_100_000) } } }])
    expect(statSync(join(folder, 'journal')).ino).not.toBe(ino)
  }

  return { folder, nextDay, reopened, plan, carryOut, sell, unclearIn, compact }
}
