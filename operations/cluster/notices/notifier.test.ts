/** Machines with a fake uptime, disk, audit log and mail server. */
import { describe, expect, it } from 'vitest'
import type { Delivery } from '../../../integrations/mail/sender/ports.ts'
import { type LoggedMail, noMemory } from './decide.ts'
import { idOf, type Kind, type Notice } from './notice.ts'
import { Notifier, type Ports, type Saved } from './notifier.ts'

const MINUTE_MS = 60_000

function noticeOf(id: string): Notice {
  const [kind, key = ''] = id.split(' ')
  return { kind: kind as Kind, key, text: id }
}

class World {
  nowMs = 0
  open: string[] = []
  unread: Kind[] = []
  log: LoggedMail[] = []
  hasMajority = true
  readonly mails: { by: string; minute: number; fresh: string[]; earlier: string[] }[] = []
  readonly machines: Machine[]
  serial = 0

  constructor(...names: string[]) {
    this.machines = (names.length > 0 ? names : ['a']).map((name) => new Machine(this, name))
  }

  get first(): Machine {
    return this.machines[0] as Machine
  }

  /** What was new in each mail. */
  get news(): string[] {
    return this.mails.map(({ fresh }) => fresh.join(', '))
  }

  /** Machines whose round is due take it at the same time. */
  async pass(minutes: number): Promise<void> {
    for (const endMs = this.nowMs + minutes * MINUTE_MS; this.nowMs < endMs; this.nowMs += 10_000) {
      await Promise.all(this.machines.map((machine) => machine.tick()))
    }
  }

  async with(open: string[], minutes: number): Promise<void> {
    this.open = open
    await this.pass(minutes)
  }
}

class Machine {
  bootedAtMs = -1_000 * MINUTE_MS
  isRunning = true
  isDiskFull = false
  writes = 0
  delivery: Delivery | 'crash' = { kind: 'sent' }
  attempts = 0
  #saved: Saved | undefined
  #notifier: Notifier | undefined
  #dueAtMs = 0
  readonly #world: World
  readonly #ports: Ports

  constructor(world: World, by: string) {
    this.#world = world
    this.#ports = {
      uptimeMs: () => world.nowMs - this.bootedAtMs,
      save: (saved) => {
        if (this.isDiskFull) throw new Error('ENOSPC')
        this.writes += 1
        this.#saved = saved
      },
      look: async () => ({ notices: world.open.map(noticeOf), unread: world.unread }),
      readLog: async () => (world.hasMajority ? world.log : undefined),
      async takeTurn(ids, known) {
        if (world.log.some(({ serial }) => serial > known)) return 'taken'
        const mail = { serial: ++world.serial, isSent: false, ids }
        world.log = [mail, ...world.log]
        const end = async (isSent: boolean): Promise<void> => {
          const ended = isSent ? [{ ...mail, isSent }] : []
          world.log = world.log.flatMap((one) => (one === mail ? ended : one))
        }
        return { end }
      },
      send: async ({ fresh, earlier }) => {
        const { delivery } = this
        this.attempts += 1
        if (delivery === 'crash') throw new Error('crash')
        if (delivery.kind !== 'sent') return delivery
        const minute = world.nowMs / MINUTE_MS
        world.mails.push({ by, minute, fresh: fresh.map(idOf), earlier: earlier.map(idOf) })
        return delivery
      },
      report: () => undefined,
    }
  }

  restart(): void {
    this.#notifier = undefined
    this.#dueAtMs = 0
  }

  async tick(): Promise<void> {
    const { nowMs } = this.#world
    if (!this.isRunning || nowMs < this.#dueAtMs) return
    this.#notifier ??= new Notifier(this.#ports, this.#saved ?? { ...noMemory, uptimeMs: 0 })
    try {
      this.#dueAtMs = nowMs + (await this.#notifier.round())
    } catch (error) {
      if (this.delivery !== 'crash') throw error
      this.restart()
    }
  }
}

function expectHoursApart({ mails }: World): void {
  expect(mails.length).toBeGreaterThan(1)
  const gaps = mails.slice(1).map(({ minute }, place) => minute - (mails[place]?.minute ?? 0))
  expect(Math.min(...gaps)).toBeGreaterThanOrEqual(60)
}

