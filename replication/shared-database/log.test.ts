import { describe, expect, it } from 'vitest'
import { DatabaseError } from 'pg'
import { memberId } from '../../common/member.ts'
import { ManualClock } from '../driver/manual-clock.fixture.ts'
import type { DriverLimits } from '../driver/options.ts'
import { ApplyFailure, type LogIndex } from '../replicated-log.ts'
import { type Connection, SharedLog } from './log.ts'
import { Reconnecting } from './reconnecting.ts'
import type { AppliedBatch } from './state-machine.ts'

/** A connection whose batches end when the test says so. */
class HeldConnection implements Connection<string, string> {
  readonly host = 'db1'
  readonly lost: Promise<void>
  readonly held: { commit(position: number, count?: number): void; fail(error: Error): void }[] = []
  readonly #failures: ((error: Error) => void)[] = []
  readonly #seen: string[]
  #reportLost = (): void => {}
  #problem: Error | undefined

  constructor(seen: string[]) {
    this.#seen = seen
    this.lost = new Promise((resolve) => {
      this.#reportLost = resolve
    })
  }

  problem() {
    return this.#problem
  }

  close(reason: Error) {
    this.#problem ??= reason
    this.#reportLost()
    for (const fail of this.#failures) fail(new Error('Connection terminated'))
  }

  apply(commands: readonly string[]) {
    this.#seen.push(commands.join())
    return new Promise<AppliedBatch<string>>((resolve, reject) => {
      const results = commands.map((command) => command.toUpperCase())
      const commit = (position: number, count?: number) =>
        resolve({ results: results.slice(0, count), position: position as LogIndex })
      this.held.push({ commit, fail: reject })
      this.#failures.push(reject)
    })
  }
}

async function open(limits: Partial<DriverLimits> = {}) {
  const clock = new ManualClock()
  const seen: string[] = []
  const connections: HeldConnection[] = []
  const fatal: unknown[] = []
  const forgotten: number[] = []
  const bugs: string[] = []
  const onFatal = (error: unknown): void => void fatal.push(error)
  const connect = async () => {
    connections.push(new HeldConnection(seen))
    return connections.at(-1) as HeldConnection
  }
  const nothing = (): void => {}
  const options = { connect, onConnected: nothing, onProblem: nothing, onFatal }
  const log = new SharedLog({
    self: memberId(0),
    database: await Reconnecting.open(options),
    members: () => [],
    clock,
    limits,
    onForgotten: (commands) => forgotten.push(commands),
    onBug: (command) => bugs.push(command),
    onFatal,
  })
  const nextHeld = async () => {
    const held = () => connections.at(-1)?.held ?? []
    await expect.poll(() => held().length, { interval: 1 }).toBeGreaterThan(0)
    return held().shift()
  }
  return { log, clock, seen, connections, fatal, forgotten, bugs, nextHeld }
}

describe('SharedLog', () => {
  it('applies what was submitted during a batch as the next batch', async () => {
    const { log, clock, seen, nextHeld } = await open({ applyBatchCommands: 3 })
    const submit = (command: string) => log.submit(command, clock.deadlineIn(1_000))
    const first = [submit('a'), submit('b')]
    const held = await nextHeld()
    const second = ['c', 'd', 'e', 'f'].map(submit)
    held?.commit(12)
    expect(await Promise.all(first)).toEqual(['A', 'B'])
    for (const position of [15, 16]) (await nextHeld())?.commit(position)
    expect(await Promise.all(second)).toEqual(['C', 'D', 'E', 'F'])
    expect(seen).toEqual(['a,b', 'c,d,e', 'f'])
    expect(log.status()).toMatchObject({ protocol: 'postgres', appliedIndex: 16, writable: true })
    await log.close()
  })

  it('goes on with the rest of a batch that has ended early', async () => {
    const { log, clock, seen, forgotten, nextHeld } = await open()
    const results = ['a', 'b', 'c'].map((command) => log.submit(command, clock.deadlineIn(1_000)))
    ;(await nextHeld())?.commit(1, 1)
    ;(await nextHeld())?.commit(3)
    expect(await Promise.all(results)).toEqual(['A', 'B', 'C'])
    expect([seen, forgotten]).toEqual([['a,b,c', 'b,c'], []])
  })

  it('fails only the command that has a bug, and goes on', async () => {
    const { log, clock, seen, fatal, bugs, nextHeld } = await open()
    const results = ['a', 'b', 'c'].map((command) => log.submit(command, clock.deadlineIn(1_000)))
    const settled = Promise.allSettled(results)
    ;(await nextHeld())?.fail(new ApplyFailure(1, new Error('a bug')))
    ;(await nextHeld())?.commit(2)
    expect(await settled).toMatchObject([
      { value: 'A' },
      { reason: { code: 'INTERNAL', definite: true } },
      { value: 'C' },
    ])
    expect([seen, bugs, fatal]).toEqual([['a,b,c', 'a,c'], ['b'], []])
  })

  it('lets a command be repeated whose files are unusable, and waits if all need them', async () => {
    const { log, clock, fatal, nextHeld } = await open()
    const trouble = Object.assign(new DatabaseError('no access', 0, 'error'), { code: '42501' })
    const results = ['a', 'b'].map((command) => log.submit(command, clock.deadlineIn(1_000)))
    const settled = Promise.allSettled(results)
    ;(await nextHeld())?.fail(new ApplyFailure(0, trouble))
    ;(await nextHeld())?.fail(trouble)
    ;(await nextHeld())?.commit(1)
    expect(await settled).toMatchObject([{ reason: { code: 'UNAVAILABLE' } }, { value: 'B' }])
    expect(fatal).toEqual([])
  })

  it('reports a commit that does not end, and still lets reads pass', async () => {
    const { log, clock, nextHeld } = await open()
    const result = log.submit('a', clock.deadlineIn(60_000))
    const held = await nextHeld()
    clock.pass(10_000)
    expect(log.status()).toMatchObject({
      writable: false,
      reason: expect.stringContaining('standby'),
    })
    await log.barrier()
    held?.commit(1)
    await result
    expect(log.status().writable).toBe(true)
    await log.close()
  })

  it('applies a batch again when the connection is lost before the commit is confirmed', async () => {
    const { log, clock, seen, connections, nextHeld } = await open()
    const result = log.submit('a', clock.deadlineIn(1_000))
    await nextHeld()
    connections[0]?.close(new Error('the machine is gone'))
    expect(log.status()).toMatchObject({ writable: false, reason: 'the machine is gone' })
    await expect(log.barrier()).rejects.toMatchObject({ code: 'UNAVAILABLE', definite: true })
    ;(await nextHeld())?.commit(1)
    expect(await result).toBe('A')
    expect(seen).toEqual(['a', 'a'])
    await expect(log.barrier()).resolves.toBeUndefined()
    await log.close()
  })

  it('waits longer before each further attempt', async () => {
    const { log, clock, seen, nextHeld } = await open()
    const result = log.submit('a', clock.deadlineIn(1_000))
    const timers = clock.timers
    for (let attempt = 0; attempt < 2; attempt += 1) {
      ;(await nextHeld())?.fail(new Error('Connection terminated'))
    }
    await expect.poll(() => clock.timers).toBe(timers + 1)
    clock.pass(50)
    ;(await nextHeld())?.commit(1)
    expect(await result).toBe('A')
    expect(seen).toEqual(['a', 'a', 'a'])
    await log.close()
  })

  it('does not believe a commit if the connection is lost when it is confirmed', async () => {
    const { log, clock, seen, connections, nextHeld } = await open()
    const result = log.submit('a', clock.deadlineIn(1_000))
    const held = await nextHeld()
    held?.commit(1)
    connections[0]?.close(new Error('committed without waiting for a standby'))
    ;(await nextHeld())?.commit(2)
    expect(await result).toBe('A')
    expect(seen).toEqual(['a', 'a'])
    await log.close()
  })

  it('notices that a new primary lacks acknowledged commands', async () => {
    const { log, clock, forgotten, nextHeld } = await open()
    for (const position of [10, 8]) {
      const result = log.submit('a', clock.deadlineIn(1_000))
      ;(await nextHeld())?.commit(position)
      await result
    }
    expect(forgotten).toEqual([3])
    await log.close()
  })

  it('ends a call at its deadline and limits how many wait', async () => {
    const { log, clock, nextHeld } = await open({ pendingSubmits: 1 })
    const slow = log.submit('a', clock.deadlineIn(100))
    await expect(log.submit('b', clock.deadlineIn(100))).rejects.toMatchObject({
      code: 'OVERLOADED',
      definite: true,
    })
    const held = await nextHeld()
    clock.pass(140)
    await expect(slow).rejects.toMatchObject({ code: 'DEADLINE_EXCEEDED', definite: false })
    held?.commit(1)
    await log.close()
  })

  it('lets a batch in flight end on close and rejects the rest with a definite error', async () => {
    const { log, clock, nextHeld } = await open()
    const inFlight = log.submit('a', clock.deadlineIn(1_000))
    const held = await nextHeld()
    const untried = log.submit('b', clock.deadlineIn(1_000))
    const closed = log.close()
    held?.commit(1)
    expect(await inFlight).toBe('A')
    await expect(untried).rejects.toMatchObject({ code: 'UNAVAILABLE', definite: true })
    await closed
    expect(clock.timers).toBe(0)
  })

  it('does not wait for a lost connection when it closes', async () => {
    const { log, clock, connections, nextHeld } = await open()
    const inFlight = log.submit('a', clock.deadlineIn(1_000))
    const failed = expect(inFlight).rejects.toMatchObject({ code: 'UNAVAILABLE', definite: false })
    await nextHeld()
    connections[0]?.close(new Error('the machine is gone'))
    await log.close()
    await failed
  })

  it('stops once if a batch fails for another reason; all errors are indefinite', async () => {
    const { log, clock, fatal, nextHeld } = await open()
    const lost = log.submit('a', clock.deadlineIn(1_000))
    const held = await nextHeld()
    held?.fail(new TypeError('a bug'))
    await expect(lost).rejects.toMatchObject({ code: 'UNAVAILABLE', definite: false })
    expect(fatal).toHaveLength(1)
    await expect(log.submit('b', clock.deadlineIn(1))).rejects.toMatchObject({ definite: true })
    await expect(log.barrier()).rejects.toMatchObject({ code: 'UNAVAILABLE' })
  })
})
