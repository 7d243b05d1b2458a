/** Copies the rows of a snapshot from a replica, which exports them as for another member. */
import { setTimeout as sleep } from 'node:timers/promises'
import { AppError } from '../../common/errors.ts'
import {
  decodeManifest,
  type ExportedTable,
  type TableShape,
  verifyChunk,
} from '../../replication/transfer/export-files.ts'
import { connectToSource, type StateSource } from '../../replication/transfer/rpc.ts'
import { isRestored } from '../../replication/state-machine/restore.ts'
import type { Cluster } from '../cluster/cluster.ts'
import { MemberFailed } from './any-member.ts'
import type { RowsLine } from './file.ts'
import { linesOf, type Row, rowOf } from './lines.ts'
import type { GroupSnapshot } from './snapshots.ts'

/** A command that restores rows must be smaller than 256 KiB. */
const lineBytes = 64 * 1024
const callTimeoutMs = 10_000
const pollMs = 100
const pollMaxMs = 10_000
const attempts = 5

/** What a backup has of one group. */
export type GroupRows = {
  readonly group: RowsLine['group']
  readonly stateVersion: number
  readonly tables: readonly TableShape[]
  rows(): AsyncGenerator<RowsLine>
}

/** A restore leaves these out, but the commands that follow a backup depend on them. */
const replayTables: readonly string[] = ['clock', 'group_time', 'group_date', 'group_version']

export function isBackedUp(table: TableShape): boolean {
  return isRestored(table) || replayTables.includes(table.name)
}

/** Without `exportId`, any export will do that has at least this index. */
type Wanted = Pick<GroupSnapshot, 'member' | 'index' | 'stateVersion'> & {
  readonly of: Pick<GroupSnapshot['of'], 'group' | 'kind'>
  readonly exportId?: string
}

export class GroupCopy implements GroupRows {
  readonly group: RowsLine['group']
  readonly stateVersion: number
  #snapshot: Wanted
  readonly #source: StateSource
  readonly #signal = new AbortController().signal
  #tables: readonly ExportedTable[] = []

  constructor({ config }: Cluster, snapshot: Wanted) {
    this.stateVersion = snapshot.stateVersion
    this.group = snapshot.of.group
    this.#snapshot = snapshot
    const options = {
      group: snapshot.of.kind,
      secret: config.clusterSecret,
      timeoutMs: callTimeoutMs,
    }
    this.#source = connectToSource(snapshot.member, options)
  }

  /** Whether the replica has written all files. Nothing else works before. */
  async isReady(): Promise<boolean> {
    const { exportId, index } = this.#snapshot
    const request = { atLeast: index, resume: exportId ?? '' }
    const offer = await this.#ask(() => this.#source.describe(request, this.#signal))
    if (offer.kind === 'preparing') return false
    const manifest = decodeManifest(offer.manifest)
    if (exportId !== undefined && manifest.exportId !== exportId) throw this.#failed(lost())
    this.#snapshot = {
      ...this.#snapshot,
      index: manifest.position.index,
      exportId: manifest.exportId,
    }
    this.#tables = manifest.tables
    return true
  }

  get tables(): readonly TableShape[] {
    return this.#tables.map(({ name, columns }) => ({ name, columns }))
  }

  /** How far these rows have applied the log. */
  get index(): number {
    return this.#snapshot.index
  }

  /** Whether the group has numbered nothing: no account, no item. */
  get isEmpty(): boolean {
    return this.countOf('counters') === 0
  }

  /** How many rows that table has. */
  countOf(table: string): number {
    return this.#tables.find(({ name }) => name === table)?.rows ?? 0
  }

  async *rows(): AsyncGenerator<RowsLine> {
    let firstChunk = 0
    for (const table of this.#tables) {
      const about = { group: this.group, table: table.name }
      if (isBackedUp(table)) yield* rowsLines(about, this.#contentOf(table, firstChunk))
      firstChunk += table.chunks.length
    }
  }

  close(): void {
    this.#source.close()
  }

  async *#contentOf({ chunks }: ExportedTable, firstChunk: number): AsyncGenerator<Buffer> {
    for (const [place, expected] of chunks.entries()) {
      const number = firstChunk + place
      yield await this.#ask(async () => {
        const { exportId = '' } = this.#snapshot
        const content = await this.#source.fetchChunk(exportId, number, this.#signal)
        if (content === undefined) throw lost()
        verifyChunk(number, content, expected)
        return content
      })
    }
  }

  #ask<T>(call: () => Promise<T>): Promise<T> {
    return repeated(call).catch((error) => Promise.reject(this.#failed(error)))
  }

  #failed(cause: unknown): MemberFailed {
    return new MemberFailed(`${this.group}-${this.#snapshot.member.id}`, cause)
  }
}

/** The lines of a backup for what COPY has written of a table. */
export async function* rowsLines(
  about: Omit<RowsLine, 'rows'>,
  copied: AsyncIterable<Uint8Array>,
): AsyncGenerator<RowsLine> {
  let rows: Row[] = []
  let sizeBytes = 0
  for await (const line of linesOf(copied)) {
    if (sizeBytes + line.length > lineBytes && rows.length > 0) {
      yield { ...about, rows }
      rows = []
      sizeBytes = 0
    }
    rows.push(rowOf(line))
    sizeBytes += line.length
  }
  if (rows.length > 0) yield { ...about, rows }
}

const lost = (): AppError => new AppError('INTERNAL', { message: 'it has lost its snapshot' })

/**
 * Resolves when all are ready. Asks the first ones again until the last one is, because a replica
 * soon deletes an export that nobody asks for.
 */
export async function allReady(copies: readonly Pick<GroupCopy, 'isReady'>[]): Promise<void> {
  for (let waitMs = pollMs; ; waitMs = Math.min(waitMs + pollMs, pollMaxMs)) {
    const answers = await Promise.all(copies.map((copy) => copy.isReady()))
    if (!answers.includes(false)) return
    await sleep(waitMs)
  }
}

/** A busy replica may need a moment. */
async function repeated<T>(call: () => Promise<T>): Promise<T> {
  for (let attempt = 1; ; attempt += 1) {
    try {
      return await call()
    } catch (error) {
      const isFinal = error instanceof AppError && error.code === 'INTERNAL'
      if (isFinal || attempt === attempts) throw error
    }
    await sleep(attempt * 200)
  }
}
