import { expect, it } from 'vitest'
import { type ProcessStatus, statusExitCode } from './status.ts'
import { groupProblems, untilWhole } from './problems.ts'

/** A customers member that works, and is in the view `viewId`. */
function member(id: number, viewId: string, more: object = {}): ProcessStatus {
  return {
    name: `customers-${id}`,
    group: 'customers',
    address: '',
    pid: undefined,
    restarts: 0,
    probe: { ready: true, answered: true, reason: '', tookMs: 1 },
    heldDownBy: undefined,
    lastError: undefined,
    replication: {
      protocol: 'sequencer',
      writable: true,
      protocolDetails: { viewId },
      ...more,
    } as unknown as ProcessStatus['replication'],
  }
}

it('a group works once all members are ready, take writes, and are in one view', () => {
  const others = [member(0, '4.0.1'), member(1, '4.0.1')]
  const problemWith = (last: ProcessStatus): string | undefined =>
    groupProblems([...others, last]).get('customers-2')
  expect(groupProblems([...others, member(2, '4.0.1')]).size).toBe(0)
  expect(problemWith(member(2, '3.0.1'))).toContain('another view')
  expect(problemWith(member(2, '4.0.1', { writable: false, reason: 'No quorum.' }))).toBe(
    'No quorum.',
  )
  const probe = { ready: false, answered: false, reason: 'connect ECONNREFUSED', tookMs: 1 }
  expect(problemWith({ ...member(2, '4.0.1'), probe, replication: undefined })).toBe(
    'connect ECONNREFUSED',
  )
})

it('a wait reports the look that has ended it, although the next one would fail', async () => {
  const probe = { ready: false, answered: false, reason: 'no answer within 2 s', tookMs: 2_000 }
  const whole = [member(0, '4.0.1')]
  const slow = [{ ...member(0, '4.0.1'), probe, replication: undefined }]
  const looks = [slow, whole]
  const look = async () => looks.shift() ?? slow
  expect(await untilWhole(look, 60_000)).toEqual({ isWhole: true, status: whole })
  expect(await untilWhole(look, 0)).toEqual({ isWhole: false, status: slow })
})

it('a wait goes on if a replica is ready, but has not told its status in time', async () => {
  const looks = [[{ ...member(0, '4.0.1'), replication: undefined }], [member(0, '4.0.1')]]
  const { status } = await untilWhole(async () => looks.shift() ?? [], 60_000)
  expect(looks).toEqual([])
  expect(statusExitCode(status)).toBe(0)
})
