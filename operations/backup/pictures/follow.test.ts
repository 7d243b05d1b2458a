/** When the steps are taken, and what is reported. */
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest'
import { AppError, awaitsUpgrade } from '../../../common/errors.ts'
import { takeSteps } from './follow.ts'
import type { Follower, Progress } from './follower.ts'

const HOUR_MS = 3_600_000
const done: Progress = { waiting: 0, problem: undefined, next: { inMs: HOUR_MS } }

beforeEach(() => void vi.useFakeTimers())
afterEach(() => void vi.useRealTimers())

function start(step: Follower['step']) {
  const stop = new AbortController()
  const report = vi.fn()
  let wake = (): void => undefined
  const changed = () =>
    new Promise<void>((resolve) => {
      wake = resolve
    })
  const running = takeSteps(step, { signal: stop.signal, changed, report })
  onTestFinished(() => stop.abort())
  return { report, running, change: () => wake(), stop: () => stop.abort() }
}

it('takes no step until a group changes, and then one in two seconds', async () => {
  const step = vi.fn(async () => done)
  const { change, report } = start(step)
  await vi.advanceTimersByTimeAsync(HOUR_MS / 2)
  expect(step.mock.calls).toEqual([[{ hasChanged: false }]])
  for (let tenth = 0; tenth < 99; tenth += 1) {
    change()
    await vi.advanceTimersByTimeAsync(100)
  }
  expect(step.mock.calls.slice(1)).toEqual(Array(5).fill([{ hasChanged: true }]))
  expect(report.mock.calls).toEqual([[undefined, 0]])
})

it('does not miss a change during a step', async () => {
  const step = vi.fn(async () => done)
  step.mockImplementationOnce(async () => {
    await Promise.resolve()
    running.change()
    return done
  })
  const running = start(step)
  await vi.advanceTimersByTimeAsync(2_000)
  expect(step).toHaveBeenCalledTimes(2)
})

it('reports a failure that lasts, and its end, but no wait for an upgrade', async () => {
  const step = vi.fn(async () => done)
  const down = new AppError('UNAVAILABLE', { message: 'It is down' })
  for (const error of [awaitsUpgrade(), awaitsUpgrade(), down, down]) {
    step.mockRejectedValueOnce(error)
  }
  const { report } = start(step)
  await vi.advanceTimersByTimeAsync(60_000)
  expect(report.mock.calls).toEqual([
    ['Pictures cannot be copied. It is down', 0],
    [undefined, 0],
  ])
})

it('ends while a step hangs', async () => {
  const { running, stop, report } = start(() => new Promise(() => undefined))
  stop()
  await running
  expect(report).not.toHaveBeenCalled()
})
