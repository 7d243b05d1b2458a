/**
 * Ends a step of long work by the size of its rows. A count of rows would not do: an item can be a
 * hundred times larger than the next, and an order a thousand times.
 */
import { type AnyRow, type AnyTable, keyText } from '../platform/postgres/tables/table-sql.ts'
import type { Table, TableSession } from '../platform/postgres/tables/tables.ts'
import { isGroupAt } from '../replication/state-machine/state-tables.ts'

// A weight is about the characters of a row. Replicas must end a step at the same row, so a change
// of the weights, or of which rows with a `weightOf` a step touches, needs a new data version.

const STEP_WEIGHT_MAX = 500_000
export const weights = { item: 2_000, namedLine: 300, units: 30 }

/** Tables that weigh the large rows that are got or put through them, each row once. */
export class Step implements TableSession {
  readonly #tables: TableSession
  readonly #weightMax: number
  readonly #weighed = new Set<string>()
  #weight = 0

  private constructor(tables: TableSession, weightMax: number) {
    this.#tables = tables
    this.#weightMax = weightMax
  }

  /** In a log entry from before 0.4.0, a step is never full. */
  static async begin(tables: TableSession): Promise<Step> {
    const isLimited = await isGroupAt('0.4.0', tables)
    return new Step(tables, isLimited ? STEP_WEIGHT_MAX : Infinity)
  }

  /** Ask between two pieces of work. So a step finishes at least one, however large. */
  get isFull(): boolean {
    return this.#weight >= this.#weightMax
  }

  async get<Row extends object, Key extends keyof Row & string>(
    table: Table<Row, Key>,
    key: Pick<Row, Key>,
  ): Promise<Row | undefined> {
    const row = await this.#tables.get(table, key)
    if (row !== undefined) this.#weigh(table, row)
    return row
  }

  put<Row extends object, Key extends keyof Row & string>(table: Table<Row, Key>, row: Row): void {
    this.#tables.put(table, row)
    this.#weigh(table, row)
  }

  readonly remove: TableSession['remove'] = (table, key) => this.#tables.remove(table, key)
  readonly prefetch: TableSession['prefetch'] = (...given) => this.#tables.prefetch(...given)
  readonly select: TableSession['select'] = (...given) => this.#tables.select(...given)
  readonly execute: TableSession['execute'] = (...given) => this.#tables.execute(...given)

  /** Yields the keys until the step is full. It loads their rows a few at a time. */
  async *through<Row extends object, Key extends keyof Row & string, Found extends Pick<Row, Key>>(
    table: Table<Row, Key>,
    keys: readonly Found[],
  ): AsyncGenerator<Found> {
    for (const [place, key] of keys.entries()) {
      if (this.isFull) return
      if (place % LOADED_AHEAD === 0) {
        await this.prefetch(table, keys.slice(place, place + LOADED_AHEAD))
      }
      yield key
    }
  }

  #weigh(table: AnyTable, row: object): void {
    if (table.weightOf === undefined) return
    const name = `${table.name} ${keyText(table, row as AnyRow)}`
    if (!this.#weighed.has(name)) this.#weight += table.weightOf(row as never)
    this.#weighed.add(name)
  }
}

const LOADED_AHEAD = 10
