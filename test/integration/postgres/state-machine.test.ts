import * as fc from 'fast-check'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import type { Client } from 'pg'
import type { Postgres } from '../../../platform/postgres/postgres.ts'
import { rowWeight } from '../../../platform/postgres/tables/row-bytes.ts'
import type { LogIndex } from '../../../replication/replicated-log.ts'
import { versionOf } from '../../../replication/state-machine/versions.ts'
import type { AppliedResult, Command } from '../../../replication/state-machine/application.ts'
import {
  clockCommand,
  cutCommand,
  upgradeCommand,
  type GroupBody,
  verdictCommand,
} from '../../../replication/state-machine/group-commands.ts'
import type { Head } from '../../../replication/state-machine/cut.ts'
import { succeed } from '../../../common/errors.ts'
import { memberId } from '../../../common/member.ts'
import { SqlStateMachine } from '../../../replication/state-machine/sql-state-machine.ts'
import { stateHash } from '../../../replication/state-machine/state-hash.ts'
import { connectTo, emptiedDatabase, Places } from './postgres-fixture.ts'
import { accounts, application, clock, command, ordered } from './state-machine-fixture.ts'
import type { Body } from './state-machine-fixture.ts'

const places = new Places()
let postgres: Postgres
beforeAll(async () => {
  postgres = await places.scratch()
})
afterAll(() => places.clean())

const minute = 60_000
const start = 1_800_000_000_000

type AnyCommand = Command<Body | GroupBody>

/** A state machine with an empty database. It counts the indexes itself. */
class Machine {
  readonly client: Client
  machine: SqlStateMachine<Body>
  #index: number

  private constructor(client: Client, machine: SqlStateMachine<Body>, index: number) {
    this.client = client
    this.machine = machine
    this.#index = index
  }

  /** Machines that are used at the same time need different names. */
  static async create(name = 'one'): Promise<Machine> {
    return Machine.over(await emptiedDatabase(postgres, name))
  }

  static async over(client: Client): Promise<Machine> {
    const machine = await SqlStateMachine.open(client, application)
    return new Machine(client, machine, (await machine.position()).index)
  }

