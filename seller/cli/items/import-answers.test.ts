import { expect, it, vi } from 'vitest'
import { own, plan } from '../../import/plan/testing.ts'
import { askAtTerminal } from './import-answers.ts'

// A seller who only presses Enter.
vi.mock('@inquirer/prompts', () => ({ confirm: (asked: { default: boolean }) => asked.default }))
vi.mock('./import-outcome.ts', () => ({ sayFinding() {} }))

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
