/**
 * Writes the feed while commands are applied. Its rows go through the same TableSession as the
 * effects and the position, so they are committed together or not at all.
 */
import { setImmediate as nextTurn } from 'node:timers/promises'
import { assert } from '../../common/assert.ts'
import { type AnyRow, keyText } from '../../platform/postgres/tables/table-sql.ts'
import type { Table, TableSession } from '../../platform/postgres/tables/tables.ts'
import { isGroupAt } from '../state-machine/state-tables.ts'
import { type ChangeRow, changes, extent, type Feed, type Kind, theOne } from './feed.ts'
import { dataWithReferences, type Shown, shownOf, wholeData } from './long-texts.ts'

/** A row that a command has used. `before` is undefined also if the command has not read it. */
type Used = { readonly kind: Kind; readonly before: AnyRow | undefined; after: AnyRow | undefined }

/** Then other work of this process comes first, such as heartbeats. */
const rowsPerTurnMax = 250

/**
 * The tables for one command. It notes what the command does to the rows of the feed's kinds.
 *
 * A command must get() such a row before it replaces or removes it: put() alone counts as a new
 * row. SQL is not noticed: execute() must leave alone what readers see.
 */
export class Recorder implements TableSession {
  readonly #tables: TableSession
  readonly #kinds: readonly Kind[]
  /** By table and key, in the order of their first use. */
  readonly #used = new Map<string, Used>()

  constructor(tables: TableSession, feed: Feed | undefined) {
    this.#tables = tables
    this.#kinds = feed?.kinds ?? []
  }

  get<Row extends object, Key extends keyof Row & string>(
    table: Table<Row, Key>,
    key: Pick<Row, Key>,
  ): Promise<Row | undefined> {
    const found = this.#tables.get(table, key)
    const kind = this.#kindOf(table)
    if (kind === undefined) return found
    return found.then((row) => {
      this.#use(kind, key, row as AnyRow | undefined)
      return row
    })
  }

  put<Row extends object, Key extends keyof Row & string>(table: Table<Row, Key>, row: Row): void {
    this.#tables.put(table, row)
    const kind = this.#kindOf(table)
    if (kind !== undefined) this.#use(kind, row, undefined).after = row as AnyRow
  }

  remove<Row extends object, Key extends keyof Row & string>(
    table: Table<Row, Key>,
    key: Pick<Row, Key>,
  ): void {
    this.#tables.remove(table, key)
    const kind = this.#kindOf(table)
    if (kind === undefined) return
    const used = this.#used.get(nameOf(kind, key))
    assert(used !== undefined, `a row of ${table.name} is read before it is removed`)
    used.after = undefined
  }

  readonly prefetch: TableSession['prefetch'] = (...given) => this.#tables.prefetch(...given)
  readonly select: TableSession['select'] = (...given) => this.#tables.select(...given)
  readonly execute: TableSession['execute'] = (...given) => this.#tables.execute(...given)

  /** Call it after the command has succeeded. Adds one change for each row that looks different. */
  async record(groupTimeMs: number): Promise<void> {
    const made: Made[] = []
    let seen = 0
    for (const used of this.#used.values()) {
      made.push(...changeOf(used))
      seen += 1
      if (seen % rowsPerTurnMax === 0) await nextTurn()
    }
    if (made.length === 0) return
    const before = await this.#tables.get(extent, theOne)
    if (before === undefined) return
    let { last, characters } = before
    const shown = made.map((change) => change.shown)
    const mayRefer = shown.some(({ long }) => long) && (await isGroupAt('0.4.0', this.#tables))
    const texts = mayRefer ? dataWithReferences(shown, last + 1) : shown.map(wholeData)
    for (const [place, { kind, op, key, owner }] of made.entries()) {
      const data = texts[place] as string
      last += 1
      const change = { number: last, kind, op, key, data, owner, at_ms: groupTimeMs, characters }
      this.#tables.put(changes, change)
      characters += data.length
    }
    this.#tables.put(extent, { ...before, last, characters })
  }

  #kindOf({ name }: { readonly name: string }): Kind | undefined {
    return this.#kinds.find(({ table }) => table.name === name)
  }

  #use(kind: Kind, key: object, before: AnyRow | undefined): Used {
    const name = nameOf(kind, key)
    const used = this.#used.get(name) ?? { kind, before, after: before }
    this.#used.set(name, used)
    return used
  }
}

