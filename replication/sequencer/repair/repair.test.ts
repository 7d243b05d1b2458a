import { describe, expect, it } from 'vitest'
import { memberId } from '../../../common/member.ts'
import { seededRandom } from '../../../common/random.ts'
import { defaultSequencerConfig } from '../config.ts'
import { incarnation, request, sequence } from '../ordering/peers.fixture.ts'
import { type DueRequest, type Missing, Repair, zeroRepairCounters } from './repair.ts'
import type { GlobalSequence } from '../view.ts'

const config = {
  ...defaultSequencerConfig,
  repairMinMs: 1,
  repairMaxMs: 20,
  repairBackoffMaxMs: 100,
}
/** How often the test calls. */
const stepMs = 0.1

function create() {
  const counters = zeroRepairCounters()
  const sourceOf = () => memberId(2)
  const repair = new Repair({ sourceOf, random: seededRandom(3), config, counters })
  let nowMs = 0
  /** Calls again and again for `ms`. Returns the requests, with the time of each. */
  const run = (missing: readonly Missing[], ms: number): (DueRequest & { at: number })[] => {
    const asks: (DueRequest & { at: number })[] = []
    for (const endMs = nowMs + ms; nowMs < endMs; nowMs += stepMs) {
      for (const ask of repair.dueRequests(missing, nowMs)) asks.push({ ...ask, at: nowMs })
    }
    return asks
  }
  /** Entry k is lost; each request for it is answered after `answerMs`. */
  const lose = (k: number, answerMs: number): void => {
    const asks = run([sequence(k)], answerMs)
    run([], stepMs)
    for (const _ of asks.slice(1)) repair.sequenceRepeated(k as GlobalSequence)
  }
  return { repair, counters, run, lose }
}

function times(asks: readonly { at: number }[]): number[] {
  return asks.map(({ at }) => at)
}

function gaps(at: readonly number[]): number[] {
  return at.slice(1).map((ms, place) => ms - (at[place] ?? 0))
}

describe('the first request', () => {
  it('is made at once if the original sender has reported the entry', () => {
    expect(times(create().run([sequence(7)], 0.5))).toEqual([0])
  })

  it('waits for the timeout if only others have reported it: it may be on its way', () => {
    const { run, lose } = create()
    for (let k = 0; k < 50; k += 1) lose(k, 3)
    expect(run([sequence(100, false)], 2)).toEqual([])
    expect(run([sequence(100, false)], 3)).toHaveLength(1)
  })

  it('is made as soon as the original sender reports it, too', () => {
    const { run } = create()
    expect(run([sequence(7, false)], 0.5)).toEqual([])
    expect(run([sequence(7)], 0.2)).toHaveLength(1)
  })

  it('waits longer if datagrams overtake each other', () => {
    const { repair, counters, run, lose } = create()
    for (let k = 0; k < 4; k += 1) {
      lose(k, 2)
      repair.sequenceRepeated(k as GlobalSequence)
    }
    expect(counters.unneeded).toBe(4)
    expect(run([sequence(100)], 1.5)).toEqual([])
    expect(run([sequence(100)], 1)).toHaveLength(1)
  })
})

describe('a repeated request', () => {
  it('comes soon at first, then later each time, up to a limit', () => {
    const waits = gaps(times(create().run([sequence(7)], 2_000)))
    expect(waits[0]).toBeLessThan(10)
    expect(Math.max(...waits)).toBeLessThan(100 * 1.25 + 1)
    expect(waits.at(-1)).toBeGreaterThan(99)
  })

  it('follows measured round trips', () => {
    const secondAskAfter = (answerMs: number): number => {
      const { run, lose } = create()
      for (let k = 0; k < 50; k += 1) lose(k, answerMs)
      return gaps(times(run([sequence(100)], 100)))[0] ?? 0
    }
    expect(secondAskAfter(0.3)).toBeLessThan(2)
    expect(secondAskAfter(8)).toBeGreaterThan(8)
    expect(secondAskAfter(8)).toBeLessThan(14)
  })

  it('is not made on a long path, once two answers have been timed', () => {
    const { counters, lose } = create()
    for (let k = 0; k < 2; k += 1) lose(k, 60)
    const { asked } = counters
    for (let k = 2; k < 12; k += 1) lose(k, 60 + k)
    expect(counters.asked - asked).toBe(10)
  })

  it('comes within a limit if only some answers are slow', () => {
    const { run, lose } = create()
    for (let k = 0; k < 50; k += 1) lose(k, k % 5 === 0 ? 0.3 : 60)
    expect(gaps(times(run([sequence(100)], 100)))[0]).toBeLessThan(20 * 1.25 + 1)
  })

  it('adapts to a slower path by repetitions that were not needed', () => {
    const { counters, run, lose } = create()
    for (let k = 0; k < 50; k += 1) lose(k, 0.3)
    expect(counters.unneeded).toBe(0)
    for (let k = 50; k < 80; k += 1) lose(k, 10)
    expect(counters.unneeded).toBeGreaterThan(0)
    expect(counters.unneeded).toBeLessThan(10)
    expect(gaps(times(run([sequence(100)], 100)))[0]).toBeGreaterThan(10)
  })
})

describe('a retransmit request', () => {
  it('asks one member for everything in one datagram, with consecutive ids as runs', () => {
    const missing = [5, 6, 7, 8].map(
      (local): Missing => ({ kind: 'request', id: request(3, local), isSent: true }),
    )
    const asks = create().run([...missing, sequence(3), sequence(8)], stepMs)
    expect(asks).toHaveLength(1)
    expect(asks[0]?.part).toEqual({
      kind: 'retransmitRequest',
      sequences: [
        { first: 3, count: 1 },
        { first: 8, count: 1 },
      ],
      requests: [{ sender: 3, incarnation, first: 5, count: 4 }],
    })
  })

  it('lists no more than a datagram may; the rest follows', () => {
    const missing = Array.from(
      { length: 100 },
      (_, place): Missing => ({ kind: 'request', id: request(3, place * 2), isSent: true }),
    )
    const { counters, run } = create()
    const asks = run(missing, 2 * stepMs)
    expect(asks.map(({ part }) => part.requests.length)).toEqual([64, 36])
    expect(counters.asked).toBe(100)
  })
})

describe('the time of the next call', () => {
  it('is when a request is due, and never if nothing is missing', () => {
    const { repair, run } = create()
    expect(repair.dueAtMs).toBe(Infinity)
    run([sequence(7)], stepMs)
    expect(repair.dueAtMs).toBeGreaterThan(stepMs)
    run([], stepMs)
    expect(repair.dueAtMs).toBe(Infinity)
  })
})
