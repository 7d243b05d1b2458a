import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest'
import { pick, seededRandom } from '../../../common/random.ts'
import { verdictOn } from '../refusals.ts'
import { addressOf, groupNames, NOBODY, type Server, World } from '../testing/world.ts'
import type { Delivery } from './ports.ts'
import { nextDelayMs } from './timing.ts'

const DAY_MS = 86_400_000
const sent: Delivery = { kind: 'sent' }
const away: Delivery = { kind: 'trouble', problem: 'The mail server fails: ECONNREFUSED' }

const doubtful = { kind: 'doubtful', problem: '550 relay not permitted' } as const

let world: World

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'Date', 'performance'], now: 1e12 })
  world = new World(seededRandom(1))
})
afterEach(() => {
  vi.useRealTimers()
})

const pass = (seconds: number) => vi.advanceTimersByTimeAsync(seconds * 1_000)
const sentIds = (): number[] => world.sent.map(({ id }) => id).sort((a, b) => a - b)
const times = <Value>(count: number, make: (n: number) => Value): Value[] =>
  Array.from({ length: count }, (_, n) => make(n))
const startServers = (count: number) => times(count, (index) => world.start({ index, count }))

describe('the cost', () => {
  it.each([1, 8])('of %d idle servers is one read a second for each group', async (count) => {
    startServers(count)
    await pass(40.5)
    expect(world.calls).toEqual({ list: 120, recordOutcomes: 0, contacts: 0, claim: 0, send: 0 })
  })

  it('of mails for nobody is a few calls for each batch, also without a mail server', async () => {
    world.answer = () => away
    times(700, (n) => world.add('products', n))
    times(5_000, () => world.add('products', NOBODY))
    startServers(1)
    await pass(4.5)
    expect(world.rows.size).toBe(700)
    expect(Math.max(world.calls.recordOutcomes, world.calls.contacts)).toBeLessThan(16)
  })

  it('of a steady trickle is one claim, which ends afterwards', async () => {
    startServers(4)
    const holders = new Set()
    for (let second = 0; second < 30; second += 1) {
      world.add('products', NOBODY)
      await pass(2)
      holders.add(world.holder)
    }
    await pass(10)
    expect([holders.size, world.holder, world.rows.size]).toEqual([1, undefined, 0])
  })
})

it('a link goes to the address that it is about, and only while it works', async () => {
  for (const kind of ['confirm', 'reset']) {
    for (const about of ['current', 'old']) world.add('customers', 1, { kind, about })
  }
  world.start(undefined, { hasSmtp: false })
  await pass(3)
  const kept = [...world.outbox].map(([id, { to }]) => `${id} ${to}`).sort()
  expect([kept, world.rows.size]).toEqual([[`1 new-${addressOf(1)}`, `3 ${addressOf(1)}`], 0])
})

it('a notice goes to the former address that has its number, if there is one [A16]', async () => {
  for (const number of [0, 1, 2, 3]) world.add('products', 1, { kind: 'notice', number })
  startServers(1)
  await pass(3)
  expect([world.sent.map(({ to }) => to).sort(), world.rows.size]).toEqual([
    [`old-${addressOf(1)}`, addressOf(1)],
    0,
  ])
})

it('a mail waits an hour for an address that is not confirmed yet [Z1]', async () => {
  world.unconfirmed.add(1).add(2)
  const inTime = world.add('products', 1)
  const tooEarly = world.add('products', 2, { causedAtMs: Date.now() - 59 * 60_000 })
  startServers(1)
  await pass(50)
  expect([world.sent, [...world.rows.keys()]]).toEqual([[], [inTime, tooEarly]])
  await pass(20)
  world.unconfirmed.clear()
  await pass(20)
  expect([sentIds(), world.rows.size]).toEqual([[inTime], 0])
})

it.each([
  ['550 5.4.5 Daily user sending quota exceeded', 1],
  ['554 Message rejected: Email address is not verified', 2],
  ['554 5.7.0 Your account is under review', 200],
])(
  'while the server says "%s", that is reported and no mail is lost [Z2]',
  async (response, people) => {
    const code = Number(response.slice(0, 3))
    world.answer = ({ to }) => verdictOn({ command: 'DATA', code, response, to })
    const ids = times(200, (n) => world.add('products', n % people))
    startServers(2)
    await pass(60)
    // The alert needs five minutes of trouble, and each report shows for 90 s.
    for (let minute = 0; minute < 6; minute += 1) {
      world.said.length = 0
      await pass(60)
      expect(world.said.at(-1)).toContain(response)
    }
    world.answer = () => sent
    await pass(90)
    expect([sentIds(), world.outbox.size]).toEqual([ids, 0])
  },
)