describe('what is new [Z7]', () => {
  it('is told once, and the quiet hour keeps the rest for the next mail', async () => {
    const world = new World()
    await world.with(['seller 1'], 10)
    await world.with(['seller 1', 'appeal 7.1', 'seller 2'], 10)
    await world.with(['seller 1', 'appeal 7.1'], 300)
    expect(world.mails).toMatchObject([
      { minute: 0, fresh: ['seller 1'], earlier: [] },
      { minute: 61, fresh: ['appeal 7.1'], earlier: ['seller 1'] },
    ])
  })

  it('is another thing in the place of one, or the same that comes back', async () => {
    const world = new World()
    await world.with(['appeal 7.1', 'process products-0'], 70)
    await world.with(['appeal 8.1'], 5)
    await world.with(['appeal 8.1', 'process products-0'], 70)
    expect(world.news).toEqual([
      'appeal 7.1, process products-0',
      'appeal 8.1',
      'process products-0',
    ])
  })

  it('is not what a group could not list for a while', async () => {
    const world = new World()
    await world.with(['seller 1'], 70)
    world.unread = ['seller']
    await world.with([], 10)
    world.unread = []
    await world.with(['seller 1'], 70)
    expect(world.news).toEqual(['seller 1'])
  })

  it('is not a process that is down for less than a minute', async () => {
    const world = new World()
    for (const name of ['customers-0', 'customers-1', 'customers-0']) {
      await world.with([`process ${name}`], 5 / 6)
      await world.with([], 3 + 1 / 6)
    }
    expect(world.mails).toEqual([])
  })

  it('is a process that crashes again and again, once', async () => {
    const world = new World()
    for (let round = 0; round < 100; round += 1) {
      await world.with(['process buyer-0'], 1)
      await world.with([], 1)
    }
    expect(world.news).toEqual(['process buyer-0'])
  })

  it('is not held up for long by processes that fail one after the other', async () => {
    const world = new World()
    for (let round = 0; round < 6; round += 1)
      await world.with(['seller 1', `process ${round}`], 0.5)
    expect(world.mails).toMatchObject([{ minute: 1, fresh: ['seller 1'] }])
  })

  it('writes nothing while nothing changes', async () => {
    const world = new World()
    await world.pass(120)
    expect([world.first.writes, world.serial]).toEqual([0, 0])
  })
})

describe('a mail server', () => {
  it.each<[Delivery, number]>([
    [{ kind: 'trouble', problem: 'away' }, 30],
    [{ kind: 'deferred', problem: '451' }, 6],
    [{ kind: 'refused', problem: '550' }, 6],
  ])('that answers %j loses nothing, and uses up no hour', async (delivery, attempts) => {
    const world = new World()
    world.first.delivery = delivery
    await world.with(['seller 1'], 30)
    expect([world.first.attempts, world.log]).toEqual([attempts, []])
    world.first.restart()
    world.first.delivery = { kind: 'sent' }
    await world.pass(1)
    expect(world.news).toEqual(['seller 1'])
  })

  it.each<Machine['delivery']>([{ kind: 'deferred', problem: '', isUnanswered: true }, 'crash'])(
    'that may have taken the mail (%j) gets it again after an hour [Z8]',
    async (delivery) => {
      const world = new World('a', 'b')
      world.first.delivery = delivery
      await world.with(['seller 1'], 59)
      expect(world.machines.map(({ attempts }) => attempts)).toEqual([1, 0])
      world.first.delivery = { kind: 'sent' }
      await world.pass(70)
      expect(world.news).toEqual(['seller 1'])
    },
  )
})

describe('the hour holds [Z8]', () => {
  it.each<[string, (machine: Machine, world: World) => void]>([
    ['restarts', (machine) => machine.restart()],
    [
      'reboots',
      (machine, world) => {
        machine.bootedAtMs = world.nowMs
        machine.restart()
      },
    ],
  ])('through %s without a majority', async (_, interrupt) => {
    const world = new World()
    world.hasMajority = false
    for (let round = 0; round < 40; round += 1) {
      await world.with([...world.open, `late ${round}`], 5)
      interrupt(world.first, world)
    }
    await world.pass(90)
    expectHoursApart(world)
    expect(world.mails.flatMap(({ fresh }) => fresh)).toEqual(world.open)
  })

  it.each([true, false])('with a full disk, if the log works: %s', async (hasMajority) => {
    const world = new World()
    world.hasMajority = hasMajority
    await world.pass(60)
    world.first.isDiskFull = true
    await world.with(['warning disk'], 3)
    expect(world.news).toEqual(['warning disk'])
    for (let round = 0; round < 10; round += 1) {
      world.first.restart()
      await world.with([...world.open, `late ${round}`], 5)
    }
    await world.pass(60)
    expectHoursApart(world)
  })
})

describe('several machines [Z8]', () => {
  it('send one mail an hour together, and none repeats another', async () => {
    const world = new World('a', 'b', 'c')
    for (let round = 0; round < 20; round += 1) {
      await world.with([...world.open, `seller ${round}`, `process ${round}`], 13)
    }
    await world.pass(200)
    expectHoursApart(world)
    expect(world.mails.flatMap(({ fresh }) => fresh)).toEqual(world.open)
  })

  it.each([true, false])('tell of the usual one, with a majority: %s', async (hasMajority) => {
    const world = new World('a', 'b')
    await world.with(['seller 1'], 10)
    world.first.isRunning = false
    world.hasMajority = hasMajority
    await world.with(['seller 1', 'process customers-0'], 200)
    expect(world.mails).toMatchObject([
      { by: 'a', fresh: ['seller 1'] },
      { by: 'b', fresh: ['process customers-0'], earlier: ['seller 1'] },
    ])
    expectHoursApart(world)
  })

  it('do not all send during a short outage of the log', async () => {
    const world = new World('a', 'b')
    world.hasMajority = false
    await world.with(['late 1'], 2)
    world.hasMajority = true
    await world.pass(200)
    expect(world.news).toEqual(['late 1'])
  })

  it('do not take an old mail about a member for one about its next failure', async () => {
    const world = new World()
    world.log = [{ serial: 1, isSent: true, ids: ['seller 1', 'process products-0'] }]
    world.serial = 1
    await world.with(['seller 1', 'process products-0'], 70)
    expect(world.news).toEqual(['process products-0'])
  })
})
