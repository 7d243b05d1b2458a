/** Real processes of a till that has no marketplace, and that die in the middle of their sales. */
import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { stripVTControlCharacters } from 'node:util'
import { afterAll, expect, it } from 'vitest'
import { assetPath } from '../../../platform/assets.ts'
import { Journal } from '../../../stores/journal.ts'
import { lamp, stockedTill } from '../../../stores/testing.ts'
import { mountFailingDisk } from '../../power-cut.ts'
import { until } from '../../until.ts'
import { need, needs } from '../../needs.ts'

const root = mkdtempSync(join(tmpdir(), 'agora-till-'))
const disk = mountFailingDisk()
afterAll(() => {
  disk?.unmount()
  rmSync(root, { recursive: true })
})

function stock(parent: string, name: string, own: number): string {
  const folder = join(parent, name)
  mkdirSync(folder)
  stockedTill(folder, { shelves: [{ ...lamp, own }] })
  return folder
}

/** A prompt that sells one unit after the other. */
function startSelling(folder: string, sales: number) {
  const words = [assetPath('dist/launcher/main.js'), 'till', '3', '--dir', folder, '--json']
  const child = spawn(process.execPath, words, { stdio: ['pipe', 'pipe', 'ignore'] })
  child.stdin.on('error', () => undefined).end('sell 2-1\n'.repeat(sales))
  let printed = ''
  child.stdout.setEncoding('utf8').on('data', (text) => {
    printed += text
  })
  const receipts = (): string[] =>
    [...printed.matchAll(/"id":"(\w+)".*\n/g)].map(([, id = '']) => id)
  return { child, receipts, ended: once(child, 'close') }
}

const salesIn = (folder: string) => new Journal(folder).read().pending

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

it('every printed receipt is there after kill -9, ten times in a row [T3]', async () => {
  const folder = stock(root, 'killed', 1_000_000)
  const printed: string[] = []
  for (let round = 1; round <= 10; round += 1) {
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

it(
  'every printed receipt is there after a power cut',
  needs(need('root and a loop device', disk !== undefined)),
  async () => {
    const folder = stock(disk?.path ?? '', 'till', 1_000_000)
    const { child, receipts, ended } = startSelling(folder, 50_000)
    await until(() => receipts().length > 50, 'it sells')
    child.kill('SIGKILL')
    await ended
    const after = join(disk?.cutPower() ?? '', 'till')
    expect(salesIn(after).map(({ id }) => id)).toEqual(expect.arrayContaining(receipts()))
    const next = startSelling(after, 1)
    await next.ended
    expect(next.receipts()).toHaveLength(1)
  },
)
