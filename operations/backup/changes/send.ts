/**
 * Sends the changes into the repository for as long as the duty `backups` runs, and once more at
 * its end.
 */
import { rm } from 'node:fs/promises'
import { join } from 'node:path'
import { setFlagsFromString } from 'node:v8'
import { backoff } from '../../../common/backoff.ts'
import { AppError, messageOf } from '../../../common/errors.ts'
import { pause, unlessAborted } from '../../../platform/abort.ts'
import { makePrivateFolder } from '../../../platform/private-folder.ts'
import { hideSecrets } from '../../../platform/secrets/hide.ts'
import type { Cluster } from '../../cluster/cluster.ts'
import type { BackupsConfig } from '../../cluster/config/backups.ts'
import { withPresentMembers } from '../../cluster/groups/present.ts'
import { unsentAtStop, workFolderIn } from '../../cluster/status/backups-state.ts'
import { readStatus } from '../../cluster/status/status.ts'
import { marketplaceIdOf } from '../automatic/marketplace.ts'
import { requireDisk } from '../automatic/missing-disk.ts'
import { noteName } from '../repository/machines.ts'
import { openRepository } from '../repository/open.ts'
import type { BackupRepository } from '../repository/repository.ts'
import { Parts, unlessUpgrading } from './parts.ts'
import { type Look, Sender } from './sender.ts'

/** Between two rounds, each of which may take a cut. So `restore --until` can stop about this exactly. */
const ROUND_MAX_MS = 2_000
const repositoryRetries = { first: 1_000, max: 15_000 }
/** A stop waits this long for the last piece. */
const LAST_PIECE_MS = 3_000

export type Sending = {
  readonly cluster: () => Cluster
  readonly config: BackupsConfig
  /** As in SenderOptions. */
  readonly hesitation: number
  readonly signal: AbortSignal
  /** Called after each look at the groups, once they are upgraded. */
  readonly onLook: (look: Look, marketplace: string) => void
  /** Undefined: it works. A failure counts once it has lasted for `changesMs`. */
  readonly onProblem: (problem: string | undefined) => void
}

/** Never rejects. */
export async function sendChanges(sending: Sending): Promise<void> {
  const { config, signal, onProblem } = sending
  // V8 keeps the heap of a quiet process so tight that each piece would cause a full collection,
  // which costs as much as the piece.
  setFlagsFromString('--heap-growing-percent=60')
  const ending = new AbortController()
  let timer: NodeJS.Timeout | undefined
  const endSoon = (): void => {
    timer = setTimeout(() => ending.abort(), LAST_PIECE_MS)
  }
  signal.addEventListener('abort', endSoon, { once: true })
  const rounds = new Rounds(sending, ending.signal)
  const roundMs = Math.min(ROUND_MAX_MS, config.changesMs / 4)
  let workedAtMs = performance.now()
  for (let isLast = false; !isLast && !ending.signal.aborted;) {
    isLast = signal.aborted
    const startedAtMs = performance.now()
    try {
      // A share that hangs does not follow the signal.
      await unlessAborted(rounds.next({ isLast }), ending.signal)
      if (!rounds.isFailing) {
        workedAtMs = performance.now()
        onProblem(undefined)
      }
    } catch (error) {
      if (!signal.aborted && performance.now() - workedAtMs >= config.changesMs) {
        onProblem(`Changes cannot be stored. ${hideSecrets(messageOf(error))}`)
      }
    }
    await pause(Math.max(0, startedAtMs + roundMs - performance.now()), signal)
  }
  if (rounds.isWaiting) onProblem(unsentAtStop)
  clearTimeout(timer)
  rounds.disconnect()
}

class Rounds {
  readonly #sending: Sending
  readonly #signal: AbortSignal
  readonly #repository: BackupRepository
  #sender: Sender | undefined
  /** With the settings that it was made from. */
  #connection: { readonly parts: Parts; readonly config: Cluster['config'] } | undefined
  /** Of the repository, in a row. */
  #failures = 0
  /** The repository is left alone until then. */
  #dueAtMs = 0

  constructor(sending: Sending, signal: AbortSignal) {
    this.#sending = sending
    this.#signal = signal
    this.#repository = openRepository(sending.config.repository, signal)
  }

  get isFailing(): boolean {
    return this.#failures > 0
  }

  get isWaiting(): boolean {
    return this.#sender?.isWaiting ?? false
  }

  async next({ isLast }: { readonly isLast: boolean }): Promise<void> {
    const { config, onLook } = this.#sending
    // The rest of the time is for the next round, the upload, and an election just before it.
    const nextAtMs = performance.now() + config.changesMs / 2
    const { sender, parts } = await this.#connect()
    const isDue = isLast || performance.now() >= this.#dueAtMs
    if (!sender.hasReadRepository && !isDue) return
    if (!sender.hasReadRepository) await this.#useRepository(() => sender.readRepository())
    const look = await sender
      .look(parts)
      .catch(unlessUpgrading)
      .catch((error: unknown) => {
        // The groups may have other members now.
        this.disconnect()
        throw error
      })
    if (look !== undefined && !isLast) onLook(look, sender.marketplace)
    if (!sender.isWaiting) this.#failures = 0
    if (!sender.isWaiting || !isDue) return
    while (sender.isWaiting) await this.#useRepository(() => sender.send(parts, this.#signal))
    this.#dueAtMs = nextAtMs
  }

  disconnect(): void {
    this.#connection?.parts.close()
    this.#connection = undefined
  }

  async #useRepository(work: () => Promise<void>): Promise<void> {
    const { cluster, config } = this.#sending
    try {
      await requireDisk({ cluster: cluster(), config, repository: this.#repository })
      await work()
      this.#failures = 0
    } catch (error) {
      this.#dueAtMs = performance.now() + backoff(this.#failures, repositoryRetries)
      this.#failures += 1
      throw error
    }
  }

  async #connect(): Promise<{ readonly sender: Sender; readonly parts: Parts }> {
    const cluster = this.#sending.cluster()
    const { config } = cluster
    if (this.#sender !== undefined && this.#connection?.config === config) {
      return { sender: this.#sender, parts: this.#connection.parts }
    }
    this.disconnect()
    const marketplace = marketplaceIdOf(await readStatus(cluster, 'customers'))
    if (marketplace === undefined) {
      throw new AppError('UNAVAILABLE', { message: 'The customers group takes no writes' })
    }
    const known = this.#sender?.marketplace === marketplace ? this.#sender : undefined
    const sender = known ?? (await this.#newSender(marketplace, cluster.directory.path))
    const present = await withPresentMembers(cluster)
    this.#signal.throwIfAborted()
    const parts = new Parts(present)
    this.#sender = sender
    this.#connection = { parts, config }
    return { sender, parts }
  }

  async #newSender(marketplace: string, dataDir: string): Promise<Sender> {
    const { config, hesitation } = this.#sending
    const workPath = join(workFolderIn(dataDir), 'changes.gz')
    makePrivateFolder(workFolderIn(dataDir))
    await rm(workPath, { force: true })
    const machine = noteName(marketplace, dataDir)
    return new Sender({
      ...config,
      repository: this.#repository,
      marketplace,
      machine,
      hesitation,
      workPath,
    })
  }
}
