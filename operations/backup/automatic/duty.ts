/**
 * The duty `backups`. It takes a backup when schedule.ts says that one is due, and when the changes
 * cannot follow the last one. Between the backups, it sends changes and pictures into the
 * repository.
 */
import { randomInt } from 'node:crypto'
import { isDeepStrictEqual } from 'node:util'
import { backoff } from '../../../common/backoff.ts'
import { messageOf } from '../../../common/errors.ts'
import { anySignal, pause, unlessAborted } from '../../../platform/abort.ts'
import { closingAll } from '../../../platform/closing.ts'
import { hideSecrets } from '../../../platform/secrets/hide.ts'
import { say } from '../../../roles/cli/output.ts'
import type { Cluster } from '../../cluster/cluster.ts'
import type { BackupsConfig } from '../../cluster/config/backups.ts'
import { type BackupsState, saveBackupsState } from '../../cluster/status/backups-state.ts'
import { readStatus } from '../../cluster/status/status.ts'
import { withParts } from '../changes/parts.ts'
import { sendChanges, type Sending } from '../changes/send.ts'
import type { Look } from '../changes/sender.ts'
import { callAllGroups } from '../group-calls.ts'
import { followPictures } from '../pictures/follow.ts'
import { noteName, readNotes, writeNote } from '../repository/machines.ts'
import { backupsAmong } from '../repository/names.ts'
import { openRepository } from '../repository/open.ts'
import { marketplaceIdOf } from './marketplace.ts'
import { beginRemembering, listUnlessMissing, rememberAsUsed } from './missing-disk.ts'
import { intervalAfter, nextTurn, retryAfterMs, type Turn } from './schedule.ts'
import { isStoredWithData, type Job, takeBackup } from './take.ts'

/** How often it looks whether the settings have changed. */
const POLL_MS = 2_000
/** While the marketplace has no data or takes no writes, or the repository cannot be read. */
const NOT_YET_MS = 30_000
/** How often it looks whether the changes need a new backup, and how soon one is tried again. */
const WISH_POLL_MS = 1_000
const wanted = { first: 5_000, max: 3_600_000 }

type Round = Pick<Turn, 'intervalMs' | 'tookMs'> & {
  readonly waitMs: number
  readonly problem?: string | undefined
}

type Setting = Omit<Job, 'marketplace'>

type Duty = Omit<Beside, 'wantBackup'> &
  Pick<Job, 'repository'> & { readonly wish: { isWanted: boolean } }

/** Such a try has not paused the marketplace, so the next may follow soon. */
class RepositoryIsAway extends Error {}

/** Runs the duty `backups`. With other settings for them, it ends, and is then started again. */
export async function makeBackups(current: () => Cluster, stop: AbortSignal): Promise<void> {
  const { backups: config, dataDir } = current().config
  if (config === undefined) return
  const outdated = new AbortController()
  const watch = setInterval(() => {
    if (!isDeepStrictEqual(current().config.backups, config)) outdated.abort()
  }, POLL_MS)
  const signal = anySignal(stop, outdated.signal)
  const repository = openRepository(config.repository, signal)
  beginRemembering({ cluster: current(), config, repository })
  const { intervalMs } = config
  const times = { configuredMs: intervalMs, intervalMs, tookMs: 0 }
  let state: BackupsState = { ...times, isOnDataDisk: false }
  const report = (news: Partial<BackupsState>): void => {
    const [before, now] = [state, { ...state, ...news }]
    state = now
    if (now.problem !== before.problem) say(now.problem ?? 'Backups work again.')
    if (Boolean(now.changesProblem) !== Boolean(before.changesProblem)) {
      say(now.changesProblem ?? 'Changes are stored again.')
    }
    if (JSON.stringify(now) !== JSON.stringify(before)) saveBackupsState(dataDir, now)
  }
  saveBackupsState(dataDir, state)
  const wish = { isWanted: false }
  const wantBackup = (): void => {
    wish.isWanted = true
  }
  const duty = { cluster: current, config, hesitation: randomInt(1_000) / 1_000, signal, report }
  const following = followBackups({ ...duty, wantBackup })
  try {
    await takeInTurn({ ...duty, repository, wish })
  } finally {
    clearInterval(watch)
    outdated.abort()
    await following
  }
}

