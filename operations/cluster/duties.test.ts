import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, expect, it, vi } from 'vitest'
import { secretFor } from '../../platform/secrets/cluster-secret.ts'
import { temporaryFolder } from '../../platform/testing/temporary-folder.ts'
import type { Cluster } from './cluster.ts'
import { type Duty, isOnDuty, runDuties } from './duties.ts'

afterEach(() => {
  vi.useRealTimers()
  vi.restoreAllMocks()
})

const secret = 'sixteen letters!'

function start(path: string, clusterSecret = secret, work?: () => void) {
  const stopping = new AbortController()
  const duty = vi.fn<Duty['run']>(async (_, signal) => {
    work?.()
    await once(signal, 'abort')
  })
  const isWanted = vi.fn(() => true)
  const cluster = { directory: { path }, config: { clusterSecret } } as Cluster
  const ended = runDuties(
    [{ name: 'backups', isWanted, run: duty }],
    () => cluster,
    stopping.signal,
  )
  const stop = (): Promise<void> => {
    stopping.abort()
    return ended
  }
  return { duty, isWanted, stop }
}

it('one process of a machine does them, and the next when that one stops', async () => {
  vi.useFakeTimers()
  const path = temporaryFolder()
  const [first, second, third] = [start(path), start(path), start(path)]
  await third.stop()
  await vi.advanceTimersByTimeAsync(60_000)
  expect([first, second, third].map(({ duty }) => duty.mock.calls.length)).toEqual([1, 0, 0])
  await first.stop()
  await vi.advanceTimersByTimeAsync(5_000)
  expect(second.duty).toHaveBeenCalledOnce()
  await second.stop()
})

it('a process whose settings no longer ask for one leaves it to another', async () => {
  vi.useFakeTimers()
  const path = temporaryFolder()
  const [first, second] = [start(path), start(path)]
  first.isWanted.mockReturnValue(false)
  await vi.advanceTimersByTimeAsync(5_000)
  expect([first, second].map(({ duty }) => duty.mock.calls.length)).toEqual([1, 1])
  await second.stop()
  await vi.advanceTimersByTimeAsync(5_000)
  expect(isOnDuty(path, 'backups')).toBe(false)
  await first.stop()
})

it('the lock of a process that has died counts for nothing', async () => {
  const path = temporaryFolder()
  writeFileSync(join(path, 'backups.lock'), `${process.pid} 1 an-earlier-boot`)
  const { duty, stop } = start(path)
  await stop()
  expect(duty).toHaveBeenCalledOnce()
})

it('a process with a part of the secret does none', async () => {
  const { duty, stop } = start(temporaryFolder(), secretFor('buyers', secret))
  await stop()
  expect(duty).not.toHaveBeenCalled()
})

it('one that fails is reported, and started again', async () => {
  vi.useFakeTimers()
  const said = vi.spyOn(process.stderr, 'write').mockReturnValue(true)
  const { duty, stop } = start(temporaryFolder(), secret, () => {
    throw new Error('a bug')
  })
  await vi.advanceTimersByTimeAsync(65_000)
  await stop()
  expect(duty).toHaveBeenCalledTimes(2)
  expect(String(said.mock.calls[0]?.[0])).toContain('Work in the background has failed: a bug')
})
