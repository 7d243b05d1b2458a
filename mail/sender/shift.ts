/**
 * What a server does while it has the claim: it lists, sends and settles, until nothing has been
 * due for a while. Each group has a loop of its own, so one that is down holds up no other.
 */
import { setMaxListeners } from 'node:events'
import { unlessAborted } from '../../platform/abort.ts'
import { Backlog } from './backlog.ts'
import type { Claim } from './claim.ts'
import type { Courier } from './courier.ts'
import { Line } from './line.ts'
import type { MailGroup, Ports } from './ports.ts'
import { isOutage, pause } from './timing.ts'

/** A death repeats the mails that were sent within about this time. */
const SETTLE_EVERY_MS = 200
/** Under load, this makes the batches large. */
const LIST_EVERY_MS = 1_000
/** So that a steady trickle of mails does not take and end the claim each time. */
const LINGER_MS = 5_000
/** For the attempts that are running when the shift ends. */
const GRACE_MS = 3_000

type Shift = {
  readonly ports: Ports
  readonly line: Line
  readonly over: AbortSignal
  /** Resolves when no attempt is running any more. */
  readonly drained: Promise<void>
  isBusy(): void
}

/** Never rejects. */
export async function workShift(
  { ports, courier }: { readonly ports: Ports; readonly courier: Courier },
  claim: Claim,
  stopping: AbortSignal,
): Promise<void> {
  const [over, cut] = [new AbortController(), new AbortController()]
  setMaxListeners(0, over.signal, cut.signal)
  const maySend = (): boolean => claim.isHeld() && !over.signal.aborted && !stopping.aborted
  const line = new Line(courier, { maySend, signal: cut.signal })
  let busyAtMs = performance.now()
  const isBusy = (): void => {
    busyAtMs = performance.now()
  }
  const runLine = async (): Promise<void> => {
    while (maySend() && performance.now() - busyAtMs < LINGER_MS) {
      line.advance()
      if (!line.isEmpty) isBusy()
      await pause(SETTLE_EVERY_MS, stopping)
    }
    over.abort()
    await Promise.race([line.drain(), pause(GRACE_MS, cut.signal)])
    cut.abort()
  }
  const shift: Shift = { ports, line, over: over.signal, drained: runLine(), isBusy }
  await Promise.all(ports.groups.map((group) => serveGroup(group, shift)))
}

async function serveGroup(group: MailGroup, shift: Shift): Promise<void> {
  const { ports, line, over } = shift
  const backlog = new Backlog(group, ports)
  const report = (error: unknown): void => {
    if (isOutage(error) || error === over.reason) return
    ports.events.failed(`the mails of ${group.name} cannot be read or settled`, error)
  }
  let listAtMs = 0
  let hasMore = false
  while (!over.aborted) {
    try {
      const hasSettled = await backlog.settle()
      if (performance.now() >= listAtMs || (hasMore && hasSettled)) {
        listAtMs = performance.now() + LIST_EVERY_MS
        const page = await unlessAborted(backlog.read(), over)
        hasMore = page.hasMore
        line.add(page.fresh, backlog)
      }
      if (backlog.size > 0) shift.isBusy()
      await pause(SETTLE_EVERY_MS, over)
    } catch (error) {
      report(error)
      line.withdraw(backlog)
      await pause(LIST_EVERY_MS, over)
    }
  }
  await shift.drained
  await backlog.settle().catch(report)
}
