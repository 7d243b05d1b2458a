import { stripVTControlCharacters } from 'node:util'
import { describe, expect, it } from 'vitest'
import { memberId } from '../../../common/member.ts'
import type { CheckStatus } from '../../../replication/consistency-check/comparison.ts'
import type { PassStatus } from '../../../replication/consistency-check/passes.ts'
import { formatStatus } from './format-status.ts'
import type { ProcessStatus } from './status.ts'

const ready = { ready: true, answered: true, reason: '', tookMs: 1 }
const refused = { ready: false, answered: false, reason: 'connect ECONNREFUSED', tookMs: 1 }
const payment: ProcessStatus = {
  name: 'payment',
  group: 'payment',
  address: '127.0.0.1:5090',
  pid: 123_456,
  restarts: 0,
  probe: ready,
  heldDownBy: undefined,
  lastError: undefined,
  replication: undefined,
}
const replication = {
  protocol: 'raft',
  memberId: 0,
  writable: true,
  appliedIndex: 12_345,
  protocolDetails: { role: 'leader', term: 12 },
  groupTimeMs: 0,
} as unknown as NonNullable<ProcessStatus['replication']>
const replica: ProcessStatus = {
  ...payment,
  name: 'products-0',
  group: 'products',
  address: '127.0.0.1:6180',
  restarts: 2,
  replication,
}
const lines = (processes: readonly ProcessStatus[], width?: number): string[] =>
  stripVTControlCharacters(formatStatus(processes, width)).split('\n')

describe('the status of a cluster', () => {
  it('fits 80 columns, if necessary without the process ids', () => {
    expect(lines([payment, replica])).toEqual([
      'NAME        ADDRESS         PID     STATE',
      'payment     127.0.0.1:5090  123456  ready',
      'products-0  127.0.0.1:6180  123456  ready  leader in term 12, applied 12345, 2 restarts',
    ])
    const narrow = lines([payment, replica], 80)
    expect(Math.max(...narrow.map((line) => line.length))).toBeLessThanOrEqual(80)
    expect(narrow[2]).toContain('leader in term 12, applied 12345, 2 restarts')
  })

  it('says how to undo kill and pause', () => {
    const killed = { ...payment, probe: refused, heldDownBy: 'kill' } as const
    expect(lines([killed, replica])[1]).toMatch(/DOWN +killed; .*\.\/agora restart payment$/)
    const paused = { ...payment, probe: refused, heldDownBy: 'pause' } as const
    expect(lines([paused, replica])[1]).toMatch(/PAUSED .*\.\/agora resume payment$/)
  })

  it('says what to do if no process runs', () => {
    const stopped = { ...payment, pid: undefined, probe: refused }
    expect(lines([stopped, stopped])).toEqual([expect.stringContaining('npm start')])
    expect(lines([stopped, replica])[1]).toMatch(/NOT READY +connect ECONNREFUSED$/)
  })

  it('names the failed checks of servers, and each reason once', () => {
    const server = (name: string, products: object): ProcessStatus => {
      const answer = { ready: false, checks: { customers: { ready: true }, products } }
      const reason = `answers 503: ${JSON.stringify(answer)}`
      return { ...payment, name, probe: { ...refused, answered: true, reason } }
    }
    const noLeader = { ready: false, detail: 'No leader.' }
    const servers = [
      server('seller-0', noLeader),
      server('seller-1', { ready: false, detail: 'Wrong currency.' }),
      { ...server('buyer-0', noLeader), restarts: 1 },
      server('buyer-1', { ready: true }),
    ]
    expect(lines(servers).flatMap((line) => line.split('NOT READY  ')[1] ?? [])).toEqual([
      'products: No leader.',
      'products: Wrong currency.',
      'for the same reason as seller-0, 1 restart',
      servers[3]?.probe.reason,
    ])
  })

  it('shows the latest comparison of the rows once for each group', () => {
    const members = [0, 1, 2].map(memberId)
    const nothing = { differing: [], unlike: [], missing: [], tables: [], orderedAtMs: 1 }
    const equal: CheckStatus = { ...nothing, position: 9, outcome: 'settled', equal: members }
    const notes = (lastCheck: CheckStatus): string[] => {
      const checked = { ...replica, replication: { ...replication, lastCheck } }
      return lines([checked, checked]).slice(4)
    }
    expect(notes({ ...equal, outcome: 'open' })).toEqual([])
    expect(notes(equal)).toEqual(['products: rows equal at 9 (3 of 3)'])
    const late = { ...equal, equal: members.slice(0, 2), missing: members.slice(2) }
    expect(notes(late)).toEqual(['products: rows equal at 9 (2 of 3)'])
    const differing = [{ member: memberId(2), tables: ['items', 'votes'] }]
    expect(notes({ ...late, missing: [], differing })).toEqual([
      'products: ROWS DIFFER at 9: products-2 (items, votes)',
    ])
    expect(notes({ ...equal, outcome: 'split', tables: ['items'] })).toEqual([
      'products: ROWS DIFFER at 9, without a majority: items',
    ])
    expect(notes({ ...equal, outcome: 'unlike' })[0]).toContain('different tables')
  })

  it('says when a pass over all rows last ended, and that one is under way', () => {
    const hourMs = 3_600_000
    const at = (appliedIndex: number, checkPass: PassStatus) => ({
      ...replica,
      replication: { ...replication, appliedIndex, groupTimeMs: 10 * hourMs, checkPass },
    })
    const current = { beganAtMs: 9.5 * hourMs, steps: 7, table: 'items' }
    expect(lines([at(1, {}), at(1, {})])).toHaveLength(3)
    expect(lines([at(1, { current }), at(2, { lastEndedAtMs: 7 * hourMs })]).slice(4)).toEqual([
      'products: the last pass over all rows ended 3 h ago',
    ])
    expect(lines([at(2, { current }), at(1, {})]).slice(4)).toEqual([
      'products: no pass over all rows has ended yet; one has been under way for 30 min, now in items',
    ])
  })
})
