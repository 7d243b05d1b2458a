/** Searches all products groups, and merges their pages into one. */
import type { Deadline } from '../../common/deadline.ts'
import { cursorRefusal, decodeCursors, encodeCursors } from '../cursor.ts'
import type { SearchReply__Output, SearchRequest } from '../gen/index.ts'
import { weigh, type Weighing, weighingFromText, weighingText } from './weighing.ts'
import { orNothing, thoseThatAnswer } from '../ask-groups.ts'
import type { ProductGroup } from '../route.ts'

/** Where a search is in one group. Null: that group has no more. */
type Place = { readonly group: ProductGroup; cursor: string | null }

type Replies = readonly (SearchReply__Output | undefined)[]
type Weighed = { readonly replies: Replies; readonly weighing: Weighing }

type Ask = (
  place: Place,
  weighing: Weighing | undefined,
  options: { readonly deadline: Deadline },
) => Promise<SearchReply__Output>

/**
 * Which words are rare, and which are typing errors, depends on the items of all groups. So the
 * groups first weigh all words alike and count them. Those whose page depends on it are asked again.
 */
async function firstPages(open: readonly Place[], ask: Ask, deadline: Deadline): Promise<Weighed> {
  const first = await thoseThatAnswer(open, deadline, (place, by) => ask(place, undefined, by))
  const counted = first.flatMap((reply) =>
    reply?.counts ? { ...reply.counts, known: reply.knownTerms } : [],
  )
  const weighing = weigh(counted)
  const replies = open.map((place, n) => {
    const reply = first[n]
    if (reply === undefined || (reply.items.length === 0 && !reply.nextCursor)) return reply
    const hasGuessed = reply.knownTerms !== weighing.known || weighing.rarities.length > 1
    return hasGuessed ? orNothing(deadline, (by) => ask(place, weighing, by)) : reply
  })
  return { replies: await Promise.all(replies), weighing }
}

/** An order by price or date has only the best matches of all groups. Some may have none of them. */
function withBestMatches({ replies, weighing }: Weighed): Weighed {
  const scoreOf = (reply: Replies[number]): number => reply?.ranks[0]?.score ?? 0
  const least = Math.max(0, ...replies.map(scoreOf))
  return {
    replies: replies.map((reply) =>
      reply && scoreOf(reply) < least ? { ...reply, items: [], nextCursor: '' } : reply,
    ),
    weighing: { ...weighing, least },
  }
}

/** `kept`: the first part of the cursor. */
async function searchAll(
  open: readonly Place[],
  { request, kept }: { readonly request: SearchRequest; readonly kept: string },
  deadline: Deadline,
): Promise<Weighed> {
  const ask: Ask = ({ group, cursor }, weighing, options) => {
    const shared = weighing && { speltRight: weighing.known, weighing: weighingText(weighing) }
    return group.search({ ...request, cursor: cursor ?? '', withRanks: true, ...shared }, options)
  }
  if (!request.cursor) {
    const first = await firstPages(open, ask, deadline)
    return (request.sort ?? 'BEST') === 'BEST' ? first : withBestMatches(first)
  }
  const { data: weighing } = weighingFromText.safeParse(kept)
  if (weighing === undefined) throw cursorRefusal('is not valid')
  const replies = await thoseThatAnswer(open, deadline, (place, by) => ask(place, weighing, by))
  return { replies, weighing }
}

/**
 * Each group sends its best items, and the page takes the best of them all. So the cursor has a
 * part for each group. The list ends when those groups that answer have no more.
 */
export async function mergedSearch(
  groups: readonly ProductGroup[],
  request: SearchRequest,
  deadline: Deadline,
): Promise<SearchReply__Output> {
  const [kept, ...cursors] = decodeCursors(request.cursor ?? '', 1 + groups.length)
  const places = groups.map((group, n): Place => ({ group, cursor: cursors[n] ?? null }))
  const open = places.filter(({ cursor }) => cursor !== null)
  const { replies, weighing } = await searchAll(open, { request, kept: kept ?? '' }, deadline)
  const queues = open.flatMap((place, n) => {
    const reply = replies[n]
    if (reply === undefined) return []
    const found = reply.items.map((item, at) => ({ item, rank: reply.ranks[at] }))
    return { place, found, next: reply.nextCursor || null }
  })
  const items: SearchReply__Output['items'] = []
  // If a group has more but none of it is here, its next item may be the best one.
  while (items.length < (request.limit ?? 0) && queues.every((q) => q.found[0] || !q.next)) {
    const [best] = queues
      .flatMap((queue) => (queue.found[0] ? { queue, ...queue.found[0] } : []))
      .sort((a, b) => byRank(a, b, request.sort === 'OLDEST'))
    if (best === undefined) break
    items.push(best.item)
    best.queue.found.shift()
    best.queue.place.cursor = best.rank?.cursor ?? null
  }
  for (const { place, found, next } of queues) if (found.length === 0) place.cursor = next
  const hasMore = queues.some(({ place }) => place.cursor !== null)
  return {
    items,
    nextCursor: hasMore
      ? encodeCursors([weighingText(weighing), ...places.map(({ cursor }) => cursor)])
      : '',
    partial: replies.some((reply) => reply?.partial),
    lacksGroups: replies.includes(undefined),
    ranks: [],
    knownTerms: 0,
  }
}

type Ranked = {
  readonly item: SearchReply__Output['items'][number]
  readonly rank: SearchReply__Output['ranks'][number] | undefined
}

/** Serials of different groups cannot be compared, so the time of creation breaks ties. */
function byRank(a: Ranked, b: Ranked, isOldestFirst: boolean): number {
  return (
    (b.rank?.score ?? 0) - (a.rank?.score ?? 0) ||
    (b.rank?.votes ?? 0) - (a.rank?.votes ?? 0) ||
    (b.item.createdAtMs - a.item.createdAtMs) * (isOldestFirst ? -1 : 1)
  )
}
