import { setImmediate as nextTurn } from 'node:timers/promises'
import { expect, test } from 'vitest'
import type { AppError } from '../../common/errors.ts'
import { CostlyCalls } from './costly-calls.ts'

const later = (ms = 600_000) => ({ atUnixMs: Date.now() + ms })

/** Reads that end only when told, the oldest first. */
function open(options: { runningMax: number; waitMaxMs?: number }) {
  let nowMs = 0
  const reads = new CostlyCalls({ waitMaxMs: 600_000, nowMs: () => nowMs, ...options })
  const running: { name: string; end: () => void }[] = []
  const begun: string[] = []
  return {
    begun,
    read(address: string, accountId = 1, deadline = later()) {
      const name = `${address}${accountId}`
      const read = () => {
        begun.push(name)
        return new Promise<string>((end) => running.push({ name, end: () => end(name) }))
      }
      const result = reads.run({ address, accountId }, deadline, read)
      return result.catch(({ code, definite }: AppError) => `${code} ${definite}`)
    },
    async endFirst(afterMs = 100): Promise<void> {
      nowMs += afterMs
      running.shift()?.end()
      await nextTurn()
    },
  }
}

test('an address that asks for hundreds leaves a place for others', async () => {
  const { read, begun } = open({ runningMax: 3 })
  for (let count = 0; count < 100; count += 1) void read('a')
  void read('b')
  void read('c')
  await nextTurn()
  expect(begun).toEqual(['a1', 'a1', 'b1'])
})

test('addresses share the time', async () => {
  const { read, begun, endFirst } = open({ runningMax: 2 })
  for (const address of ['a', 'b']) {
    for (let count = 0; count < 50; count += 1) void read(address)
  }
  await endFirst()
  void read('c')
  for (let count = 0; count < 3; count += 1) await endFirst()
  expect(begun.indexOf('c1')).toBeLessThan(5)
  expect(begun.filter((name) => name === 'a1').length).toBeGreaterThan(1)
  expect(begun.filter((name) => name === 'b1').length).toBeGreaterThan(1)
})

test('behind one address, an account that asks for little is next', async () => {
  const { read, begun, endFirst } = open({ runningMax: 2 })
  for (const account of [1, 2, 3, 4]) {
    for (let count = 0; count < 50; count += 1) void read('a', account)
  }
  for (let count = 0; count < 8; count += 1) await endFirst(1_000)
  for (let search = 0; search < 3; search += 1) {
    void read('a', 5)
    await endFirst(1_000)
    expect(begun.at(-1)).toBe('a5')
    await endFirst(50)
  }
  expect(new Set(begun)).toEqual(new Set(['a1', 'a2', 'a3', 'a4', 'a5']))
})

test('a read that fails makes room for the next', async () => {
  const reads = new CostlyCalls({ runningMax: 2 })
  const client = { address: 'a', accountId: 1 }
  for (let count = 0; count < 5; count += 1) {
    const failing = reads.run(client, later(), () => Promise.reject(new Error('no')))
    await expect(failing).rejects.toThrow('no')
  }
  expect(await reads.run(client, later(), async () => 'found')).toBe('found')
})

test('whoever waits for itself is told so, and whoever waits for others may ask elsewhere', async () => {
  const { read } = open({ runningMax: 2, waitMaxMs: 5 })
  void read('a')
  void read('b')
  expect(await read('a')).toBe('RATE_LIMITED true')
  expect(await read('c')).toBe('OVERLOADED true')
})

test('an account with one read is not blamed for the others at its address', async () => {
  const { read } = open({ runningMax: 3, waitMaxMs: 5 })
  void read('a', 1)
  void read('a', 1)
  expect(await read('a', 2)).toBe('OVERLOADED true')
  expect(await read('a', 1)).toBe('RATE_LIMITED true')
})

test('nobody waits beyond the deadline', async () => {
  const { read, begun, endFirst } = open({ runningMax: 2 })
  void read('a')
  void read('b')
  expect(await read('c', 1, later(5))).toBe('OVERLOADED true')
  await endFirst()
  expect(begun).toEqual(['a1', 'b1'])
})

test('the number of reads that wait is bounded, for each address and for all', async () => {
  const { read } = open({ runningMax: 2 })
  const outcomes: string[] = []
  const ask = (address: string) => void read(address).then((outcome) => outcomes.push(outcome))
  for (let count = 0; count < 202; count += 1) ask('a')
  await nextTurn()
  expect(outcomes).toEqual(['RATE_LIMITED true'])
  for (const address of ['b', 'c', 'd', 'e']) {
    for (let count = 0; count < 200; count += 1) ask(address)
  }
  ask('f')
  ask('f')
  await nextTurn()
  expect(outcomes.slice(1)).toEqual(['OVERLOADED true'])
})
