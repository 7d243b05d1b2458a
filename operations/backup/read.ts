/**
 * Reads the file of a backup, and trusts nothing in it. A backup may have any size, so the limits
 * are on its lines, and on how much more it unpacks to than real rows and payments can.
 */
import { createReadStream, statSync } from 'node:fs'
import { pipeline } from 'node:stream'
import { createGunzip } from 'node:zlib'
import { z } from 'zod'
import { assert } from '../../common/assert.ts'
import { JSON_DEPTH_MAX, jsonIn, nestsDeeperThan } from '../../common/json.ts'
import { refuseNewer } from '../../common/newer-data.ts'
import { listedPayment } from '../../payment-soap/ledger-copy.ts'
import { UsageError } from '../../roles/cli/failures.ts'
import { formatVersion, type Header, type Line, type RowsLine, type Totals } from './file.ts'
import { LineTooLong, linesOf } from './lines.ts'
import { marketplacesIn } from './lost-time.ts'

/** No replica takes a larger message. The largest rows are pictures, with 512 KiB. */
const LINE_MAX_MIB = 4
/** Each row has a key of its own, which takes more than a byte however it is packed. */
const ROWS_PER_BYTE_MAX = 2
/** Lines are filled to 64 KiB, so they are few. One counts like so many rows. */
const ROWS_PER_LINE = 16
/** A restore keeps the payments in memory. With their random ids, they pack to about a fifth. */
const PAYMENTS_RATIO_MAX = 50
/** Added to the size of the file, so that these ratios never concern a small one. */
const ALLOWANCE_BYTES = 2 ** 16

const count = z.int().min(0)
const groupName = z.string().regex(/^(customers|products\d*)$/)
const name = z.string().regex(/^[a-z][a-z0-9_]*$/)
const table = z.object({ name, columns: z.array(z.object({ name, type: z.string() })) })

const anyHeader = z.object({ format: z.literal('agora backup'), version: z.int().min(1) })
const headerShape = z.object({
  id: z.string().regex(/^[0-9a-f]{16}$/),
  takenAt: z.iso.datetime(),
  stateVersion: count,
  stateVersions: z.record(groupName, count).optional(),
  currency: z.string().regex(/^[A-Z]{3}$/),
  currencyDecimals: z.int().min(0).max(9).optional(),
  salvaged: z.record(groupName, z.iso.datetime()).optional(),
  positions: z.record(z.string(), count).optional(),
  tables: z.record(groupName, z.array(table)).refine((all) => all.customers && all.products),
})
// The elements are checked one by one: a library would collect a million complaints first.
const some = z.custom<unknown[]>((value) => Array.isArray(value) && value.length > 0)
const rowsShape = z.strictObject({ group: groupName, table: name, rows: some })
const paymentsShape = z.strictObject({ payments: some })
const endShape = z.strictObject({ totals: z.record(z.string(), count) })

/** The message goes on from "line 7". */
class Damage extends Error {}

/**
 * Throws NewerData, or UsageError if the file is no backup, or not complete. `isOwn`: this process
 * has just written it from a ledger, which cannot repeat a payment. Looking for that takes memory.
 */
export async function* readBackup(path: string, { isOwn = false } = {}): AsyncGenerator<Line> {
  const file = statSync(path, { throwIfNoEntry: false })
  if (!file?.isFile()) throw new UsageError(`There is no file ${path}.`)
  const unpacked = pipeline(createReadStream(path), createGunzip(), () => undefined)
  let body: Body | undefined
  let number = 1
  try {
    for await (const text of linesOf(unpacked, LINE_MAX_MIB * 2 ** 20)) {
      if (body === undefined) {
        const header = headerIn(text, path)
        body = new Body(header, file.size + ALLOWANCE_BYTES, isOwn ? undefined : new Set())
        yield header
      } else yield body.check(text)
      number += 1
    }
  } catch (error) {
    throw new UsageError(`${path} is damaged, or no backup of Agora: ${reasonOf(error, number)}.`)
  }
  if (!body?.isComplete) throw new UsageError(`${path} is no complete backup of Agora.`)
}

/** Reads only the first line. Throws like readBackup(). */
export async function readHeader(path: string): Promise<Header> {
  const lines = readBackup(path)
  const { value } = await lines.next()
  await lines.return(undefined)
  return value as Header
}

/**
 * Reads a file that this process has just written, as a restore would. `lineage` has the ids that the
 * marketplace has had, oldest first. It is empty if the customers group is not bound.
 */
