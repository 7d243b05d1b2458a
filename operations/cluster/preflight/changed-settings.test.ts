import { afterEach, describe, expect, it, vi } from 'vitest'
import type { Environment } from '../../../platform/config-reader.ts'
import { firstPort } from '../../../platform/testing/ports.ts'
import { temporaryFolder } from '../../../platform/testing/temporary-folder.ts'
import { type Cluster, givenTo, joinedCluster, newCluster, withSettings } from '../cluster.ts'
import { type Group, groups } from '../plan.ts'
import { recordIn } from '../start/run.ts'
import { obstaclesTo } from './changed-settings.ts'
import { reads } from '../settings/readers.ts'

afterEach(() => {
  vi.unstubAllEnvs()
})

function stub(settings: Environment): void {
  for (const [name, value] of Object.entries(settings)) vi.stubEnv(name, value)
}

async function obstacles(first: Cluster, change: Environment, only?: Group): Promise<string> {
  const next = withSettings(first, { ...givenTo(first), ...change })
  return (await obstaclesTo(next, { first, latest: first }, only)).join('\n')
}

const stripe = { STRIPE_SECRET_KEY: 'rk_test_12345678', STRIPE_MARKETPLACE: 'shop.example' }

describe('under up', () => {
  it('a restart is refused with another bucket', async () => {
    stub({ PICTURES_S3_URL: 'http://127.0.0.1:1/pictures', DATA_DIR: temporaryFolder() })
    const change = { PICTURES_S3_URL: 'http://127.0.0.1:1/others' }
    const found = await obstacles(newCluster(undefined, {}), change)
    expect(found).toContain('PICTURES_S3_URL cannot change while')
  })

  it.each([
    [{ CURRENCY: 'EUR' }, 'CURRENCY cannot change: the data'],
    [{ PRODUCTS_ENGINE: 'postgres' }, 'PRODUCTS_ENGINE cannot change: the data'],
    [{ STRIPE_MARKETPLACE: 'other.example' }, 'STRIPE_MARKETPLACE cannot change: the earlier'],
    [{ CLUSTER_SECRET: 'another secret of 16' }, 'CLUSTER_SECRET cannot change while'],
    [{ PAYMENT_API_KEY: 'another secret of 16' }, 'PAYMENT_API_KEY cannot change while'],
    [{ PRODUCT_GROUPS: '2' }, 'PRODUCT_GROUPS cannot change while'],
    [{ DATABASE_URL: 'postgres://127.0.0.1:1/agora' }, 'DATABASE_URL cannot change while'],
    [{ OFFICE_SERVERS: '127.0.0.1:4999' }, 'OFFICE_SERVERS cannot change while'],
    [{ LISTEN_ADDRESS: '::1' }, 'LISTEN_ADDRESS cannot change while'],
    [{ BUYER_SERVERS: '127.0.0.1:4999' }, 'BUYER_SERVERS cannot change while'],
    [{ ADMIN_PORTALS: '127.0.0.1:4990' }, 'ADMIN_PORTALS cannot change while'],
    [{ PRODUCT_DBS: '0-127.0.0.1:6180' }, './agora members does that'],
    [{ NODE_OPTIONS: '--max-old-space=512' }, 'does not start with these NODE_OPTIONS'],
    [{ NODE_OPTIONS: '--max-old-space-size=16' }, 'limits the heap to 16 MiB'],
    [{ DATA_DIR: '/elsewhere' }, 'DATA_DIR cannot change while'],
    [{ PICTURES_S3_URL: 'http://127.0.0.1:1/pictures' }, 'PICTURES_S3_ACCESS_KEY'],
  ])('a restart is refused with %o', async (change, reason) => {
    stub({ ...stripe, DATA_DIR: temporaryFolder() })
    const found = await obstacles(newCluster(undefined, {}), change)
    expect(found).toContain(reason)
    expect(found).not.toContain('another secret')
  })

  it('no stop is advised for fewer products groups, because a start refuses them, too', async () => {
    stub({ PRODUCT_GROUPS: '2', DATA_DIR: temporaryFolder() })
    const found = await obstacles(newCluster(undefined, {}), { PRODUCT_GROUPS: '1' })
    expect(found).toMatch(/PRODUCT_GROUPS cannot shrink.*Take that change back\.$/s)
  })

  it('accepts lines that spell out what is in use, or that a flag overrides', async () => {
    stub({ CURRENCY: 'EUR' })
    const cluster = newCluster(temporaryFolder(), { buyers: 1 })
    const { clusterSecret: CLUSTER_SECRET } = cluster.config
    const same = { CURRENCY: undefined, CUSTOMERS_ENGINE: 'replicas', CLUSTER_SECRET }
    const overridden = { BUYER_SERVERS: '127.0.0.1:4999', DATA_DIR: '/elsewhere' }
    expect(await obstacles(cluster, { ...same, ...overridden, ...stripe })).toBe('')
  })
})

