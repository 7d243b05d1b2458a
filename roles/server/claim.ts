/**
 * The right to do a kind of work, such as sending mails. The customers group gives it to one
 * server at a time.
 */
import { randomUUID } from 'node:crypto'
import { pause } from '../../platform/abort.ts'

/** Group time moves in steps of this size. So whatever waits for it can end this much sooner. */
export const GROUP_TIME_STEP_MS = 5_000
const CLAIM_MS = 15_000
/** Less what group time can be behind, less a second to be safe. */
const SURE_FOR_MS = CLAIM_MS - GROUP_TIME_STEP_MS - 1_000
const RENEW_EVERY_MS = 2_000

export type Claim = {
  /** By the clock, so it is right after a pause of this process, too. */
  isHeld(): boolean
  /** Lets another server take over at once. Never rejects: the claim also ends by itself. */
  end(): Promise<void>
}

/** Rejects with STALE_CLAIM if another server has it. Renews it until it ends or runs out. */
export async function takeClaim(
  claim: (holder: string, claimMs: number) => Promise<unknown>,
): Promise<Claim> {
  // New each time, so that an earlier claim's late end cannot end this one.
  const holder = randomUUID()
  const ended = new AbortController()
  let sureUntilMs = 0
  const isHeld = (): boolean => !ended.signal.aborted && performance.now() < sureUntilMs
  const ask = async (): Promise<void> => {
    const askedAtMs = performance.now()
    await claim(holder, CLAIM_MS)
    // After a gap, another server may have done the work that this one has listed.
    if (sureUntilMs === 0 || isHeld()) sureUntilMs = askedAtMs + SURE_FOR_MS
  }
  const keepRenewing = async (): Promise<void> => {
    for (;;) {
      await pause(RENEW_EVERY_MS, ended.signal)
      if (!isHeld()) return
      await ask().catch(() => undefined)
    }
  }
  await ask()
  const renewing = keepRenewing()
  return {
    isHeld,
    async end() {
      ended.abort()
      await renewing
      await claim(holder, 0).catch(() => undefined)
    },
  }
}
