import { PassThrough } from 'node:stream'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { own, plan } from '../../import/plan/testing.ts'
import { askAtTerminal } from './import-answers.ts'

// A seller who only presses Enter.
beforeEach(() => {
  const keyboard = Object.assign(new PassThrough(), { isTTY: true })
  keyboard.on('resume', () => setImmediate(() => keyboard.write('\r')))
  vi.spyOn(process, 'stdin', 'get').mockReturnValue(keyboard as never)
  for (const output of [process.stdout, process.stderr]) {
    vi.spyOn(output, 'write').mockReturnValue(true)
  }
})
afterEach(() => vi.restoreAllMocks())

it.each([
  ['open orders', 12, 4, 2, { subtractsOpenUnits: true }],
  ['an earlier quantity above the stock', 10, 4, 0, { isNewCount: false }],
  ['an earlier quantity below the stock', 10, 30, 0, { isNewCount: true }],
])('Enter takes the lower count for %s', async (_, inFile, warehouse, open, answers) => {
  const mug = own(1, 'Mug', { sku: 'M', quantity: warehouse, warehouse })
  const openUnits = new Map([[mug.id, open]])
  const { outcome } = await plan(`sku,quantity\nM,${inFile}`, [mug], { openUnits })
  expect(await askAtTerminal(outcome, {})).toEqual({ confirmed: [], ...answers })
})
