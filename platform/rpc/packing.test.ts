import { setImmediate as nextTurn } from 'node:timers/promises'
import { expect, it } from 'vitest'
import { Packer } from './packing.ts'

type Message = { id: number; more?: Message[] }

it('collects what comes while a message is being written, however many turns that takes', async () => {
  const written: number[][] = []
  let endWrite = (): void => undefined
  const packer = new Packer<Message>(({ id, more = [] }, onWritten) => {
    written.push([id, ...more.map((one) => one.id)])
    endWrite = onWritten
  })
  for (const id of [0, 1, 2]) {
    packer.add({ id }, 10)
    await nextTurn()
  }
  endWrite()
  expect(written).toEqual([[0], [1, 2]])
})

it('packs small messages, and sends a large one alone', async () => {
  const written: number[][] = []
  const packer = new Packer<Message>(({ id, more = [] }, onWritten) => {
    written.push([id, ...more.map((one) => one.id)])
    onWritten()
  })
  for (const [id, sizeBytes] of [10, 10, 4_000_000, 10].entries()) packer.add({ id }, sizeBytes)
  await nextTurn()
  expect(written).toEqual([[0, 1], [2], [3]])
})
