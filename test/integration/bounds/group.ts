/** A group on a real PostgreSQL, without replicas, that holds its commands to their bounds. */
import type { Client } from 'pg'
import { expect, onTestFinished } from 'vitest'
import type { Postgres } from '../../../platform/postgres/postgres.ts'
import type { AnyTable } from '../../../platform/postgres/tables/table-sql.ts'
import { defaultDriverLimits } from '../../../replication/driver/options.ts'
import { type AnyCommand, shapeOf } from '../../../replication/replica/declarations.ts'
import { parseRequest } from '../../../replication/replica/requests.ts'
import type { LogIndex } from '../../../replication/replicated-log.ts'
import type { AppliedResult, Application } from '../../../replication/state-machine/application.ts'
import { SqlStateMachine } from '../../../replication/state-machine/sql-state-machine.ts'
import { emptiedDatabase } from '../postgres/postgres-fixture.ts'
import { clock, command, ordered } from '../postgres/state-machine-fixture.ts'
import { type Bound, bounds, smallestBoundOf } from './bounds.ts'
import { type Meter, meterOn, type Work } from './meter.ts'

export const HOLD_MS = 60_000
const context = { currency: 'USD', terms: { commissionPpm: 100_000, holdMs: HOLD_MS } } as never

export type Subject = {
  readonly application: unknown
  readonly commands: readonly AnyCommand[]
}

/** The cases of some commands. They share a state, which is expensive to make. */
export type Story<Type extends string, Covered extends Type = Type> = {
  readonly name: string
  /** The story must give each of these its largest input. */
  readonly commands: readonly Covered[]
  run(group: Group<Type>): Promise<void>
}

/** Methods take the type of a command and a gRPC request. Each command must succeed. */
export class Group<Type extends string> {
  /** The commands that were held to a bound. */
  readonly checked = new Set<Type>()
  nowMs = 1_700_000_000_000
  readonly #client: Client
  readonly #machine: SqlStateMachine<never>
  readonly #meter: Meter
  readonly #commands: readonly AnyCommand[]
  #index = 0

  private constructor(client: Client, machine: SqlStateMachine<never>, meter: Meter, of: Subject) {
    this.#client = client
    this.#machine = machine
    this.#meter = meter
    this.#commands = of.commands
  }

  static async open<Type extends string>(postgres: Postgres, of: Subject): Promise<Group<Type>> {
    const client = await emptiedDatabase(postgres, 'bounds')
    onTestFinished(() => client.end())
    const machine = await SqlStateMachine.open(client, of.application as Application<never>)
    const group = new Group<Type>(client, machine, await meterOn(client), of)
    // The first gives the group its version, and the second begins the feed.
    await group.#apply([clock(0, group.nowMs - 1_000), clock(0, group.nowMs)])
    return group
  }

  /** Unmeasured, in one batch. Resolves with the value of the last. */
  async prepare<Value>(type: Type, ...requests: readonly object[]): Promise<Value> {
    const results = await this.#apply(requests.map((one) => this.#commandFor(type, one)))
    return results.map((result) => valueIn<Value>(type, result)).at(-1) as Value
  }

  /** The bound must be the smallest that fits. So a case cannot miss its large state unnoticed. */
  async check<Value>(bound: Bound, type: Type, request: object): Promise<Value> {
    const { value, work } = await this.#measure<Value>(type, request)
    expect.soft(smallestBoundOf(work), told(type, work)).toBe(bound)
    return value
  }

  async #measure<Value>(type: Type, request: object): Promise<{ value: Value; work: Work }> {
    const given = this.#commandFor(type, request)
    const sizeBytes = Buffer.byteLength(JSON.stringify(given))
    expect(sizeBytes, `${type} fits the log`).toBeLessThan(defaultDriverLimits.commandMaxBytes)
    const { value: results, work } = await this.#meter(() => this.#apply([given]))
    const value = valueIn<Value>(type, results[0] as AppliedResult)
    // Its stored result is one row. A command that has found nothing to do proves nothing.
    if (work.rows > 1) this.checked.add(type)
    return { value, work }
  }

  /** No step may exceed the bound. `next` gives the following request, or undefined at the end. */
  async checkSteps<Value>(
    bound: Bound,
    type: Type,
    first: object,
    next: (value: Value) => object | undefined,
  ): Promise<void> {
    let steps = 0
    for (let request: object | undefined = first; request !== undefined; steps += 1) {
      const { value, work } = await this.#measure<Value>(type, request)
      expectWithin(bound, work, type)
      request = next(value)
    }
    expect(steps, `the steps of ${type}`).toBeGreaterThanOrEqual(3)
  }

  /** Moves group time by `firstMs`, and then by seconds, until `leftSql` finds no row. */
  async checkTime(bound: Bound, firstMs: number, leftSql: string): Promise<void> {
    let ticks = 0
    for (; (await this.rows(leftSql)).length > 0; ticks += 1) {
      expect(ticks, 'the work ends').toBeLessThan(100)
      expectWithin(bound, await this.tick(ticks === 0 ? firstMs : 1_000), leftSql)
    }
    expect(ticks, `the ticks for ${leftSql}`).toBeGreaterThanOrEqual(2)
  }

  /** With `aheadMs`, group time is corrected by so much. */
  async tick(byMs: number, aheadMs = 0): Promise<Work> {
    this.nowMs += byMs
    const reading = clock(0, this.nowMs)
    this.nowMs += aheadMs
    const given = { ...reading, body: { ...reading.body, aheadMs } }
    return (await this.#meter(() => this.#apply([given]))).work
  }

  async rows<Row>(sql: string): Promise<Row[]> {
    return (await this.#client.query(sql)).rows
  }

  /** For a state that would take thousands of commands. */
  async alter(sql: string, values: readonly unknown[] = []): Promise<void> {
    await this.#client.query(sql, [...values])
    await this.#machine.reload()
  }

  /** Adds copies of one row. `changed`: SQL by column, with `n` from 1 to `count`. */
  copyRow(
    table: AnyTable,
    count: number,
    changed: Readonly<Record<string, string>>,
    where = 'true',
  ): Promise<void> {
    const columns = Object.keys(table.columns)
    const key = table.key.join(', ')
    const last = `SELECT * FROM ${table.name} WHERE ${where} ORDER BY (${key}) DESC LIMIT 1`
    return this.alter(`
      INSERT INTO ${table.name} (${columns.join(', ')})
      SELECT ${columns.map((column) => changed[column] ?? column).join(', ')}
      FROM (${last}) AS last, generate_series(1, ${count}) AS n`)
  }

  #commandFor(type: Type, request: object): object {
    const call = this.#commands.find((one) => one.type === type) as AnyCommand
    return command(parseRequest(shapeOf(call, context), request) as never)
  }

  #apply(commands: readonly object[]): Promise<AppliedResult[]> {
    const batch = ordered(this.#index + 1, commands)
    this.#index += commands.length
    return this.#machine.apply(batch as never, {
      index: this.#index as LogIndex,
      context: undefined,
    })
  }
}

function valueIn<Value>(type: string, { outcome }: AppliedResult): Value {
  if (outcome.ok) return outcome.value as Value
  throw new Error(`${type} was refused: ${outcome.code} ${outcome.message ?? ''}`)
}

const told = (what: string, work: Work): string => `${what} ${JSON.stringify(work)}`

function expectWithin(bound: Bound, work: Work, what: string): void {
  const names = Object.keys(bounds)
  const allowed = names.slice(0, names.indexOf(bound) + 1)
  expect.soft(allowed, told(what, work)).toContain(smallestBoundOf(work))
}
