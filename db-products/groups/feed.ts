/**
 * The feeds of several products groups as one. Its cursor has a position for each group. The
 * changes of one group keep their order, but the groups are not ordered against each other.
 */
import type { Deadline } from '../../common/deadline.ts'
import {
  type FeedClient,
  type FeedQuery,
  fromNow,
  notACursor,
  type Page,
  pageChangesMax,
} from '../../replication/feed/client.ts'
import { isWithinState } from '../../replication/feed/cursor.ts'
import { thoseThatAnswer } from '../ask-groups.ts'
import type { HomeOf } from './homes.ts'

const separator = '~'

/** With `homeOf`, it can read the rows of a single seller. They are all in one group. */
export function mergedFeed(feeds: readonly FeedClient[], homeOf?: HomeOf): FeedClient {
  const first = feeds[0] as FeedClient
  if (feeds.length === 1) return first
  return {
    async read(query, deadline) {
      // The portals keep these in the first group.
      const isFirst = query.kinds?.every((kind) => kind === 'client' || kind === 'order')
      if (isFirst && query.kinds?.length) return await first.read(query, deadline)
      if (query.owner === undefined || homeOf === undefined) return readAll(feeds, query, deadline)
      const home = await homeOf(query.owner, deadline)
      return await (feeds[home - 1] ?? first).read(query, deadline)
    },
    close() {
      for (const feed of feeds) feed.close()
    },
  }
}

async function readAll(
  feeds: readonly FeedClient[],
  query: FeedQuery,
  deadline: Deadline,
): Promise<Page> {
  const given = query.cursor === fromNow ? feeds.map(() => fromNow) : query.cursor.split(separator)
  if (given.length > feeds.length || (given.length > 1 && given.includes(''))) throw notACursor()
  const limit = Math.ceil((query.limit ?? pageChangesMax) / feeds.length)
  // A group that is newer than the cursor begins with its present state.
  const sources = feeds.map((feed, n) => ({ feed, cursor: given[n] ?? '' }))
  const read = ({ feed, cursor }: (typeof sources)[number], by: { readonly deadline: Deadline }) =>
    feed.read({ ...query, cursor, limit, wait: false }, by.deadline)
  const canSkip =
    !query.withState && sources.every(({ cursor }) => cursor !== '' && cursor !== fromNow)
  const found = await (canSkip
    ? thoseThatAnswer(sources, deadline, read)
    : Promise.all(sources.map((source) => read(source, { deadline }))))
  const pages = sources.map(({ cursor }, n) => found[n] ?? stillAt(cursor))
  if (query.wait && pages.every(({ changes, phase }) => phase === 'CAUGHT_UP' && !changes[0])) {
    const waits = feeds.map(async (feed, n) => {
      const request = { ...query, cursor: pages[n]?.cursor ?? '', limit, withState: false }
      return { n, page: await feed.read(request, deadline) }
    })
    const { n, page } = await Promise.race(waits)
    pages[n] = page
  }
  const isIn = (phase: Page['phase']) => pages.some((page) => page.phase === phase)
  return {
    changes: pages.flatMap(({ changes }) => changes),
    cursor: pages.map(({ cursor }) => cursor).join(separator),
    phase: (['STATE', 'BEHIND'] as const).find(isIn) ?? 'CAUGHT_UP',
    position: pages.reduce((sum, { position }) => sum + position, 0),
  }
}

/** For a group that is down. It must not hold up the changes of the others. */
function stillAt(cursor: string): Page {
  return { changes: [], cursor, phase: isWithinState(cursor) ? 'STATE' : 'BEHIND', position: 0 }
}