type Beside = Pick<Sending, 'cluster' | 'config' | 'hesitation' | 'signal'> & {
  readonly report: (state: Partial<BackupsState>) => void
  /** Called every few seconds while no changes can follow the last backup. */
  readonly wantBackup: () => void
}

type Pictures = {
  readonly marketplace: string
  readonly stop: AbortController
  readonly ended: Promise<void>
}

/**
 * Sends the changes, and also the pictures while it is this machine's turn. Resolves when `signal`
 * is aborted and the last changes are sent.
 */
async function followBackups(beside: Beside): Promise<void> {
  const { cluster, config, signal, report, wantBackup } = beside
  const products = new ProductsChanges()
  let pictures: Pictures | undefined
  const startPictures = (marketplace: string): Pictures => {
    const stop = new AbortController()
    const own = anySignal(signal, stop.signal)
    const ended = followPictures({
      ...{ cluster, config, marketplace, signal: own },
      repository: openRepository(config.repository, own),
      changed: () => products.next(),
      report: (picturesProblem, picturesWaiting) => report({ picturesProblem, picturesWaiting }),
    })
    return { marketplace, stop, ended }
  }
  const onLook: Sending['onLook'] = (look, marketplace) => {
    if (!look.canGoOn) wantBackup()
    products.see(look)
    if (pictures !== undefined && (!look.isOwnTurn || pictures.marketplace !== marketplace)) {
      pictures.stop.abort()
      pictures = undefined
      report({ picturesProblem: undefined, picturesWaiting: undefined })
    }
    if (look.isOwnTurn && look.head !== undefined) pictures ??= startPictures(marketplace)
  }
  await sendChanges({
    ...beside,
    onLook,
    onProblem: (problem) => report({ changesProblem: problem }),
  })
  await pictures?.ended
}

/**
 * Wakes the follower of pictures when a products group has changed, because that may be an upload.
 */
class ProductsChanges {
  /** For each group, the position of its last change. */
  readonly #seen = new Map<string, number>()
  #hasChanged = false
  #wake: (() => void) | undefined