  async apply(...commands: AnyCommand[]): Promise<AppliedResult[]> {
    const batch = ordered(this.#index + 1, commands)
    this.#index += commands.length
    return this.machine.apply(batch, { index: this.#index as LogIndex, context: undefined })
  }

  /** Moves group time to `unixMs`, in steps so small that they do not look like an outage. */
  async passTo(unixMs: number): Promise<void> {
    const from = this.machine.groupTime().unixMs || unixMs
    const steps: AnyCommand[] = []
    for (let ms = from; ms < unixMs; ms += 55_000) steps.push(clock(0, ms))
    await this.apply(...steps, clock(0, unixMs))
  }

  async rows(sql: string): Promise<unknown[]> {
    return (await this.client.query(sql)).rows
  }

  async balances(): Promise<Record<string, number>> {
    const { rows } = await this.client.query(
      'SELECT owner, kind, balance FROM state.accounts ORDER BY owner, kind',
    )
    return Object.fromEntries(rows.map((row) => [`${row.owner}${row.kind || ''}`, row.balance]))
  }

  async hash(): Promise<Record<string, string>> {
    return stateHash(this.client)
  }

  async end(): Promise<void> {
    await this.client.end()
  }
}

describe('apply', () => {
  it('writes effects, results and position together', async () => {
    const one = await Machine.create()
    expect(await one.machine.position()).toEqual({ index: 0, context: undefined })
    const context = new Uint8Array([1, 2])
    const results = await one.machine.apply(
      ordered(1, [
        command({ type: 'add', owner: 'a', amount: 5 }),
        command({ type: 'add', owner: 'a', amount: 6 }),
        command({ type: 'remove', owner: 'b' }),
      ]),
      { index: 7 as LogIndex, context },
    )
    expect(results.map(({ weight: _, ...result }) => result)).toEqual([
      { outcome: { ok: true, value: { balance: 5 } }, replayed: false },
      { outcome: { ok: true, value: { balance: 11 } }, replayed: false },
      { outcome: { ok: true, value: {} }, replayed: false },
    ])
    expect(await one.balances()).toEqual({ a: 11 })
    const again = await SqlStateMachine.open(one.client, application)
    expect(await again.position()).toEqual({ index: 7, context })
    await again.apply([], { index: 9 as LogIndex, context: undefined })
    expect(await again.position()).toEqual({ index: 9, context: undefined })
    await one.end()
  })

  it('answers a repeated request from what is stored, in the same batch and later', async () => {
    const one = await Machine.create()
    const add = command({ type: 'add', owner: 'a', amount: 5 })
    const refused = command({ type: 'addAndRefuse', owner: 'a', amount: 1 })
    const first = await one.apply(add, add, refused, refused)
    expect(first.map(({ replayed }) => replayed)).toEqual([false, true, false, true])
    expect(first[1]?.outcome).toEqual(first[0]?.outcome)
    const later = await one.apply(add, refused)
    expect(later).toEqual([
      { outcome: { ok: true, value: { balance: 5 } }, replayed: true },
      { outcome: { ok: false, code: 'OUT_OF_STOCK' }, replayed: true },
    ])
    expect(await one.balances()).toEqual({ a: 5 })
    await one.end()
  })

  it.each([
    [versionOf['0.3.0'], ['done', 'refused']],
    [versionOf['0.4.0'], ['refused']],
  ])('a group of version %i stores %j of idempotent requests', async (version, stored) => {
    const one = await Machine.create()
    const { request, body } = clock(0, start)
    await one.apply({ request, body: { ...body, version } })
    const context = { isIdempotent: true, submittedAtMs: start } as const
    const commands = [
      command({ type: 'remove', owner: 'a' }, { ...context, requestId: 'done' }),
      command(
        { type: 'addAndRefuse', owner: 'a', amount: 1 },
        { ...context, requestId: 'refused' },
      ),
    ]
    const first = await one.apply(...commands)
    const ids = await one.rows('SELECT request_id FROM state.results ORDER BY 1')
    expect(ids).toEqual(stored.map((request_id) => ({ request_id })))
    const later = await one.apply(...commands)
    expect(later.map(({ outcome }) => outcome)).toEqual(first.map(({ outcome }) => outcome))
    expect(later.map(({ replayed }) => replayed)).toEqual([stored.includes('done'), true])
    await one.end()
  })

  it('weighs each command of a batch by its own rows and bytes, and a repeat not at all', async () => {
    const one = await Machine.create()
    const first = command({ type: 'add', owner: 'a', amount: 1 })
    const results = await one.apply(
      first,
      command({ type: 'add', owner: 'b'.repeat(1_000), amount: 1 }),
      command({ type: 'addToAll', amount: 1, refuse: false }),
      first,
    )
    const weights = results.map(({ weight = 0 }) => weight)
    // Each stores its result. The third also puts two rows, and its SQL changes three.
    expect(weights.map((weight) => Math.floor(weight / rowWeight))).toEqual([2, 2, 6, 0])
    expect(Number(weights[1]) - Number(weights[0])).toBeGreaterThanOrEqual(999)
    await one.end()
  })

  it('refuses a request id with another fingerprint, unless one of the two has none', async () => {
    const one = await Machine.create()
    const body = { type: 'add', owner: 'a', amount: 5 } as const
    const [, other, none] = await one.apply(
      command(body, { requestId: 'r', fingerprint: 'f' }),
      command(body, { requestId: 'r', fingerprint: 'g' }),
      command(body, { requestId: 'r', fingerprint: '' }),
    )
    expect(other).toEqual({
      outcome: { ok: false, code: 'IDEMPOTENCY_MISMATCH' },
      replayed: false,
    })
    expect(none).toEqual({ outcome: { ok: true, value: { balance: 5 } }, replayed: true })
    expect(await one.balances()).toEqual({ a: 5 })
    await one.end()
  })

  it('undoes everything that a refused command did', async () => {
    const one = await Machine.create()
    const add = (amount: number) => command({ type: 'add', owner: 'a', amount })
    await one.apply(add(1))
    const results = await one.apply(
      add(10),
      command({ type: 'addAndRefuse', owner: 'a', amount: 100 }),
      command({ type: 'addAndRefuse', owner: 'new', amount: 100 }),
      command({ type: 'removeAndRefuse', owner: 'a' }),
      add(1000),
      command({ type: 'addToAll', amount: 10_000, refuse: true }),
      add(100_000),
    )
    expect(results.map(({ outcome }) => outcome.ok)).toEqual([
      ...[true, false, false, false, true, false, true],
    ])
    expect(await one.balances()).toEqual({ a: 101_011 })
    await one.end()
  })

  it('lets SQL of a command see and change the effects of earlier commands of its batch', async () => {
    const one = await Machine.create()
    const add = (owner: string) => command({ type: 'add', owner, amount: 1 })
    const results = await one.apply(
      add('a'),
      add('b'),
      command({ type: 'addToAll', amount: 10, refuse: false }),
      add('a'),
      command({ type: 'addToAll', amount: 100, refuse: true }),
      command({ type: 'addToAll', amount: 200, refuse: false }),
    )
    expect(results[2]?.outcome).toEqual({ ok: true, value: { changed: 3 } })
    expect(await one.balances()).toEqual({ a: 212, all1: 400, all2: 4, b: 211 })
    await one.end()
  })

  it('names the command that has a bug, writes nothing of its batch, and goes on', async () => {
    const one = await Machine.create()
    await one.client.query('ALTER TABLE state.accounts ADD CHECK (balance < 100)')
    const add = (amount: number) => command({ type: 'add', owner: 'a', amount })
    const sql = command({ type: 'addToAll', amount: 1, refuse: false })
    const thrown = one.apply(add(5), sql, command({ type: 'break' }), add(1))
    await expect(thrown).rejects.toMatchObject({ offset: 2, cause: { message: 'a bug' } })
    // PostgreSQL finds this one only when the rows are written.
    const violated = one.apply(add(60), add(60), add(1))
    await expect(violated).rejects.toMatchObject({ offset: 1, cause: { code: '23514' } })
    expect(await one.balances()).toEqual({})
    expect(await one.rows('SELECT applied FROM replica.position')).toEqual([{ applied: 0 }])
    await one.apply(add(7))
    expect(await one.balances()).toEqual({ a: 7 })
    await one.end()
  })

  it('does not take a lost connection for a bug, and accepts no further batch', async () => {
    const one = await Machine.create()
    await one.end()
    const add = command({ type: 'add', owner: 'a', amount: 5 })
    const error = await one.apply(add).catch((thrown: unknown) => thrown)
    expect(error).toMatchObject({ name: 'Error' })
    await expect(one.apply(add)).rejects.toBe(error)
    await expect(one.machine.reload()).rejects.toBe(error)
  })

  it('ends a batch early, after a whole index, when its commands are much work', async () => {
    const client = await emptiedDatabase(postgres, 'one')
    const notes = ['x'.repeat(3_000_000)]
    let kind = 0
    const heavy: typeof application = {
      ...application,
      async apply(body, tables) {
        kind += 1
        tables.put(accounts, { owner: body.type, kind, balance: 0, notes })
        return succeed({})
      },
    }
    const machine = await SqlStateMachine.open(client, heavy)
    const batch = [1, 2, 2, 2, 3].map((index) => ({
      index: index as LogIndex,
      command: command({ type: 'break' }),
    }))
    const positionAt = (index: LogIndex) => ({ index, context: Uint8Array.of(index) })
    expect(await machine.apply(batch, positionAt(3 as LogIndex), positionAt)).toHaveLength(4)
    expect(await machine.reload()).toEqual(positionAt(2 as LogIndex))
    await client.end()
  })

  it('skips commands that were applied before a restart', async () => {
    const one = await Machine.create()
    const add = command({ type: 'add', owner: 'a', amount: 5 })
    await one.apply(clock(0, start), add)
    const old = ordered(1, [clock(0, start + 9), add, command({ type: 'remove', owner: 'a' })])
    const results = await one.machine.apply(old, { index: 3 as LogIndex, context: undefined })
    expect(results[1]).toEqual({ outcome: { ok: true, value: { balance: 5 } }, replayed: true })
    expect(one.machine.groupTime().unixMs).toBe(start)
    expect(await one.balances()).toEqual({})
    await one.end()
  })
})

describe('a refused entry', () => {
  const entry = { index: 2 as LogIndex, place: 1 }
  const add = command({ type: 'add', owner: 'a', amount: 5 })
  const poison = command({ type: 'add', owner: 'b', amount: 1 })
  const verdict = (isRefused: boolean, attempt = 'first') =>
    verdictCommand({ ...entry, attempt, isRefused })

  /** The entry is the second command of its index. */
  async function machineAfter(second: AnyCommand, isRefused: boolean) {
    const before = await Machine.create()
    await before.apply(clock(0, start))
    const { index } = entry
    const batch = [
      { index, command: add },
      { index, command: second, isRefused },
    ]
    await before.machine.apply(batch, { index, context: undefined })
    return await Machine.over(before.client)
  }

  it('has no effect, and a repeat of its request gets a definite error', async () => {
    const one = await machineAfter(poison, true)
    const [repeat] = await one.apply(poison, verdict(true))
    expect(repeat).toEqual({ outcome: { ok: false, code: 'REQUEST_REFUSED' }, replayed: true })
    expect(await one.balances()).toEqual({ a: 5 })
    await one.end()
  })

  it('keeps the result of an earlier copy, and is still known when that has expired', async () => {
    const one = await machineAfter(add, true)
    expect(await one.apply(add)).toMatchObject([{ outcome: { value: { balance: 5 } } }])
    await one.passTo(start + 20 * minute)
    expect(await one.rows('SELECT request_id FROM state.results')).toEqual([
      { request_id: 'refused/2/1' },
    ])
    await one.apply(verdict(true))
    await one.end()
  })

  it('stops a replica that has applied it, unless that attempt was withdrawn', async () => {
    const one = await machineAfter(poison, false)
    await one.apply(verdict(false), verdict(true))
    await expect(one.apply(verdict(true, 'second'))).rejects.toMatchObject({
      name: 'AppliedRefusedEntry',
      entry,
    })
    await one.end()
  })
})

describe('reload', () => {
  it('continues from the present content of the database', async () => {
    const one = await Machine.create()
    const add = command({ type: 'add', owner: 'a', amount: 5 })
    await one.apply(clock(0, start), add, command({ type: 'add', owner: 'b', amount: 1 }))
    // As after a state transfer: another state, at another position.
    const other = await connectTo(postgres, one.client.database ?? '')
    await other.query(
      `BEGIN; TRUNCATE state.accounts, state.results;
       UPDATE state.group_time SET unix_ms = ${start + minute};
       UPDATE replica.position SET applied = 2, context = 'c'; COMMIT`,
    )
    await other.end()
    const position = { index: 2, context: new Uint8Array(Buffer.from('c')) }
    expect(await one.machine.reload()).toEqual(position)
    expect(await one.machine.position()).toEqual(position)
    expect(one.machine.groupTime().unixMs).toBe(start + minute)
    const results = await one.machine.apply(ordered(3, [add]), {
      index: 3 as LogIndex,
      context: undefined,
    })
    expect(results[0]).toMatchObject({
      outcome: { ok: true, value: { balance: 5 } },
      replayed: false,
    })
    expect(await one.balances()).toEqual({ a: 5 })
    await one.end()
  })

  it('goes on without the clocks of removed members', async () => {
    const one = await Machine.create()
    await one.apply(...[0, 1, 2, 3, 4].map((member) => clock(member, start)))
    const members = [0, 1].map(memberId)
    await one.apply(
      ...members.map((member) => clockCommand(member, start + minute, { aheadMs: 0, members })),
    )
    expect(one.machine.groupTime().unixMs).toBe(start + minute)
    expect(await one.rows('SELECT member FROM state.clock ORDER BY member')).toEqual([
      { member: 0 },
      { member: 1 },
    ])
    await one.end()
  })

  it('is refused during apply', async () => {
    const one = await Machine.create()
    const applied = one.apply(command({ type: 'add', owner: 'a', amount: 5 }))
    await expect(one.machine.reload()).rejects.toThrow('nothing is applied')
    await applied
    const reloaded = one.machine.reload()
    await expect(one.apply()).rejects.toThrow('one batch at a time')
    await reloaded
    await one.end()
  })
})

describe('group time', () => {
  it('follows the clocks that members have ordered, survives a restart, and reaches the application', async () => {
    const one = await Machine.create()
    expect(one.machine.groupTime().unixMs).toBe(0)
    const add = () => command({ type: 'add', owner: 'a', amount: 1 })
    const results = await one.apply(clock(0, start), add(), clock(1, start + 2_000), add())
    expect(results[2]?.outcome).toEqual({ ok: true, value: { groupTimeMs: start } })
    await one.apply(clock(0, start + 1_000), clock(2, start + 1_500), add())
    expect(one.machine.groupTime().unixMs).toBe(start + 1_500)
    const [row] = (await one.rows('SELECT notes FROM state.accounts')) as { notes: string[] }[]
    expect(row?.notes).toEqual([
      `added at ${start}`,
      `moved to ${start + 1_000}`,
      `added at ${start + 1_500}`,
    ])
    const again = await SqlStateMachine.open(one.client, application)
    expect(again.groupTime().unixMs).toBe(start + 1_500)
    await one.end()
  })

  it('refuses a copy of a request that is too old; a newer copy may succeed', async () => {
    const one = await Machine.create()
    await one.passTo(start)
    await one.passTo(start + 20 * minute)
    const body = { type: 'add', owner: 'a', amount: 1 } as const
    const at = (submittedAtMs: number) => command(body, { requestId: 'r', submittedAtMs })
    const [old, fresh] = await one.apply(at(start + 15 * minute - 1), at(start + 15 * minute))
    expect(old?.outcome).toEqual({ ok: false, code: 'REQUEST_TOO_OLD' })
    expect(fresh?.outcome.ok).toBe(true)
    await one.end()
  })

  it('deletes results after their retention time', async () => {
    const one = await Machine.create()
    await one.passTo(start)
    const body = { type: 'add', owner: 'a', amount: 1 } as const
    const brief = command(body, { retention: 'brief' })
    const day = command(body, { retention: 'day' })
    await one.apply(brief, day)
    await one.passTo(start + 15 * minute)
    expect(await one.rows('SELECT count(*) AS n FROM state.results')).toEqual([{ n: 2 }])
    await one.passTo(start + 17 * minute)
    const left = await one.rows('SELECT request_id FROM state.results')
    expect(left).toEqual([{ request_id: day.request.requestId }])
    // An old copy is refused; only a new request is served.
    const copy = { ...brief, request: { ...brief.request, submittedAtMs: start + 1 } }
    expect((await one.apply(copy))[0]?.outcome).toMatchObject({ code: 'REQUEST_TOO_OLD' })
    expect((await one.apply(day))[0]).toMatchObject({ replayed: true })
    // Otherwise each clock of the day would add a note to this account.
    await one.apply(command({ type: 'remove', owner: 'a' }))
    await one.passTo(start + 24 * 60 * minute + 10 * minute)
    await one.passTo(start + 24 * 60 * minute + 20 * minute)
    expect(await one.rows('SELECT count(*) AS n FROM state.results')).toEqual([{ n: 0 }])
    await one.end()
  })

  it.each([
    [versionOf['0.3.0'], [0, 0]],
    [versionOf['0.4.0'], [1, 0]],
  ])(
    'a group of version %i has %j of 20,001 expired results left at its next steps',
    async (version, left) => {
      const one = await Machine.create()
      const clockAt = (unixMs: number) => {
        const { request, body } = clock(0, unixMs)
        return { request, body: { ...body, version } }
      }
      await one.apply(clockAt(start))
      await one.client.query(
        `INSERT INTO state.results SELECT n, '', '{}', 0, 1 FROM generate_series(1, 20001) AS n`,
      )
      // The first clock is a gap, during which nothing is deleted.
      const steps = Array.from({ length: 6 }, (_, at) => clockAt(start + (at + 1) * 59_000))
      await one.apply(...steps)
      const counts = []
      for (const afterMs of [6 * minute, 6 * minute + 1]) {
        await one.apply(clockAt(start + afterMs))
        counts.push(...(await one.rows('SELECT count(*) AS n FROM state.results')))
      }
      expect(counts).toEqual(left.map((n) => ({ n })))
      await one.end()
    },
  )

  it('deletes nothing right after all members were down', async () => {
    const one = await Machine.create()
    await one.passTo(start)
    const add = command({ type: 'add', owner: 'a', amount: 1 }, { submittedAtMs: start })
    await one.apply(add)
    const wake = start + 300 * minute
    await one.apply(clock(0, wake), clock(0, wake + 15_000))
    const other = command({ type: 'add', owner: 'a', amount: 1 }, { submittedAtMs: start })
    const results = await one.apply(add, other)
    expect(results.map(({ outcome, replayed }) => [outcome.ok, replayed])).toEqual([
      [true, true],
      [true, false],
    ])
    await one.passTo(wake + 7 * minute)
    expect((await one.apply(add))[0]?.outcome).toMatchObject({ code: 'REQUEST_TOO_OLD' })
    await one.end()
  })
})

const owners = fc.constantFrom('a', 'b', 'c')
const amounts = fc.integer({ min: 1, max: 9 })
const bodies: fc.Arbitrary<Body> = fc.oneof(
  {
    weight: 6,
    arbitrary: fc.record({ type: fc.constant('add' as const), owner: owners, amount: amounts }),
  },
  {
    weight: 2,
    arbitrary: fc.record({
      type: fc.constant('addAndRefuse' as const),
      owner: owners,
      amount: amounts,
    }),
  },
  { weight: 1, arbitrary: fc.record({ type: fc.constant('remove' as const), owner: owners }) },
  {
    weight: 1,
    arbitrary: fc.record({ type: fc.constant('removeAndRefuse' as const), owner: owners }),
  },
  {
    weight: 1,
    arbitrary: fc.record({
      type: fc.constant('addToAll' as const),
      amount: amounts,
      refuse: fc.boolean(),
    }),
  },
)
const commands: fc.Arbitrary<AnyCommand> = fc.oneof(
  {
    weight: 9,
    arbitrary: fc
      .tuple(bodies, fc.integer({ min: 1, max: 15 }), fc.constantFrom('f', 'f', 'f', 'g', ''))
      .map(([body, id, fingerprint]) => command(body, { requestId: `r${id}`, fingerprint })),
  },
  {
    weight: 2,
    arbitrary: fc
      .tuple(fc.integer({ min: 0, max: 2 }), fc.nat(40 * minute))
      .map(([member, ms]) => clock(member, start + ms)),
  },
)

describe('replicas', () => {
  it('are equal after the same commands, however these are divided into batches', async () => {
    const step = fc.tuple(commands, fc.boolean(), fc.boolean())
    const history = fc.array(step, { minLength: 10, maxLength: 30 })
    await fc.assert(
      fc.property(history, async (steps) => {
        const [singly, cut] = [await Machine.create(), await Machine.create('other')]
        const oneByOne: AppliedResult[] = []
        for (const [one] of steps) oneByOne.push(...(await singly.apply(one)))
        const inBatches: AppliedResult[] = []
        let batch: AnyCommand[] = []
        let machine = cut
        for (const [one, ends, restarts] of steps) {
          batch.push(one)
          if (!ends) continue
          inBatches.push(...(await machine.apply(...batch)))
          batch = []
          if (restarts) machine = await Machine.over(machine.client)
        }
        inBatches.push(...(await machine.apply(...batch)))
        expect(inBatches).toEqual(oneByOne)
        expect(await machine.hash()).toEqual(await singly.hash())
        await Promise.all([singly.end(), cut.end()])
      }),
      { numRuns: 8 },
    )
  })

  it('put a cut before the first command with its number, once the group is upgraded', async () => {
    const machine = await Machine.create()
    const add = command({ type: 'add', owner: 'a', amount: 1 })
    const numbered = { ...add, request: { ...add.request, cut: 7 } }
    await machine.apply(upgradeCommand(24), numbered)
    expect(await machine.rows('SELECT * FROM state.cut')).toEqual([])
    const [head, older] = [{ serial: 5 }, { serial: 4 }] as Head[]
    const cuts = [cutCommand(7, head), cutCommand(6, older)]
    const results = await machine.apply(upgradeCommand(31), numbered, ...cuts)
    const cut = succeed({ one: true, number: 7, position: 3, head })
    expect(results.slice(2).map(({ outcome }) => outcome)).toEqual([cut, cut])
    await machine.end()
  })

  it('have different hashes when their rows differ', async () => {
    const [one, other] = [await Machine.create(), await Machine.create('other')]
    const add = command({ type: 'add', owner: 'a', amount: 1 })
    await Promise.all([one.apply(add), other.apply(add)])
    const before = await one.hash()
    expect(await other.hash()).toEqual(before)
    expect(Object.keys(before)).toEqual([
      'accounts',
      'binding',
      'changes',
      'clock',
      'cut',
      'feed',
      'group_date',
      'group_time',
      'group_version',
      'results',
    ])
    await other.client.query(`UPDATE state.accounts SET notes = '["x"]'`)
    const after = await other.hash()
    expect(after.accounts).not.toBe(before.accounts)
    expect(after.results).toBe(before.results)
    await Promise.all([one.end(), other.end()])
  })

  it('recover from a crash, and are equal after the missing commands are applied again', async () => {
    const dataDir = await places.dataDir()
    const server = await places.start(dataDir)
    const client = await server.connect('apply', { pipeline: true })
    const disconnected = new Promise((resolve) => client.once('end', resolve))
    const crashing = await SqlStateMachine.open(client, application)
    const all = ordered(
      1,
      Array.from({ length: 400 }, (_, at) =>
        at % 50 === 0
          ? clock(0, start + at * 1000)
          : command({ type: 'add', owner: `o${at % 7}`, amount: at }),
      ),
    )
    const to = (index: number) => ({ index: index as LogIndex, context: undefined })
    // The server is killed while transactions are under way.
    const applying = (async () => {
      for (const one of all.slice(0, -1)) await crashing.apply([one], to(one.index))
      // A backend goes on until it notices that its server is gone.
      await disconnected
      await crashing.apply(all.slice(-1), to(all.length))
    })()
    const ended = applying.then(
      () => 'all' as const,
      () => 'broken' as const,
    )
    while ((await crashing.position()).index < 100) await new Promise(setImmediate)
    process.kill(server.serverPid ?? 0, 'SIGKILL')
    expect(await ended).toBe('broken')
    const known = (await crashing.position()).index
    await server.stop()

    const next = await places.start(dataDir)
    const recovered = await SqlStateMachine.open(
      await next.connect('apply', { pipeline: true }),
      application,
    )
    const { index } = await recovered.position()
    expect(index).toBeLessThanOrEqual(known + 1)
    await recovered.apply(all.slice(index), to(all.length))
    const reference = await Machine.create()
    await reference.machine.apply(all, to(all.length))
    const hashed = await connectTo(next, 'postgres')
    expect(await stateHash(hashed)).toEqual(await reference.hash())
    await Promise.all([hashed.end(), reference.end()])
  })
})
