import { expect, it } from 'vitest'
import { AppError } from '../../common/errors.ts'
import { memberId } from '../../common/member.ts'
import { takeSnapshots } from './snapshots.ts'

it('a payment service that hangs costs one pause, and no more than that', async () => {
  const calls: [name: string, request: unknown][] = []
  const group = {
    members: [{ id: memberId(0), host: '127.0.0.1', port: 1 }],
    stateVersionOf: async () => 9,
    ask: async (_member: unknown, name: string, request: unknown) => {
      calls.push([name, request])
      return { exportId: 'e', index: 5, tooEarly: false }
    },
  }
  const limits: unknown[] = []
  const ledger = {
    open: async (withinMs: number) => {
      limits.push(withinMs)
      throw new AppError('PAYMENT_UNAVAILABLE', { definite: false })
    },
  }
  const sources = { groups: [group, group], ledger } as unknown
  const taking = takeSnapshots(sources as Parameters<typeof takeSnapshots>[0])
  await expect(taking).rejects.toMatchObject({ code: 'PAYMENT_UNAVAILABLE' })
  const pauses = calls.flatMap(([name, request]) =>
    name === 'TakeSnapshot' && 'pause' in (request as object) ? [request] : [],
  )
  expect(pauses).toEqual([{ pause: { id: expect.any(String), forMs: limits[0] } }])
  expect(calls.at(-1)?.[0]).toBe('Continue')
})

it('each snapshot has the version of its replica, also if that is upgraded meanwhile', async () => {
  const upgradedAt = (upgradingSnapshot: number) => {
    let snapshots = 0
    const stateVersion = () => (snapshots >= upgradingSnapshot ? 10 : 9)
    return {
      members: [{ id: memberId(0), host: '127.0.0.1', port: 1 }],
      stateVersionOf: async () => stateVersion(),
      ask: async (_member: unknown, name: string) => {
        if (name === 'TakeSnapshot') snapshots += 1
        return { exportId: `of ${stateVersion()}`, index: 5, tooEarly: false }
      },
    }
  }
  const ledger = { open: async () => ({ payments: Promise.resolve([]) }) }
  const sources = { groups: [upgradedAt(1), upgradedAt(Infinity)], ledger } as unknown
  const { groups } = await takeSnapshots(sources as Parameters<typeof takeSnapshots>[0])
  expect(groups).toMatchObject([
    { exportId: 'of 10', stateVersion: 10 },
    { exportId: 'of 9', stateVersion: 9 },
  ])
})

it('a group that is slow to connect is waited for, and one that is down is not', async () => {
  const probes: number[] = []
  const snapshotsWith = (code: 'DEADLINE_EXCEEDED' | 'UNAVAILABLE') => {
    probes.length = 0
    const group = {
      members: [{ id: memberId(0), host: '127.0.0.1', port: 1 }],
      stateVersionOf: async (_member: unknown, timeoutMs: number) => {
        if (probes.push(timeoutMs) === 1) throw new AppError(code)
        return 9
      },
      ask: async () => ({ exportId: 'e', index: 5, tooEarly: false }),
    }
    const ledger = { open: async () => ({ payments: Promise.resolve([]) }) }
    const sources = { groups: [group], ledger } as unknown
    return takeSnapshots(sources as Parameters<typeof takeSnapshots>[0])
  }
  expect((await snapshotsWith('DEADLINE_EXCEEDED')).groups).toMatchObject([{ exportId: 'e' }])
  expect(probes.slice(0, 2)).toEqual([3_000, 10_000])
  await expect(snapshotsWith('UNAVAILABLE')).rejects.toMatchObject({ code: 'UNAVAILABLE' })
  expect(probes).toHaveLength(1)
})
