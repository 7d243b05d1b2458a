import { describe, expect, it } from 'vitest'
import { InvariantError } from '../../../common/assert.ts'
import { defaultSequencerConfig } from '../config.ts'
import { decodeEntry, encodeEntry } from './disk-format.ts'
import type { SequenceMessage } from '../wire/message.ts'
import { runOf } from '../wire/message.ts'
import { RequestPool } from '../ordering/request-pool.ts'
import { SenderOrder } from '../ordering/sender-order.ts'
import { SequenceLog } from './sequence-log.ts'
import type { GlobalSequence } from '../view.ts'
import { viewId, viewOf, requestId } from '../view.fixture.ts'

const view = viewOf([0, 1, 2])

function sequence(k: number, first: number, count = 1): SequenceMessage {
  return {
    viewId: view.id,
    globalSequence: k as GlobalSequence,
    names: [runOf(requestId(first), count)],
  }
}

function create() {
  const pool = new RequestPool(defaultSequencerConfig)
  const log = new SequenceLog({
    pool,
    order: new SenderOrder(),
    lastTrimmed: -1 as GlobalSequence,
    trimmedView: undefined,
    sequenceWindow: 4,
  })
  const hold = (localSequence: number): void => {
    pool.hold(requestId(localSequence), Buffer.from(`request ${localSequence}`))
    log.requestHeld(requestId(localSequence))
  }
  return { pool, log, hold }
}

function orderAfter(next: number): SenderOrder {
  const order = new SenderOrder()
  order.add(runOf(requestId(0), next))
  return order
}

describe('the sequence log', () => {
  it('takes sequence messages in any order, and knows what is missing', () => {
    const { log, hold } = create()
    hold(0)
    expect(log.offer(sequence(2, 2))).toBe(true)
    expect(log.orderedUpTo).toBe(-1)
    expect(log.missingSequences(3 as GlobalSequence, 10)).toEqual([0, 1, 3])
    log.offer(sequence(0, 0))
    log.offer(sequence(1, 1))
    expect([log.orderedUpTo, log.completeUpTo]).toEqual([2, 0])
    expect(log.missingRequests(10)).toEqual([
      { id: requestId(1), k: 1 },
      { id: requestId(2), k: 2 },
    ])
    hold(2)
    expect(log.completeUpTo).toBe(0)
    hold(1)
    expect(log.completeUpTo).toBe(2)
  })

  it('moves receivedUpTo only once the write is durable', () => {
    const { log, hold } = create()
    hold(0)
    hold(1)
    log.offer(sequence(0, 0))
    expect(log.takeUnpersisted(1_000)).toHaveLength(1)
    log.offer(sequence(1, 1))
    expect([log.receivedUpTo, log.persistingUpTo, log.completeUpTo]).toEqual([-1, 0, 1])
    log.persisted()
    expect(log.receivedUpTo).toBe(0)
    expect(log.takeUnpersisted(1_000)).toHaveLength(1)
  })

  it('writes large entries one at a time', () => {
    const { log, hold } = create()
    for (const one of [0, 1]) hold(one)
    for (const one of [0, 1]) log.offer(sequence(one, one))
    expect(log.takeUnpersisted(1)).toHaveLength(1)
    log.persisted()
    expect(log.takeUnpersisted(1)).toHaveLength(1)
  })

  it('drops repetitions, entries too far ahead, and trimmed entries', () => {
    const { log, hold } = create()
    hold(0)
    expect(log.offer(sequence(4, 4))).toBe(false)
    log.offer(sequence(0, 0))
    expect(log.offer(sequence(0, 0))).toBe(false)
    log.takeUnpersisted(1_000)
    log.persisted()
    expect(log.trim(0 as GlobalSequence)).toEqual([runOf(requestId(0), 1)])
    expect(log.offer(sequence(0, 0))).toBe(false)
    expect(log.size).toBe(0)
  })

  it('fails on a different sequence message for the same entry', () => {
    const { log } = create()
    log.offer(sequence(1, 1))
    expect(() => log.offer(sequence(1, 1, 2))).toThrow(InvariantError)
  })

  it('fails on a sequence message that breaks the order of a sender', () => {
    const { log } = create()
    log.offer(sequence(0, 0))
    expect(() => log.offer(sequence(1, 2))).toThrow(InvariantError)
    expect(() => create().log.offer(sequence(0, 1))).toThrow(InvariantError)
  })

  it('forgets everything after a cut, and accepts other entries there', () => {
    const { log, pool, hold } = create()
    for (const one of [0, 1, 2]) hold(one)
    for (const one of [0, 1]) log.offer(sequence(one, one))
    log.takeUnpersisted(1_000)
    log.persisted()
    log.offer(sequence(2, 2))
    log.cutTo(0 as GlobalSequence, { upTo: 0 as GlobalSequence, order: orderAfter(1) })
    expect([log.receivedUpTo, log.completeUpTo, log.orderedUpTo]).toEqual([0, 0, 0])
    expect([0, 1, 2].map((one) => pool.has(requestId(one)))).toEqual([true, false, false])
    hold(1)
    expect(log.offer({ ...sequence(1, 1), viewId: viewId(2) })).toBe(true)
    expect(log.completeUpTo).toBe(1)
    expect(log.extent().runs).toEqual([{ viewId: view.id, first: 0 }])
    expect(log.extent(1 as GlobalSequence).runs).toEqual([
      { viewId: view.id, first: 0 },
      { viewId: viewId(2), first: 1 },
    ])
  })

  it('is never cut before the last delivered entry', () => {
    const { log, hold } = create()
    hold(0)
    log.offer(sequence(0, 0))
    const delivered = { upTo: 0 as GlobalSequence, order: orderAfter(1) }
    expect(() => log.cutTo(-1 as GlobalSequence, delivered)).toThrow(InvariantError)
  })

  it('remembers which view assigned the last trimmed entry', () => {
    const { log, hold } = create()
    for (const one of [0, 1]) {
      hold(one)
      log.offer({ ...sequence(one, one), viewId: viewId(one + 1) })
    }
    log.takeUnpersisted(1_000)
    log.persisted()
    log.trim(1 as GlobalSequence)
    const runs = [{ viewId: viewId(2), first: 1 }]
    expect(log.extent()).toEqual({ firstRetained: 2, receivedUpTo: 1, runs })
  })

  it('knows which entries exceed a size limit', () => {
    const { log, hold } = create()
    for (const one of [0, 1, 2]) {
      hold(one)
      log.offer(sequence(one, one))
    }
    log.takeUnpersisted(1_000)
    log.persisted()
    const each = Buffer.from('request 0').length
    expect(log.beyondBytes(3 * each)).toBe(-1)
    expect(log.beyondBytes(2 * each)).toBe(0)
    expect(log.beyondBytes(0)).toBe(2)
  })

  it('continues from its stored entries after a restart', () => {
    const before = create()
    for (const one of [0, 1]) {
      before.hold(one)
      before.log.offer(sequence(one, one))
    }
    const stored = before.log.takeUnpersisted(1_000).map(encodeEntry)
    const { log, pool } = create()
    log.restore(stored.map(decodeEntry), -1 as GlobalSequence)
    expect([log.receivedUpTo, log.orderedUpTo]).toEqual([1, 1])
    expect(pool.payload(requestId(1))).toEqual(new Uint8Array(Buffer.from('request 1')))
    expect(log.order.next(requestId(0).sender, requestId(0).incarnation)).toBe(2)
    expect(log.offer(sequence(2, 2))).toBe(true)
  })
})
