import { expect, it } from 'vitest'
import type { ReplicaStatus } from '../../../replication/replica/status.ts'
import type { ProcessStatus, Warning } from '../status/status.ts'
import { idOf } from './notice.ts'
import { troublesIn } from './troubles.ts'

const ready = { ready: true, answered: true, reason: '', tookMs: 1 }
const refused = { ready: false, answered: false, reason: 'connect ECONNREFUSED', tookMs: 1 }

const server: ProcessStatus = {
  name: 'buyer-0',
  group: 'buyers',
  address: '10.0.0.1:5020',
  pid: 1,
  restarts: 0,
  probe: ready,
  heldDownBy: undefined,
  lastError: undefined,
  replication: undefined,
}

/** Without `told`, it does not answer. */
function replica(name: string, told?: object): ProcessStatus {
  const usual = { protocol: 'raft', writable: true, appliedIndex: 9, protocolDetails: {} }
  const replication = told && ({ ...usual, ...told } as ReplicaStatus)
  return { ...server, name, group: 'products', probe: told ? ready : refused, replication }
}

const idsIn = (...status: ProcessStatus[]): string[] => troublesIn(status).notices.map(idOf)

it('names a member that is down, but none that was removed', () => {
  const removed = { ...replica('products-2'), role: 'removed' } as const
  expect(troublesIn([replica('products-0', {}), replica('products-1'), removed, server])).toEqual({
    notices: [
      {
        kind: 'process',
        key: 'products-1',
        text: 'products-1 at 10.0.0.1:5020 is not ready: connect ECONNREFUSED',
      },
    ],
    unread: [],
  })
})

it('names the group without a majority, and only those servers that are gone', () => {
  const { notices, unread } = troublesIn([
    replica('products-0', {}),
    replica('products2-0', { writable: false }),
    replica('products2-1'),
    { ...server, probe: { ...refused, answered: true } },
    { ...server, name: 'buyer-1', probe: refused },
  ])
  expect(notices.map(idOf)).toEqual([
    'group products2 writes',
    'process products2-1',
    'process buyer-1',
  ])
  expect(notices[0]?.text).toContain('too few members')
  expect(unread).toContain('warning')
})

it('names a halt without its error, which may quote a buyer [Z7]', () => {
  const halt = { index: 10, type: 'reserve', error: 'Ada Lovelace is too long', isRefusable: true }
  const { notices } = troublesIn([replica('products-0', { halt, writable: false })])
  expect(notices.map(idOf)).toEqual([
    'group products halt',
    'group products writes',
    'process products-0',
  ])
  expect(JSON.stringify(notices)).not.toContain('Lovelace')
})

it('names rows that differ, and what a server that is ready fails at', () => {
  const lastCheck = { outcome: 'settled', differing: [{ member: 1, tables: ['items'] }] }
  const probe = { ...ready, notes: ['The payment service fails: timeout'] }
  const servers = ['buyer-0', 'buyer-1'].map((name) => ({ ...server, name, probe }))
  expect(troublesIn([replica('products-0', { lastCheck }), ...servers]).notices).toMatchObject([
    { key: 'products rows' },
    { kind: 'note', text: 'buyer-0, buyer-1: The payment service fails: timeout' },
  ])
})

it.each<[string, string, boolean]>([
  ['the last backup is 119 min old', 'the last backup is 3 days old', true],
  ['No backup was taken. It timed out', 'No backup was taken. The bucket is gone', true],
  ['No backup was taken. It timed out', 'the last backup is 3 days old', false],
  ['a backup takes 99.5 s, so it is slow', 'a backup takes 4 min, so it is slow', true],
  [
    'the disk at 10.0.0.1 has 1.2 GiB free; a backup needs 2 GiB',
    'the disk at 10.0.0.1 has 900 MiB free; a backup needs 2 GiB, a state transfer needs 1 GiB',
    true,
  ],
  ['the disk at 10.0.0.1 has 1 GiB free', 'the disk at 10.0.0.2 has 1 GiB free', false],
  ['the certificate db-1 expires in 9 days', 'the certificate db-1 expires in 47 hours', true],
  ['the certificate db-1 expires in 9 days', 'the certificate db-2 expires in 9 days', false],
  ['the certificate db-1 expires in 1 min', 'the certificate db-1 expired 1 min ago', false],
])('"%s" and "%s" are the same warning: %s', (before, after, isSame) => {
  const ids = [before, after].flatMap((found) => {
    const warning: Warning = { kind: 'disk', found, advice: '' }
    return idsIn({ ...server, warnings: [warning] })
  })
  expect(new Set(ids).size).toBe(isSame ? 1 : 2)
})
