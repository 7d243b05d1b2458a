/**
 * Brings this replica up to date with another member's snapshot, when the log no longer reaches
 * back far enough. Fetches it, with as many attempts as it takes, and then installs it as one
 * durable write while nothing else is applied or written.
 */
import { assert } from '../../common/assert.ts'
import { backoff } from '../../common/backoff.ts'
import { AppError } from '../../common/errors.ts'
import type { Random } from '../../common/random.ts'
import type { Clock, LogStorage, StateTransfer } from '../ports.ts'
import type { FetchSnapshot, InstallSnapshot } from '../protocol.ts'
import type { LogIndex, Position } from '../replicated-log.ts'
import type { ApplyQueue } from './apply-queue.ts'
import type { LogWriter } from './log-writer.ts'
import type { DriverHooks } from './options.ts'
import { pause } from './timers.ts'

type SnapshotInstallerOptions = {
  readonly transfer?: StateTransfer
  readonly storage: LogStorage
  readonly stateMachine: { reload(): Promise<Position> }
  readonly applyQueue: Pick<ApplyQueue<never, never>, 'pause' | 'resumeAfter'>
  readonly writer: LogWriter
  readonly clock: Clock
  readonly random?: Pick<Random, 'next'>
  readonly hooks: DriverHooks
  readonly onFetched: (position: Position) => void
  /** The database durably holds the snapshot of this index. */
  readonly onInstalled: (index: LogIndex) => void
}

/** A source that has died is back within seconds. */
const retryMinMs = 200
const retryMaxMs = 5_000

export class SnapshotInstaller {
  readonly #options: SnapshotInstallerOptions
  #fetch: AbortController | undefined
  /** Never rejects. A new fetch begins when the one before has ended: they use the same files. */
  #fetchEnded: Promise<void> = Promise.resolve()
  /** The index of the snapshot that is complete on disk. */
  #fetchedIndex: LogIndex | undefined
  #isInstalling = false
  /** Requested during an install. It must wait, because the install needs the fetched files. */
  #nextFetch: FetchSnapshot | undefined

  constructor(options: SnapshotInstallerOptions) {
    this.#options = options
  }

  /** Replaces an earlier fetch. */
  fetch(wanted: FetchSnapshot): void {
    const { transfer } = this.#options
    assert(transfer !== undefined, 'a core that fetches snapshots is given a StateTransfer')
    if (this.#isInstalling) {
      this.#nextFetch = wanted
      return
    }
    this.#fetch?.abort()
    const fetch = new AbortController()
    this.#fetch = fetch
    this.#fetchedIndex = undefined
    this.#fetchEnded = this.#fetchEnded.then(() =>
      this.#fetchUntilDone(transfer, wanted, fetch.signal),
    )
  }

  /** Calls `onDurable` when the snapshot has durably replaced the state. */
  install(install: InstallSnapshot, onDurable: () => void): void {
    const { applyQueue, writer, clock, hooks, onInstalled } = this.#options
    const { index } = install
    assert(this.#fetchedIndex === index, 'the snapshot fetched last is the one to install')
    this.#isInstalling = true
    const startedAtMs = clock.nowMs()
    const paused = applyQueue.pause()
    const replaceState = async (): Promise<LogIndex | undefined> => {
      if ((await paused) === 'stopped') return undefined
      await this.#replaceState(install)
      return index
    }
    writer.replaceState(replaceState, () => {
      applyQueue.resumeAfter(index)
      this.#isInstalling = false
      this.#startNextFetch()
      hooks.snapshotInstalled?.({ index, durationMs: clock.nowMs() - startedAtMs })
      onInstalled(index)
      onDurable()
    })
  }

  /** Resolves when no fetch writes to the disk any more. */
  async cancelFetch(): Promise<void> {
    this.#fetch?.abort()
    await this.#fetchEnded
  }

  /** Must not be called during an install. */
  async close(): Promise<void> {
    await this.cancelFetch()
    await this.#options.transfer?.close()
  }

  #startNextFetch(): void {
    const wanted = this.#nextFetch
    this.#nextFetch = undefined
    if (wanted !== undefined) this.fetch(wanted)
  }

  async #fetchUntilDone(
    transfer: StateTransfer,
    wanted: FetchSnapshot,
    signal: AbortSignal,
  ): Promise<void> {
    const { clock, random, hooks, onFetched } = this.#options
    for (let retries = 0; !signal.aborted; retries += 1) {
      try {
        const position = await transfer.fetch(wanted, signal)
        if (signal.aborted) return
        this.#fetch = undefined
        this.#fetchedIndex = position.index
        onFetched(position)
        return
      } catch (error) {
        if (signal.aborted) return
        const limitMs = backoff(retries, { first: retryMinMs, max: retryMaxMs })
        // Random, so that members that have lost the same source do not all come back at once.
        const retryInMs = limitMs * (0.5 + (random?.next() ?? Math.random()) / 2)
        hooks.fetchFailed?.({ error, retryInMs })
        await pause(clock, retryInMs, signal)
      }
    }
  }

  async #replaceState({ index, meta }: InstallSnapshot): Promise<void> {
    const { transfer, storage, stateMachine } = this.#options
    await transfer?.install(meta)
    const { entries } = await storage.load()
    const { index: applied } = await stateMachine.reload()
    if (applied === index && entries.length === 0) return
    const found = `the database is at index ${applied} and its log has ${entries.length} entries`
    const advice = "Delete this replica's data directory and replace the replica in its group"
    const message = `The snapshot of index ${index} was installed, but ${found}. ${advice}.`
    throw new AppError('INTERNAL', { message })
  }
}
