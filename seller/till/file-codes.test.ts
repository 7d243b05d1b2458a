import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { folderForEach } from '../../platform/testing/temporary-folder.ts'
import { planSales } from './file-sales.ts'
import { readOrders } from './order-file.ts'
import { lamp, stockedTill } from './testing.ts'

const folder = folderForEach()
const shelves = [
  { name: 'Vase', sku: '0062', barcode: '0075678164125' },
  { name: 'Bowl', sku: '0081' },
  { name: 'Tray', sku: '81' },
  { name: 'Cup', sku: '0095' },
  { name: '95', sku: 'CARD' },
  { name: 'Diary', sku: '6-Mar' },
].map((item, at) => ({ ...lamp, barcode: null, itemId: `3-${at + 1}`, ...item }))

function read(text: string): { units: string; warnings: string[] } {
  const path = join(folder, 'orders')
  writeFileSync(path, text)
  const { orders } = readOrders(path)
  const plan = planSales(stockedTill(folder, { shelves }), { path, orders, again: false })
  const lines = plan.left.flatMap((order) => order.lines)
  return {
    units: lines.map((one) => `${one.itemId}=${one.quantity}`).join(' '),
    warnings: plan.remarks.flatMap((remark) => (remark.isCaution ? remark.text : [])),
  }
}

describe('a code that a spreadsheet has spoilt sells no other item unnoticed [T16]', () => {
  it.each([
    ['sku,qty\n62,1', 'If it is what a spreadsheet has made of 0062 (Vase)'],
    ['barcode,qty\n7.56782E+10,1', 'made of 0075678164125 (Vase)'],
    ['item,qty\n2-Mar,1', 'made of 3-2 (Bowl)'],
    ['sku,qty\nCARD,-2', 'not "-2"'],
    ['sku,qty\nCARD,2-Jan', 'not "2-Jan"'],
  ])('in %j', (text, message) => {
    expect(() => read(text)).toThrow(message)
  })

  it.each([
    ['barcode,qty\n75678164125,2', '3-1=2'],
    ['sku,qty\nCARD,+2', '3-5=2'],
    ['CARD,+2', '3-5=2'],
    ['sku,qty\n81,1\n0081,2', '3-3=1 3-2=2'],
    ['sku,qty\nCARD,62\n6-Mar,1', '3-5=62 3-6=1'],
    ['CARD 62\n3-1,81\nVase,95', '3-5=62 3-1=81 3-1=95'],
  ])('and %j leaves no doubt', (text, units) => {
    expect(read(text)).toEqual({ units, warnings: [] })
  })

  it.each([
    ['sku,qty\n81,1', '3-3=1', /^Line 2: 81 is read as the item .* made of 0081 \(Bowl\)/],
    ['order,sku,qty\nK7,95,1', '3-5=1', /made of 0095 \(Cup\)/],
    ['81;1', '3-3=1', /made of 0081 \(Bowl\)/],
    ['CARD,62', '3-5=62', /62 is read as a number of units/],
  ])('and %j is read as it stands, with a warning', (text, units, warning) => {
    expect(read(text)).toEqual({ units, warnings: [expect.stringMatching(warning)] })
  })
})
