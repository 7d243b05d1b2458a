import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { Admission, type Entrant } from './admission.ts'

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['performance', 'setInterval', 'clearInterval'] })
})
afterEach(() => {
  vi.useRealTimers()
})

/** A server whose groups answer its requests in order, `perSecond` of them, none before `leastMs`. */
function serverOf({ perSecond = 0, leastMs = 10, isBusy = false }) {
  const admission = new Admission(2_000, undefined, () => isBusy)
  const working: { entrant: Entrant; sinceMs: number; onAnswer(): void }[] = []
  const seen = { refused: 0, tookMs: [] as number[] }
  let credit = 0
  const ask = (address = 'a', then = (): void => undefined): Entrant => {
    const sentAtMs = performance.now()
    const onAnswer = (): void => {
      seen.tookMs.push(performance.now() - sentAtMs)
      then()
    }
    const entrant: Entrant = {
      address,
      begin: () => void working.push({ entrant, sinceMs: performance.now(), onAnswer }),
      refuse: () => {
        seen.refused += 1
      },
    }
    admission.enter(entrant)
    return entrant
  }
  /** Returns what has happened meanwhile. `eachStep` is called every 10 ms. */
  const pass = (durationMs: number, eachStep = (): void => undefined) => {
    Object.assign(seen, { refused: 0, tookMs: [] })
    for (let passedMs = 0; passedMs < durationMs; passedMs += 10) {
      eachStep()
      vi.advanceTimersByTime(10)
      for (credit = (credit % 1) + perSecond / 100; credit >= 1; credit -= 1) {
        const [first] = working
        if (first === undefined || performance.now() - first.sinceMs < leastMs) break
        working.shift()
        admission.finish(first.entrant)
        first.onAnswer()
      }
    }
    const { refused, tookMs } = seen
    return { refused, answered: tookMs.length, longestMs: Math.max(0, ...tookMs) }
  }
  let addresses = 0
  /** Each from another address. */
  const crowd = (count: number) => (): void => {
    for (let n = 0; n < count; n += 1) ask(String(addresses++))
  }
  return { admission, working, ask, pass, crowd }
}

it('serves at its full rate under five times the load, and is as quick as before afterwards', () => {
  const { admission, pass, crowd } = serverOf({ perSecond: 200 })
  pass(3_000, crowd(10))
  const overloaded = pass(5_000, crowd(10))
  expect(overloaded).toMatchObject({ answered: 1_000, refused: 4_000 })
  expect(overloaded.longestMs).toBeLessThan(700)
  pass(2_000, crowd(1))
  expect(pass(1_000, crowd(1))).toEqual({ refused: 0, answered: 100, longestMs: 10 })
  // Refused clients return for three seconds.
  expect(admission.isShedding).toBe(true)
  pass(1_100)
  expect([admission.isShedding, admission.size, vi.getTimerCount()]).toEqual([false, 0, 0])
})

it('begins half as many while it sheds, but only if it is short of processor time', () => {
  const begun = (isBusy: boolean, eachStep: number): number => {
    const { working, pass, crowd } = serverOf({ perSecond: 50, isBusy })
    pass(eachStep === 1 ? 1_500 : 5_000, crowd(eachStep))
    return working.length
  }
  expect([begun(true, 10), begun(false, 10), begun(true, 1)]).toEqual([24, 48, 48])
})

it('refuses none of 200 clients that wait for their answers, also on a slow machine', () => {
  const { ask, pass } = serverOf({ perSecond: 100 })
  const again = (): void => void ask('a', again)
  for (let client = 0; client < 200; client += 1) again()
  expect(pass(10_000)).toMatchObject({ refused: 0, answered: 1_000 })
})

it('works on more requests at once where they are slow only because of distance', () => {
  const { pass, crowd } = serverOf({ perSecond: 5_000, leastMs: 100 })
  expect(pass(2_000, crowd(15)).refused).toBe(0)
  expect(pass(1_000, crowd(15))).toEqual({ refused: 0, answered: 1_500, longestMs: 100 })
})

it('gets no more places from requests that are answered at once', () => {
  const { admission, working, ask } = serverOf({ perSecond: 0 })
  for (let n = 0; n < 1_000; n += 1) admission.finish(ask())
  working.length = 0
  for (let n = 0; n < 100; n += 1) ask()
  expect(working).toHaveLength(48)
})

it('serves another address at once while one floods', () => {
  const { ask, pass } = serverOf({ perSecond: 200 })
  const flood = (): void => {
    for (let n = 0; n < 10; n += 1) ask('flood')
  }
  expect(pass(3_000, flood).refused).toBeGreaterThan(0)
  const answered = vi.fn()
  for (let n = 0; n < 6; n += 1) ask('b', answered)
  pass(400, flood)
  expect(answered).toHaveBeenCalledTimes(6)
})

it('never begins a request whose client has gone, and counts work that goes on without one', () => {
  const { admission, working, ask } = serverOf({ perSecond: 0 })
  const begun = Array.from({ length: 48 }, () => ask())
  const [gone, staying] = [ask(), ask()]
  for (const entrant of [gone, ...begun]) admission.abandon(entrant)
  expect(working).toHaveLength(48)
  for (const entrant of begun) admission.finish(entrant)
  expect(working.slice(48).map(({ entrant }) => entrant)).toEqual([staying])
})

it('lets nobody wait for places whose requests have never finished', () => {
  const { admission, working, ask, pass } = serverOf({ perSecond: 0 })
  for (let n = 0; n < 48; n += 1) admission.abandon(ask())
  pass(2_000)
  ask()
  expect(working).toHaveLength(49)
})

it('sheds load when a client gives up after a long wait', () => {
  const { admission, ask, pass } = serverOf({ perSecond: 0 })
  for (let n = 0; n < 48; n += 1) ask()
  const [hasty, patient] = [ask(), ask()]
  admission.abandon(hasty)
  pass(1_500)
  expect(admission.isShedding).toBe(false)
  admission.abandon(patient)
  expect(admission.isShedding).toBe(true)
})

it('lets others pass requests that hang, and refuses those that have waited for four seconds', () => {
  const { working, ask, pass } = serverOf({ perSecond: 0 })
  for (let n = 0; n < 150; n += 1) ask()
  expect([pass(2_000).refused, working.length]).toEqual([0, 96])
  expect([pass(2_100).refused, working.length]).toEqual([6, 144])
})
