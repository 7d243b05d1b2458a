/** Lets the pictures of a bucket follow into the repository, in the background (decision 84). */
import { isDeepStrictEqual } from 'node:util'
import { backoff } from '../../../common/backoff.ts'
import { AppError, messageOf } from '../../../common/errors.ts'
import { connectToProductGroups } from '../../../db-products/api.ts'
import { pause, unlessAborted } from '../../../platform/abort.ts'
import { latestCut } from '../../../platform/rpc/cut-number.ts'
import { hideSecrets } from '../../../platform/secrets/hide.ts'
import type { Cluster } from '../../cluster/cluster.ts'
import type { BackupsConfig } from '../../cluster/config/backups.ts'
import { silentLogger } from '../../cluster/operator.ts'
import { listUnlessMissing } from '../automatic/missing-disk.ts'
import type { BackupRepository } from '../repository/repository.ts'
import { Follower, retries } from './follower.ts'

/** While people trade, the groups are asked for new uploads at most so often. */
const LOOK_EVERY_MS = 2_000

export type Pacing = {
  readonly signal: AbortSignal
  /** Resolves when a products group has changed since the last call. */
  readonly changed: () => Promise<void>
  /**
   * `waiting`: about how many pictures the repository lacks. It is called when either has changed.
   */
  readonly report: (problem: string | undefined, waiting: number) => void
}

export type Following = Pacing & {
  readonly cluster: () => Cluster
  readonly config: BackupsConfig
  readonly repository: BackupRepository
  readonly marketplace: string
}

/** Resolves when `signal` is aborted. It reports failures, and tries again. */
export async function followPictures(following: Following): Promise<void> {
  const { cluster, config, repository, marketplace } = following
  const connect = () => {
    const settings = groupsOf(cluster())
    const { each: groups, close } = connectToProductGroups({ ...settings, logger: silentLogger() })
    const follower = new Follower({
      groups,
      repository,
      config,
      marketplace,
      listBackups: () => listUnlessMissing({ cluster: cluster(), config, repository }),
      latestSerial: latestCut,
      nowMs: () => performance.now(),
    })
    return { settings, follower, close }
  }
  let connected = connect()
  const step: Follower['step'] = (about) => {
    if (!isDeepStrictEqual(connected.settings, groupsOf(cluster()))) {
      connected.close()
      connected = connect()
    }
    return connected.follower.step(about)
  }
  await takeSteps(step, following).finally(() => connected.close())
}

function groupsOf({ config }: Cluster) {
  return { groups: config.productGroups, secret: config.clusterSecret, dataDir: config.dataDir }
}

/** Takes a step whenever one is due, or a group has changed. */
export async function takeSteps(step: Follower['step'], pacing: Pacing): Promise<void> {
  const { signal, changed } = pacing
  let reported: [problem: string | undefined, waiting: number] | undefined
  const report = (...now: NonNullable<typeof reported>): void => {
    if (!isDeepStrictEqual(now, reported)) pacing.report(...now)
    reported = now
  }
  let change: Promise<void> | undefined
  let hasChanged = false
  for (let failures = 0; !signal.aborted;) {
    const startedAtMs = performance.now()
    const about = { hasChanged }
    if (hasChanged) change = undefined
    hasChanged = false
    // Before the step, so that a change during it is not missed.
    change ??= changed().then(() => {
      hasChanged = true
    })
    try {
      // A share that hangs does not follow the signal, and must not keep Agora from stopping.
      const { problem, waiting, next } = await unlessAborted(step(about), signal)
      failures = 0
      report(problem && hideSecrets(problem), waiting)
      const tookMs = performance.now() - startedAtMs
      // Old pictures get half of the time, and so of the line and of a processor.
      if (next === 'old') await pause(Math.min(tookMs, LOOK_EVERY_MS), signal)
      else if (next !== 'new') await idle(next.inMs, change, signal)
    } catch (error) {
      if (signal.aborted) return
      const isUpgrading = error instanceof AppError && error.details.awaitsUpgrade === true
      const problem = `Pictures cannot be copied. ${hideSecrets(messageOf(error))}`
      // One failure may be an election.
      if (!isUpgrading && failures > 0) report(problem, reported?.[1] ?? 0)
      await pause(backoff(failures, retries), signal)
      failures += 1
    }
  }
}

/** Ends after `maxMs`, or with the change if LOOK_EVERY_MS have passed. */
async function idle(maxMs: number, change: Promise<void>, signal: AbortSignal): Promise<void> {
  const over = new AbortController()
  const changeInTime = Promise.all([change, pause(LOOK_EVERY_MS, over.signal)])
  await unlessAborted(Promise.race([changeInTime, pause(maxMs, over.signal)]), signal).finally(() =>
    over.abort(),
  )
}
