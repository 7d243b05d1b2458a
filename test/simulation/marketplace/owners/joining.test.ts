/** The operator's changes of partners, from the real commands to a server that follows them. */
import { beforeEach, expect, it, vi } from 'vitest'
import { AppError } from '../../../../common/errors.ts'
import type { Partner } from '../../../../integrations/consortium/config.ts'
import * as joining from '../../../../integrations/consortium/joining.ts'
import type { Home } from '../../../../integrations/consortium/link.ts'
import {
  currentHome,
  ROSTER_POLL_MS,
  RosterWatch,
} from '../../../../integrations/consortium/roster.ts'
import {
  statedSigner,
  identityOf,
  signRequest,
} from '../../../../integrations/consortium/signatures.ts'
import { productsApplication } from '../../../../db-products/application.ts'
import { apply, parse } from '../../../../db-products/calls.fixture.ts'
import { emptyRoster, rosterCalls, rosterIn } from '../../../../db-products/consortium/roster.ts'
import { MemoryTables } from '../../../../replication/state-machine/memory-tables.fixture.ts'
import { groupVersionTable } from '../../../../replication/state-machine/state-tables.ts'

const key = 'k'.repeat(43)
const line = `nord https://nord.example ${key} 10`
const nord: Partner = { name: 'nord', urls: ['https://nord.example'], publicKey: key, unitsMax: 10 }
const added = { ...nord, debtMax: 100_000 }

let tables: MemoryTables
beforeEach(() => {
  tables = new MemoryTables(() => ({ rows: [] }))
})

async function write(name: keyof typeof rosterCalls, request: object): Promise<void> {
  const outcome = await apply(parse(rosterCalls[name], request), tables, 1)
  if (!outcome.ok) throw new AppError(outcome.code, outcome)
}

/** As the variables describe it. */
function configured(name = 'sud', partners: readonly Partner[] = []): Home {
  const books = { readRoster: () => rosterIn(tables), changeRoster: write }
  const clock = { nowMs: () => ROSTER_POLL_MS }
  const self = identityOf(name, 'our secret')
  return { self, currencyDecimals: 2, partners, books: [books], clock } as never
}

const now = (...variables: Parameters<typeof configured>) => currentHome(configured(...variables))

it('a server that was started without a name signs with the one that is chosen later', async () => {
  const watch = new RosterWatch(configured(''), () => undefined)
  expect((await watch.known()).partners).toEqual([])
  await expect(joining.addPartner(await now(''), line)).rejects.toThrow('key --name')
  await joining.nameMarketplace(await now(''), 'sud', '')
  await joining.addPartner(await now(''), line)
  await watch.refresh()
  expect(watch.home.partners).toEqual([added])
  const query = { method: 'GET', target: '/', body: '' }
  const request = await signRequest(watch.home.self, query, { to: 'nord', nowMs: 1_000 })
  expect(statedSigner({ request })?.name).toBe('sud')
  await expect(joining.nameMarketplace(await now(''), 'west', '')).rejects.toThrow('keeps that')
})

it('a command comes before CONSORTIUM, and a removed partner gets no items back', async () => {
  await joining.changePartner(await now('sud', [nord]), 'nord', { units: '3' })
  const changed = { partners: [{ ...nord, unitsMax: 3 }], overruled: ['nord'] }
  expect(await now('sud', [nord])).toMatchObject(changed)
  await write('removePartner', { name: 'nord' })
  expect(await now('sud', [nord])).toMatchObject({ partners: [], overruled: ['nord'] })
  const step = { partner: 'nord', follower: 'buyer-0', step: 0, copiesMax: 5, changes: [] }
  const follow = () => apply({ type: 'takeOffers', ...step }, tables, 1)
  expect(await follow()).toMatchObject({ code: 'STALE_CLAIM' })
  await joining.addPartner(await now('sud', [nord]), line)
  expect(await now('sud', [nord])).toMatchObject({ partners: [nord], overruled: [] })
  expect(await follow()).toMatchObject({ ok: true })
})

