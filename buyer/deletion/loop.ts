/**
 * Every buyer server looks for accounts to erase. Each step can be repeated, so any of them can
 * finish what another has left. They take turns by the clock.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { AppError, isRetryable } from '../../common/errors.ts'
import type { ShopProcess } from '../../roles/server/process.ts'
import { RECOVERY_INTERVAL_MS } from '../../purchases/timing.ts'
import { Eraser } from './erase.ts'

type Turn = { readonly index: number; readonly count: number }

/** PURCHASE_IN_PROGRESS: a refund has just been opened. */
const willPass = (error: unknown): boolean =>
  error instanceof AppError &&
  (isRetryable(error) || ['PURCHASE_IN_PROGRESS', 'STALE_CLAIM'].includes(error.code))

/** Runs until `signal` is aborted. Never rejects. */
export async function eraseDeletedAccounts(
  { groups, productGroups, logger }: Pick<ShopProcess, 'groups' | 'productGroups' | 'logger'>,
  { index, count }: Turn,
  signal: AbortSignal,
): Promise<void> {
  const onError = (error: unknown): void => {
    if (!signal.aborted && !willPass(error))
      logger.error({ err: error }, 'a deleted account cannot be erased')
  }
  const clock = {
    nowMs: () => performance.now(),
    sleep: (durationMs: number) => sleep(durationMs, undefined, { signal }),
  }
  const eraser = new Eraser({ groups, productGroups, signal, clock, onError })
  // At a moment when the recovery asks, too, so that an idle group wakes only once.
  const roundMs = count * RECOVERY_INTERVAL_MS
  while (!signal.aborted) {
    const pauseMs = roundMs - ((Date.now() - index * RECOVERY_INTERVAL_MS) % roundMs)
    await sleep(pauseMs, undefined, { signal })
      .then(() => eraser.round())
      .catch(onError)
  }
}
