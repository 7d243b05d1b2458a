/** Merges what several products groups have found into one list. */
import type { Deadline } from '../../common/deadline.ts'
import { AppError, isRetryable } from '../../common/errors.ts'
import type { ProductGroup } from '../api.ts'
import { decodeCursors, encodeCursors } from '../cursor.ts'
import type { ItemList__Output, SearchReply__Output, SearchRequest } from '../gen/index.ts'

/** Longer than an election takes. Then buyers get what the other groups have. */
const PATIENCE_MS = 2_000

/** Undefined for each group that does not answer in time. Rejects if none does. */
export async function thoseThatAnswer<Group, Reply>(
  groups: readonly Group[],
  given: Deadline,
  ask: (group: Group, options: { readonly deadline: Deadline }) => Promise<Reply>,
): Promise<(Reply | undefined)[]> {
  const patienceMs = groups.length > 1 ? PATIENCE_MS : Infinity
  const deadline = { ...given, atUnixMs: Math.min(given.atUnixMs, Date.now() + patienceMs) }
  let silent = 0
  return await Promise.all(
    groups.map((group) =>
      ask(group, { deadline }).catch((error: unknown) => {
        silent += 1
        if (error instanceof AppError && isRetryable(error) && silent < groups.length)
          return undefined
        throw error
      }),
    ),
  )
}

/** Undefined if the group does not answer in time. */
export function orNothing<Reply>(
  given: Deadline,
  ask: (options: { readonly deadline: Deadline }) => Promise<Reply>,
): Promise<Reply | undefined> {
  const deadline = { ...given, atUnixMs: Math.min(given.atUnixMs, Date.now() + PATIENCE_MS) }
  return ask({ deadline }).catch((error: unknown) => {
    if (error instanceof AppError && isRetryable(error)) return undefined
    throw error
  })
}

export function mostCounted(
  lists: readonly (ItemList__Output | undefined)[],
  limit: number,
): ItemList__Output {
  const best = lists
    .flatMap((list) => list?.items.map((item, n) => ({ item, count: list.counts[n] ?? 0 })) ?? [])
    .sort((a, b) => b.count - a.count)
    .slice(0, limit)
  return {
    items: best.map(({ item }) => item),
    counts: best.map(({ count }) => count),
    nextCursor: '',
  }
}

/** Where a search is in one group. Null: that group has no more. */
type Place = { readonly group: ProductGroup; cursor: string | null }

/**
 * A group looks for similar words if it has no item with a word. That is right only if no group has
 * one. So for the first page, the groups that lack a word which another one has are asked again.
 */
async function searchAll(open: readonly Place[], request: SearchRequest, deadline: Deadline) {
  const ask = ({ group, cursor }: Place, speltRight: number, options: { deadline: Deadline }) =>
    group.search({ ...request, cursor: cursor ?? '', withRanks: true, speltRight }, options)
  const given = request.speltRight ?? 0
  const first = await thoseThatAnswer(open, deadline, (place, options) =>
    ask(place, given, options),
  )
  if (request.cursor) return { replies: first, speltRight: given }
  const speltRight = first.reduce((bits, reply) => bits | (reply?.knownTerms ?? 0), 0)
  const replies = open.map((place, n) => {
    const reply = first[n]
    const hasGuessed = reply?.items[0] !== undefined && reply.knownTerms !== speltRight
    return hasGuessed ? ask(place, speltRight, { deadline }) : reply
  })
  return { replies: await Promise.all(replies), speltRight }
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
  const [words, ...cursors] = decodeCursors(request.cursor ?? '', 1 + groups.length)
  const places = groups.map((group, n): Place => ({ group, cursor: cursors[n] ?? null }))
  const open = places.filter(({ cursor }) => cursor !== null)
  const asked = { ...request, speltRight: Number(words) >>> 0 }
  const { replies, speltRight } = await searchAll(open, asked, deadline)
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
      .sort(byRank)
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
      ? encodeCursors([`${speltRight}`, ...places.map(({ cursor }) => cursor)])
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
function byRank(a: Ranked, b: Ranked): number {
  return (
    (b.rank?.score ?? 0) - (a.rank?.score ?? 0) ||
    (b.rank?.votes ?? 0) - (a.rank?.votes ?? 0) ||
    b.item.createdAtMs - a.item.createdAtMs
  )
}
