/**
 * Fetches the state of another member into the spool: asks a source for an export, waits until it
 * is made, and downloads it. Turns to the next source when one fails.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { AppError, messageOf } from '../../common/errors.ts'
import { formatHostPort, type HostPort } from '../../common/host-port.ts'
import type { MemberId } from '../../common/member.ts'
import type { Logger } from '../../platform/observability/log.ts'
import { identityIn } from '../identity/stamp.ts'
import type { FetchSnapshot } from '../protocol.ts'
import type { LogIndex } from '../replicated-log.ts'
import { download, ExportDeleted } from './download.ts'
import { decodeManifest, type Manifest, totalBytes } from './export-files.ts'
import type { RateLimiter } from './rate-limiter.ts'
import type { StateSource } from './rpc.ts'
import type { Spool } from './spool.ts'

export type FetcherOptions = {
  readonly group: string
  readonly self: MemberId
  readonly spool: Spool
  readonly connect: (address: HostPort) => StateSource
  /** Where this member may be reached, the most likely address first. */
  readonly addressesOf: (id: MemberId) => readonly HostPort[]
  /** Rejects when this state could not be installed here. */
  readonly requireInstallable: (manifest: Manifest) => Promise<void>
  readonly limiter: RateLimiter
  /** How long a source may make no progress before the next one is asked. */
  readonly patienceMs: number
  readonly logger: Logger
}

export type FetchProgress =
  /** The source is still writing its export. */
  | { readonly kind: 'preparing'; readonly source: MemberId; readonly preparedBytes: number }
  | (ReceivedExport & { readonly kind: 'fetching'; readonly source: MemberId })
  /** Complete, and not installed yet. */
  | (ReceivedExport & { readonly kind: 'fetched' })

export type ReceivedExport = {
  readonly index: LogIndex
  readonly receivedBytes: number
  readonly totalBytes: number
}

type Attempt = {
  readonly id: MemberId
  readonly source: StateSource
  readonly wanted: FetchSnapshot
  readonly signal: AbortSignal
}

const pollMs = 250
/** After this many deleted exports, a source is given up. */
const exportsPerSourceMax = 3

export class Fetcher {
  readonly #options: FetcherOptions
  #preparing: { readonly source: MemberId; readonly preparedBytes: number } | undefined
  #fetching = false

  constructor(options: FetcherOptions) {
    this.#options = options
  }

  /** Rejects with AppError UNAVAILABLE; the message says what is wrong with each source. */
  async fetch(wanted: FetchSnapshot, signal: AbortSignal): Promise<Manifest> {
    const { spool, self, group } = this.#options
    await spool.verify(signal)
    const { manifest } = spool
    // Perhaps an earlier process has fetched everything already.
    if (manifest !== undefined && spool.isComplete() && suits(manifest, group, wanted)) {
      return manifest
    }
    const failures: string[] = []
    this.#fetching = true
    try {
      for (const id of sourceOrder(wanted, self, manifest)) {
        try {
          return await this.#fetchFrom(id, wanted, signal)
        } catch (error) {
          signal.throwIfAborted()
          failures.push(`member ${id}: ${messageOf(error)}`)
        }
      }
    } finally {
      this.#fetching = false
    }
    const reasons = failures.length === 0 ? 'there is nobody to ask' : failures.join('; ')
    throw new AppError('UNAVAILABLE', { message: `no member provides its state: ${reasons}` })
  }