describe('under start-server-group', () => {
  it('a list of addresses may change, but not for its own processes', async () => {
    const cluster = joinedCluster(temporaryFolder())
    const change = { BUYER_SERVERS: '127.0.0.1:4999' }
    expect(await obstacles(cluster, change, 'sellers')).toBe('')
    expect(await obstacles(cluster, change, 'buyers')).toContain('BUYER_SERVERS cannot change')
  })

  it('a new password for the database must work, and another database is refused', async () => {
    const host = `127.0.0.1:${firstPort}`
    stub({ PRODUCTS_ENGINE: 'postgres', DATABASE_URL: `postgres://agora:one@${host}/agora` })
    const cluster = joinedCluster(temporaryFolder())
    const password = { DATABASE_URL: `postgres://agora:two@${host}/agora` }
    expect(await obstacles(cluster, password, 'sellers')).toBe('')
    expect(await obstacles(cluster, password, 'products')).toContain('DATABASE_URL does not work')
    const database = { DATABASE_URL: `postgres://agora:one@${host}/other` }
    expect(await obstacles(cluster, database, 'products')).toContain('DATABASE_URL cannot change')
  })

  it('a recorded variable is inherited, unless it is empty or has left .env', () => {
    const folder = temporaryFolder()
    const nameAtNextStart = (): string => joinedCluster(folder).config.marketplaceName
    const cluster = joinedCluster(folder)
    const record = (one: Cluster) => recordIn(cluster.directory.ofGroup('buyers'), () => one)([])
    const fromFile = withSettings(cluster, { ...givenTo(cluster), MARKETPLACE_NAME: 'nord' })
    record(fromFile)
    expect(nameAtNextStart()).toBe('')

    stub({ MARKETPLACE_NAME: 'nord' })
    record(joinedCluster(folder))
    stub({ MARKETPLACE_NAME: undefined })
    expect(nameAtNextStart()).toBe('nord')
    stub({ MARKETPLACE_NAME: '' })
    expect(nameAtNextStart()).toBe('')
  })
})

it.each([
  ['STRIPE_WEBHOOK_SECRET', ['buyers']],
  ['MAIL_FROM', ['buyers']],
  ['PICTURES_S3_SECRET_KEY', ['products']],
  ['SEQUENCER_IDLE_STATUS_MS', ['customers']],
  ['PORTAL_KEYS', ['partners']],
  ['LOG_LEVEL', groups],
  ['NODE_OPTIONS', groups],
  ['OTEL_SERVICE_NAME', groups],
  ['OF_ANOTHER_PROGRAM', []],
])('%s concerns %j', (variable, readers) => {
  expect(groups.filter((group) => reads(group, variable))).toEqual(readers)
})

it('a restart with a live key needs a mail server', async () => {
  stub({ DATA_DIR: temporaryFolder() })
  const first = newCluster(undefined, {})
  const live = { ...stripe, STRIPE_SECRET_KEY: 'rk_live_12345678', SMTP_URL: '' }
  expect(await obstacles(first, live)).toContain('is a live key, but SMTP_URL is not set')
  const mail = { SMTP_URL: 'smtp://127.0.0.1:1', MAIL_FROM: 'shop@shop.example' }
  expect(await obstacles(first, { ...live, ...mail })).toBe('')
})