describe('one mail', () => {
  it('that is refused is given up at once, and only the outbox has its address', async () => {
    const problem = `550 <${addressOf(1)}>: no "user1" here\nsee https://a.example/#token=x`
    world.answer = () => ({ kind: 'refused', problem })
    const id = world.add('products', 1)
    startServers(1)
    await pass(3)
    expect([world.rows.size, world.outbox.get(id)?.problem]).toEqual([0, problem])
    expect(world.said).toEqual(['550 *** no *** here see ***'])
  })

  it('that is deferred waits longer each time, and is given up after three days', async () => {
    const delays = times(200, (attempts) => nextDelayMs({ attempts })).filter(
      (ms) => ms !== undefined,
    )
    expect(delays.reduce((sum, ms) => sum + ms) / DAY_MS).toBeCloseTo(3, 1)
    world.answer = () => ({ kind: 'deferred', problem: '450 later' })
    const young = world.add('products', 1)
    const old = world.add('products', 2, { attempts: delays.length })
    startServers(1)
    await pass(60)
    expect(world.rows.get(young)).toMatchObject({ attempts: 4, problem: '450 later' })
    expect([...world.outbox.keys(), world.rows.has(old)]).toEqual([old, false])
  })

  it('that cannot be written holds up no other, and ends in the outbox', async () => {
    const broken = times(20, () => world.add('products', 1, { kind: 'unknown' }))
    const old = world.add('products', 1, { kind: 'unknown', attempts: 100 })
    const good = world.add('products', 1)
    startServers(1)
    await pass(4)
    expect([sentIds(), [...world.rows.keys()]]).toEqual([[good], broken])
    expect(world.outbox.get(old)?.problem).toContain('no such kind')
  })

  it('that makes the mail server fail holds up no other', async () => {
    world.answer = ({ mail }) => (mail.accountId < 3 ? away : sent)
    times(30, (n) => world.add('products', n))
    startServers(1)
    await pass(60)
    expect([world.sent.length, world.rows.size]).toEqual([27, 3])
  })
})

it('recipients that hang hold up nobody, however many mails they have', async () => {
  world.answer = ({ mail }) => (mail.accountId < 6 ? 'hang' : sent)
  times(600, (n) => world.add('products', n % 6))
  const other = world.add('customers', 7)
  const behind = world.add('products', 8)
  startServers(1)
  await pass(7)
  expect(sentIds()).toEqual([other, behind])
  await pass(10)
  expect([...world.rows.values()].filter(({ problem }) => problem === '')).toHaveLength(6)
})

it('addresses whose refusal sounds like trouble with the server delay nobody', async () => {
  world.answer = ({ mail }) => (mail.accountId < 10 ? doubtful : sent)
  times(10, (n) => world.add('customers', n))
  startServers(1)
  for (let round = 1; round <= 30; round += 1) {
    world.add('customers', 10)
    await pass(3)
    expect(world.sent).toHaveLength(round)
  }
})

it('a server that relays for nobody is reported, and loses no mail', async () => {
  world.answer = () => doubtful
  const ids = times(120, (n) => world.add('products', n))
  startServers(1)
  await pass(120)
  expect([world.said.at(-1), world.outbox.size]).toEqual([doubtful.problem, 0])
  world.answer = () => sent
  await pass(60)
  expect(sentIds()).toEqual(ids)
})

it('a busy address does not delay the mails behind its own', async () => {
  times(3_000, () => world.add('products', 1))
  const behind = world.add('products', 2)
  startServers(1)
  await pass(4)
  expect(sentIds()).toContain(behind)
  await pass(30)
  expect(world.sent.length).toBeGreaterThan(400)
})

it('a group that is down holds up no other, and is not logged', async () => {
  world.down.add('products')
  const late = world.add('products', 1)
  startServers(2)
  for (let round = 1; round <= 10; round += 1) {
    world.add('products2', 1)
    await pass(2.5)
    expect(world.sent).toHaveLength(round)
    await pass(round)
  }
  world.down.clear()
  await pass(12)
  expect([sentIds()[0], world.said]).toEqual([late, []])
})

