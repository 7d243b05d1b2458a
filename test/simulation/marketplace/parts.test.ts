/** The watch, with the real commands of both groups on tables in memory. */
import { beforeEach, describe, expect, it } from 'vitest'
import { type Binding, meets } from '../../../common/binding.ts'
import { AppError } from '../../../common/errors.ts'
import { seededRandom } from '../../../common/random.ts'
import { silent } from '../../../platform/testing/log.ts'
import { bind } from '../../../replication/parts/calls.ts'
import { markRestored, readBinding, withoutProgress } from '../../../replication/parts/tables.ts'
import { nextNumber } from '../../../replication/state-machine/counters.ts'
import { MemoryTables } from '../../../replication/state-machine/memory-tables.fixture.ts'
import { examine, type Part, type Parts } from '../../../roles/parts/parts.ts'
import { PartsWatch } from '../../../roles/parts/watch.ts'

const names = ['customers', 'products', 'products2', 'ledger'] as const
type Name = (typeof names)[number]

/** What a part has stored, as the steps that have made it. A prefix of them is an older copy. */
class Disk {
  readonly tables = new MemoryTables()
  readonly #steps: ((tables: MemoryTables) => Promise<unknown>)[] = []

  async write(step: (tables: MemoryTables) => Promise<unknown>): Promise<void> {
    this.#steps.push(step)
    await step(this.tables)
  }

