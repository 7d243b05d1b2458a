/** Takes backups in the background, whenever cluster/backups/schedule.ts says that one is due. */
import { randomInt } from 'node:crypto'
import { isDeepStrictEqual } from 'node:util'
import type { BackupsConfig } from '../../../cluster/backups/config.ts'
import { marketplaceIdOf } from '../../../cluster/backups/marketplace.ts'
import {
  intervalAfter,
  nextTurn,
  retryAfterMs,
  type Turn,
} from '../../../cluster/backups/schedule.ts'
import { saveBackupsState } from '../../../cluster/backups/state.ts'
import { noteName, readNotes, writeNote } from '../../../cluster/backups/store/machines.ts'
import { backupsAmong } from '../../../cluster/backups/store/names.ts'
import { openStore } from '../../../cluster/backups/store/open.ts'
import type { Cluster } from '../../../cluster/cluster.ts'
import { readStatus } from '../../../cluster/status/status.ts'
import { messageOf } from '../../../common/errors.ts'
import { pause } from '../../../platform/abort.ts'
import { hideSecrets } from '../../../platform/secrets/hide.ts'
import { say } from '../../../roles/cli/output.ts'
import { callAllGroups } from '../group-calls.ts'
import { isStoredWithData, type Job, takeBackup } from './take.ts'

/** How often it looks whether the settings have changed. */
const POLL_MS = 2_000
/** While the marketplace has no data, or its customers group takes no writes. */
const NOT_YET_MS = 30_000

type Round = Pick<Turn, 'intervalMs' | 'tookMs'> & {
  readonly waitMs: number
  readonly problem?: string | undefined
}

/** A Duty. */
export async function makeBackups(current: () => Cluster, signal: AbortSignal): Promise<void> {
  const hesitation = randomInt(1_000) / 1_000
  let failures = 0
  let told: string | undefined
  let last: Round | undefined
  while (!signal.aborted) {
    const cluster = current()
    const { backups: config, dataDir } = cluster.config
    if (config === undefined) saveBackupsState(dataDir, undefined)
    else {
      try {
        last = await doRound({ cluster, config, signal }, hesitation)
        failures = 0
      } catch (error) {
        if (signal.aborted) return
        failures += 1
        const { intervalMs = config.intervalMs, tookMs = 0 } = last ?? {}
        const problem = `No backup was taken. ${hideSecrets(messageOf(error))}`
        last = { intervalMs, tookMs, problem, waitMs: retryAfterMs(failures, intervalMs) }
      }
      const { intervalMs, tookMs, problem } = last
      if (problem !== told) say(problem ?? 'Backups work again.')
      told = problem
      const isOnDataDisk = isStoredWithData({ cluster, config })
      const configuredMs = config.intervalMs
      saveBackupsState(dataDir, { configuredMs, intervalMs, tookMs, isOnDataDisk, problem })
    }
    await waitUnlessChanged(current, config, config && last?.waitMs, signal)
  }
}

/** Without `waitMs`, it waits until the settings of the backups change. */
async function waitUnlessChanged(
  current: () => Cluster,
  config: BackupsConfig | undefined,
  waitMs: number | undefined,
  signal: AbortSignal,
): Promise<void> {
  const endAtMs = performance.now() + (waitMs ?? Number.POSITIVE_INFINITY)
  const isSame = (): boolean => isDeepStrictEqual(current().config.backups, config)
  while (!signal.aborted && performance.now() < endAtMs && isSame()) {
    await pause(Math.min(POLL_MS, endAtMs - performance.now()), signal)
  }
}

async function doRound(
  given: Omit<Job, 'store' | 'marketplace'>,
  hesitation: number,
): Promise<Round> {
  const { cluster, config, signal } = given
  const store = openStore(config.store, signal)
  // First, so that a wrong store shows before there is anything to lose.
  const files = await store.list()
  const waitMs = Math.min(NOT_YET_MS, config.intervalMs)
  const notYet = { intervalMs: config.intervalMs, tookMs: 0, waitMs }
  const customers = await readStatus(cluster, 'customers')
  const marketplace = marketplaceIdOf(cluster, customers)
  if (marketplace === undefined) return notYet
  const name = noteName(marketplace, cluster.directory.path)
  const notes = await readNotes(store, files, marketplace)
  const backups = backupsAmong(files).filter((one) => one.marketplace === marketplace)
  const machine = { name, intervalMs: config.intervalMs, hesitation }
  const turn = nextTurn({ backups, notes, nowMs: Date.now() }, machine)
  const own = notes.find((note) => note.name === name)
  const isDue = turn.dueAtMs <= Date.now()
  if (own === undefined || (!isDue && Math.abs(Date.now() - own.writtenAtMs) >= turn.intervalMs)) {
    await writeNote(store, name, own?.last)
  }
  if (!isDue) return { ...turn, waitMs: Math.min(turn.dueAtMs - Date.now(), turn.intervalMs) }
  const hasAccounts = customers.some((one) => one.replication?.backup?.firstAccountAtMs)
  // Otherwise a start on a new machine, just before its restore, would make the newest backup.
  if (backups.length === 0 && !hasAccounts && !(await hasGoods(cluster))) return notYet
  const taken = await takeBackup({ ...given, store, marketplace }, { isAutomatic: true })
  const { takenAtMs, tookMs, problems } = taken
  await writeNote(store, name, { takenAtMs, tookMs })
  const intervalMs = intervalAfter(tookMs, config.intervalMs)
  return { intervalMs, tookMs, problem: problems[0], waitMs: intervalMs - tookMs }
}

/** Businesses can fill a marketplace through the portals, without any account. */
async function hasGoods(cluster: Cluster): Promise<boolean> {
  const [customers, ...products] = callAllGroups(cluster)
  try {
    const targets = await Promise.all(products.map((group) => group.describeTarget('')))
    return targets.some(({ isEmpty }) => !isEmpty)
  } finally {
    for (const group of [customers, ...products]) group?.close()
  }
}
