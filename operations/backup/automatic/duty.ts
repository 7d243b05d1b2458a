/** Takes backups in the background, whenever operations/backup/automatic/schedule.ts says that one is due. */
import { randomInt } from 'node:crypto'
import { isDeepStrictEqual } from 'node:util'
import type { BackupsConfig } from '../../cluster/config/backups.ts'
import { marketplaceIdOf } from './marketplace.ts'
import { beginRemembering, listUnlessMissing, MissingDisk, rememberAsUsed } from './missing-disk.ts'
import { intervalAfter, nextTurn, retryAfterMs, type Turn } from './schedule.ts'
import { saveBackupsState } from '../../cluster/status/backups-state.ts'
import { noteName, readNotes, writeNote } from '../store/machines.ts'
import { backupsAmong } from '../store/names.ts'
import { openStore } from '../store/open.ts'
import type { Cluster } from '../../cluster/cluster.ts'
import { readStatus } from '../../cluster/status/status.ts'
import { messageOf } from '../../../common/errors.ts'
import { pause, unlessAborted } from '../../../platform/abort.ts'
import { hideSecrets } from '../../../platform/secrets/hide.ts'
import { say } from '../../../roles/cli/output.ts'
import { callAllGroups } from '../group-calls.ts'
import { isStoredWithData, type Job, takeBackup } from './take.ts'

/** How often it looks whether the settings have changed. */
const POLL_MS = 2_000
/** While the marketplace has no data or takes no writes, or the disk for backups is missing. */
const NOT_YET_MS = 30_000

type Round = Pick<Turn, 'intervalMs' | 'tookMs'> & {
  readonly waitMs: number
  readonly problem?: string | undefined
}

type Setting = Omit<Job, 'marketplace'>

/** Runs the duty `backups`. With other settings for them, it ends, and is then started again. */
export async function makeBackups(current: () => Cluster, signal: AbortSignal): Promise<void> {
  const { backups: config, dataDir } = current().config
  if (config === undefined) return
  const isCurrent = (): boolean =>
    !signal.aborted && isDeepStrictEqual(current().config.backups, config)
  const store = openStore(config.store, signal)
  beginRemembering({ cluster: current(), config, store })
  const hesitation = randomInt(1_000) / 1_000
  let failures = 0
  let last = notYet(config)
  while (isCurrent()) {
    const setting = { cluster: current(), config, store, signal }
    const before = last
    try {
      // A share that hangs does not follow the signal, and must not keep Agora from stopping.
      const round = await unlessAborted(doRound(setting, hesitation), signal)
      if (round !== undefined) failures = 0
      last = round ?? { ...before, waitMs: notYet(config).waitMs }
    } catch (error) {
      if (signal.aborted) return
      failures += 1
      const problem = `The last backup has failed. ${hideSecrets(messageOf(error))}`
      const waitMs =
        error instanceof MissingDisk
          ? notYet(config).waitMs
          : retryAfterMs(failures, before.intervalMs)
      last = { ...before, problem, waitMs }
    }
    const { waitMs, ...state } = last
    if (state.problem !== before.problem) say(state.problem ?? 'Backups work again.')
    const isOnDataDisk = await unlessAborted(isStoredWithData(setting), signal)
    saveBackupsState(dataDir, { ...state, configuredMs: config.intervalMs, isOnDataDisk })
    const endAtMs = performance.now() + waitMs
    while (isCurrent() && performance.now() < endAtMs) {
      await pause(Math.min(POLL_MS, endAtMs - performance.now()), signal)
    }
  }
}

function notYet({ intervalMs }: BackupsConfig): Round {
  return { intervalMs, tookMs: 0, waitMs: Math.min(NOT_YET_MS, intervalMs) }
}

/** Undefined: the customers group takes no writes, so nothing is known but what was before. */
async function doRound(setting: Setting, hesitation: number): Promise<Round | undefined> {
  const { cluster, config, store } = setting
  // First, so that a wrong store shows before there is anything to lose.
  const files = await listUnlessMissing(setting)
  const customers = await readStatus(cluster, 'customers')
  const marketplace = marketplaceIdOf(customers)
  if (marketplace === undefined) return undefined
  const name = noteName(marketplace, cluster.directory.path)
  const notes = await readNotes(store, files, marketplace)
  const backups = backupsAmong(files).filter((one) => one.marketplace === marketplace)
  const machine = { name, intervalMs: config.intervalMs, hesitation }
  const { dueAtMs, ...turn } = nextTurn({ backups, notes, nowMs: Date.now() }, machine)
  const own = notes.find((note) => note.name === name)
  const isDue = dueAtMs <= Date.now()
  if (own === undefined || (!isDue && Math.abs(Date.now() - own.writtenAtMs) >= turn.intervalMs)) {
    await writeNote(store, name, own?.last)
  }
  await rememberAsUsed(setting)
  if (!isDue) return { ...turn, waitMs: Math.min(dueAtMs - Date.now(), turn.intervalMs) }
  const hasAccounts = customers.some((one) => one.replication?.backup?.firstAccountAtMs)
  // Otherwise a start on a new machine, just before its restore, would make the newest backup.
  if (backups.length === 0 && !hasAccounts && !(await hasGoods(cluster))) return notYet(config)
  const taken = await takeBackup({ ...setting, marketplace }, { isAutomatic: true })
  const { takenAtMs, tookMs, problems } = taken
  const ofNote = await writeNote(store, name, { takenAtMs, tookMs }).then(
    () => undefined,
    (error) => `The backup is stored, but not the note of this machine. ${messageOf(error)}`,
  )
  const intervalMs = intervalAfter(tookMs, config.intervalMs)
  return { intervalMs, tookMs, problem: problems[0] ?? ofNote, waitMs: intervalMs - tookMs }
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
