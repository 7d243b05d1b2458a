/**
 * Sends the mails that are due (docs/internals/decisions/0052). The buyer servers take turns to
 * look for some. One that finds any takes the claim, and sends until none is left.
 */
import { setMaxListeners } from 'node:events'
import { AppError } from '../../../common/errors.ts'
import { pause, unlessAborted } from '../../../platform/abort.ts'
import { takeClaim } from '../../../roles/server/claim.ts'
import { Deliverer } from './deliverer.ts'
import type { MailGroup, Ports } from './ports.ts'
import { sendWhileClaimed } from './batches.ts'
import { isOutage } from './timing.ts'

/** Of all servers together. */
const LOOK_EVERY_MS = 1_000
/** After a group has not answered, or another server has the claim. Asking for that is a write. */
const LOOK_AGAIN_MS = 3_000

/** Which of the buyer servers this is. */
export type Turn = { readonly index: number; readonly count: number }

export type Sender = {
  /** Finishes or cuts the attempts that are running, settles them, and ends the claim. */
  stop(): Promise<void>
}

export function startSender(ports: Ports, turn: Turn): Sender {
  const stopping = new AbortController()
  const { signal } = stopping
  setMaxListeners(0, signal)
  const deliverer = new Deliverer(ports)
  let sending: Promise<void> | undefined

  async function work(): Promise<void> {
    const claim = await takeClaim(ports.claim)
    await sendWhileClaimed({ ports, deliverer }, claim, signal)
    await claim.end()
  }

  async function look(group: MailGroup): Promise<void> {
    const { count } = await unlessAborted(group.list({ limit: 1, local: true }), signal)
    ports.events.due(group.name, count)
    if (count === 0) return
    sending ??= work().finally(() => {
      sending = undefined
    })
    await sending
  }

  async function watch(group: MailGroup): Promise<void> {
    for (;;) {
      await pause(untilTurnMs(turn), signal)
      if (signal.aborted) return
      try {
        await (sending ?? look(group))
      } catch (error) {
        const isTaken = error instanceof AppError && error.code === 'STALE_CLAIM'
        const isUsual = isTaken || isOutage(error) || signal.aborted
        if (!isUsual) ports.events.failed(`the mails of ${group.name} cannot be sent`, error)
        await pause(LOOK_AGAIN_MS, signal)
      }
    }
  }

  const watching = Promise.all(ports.groups.map(watch))
  return {
    async stop() {
      stopping.abort()
      await watching
    },
  }
}

/** By the wall clock, which the servers roughly share. */
function untilTurnMs({ index, count }: Turn): number {
  const roundMs = count * LOOK_EVERY_MS
  const leftMs = roundMs - ((Date.now() - index * LOOK_EVERY_MS) % roundMs)
  // A timer can fire a little before its turn.
  return leftMs < LOOK_EVERY_MS / 10 ? leftMs + roundMs : leftMs
}
