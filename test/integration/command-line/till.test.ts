/** Real processes of a till that has no marketplace, and that die in the middle of their sales. */
import { spawnSync } from 'node:child_process'
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { stripVTControlCharacters } from 'node:util'
import { expect, it } from 'vitest'
import { assetPath } from '../../../platform/assets.ts'
import { Journal } from '../../../seller/till/journal.ts'
import { lamp, stockedTill } from '../../../seller/till/testing.ts'
import { Till } from '../../../seller/till/till.ts'
import { until } from '../../../platform/until.ts'
import { folderForAll } from '../../../platform/testing/temporary-folder.ts'
import { folderOnDisk } from '../../runner/scratch.ts'
import { salesIn, startSelling, stock } from './till-process.ts'

const root = folderForAll(folderOnDisk())

it('a receipt has the whole of a long name, within 80 columns', () => {
  const folder = join(root, 'long')
  const name = `${'Reading lamp '.repeat(14)}of brass, Blue`
  mkdirSync(folder)
  stockedTill(folder, { shelves: [{ ...lamp, name }] })
  const words = [assetPath('dist/launcher/main.js'), 'till', '3', '--dir', folder]
  const { stdout } = spawnSync(process.execPath, words, { input: 'sell 2-1\n', encoding: 'utf8' })
  const lines = stripVTControlCharacters(stdout).split('\n')
  expect(lines.filter(({ length }) => length > 80)).toEqual([])
  expect(stdout.match(/Reading|Blue/g)).toHaveLength(15)
})

it('the prompt sells each code that is scanned, and warns of a clock that was set back [T16, T19]', () => {
  const folder = stock(root, 'scanned', 3)
  new Till(new Journal(folder), { nowMs: () => Date.now() + 9e7 }).count([
    { itemId: '2-1', quantity: 4 },
  ])
  const words = [assetPath('dist/launcher/main.js'), 'till', '3', '--dir', folder, '--json']
  const input = '0036000291452\r\n4006381333931\nlamp-1\nvoid 3\nreturn 4 LAMP-1\nvoid 4\n'
  const { stdout, stderr } = spawnSync(process.execPath, words, { input, encoding: 'utf8' })
  expect(
    stdout
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line)),
  ).toMatchObject([
    { number: 3, lines: [{ itemId: '2-1', quantity: 1 }] },
    { code: 'ITEM_NOT_FOUND' },
    {
      number: 4,
      warnings: expect.arrayContaining([expect.objectContaining({ code: 'clock-set-back' })]),
    },
    { kind: 'void', of: 3 },
    { kind: 'return', of: 4 },
    { code: 'NOT_REFUNDABLE' },
  ])
  expect(stderr.match(/clock was set back/g)).toHaveLength(1)
})

it('each line of a file is sold once, although the till is killed again and again [T18]', async () => {
  const folder = stock(root, 'file', 1_000_000)
  const units = Array.from({ length: 400 }, (_, at) => at + 1)
  const file = join(folder, 'orders')
  writeFileSync(file, units.map((quantity) => `LAMP-1 ${quantity}\n`).join(''))
  for (const isKilled of [true, true, false]) {
    const { child, receipts, ended } = startSelling(folder, 1, `sell --file ${file}`)
    if (isKilled) child.stdout.on('data', () => receipts().length > 2 && child.kill('SIGKILL'))
    await ended
  }
  expect(salesIn(folder).map(({ lines }) => lines[0]?.quantity)).toEqual(units)
})

it('with --keep-going, it sells the other orders and lists the refused ones [T18]', () => {
  const folder = stock(root, 'refusals', 5)
  const file = join(folder, 'orders')
  writeFileSync(file, 'Lamp:2\nLamp:9\nPen:1\nLamp:3\nLamp:1\n')
  const words = [assetPath('dist/launcher/main.js'), 'till', '3', '--dir', folder, '--json']
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    [...words, 'sell', '--file', file, '--keep-going'],
    { encoding: 'utf8' },
  )
  expect(salesIn(folder).map(({ lines }) => lines[0]?.quantity)).toEqual([2, 3])
  expect(status).toBe(5)
  expect(stderr).toMatch(/no item Pen.*Sold 2 orders.*Lines 2, 3: skipped.*Line 5: still open/s)
  expect(JSON.parse(stdout.trim().split('\n').at(-1) ?? '').refused).toMatchObject([
    { line: 2, code: 'TOO_FEW_UNITS' },
    { line: 3, code: 'ITEM_NOT_FOUND' },
    { line: 5 },
  ])
})

it('three processes of one till sell each of its units once [T3]', async () => {
  const folder = stock(root, 'shared', 300)
  const cashiers = [1, 2, 3].map(() => startSelling(folder, 200))
  await Promise.all(cashiers.map(({ ended }) => ended))
  const sales = salesIn(folder)
  expect(sales.map(({ number }) => number)).toEqual(Array.from({ length: 300 }, (_, n) => n + 2))
  const printed = cashiers.flatMap(({ receipts }) => receipts())
  expect(printed.sort()).toEqual(sales.map(({ id }) => id).sort())
})

it('every printed receipt is there after kill -9, four times in a row [T3]', async () => {
  const folder = stock(root, 'killed', 1_000_000)
  const printed: string[] = []
  for (let round = 1; round <= 4; round += 1) {
    const { child, receipts, ended } = startSelling(folder, 5_000)
    await until(() => receipts().length > round, 'it sells')
    child.kill('SIGKILL')
    await ended
    printed.push(...receipts())
    const kept = salesIn(folder).map(({ id }) => id)
    expect(kept).toEqual(expect.arrayContaining(printed))
    // Each kill may fall between a sale and its receipt.
    expect(kept.length).toBeLessThanOrEqual(printed.length + round)
  }
})
