/**
 * The file of a backup: lines of JSON, compressed with gzip, which also detects damage. First a
 * header, then rows and payments in any order, at the end how many there are.
 */
import { randomUUID } from 'node:crypto'
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { type FileHandle, open, rename, rm, stat } from 'node:fs/promises'
import { dirname } from 'node:path'
import process from 'node:process'
import { pipeline } from 'node:stream/promises'
import { createGzip } from 'node:zlib'
import type { Positions } from '../../common/positions.ts'
import type { ListedPayment } from '../../payment-soap/ledger-copy.ts'
import type { TableShape } from '../../replication/transfer/export-files.ts'
import { UsageError } from '../../roles/cli/failures.ts'
import type { ReplicaGroup } from '../cluster/plan.ts'
import type { Row } from './lines.ts'

export const formatVersion = 3

export type Header = {
  readonly format: 'agora backup'
  readonly version: number
  readonly id: string
  readonly takenAt: string
  /** The highest of `stateVersions`. */
  readonly stateVersion: number
  /** Of each group's rows. They differ during an upgrade. Version 9 has not written them. */
  readonly stateVersions?: Readonly<Partial<Record<ReplicaGroup['name'], number>>>
  readonly currency: string
  /** Left out where the data has not stored them. */
  readonly currencyDecimals?: number | undefined
  /** Tells whether a secret is the one of its marketplace. Format 1 has none. */
  readonly secretMark?: string
  /** Only if its parts are not of one moment: that of each group, ISO 8601. */
  readonly salvaged?: Readonly<Partial<Record<ReplicaGroup['name'], string>>>
  /**
   * Of all parts, so that changes can follow. Formats 1 and 2 have none. Neither has a salvage, or a
   * backup that was taken while the payment service was still of 0.5.0.
   */
  readonly positions?: Positions | undefined
  readonly tables: Readonly<Partial<Record<ReplicaGroup['name'], readonly TableShape[]>>>
}

export function stateVersionOf(header: Header, group: ReplicaGroup['name']): number {
  return header.stateVersions?.[group] ?? header.stateVersion
}

export type RowsLine = {
  readonly group: ReplicaGroup['name']
  readonly table: string
  readonly rows: readonly Row[]
}
type PaymentsLine = { readonly payments: readonly ListedPayment[] }

/** Rows of each table, as in `customers.accounts`. */
export type Totals = Readonly<Record<string, number>>
type EndLine = { readonly totals: Totals }

export type Line = Header | RowsLine | PaymentsLine | EndLine

/** Only its owner can read the file. It has its name once it is complete. */
export class BackupWriter {
  readonly #path: string
  readonly #draft: string
  readonly #packed = createGzip()
  readonly #written: Promise<void>
  readonly #totals: Record<string, number> = {}

  private constructor(path: string, draft: string, file: FileHandle) {
    this.#path = path
    this.#draft = draft
    const written = pipeline(this.#packed, file.createWriteStream({ flush: true }))
    // write() and finish() report it.
    written.catch(() => undefined)
    this.#written = written
  }

  /** Throws UsageError if the file exists. */
  static async open(path: string): Promise<BackupWriter> {
    refuseExisting(path)
    if (!existsSync(dirname(path))) throw new UsageError(`There is no folder ${dirname(path)}.`)
    const draft = `${path}.${process.pid}.new`
    return new BackupWriter(path, draft, await open(draft, 'wx', 0o600))
  }

  /** A new name beside the file, for data on its way into it. */
  scratchPath(): string {
    return `${this.#draft}.${randomUUID()}`
  }

  /** How many are written so far, payments included. */
  get rows(): number {
    return Object.values(this.#totals).reduce((sum, count) => sum + count, 0)
  }

  async write(line: Header | RowsLine | PaymentsLine): Promise<void> {
    if ('rows' in line) this.#count(`${line.group}.${line.table}`, line.rows.length)
    else if ('payments' in line) this.#count('payments', line.payments.length)
    await this.#write(line)
  }

  /** Resolves with the size when the file is on the disk. */
  async finish(): Promise<{ readonly totals: Totals; readonly sizeBytes: number }> {
    const totals = this.#totals
    await this.#write({ totals })
    this.#packed.end()
    await this.#written
    const { size: sizeBytes } = await stat(this.#draft)
    refuseExisting(this.#path)
    await rename(this.#draft, this.#path)
    const folder = await open(dirname(this.#path), 'r')
    await folder.sync().finally(() => folder.close())
    return { totals, sizeBytes }
  }

  /** Deletes what there is of it. */
  async discard(): Promise<void> {
    this.#packed.destroy()
    await this.#written.catch(() => undefined)
    await rm(this.#draft, { force: true })
  }

  #count(name: string, added: number): void {
    this.#totals[name] = (this.#totals[name] ?? 0) + added
  }

  async #write(line: Line): Promise<void> {
    if (this.#packed.write(`${JSON.stringify(line)}\n`)) return
    // If the disk is full, there is no `drain`.
    await Promise.race([once(this.#packed, 'drain'), this.#written])
  }
}

function refuseExisting(path: string): void {
  if (existsSync(path)) throw new UsageError(`${path} exists already, and stays as it is.`)
}
