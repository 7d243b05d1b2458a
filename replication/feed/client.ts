/** Reads the feed of a group at whichever replica answers: page by page, or on and on. */
import { setTimeout as sleep } from 'node:timers/promises'
import type { Deadline } from '../../common/deadline.ts'
import { AppError, isRetryable } from '../../common/errors.ts'
import { loadService } from '../../platform/rpc/proto.ts'
import { createGroupClient, type GroupClientOptions } from '../replica/group-client.ts'
import type { GroupFeedDefinition } from './gen/index.ts'
import type { Page } from './page.ts'

export { fromNow, notACursor } from './cursor.ts'
export type { Change, Page } from './page.ts'

export const feedProto = 'replication/feed/feed.proto'
export const pageChangesMax = 1_000
/** How long a replica waits for a change before it answers with an empty page. */
export const waitMs = 2_000

export function feedDefinition(): GroupFeedDefinition {
  return loadService<GroupFeedDefinition>(feedProto, 'agora.feed.v1.GroupFeed')
}

export type FeedQuery = {
  /** Empty: the present state first. */
  readonly cursor: string
  /** Default: all. */
  readonly kinds?: readonly string[]
  /** Only the rows of this account. */
  readonly owner?: number
  /** Goes on from the cursor, and sends the present state once more. */
  readonly withState?: boolean
  /** 0: only a cursor. */
  readonly limit?: number
  /** Whether to wait up to two seconds if there is nothing new. */
  readonly wait?: boolean
}

export type FeedClient = {
  /** Rejects with an AppError. CURSOR_EXPIRED: begin again without a cursor. */
  read(query: FeedQuery, deadline: Deadline): Promise<Page>
  close(): void
}

/** It has connections of its own, so that large pages hold up no other call. */
export function createFeedClient(group: string, options: GroupClientOptions): FeedClient {
  const client = createGroupClient(feedDefinition(), { ...options, group, longPollMs: waitMs })
  return {
    async read({ kinds = [], limit = pageChangesMax, ...query }, deadline) {
      const read = query.owner === undefined ? client.read : client.readOwn
      // Replicas send no enum value that is unspecified.
      return (await read({ ...query, kinds: [...kinds], limit }, { deadline })) as Page
    },
    close: () => client.close(),
  }
}

export type FollowOptions = Pick<FeedQuery, 'cursor' | 'kinds' | 'owner'> & {
  readonly signal: AbortSignal
  /** No replica has answered for a while. Reading goes on afterwards. Default: throw the error. */
  readonly onProblem?: ((error: AppError) => void) | undefined
}

const callTimeoutMs = 10_000
const retryAfterMs = 500
/** A reader that has caught up gets what has happened in this time as one page. */
const changesEveryMs = 100
/** While people write, the present state comes this slowly, so that it leaves them time. */
const stateEveryMs = 250

/**
 * Yields page after page until `signal` is aborted, at least one every two seconds while the group
 * works. It reads the next one only when asked, so a slow reader fills no queue. Throws an AppError
 * that a retry cannot fix, such as CURSOR_EXPIRED.
 */
export async function* follow(
  feed: Pick<FeedClient, 'read'>,
  { signal, onProblem, ...query }: FollowOptions,
): AsyncGenerator<Page, void> {
  let before: Page | undefined
  while (!signal.aborted) {
    const startedAtMs = performance.now()
    // The reader learns at once that it has caught up.
    const wait = before?.phase === 'CAUGHT_UP'
    const request = { ...query, cursor: before?.cursor ?? query.cursor, wait }
    const page = await feed
      .read(request, { atUnixMs: Date.now() + callTimeoutMs })
      .catch((error) => {
        if (signal.aborted) return
        if (!(onProblem && error instanceof AppError && isRetryable(error))) throw error
        onProblem(error)
      })
    if (signal.aborted) return
    if (page) yield page
    const leftMs = page ? startedAtMs + paceMs(page, before) - performance.now() : retryAfterMs
    if (leftMs > 0) await sleep(leftMs, undefined, { signal }).catch(() => undefined)
    before = page || before
  }
}

/** How long after the call for this page the next one begins. */
function paceMs({ phase, position }: Page, before: Page | undefined): number {
  if (phase === 'CAUGHT_UP') return changesEveryMs
  const written = position - (before?.position ?? position)
  // If changes fill much of each page, the reader needs all its speed to keep up with them.
  return phase === 'STATE' && written > 0 && written < pageChangesMax / 2 ? stateEveryMs : 0
}
