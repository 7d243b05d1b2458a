import { stripVTControlCharacters } from 'node:util'
import { describe, expect, it } from 'vitest'
import { loadConfig } from '../../../platform/config.ts'
import type { ReplicaStatus } from '../../../replication/replica/status.ts'
import type { BackupsState } from './backups-state.ts'
import { clusterConfig } from '../config.ts'
import { formatStatus } from './format-status.ts'
import type { ProcessStatus } from './status.ts'
import { situationOf, warningsIn, withWarnings } from './warnings.ts'

const nowMs = Date.parse('2030-03-01T12:00:00Z')
const hoursAgo = (hours: number): number => nowMs - hours * 3_600_000
const probe = { ready: true, answered: true, reason: '', tookMs: 1 }

function replica(name: string, told: Partial<ReplicaStatus>, host = 'a'): ProcessStatus {
  const group = name.startsWith('customers') ? 'customers' : 'products'
  const replication = { protocol: 'raft', appliedIndex: 9, protocolDetails: {}, ...told }
  return { name, group, address: `${host}:1`, restarts: 0, probe, replication } as ProcessStatus
}

const found = (processes: readonly ProcessStatus[], isDemo = false): string[] =>
  warningsIn(withWarnings(processes, { isDemo, nowMs })).map((warning) => warning.found)

describe('backups', () => {
  const knowing = (lastAtMs: number | null, firstAccountAtMs: number | null = hoursAgo(100)) =>
    replica('customers-0', { backup: { lastAtMs, firstAccountAtMs } })

  it('may be a night and two hours old', () => {
    expect(found([knowing(hoursAgo(25))])).toEqual([])
    expect(found([knowing(hoursAgo(27))])).toEqual(['the last backup is 27 hours old'])
  })

  it('are missed a day after the first account, but not in a demo', () => {
    expect(found([knowing(null)])).toEqual([expect.stringMatching(/^no backup .* 4 days old$/)])
    expect(found([knowing(null)], true)).toEqual([])
    expect(found([knowing(null, hoursAgo(25))])).toEqual([])
    expect(found([knowing(null, null)])).toEqual([])
  })

  const hourly = {
    configuredMs: 3_600_000,
    intervalMs: 3_600_000,
    tookMs: 900,
    isOnDataDisk: false,
  }
  const whenAutomatic = (hours: number, state: Partial<BackupsState> = {}): string[] => {
    const situation = { isDemo: false, nowMs, backups: { ...hourly, ...state } }
    return warningsIn(withWarnings([knowing(hoursAgo(hours))], situation)).map((one) => one.found)
  }

  it('that are automatic are missed after two intervals', () => {
    expect(whenAutomatic(2)).toEqual([])
    expect(whenAutomatic(3)).toEqual(['the last backup is 3 hours old'])
  })

  it('say at once that they fail, are slow, or lie on the disk of the data', () => {
    expect(whenAutomatic(0, { problem: 'No backup was taken.' })).toEqual(['No backup was taken.'])
    expect(whenAutomatic(3, { tookMs: 1_800_000, intervalMs: 7_200_000 })).toEqual([
      'a backup takes 30 min, so one is taken every 120 min instead of every 60 min',
    ])
    expect(whenAutomatic(0, { isOnDataDisk: true })).toEqual([
      'BACKUP_DIR is on the same disk as the data',
    ])
  })

  it('are known best by the replica that has applied most', () => {
    const backup = { lastAtMs: null, firstAccountAtMs: hoursAgo(100) }
    const behind = replica('customers-1', { backup, appliedIndex: 3 })
    const older = replica('customers-2', { appliedIndex: 10 })
    expect(found([behind, knowing(hoursAgo(1)), older])).toEqual([])
    expect(found([older])).toEqual([])
  })

  it.each([
    [{}, true],
    [{ SHOP_URLS: 'https://shop.example' }, false],
    [{ BUYER_SERVERS: '10.0.0.1:5000' }, false],
    [{ LISTEN_ADDRESS: '0.0.0.0' }, false],
    [{ LISTEN_ADDRESS: '::1' }, true],
  ])('a marketplace with %o is a demo: %s', (settings, isDemo) => {
    const config = loadConfig(clusterConfig, { CLUSTER_SECRET: 'x'.repeat(32), ...settings })
    expect(situationOf({ config })).toMatchObject({ isDemo })
  })
})

