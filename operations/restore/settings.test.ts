import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { ClusterDirectory } from '../cluster/directory.ts'
import { temporaryFolder } from '../../platform/testing/temporary-folder.ts'
import { type Local, misfits, planSettings, type Settings, shapeOf } from './settings.ts'

const directory = new ClusterDirectory('/data')
const nothing: Local = { file: {}, shell: {} }
const shape = {
  customers: 4,
  products: 9,
  productGroups: 2,
  sellers: 2,
  buyers: 2,
  portals: 0,
  basePort: 5000,
}

const plan = (settings: Settings, local: Partial<Local> = {}, files: Settings = {}) =>
  planSettings({ settings, files }, { ...nothing, ...local }, { directory, hasOwnPorts: false })

describe('the settings of a backup', () => {
  it('are applied only if Agora knows them, and they are not of the old machine', async () => {
    const unwanted = {
      NODE_OPTIONS: '--require /x',
      PGHOST: 'db',
      PATH: '/x',
      CHROMIUM: '/x',
      DATA_DIR: '/old',
      CLUSTER_SECRET: 'sixteen letters!',
    }
    const { added } = await plan({ ...unwanted, COMMISSION_PERCENT: '5' })
    expect(added).toEqual({ COMMISSION_PERCENT: '5' })
  })

  it('give way to .env, and no secret is shown', async () => {
    const old = {
      COMMISSION_PERCENT: '5',
      SMTP_URL: 'smtp://a:old@mail',
      PORTAL_KEYS: 'old',
      MAIL_FROM: 'a@b.example',
    }
    const file = { COMMISSION_PERCENT: '0', SMTP_URL: '', PORTAL_KEYS: 'new' }
    expect(await plan(old, { file })).toEqual({
      added: { MAIL_FROM: 'a@b.example' },
      files: {},
      changes: [
        'COMMISSION_PERCENT stays 0, as it is set here. The backup has 5.',
        'SMTP_URL stays as it is set here. The backup has another value.',
        'PORTAL_KEYS stays as it is set here. The backup has another value.',
      ],
    })
  })

  it('let the backups go on where the shell says that they are', async () => {
    const old = {
      BACKUP_S3_URL: 'https://s3.example/a',
      BACKUP_S3_ACCESS_KEY: 'old',
      BACKUP_KEY: 'k',
    }
    const addedWith = async (shell: Settings) => (await plan(old, { shell })).added
    expect(await addedWith({ BACKUP_S3_ACCESS_KEY: 'new', LOG_LEVEL: 'debug' })).toEqual({
      ...old,
      BACKUP_S3_ACCESS_KEY: 'new',
    })
    expect(await addedWith({ BACKUP_DIR: '/mnt' })).toEqual({ BACKUP_DIR: '/mnt', BACKUP_KEY: 'k' })
  })

  it('do not let the backups go on to a copy of the store', async () => {
    const bucket = { BACKUP_S3_URL: 'https://s3.example/a', BACKUP_S3_ACCESS_KEY: 'old' }
    const shell = { BACKUP_S3_URL: '', BACKUP_DIR: '/mnt/before' }
    expect((await plan(bucket, { shell })).added).toEqual(bucket)
    expect((await plan(bucket, { shell, file: bucket })).added).toEqual({})
    const file = { BACKUP_DIR: '/mnt' }
    expect((await plan(file, { shell: { ...bucket, BACKUP_DIR: '' }, file })).added).toEqual({})
  })

  it('keep their addresses only if all are of this machine, and none is set here', async () => {
    const own = {
      BUYER_SERVERS: '0.0.0.0:8000',
      CUSTOMER_DBS: '0-127.0.0.1:7000',
      PAYMENT_URL: 'https://[::1]:7100/payment',
    }
    expect((await plan(own)).added).toEqual(own)
    expect((await plan(own, { file: { SELLER_SERVERS: '127.0.0.1:8000' } })).added).toEqual({})
    const spread = await plan({ ...own, PRODUCT_DBS: '0-192.0.2.7:6180', PRODUCT_GROUPS: '2' })
    expect(spread).toMatchObject({
      added: { PRODUCT_GROUPS: '2' },
      changes: [expect.stringContaining('other machines')],
    })
    expect(Object.keys(spread.added)).toHaveLength(1)
  })

  it('name copies of their files in the data directory, unless the old path has the same', async () => {
    const folder = temporaryFolder()
    const old = {
      TLS_CA: join(folder, 'ca.pem'),
      TLS_CERT: join(folder, 'cert.pem'),
      TLS_KEY: '/gone.pem',
    }
    for (const path of [old.TLS_CA, old.TLS_CERT]) writeFileSync(path, 'authority')
    const { added, files, changes } = await plan(
      old,
      {},
      { TLS_CA: 'authority', TLS_CERT: 'mine', PATH: 'x' },
    )
    const copy = '/data/restored-files/tls_cert.pem'
    expect([added, files]).toEqual([{ ...old, TLS_CERT: copy }, { [copy]: 'mine' }])
    expect(changes).toContain('The backup lacks the file of TLS_KEY. Put it at /gone.pem.')
  })
})

it('a setting that does not fit the data is found in .env, also where the shell overrides it', () => {
  const settings = { CLUSTER_SECRET: 'the old secret', CURRENCY: 'HUF' }
  const file = { CLUSTER_SECRET: 'a new secret', CURRENCY: '', PRODUCT_GROUPS: '1' }
  const shell = { ...settings, CURRENCY_DECIMALS: '0', PRODUCTS_ENGINE: 'postgres' }
  expect(misfits({ settings, shape }, { file, shell })).toEqual([
    'CLUSTER_SECRET in .env is not that of the backup.',
    'PRODUCT_GROUPS in .env is less than the 2 of the backup.',
    'CURRENCY_DECIMALS in the environment is 0, but the backup has 2.',
    'PRODUCTS_ENGINE in the environment is postgres, but the backup has replicas.',
  ])
  expect(misfits({ settings, shape }, { file: settings, shell: {} })).toEqual([])
})

it('new groups have an odd size of at most 7', () => {
  expect(shapeOf({ settings: {}, shape })).toEqual({ ...shape, customers: 5, products: 7 })
})
