/**
 * Sends the mails that are due (docs/internals/decisions/0052). The buyer servers take turns to
 * look for some. One that finds any takes the claim, and sends until none is left.
 */
import { setMaxListeners } from 'node:events'
import { AppError } from '../../../common/errors.ts'
import { pause, unlessAborted } from '../../../platform/abort.ts'
import { type Claim, takeClaim } from '../../../roles/server/claim.ts'
import { Backlog } from './backlog.ts'
import { Deliverer } from './deliverer.ts'
import type { MailGroup, Ports } from './ports.ts'
import { SendQueue } from './queue.ts'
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

// What a server does while it has the claim: it lists, sends and settles, until nothing has been
// due for a while. Each group has a loop of its own, so one that is down holds up no other.

/** A death repeats the mails that were sent within about this time. */
const RECORD_EVERY_MS = 200
/** Under load, this makes the batches large. */
const LIST_EVERY_MS = 1_000
/** So that a steady trickle of mails does not take and end the claim each time. */
const LINGER_MS = 5_000
/** For the attempts that are running when the claim ends. */
const GRACE_MS = 3_000

/** One time of holding the claim. */
type Term = {
  readonly ports: Ports
  readonly queue: SendQueue
  readonly over: AbortSignal
  /** Resolves when no attempt is running any more. */
  readonly drained: Promise<void>
  isBusy(): void
}

/** Never rejects. */
async function sendWhileClaimed(
  { ports, deliverer }: { readonly ports: Ports; readonly deliverer: Deliverer },
  claim: Claim,
  stopping: AbortSignal,
): Promise<void> {
  const [over, cut] = [new AbortController(), new AbortController()]
  setMaxListeners(0, over.signal, cut.signal)
  const maySend = (): boolean => claim.isHeld() && !over.signal.aborted && !stopping.aborted
  const queue = new SendQueue(deliverer, { maySend, signal: cut.signal })
  let busyAtMs = performance.now()
  const isBusy = (): void => {
    busyAtMs = performance.now()
  }
  const runQueue = async (): Promise<void> => {
    while (maySend() && performance.now() - busyAtMs < LINGER_MS) {
      queue.advance()
      if (!queue.isEmpty) isBusy()
      await pause(RECORD_EVERY_MS, stopping)
    }
    over.abort()
    await Promise.race([queue.drain(), pause(GRACE_MS, cut.signal)])
    cut.abort()
  }
  const term: Term = { ports, queue, over: over.signal, drained: runQueue(), isBusy }
  await Promise.all(ports.groups.map((group) => serveGroup(group, term)))
}

async function serveGroup(group: MailGroup, term: Term): Promise<void> {
  const { ports, queue, over } = term
  const backlog = new Backlog(group, ports)
  const report = (error: unknown): void => {
    if (isOutage(error) || error === over.reason) return
    ports.events.failed(`the mails of ${group.name} cannot be read or settled`, error)
  }
  let listAtMs = 0
  let hasMore = false
  while (!over.aborted) {
    try {
      const hasRecorded = await backlog.recordOutcomes()
      if (performance.now() >= listAtMs || (hasMore && hasRecorded)) {
        listAtMs = performance.now() + LIST_EVERY_MS
        const page = await unlessAborted(backlog.read(), over)
        hasMore = page.hasMore
        queue.add(page.fresh, backlog)
        if (hasMore) queue.makeRoom(backlog)
      }
      if (backlog.size > 0) term.isBusy()
      await pause(RECORD_EVERY_MS, over)
    } catch (error) {
      report(error)
      queue.withdraw(backlog)
      await pause(LIST_EVERY_MS, over)
    }
  }
  await term.drained
  await backlog.recordOutcomes().catch(report)
}