it('only a new partner gets a limit for its debt by itself, and it stays [U9]', async () => {
  const limits = async () => (await now('sud', [nord])).partners.map(({ debtMax }) => debtMax)
  await joining.addPartner(await now('sud', [nord]), line)
  await joining.addPartner(await now(), `west https://west.example ${'w'.repeat(43)} 10`)
  expect(await limits()).toEqual([undefined, 100_000])
  await joining.changePartner(await now(), 'nord', { debt: '25.50' })
  await joining.changePartner(await now(), 'nord', { units: '10' })
  await joining.addPartner(await now(), line)
  // As in a log entry from an office of 0.5.0.
  await write('putPartner', { ownName: 'sud', partner: { ...nord, hasOurDecimals: false } })
  for (const debt of ['', '-1', '1,000', '0.001', '99999999999999']) {
    const changing = joining.changePartner(await now(), 'nord', { debt })
    await expect(changing).rejects.toThrow('an amount such as 1000.00')
  }
  expect(await limits()).toEqual([2_550, 100_000])
  expect((await now('sud', [nord])).overruled).toEqual([])
})

it('a restore pauses the partners, also through a change, until they are resumed', async () => {
  await joining.addPartner(await now(), line)
  await productsApplication('USD').restored?.(tables, { gap: 1_000, atMs: 1 })
  await joining.changePartner(await now(), 'nord', { units: '10' })
  expect(await now('sud', [nord])).toMatchObject({ partners: [], paused: [nord] })
  expect(await joining.resumePartners(await now(), [])).toEqual(['nord'])
  expect(await now()).toMatchObject({ partners: [nord], paused: [] })
})

it.each([
  { version: 31, resumed: ['nord'], paused: [{ name: 'west' }] },
  { version: 24, resumed: ['nord', 'west'], paused: [] },
])('a group of version $version resumes $resumed if west is silent', async (expected) => {
  tables.put(groupVersionTable, { one: true, version: expected.version })
  await joining.addPartner(await now(), line)
  await joining.addPartner(await now(), `west https://west.example ${'w'.repeat(43)} 10`)
  await productsApplication('USD').restored?.(tables, { gap: 1_000, atMs: 1 })
  expect(await joining.resumePartners(await now(), ['nord', 'west'])).toEqual([])
  expect(await joining.resumePartners(await now(), ['west'])).toEqual(expected.resumed)
  expect((await now()).paused).toMatchObject(expected.paused)
})

it.each([
  ['nord', 'a part is missing'],
  [`nord https://other.example ${key} 10`, 'is a partner already'],
  [`sud https://a.example ${key} 10`, 'name of your own'],
  [`est https://a.example ${identityOf('', 'our secret').publicKey} 10`, 'key of your own'],
])('adding "%s" is refused, and changes nothing', async (other, message) => {
  await joining.addPartner(await now(), line)
  await expect(joining.addPartner(await now(), other)).rejects.toThrow(message)
  expect((await now()).partners).toEqual([added])
})

it('polls are local while nothing changes, and an old answer undoes nothing', async () => {
  await joining.addPartner(await now(), line)
  const stop = new AbortController()
  const current = await rosterIn(tables)
  const localAnswers = [current, current, emptyRoster]
  const readRoster = vi.fn(async (_: unknown, { local }: { local: boolean }) =>
    local ? localAnswers.shift() : current,
  )
  const sleep = async () => void (localAnswers.length === 0 && stop.abort())
  const home = { ...configured(), books: [{ readRoster }], clock: { ...configured().clock, sleep } }
  const onChange = vi.fn()
  await new RosterWatch(home as never, onChange).run(stop.signal, expect.unreachable as never)
  expect(readRoster.mock.calls.map(([, { local }]) => local)).toEqual([
    false,
    true,
    true,
    true,
    false,
  ])
  expect(onChange.mock.calls).toMatchObject([[{ partners: [nord] }]])
})