  async copy(): Promise<Disk> {
    const copy = new Disk()
    for (const step of this.#steps) await copy.write(step)
    return copy
  }

  work = () => this.write((tables) => nextNumber('work', tables))
  read = (): Promise<Binding> => readBinding(['work'], this.tables)
}

class Marketplace {
  /** A part without one does not answer. */
  readonly disks = new Map<Name, Disk>(names.map((name) => [name, new Disk()]))
  readonly parts: Parts = new Map(names.map((name) => [name, this.#part(name)]))

  disk(name: Name): Disk {
    const disk = this.disks.get(name)
    if (disk !== undefined) return disk
    throw new AppError('UNAVAILABLE', { message: `${name} is down`, details: { outage: true } })
  }

  #part(name: Name): Part {
    return {
      read: async () => await this.disk(name).read(),
      bind: async ({ marketplace, reached, settles = false }) => {
        const command = { marketplace, reached: [...reached], settles }
        await this.disk(name).write((tables) => bind(['work']).apply(command, tables, 0))
        return await this.disk(name).read()
      },
    }
  }

  /** A buyer server that has just started, on a machine that knows nothing. */
  server(): PartsWatch {
    return new PartsWatch({ parts: () => this.parts, records: 'progress', logger: silent })
  }

  /** Resolves with `served`, or with why not. Like a replica, the part checks what is expected. */
  async call(name: Name, { server = this.server(), rpc = 'Any' } = {}): Promise<string> {
    try {
      const deadline = { atUnixMs: Date.now() + 50, waitsInOutage: false } as const
      const expected = await server.expectationFor({ part: name, rpc, isLocal: false }, deadline)
      if (expected !== '' && !meets(await this.disk(name).read(), expected)) return 'refused by it'
      await this.disk(name).work()
      return 'served'
    } catch (error) {
      return (error as AppError).message
    }
  }

  async trade(): Promise<this> {
    const server = this.server()
    for (const name of names) expect(await this.call(name, { server })).toBe('served')
    await server.close()
    return this
  }

  async misfits(): Promise<Record<string, string>> {
    const { misfits } = await examine(this.parts, { timeoutMs: 1_000 })
    return Object.fromEntries([...misfits].map(([part, { kind }]) => [part, kind]))
  }
}

let market: Marketplace
beforeEach(() => {
  market = new Marketplace()
})

describe.each(names)('in the place of a used %s', (name) => {
  const mishaps = {
    empty: async () => new Disk(),
    foreign: async () => (await new Marketplace().trade()).disk(name),
    older: () => market.disk(name).copy(),
  }

  it.each(Object.entries(mishaps))(
    'one that is %s is refused until the right one is back',
    async (kind, make) => {
      await market.trade()
      const wrong = await make()
      await market.trade()
      const [right, running] = [market.disk(name), market.server()]
      await running.close()
      const before = await wrong.read()

      market.disks.set(name, wrong)
      expect(await market.misfits()).toMatchObject({ [name]: kind })
      expect(await market.call(name)).toMatch(/To go on/)
      expect(await market.call(name, { server: running })).toBe('refused by it')
      expect(await wrong.read()).toEqual(before)

      market.disks.set(name, right)
      await market.trade()
    },
  )
})

it('a wrong ledger, or an empty products group, leaves the other parts in use', async () => {
  await market.trade()
  market.disks.set('ledger', (await new Marketplace().trade()).disk('ledger'))
  market.disks.set('products2', new Disk())
  expect(await market.misfits()).toEqual({ ledger: 'foreign', products2: 'empty' })
  for (const name of ['customers', 'products'] as const)
    expect(await market.call(name)).toBe('served')
})

it('a portal founds nothing, and serves once a server has', async () => {
  const portal = () =>
    new PartsWatch({ parts: () => market.parts, records: 'nothing', logger: silent })
  expect(await market.call('products', { server: portal() })).toMatch(/waits/)
  expect((await market.disk('customers').read()).marketplace).toBe('')
  await market.trade()
  expect(await market.call('products', { server: portal() })).toBe('served')
})

it('an empty customers group takes no account while the used parts are down', async () => {
  await market.trade()
  market.disks.clear()
  market.disks.set('customers', new Disk())
  expect(await market.call('customers', { rpc: 'CreateAccount' })).toMatch(/is down/)
  expect((await market.disk('customers').read()).marketplace).toBe('')
})

it('a used customers group works alone, but gives out no id until another part has answered', async () => {
  const customers = (await market.trade()).disk('customers')
  market.disks.clear()
  market.disks.set('customers', customers)
  expect(await market.call('customers', { rpc: 'CreateSession' })).toBe('served')
  expect(await market.call('customers', { rpc: 'CreateAccount' })).toMatch(/is down/)
})

it('a used ledger keeps empty groups from opening', async () => {
  await market.trade()
  for (const name of names.slice(0, 3)) market.disks.set(name, new Disk())
  expect(await market.call('customers')).toMatch(/The customers group is empty/)
})

it('settings that lack a products group are refused', async () => {
  await market.trade()
  const fewer = new Map([...market.parts].filter(([name]) => name !== 'products2'))
  const { misfits } = await examine(fewer, { timeoutMs: 1_000 })
  expect(misfits.get('products')?.kind).toBe('unlisted')
})

it('an older copy does not catch up by what time does', async () => {
  await market.trade()
  const older = await market.disk('products').copy()
  await market.trade()
  await older.write((tables) =>
    withoutProgress(['work'], tables, () => nextNumber('work', tables, 9)),
  )
  market.disks.set('products', older)
  expect(await market.misfits()).toEqual({ products: 'older' })
})

it('after a restore, running servers are refused at once, and new ones wait', async () => {
  const running = (await market.trade()).server()
  await running.close()
  await market.disk('products').write((tables) => markRestored({ gap: 1, atMs: 1 }, tables))
  expect(await market.call('products', { server: running })).toBe('refused by it')
  for (const name of names) expect(await market.call(name)).toMatch(/until that is settled/)
})

it('a copy that several machines call restored has one former id', async () => {
  const customers = (await market.trade()).disk('customers')
  const { marketplace } = await customers.read()
  for (const atMs of [1, 2])
    await customers.write((tables) => markRestored({ gap: 1, atMs }, tables))
  expect(await customers.read()).toMatchObject({ former: [marketplace], isRestored: true })
})

it('an empty ledger may take the place of one that never had a payment', async () => {
  await market.server().close()
  market.disks.set('ledger', new Disk())
  await market.trade()
  market.disks.set('ledger', new Disk())
  expect(await market.misfits()).toEqual({ ledger: 'empty' })
})

it('the data of a release without bindings is served, and bound', async () => {
  for (const name of names) await market.disk(name).work()
  await market.trade()
  market.disks.set('customers', new Disk())
  expect(await market.misfits()).toEqual({ customers: 'empty' })
})

it.each(Array.from({ length: 30 }, (_, seed) => seed))(
  'first starts in any order, with servers that race, found one marketplace (seed %i)',
  async (seed) => {
    const random = seededRandom(seed)
    const waiting = [...market.disks]
    market.disks.clear()
    while (waiting.length > 0) {
      const [[name, disk] = []] = waiting.splice(random.integer(0, waiting.length - 1), 1)
      market.disks.set(name as Name, disk as Disk)
      await Promise.all(Array.from({ length: random.integer(0, 3) }, () => market.server().close()))
    }
    await market.trade()
    const bindings = await Promise.all(names.map((name) => market.disk(name).read()))
    expect(new Set(bindings.map(({ marketplace }) => marketplace)).size).toBe(1)
    expect(bindings[0]?.reached.map(({ part }) => part).sort()).toEqual(names.slice(1).sort())
  },
)
