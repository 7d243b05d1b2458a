import { stripVTControlCharacters } from 'node:util'
import { describe, expect, it } from 'vitest'
import { loadConfig } from '../../../platform/config.ts'
import type { Unsaved } from '../../../replication/backup/tail.ts'
import type { ReplicaStatus } from '../../../replication/replica/status.ts'
import { clusterConfig } from '../config.ts'
import { idOf } from '../notices/notice.ts'
import { troublesIn } from '../notices/troubles.ts'
import type { BackupsState } from './backups-state.ts'
import { formatStatus } from './format-status.ts'
import type { ProcessStatus } from './status.ts'
import { situationOf, warningsIn, withWarnings } from './warnings.ts'

const nowMs = Date.parse('2030-03-01T12:00:00Z')
const probe = { ready: true, answered: true, reason: '', tookMs: 1 }
const onDuty = { configuredMs: 3_600_000, intervalMs: 3_600_000, tookMs: 900, isOnDataDisk: false }

function replica(name: string, told: Partial<ReplicaStatus>): ProcessStatus {
  const group = name.startsWith('customers') ? 'customers' : 'products'
  const usual = { protocol: 'raft', appliedIndex: 9, writable: true, protocolDetails: {} }
  const replication = { ...usual, ...told }
  return { name, group, address: 'a:1', restarts: 0, probe, replication } as ProcessStatus
}

function waiting(changes: number, seconds?: number, more: Partial<Unsaved> = {}) {
  const sinceMs = seconds === undefined ? undefined : seconds * 1_000
  return { unsaved: { changes, sinceMs, savedAtMs: 5e6, hasBackup: true, isExact: true, ...more } }
}

type Given = { readonly backups?: BackupsState | undefined; readonly changesMs?: number }

const statusOf = (processes: readonly ProcessStatus[], given: Given = {}): ProcessStatus[] =>
  withWarnings(processes, { isDemo: false, nowMs, backups: onDuty, changesMs: 10_000, ...given })

/** The lines below the table. */
const notes = (processes: readonly ProcessStatus[], given?: Given): string[] =>
  stripVTControlCharacters(formatStatus(statusOf(processes, given)))
    .split('\n')
    .slice(processes.length + 2)

const late = [replica('customers-0', waiting(1_204, 600))]

describe('what a restore would lose', () => {
  it('is nothing in an idle marketplace, however long ago the last change was sent', () => {
    expect(notes([replica('customers-0', waiting(0)), replica('products-0', waiting(0))])).toEqual([
      'backups: a restore now would lose nothing',
    ])
  })

  it('is the changes of all groups, and the pictures', () => {
    const all = [
      replica('customers-0', waiting(5, 2)),
      replica('customers-1', waiting(5, 2)),
      replica('products-0', waiting(3, 4)),
      replica('products2-0', waiting(1, 1)),
    ]
    const backups = { ...onDuty, picturesWaiting: 1 }
    expect(notes(all, { backups })).toEqual([
      'backups: a restore now would lose 9 changes of the last 4.0 s, and 1 picture',
    ])
    expect(statusOf(all)[0]?.atRisk).toMatchObject({ changes: 9, sinceMs: 4_000, isExact: true })
  })

  it('is known best by a member that is neither new nor behind', () => {
    const group = [
      replica('products-0', { ...waiting(0, 900, { isExact: false }), appliedIndex: 10 }),
      replica('products-1', { ...waiting(70, 800), appliedIndex: 3, writable: false }),
      replica('products-2', {}),
      replica('customers-0', waiting(0)),
    ]
    expect(notes([...group, replica('products-3', waiting(2, 3))])).toEqual([
      'backups: a restore now would lose 2 changes of the last 3.0 s',
    ])
    expect(notes(group)[0]).toBe('backups: a restore now would lose the changes of the last 15 min')
  })

  it('is never said to be nothing while a group is silent', () => {
    const silent = { ...replica('products-0', {}), replication: undefined }
    expect(notes([replica('customers-0', waiting(0)), silent])).toContain(
      'backups: not all groups tell what the store lacks',
    )
  })

  it('is all since the last backup during an upgrade, which is no reason to warn', () => {
    const backup = { lastAtMs: nowMs - 40 * 60_000, firstAccountAtMs: 0 }
    expect(notes([replica('customers-0', { backup })])).toEqual([
      'backups: a restore now would lose the changes of the last 40 min',
    ])
  })

  it('is not mentioned with the engine postgres, or once the store is taken away', () => {
    const ofPostgres = replica('customers-0', { protocol: 'postgres' })
    expect(notes([ofPostgres], { backups: undefined })).toEqual([])
    const warningsWith = (settings: Record<string, string>) => {
      const config = loadConfig(clusterConfig, { CLUSTER_SECRET: 'x'.repeat(32), ...settings })
      return warningsIn(withWarnings(late, situationOf({ config })))
    }
    expect(warningsWith({})).toEqual([])
    // Another machine may have the repository.
    const several = { BUYER_SERVERS: '10.0.0.1:5000,10.0.0.2:5000' }
    expect(warningsWith(several)).toHaveLength(1)
    expect(warningsWith({ ...several, BACKUP_CHANGES_SECONDS: '300' })).toEqual([])
  })
})

describe('the warning', () => {
  const isWarned = (told: Partial<ReplicaStatus>, given?: Given): boolean =>
    warningsIn(statusOf([replica('customers-0', told)], given)).length > 0

  it('waits for a minute, for three intervals, and for a full backup that is due', () => {
    const backups = { ...onDuty, changesProblem: 'The bucket does not answer.' }
    expect([59, 61].map((age) => isWarned(waiting(1, age), { backups }))).toEqual([false, true])
    const slow = { changesMs: 60_000 }
    expect([179, 181].map((age) => isWarned(waiting(1, age), slow))).toEqual([false, true])
    const large = { backups: { ...onDuty, tookMs: 100_000 } }
    const broken = (age: number) => isWarned(waiting(1, age, { hasBackup: false }), large)
    expect([259, 261].map(broken)).toEqual([false, true])
  })

  it('says why, also if the process on duty hangs or is dead', () => {
    const backups = { ...onDuty, changesProblem: 'The bucket does not answer.' }
    expect(notes(late, { backups }).slice(1)).toEqual([
      'warning: changes do not reach the store: a restore now would lose 1,204 changes of the last 10 min. The bucket does not answer.',
      expect.stringContaining('tries again by itself'),
    ])
    expect(notes(late).at(-1)).toContain('restart Agora on this machine')
    expect(notes(late, { backups: undefined }).at(-1)).toContain('no process on this machine')
  })

  it('is one notice for the email, while its figures and its reason change', () => {
    const later = [replica('customers-0', waiting(2_300_000, 30_000))]
    const backups = { ...onDuty, changesProblem: 'The bucket refuses the key.' }
    const [first, second] = [statusOf(late), statusOf(later, { backups })].map(
      (status) => troublesIn(status).notices,
    )
    expect(second).toMatchObject([{ text: expect.stringContaining('changes of the last 8 hours') }])
    expect(second?.map(idOf)).toEqual(first?.map(idOf))
  })

  it('is also given for pictures', () => {
    const backups = { ...onDuty, picturesWaiting: 3, picturesProblem: 'The bucket is full.' }
    expect(notes([replica('customers-0', waiting(0))], { backups }).slice(0, 2)).toEqual([
      'backups: a restore now would lose 3 pictures',
      'warning: pictures do not reach the store: The bucket is full.',
    ])
  })
})
