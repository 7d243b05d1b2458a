/**
 * Has the groups remove the metadata of pictures that earlier releases have stored. Each group
 * knows how far it is (replication/pictures/check.ts), so any buyer server can carry on.
 */
import { type Deadline, unlessUpgrading } from '../../common/deadline.ts'
import { AppError, isRetryable } from '../../common/errors.ts'
import { pause } from '../../platform/abort.ts'
import { type Customers, unkeyedContext } from '../../roles/server/groups.ts'
import type { ShopProcess } from '../../roles/server/process.ts'
import { RECOVERY_INTERVAL_MS } from '../../purchases/timing.ts'

type Group = Pick<Customers, 'checkPicturePage' | 'cleanPicture' | 'endPicturePage'>
type Turn = { readonly index: number; readonly count: number }

const CALL_TIMEOUT_MS = 30_000
/** With this pause after each page, the work takes a third of the time. */
const PAUSE_PER_PAGE_TIME = 2
const PAUSE_MAX_MS = 1_000
/** Once a group is done, servers ask so many times less often, to learn of new work. */
const TURNS_WHEN_DONE = 4

const withDeadline = (): { readonly deadline: Deadline } => ({
  deadline: unlessUpgrading({ atUnixMs: Date.now() + CALL_TIMEOUT_MS }),
})

type Cleaning = {
  /** What an earlier call has resolved with. */
  readonly doneAtRestore?: number | undefined
  readonly signal: AbortSignal
  readonly onCleaned: (owner: string) => void
}

/** Resolves with the group's latest restore when it is done. Undefined: another server is at it. */
export async function cleanGroup(
  group: Group,
  { doneAtRestore, signal, onCleaned }: Cleaning,
): Promise<number | undefined> {
  // What one replica knows is enough to learn of a restore, or that a pass must be repeated.
  const known =
    doneAtRestore === undefined ? undefined : { context: { local: true }, doneAtRestore }
  if (known && (await group.checkPicturePage(known, withDeadline())).isDone) return doneAtRestore
  while (!signal.aborted) {
    const startedAtMs = performance.now()
    const page = await group.checkPicturePage({ context: {} }, withDeadline())
    if (page.isDone) return page.restore
    for (const picture of page.found) {
      const request = { context: unkeyedContext(), ...picture }
      if ((await group.cleanPicture(request, withDeadline())).isReplaced) onCleaned(picture.owner)
    }
    const { after, next, hasMissing } = page
    const end = { context: unkeyedContext(), after, next, hasMissing }
    if (!(await group.endPicturePage(end, withDeadline())).isNoted) break
    const pageMs = performance.now() - startedAtMs
    await pause(Math.min(PAUSE_PER_PAGE_TIME * pageMs, PAUSE_MAX_MS), signal)
  }
  return undefined
}

/** Runs until `signal` is aborted. Never rejects. */
export async function cleanOldPictures(
  { groups, productGroups, logger }: Pick<ShopProcess, 'groups' | 'productGroups' | 'logger'>,
  { index, count }: Turn,
  signal: AbortSignal,
): Promise<void> {
  const onCleaned = (owner: string): void =>
    logger.info({ owner }, 'a stored picture has lost its metadata')
  const onError = (error: unknown): undefined => {
    const willPass = signal.aborted || (error instanceof AppError && isRetryable(error))
    if (!willPass) logger.error({ err: error }, 'stored pictures cannot be cleaned')
  }
  const watch = async (group: Group): Promise<void> => {
    let doneAtRestore: number | undefined
    while (!signal.aborted) {
      const cleaning = cleanGroup(group, { doneAtRestore, signal, onCleaned })
      doneAtRestore = (await cleaning.catch(onError)) ?? doneAtRestore
      // At a moment when the recovery asks, too, so that an idle group wakes only once.
      const turnMs = RECOVERY_INTERVAL_MS * (doneAtRestore === undefined ? 1 : TURNS_WHEN_DONE)
      const roundMs = count * turnMs
      await pause(roundMs - ((Date.now() - index * turnMs) % roundMs), signal)
    }
  }
  await Promise.all([groups.customers, ...productGroups].map(watch))
}
