/**
 * What the audit log says about the file of a run. Fetching the file and cancelling a payout each
 * enter the audit log first, and then read the other entries. So if two operators act at once, the
 * later one always learns of the earlier.
 */
import { DAY_MS } from '../../../common/time.ts'
import type { PayoutRun__Output } from '../../../db-products/api.ts'
import { PAGE_LIMIT_MAX } from '../../../roles/api/fields.ts'
import { timeOf } from '../../../roles/server/wire.ts'
import type { FetchBody } from '../../api/money/bodies.ts'
import type { OfficeCall } from '../office.ts'

/** These names are stored in the audit log, so they must never change. */
export const fetching = 'fetch file for bank'
export const cancelling = 'cancel payout'

/** Both include what was begun, and may or may not have been done. */
export type History = {
  /** Newest first. */
  readonly fetches: FetchBody[]
  /** By the serial of a fetch: that of the earlier one which its operator has confirmed. */
  readonly confirmed: ReadonlyMap<number, number>
  /** The ids of payouts. */
  readonly cancelled: ReadonlySet<string>
}

/** For the entry of a fetch. `readHistory` reads it back. */
export const noteOfFetch = (lastFetch: number | undefined): string =>
  lastFetch === undefined ? '' : `again, after entry ${lastFetch}`

/** With `beforeSerial`: only up to that entry. */
export async function readHistory(
  call: OfficeCall,
  run: Pick<PayoutRun__Output, 'id' | 'madeAtMs'>,
  beforeSerial?: number,
): Promise<History> {
  const history = {
    fetches: [] as FetchBody[],
    confirmed: new Map<number, number>(),
    cancelled: new Set<string>(),
  }
  // The audit log has the time of another group than the run.
  const sinceMs = run.madeAtMs - DAY_MS
  let cursor = String(beforeSerial ?? '')
  do {
    const request = { context: {}, cursor, limit: PAGE_LIMIT_MAX }
    const { actions, nextCursor } = await call.office.customers.listActions(
      request,
      call.withDeadline(),
    )
    for (const { action, subject, serial, atMs, operator, note } of actions) {
      const [, id = ''] = subject.split(' ')
      if (action === cancelling) history.cancelled.add(id)
      if (action === fetching && id === run.id) {
        history.fetches.push({ serial, at: timeOf(atMs), operator: operator || null })
        history.confirmed.set(serial, Number(/\d+$/.exec(note)?.[0] ?? 0))
      }
    }
    cursor = actions.some(({ atMs }) => atMs < sinceMs) ? '' : nextCursor
  } while (cursor !== '')
  return history
}

const NAMED_MAX = 5

/** A sentence. `fetches` is not empty. */
export function fetchesText(runId: string, fetches: readonly FetchBody[]): string {
  const named = fetches.slice(0, NAMED_MAX).map(({ operator, at }) => {
    const who = operator === null ? 'on the command line' : `by ${operator}`
    return `${who} at ${at.slice(0, 16).replace('T', ' ')} UTC`
  })
  const more = fetches.length > NAMED_MAX ? ', and earlier' : ''
  return `The file of run ${runId} was fetched ${named.join(', ')}${more}.`
}