  see({ changedAt }: Look): void {
    for (const [part, position] of Object.entries(changedAt)) {
      if (!part.startsWith('products') || position <= (this.#seen.get(part) ?? 0)) continue
      this.#seen.set(part, position)
      this.#hasChanged = true
    }
    if (this.#hasChanged) this.#wake?.()
  }

  /** Resolves when a group has changed since it last did. */
  async next(): Promise<void> {
    if (!this.#hasChanged) {
      await new Promise<void>((resolve) => {
        this.#wake = resolve
      })
    }
    this.#hasChanged = false
  }
}

async function takeInTurn(duty: Duty): Promise<void> {
  const { config, repository, signal, wish, report } = duty
  let failures = 0
  let last = notYet(config)
  let isEarly = false
  while (!signal.aborted) {
    const setting = { cluster: duty.cluster(), config, repository, signal }
    try {
      // A share that hangs does not follow the signal, and must not keep Agora from stopping.
      const round = await unlessAborted(doRound(setting, duty.hesitation), signal)
      if (round !== undefined) failures = 0
      last = round ?? { ...last, waitMs: notYet(config).waitMs }
    } catch (error) {
      if (signal.aborted) return
      failures += 1
      const problem = `The last backup has failed. ${hideSecrets(messageOf(error))}`
      const waitMs =
        error instanceof RepositoryIsAway
          ? notYet(config).waitMs
          : retryAfterMs(failures, last.intervalMs)
      last = { ...last, problem, waitMs }
    }
    const { waitMs, intervalMs, tookMs, problem } = last
    const isOnDataDisk = await unlessAborted(isStoredWithData(setting), signal)
    report({ intervalMs, tookMs, problem, isOnDataDisk })
    const endAtMs = performance.now() + waitMs
    // Until a backup is stored, every change is at risk. But each try pauses the marketplace.
    const restMs = isEarly ? intervalAfter(tookMs, 0) - tookMs : 0
    const soonestAtMs = performance.now() + (failures > 0 ? backoff(failures - 1, wanted) : restMs)
    wish.isWanted = false
    while (!signal.aborted && performance.now() < endAtMs) {
      await pause(Math.min(WISH_POLL_MS, endAtMs - performance.now()), signal)
      if (!wish.isWanted || performance.now() < soonestAtMs) continue
      wish.isWanted = false
      const asked = hasData(duty.cluster()).catch(() => false)
      if (await unlessAborted(asked, signal)) break
    }
    isEarly = performance.now() < endAtMs
  }
}

function notYet({ intervalMs }: BackupsConfig): Round {
  return { intervalMs, tookMs: 0, waitMs: Math.min(NOT_YET_MS, intervalMs) }
}

/** Undefined: the customers group takes no writes, so nothing is known but what was before. */
async function doRound(setting: Setting, hesitation: number): Promise<Round | undefined> {
  const { cluster, config, repository } = setting
  // First, so that a wrong repository shows before there is anything to lose.
  const files = await listUnlessMissing(setting).catch((cause: unknown) => {
    throw new RepositoryIsAway(messageOf(cause), { cause })
  })
  const customers = await readStatus(cluster, 'customers')
  const marketplace = marketplaceIdOf(customers)
  if (marketplace === undefined) return undefined
  const name = noteName(marketplace, cluster.directory.path)
  const notes = await readNotes(repository, files, marketplace)
  const backups = backupsAmong(files).filter((one) => one.marketplace === marketplace)
  const machine = { name, intervalMs: config.intervalMs, hesitation }
  const { dueAtMs, ...turn } = nextTurn({ backups, notes, nowMs: Date.now() }, machine)
  const own = notes.find((note) => note.name === name)
  const isDue = dueAtMs <= Date.now() || (await needsStream(cluster))
  if (own === undefined || (!isDue && Math.abs(Date.now() - own.writtenAtMs) >= turn.intervalMs)) {
    await writeNote(repository, name, own?.last)
  }
  await rememberAsUsed(setting)
  if (!isDue) return { ...turn, waitMs: Math.min(dueAtMs - Date.now(), turn.intervalMs) }
  // Otherwise a start on a new machine, just before its restore, would make the newest backup.
  if (backups.length === 0 && !(await hasData(cluster))) return notYet(config)
  const taken = await takeBackup({ ...setting, marketplace }, { isAutomatic: true })
  const { takenAtMs, tookMs, problems } = taken
  const ofNote = await writeNote(repository, name, { takenAtMs, tookMs }).then(
    () => undefined,
    (error) => `The backup is stored, but not the note of this machine. ${messageOf(error)}`,
  )
  const intervalMs = intervalAfter(tookMs, config.intervalMs)
  return { intervalMs, tookMs, problem: problems[0] ?? ofNote, waitMs: intervalMs - tookMs }
}

/** False also if a part does not answer, because a backup would fail then. */
function needsStream(cluster: Cluster): Promise<boolean> {
  return withParts(cluster, (parts) => parts.survey()).then(
    ({ canGoOn }) => !canGoOn,
    () => false,
  )
}

/** Businesses can fill a marketplace through the portals, without any account. */
async function hasData(cluster: Cluster): Promise<boolean> {
  const members = await readStatus(cluster, 'customers')
  if (members.some((one) => one.replication?.backup?.firstAccountAtMs)) return true
  using groups = closingAll(callAllGroups(cluster))
  const [, ...products] = groups
  const targets = await Promise.all(products.map((group) => group.describeTarget('')))
  return targets.some(({ isEmpty }) => !isEmpty)
}
