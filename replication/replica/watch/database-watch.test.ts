import { setImmediate as nextTurn } from 'node:timers/promises'
import { expect, test } from 'vitest'
import type { Clock } from '../../ports.ts'
import { DatabaseWatch } from './database-watch.ts'

/** A database that answers only when told, and a clock that goes on only when told. */
function open() {
  let nowMs = 0
  let busySinceMs: number | undefined
  let poll = (): void => undefined
  const asked: { resolve(): void; reject(error: Error): void }[] = []
  const clock: Clock = {
    nowMs: () => nowMs,
    nowUnixMs: () => nowMs,
    every: (_intervalMs, action) => {
      poll = action
      return { cancel: () => undefined }
    },
  }
  const watch = new DatabaseWatch({
    ask: () => new Promise<void>((resolve, reject) => void asked.push({ resolve, reject })),
    busyMs: () => nowMs - (busySinceMs ?? nowMs),
    clock,
  })
  return {
    watch,
    asked,
    work: (sinceMs: number | undefined) => {
      busySinceMs = sinceMs
    },
    /** Polls every 250 ms, or once after a pause. */
    async pass(durationMs: number, everyMs = 250): Promise<void> {
      for (const untilMs = nowMs + durationMs; nowMs < untilMs;) {
        nowMs += everyMs
        poll()
        await nextTurn()
      }
    },
  }
}

const outcomeOf = (call: Promise<unknown>) => call.catch((error: unknown) => error)

test('a database that does not answer ends calls under way, and refuses later ones', async () => {
  const { watch, asked, pass } = open()
  const call = outcomeOf(watch.answer(() => new Promise(() => undefined)))
  await pass(1_000)
  expect([watch.problem(), watch.status()]).toEqual([undefined, {}])
  await pass(250)
  expect(await call).toMatchObject({ code: 'UNAVAILABLE', definite: false })
  let begun = false
  const later = watch.answer(async () => {
    begun = true
  })
  expect(await outcomeOf(later)).toMatchObject({ code: 'UNAVAILABLE', definite: true })
  await pass(2_000)
  const reason = 'its database has not answered for 3 s'
  expect([begun, asked.length, watch.status()]).toEqual([false, 1, { writable: false, reason }])
  asked[0]?.resolve()
  await nextTurn()
  await pass(250)
  expect([watch.problem(), await watch.answer(async () => 'done')]).toEqual([undefined, 'done'])
})

test('a broken connection is no answer', async () => {
  const { watch, asked, pass } = open()
  for (let polls = 0; polls < 5; polls += 1) {
    await pass(250)
    asked.at(-1)?.reject(new Error('Connection terminated'))
    await nextTurn()
  }
  expect([asked.length, watch.problem()]).toEqual([5, expect.stringContaining('for 1 s')])
})

test('a write that does not end counts, too', async () => {
  const { watch, asked, pass, work } = open()
  const answering = async (): Promise<void> => {
    await pass(250)
    asked.at(-1)?.resolve()
    await nextTurn()
  }
  work(0)
  for (let polls = 0; polls < 4; polls += 1) await answering()
  expect(watch.problem()).toContain('for 1 s')
  work(undefined)
  await answering()
  expect(watch.problem()).toBeUndefined()
})

test('a pause of this process says nothing about the database', async () => {
  const { watch, asked, pass } = open()
  await pass(250)
  await pass(60_000, 60_000)
  expect(watch.problem()).toBeUndefined()
  asked[0]?.resolve()
  await nextTurn()
  await pass(250)
  expect(watch.problem()).toBeUndefined()
})

test('a write that was under way during a pause of this process gets its full time', async () => {
  const { watch, pass, work } = open()
  work(0)
  await pass(2_000, 2_000)
  await pass(750)
  expect(watch.problem()).toBeUndefined()
  await pass(250)
  expect(watch.problem()).toContain('for 1 s')
})

test('a process that is late for every poll still notices that its database answers again', async () => {
  const { watch, asked, pass } = open()
  await pass(1_250)
  expect(watch.problem()).toContain('for 1 s')
  await pass(1_000, 1_000)
  expect(watch.problem()).toContain('for 1 s')
  asked[0]?.resolve()
  await nextTurn()
  await pass(1_000, 1_000)
  expect(watch.problem()).toBeUndefined()
})
