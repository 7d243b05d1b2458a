/** Nothing vanishes from the public surface. test/system/surface.test.ts checks the other parts. */
import { expect, it } from 'vitest'
import { packageRoot } from '../../platform/assets.ts'
import { parts } from './parts.ts'
import { advice, faultsOf } from './record.ts'

it.each(Object.entries(parts))('the surface is as recorded: %s', async (part, read) => {
  const facts = await read(packageRoot)
  expect(facts).not.toEqual([])
  const { vanished, unrecorded } = faultsOf(part, facts)
  expect.soft(vanished, advice.vanished).toEqual([])
  expect.soft(unrecorded, advice.unrecorded).toEqual([])
})
