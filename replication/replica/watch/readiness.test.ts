import { setImmediate as nextTurn } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { AppError } from '../../../common/errors.ts'
import { createLogger } from '../../../platform/observability/log.ts'
import { silent } from '../../../platform/testing/log.ts'
import type { Clock } from '../../ports.ts'
import type { GroupStatus } from '../../replicated-log.ts'
import { serveWhenReady, watchWritable } from './readiness.ts'

/** Timers that fire when told. */
class ManualClock implements Clock {
  private readonly actions = new Set<() => void>()
  nowMs = () => 0
  nowUnixMs = () => 0

  every(_intervalMs: number, action: () => void): { cancel(): void } {
    this.actions.add(action)
    return { cancel: () => void this.actions.delete(action) }
  }

  async fire(): Promise<void> {
    for (const action of this.actions) action()
    await nextTurn()
  }

  get timers(): number {
    return this.actions.size
  }
}

const status = (more: Partial<GroupStatus> = {}) =>
  ({ writable: true, protocolDetails: {}, ...more }) as GroupStatus
const databaseWatch = { problem: () => undefined }
const outside = (reason: string) =>
  status({ writable: false, reason, protocolDetails: { outside: reason } })

test('a replica serves after its first barrier, and not before the group has a time', async () => {
  const clock = new ManualClock()
  const health: boolean[] = []
  const answers = [new AppError('UNAVAILABLE'), undefined]
  let barriers = 0
  let groupTime = 0
  const barrier = async () => {
    const failure = answers[barriers++]
    if (failure) throw failure
  }
  const readiness = serveWhenReady({
    log: { barrier, status: () => status() },
    groupTimeMs: () => groupTime,
    databaseWatch,
    server: { setServing: (serving) => void health.push(serving) },
    clock,
    logger: silent,
  })
  await clock.fire()
  expect([barriers, health]).toEqual([1, []])
  await clock.fire()
  await clock.fire()
  expect([barriers, health]).toEqual([2, []])
  groupTime = 1
  await clock.fire()
  await readiness.serving
  expect([barriers, health]).toEqual([2, [true]])
  await clock.fire()
  readiness.stop()
  expect([barriers, health, clock.timers]).toEqual([2, [true], 0])
})

test('a replica that is no longer a member stops serving until it is one again', async () => {
  const clock = new ManualClock()
  const health: boolean[] = []
  let now = status()
  const barrier = async () => {
    if (now.protocolDetails.outside !== undefined) throw new AppError('UNAVAILABLE')
  }
  const readiness = serveWhenReady({
    log: { barrier, status: () => now },
    groupTimeMs: () => 1,
    databaseWatch,
    server: { setServing: (serving) => void health.push(serving) },
    clock,
    logger: silent,
  })
  await clock.fire()
  await clock.fire()
  expect(health).toEqual([true])
  now = outside('it was removed')
  for (let look = 0; look < 3; look += 1) await clock.fire()
  expect(health).toEqual([true, false])
  now = status()
  await clock.fire()
  expect(health).toEqual([true, false, true])
  readiness.stop()
  expect(clock.timers).toBe(0)
})

test('a replica stops serving while its database hangs', async () => {
  const clock = new ManualClock()
  const health: boolean[] = []
  let problem: string | undefined = 'its database has not answered for 1 s'
  let barriers = 0
  const barrier = async (): Promise<void> => {
    barriers += 1
  }
  const readiness = serveWhenReady({
    log: { barrier, status: () => status() },
    groupTimeMs: () => 1,
    databaseWatch: { problem: () => problem },
    server: { setServing: (serving) => void health.push(serving) },
    clock,
    logger: silent,
  })
  await clock.fire()
  expect([barriers, health]).toEqual([0, []])
  problem = undefined
  await clock.fire()
  expect([barriers, health]).toEqual([1, [true]])
  problem = 'its database has not answered for 2 s'
  for (let look = 0; look < 3; look += 1) await clock.fire()
  problem = undefined
  await clock.fire()
  expect([barriers, health]).toEqual([2, [true, false, true]])
  readiness.stop()
})

test('a replica that has stopped does not begin to serve when its barrier passes', async () => {
  const clock = new ManualClock()
  const health: boolean[] = []
  let pass: () => void = () => undefined
  const barrier = () =>
    new Promise<void>((resolve) => {
      pass = resolve
    })
  const readiness = serveWhenReady({
    log: { barrier, status: () => status() },
    groupTimeMs: () => 1,
    databaseWatch,
    server: { setServing: (serving) => void health.push(serving) },
    clock,
    logger: silent,
  })
  await clock.fire()
  readiness.stop()
  pass()
  await nextTurn()
  expect(health).toEqual([])
})

test('each reason why a replica is not a member is logged once', async () => {
  const clock = new ManualClock()
  const lines: string[] = []
  const stream = { write: (line: string) => void lines.push(JSON.parse(line).reason ?? 'taken') }
  const seen = [outside('not formed'), outside('disk lost'), outside('disk lost'), status()]
  const log = { barrier: async () => {}, status: () => seen.shift() ?? status() }
  watchWritable(log, clock, createLogger({ name: 'test', level: 'info', stream }))
  for (let look = 0; look < 5; look += 1) await clock.fire()
  expect(lines).toEqual(['not formed', 'disk lost', 'taken'])
})

test('a change between accepting and refusing writes is logged with its reason', async () => {
  const clock = new ManualClock()
  const lines: string[] = []
  const stream = { write: (line: string) => void lines.push(JSON.parse(line).reason ?? 'taken') }
  const refused = status({ writable: false, reason: 'member 2 is away' })
  const seen = [status(), status(), refused, refused, status()]
  const log = { barrier: async () => {}, status: () => seen.shift() ?? status() }
  watchWritable(log, clock, createLogger({ name: 'test', level: 'info', stream }))
  for (let look = 0; look < 6; look += 1) await clock.fire()
  expect(lines).toEqual(['taken', 'member 2 is away', 'taken'])
})

test('while writes are refused, the current reason is logged from time to time', async () => {
  const clock = new ManualClock()
  const lines: string[] = []
  const stream = { write: (line: string) => void lines.push(JSON.parse(line).reason) }
  let looks = 0
  const log = {
    barrier: async () => {},
    status: () => status({ writable: false, reason: `look ${looks}` }),
  }
  watchWritable(log, clock, createLogger({ name: 'test', level: 'info', stream }))
  for (looks = 1; looks < 150; looks += 1) await clock.fire()
  expect(lines).toEqual(['look 1', 'look 6', 'look 66', 'look 126'])
})
