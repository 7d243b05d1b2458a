/**
 * What a refusal leaves in the rows: a mark for the refused entry, and one for its verdict. Both are
 * kept for ever among the results, so they travel with a snapshot and need no table of their own.
 */
import { succeed } from '../../common/errors.ts'
import type { TableSession } from '../../platform/postgres/tables/tables.ts'
import type { EntryId } from '../replicated-log.ts'
import type { VerdictBody } from './group-commands.ts'
import type { GroupTime } from './group-time.ts'
import { resultsTable } from './state-tables.ts'

/** These rows have the effect of an entry that their group has refused. */
export class AppliedRefusedEntry extends Error {
  override readonly name = 'AppliedRefusedEntry'
  readonly entry: EntryId

  constructor(entry: EntryId) {
    super('this replica has applied an entry that its group has refused')
    this.entry = entry
  }
}

const refusedId = ({ index, place }: EntryId): string => `refused/${index}/${place}`

export function noteRefused(entry: EntryId, tables: TableSession, time: GroupTime): void {
  putMark(refusedId(entry), tables, time)
}

/**
 * A replica applies this after the entry that it is about. Every barrier that begins later waits for
 * it, so a replica with other rows stops before it serves them. Throws AppliedRefusedEntry.
 */
export async function applyVerdict(
  verdict: VerdictBody,
  tables: TableSession,
  time: GroupTime,
): Promise<void> {
  const has = async (request_id: string): Promise<boolean> =>
    (await tables.get(resultsTable, { request_id })) !== undefined
  const id = `verdict/${verdict.attempt}`
  if (await has(id)) return
  if (verdict.isRefused && !(await has(refusedId(verdict)))) throw new AppliedRefusedEntry(verdict)
  putMark(id, tables, time)
}

function putMark(request_id: string, tables: TableSession, { unixMs }: GroupTime): void {
  tables.put(resultsTable, {
    request_id,
    fingerprint: '',
    outcome: succeed({}),
    applied_at_ms: unixMs,
    kept_until_ms: Number.MAX_SAFE_INTEGER,
  })
}
