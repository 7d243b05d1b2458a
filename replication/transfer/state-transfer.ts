/**
 * Moves the whole state from one replica to another. This replica exports its state for others,
 * and fetches and installs theirs. docs/internals/decisions/0011 explains the design.
 */
import { join } from 'node:path'
import type { Client } from 'pg'
import { assert } from '../../common/assert.ts'
import { AppError } from '../../common/errors.ts'
import type { HostPort } from '../../common/host-port.ts'
import type { MemberId } from '../../common/member.ts'
import { anySignal } from '../../platform/abort.ts'
import type { Logger } from '../../platform/observability/log.ts'
import { createRequestLog } from '../../platform/observability/request-log.ts'
import type { RpcClientOptions } from '../../platform/rpc/channel.ts'
import type { RpcService } from '../../platform/rpc/authorization.ts'
import type { StateTransfer } from '../ports.ts'
import type { FetchSnapshot } from '../protocol.ts'
import type { Position } from '../replicated-log.ts'
import { emptyLogStatements } from '../storage/postgres-log.ts'
import { type Manifest, type TableShape, totalBytes } from './export-files.ts'
import { exportState } from './export-state.ts'
import {
  type BegunExport,
  type ExportProgress,
  Exports,
  logProgress,
  type MakeExport,
} from './exports.ts'
import { Fetcher, type FetchProgress, type ReceivedExport } from './fetcher.ts'
import { installState } from './install-state.ts'
import { RateLimiter } from './rate-limiter.ts'
import { connectToSource, transferService } from './rpc.ts'
import { Spool } from './spool.ts'
import { requireSameSchema, schemaDifference, stateTables } from './state-schema.ts'

export type StateTransferOptions = RpcClientOptions & {
  readonly self: MemberId
  /** The replica's own directory. */
  readonly dataDir: string
  /** Opens a connection that is not pipelined and whose commits are synchronous. */
  readonly connect: (purpose: 'export' | 'install') => Promise<Client>
  /** What the database has applied. */
  readonly position: () => Promise<Position>
  /** Called before the tables are replaced. */
  readonly willInstall?: () => void
  /** Where this member may be reached, the most likely address first. */
  readonly addressesOf: (id: MemberId) => readonly HostPort[]
  readonly logger: Logger
  readonly limits: TransferLimits
}

export type TransferLimits = {
  /** The limit for exporting, and also for fetching. */
  readonly bytesPerSecond: number
  /** How long a source may make no progress before the next one is asked. Default: 10 s. */
  readonly patienceMs?: number
  readonly chunkBytes?: number
  /** How long each attempt to lock the tables for an install waits for their readers. */
  readonly lockTimeoutMs?: number
}

/** Part of a replica's status. */
export type TransferProgress = {
  /** The state that this replica takes over from another member. */
  readonly stateTransfer?: FetchProgress | InstallProgress
  /** What other members can fetch here. */
  readonly stateExports?: readonly ExportProgress[]
}

type InstallProgress = ReceivedExport & {
  readonly kind: 'installing'
  readonly installedBytes: number
}

const patienceDefaultMs = 10_000
/** A chunk takes less, even at 200 kB/s. */
const callTimeoutMs = 5_000

export class PostgresStateTransfer implements StateTransfer {
  /** Must be served whatever state the group is in. */
  readonly service: RpcService
  readonly #options: StateTransferOptions
  readonly #spool: Spool
  readonly #exports: Exports
  readonly #fetcher: Fetcher
  readonly #closing = new AbortController()
  /** The fetch or install under way. Never rejects. */
  #work: Promise<unknown> | undefined
  #installing: InstallProgress | undefined
  #installClient: Client | undefined
  #closed: Promise<void> | undefined

  /** Deletes the files of earlier processes, except for a fetch that can be continued. */
  static async open(options: StateTransferOptions): Promise<PostgresStateTransfer> {
    const { dataDir, position, logger } = options
    const spool = await Spool.open(join(dataDir, 'incoming'))
    await spool.discardUpTo((await position()).index)
    // An earlier process may have been of an older version, with other tables.
    const { manifest } = spool
    const isOther =
      manifest && schemaDifference(manifest.tables, await tablesHere(options)) !== undefined
    if (isOther) await spool.discard()
    const directory = join(dataDir, 'outgoing')
    const exports = await Exports.open({ directory, make: exporter(options), position, logger })
    return new PostgresStateTransfer(options, spool, exports)
  }