describe('while the mail server is away', () => {
  it('no mail uses up its attempts, and all go out within a minute of its return', async () => {
    world.answer = () => away
    const ids = times(200, (n) => world.add(pick(groupNames, seededRandom(n)), n))
    startServers(3)
    await pass(400)
    for (const row of world.rows.values()) {
      expect(row).toMatchObject({ attempts: 0, problem: expect.stringContaining('ECONNREFUSED') })
    }
    expect(world.calls.send).toBeLessThan(400)
    world.answer = () => sent
    await pass(60)
    expect(sentIds()).toEqual(ids)
  })

  it('a mail is given up after a week', async () => {
    world.answer = () => away
    const [young, old] = [6, 8].map((days) =>
      world.add('products', days, { causedAtMs: Date.now() - days * DAY_MS }),
    )
    startServers(1)
    await pass(30)
    expect([[...world.rows.keys()], [...world.outbox.keys()]]).toEqual([[young], [old]])
  })
})

describe('a server', () => {
  it('that stops repeats no mail, and another goes on at once', async () => {
    world.answer = ({ mail }) => (mail.accountId === 0 ? 'hang' : sent)
    const [hanging, ...ids] = times(300, (n) => world.add('products', n))
    startServers(2)
    await pass(2)
    const stopped = vi.fn()
    void world.holder?.stop().then(stopped)
    await pass(3.5)
    expect(stopped).toHaveBeenCalled()
    await pass(15)
    expect([sentIds(), [...world.rows.keys()]]).toEqual([ids, [hanging]])
  })

  it('that dies repeats few mails', async () => {
    const ids = times(400, (n) => world.add('products', n))
    startServers(2)
    await pass(3)
    world.holder?.kill()
    expect(world.sent.length).toBeLessThan(400)
    await pass(30)
    expect(new Set(sentIds())).toEqual(new Set(ids))
    expect(world.sent.length).toBeLessThan(430)
  })

  it('that cannot renew its claim stops sending before another begins', async () => {
    world.add('products', 1)
    const servers = startServers(2)
    await pass(2)
    const first = world.holder
    for (const server of servers) server.cannotClaim = server === first
    for (let second = 0; second < 30; second += 1) {
      world.add('products', 1)
      await pass(1)
    }
    await pass(10)
    expect([world.trespasses, world.sent.length]).toEqual([0, 31])
  })
})

it.each(times(20, (n) => n + 1))('no schedule of faults loses a mail: seed %d', async (seed) => {
  const random = seededRandom(seed)
  world = new World(random)
  const servers = startServers(3)
  const isGone = (accountId: number): boolean => accountId % 7 === 0
  const wanted = { sent: new Set<number>(), givenUp: new Set<number>() }
  let mood: 'well' | 'away' | 'moody' = 'well'
  const moods = [sent, sent, sent, away, { kind: 'deferred', problem: '451' }, 'hang'] as const
  world.answer = ({ mail }) => {
    if (mood === 'away') return away
    if (isGone(mail.accountId)) return { kind: 'refused', problem: '550' }
    return mood === 'moody' ? pick(moods, random) : sent
  }
  for (let step = 0; step < 40; step += 1) {
    times(random.integer(0, 10), () => {
      const accountId = random.next() < 0.3 ? NOBODY : random.integer(1, 20)
      const id = world.add(pick(groupNames, random), accountId)
      if (accountId !== NOBODY) wanted[isGone(accountId) ? 'givenUp' : 'sent'].add(id)
    })
    await pass(random.next() ** 2 * 8)
    const index = Math.max(0, servers.indexOf(world.holder as Server))
    const server = servers[index]
    const fault = pick(['kill', 'stop', 'cut', 'down', 'mood', 'mood', 'heal', 'heal'], random)
    if (fault === 'kill' || fault === 'stop') {
      void server?.[fault]()
      servers[index] = world.start({ index, count: 3 })
    } else if (fault === 'cut' && server) server.isCutOff = true
    else if (fault === 'down') world.down.add(pick(groupNames, random))
    else if (fault === 'mood') mood = pick(['well', 'away', 'moody'] as const, random)
    else heal()
  }
  function heal(): void {
    world.down.clear()
    for (const server of servers) server.isCutOff = false
  }
  heal()
  mood = 'well'
  for (let waited = 0; waited < 600 && world.rows.size > 0; waited += 10) await pass(10)

  expect([world.rows.size, world.trespasses]).toEqual([0, 0])
  expect({ sent: new Set(sentIds()), givenUp: new Set(world.outbox.keys()) }).toEqual(wanted)
  expect(world.said.filter((text) => !/^550$|ECONNREFUSED/.test(text))).toEqual([])
})
