/**
 * Every buyer server looks for accounts to erase. Each step can be repeated, so they need no claim.
 * They take turns by the clock, so that they seldom do the same work.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { AppError, isRetryable } from '../../common/errors.ts'
import type { ShopProcess } from '../../roles/server/process.ts'
import { RECOVERY_INTERVAL_MS } from '../purchase/timing.ts'
import { createEraser } from './erase.ts'

type Turn = { readonly index: number; readonly servers: number }

/** PURCHASE_IN_PROGRESS: a refund has just been opened. */
const willPass = (error: unknown): boolean =>
  error instanceof AppError && (isRetryable(error) || error.code === 'PURCHASE_IN_PROGRESS')

/** Runs until `signal` is aborted. Never rejects. */
export async function eraseDeletedAccounts(
  { groups, productGroups, logger }: Pick<ShopProcess, 'groups' | 'productGroups' | 'logger'>,
  { index, servers }: Turn,
  signal: AbortSignal,
): Promise<void> {
  const onError = (error: unknown): void => {
    if (!signal.aborted && !willPass(error))
      logger.error({ err: error }, 'a deleted account cannot be erased')
  }
  const eraseAll = createEraser({ groups, productGroups, signal, onError })
  // At a moment when the recovery asks, too, so that an idle group wakes only once.
  const roundMs = servers * RECOVERY_INTERVAL_MS
  while (!signal.aborted) {
    const pauseMs = roundMs - ((Date.now() - index * RECOVERY_INTERVAL_MS) % roundMs)
    await sleep(pauseMs, undefined, { signal }).then(eraseAll).catch(onError)
  }
}