  private constructor(options: StateTransferOptions, spool: Spool, exports: Exports) {
    const { group, logger, limits } = options
    const { bytesPerSecond, patienceMs = patienceDefaultMs } = limits
    const timeoutMs = Math.min(callTimeoutMs, patienceMs)
    this.#options = options
    this.#spool = spool
    this.#exports = exports
    this.service = transferService({ group, exports, requestLog: createRequestLog(logger) })
    this.#fetcher = new Fetcher({
      ...options,
      spool,
      connect: (address) => connectToSource(address, { ...options, timeoutMs }),
      requireInstallable: async (manifest) =>
        requireSameSchema(manifest, await tablesHere(options)),
      limiter: new RateLimiter({ bytesPerSecond }),
      patienceMs,
    })
  }

  async fetch(wanted: FetchSnapshot, signal: AbortSignal): Promise<Position> {
    const either = anySignal(signal, this.#closing.signal)
    const { position } = await this.#runAlone(() => this.#fetcher.fetch(wanted, either))
    return position
  }

  async install(meta: Uint8Array): Promise<void> {
    const { manifest } = this.#spool
    assert(manifest !== undefined && this.#spool.isComplete(), 'the state was fetched')
    this.#options.willInstall?.()
    await this.#runAlone(() => this.#install(manifest, meta))
  }

  /** For a backup: exports the state as it is now. See Exports.begin(). */
  beginExport(): Promise<BegunExport> {
    return this.#exports.begin()
  }

  progress(): TransferProgress {
    const stateTransfer = this.#installing ?? this.#fetcher.progress()
    const stateExports = this.#exports.progress()
    return {
      ...(stateTransfer === undefined ? {} : { stateTransfer }),
      ...(stateExports.length === 0 ? {} : { stateExports }),
    }
  }

  /** The next process can use what has been fetched. */
  close(): Promise<void> {
    this.#closed ??= this.#close()
    return this.#closed
  }

  async #close(): Promise<void> {
    this.#closing.abort(new AppError('UNAVAILABLE', { message: 'this replica is stopping' }))
    await this.#installClient?.end()
    await this.#work
    await this.#exports.close()
  }

  async #runAlone<T>(work: () => Promise<T>): Promise<T> {
    assert(this.#work === undefined, 'one state is fetched or installed at a time')
    this.#closing.signal.throwIfAborted()
    const progress = () => this.progress().stateTransfer
    const result = logProgress(this.#options.logger, progress, work)
    this.#work = result.catch(() => undefined) // The caller of `result` handles the failure.
    try {
      return await result
    } finally {
      this.#work = undefined
    }
  }

  async #install(manifest: Manifest, meta: Uint8Array): Promise<void> {
    const { logger, connect, limits } = this.#options
    const { index } = manifest.position
    const sizeBytes = totalBytes(manifest)
    const startedMs = performance.now()
    let installedBytes = 0
    const onInstalled = (chunkBytes: number): void => {
      installedBytes += chunkBytes
      const received = { index, receivedBytes: sizeBytes, totalBytes: sizeBytes }
      this.#installing = { kind: 'installing', ...received, installedBytes }
    }
    logger.info({ index, sizeBytes }, 'installing the state of another member')
    // An export under way holds locks on the tables, and its state is about to be replaced.
    await this.#exports.suspend('this replica is installing the state of another member')
    onInstalled(0)
    const client = await connect('install')
    this.#installClient = client
    try {
      this.#closing.signal.throwIfAborted()
      await installState({
        client,
        manifest,
        readChunk: (number) => this.#spool.read(number),
        logStatements: emptyLogStatements(meta),
        lockTimeoutMs: limits.lockTimeoutMs,
        onInstalled,
      })
    } finally {
      this.#installing = undefined
      this.#installClient = undefined
      await client.end()
    }
    await this.#spool.discard()
    this.#exports.resume()
    const durationMs = Math.round(performance.now() - startedMs)
    logger.info({ index, durationMs }, 'installed the state of another member')
  }
}

async function tablesHere({ connect }: StateTransferOptions): Promise<TableShape[]> {
  const client = await connect('install')
  try {
    return await stateTables(client)
  } finally {
    await client.end()
  }
}

function exporter({ connect, group, self, limits }: StateTransferOptions): MakeExport {
  const limiter = new RateLimiter(limits)
  return async ({ exportId, directory, signal, onSnapshot, onWritten }) => {
    const client = await connect('export')
    // Also ends a statement that is waiting.
    const end = (): void => void client.end()
    signal.addEventListener('abort', end)
    try {
      signal.throwIfAborted()
      const identity = { exportId, group, source: self }
      const files = { directory, signal, onWritten, chunkBytes: limits.chunkBytes }
      return await exportState({ client, identity, limiter, onSnapshot, ...files })
    } finally {
      signal.removeEventListener('abort', end)
      await client.end()
    }
  }
}
