import { describe, expect, it } from 'vitest'
import { memberId } from '../../../common/member.ts'
import { Retransmitter } from './retransmit.ts'
import { defaultSequencerConfig } from '../config.ts'
import type { Part, RetransmitRequestPart, SequenceMessage } from '../wire/message.ts'
import { runOf } from '../wire/message.ts'
import { zeroRepairCounters } from './repair.ts'
import { RequestPool } from '../ordering/request-pool.ts'
import type { GlobalSequence } from '../view.ts'
import { viewOf, requestId } from '../view.fixture.ts'

const view = viewOf([0, 1, 2])

const request: RetransmitRequestPart = {
  kind: 'retransmitRequest',
  sequences: [{ first: 0 as GlobalSequence, count: 3 }],
  requests: [runOf(requestId(0), 3)],
}

function create(retransmitMaxBytes = 10_000) {
  const pool = new RequestPool(defaultSequencerConfig)
  for (const local of [0, 1]) pool.hold(requestId(local), new Uint8Array(100))
  const sequence = (k: GlobalSequence): SequenceMessage => ({
    viewId: view.id,
    globalSequence: k,
    names: [runOf(requestId(k), 1)],
  })
  const log = { get: (k: GlobalSequence) => (k < 2 ? sequence(k) : undefined) }
  const counters = zeroRepairCounters()
  const config = { repairMinMs: 2, retransmitMaxBytes }
  const retransmitter = new Retransmitter({ log, pool, config, counters })
  /** What member `to` gets. */
  const ask = (to: number, nowMs: number): readonly Part[] => {
    retransmitter.request(memberId(to), request)
    return retransmitter.takeAnswers(nowMs).flatMap(({ parts }) => parts)
  }
  return { retransmitter, ask, counters }
}

describe('the answers to retransmit requests', () => {
  it('contain what is held, requests before the sequence messages that name them', () => {
    const kinds = create()
      .ask(2, 1)
      .map((part) => part.kind)
    expect(kinds).toEqual(['request', 'request', 'sequence', 'sequence'])
  })

  it('are not repeated to the same member at once, but to others, and later', () => {
    const { ask, counters } = create()
    expect(ask(2, 1)).toHaveLength(4)
    expect(ask(2, 1.5)).toHaveLength(0)
    expect(ask(0, 1.5)).toHaveLength(4)
    expect(ask(2, 2.1)).toHaveLength(4)
    expect(counters).toMatchObject({ answered: 12, suppressed: 4 })
  })

  it('are sent once if the same request came twice', () => {
    const { retransmitter } = create()
    retransmitter.request(memberId(2), request)
    retransmitter.request(memberId(2), request)
    expect(retransmitter.takeAnswers(1)).toHaveLength(1)
    expect(retransmitter.takeAnswers(1)).toHaveLength(0)
  })

  it('are a status alone if nothing else was asked for', () => {
    const { retransmitter } = create()
    retransmitter.request(memberId(2), { kind: 'retransmitRequest', sequences: [], requests: [] })
    expect(retransmitter.takeAnswers(1)).toEqual([{ to: 2, parts: [] }])
  })

  it('are limited per member and tick, and continue in the next tick', () => {
    const { retransmitter, ask } = create(150)
    expect(ask(2, 1)).toHaveLength(2)
    expect(ask(2, 3)).toHaveLength(0)
    retransmitter.tick()
    expect(ask(2, 5)).toHaveLength(2)
  })
})