  progress(): FetchProgress | undefined {
    const { spool } = this.#options
    const { manifest } = spool
    if (this.#preparing !== undefined) return { kind: 'preparing', ...this.#preparing }
    if (manifest === undefined) return undefined
    const received = {
      index: manifest.position.index,
      receivedBytes: spool.receivedBytes,
      totalBytes: totalBytes(manifest),
    }
    if (this.#fetching) return { kind: 'fetching', source: manifest.source, ...received }
    return spool.isComplete() ? { kind: 'fetched', ...received } : undefined
  }

  async #fetchFrom(id: MemberId, wanted: FetchSnapshot, signal: AbortSignal): Promise<Manifest> {
    let failure: unknown = new Error('its address is not known here')
    for (const address of this.#options.addressesOf(id)) {
      const source = this.#options.connect(address)
      try {
        return await this.#fetchAt(formatHostPort(address), { id, source, wanted, signal })
      } catch (error) {
        signal.throwIfAborted()
        failure = error
      } finally {
        source.close()
      }
    }
    throw failure
  }

  async #fetchAt(address: string, attempt: Attempt): Promise<Manifest> {
    const { spool, logger } = this.#options
    const { id, source, signal } = attempt
    for (let made = 0; made < exportsPerSourceMax; made += 1) {
      const manifest = await this.#agreeOnExport(attempt)
      const { exportId, position } = manifest
      const about = { source: id, address, exportId, index: position.index }
      const startedMs = performance.now()
      const sizes = { totalBytes: totalBytes(manifest), presentBytes: spool.receivedBytes }
      logger.info({ ...about, ...sizes }, 'fetching the state of another member')
      try {
        await download({ ...this.#options, source, manifest, signal })
        await spool.sync()
        const durationMs = Math.round(performance.now() - startedMs)
        logger.info({ ...about, durationMs }, 'fetched the state of another member')
        return manifest
      } catch (error) {
        if (!(error instanceof ExportDeleted)) throw error
        logger.info(about, 'the source has deleted this export: asking for another one')
      }
    }
    throw new Error(`it deleted ${exportsPerSourceMax} exports before they were fetched`)
  }

  /** Prepares the spool for the export that the source offers. */
  async #agreeOnExport(attempt: Attempt): Promise<Manifest> {
    const { spool, requireInstallable, group } = this.#options
    const manifest = decodeManifest(await this.#awaitExport(attempt))
    const { wanted } = attempt
    if (!hasIdentity(manifest, wanted)) throw new Error('its state has another identity')
    if (!suits(manifest, group, wanted)) {
      const offered = `index ${manifest.position.index} of group ${manifest.group}`
      throw new Error(`it offers ${offered}, but index ${wanted.atLeast} of ${group} is needed`)
    }
    await requireInstallable(manifest)
    await spool.begin(manifest)
    return manifest
  }

  /** Polls until the source has written its export. */
  async #awaitExport({ id, source, wanted, signal }: Attempt): Promise<Uint8Array> {
    const { atLeast, identity } = wanted
    const { spool, patienceMs } = this.#options
    const resume = spool.manifest?.exportId ?? ''
    let preparedBytes = -1
    let movedAtMs = performance.now()
    try {
      for (;;) {
        const offer = await source.describe({ atLeast, identity, resume }, signal)
        if (offer.kind === 'ready') return offer.manifest
        if (offer.sizeBytes !== preparedBytes) movedAtMs = performance.now()
        preparedBytes = offer.sizeBytes
        this.#preparing = { source: id, preparedBytes }
        if (performance.now() - movedAtMs > patienceMs) {
          throw new Error(`its export has been stuck at ${preparedBytes} bytes`)
        }
        await sleep(pollMs, undefined, { signal })
      }
    } finally {
      this.#preparing = undefined
    }
  }
}

function suits(manifest: Manifest, group: string, wanted: FetchSnapshot): boolean {
  const isRecent = manifest.position.index >= wanted.atLeast
  return manifest.group === group && isRecent && hasIdentity(manifest, wanted)
}

function hasIdentity({ position }: Manifest, { identity }: FetchSnapshot): boolean {
  return identityIn(position.context)?.identity === identity
}

/** The wanted order, but the source of an export that is already fetched in part comes first. */
export function sourceOrder(
  { from, atLeast }: FetchSnapshot,
  self: MemberId,
  begun: Pick<Manifest, 'source' | 'position'> | undefined,
): readonly MemberId[] {
  const others = from.filter((id) => id !== self)
  if (begun === undefined || begun.position.index < atLeast) return others
  const isBegun = (id: MemberId): number => (id === begun.source ? 1 : 0)
  return others.sort((a, b) => isBegun(b) - isBegun(a))
}
