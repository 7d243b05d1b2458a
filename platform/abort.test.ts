import { setImmediate as nextTurn } from 'node:timers/promises'
import { expect, it } from 'vitest'
import { anySignal } from './abort.ts'
import { collectGarbage } from './testing/garbage.ts'

it('a combined signal keeps its sources from the garbage collector', async () => {
  const sources = [AbortSignal.timeout(3_600_000), new AbortController().signal].map(
    (source) => new WeakRef(source),
  )
  const signal = anySignal(...sources.flatMap((source) => source.deref() ?? []))
  // Until the end of this turn, a WeakRef holds its target.
  await nextTurn()
  collectGarbage()
  expect(sources.map((source) => source.deref()?.aborted)).toEqual([false, false])
  expect(signal.aborted).toBe(false)
})

it('a combined signal has the reason of the source that aborts first', () => {
  const [first, second] = [new AbortController(), new AbortController()]
  const signal = anySignal(second.signal, first.signal)
  first.abort('first')
  second.abort('second')
  expect(signal.reason).toBe('first')
})
