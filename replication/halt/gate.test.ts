/** One replica: where it halts, what it promises, and how a verdict lets it go on. */
import { describe, expect, it } from 'vitest'
import { silent } from '../../platform/testing/log.ts'
import { stateOf } from '../driver/driver.fixture.ts'
import { ManualClock, pending } from '../driver/manual-clock.fixture.ts'
import type { Promised } from './halt.ts'
import { commandOf, HaltingReplica, promiseOf, verdictOn } from './replica.fixture.ts'
import { decide, prepare } from './service.ts'
import { retryHalted, withdrawAbandoned } from './watch.ts'

const late = () => ({ atUnixMs: Date.now() + 3_600_000 })
const proposed = ({ journal }: HaltingReplica) =>
  journal.filter((line) => line.startsWith('propose'))

describe('a bug', () => {
  it('halts the replica at its entry, after the indexes before it', async () => {
    const replica = new HaltingReplica()
    await replica.deliver('a', 'b', ['c', 'poison'], 'd')
    expect([replica.applied, replica.fatal]).toEqual([['a', 'b'], []])
    expect(replica.log.status()).toMatchObject({
      writable: false,
      appliedIndex: 2,
      reason: expect.stringMatching(/3\.2 \(poison\): a bug.*\.\/agora refuse products 3\.2/),
    })
  })

  it('fails the calls that wait and refuses new ones, but lets the protocol go on', async () => {
    const replica = new HaltingReplica()
    const { log } = replica
    const waiting = [log.submit(commandOf('a'), late()), log.barrier(late())].map((call) =>
      call.catch((error: unknown) => error),
    )
    await replica.deliver('poison')
    const halt = (definite: boolean) => ({ definite, details: { halted: true } })
    expect(await Promise.all(waiting)).toMatchObject([halt(false), halt(true)])
    await expect(log.submit(commandOf('b'), late())).rejects.toMatchObject(halt(true))
    await expect(log.barrier(late())).rejects.toMatchObject(halt(true))
    await replica.deliver('c', 'd')
    expect(replica.journal).toContain('advance halted 3')
  })

  it('is never skipped by time, or by a verdict on another entry', async () => {
    const replica = new HaltingReplica()
    await replica.deliver(['poison', 'a'], verdictOn(promiseOf(1, 1), true))
    replica.clock.pass(60_000)
    await replica.deliver('b')
    expect(replica.applied).toEqual([])
  })
})

describe('a verdict', () => {
  it('refuses one command of an index, and the replica halts at the next bug', async () => {
    const replica = new HaltingReplica()
    await replica.deliver(['a', 'poison', 'b', 'poison'], 'c', verdictOn(promiseOf(1, 1), true))
    expect([replica.applied, replica.gate.halt]).toMatchObject([[], { index: 1, place: 3 }])
    await replica.deliver(verdictOn(promiseOf(1, 3, 'second'), true))
    expect([replica.applied, replica.gate.halt]).toEqual([['a', 'b', 'c'], undefined])
    expect(replica.log.status().writable).toBe(true)
  })

  it.each([
    [true, ['a']],
    [false, ['poison', 'a']],
  ])('with isRefused %s comes first, and counts', async (isRefused, applied) => {
    const promise = promiseOf(1)
    const replica = new HaltingReplica({ isCorrected: true, promises: [promise] })
    await replica.deliver('poison', 'a')
    expect(replica.applied).toEqual([])
    await replica.deliver(verdictOn(promise, isRefused), verdictOn(promise, !isRefused))
    expect(replica.applied).toEqual(applied)
  })

  it('ends the promises of an earlier attempt, whose command was interrupted', async () => {
    const [first, second] = [promiseOf(1), promiseOf(1, 0, 'second')]
    const replica = new HaltingReplica({ promises: [first, second] })
    await replica.deliver('poison', 'a', verdictOn(second, true))
    expect(replica.applied).toEqual(['a'])
    expect(await decide(replica, first, true, late())).toBe(true)
    expect(proposed(replica)).toEqual([])
  })

  it('is ordered only by a replica that has failed at the entry, and has promised', async () => {
    const promise = promiseOf(1)
    const [failed, payment] = [new HaltingReplica(), new HaltingReplica({ promises: [promise] })]
    const corrected = new HaltingReplica({ isCorrected: true, promises: [promise] })
    await Promise.all([failed.deliver('poison'), corrected.deliver('poison')])
    await payment.deliver('poisonedPayment')
    for (const replica of [failed, payment, corrected]) {
      await expect(decide(replica, promise, true, late())).rejects.toThrow('has not halted at 1')
      expect(proposed(replica)).toEqual([])
    }
    await prepare(failed, promise)
    const decided = decide(failed, promise, true, late())
    expect(proposed(failed)).toEqual([expect.stringContaining('"isRefused":true')])
    await failed.deliver(verdictOn(promise, false))
    expect(await decided).toBe(false)
  })
})