describe('certificates', () => {
  const server = (name: string, days: number): ProcessStatus => {
    const certificates = [{ setting: 'TLS_CA', subject: 'CN=a', expiresAtMs: hoursAgo(-24 * days) }]
    const own = { name, group: 'buyers', probe: { ...probe, certificates } } as const
    return { ...replica(name, {}), ...own, replication: undefined }
  }

  it('are named once, with the processes that still have them', () => {
    const all = [server('buyer-0', 29), server('buyer-1', 31), server('buyer-2', 29)]
    const status = withWarnings(all, { isDemo: true, nowMs })
    expect(status.map(({ warnings }) => warnings?.length)).toEqual([1, 0, 1])
    expect(stripVTControlCharacters(formatStatus(status)).split('\n').slice(5)).toEqual([
      'warning: the certificate CN=a in TLS_CA expires in 29 days (2030-03-30)',
      '  → renew it, then restart Agora on the machines of buyer-0, buyer-2',
    ])
  })

  it('of replicas count, too, also when they have expired', () => {
    const certificates = [{ setting: 'sslcert', subject: 'CN=b', expiresAtMs: hoursAgo(5) }]
    expect(found([replica('products-0', { certificates })])).toEqual([
      expect.stringContaining('in sslcert expired 5 hours ago'),
    ])
  })
})

describe('disks', () => {
  /** In GB. */
  const disk = (free: number, exported: number, transfer: number) => ({
    disk: { freeBytes: free * 1e9, exportBytes: exported * 1e9, transferBytes: transfer * 1e9 },
  })

  it('need a quarter more than a transfer takes', () => {
    expect(found([replica('products-0', disk(26, 10, 20))])).toEqual([])
    const status = withWarnings([replica('products-0', disk(24, 10, 20))], { isDemo: true, nowMs })
    expect(status[0]?.warnings).toEqual([
      {
        kind: 'disk',
        found: 'the disk at a has 24.0 GB free; a state transfer of products needs 20.0 GB',
        advice: expect.stringContaining('at least 1.0 GB'),
      },
    ])
  })

  it('of a new member must hold the state of the others', () => {
    const full = replica('products-0', disk(99, 10, 20))
    const other = replica('products2-0', disk(15, 1, 2), 'c')
    expect(found([full, replica('products-1', disk(15, 0, 0.3), 'b'), other])).toEqual([
      'the disk at b has 15.0 GB free; a state transfer of products needs 20.0 GB',
    ])
  })

  it('hold an export of each group on their machine during a backup', () => {
    const names = ['customers-0', 'products-0', 'products2-0']
    expect(found(names.map((name) => replica(name, disk(12, 4, 0), name)))).toEqual([])
    expect(found(names.map((name) => replica(name, disk(12, 4, 0))))).toEqual([
      'the disk at a has 12.0 GB free; a backup needs 12.3 GB',
    ])
  })

  it('get back what a backup takes for a while', () => {
    const stateExports = [{ kind: 'preparing', sizeBytes: 9e9 }] as const
    expect(found([replica('products-0', { ...disk(17, 10, 20), stateExports })])).toEqual([])
  })
})

it('a bucket that fails is named once, and with its replicas unless it fails for all', () => {
  const bucket = { fault: { found: 'it is wrong', advice: 'correct it' } }
  const failing = [replica('products-0', { bucket }), replica('products-1', { bucket })]
  expect(found(failing, true)).toEqual(['pictures fail: it is wrong'])
  expect(found([...failing, replica('products-2', { bucket: {} })])).toEqual([
    'pictures fail at products-0, products-1: it is wrong',
  ])
  expect(found([replica('products-0', {}), replica('products-1', { bucket: {} })])).toEqual([])
})

it('says how to open a marketplace that has no payment provider', () => {
  const buyer = { name: 'buyer-0', group: 'buyers', restarts: 0, probe } as ProcessStatus
  const statusWith = (PAYMENT_PROVIDER: string): string => {
    const config = loadConfig(clusterConfig, {
      CLUSTER_SECRET: 'sixteen letters!',
      PAYMENT_PROVIDER,
    })
    return JSON.stringify(warningsIn(withWarnings([buyer], situationOf({ config }))))
  }
  expect(statusWith('none')).toMatch(/nobody can buy.*set it to pickup, to stripe/)
  expect(statusWith('mock')).toBe('[]')
})
