/** Real processes of a till that has no marketplace, and that die in the middle of their sales. */
import { spawnSync } from 'node:child_process'
import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { stripVTControlCharacters } from 'node:util'
import { expect, it } from 'vitest'
import { assetPath } from '../../../platform/assets.ts'
import { lamp, stockedTill } from '../../../till/testing.ts'
import { until } from '../../../platform/until.ts'
import { folderForAll } from '../../../platform/testing/temporary-folder.ts'
import { salesIn, startSelling, stock } from './till-process.ts'

const root = folderForAll()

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