describe('a promise', () => {
  it('is stored, and kept by a corrected build that has not come to the entry yet', async () => {
    const replica = new HaltingReplica({ isCorrected: true })
    expect(await prepare(replica, promiseOf(2))).toBe(true)
    await replica.deliver('a', 'poison', 'b')
    expect([replica.applied, replica.stored]).toEqual([['a'], [promiseOf(2)]])
  })

  it('is not given if the batch in flight applies the entry', async () => {
    const replica = new HaltingReplica({ isCorrected: true })
    const database = pending<void>()
    replica.database = database.promise
    await replica.deliver('poison')
    const prepared = prepare(replica, promiseOf(1))
    expect(await stateOf(prepared)).toBe('waiting')
    database.resolve()
    expect([await prepared, replica.stored, replica.gate.status()]).toEqual([false, [], {}])
  })

  it('of the others is kept by a member that was away', async () => {
    const answer = pending<Promised[]>()
    const answers = [answer.promise]
    const replica = new HaltingReplica({ isCorrected: true, askOthers: () => answers.shift() })
    await replica.deliver('a', 'poison', 'b')
    expect(replica.applied).toEqual([])
    answer.resolve([promiseOf(2)])
    await replica.deliver('c')
    expect(replica.applied).toEqual(['a'])
    await replica.deliver(verdictOn(promiseOf(2), true))
    expect(replica.applied).toEqual(['a', 'b', 'c'])
  })

  it('is withdrawn if its verdict does not come, so a corrected build goes on', async () => {
    const replica = new HaltingReplica({ isCorrected: true, promises: [promiseOf(1)] })
    const clock = new ManualClock()
    withdrawAbandoned(replica, clock, silent)
    await replica.deliver('poison')
    clock.pass(45_000)
    expect(proposed(replica)).toEqual([])
    clock.pass(5_000)
    expect(proposed(replica)).toEqual([expect.stringContaining('"isRefused":false')])
    await replica.deliver(verdictOn(promiseOf(1), false))
    expect(replica.applied).toEqual(['poison'])
  })
})

describe('a halted entry', () => {
  /** A replica that has halted at index 1. `wait` lets the time until its next try pass. */
  async function halted(askNow = async (): Promise<Promised[] | undefined> => []) {
    const halts: unknown[] = []
    const replica = new HaltingReplica({ onHalt: (halt) => halts.push(halt) })
    const clock = new ManualClock()
    retryHalted({ gate: replica.gate, log: replica.log, askNow }, clock, silent)
    await replica.deliver('poison', 'a')
    const wait = async (): Promise<void> => {
      clock.pass(5_000)
      await replica.deliver()
    }
    return { replica, wait, halts }
  }

  it('is tried again, and the halt lasts until that succeeds', async () => {
    const { replica, wait, halts } = await halted()
    await wait()
    const database = pending<void>()
    replica.database = database.promise
    replica.isCorrected = true
    await wait()
    expect([replica.gate.halt, halts]).toMatchObject([{ index: 1 }, [{ index: 1 }]])
    database.resolve()
    await replica.deliver()
    expect([replica.applied, replica.gate.halt]).toEqual([['poison', 'a'], undefined])
    expect(replica.log.status().writable).toBe(true)
  })

  it.each([
    [true, ['a']],
    [false, ['poison', 'a']],
  ])('is not tried between a promise and the verdict %s', async (isRefused, applied) => {
    const { replica, wait } = await halted()
    expect(await prepare(replica, promiseOf(1))).toBe(true)
    replica.isCorrected = true
    await wait()
    expect(replica.applied).toEqual([])
    await replica.deliver(verdictOn(promiseOf(1), isRefused))
    await wait()
    expect(replica.applied).toEqual(applied)
  })

  it('is not tried if the promise comes while the replica asks the others', async () => {
    const answer = pending<Promised[]>()
    const { replica, wait } = await halted(() => answer.promise)
    await wait()
    expect(await prepare(replica, promiseOf(1))).toBe(true)
    replica.isCorrected = true
    answer.resolve([])
    await replica.deliver()
    expect(replica.applied).toEqual([])
  })

  it.each([true, false])('holds up a promise during a try. Success: %s', async (succeeds) => {
    const { replica, wait } = await halted()
    const database = pending<void>()
    replica.database = database.promise
    await wait()
    const prepared = prepare(replica, promiseOf(1))
    expect(await stateOf(prepared)).toBe('waiting')
    replica.isCorrected = succeeds
    database.resolve()
    expect(await prepared).toBe(!succeeds)
    await replica.deliver()
    expect(replica.applied).toEqual(succeeds ? ['poison', 'a'] : [])
  })

  it.each([
    ['others have promised', [promiseOf(1)]],
    ['no majority answers', undefined],
  ])('is not tried if %s', async (_when, promises) => {
    const { replica, wait } = await halted(async () => promises)
    replica.isCorrected = true
    await wait()
    expect(replica.applied).toEqual([])
  })
})