function nameOf(kind: Kind, key: object): string {
  return `${kind.name} ${keyText(kind.table, key)}`
}

type Made = Pick<ChangeRow, 'kind' | 'op' | 'key' | 'owner'> & { readonly shown: Shown }

function changeOf({ kind, before, after }: Used): Made[] {
  const row = after ?? before
  if (row === undefined || after === before) return []
  const [was, is] = [before, after].map((one) => one && kind.show(one))
  const whole = is ?? was
  if (whole === undefined || (was && is && haveSameJson(was as AnyRow, is as AnyRow))) return []
  const op = was === undefined ? 'ADD' : is === undefined ? 'DELETE' : 'UPDATE'
  const owner = kind.owner === undefined ? null : (row[kind.owner] as number)
  return [{ kind: kind.name, op, key: kind.keyOf(row), shown: shownOf(kind, whole), owner }]
}

/** It stops at the first field that differs, and writes no JSON of equal texts, which may be long. */
function haveSameJson(one: AnyRow, other: AnyRow): boolean {
  const namesIn = (row: AnyRow) => Object.keys(row).filter((name) => row[name] !== undefined)
  for (const name in one) {
    if (one[name] !== other[name] && JSON.stringify(one[name]) !== JSON.stringify(other[name])) {
      return false
    }
  }
  return namesIn(one).join() === namesIn(other).join()
}

/** Begins the feed, unless it has begun. The time becomes its epoch. */
export async function beginFeed(tables: TableSession, unixMs: number): Promise<void> {
  if ((await tables.get(extent, theOne)) !== undefined) return
  tables.put(extent, { ...theOne, epoch: unixMs, first: 1, last: 0, characters: 0 })
}

/** After all rows were replaced: no cursor from before is valid any more. */
export async function restartFeed(tables: TableSession, epochs: number): Promise<void> {
  const before = await tables.get(extent, theOne)
  if (before === undefined) return
  await tables.execute('DELETE FROM state.changes', [], [changes])
  tables.put(extent, { ...before, epoch: before.epoch + epochs, first: before.last + 1 })
}

/** Bounds the time for which one trim holds up other commands. */
const trimmedMax = 50_000
/** A trim waits until this much more than necessary is kept, so that trims are rare. */
const slack = 1 + 1 / 16

const trimSql = `
  WITH trimmed AS (
    DELETE FROM state.changes WHERE number < $1 AND (number <= $2 OR characters < $3 OR at_ms < $4)
    RETURNING number
  )
  SELECT count(*)::integer AS count FROM trimmed`

/** Deletes the oldest changes. It depends on the rows and on group time, so all replicas agree. */
export async function trimFeed(
  tables: TableSession,
  kept: Feed['kept'],
  groupTimeMs: number,
): Promise<void> {
  const before = await tables.get(extent, theOne)
  const oldest = before && (await tables.get(changes, { number: before.first }))
  if (before === undefined || oldest === undefined) return
  const { first, last, characters } = before
  const isDue =
    last - first >= kept.changes * slack ||
    characters - oldest.characters > kept.characters * slack ||
    groupTimeMs - oldest.at_ms > kept.forMs * slack
  if (!isDue) return
  // Group time never runs backwards, so all three conditions pick the oldest changes.
  const limits = [
    first + trimmedMax,
    last - kept.changes,
    characters - kept.characters,
    groupTimeMs - kept.forMs,
  ]
  const { rows } = await tables.execute(trimSql, limits, [changes])
  tables.put(extent, { ...before, first: first + Number(rows[0]?.count) })
}