export async function validateOwn(
  path: string,
  signal: AbortSignal,
): Promise<{ readonly header: Header; readonly lineage: string[] }> {
  let header: Header | undefined
  let lineage: string[] = []
  for await (const line of readBackup(path, { isOwn: true })) {
    signal.throwIfAborted()
    if ('format' in line) header = line
    else if (header !== undefined && 'rows' in line && line.group === 'customers') {
      lineage = marketplacesIn(header, line)[0] ?? lineage
    }
  }
  assert(header !== undefined, 'a backup begins with its header')
  return { header, lineage }
}

/** Throws the error again unless the file is to blame. */
function reasonOf(error: unknown, line: number): string {
  if (error instanceof Damage) return `line ${line} ${error.message}`
  if (error instanceof LineTooLong) return `line ${line} is longer than ${LINE_MAX_MIB} MiB`
  if (/^Z_/.test(String((error as NodeJS.ErrnoException).code))) return (error as Error).message
  throw error
}

function valueIn(text: string): unknown {
  if (nestsDeeperThan(text, JSON_DEPTH_MAX)) {
    throw new Damage(`is nested deeper than ${JSON_DEPTH_MAX} levels`)
  }
  const value = jsonIn(text)
  if (value === undefined) throw new Damage('is not JSON')
  return value
}

function headerIn(text: string, path: string): Header {
  if (text.length > 2 ** 18) throw new Damage('is too long for the header')
  const value = valueIn(text)
  const { data } = anyHeader.safeParse(value)
  if (data === undefined) throw new Damage('is not the header')
  refuseNewer(path, { found: data.version, known: formatVersion })
  const [issue] = headerShape.safeParse(value).error?.issues ?? []
  if (issue !== undefined) throw new Damage(`has no valid "${String(issue.path[0])}"`)
  return value as Header
}

/** Checks the lines after the header. Its methods throw Damage. */
class Body {
  isComplete = false
  /** How many columns each table has. */
  readonly #widths = new Map<string, number>()
  readonly #counted = new Map<string, number>()
  readonly #references: Set<string> | undefined
  #rowsLeft: number
  #paymentBytesLeft: number

  constructor({ tables }: Header, sizeBytes: number, references: Set<string> | undefined) {
    this.#references = references
    for (const [group, shapes = []] of Object.entries(tables)) {
      for (const one of shapes) this.#widths.set(`${group}.${one.name}`, one.columns.length)
    }
    this.#rowsLeft = sizeBytes * ROWS_PER_BYTE_MAX
    this.#paymentBytesLeft = sizeBytes * PAYMENTS_RATIO_MAX
  }

  check(text: string): Line {
    if (this.isComplete) throw new Damage('follows the totals')
    const value = valueIn(text)
    const has = (key: string): boolean => key in Object(value)
    if (has('rows') && rowsShape.safeParse(value).success) this.#checkRows(value as RowsLine)
    else if (has('payments') && paymentsShape.safeParse(value).success) {
      this.#paymentBytesLeft -= text.length
      this.#checkPayments((value as { payments: unknown[] }).payments)
    } else if (has('totals') && endShape.safeParse(value).success) {
      this.#checkTotals((value as { totals: Totals }).totals)
    } else
      throw new Damage(has('format') ? 'is a second header' : 'has no rows, payments or totals')
    return value as Line
  }

  #checkRows({ group, table, rows }: RowsLine): void {
    const width = this.#widths.get(`${group}.${table}`)
    if (width === undefined) throw new Damage('has rows of a table that the header lacks')
    this.#count(`${group}.${table}`, rows.length)
    const isValue = (value: unknown): boolean => value === null || typeof value === 'string'
    if (rows.every((row) => Array.isArray(row) && row.length === width && row.every(isValue)))
      return
    throw new Damage(`has a row that does not fit ${group}.${table}`)
  }

  #checkPayments(payments: readonly unknown[]): void {
    this.#count('payments', payments.length)
    for (const payment of payments) {
      const { data } = listedPayment.safeParse(payment)
      if (data === undefined) throw new Damage('has something that is no payment')
      if (this.#references?.has(data.reference)) throw new Damage('repeats a payment')
      this.#references?.add(data.reference)
    }
  }

  #checkTotals(totals: Totals): void {
    const stated = new Map(Object.entries(totals))
    for (const what of new Set([...this.#counted.keys(), ...stated.keys()])) {
      const [found, expected] = [this.#counted.get(what) ?? 0, stated.get(what) ?? 0]
      if (found === expected) continue
      throw new Damage(`counts ${expected} of ${what.slice(0, 80)}, but the file has ${found}`)
    }
    this.isComplete = true
  }

  #count(what: string, added: number): void {
    this.#counted.set(what, (this.#counted.get(what) ?? 0) + added)
    this.#rowsLeft -= ROWS_PER_LINE + added
    if (this.#rowsLeft >= 0 && this.#paymentBytesLeft >= 0) return
    throw new Damage('goes beyond what a backup of this size can hold')
  }
}
