import { describe, expect, it } from 'vitest'
import { seededRandom } from '../../../common/random.ts'
import { sourceInView } from './sources.ts'
import { request, sequence, createPeers, view } from '../ordering/peers.fixture.ts'
import type { Missing } from './repair.ts'
import type { GlobalSequence, Incarnation } from '../view.ts'

function create() {
  const { peers, hear } = createPeers()
  let now = 1
  const sourceOf = sourceInView({
    view,
    peers,
    random: seededRandom(3),
    isHeard: (peer) => peers.isHeard(peer, now, 200),
  })
  const pass = (ticks: number): void => {
    now += ticks
  }
  /** Of many attempts after the first. */
  const later = (missing: Missing): Set<number | undefined> =>
    new Set(Array.from({ length: 50 }, (_, attempt) => sourceOf(missing, attempt + 1)))
  return { sourceOf, hear, pass, later }
}

function named(sender: number, of?: Incarnation): Missing {
  const k = 7 as GlobalSequence
  return { kind: 'namedRequest', id: request(sender, 5, of), k, isSent: true }
}

describe('the member to ask for something missing', () => {
  it('is the sequencer of an entry, then a member that has it durably', () => {
    const { sourceOf, hear, later } = create()
    hear(3, { highestSeen: 7 as GlobalSequence })
    hear(4, { receivedUpTo: 7 as GlobalSequence })
    expect(sourceOf(sequence(7), 0)).toBe(2)
    expect(later(sequence(7))).toEqual(new Set([4]))
  })

  it('is a member that has seen the entry, if nobody has it durably', () => {
    const { hear, later } = create()
    hear(3, { highestSeen: 7 as GlobalSequence })
    expect(later(sequence(7))).toEqual(new Set([3]))
  })

  it('is the sequencer again, if nobody else has the entry', () => {
    expect(create().later(sequence(7))).toEqual(new Set([2]))
  })

  it('is not a silent sequencer', () => {
    const { sourceOf, hear, pass } = create()
    pass(500)
    hear(3, { receivedUpTo: 7 as GlobalSequence }, 500)
    expect(sourceOf(sequence(7), 0)).toBe(3)
  })

  it('is the sender of a request, or the sequencer if the sender has restarted', () => {
    const { sourceOf } = create()
    expect(sourceOf(named(3), 0)).toBe(3)
    expect(sourceOf(named(3, 7 as Incarnation), 0)).toBe(2)
  })

  it('is always the sender, for a request that no entry names', () => {
    const { hear, later } = create()
    hear(4, { receivedUpTo: 100 as GlobalSequence })
    expect(later({ kind: 'request', id: request(3, 5), isSent: true })).toEqual(new Set([3]))
  })
})
