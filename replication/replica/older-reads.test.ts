import { expect, it, vi } from 'vitest'
import type { Deadline } from '../../common/deadline.ts'
import { AppError } from '../../common/errors.ts'
import { OlderReads } from './older-reads.ts'

const unavailable = () => Promise.reject(new AppError('UNAVAILABLE'))

function client() {
  const time = { nowMs: 0 }
  const reads = new OlderReads({ nowMs: () => time.nowMs, nowUnixMs: () => time.nowMs })
  const current = vi.fn<(deadline: Deadline) => Promise<string>>().mockResolvedValue('current')
  const old = vi.fn<() => Promise<string>>().mockResolvedValue('old')
  const older = { maxAgeMs: 60_000, onAge: vi.fn(), onMissing: vi.fn() }
  const read = () =>
    reads.run((by) => (by.older ? old() : current(by)), { atUnixMs: 6_000, older }, older)
  return { time, current, old, older, read }
}

it('reads current data while the group answers, and gives it a second', async () => {
  const { current, read } = client()
  expect(await read()).toBe('current')
  expect(current.mock.calls[0]?.[0].atUnixMs).toBe(1_000)
})

it.each([
  new AppError('ACCOUNT_NOT_FOUND'),
  new AppError('UNAVAILABLE', { details: { awaitsUpgrade: true } }),
])('takes $code for an answer, and asks for nothing older', async (refusal) => {
  const { current, read } = client()
  current.mockRejectedValue(refusal)
  await expect(read()).rejects.toBe(refusal)
})

it('once the group is down, nobody waits for it until a probe finds it back', async () => {
  const { time, current, read } = client()
  current.mockImplementationOnce(unavailable).mockReturnValueOnce(new Promise(() => {}))
  expect([await read(), await read(), await read()]).toEqual(['old', 'old', 'old'])
  expect(current).toHaveBeenCalledTimes(2)
  time.nowMs += 500
  expect([await read(), await read()]).toEqual(['old', 'current'])
})

it('after a pause, the first read asks for current data again', async () => {
  const { time, current, read } = client()
  current.mockImplementationOnce(unavailable)
  expect(await read()).toBe('old')
  time.nowMs += 3_000
  expect(await read()).toBe('current')
})

it.each([{}, { awaitsUpgrade: true }])(
  'says that a group is missing if no replica answers (%o)',
  async (details) => {
    const { current, old, older, read } = client()
    for (const one of [current, old])
      one.mockRejectedValue(new AppError('UNAVAILABLE', { details }))
    await expect(read()).rejects.toMatchObject({ code: 'UNAVAILABLE' })
    expect(older.onMissing).toHaveBeenCalledOnce()
  },
)
