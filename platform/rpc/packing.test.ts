import { setImmediate as nextTurn } from 'node:timers/promises'
import { expect, it } from 'vitest'
import { Packer } from './packing.ts'

type Message = { id: number; more?: Message[] }

it.each([
  [true, [[0, 1], [2], [3]]],
  [false, [[0], [1], [2], [3]]],
])('packs small messages if the receiver understands it: %s', async (isUnderstood, expected) => {
  const written: number[][] = []
  const packer = new Packer<Message>(({ id, more = [] }) =>
    written.push([id, ...more.map((one) => one.id)]),
  )
  packer.isUnderstood = isUnderstood
  for (const [id, sizeBytes] of [10, 10, 4_000_000, 10].entries()) packer.add({ id }, sizeBytes)
  await nextTurn()
  expect(written).toEqual(expected)
})
