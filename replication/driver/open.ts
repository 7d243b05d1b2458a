/** Starts a driver after a restart, or for the first time. */
import { AppError } from '../../common/errors.ts'
import type { StoredEntry } from '../protocol.ts'
import type { LogIndex } from '../replicated-log.ts'
import { Driver } from './driver.ts'
import { emptyWrite } from './log-writer.ts'
import type { OpenDriverOptions } from './options.ts'

/**
 * Starts a driver from what a replica's storage and database hold. Log entries above the applied
 * position are applied only when the core delivers them again, because it must first find out
 * whether the group has agreed on them. Throws AppError INTERNAL if log and database do not fit
 * together.
 */
export async function openDriver<C, R, M>(
  options: OpenDriverOptions<C, R, M>,
): Promise<Driver<C, R, M>> {
  const { storage, stateMachine, createCore } = options
  const { meta, entries } = await storage.load()
  const applied = await stateMachine.position()
  requireContiguous(entries, applied.index)
  // The core relies on the applied position being durable. But if only this process has crashed,
  // the last commits may still be in PostgreSQL's memory.
  await storage.write(emptyWrite)
  const core = createCore({ meta, entries, applied })
  return new Driver({ ...options, core, appliedIndex: applied.index })
}

function requireContiguous(entries: readonly StoredEntry[], applied: LogIndex): void {
  const first = entries[0]?.index
  if (first !== undefined && first > applied + 1) {
    const gap = `The log begins at ${first}, but the database has applied only ${applied}`
    const advice =
      'The entries between are lost. Wipe this replica, so that it fetches the data from the other ' +
      'members (docs/operating/members.md#replacing-a-lost-disk)'
    throw new AppError('INTERNAL', { message: `${gap}. ${advice}.` })
  }
  for (let place = 1; place < entries.length; place += 1) {
    const [before, after] = [entries[place - 1]?.index ?? 0, entries[place]?.index]
    if (after === before + 1) continue
    const message = `The log is damaged: entry ${before} is followed by entry ${after}.`
    throw new AppError('INTERNAL', { message })
  }
}
