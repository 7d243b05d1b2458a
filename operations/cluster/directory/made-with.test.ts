import { mkdirSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { memberId } from '../../../common/member.ts'
import { secretDigest } from '../../../replication/replica/data-settings.ts'
import { loadConfig } from '../../../platform/config.ts'
import { currencyConfig, rememberCurrency } from '../../../platform/currency-config.ts'
import { temporaryFolder } from '../../../platform/testing/temporary-folder.ts'
import { existingCluster, newCluster } from '../cluster.ts'
import { ClusterDirectory } from '../directory.ts'
import { writeMemberChange } from './member-changes.ts'
import type { ClusterShape } from '../plan.ts'
import { currencyProblem } from '../preflight/currency.ts'
import { dataProblems } from '../preflight/data-problems.ts'

let directory: ClusterDirectory
beforeEach(() => {
  directory = new ClusterDirectory(temporaryFolder())
})
afterEach(() => void vi.unstubAllEnvs())

const small = { customers: 3, products: 1, sellers: 2, buyers: 1, basePort: 23_000 }

/** What a cluster of this shape leaves behind. */
function run(shape: Partial<ClusterShape>, { isRecorded = true } = {}): void {
  const { config, environment } = newCluster(directory.path, shape)
  const replicas = [
    ...config.customerDbs.map(({ id }) => `customers-${id}`),
    ...config.productDbs.map(({ id }) => `products-${id}`),
  ]
  for (const name of replicas) {
    mkdirSync(join(directory.path, name, 'postgres'), { recursive: true })
  }
  const digest = secretDigest(config.clusterSecret)
  const record = { supervisorPid: 0, startedAtUnixMs: 0, environment, processes: [] }
  if (isRecorded) directory.writeRecord({ ...record, secretDigest: digest })
}

const next = (shape: Partial<ClusterShape> = {}) => newCluster(directory.path, shape)
const problems = (shape: Partial<ClusterShape> = {}) => dataProblems(next(shape)).join('\n')
const addresses = ({ environment }: ReturnType<typeof next>) => {
  const { SELLER_SERVERS, BUYER_SERVERS, CUSTOMER_DBS, PRODUCT_DBS } = environment
  return { SELLER_SERVERS, BUYER_SERVERS, CUSTOMER_DBS, PRODUCT_DBS }
}

describe('up without a shape', () => {
  it('continues with the shape of the data', () => {
    const before = addresses(next(small))
    run(small)
    expect(addresses(next())).toEqual(before)
    expect(problems()).toBe('')
  })

  it('continues with the last shape if both groups are in a PostgreSQL of the operator', () => {
    for (const name of ['CUSTOMERS_ENGINE', 'PRODUCTS_ENGINE']) vi.stubEnv(name, 'postgres')
    vi.stubEnv('DATABASE_URL', 'postgres://agora@db1/agora')
    const before = next(small)
    const { environment } = before
    directory.writeRecord({ supervisorPid: 0, startedAtUnixMs: 0, environment, processes: [] })
    expect(addresses(next())).toEqual(addresses(before))
  })

  it('finds the groups by their folders if there is no record', () => {
    run({ customers: 3, products: 3 }, { isRecorded: false })
    rmSync(join(directory.path, 'customers-2'), { recursive: true })
    expect(next().config.customerDbs).toHaveLength(3)
    expect(next().config.productDbs).toHaveLength(3)
    expect(problems()).toBe('')
  })

  it('keeps the members that were added and removed', () => {
    run({ ...small, products: 3 })
    writeMemberChange(directory, memberId(1), null)
    writeMemberChange(directory, memberId(5), '127.0.0.1:24205')
    expect(next().config.productDbs.map(({ id }) => id)).toEqual([0, 2, 5])
    expect(problems()).toBe('')
    expect(problems({ products: 3 })).toBe('')
  })

  it.each([true, false])(
    'keeps the size to which customers has grown (recorded: %s)',
    (isRecorded) => {
      run({ ...small, customers: 1 }, { isRecorded })
      // The port that the id 20 suggests is that of products-0.
      for (const id of [1, 20]) {
        writeMemberChange(directory, memberId(id), `127.0.0.1:${25_000 + 5 * id}`, 'customers')
        mkdirSync(join(directory.path, `customers-${id}`, 'postgres'), { recursive: true })
      }
      expect(next().config.customerDbs.map(({ id }) => id)).toEqual([0, 1, 20])
      writeMemberChange(directory, memberId(0), null, 'customers')
      expect(next().environment.CUSTOMER_DBS).toBe('1-127.0.0.1:25005,20-127.0.0.1:25100')
      expect(problems()).toBe('')
    },
  )

  it('leaves the changes on loopback behind when the group gets real addresses', () => {
    run({ ...small, customers: 1 })
    writeMemberChange(directory, memberId(1), '127.0.0.1:25005', 'customers')
    vi.stubEnv('CUSTOMER_DBS', '0-10.0.0.1:6080,1-10.0.0.2:6080')
    const { customerDbs } = existingCluster(directory.path).config
    expect(customerDbs.map(({ host }) => host)).toEqual(['10.0.0.1', '10.0.0.2'])
  })

  it('starts the default shape if there is no data', () => {
    run(small)
    for (const name of ['customers-0', 'customers-1', 'customers-2', 'products-0']) {
      rmSync(join(directory.path, name), { recursive: true })
    }
    // A disk for a replica, without data.
    mkdirSync(join(directory.path, 'customers-0', 'lost+found'), { recursive: true })
    expect(next().config.customerDbs).toHaveLength(5)
    expect(problems({ customers: 1 })).toBe('')
  })
})

describe('up with data', () => {
  it('may have other servers and other ports', () => {
    run(small)
    const moved = next({ sellers: 5, buyers: 3, basePort: 24_000 })
    expect(moved.config.sellerServers).toHaveLength(5)
    expect(moved.config.customerDbs.map(({ port }) => port)).toEqual([25_080, 25_085, 25_090])
    expect(dataProblems(moved)).toEqual([])
  })

  it.each([1, 5])('refuses to start %i customers replicas instead of 3', (customers) => {
    run(small)
    expect(problems({ customers })).toMatch(/has the customers replicas 0, 1, 2,/)
    const step = customers === 1 ? 'remove 1' : 'add 3-127.0.0.1:24095'
    expect(problems({ customers })).toContain(`./agora members customers ${step}`)
    expect(problems({ customers })).not.toContain('--purge')
  })

  it('refuses another number of products replicas', () => {
    run(small)
    expect(problems({ products: 3 })).toMatch(/products replicas 0, and this start has 0, 1, 2\./)
  })

  it('refuses another secret, unless it is said to be new', () => {
    run(small)
    vi.stubEnv('CLUSTER_SECRET', 'quite another secret')
    expect(problems()).toMatch(/made with another CLUSTER_SECRET/)
    vi.stubEnv('CLUSTER_SECRET_CHANGED', 'yes')
    expect(problems()).toBe('')
  })

  it('keeps its currency, and refuses another [M4]', () => {
    vi.stubEnv('CURRENCY', 'JPY')
    run(small)
    vi.stubEnv('CURRENCY', '')
    expect(next().config.currency).toBe('JPY')
    expect(existingCluster(directory.path).config.currency).toBe('JPY')
    vi.stubEnv('CURRENCY', 'USD')
    expect(problems()).toMatch(/has prices in JPY, and CURRENCY is USD\. Set CURRENCY=JPY/)
  })
})

describe('the decimals of the currency', () => {
  const problem = () => currencyProblem(next(small), { mayOpenData: false })
  const start = (): void => {
    run(small)
    rememberCurrency(directory.path, next(small).config)
  }

  it('are those of ISO 4217 for new data, and stay [M4]', async () => {
    vi.stubEnv('CURRENCY', 'HUF')
    expect([next().config.currencyDecimals, await problem()]).toEqual([2, undefined])
    start()
    expect(await problem()).toBeUndefined()
    vi.stubEnv('CURRENCY_DECIMALS', '0')
    expect(problems()).toMatch(/HUF with 2 decimals, and 0 would change them all/)
  })

  it.each(['USD', 'JPY', 'KWD', 'HRK', 'UDS'])(
    'are not asked for older data in %s',
    async (code) => {
      vi.stubEnv('CURRENCY', code)
      run(small)
      expect(await problem()).toBeUndefined()
    },
  )

  it.each(['HUF', 'RSD', 'SLL'])('are asked once for older data in %s [M4]', async (code) => {
    vi.stubEnv('CURRENCY', code)
    run(small)
    expect(await problem()).toContain(
      `CURRENCY_DECIMALS=2  if an item stored as 270000 costs 2700.00 ${code}`,
    )
    vi.stubEnv('CURRENCY_DECIMALS', '0')
    expect(await problem()).toBeUndefined()
    start()
    vi.stubEnv('CURRENCY_DECIMALS', '')
    expect([next().config.currencyDecimals, await problem()]).toEqual([0, undefined])
    expect(existingCluster(directory.path).config.currencyDecimals).toBe(0)
  })

  it.each(['UDS', 'XAU', 'HRK'])(
    'must be given to begin in %s, which has none in ISO 4217',
    async (code) => {
      vi.stubEnv('CURRENCY', code)
      expect(await problem()).toMatch(`CURRENCY is ${code}, and ISO 4217 has no such currency`)
      vi.stubEnv('CURRENCY_DECIMALS', '2')
      expect(await problem()).toBeUndefined()
    },
  )

  it('cannot be others than the currency has', () => {
    expect(() => loadConfig(currencyConfig, { CURRENCY: 'JPY', CURRENCY_DECIMALS: '2' })).toThrow(
      'CURRENCY_DECIMALS is "2"; expected 0 for JPY',
    )
  })
})

it.each([
  { before: 'postgres', now: '', needed: 'postgres' },
  { before: '', now: 'postgres', needed: 'replicas' },
])('up refuses another engine than $needed', ({ before, now, needed }) => {
  const use = (engine: string): void => {
    vi.stubEnv('CUSTOMERS_ENGINE', engine)
    vi.stubEnv('DATABASE_URL', engine && 'postgres://agora@db1/agora')
  }
  use(before)
  run(small)
  expect(problems()).toBe('')
  use(now)
  expect(problems()).toContain(`made with CUSTOMERS_ENGINE=${needed}`)
})
